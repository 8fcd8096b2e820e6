import { bisect } from '../../../protocol/bisect.ts';
import { isMessage, type Span, type Trace } from '../../engine/index.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { type ChromeTrace, chromeTrace } from './chrome-trace.ts';

/** Only the latest spans are exported, because trace viewers struggle with larger files. */
const MOST_SPANS = 100_000;

export const atOf = (span: Span): number => (isMessage(span) ? span.sentUs : span.atUs);

/** Returns the spans in [fromUs, toUs] that the trace still has, oldest first. */
export function spansBetween({ engine: { trace } }: AssembledCluster, fromUs: number, toUs: number): Span[] {
  const last = firstFrom(trace, toUs + 1);
  return trace.range(Math.max(firstFrom(trace, fromUs), last - MOST_SPANS), last);
}

/** Returns the ID of the first span at or after a time. IDs increase with time. */
function firstFrom(trace: Trace, us: number): number {
  const first = trace.dropped + 1;
  return first + bisect(trace.next - first, (index) => atOf(trace.get(first + index)!) < us);
}

/** The same spans in the Trace Event Format. `redact` is applied to each span first. */
export function traceBetween(
  cluster: AssembledCluster,
  fromUs: number,
  toUs: number,
  redact = (span: Span) => span,
): ChromeTrace {
  const { engine } = cluster;
  return chromeTrace(spansBetween(cluster, fromUs, toUs).map(redact), {
    seed: engine.seed,
    hash: engine.trace.hash,
    cluster: cluster.topology.name,
  });
}
