import { hasLesson, type Activity } from '../../state/activities/activity.ts';
import { workloadCalls } from '../../state/queries/calls.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import type { AppFacts } from './model.ts';
import { shownUsers } from './permissions.ts';
import { isOff } from './places.ts';

export type Mode = 'calls' | 'zones' | 'permissions';

/** The modes that have something to draw. */
export function modesOf(snapshot: Snapshot, { namespaces }: AppFacts, hasCalls: boolean): Mode[] {
  const hasSubjects = shownUsers(snapshot).length > 0 || namespaces.some(({ grants }) => grants.length > 0);
  return ([hasCalls && 'calls', 'zones', hasSubjects && 'permissions'] as const).filter((mode) => mode !== false);
}

const ONLY_IN_GRID =
  /^(nodes|namespaces|resourcequotas|(cluster)?role(binding)?s|serviceaccounts|poddisruptionbudgets|configmaps|secrets)\//;

/** How an app with calls is drawn until the user chooses. A lesson gets the calls only if a behavior lists some. */
export function defaultMode({ world, atUs, subjects }: Snapshot, { places }: AppFacts, activity: Activity): Mode {
  const isAboutZones = (activity.kind as string) === 'drill' || places.some((one) => one.kind !== 'node' && isOff(one));
  const isIncidental = hasLesson(activity) && !workloadCalls(world, atUs).some(({ isDeclared }) => isDeclared);
  return isAboutZones || isIncidental || subjects.some((key) => ONLY_IN_GRID.test(key)) ? 'zones' : 'calls';
}
