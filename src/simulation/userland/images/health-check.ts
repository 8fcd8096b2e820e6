import type { ProgramMain } from '../../contracts/programs.ts';
import { reach, SECOND_US, targetOf } from '../tools/reach.ts';
import type { ProgramCall } from './image.ts';

/** Requests a URL, as an image's own health check command does. Returns the status, or 0 without a response. */
export function* statusAt({ io }: ProgramCall, url: string): ProgramMain {
  const target = targetOf(url);
  const reached = target && (yield* reach(io, target, 5 * SECOND_US, {}, () => {}));
  return typeof reached === 'object' && 'http' in reached ? (reached.http?.status ?? 0) : 0;
}
