// Whether the open cluster is the one that a lesson starts in.
import type { Store } from '../../../../app/state/index.ts';
import { type SessionFile, withoutExitCode } from '../../../../protocol/index.ts';

const START_US = 1_000_000;

const startOf = ({ seed, topology, commands }: SessionFile): string =>
  JSON.stringify([seed, topology, commands.map(withoutExitCode)]);

/** Whether the lesson's cluster has loaded, and is within a virtual second of its start. */
export function isClusterReady(store: Store, session: SessionFile): boolean {
  const { seed, nowUs, progress } = store.playback.getState();
  const isAtStart = nowUs >= session.playheadUs && nowUs < session.playheadUs + START_US;
  const { wanted, file } = store.session;
  const isLoaded = !progress && wanted.topology === file.topology;
  return seed === session.seed && isAtStart && isLoaded && store.world.tables.machines.size > 0;
}

/** Whether the open session is the lesson's, and nothing has happened in it. It may still be loading. */
export const isUntouched = ({ session: { file } }: Store, session: SessionFile): boolean =>
  file.playheadUs < session.playheadUs + START_US && startOf(file) === startOf(session);

/** Whether the user canceled the lesson's cluster, or opened another one, before it was ready. */
export const isOvertaken = ({ session }: Store, { seed }: SessionFile): boolean =>
  !session.isServed && session.wanted.seed !== seed;
