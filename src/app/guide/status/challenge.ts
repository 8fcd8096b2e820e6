// A challenge's cluster stays open after its lesson is closed, and finding the cause is the challenge.
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { shop, type SessionFile } from '../../../protocol/index.ts';
import type { Course } from '../../feature-api/feature.ts';
import { contributedCode, contributions } from '../../feature-api/index.ts';
import { store } from '../../state/index.ts';

/** The courses that have loaded. */
export const courses = (): Course[] => contributions('course').flatMap((course) => course.current() ?? []);

const hasCourses = (): boolean => courses().length === contributions('course').length;

/** Whether the session is a challenge's, or could be one because the courses haven't loaded. */
export const mayBeChallenge = (session: SessionFile): boolean =>
  session.seed !== shop.seed && (!hasCourses() || courses().some(({ isChallenge }) => isChallenge(session)));

/** Loads the courses once they're wanted, or `mayBeChallenge` needs them. Returns whether they have loaded. */
export function useCourses(isWanted = false): boolean {
  const { playback, world } = store();
  const [isLoaded, setLoaded] = useState(hasCourses);
  const isNeeded = useStore(playback, ({ seed }) => seed !== shop.seed && world.tables.actions.size > 0) || isWanted;
  useEffect(() => {
    // Without them, the status still describes the cluster.
    if (isNeeded && !isLoaded)
      contributedCode('course')
        .load()
        .then(
          () => setLoaded(true),
          () => undefined,
        );
  }, [isNeeded, isLoaded]);
  return isLoaded;
}
