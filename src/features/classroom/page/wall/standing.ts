import type { RosterEntry, StudentAction } from '../../../../protocol/index.ts';
import type { Explanation } from '../../../../app/guide/status/diagnosis/explain.ts';
import type { PodStatus } from '../../../../read-cluster/pod-status.ts';

export interface Trouble {
  /** Short enough for a tile, such as `ImagePullBackOff`. It names no object. */
  readonly label: string;
  /** Whether it's a node's failure, which the student can only wait out. */
  readonly isOfNode?: boolean;
  readonly explain: () => Pick<Explanation, 'title' | 'text'> & Partial<Pick<Explanation, 'detail'>>;
}

/** What a student has in their namespace. */
export interface Work {
  readonly pods: readonly PodStatus[];
  readonly troubles: readonly Trouble[];
  /** Whether a pod has yet to be created or to become Ready. */
  readonly isWaiting: boolean;
}

/** The work by namespace, or why the page doesn't know it. */
export type ClassWork = ReadonlyMap<string, Work> | 'private' | 'shops' | 'past' | 'large' | 'loading' | 'failed';

export const STATES = ['fine', 'waiting', 'stuck', 'idle'] as const;

/** How a student is doing. It has no `state` while the page doesn't show the shared cluster's present. */
export interface Standing extends RosterEntry {
  readonly state?: (typeof STATES)[number];
  readonly work?: Work | undefined;
  /** Whether their last command was refused. */
  readonly isRefused?: boolean;
}

function stateOf({ work, progress, isRefused }: Standing): (typeof STATES)[number] {
  if (work?.troubles.some(({ isOfNode }) => !isOfNode)) return 'stuck';
  if (work) return work.troubles.length > 0 || work.isWaiting ? 'waiting' : 'fine';
  return progress ? 'fine' : isRefused ? 'stuck' : 'idle';
}

export function standingOf(student: RosterEntry, all: ClassWork, actions: readonly StudentAction[]): Standing {
  if (typeof all === 'string') return student;
  const isRefused = actions.findLast((action) => action.student === student.id)?.refused === true;
  const standing = { ...student, work: all.get(student.id), isRefused };
  return { ...standing, state: stateOf(standing) };
}
