import type { DrillRequest } from '../../features/drill/logic/types.ts';
import '../../simulation/cluster/preload.ts';
import { answerDrill } from '../../features/drill/logic/answer.ts';

/** Runs one step of a failure drill and posts the reply. The page cancels by ending the worker. */
export function drill(request: DrillRequest): void {
  self.postMessage(answerDrill(request));
}
