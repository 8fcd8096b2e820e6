import { store } from '../../../app/state/index.ts';
import type { ImportReply, ImportRequest } from '../logic/types.ts';
import { JobRunner } from '../../../session/jobs/runner.ts';

export type TrialEvent = ImportReply | { readonly type: 'crashed'; readonly message: string };
export type TrialRunner = JobRunner<ImportRequest, ImportReply, ImportReply>;

export const trialRunner = (): TrialRunner =>
  new JobRunner('import', { openWorker: () => store().options.openWorker!(), maxWorkers: 1 });

/** Tries an import, and then ends its worker to free the memory. Returns a function that cancels the trial. */
export function runTrial(runner: TrialRunner, request: ImportRequest, listen: (event: TrialEvent) => void): () => void {
  return runner.start(
    request,
    (outcome) => {
      runner.close();
      listen('result' in outcome ? outcome.result : { type: 'crashed', message: outcome.detail });
    },
    listen,
  );
}
