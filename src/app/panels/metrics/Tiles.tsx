import { useStore } from 'zustand';
import { requestsOf } from '../../../read-cluster/pods.ts';
import { formatSpan, useTexts } from '../../i18n/index.ts';
import { OpenView } from '../../kit/components/OpenView.tsx';
import { store } from '../../state/index.ts';
import { cpuText, memoryText } from '../../ui/amounts.ts';
import { type Bounds, boundsOf } from './amounts.ts';
import { Chart } from './Chart.tsx';
import { type Scrape, type Second, within } from './samples.ts';

/** The time window of the charts. */
export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

interface UsageProps extends Span {
  readonly kind: 'nodes' | 'pods';
  /** `node-1`, `default/web`. */
  readonly name: string;
  readonly scrapes: readonly Scrape[];
}

/** Charts a node's or pod's usage over time against its requests and limits. */
export function UsageTile({ kind, name, scrapes, fromUs, toUs }: UsageProps) {
  const { t } = useTexts('metrics');
  const bounds = useBounds(kind, name);
  const used = within(scrapes, fromUs, toUs).flatMap((scrape) =>
    scrape[kind].has(name) ? [{ atUs: scrape.atUs, used: scrape[kind].get(name)! }] : [],
  );
  const now = used.at(-1)?.used;
  const chart = (index: 0 | 1, what: 'cpu' | 'memory', text: (amount: number) => string) => {
    const request = bounds.request[index];
    const limit = bounds.limit[index];
    const value = now === undefined ? '–' : text(now[index]);
    const asks = request > 0 ? t('requested', { amount: text(request) }) : '';
    const most = limit === undefined ? '' : t(kind === 'nodes' ? 'allocatable' : 'limited', { amount: text(limit) });
    return (
      <div className="tile__half">
        <Chart
          label={[`${name} ${t(what)}: ${value}`, asks, most].filter((part) => part !== '').join(', ')}
          fromUs={fromUs}
          toUs={toUs}
          top={limit === undefined ? Math.max(request * 1.25, index === 0 ? 20 : 2 ** 24) : 0}
          lines={[{ look: 'use', points: used.map((point) => ({ atUs: point.atUs, value: point.used[index] })) }]}
          levels={[
            ...(request > 0 ? [{ value: request, look: 'request' as const }] : []),
            ...(limit === undefined ? [] : [{ value: limit, look: 'limit' as const }]),
          ]}
        />
        <p className="tile__value" title={[asks, most].filter((part) => part !== '').join(' · ')}>
          <span>{t(what)}</span> <b>{value}</b>
          {(limit ?? request) > 0 && <small> / {text(limit ?? request)}</small>}
        </p>
      </div>
    );
  };
  const key = kind === 'nodes' ? `nodes/${name}` : `pods/${name}`;
  return (
    <li className="card tile">
      <button
        type="button"
        className="link tile__name"
        title={name}
        onClick={() => store().selection.getState().select({ kind: 'object', key })}
      >
        {name.replace(/^default\//, '')}
      </button>
      <div className="tile__charts">
        {chart(0, 'cpu', cpuText)}
        {chart(1, 'memory', memoryText)}
      </div>
    </li>
  );
}

const unbounded: Bounds = { request: [0, 0], limit: [undefined, undefined] };

/** Returns a pod's requests and limits, or a node's total pod requests and allocatable resources. */
function boundsAt(kind: 'nodes' | 'pods', name: string): Bounds {
  const { world } = store();
  const record = world.object(`${kind}/${name}`);
  if (record?.pod) return boundsOf(record.pod.requests, record.pod.limits);
  if (!record?.node) return unbounded;
  return boundsOf(requestsOf(world.podsByNode.keys(name).map((key) => world.object(key))), record.node.allocatable);
}

function useBounds(kind: 'nodes' | 'pods', name: string): Bounds {
  const { world } = store();
  // `boundsAt` reads the records. These subscriptions only trigger a re-render.
  useStore(world.cell('objects', `${kind}/${name}`));
  useStore(world.podsByNode.cell(kind === 'nodes' ? name : '\u0000'));
  return boundsAt(kind, name);
}

/** The History view charts an autoscaler, so this only leads there. */
export function AutoscalerTile({ name }: { readonly name: string }) {
  return (
    <li className="card tile">
      <span className="tile__name">{name.replace(/^default\//, '')}</span>
      <OpenView name="history" subject={`horizontalpodautoscalers/${name}`} />
    </li>
  );
}

/** Charts successful and failed user requests per second. */
export function UsersTile({
  name,
  seconds,
  fromUs,
  toUs,
}: Span & { readonly name: string; readonly seconds: readonly Second[] }) {
  const { t } = useTexts('metrics');
  const shown = within(seconds, fromUs, toUs);
  const { answered = 0, failed = 0, latencyUs = 0 } = shown.at(-1) ?? {};
  return (
    <li className="card tile">
      <button
        type="button"
        className="link tile__name"
        onClick={() => store().selection.getState().select({ kind: 'actor', key: 'users/traffic' })}
      >
        {name.replace(/^default\//, '')}
      </button>
      <Chart
        label={`${name}: ${t('answers', { answered, failed, latency: formatSpan(latencyUs) })}`}
        fromUs={fromUs}
        toUs={toUs}
        top={1}
        lines={[
          { look: 'use', points: shown.map(({ atUs, answered: value }) => ({ atUs, value })) },
          { look: 'bad', points: shown.map(({ atUs, failed: value }) => ({ atUs, value })) },
        ]}
      />
      <p className="tile__value">
        <b>{answered}/s</b> {failed > 0 && <span className="tile__bad">{t('unanswered', { count: failed })}</span>}{' '}
        <span className="tile__end">{answered > 0 && formatSpan(latencyUs)}</span>
      </p>
    </li>
  );
}
