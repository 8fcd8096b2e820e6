import { useTexts } from '../../i18n/index.ts';
import type { NodeFailure } from './node-failure.ts';

interface NodeFailureStatusProps {
  readonly failure: NodeFailure;
  /** Whether there is room for only one or two words per line. */
  readonly brief: boolean;
}

/** The actual state of a failed node, and the state that Kubernetes believes it is in. */
export function NodeFailureStatus({ failure: { cause, isolated, believed, running }, brief }: NodeFailureStatusProps) {
  const { t } = useTexts('stage');
  const ready = believed === 'Ready';
  return (
    <div className="failure-status">
      <p role="group" aria-label={t('failure.really')}>
        <span>{t('failure.really')}</span>
        <b className="tone--bad">
          {t(`failure.${brief ? 'causeBrief' : 'cause'}.${cause === 'cut' && isolated ? 'isolated' : cause}`)}
        </b>
      </p>
      <p role="group" aria-label={t('failure.believes')}>
        <span>{t('failure.believed')}</span>
        <b className={ready ? 'tone--ok' : 'tone--bad'}>
          {ready && !brief ? t('failure.readyWithPods', { count: running }) : t(ready ? 'ready' : 'notReady')}
        </b>
      </p>
    </div>
  );
}
