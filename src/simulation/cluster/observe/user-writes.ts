import type { WireChange } from '../../../protocol/index.ts';
import { type Engine, isMessage, type MessageSpan, type SpanId } from '../../engine/index.ts';

/** Enough for the reads, webhook calls and retries between a request and its commit. */
const MAX_CAUSES = 64;

/** The API request behind a commit. Undefined if the API server wrote by itself. */
export function requestBehind({ trace }: Engine, commit: SpanId): MessageSpan | undefined {
  let span = trace.get(commit);
  for (let steps = 0; span && steps < MAX_CAUSES; steps++, span = trace.get(span.cause)) {
    if (!isMessage(span)) continue;
    if (span.kind === 'watch' || span.kind === 'heartbeat') return undefined;
    if (span.kind === 'request' && span.to.endsWith('/kube-apiserver')) return span;
  }
  return undefined;
}

/** Whether an actor is the user's kubectl, and not a component. */
export const isUser = (actor: string | undefined): boolean => /^users\/(?!minikube)/.test(actor ?? '');

export const withAuthor = (engine: Engine, change: WireChange): WireChange =>
  isUser(requestBehind(engine, change.span)?.from) ? { ...change, isByUser: true } : change;
