import { useEffect, useEffectEvent, useState } from 'react';
import type { FollowedRequest } from '../../../protocol/index.ts';
import { detailsOf, useAppStore } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { follow, type Following } from './follow.ts';

const ASK_AGAIN_MS = 100;

/** Asks the host for the recent requests whenever the time or the subject has changed. Undefined until it answers. */
export function useFollowing(snapshot: Snapshot, prefersOverview: boolean) {
  const { session } = useAppStore();
  const [following, setFollowing] = useState<Following>();
  const latest = useEffectEvent(() => ({ now: snapshot, prefers: prefersOverview }));
  useEffect(() => {
    let [isWanted, isAsking] = [true, false];
    let asked: Snapshot | undefined;
    const ask = async (): Promise<void> => {
      const { now, prefers } = latest();
      if (isAsking || now === asked) return;
      [asked, isAsking] = [now, true];
      // If the host disconnects before it answers, the next host's first frame asks again.
      const recent = await detailsOf(session, 'traffic', 'users/traffic', `recent/${now.atUs}`).catch(() => null);
      isAsking = false;
      const { shows, showsUsers } = now.world.filter;
      const shown = (recent ?? []).filter(({ by, service }) => (service ? showsUsers({ service }) : shows(by)));
      if (isWanted) setFollowing((before) => follow(before, shown, now, prefers));
    };
    void ask();
    const timer = setInterval(() => void ask(), ASK_AGAIN_MS);
    return () => {
      isWanted = false;
      clearInterval(timer);
    };
  }, [session]);
  const pin = (request: FollowedRequest | undefined): void =>
    setFollowing((before) => before && { ...before, request, isPinned: true });
  return { following, pin };
}
