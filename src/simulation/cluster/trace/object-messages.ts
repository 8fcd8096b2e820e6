import type { Answer } from '../../../protocol/index.ts';
import type { Span } from '../../engine/index.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';

/** The life of a Pod that crashes for hours is longer than anybody listens. */
const MOST_SPANS = 2_000;

/**
 * What was said about an object and what each was said for, from the request that created it; without one, from the first thing that is
 * remembered. `key` as in the viewer's tables: `pods/default/web-x`.
 */
export function messagesAbout(
  { engine: { trace } }: AssembledCluster,
  key: string,
): Extract<Answer, { about: 'said' }> {
  const spans = new Map<number, Span>();
  for (const span of trace.about(new Set([key, `/registry/${key}`]))) {
    // A request for a generated name is about none yet: only what it led to tells.
    const cause = trace.get(span.cause);
    if (cause) spans.set(cause.id, cause);
    spans.set(span.id, span);
  }
  const inOrder = [...spans.values()].sort((a, b) => a.id - b.id);
  const creates = `create ${key.slice(0, key.indexOf('/'))}`;
  // The answer has the same name, and comes when others have heard already.
  const created = inOrder.findLastIndex(({ method, kind }) => method === creates && kind === 'request');
  const told = inOrder.slice(Math.max(0, created), Math.max(0, created) + MOST_SPANS);
  return { about: 'said', spans: told.map((span) => ({ ...span })), remembered: created >= 0 };
}
