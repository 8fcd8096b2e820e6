import { useEffect, useState } from 'react';
import { store } from '../../../../app/state/index.ts';
import { JobRunner, type JobOutcome } from '../../../../session/jobs/runner.ts';
import type { CheckRequest, Finding } from '../../logic/review/finding.ts';

const TIME_LIMIT_MS = 180_000;

export type Play =
  /** `step` is the index of the step that is being played. */
  | { readonly state: 'playing'; readonly step: number }
  | { readonly state: 'played'; readonly findings: readonly Finding[] }
  | { readonly state: 'timeout' | 'crashed'; readonly retry: () => void };

const STARTING: Play = { state: 'playing', step: 0 };

/**
 * Plays a valid lesson in a worker, once `source` has stayed the same for `delayMs`. A change cancels the play and
 * forgets its result. Without a source, nothing is played.
 */
export function usePlay(source: string | undefined, { student = '', delayMs = 0 } = {}): Play {
  const [attempt, setAttempt] = useState(0);
  const [latest, setLatest] = useState<{ readonly source: string; readonly play: Play }>();
  useEffect(() => {
    if (source === undefined) return undefined;
    const show = (play: Play): void => setLatest({ source, play });
    const retry = (): void => (show(STARTING), setAttempt(attempt + 1));
    const runner = new JobRunner<CheckRequest, readonly Finding[], number>('check-lesson', {
      openWorker: () => store().options.openWorker!(),
      maxWorkers: 1,
      timeLimitMs: TIME_LIMIT_MS,
    });
    const onEnd = (outcome: JobOutcome<readonly Finding[]>): void => {
      runner.close();
      show('result' in outcome ? { state: 'played', findings: outcome.result } : { state: outcome.reason, retry });
    };
    const request = { source, student: student || undefined };
    const timer = setTimeout(() => runner.start(request, onEnd, (step) => show({ state: 'playing', step })), delayMs);
    return () => {
      clearTimeout(timer);
      runner.close();
    };
  }, [source, student, delayMs, attempt]);
  return latest && latest.source === source ? latest.play : STARTING;
}
