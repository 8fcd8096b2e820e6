import type { Answer } from '../../../protocol/index.ts';
import type { Span } from '../../engine/index.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';

/** Limits the history of an object such as a pod that has been crashing for hours. */
const MOST_SPANS = 2_000;

/**
 * Returns the spans about an object and their causes. They start at the request that created the object, or at the
 * oldest span if the trace no longer has that request. `key` is an object key such as `pods/default/web-x`.
 */
export function messagesAbout(
  { engine: { trace } }: AssembledCluster,
  key: string,
): Extract<Answer, { about: 'said' }> {
  const spans = new Map<number, Span>();
  for (const span of trace.about(new Set([key, `/registry/${key}`]))) {
    // A request with `generateName` doesn't name the object yet, so it can only be found as a cause.
    const cause = trace.get(span.cause);
    if (cause) spans.set(cause.id, cause);
    spans.set(span.id, span);
  }
  const inOrder = [...spans.values()].sort((a, b) => a.id - b.id);
  const creates = `create ${key.slice(0, key.indexOf('/'))}`;
  // The response has the same method, but it comes after watchers have already been notified.
  const created = inOrder.findLastIndex(({ method, kind }) => method === creates && kind === 'request');
  const history = inOrder.slice(Math.max(0, created), Math.max(0, created) + MOST_SPANS);
  return { about: 'said', spans: history.map((span) => ({ ...span })), remembered: created >= 0 };
}
