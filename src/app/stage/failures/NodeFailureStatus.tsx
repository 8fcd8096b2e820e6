import { useTexts } from '../../i18n/index.ts';
import type { NodeFailure } from './node-failure.ts';

interface NodeFailureStatusProps {
  readonly failure: NodeFailure;
  /** Whether it has room for two columns in a box. Otherwise it has a short line for each. */
  readonly isBox: boolean;
}

/** The actual state of a failed node, and the state that Kubernetes believes it is in. */
export function NodeFailureStatus({ failure: { cause, isolated, believed }, isBox }: NodeFailureStatusProps) {
  const { t } = useTexts('stage');
  const really = cause === 'cut' && isolated ? 'isolated' : cause;
  const ready = believed === 'Ready';
  return (
    <div className={isBox ? 'card failure-status failure-status--box' : 'failure-status'}>
      <p role="group" aria-label={t('failure.really')}>
        <span>{t('failure.really')}</span>
        <b className={really === 'cut' ? 'tone--ok' : 'tone--bad'}>
          {t(`failure.${isBox ? 'cause' : 'causeBrief'}.${really}`)}
        </b>
      </p>
      <p role="group" aria-label={t('failure.believes')}>
        <span>{t(isBox ? 'failure.believes' : 'failure.believed')}</span>
        <b className={ready ? 'tone--ok' : undefined}>{t(ready ? 'ready' : 'notReady')}</b>
      </p>
    </div>
  );
}
