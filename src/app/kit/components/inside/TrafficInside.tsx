import { useStore } from 'zustand';
import type { TrafficStreamInspection } from '../../../../protocol/index.ts';
import { formatSpan, useTexts } from '../../../i18n/index.ts';
import { store, useLocked, voidsStorm } from '../../../state/index.ts';
import { rateCommand } from '../../../state/queries/traffic.ts';
import { Button } from '../../../ui/index.ts';
import type { InsideProps } from '../descriptor.ts';
import { useInspection } from '../use-inspection.ts';

const outcomes = ['answered', 'failed', 'refused', 'lost'] as const;

/** Shows each stream of user requests with its outcomes, and buttons to change its rate. */
export function TrafficInside({ actor }: InsideProps) {
  const { streams = [] } = useInspection(actor, 'traffic') ?? {};
  const { t } = useTexts('inside');
  if (streams.length === 0) return <p className="soft">{t('traffic.none')}</p>;
  return streams.map((stream) => <Stream key={`${stream.service}:${stream.port} ${stream.host}`} stream={stream} />);
}

function Stream({ stream }: { readonly stream: TrafficStreamInspection }) {
  const { t } = useTexts('inside');
  const isLocked = useLocked();
  const canChange = !useStore(store().playback, voidsStorm('traffic')) && !isLocked;
  const { service, port, host, path = '/', requestsPerSecond: rate, last } = stream;
  const ask = (requestsPerSecond: number): void => {
    const { command, code } = rateCommand(stream, requestsPerSecond);
    void store().actAndNotify(command, code);
  };
  return (
    <section className="inside__part">
      <h3 className="facts__title mono">{host ? `${host}${path}` : `${service}:${port}${path === '/' ? '' : path}`}</h3>
      <p>{rate > 0 ? t('traffic.rate', { rate: rate.toLocaleString('en-US') }) : t('traffic.quiet')}</p>
      {last.answered > 0 && (
        <p>{t('traffic.latency', { average: formatSpan(last.latencyUs), slowest: formatSpan(last.slowestUs) })}</p>
      )}
      {canChange && (
        <div className="inside__buttons">
          <Button disabled={rate > 500_000} onClick={() => ask(Math.max(1, 2 * rate))}>
            {t('traffic.more')}
          </Button>
          <Button disabled={rate < 2} onClick={() => ask(Math.floor(rate / 2))}>
            {t('traffic.less')}
          </Button>
          <Button disabled={rate === 0} onClick={() => ask(0)}>
            {t('traffic.stop')}
          </Button>
        </div>
      )}
      <table className="inside__table">
        <thead>
          <tr>
            <td />
            <th scope="col" className="inside__number">
              {t('traffic.lastSecond')}
            </th>
            <th scope="col" className="inside__number">
              {t('traffic.inAll')}
            </th>
          </tr>
        </thead>
        <tbody>
          {outcomes.map((outcome) => (
            <tr key={outcome}>
              <th scope="row">{t(`traffic.${outcome}`)}</th>
              <td className="inside__number">{last[outcome].toLocaleString('en-US')}</td>
              <td className="inside__number">{stream[outcome].toLocaleString('en-US')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
