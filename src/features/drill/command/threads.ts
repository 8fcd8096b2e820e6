import type { SessionFile } from '../../../protocol/index.ts';
import type { JobRunner } from '../../../session/jobs/runner.ts';
import type { Ask } from '../logic/advice.ts';
import type { DrillReply, DrillRequest, Failure, FailureOutcome } from '../logic/types.ts';

export type DrillRunner = JobRunner<DrillRequest, DrillReply>;

/** Rejects if a simulation crashes or a thread can't start. */
export const askerOf = (runner: DrillRunner): Ask =>
  (async (request: DrillRequest) => {
    const ended = await runner.run(request);
    if ('reason' in ended) throw new Error(ended.detail);
    return ended.result;
  }) as Ask;

/** Returns the outcomes in the order of the failures. */
export function tryFailures(
  ask: Ask,
  session: SessionFile,
  failures: readonly Failure[],
  onProgress: (done: number) => void,
): Promise<FailureOutcome[]> {
  let done = 0;
  const tryFailure = async (failure: Failure): Promise<FailureOutcome> => {
    const { outcome } = await ask({ step: 'failure', session, failure });
    onProgress(++done);
    return outcome;
  };
  return Promise.all(failures.map(tryFailure));
}
