import { solution, stormOf } from '../logic/draw.ts';
import { scoreOf } from '../logic/score.ts';
import { inspectionOf, type ActorRecord, type Frame, type SessionFile } from '../../../protocol/index.ts';
import type { Connect } from '../../../app/state/session/index.ts';

/** The scores to compare a result with, in coins. */
export interface Par {
  /** The score of a player who does nothing. */
  readonly unprepared: number;
  /** The score of the built-in solution. */
  readonly good: number;
}

interface RunOptions {
  readonly connect: Connect;
  /** Called with a fraction from 0 to 1. */
  readonly onProgress: (fraction: number) => void;
  readonly signal: AbortSignal;
}

/** Runs the day's storm twice under a revision's rules, on new hosts. Rejects if a host fails or `signal` is aborted. */
export async function computePar(day: string, revision: number, { onProgress, ...options }: RunOptions): Promise<Par> {
  const run = (session: SessionFile, done: number): Promise<number> =>
    runStorm({ ...session, revision }, { ...options, onProgress: (fraction) => onProgress((done + fraction) / 2) });
  return { unprepared: await run(stormOf(day), 0), good: await run(stormOf(day, solution), 1) };
}

function runStorm(session: SessionFile, { connect, onProgress, signal }: RunOptions): Promise<number> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const close = (): void => {
      signal.removeEventListener('abort', abort);
      port.close();
    };
    const fail = (reason: string): void => {
      close();
      reject(new Error(`The storm couldn't be run: ${reason}`));
    };
    const abort = (): void => fail('it was canceled');
    const port = connect({
      failed: fail,
      message: (message) => {
        if (message.type === 'progress') onProgress(message.fraction);
        else if (message.type === 'crashed') fail(message.message);
        else if (message.type === 'hung') fail('the simulation stopped responding');
        else if (message.type === 'download' && message.state === 'failed') fail('a download failed');
        else if (message.type === 'frame') {
          close();
          resolve(scoreIn(message));
        }
      },
    });
    signal.addEventListener('abort', abort);
    // The last minute is scored only after it ends. The host sends its first frame when it gets there.
    port.post({ type: 'start', session: { ...session, playheadUs: session.topology.storm!.toUs + 1 } });
  });
}

function scoreIn({ changes }: Frame): number {
  const users = changes.findLast(({ table, key }) => table === 'actors' && key === 'users/traffic')!;
  return scoreOf(inspectionOf(users.after as ActorRecord, 'traffic')!.minutes!);
}
