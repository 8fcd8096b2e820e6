import type { WireChange } from '../../../protocol/index.ts';
import { type Engine, isMessage, type SpanId } from '../../engine/index.ts';

/** Enough for the reads, webhook calls and retries between a request and its commit. */
const MAX_CAUSES = 64;

/** Whether the API request behind a commit came from the user's kubectl, and not from a component. */
function isUserWrite({ trace }: Engine, commit: SpanId): boolean {
  let span = trace.get(commit);
  for (let steps = 0; span && steps < MAX_CAUSES; steps++, span = trace.get(span.cause)) {
    if (!isMessage(span)) continue;
    if (span.kind === 'watch' || span.kind === 'heartbeat') return false;
    if (span.kind === 'request' && span.to.endsWith('/kube-apiserver')) return /^users\/(?!minikube)/.test(span.from);
  }
  return false;
}

export const withAuthor = (engine: Engine, change: WireChange): WireChange =>
  isUserWrite(engine, change.span) ? { ...change, isByUser: true } : change;
