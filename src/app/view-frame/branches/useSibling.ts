import { useEffect, useState } from 'react';
import { store, viewUs, type GhostLane, type Store } from '../../state/index.ts';

/** The minimum time between comparisons. A shorter-lived difference would be too brief to read. */
const PAUSE_MS = 250;

/** Reruns an abandoned branch on its own host while mounted, and keeps it at the time that the page shows. */
export function useSibling(ghost: GhostLane): Store {
  const [other] = useState(() => store().sibling());
  const { commands, toUs } = ghost;
  useEffect(() => {
    const { playback, session } = store();
    const { seed, naming, revision, topology } = session.file;
    const playheadUs = Math.max(toUs, playback.getState().nowUs);
    other.session.start({ version: 1, seed, naming, revision, topology, commands, playheadUs }, { paused: true });
    const follow = (): void => keepUp(other, viewUs(playback.getState()));
    const unfollow = [playback.subscribe(follow), other.playback.subscribe(follow)];
    return () => {
      for (const stop of unfollow) stop();
      other.session.close();
    };
  }, [other, commands, toUs]);
  return other;
}

const heading = new WeakMap<Store, number>();

function keepUp(other: Store, us: number): void {
  const { ready, nowUs, playheadUs } = other.playback.getState();
  if (!ready) return;
  if (us <= nowUs) {
    if (us !== (playheadUs ?? nowUs)) other.seek(us);
  } else if (heading.get(other) !== us) {
    heading.set(other, us);
    other.clock({ type: 'advance', toUs: us });
  }
}

/** Calls `look` after mounting and after changes in either world, at most once per `PAUSE_MS`. */
export function useBothWorlds(other: Store, look: () => void): void {
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const soon = (): void => {
      timer ??= setTimeout(() => {
        timer = undefined;
        look();
      }, PAUSE_MS);
    };
    soon();
    const stops = [store().playback.subscribe(soon), other.playback.subscribe(soon)];
    return () => {
      clearTimeout(timer);
      for (const stop of stops) stop();
    };
  }, [other, look]);
}
