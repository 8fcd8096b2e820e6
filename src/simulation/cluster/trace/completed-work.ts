import type { Answer, Question } from '../../../protocol/index.ts';
import { isMessage, type Span } from '../../engine/index.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { atOf, spansBetween } from './spans.ts';

const MOST_SPANS = 10_000;
const WRITES = /^(create|update|patch|delete|etcd Txn)\b/;

/**
 * Returns the writes and decisions in [fromUs, toUs], oldest first. Reads, responses, watch events and packets are
 * included only for the objects in `whole`.
 */
export function completedWork(
  cluster: AssembledCluster,
  { fromUs, toUs, whole = [] }: Extract<Question, { about: 'done' }>,
): Extract<Answer, { about: 'done' }> {
  const { trace } = cluster.engine;
  const keys = new Set(whole);
  const spans = spansBetween(cluster, fromUs, toUs)
    .filter((span) => isDone(span) || keys.has(span.about))
    .slice(0, MOST_SPANS);
  const oldest = trace.get(trace.dropped + 1);
  const remembered = trace.dropped === 0 || (oldest !== undefined && atOf(oldest) <= fromUs);
  return { about: 'done', spans: spans.map((span) => ({ ...span })), remembered };
}

const isDone = (span: Span): boolean =>
  !isMessage(span) || ((span.kind === 'request' || span.kind === 'heartbeat') && WRITES.test(span.method));
