import { useTexts } from '../../i18n/index.ts';
import type { NodeFailure } from '../../../read-cluster/node-failure.ts';

interface NodeFailureStatusProps {
  readonly failure: NodeFailure;
  /** Two columns in a box, one wide line, or a line for each. */
  readonly shape: 'box' | 'line' | 'lines';
  readonly isBrief: boolean;
}

/** The actual state of a failed node, and the state that Kubernetes believes it is in. */
export function NodeFailureStatus({ failure: { cause, isolated, believed }, shape, isBrief }: NodeFailureStatusProps) {
  const { t } = useTexts('stage');
  const really = cause === 'cut' && isolated ? 'isolated' : cause;
  const ready = believed === 'Ready';
  return (
    <div className={`failure-status failure-status--${shape}`}>
      <p role="group" aria-label={t('failure.really')}>
        <span>{t('failure.really')}</span>
        <b className={really === 'cut' ? 'tone--ok' : 'tone--bad'}>
          {t(`failure.${isBrief ? 'causeBrief' : 'cause'}.${really}`)}
        </b>
      </p>
      <p role="group" aria-label={t('failure.believes')}>
        <span>{t(shape === 'box' ? 'failure.believes' : 'failure.believed')}</span>
        <b className={ready ? 'tone--ok' : undefined}>{t(ready ? 'ready' : 'notReady')}</b>
      </p>
    </div>
  );
}
