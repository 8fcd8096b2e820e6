import { useTexts } from '../../i18n/index.ts';
import { Countdown } from './Countdown.tsx';
import type { Outage } from '../../../read-cluster/outage.ts';

/** The actual state of a failed component, and the state that the rest of the cluster believes it is in. */
export function ComponentFailureStatus({ outage, isBrief }: { readonly outage: Outage; readonly isBrief?: boolean }) {
  const { t } = useTexts('stage');
  const { state, believed, fromUs, untilUs, other = '', next, waiting } = outage;
  const plain = (tone: string, text: string) => <p className={`failure-status__plain tone--${tone}`}>{text}</p>;
  // With no Lease left to believe in, one sentence says it all.
  if (state === 'stopped' && (next === 'down' || next === 'exit' || (isBrief && next === 'ends')))
    return plain(
      'bad',
      waiting > 0 ? t(isBrief ? 'waiting' : 'failure.stoppedWith', { count: waiting }) : t('failure.stopped'),
    );
  if (isBrief || (believed === 'before' && fromUs === undefined))
    return plain(state === 'restarted' ? 'wait' : 'bad', t(`failure.state.${state}`));
  return (
    <div className="failure-status failure-status--component">
      {state !== 'off' && (
        <p role="group" aria-label={t('failure.really')}>
          <span>{t('failure.really')}</span>
          <b className={state === 'restarted' ? 'tone--wait' : 'tone--bad'}>{t(`failure.state.${state}`)}</b>
        </p>
      )}
      <p role="group" aria-label={t('failure.believes')}>
        <span>{t('failure.believed')}</span>
        <b className={believed === 'leads' ? 'tone--ok' : 'tone--lost'}>{t(`failure.belief.${believed}`, { other })}</b>
      </p>
      {fromUs !== undefined && untilUs !== undefined && <Countdown fromUs={fromUs} untilUs={untilUs} />}
    </div>
  );
}
