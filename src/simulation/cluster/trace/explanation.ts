import type { Answer, StationRecord } from '../../../protocol/index.ts';
import { AuditLog } from '../../components/kube-apiserver/program.ts';
import { isMessage, type Span } from '../../engine/index.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { workRecordsOf } from './work-records.ts';

/** A diagram with more spans than this is unreadable. */
const MOST_SPANS = 1_200;

type Explanation = Extract<Answer, { about: 'story' }>;

/**
 * Returns everything that a span's root cause led to, always including the path from the root to that span. `more` is
 * the number of spans that were cut off at the end.
 */
export function explain(cluster: AssembledCluster, id: number): Explanation {
  const { trace } = cluster.engine;
  const chain = trace.chain(id);
  const root = chain.at(-1);
  if (!root) return { about: 'story', chain: [], spans: [], works: [], stations: [], more: 0 };
  const onTheWay = new Set(chain.map((span) => span.id));
  const led = new Set([root.id]);
  const spans: Span[] = [];
  let more = 0;
  for (const span of trace.range(root.id, trace.next)) {
    if (span.id !== root.id && !led.has(span.cause)) continue;
    led.add(span.id);
    if (spans.length < MOST_SPANS || onTheWay.has(span.id)) spans.push(span);
    else more++;
  }
  return {
    about: 'story',
    chain: chain.map((span) => ({ ...span })),
    spans: spans.map((span) => ({ ...span })),
    works: workRecordsOf(spans),
    stations: stationsOf(cluster, spans),
    more,
  };
}

/**
 * Returns the stages that these requests passed in kube-apiserver, with their times, if the audit log still has them.
 */
function stationsOf(cluster: AssembledCluster, spans: readonly Span[]): StationRecord[] {
  const { apiservers } = cluster.assembly;
  const servers = new Set(apiservers.map(({ id }) => id));
  const wanted = new Set(
    spans.filter((span) => isMessage(span) && servers.has(span.to) && span.kind !== 'watch').map(({ id }) => id),
  );
  return apiservers
    .flatMap(({ machine }) => AuditLog.of(machine).since(0))
    .filter((record) => wanted.has(record.span) && record.stations !== undefined)
    .map((record) => ({
      span: record.span,
      fromUs: record.startUs,
      code: record.code,
      stations: record.stations!.map(({ name, atUs, user, decision, reason }) => ({
        name,
        atUs,
        note: [user, decision, reason].filter(Boolean).join(' · '),
      })),
    }));
}
