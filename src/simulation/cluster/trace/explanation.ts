import type { Answer, StationRecord } from '../../../protocol/index.ts';
import { AuditLog } from '../../components/kube-apiserver/program.ts';
import { isMessage, type Span } from '../../engine/index.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { workRecordsOf } from './work-records.ts';

/** A picture of more than this is none. */
const MOST_SPANS = 1_200;

type Explanation = Extract<Answer, { about: 'story' }>;

/**
 * Everything that the first cause of a span led to, with the way from there to the span itself always among it. `more` is how many
 * spans were left away: the latest.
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

/** Where the requests among these spans were inside kube-apiserver, and until when, as far as its audit log still has them. */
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
