import type { Layers } from '../layers/layers.ts';
import type { ListedWorkload } from './workloads.ts';

/** What is under a workload's own line: a line for each ReplicaSet, one line with its images, or nothing. */
export type Detail = 'sets' | 'images' | undefined;

export interface Arrangement {
  /** By the workload's key. */
  readonly details: ReadonlyMap<string, Detail>;
  /** The key of the workload to keep in sight, if one matters more than the others. */
  readonly subject: string | undefined;
}

export interface Interests {
  readonly layers: Layers;
  readonly isSelected: (workload: ListedWorkload) => boolean;
  readonly isNamed: (workload: ListedWorkload) => boolean;
  readonly attachments: (workload: ListedWorkload) => readonly { readonly prominent: boolean }[];
}

const isFailing = ({ sets }: ListedWorkload): boolean =>
  sets.some(({ pods }) => pods.some(({ state }) => state === 'failing'));

/** The number of lines that the workloads take without any details. `attached` counts the lines attached to one. */
export const plainLines = (
  workloads: readonly ListedWorkload[],
  attached: (workload: ListedWorkload) => number,
): number => workloads.reduce((sum, one) => sum + (one.autoscaler ? 2 : 1) + attached(one), 0);

/** Gives the spare lines of a list to the workloads that matter most. It never changes their order. */
export function arrange(workloads: readonly ListedWorkload[], lines: number, interests: Interests): Arrangement {
  const { layers, isSelected, isNamed, attachments } = interests;
  const causesOf = (one: ListedWorkload): number => attachments(one).filter(({ prominent }) => prominent).length;
  const reasons = [isSelected, isNamed, isFailing, causesOf, (one: ListedWorkload) => one.changing];
  const urgent = reasons.flatMap((reason) => workloads.filter(reason));
  const hasNamed = workloads.some(isNamed);
  const details = new Map<string, Detail>();
  let spare = lines - plainLines(workloads, (one) => attachments(one).length);
  for (const one of new Set([...urgent, ...workloads])) {
    // The first one may push the others out of sight.
    const room = one === urgent[0] ? Math.max(spare, lines - (one.autoscaler ? 2 : 1) - causesOf(one)) : spare;
    const fits = one.sets.length <= room;
    // Other workloads' ReplicaSets must not push those of a named one out of sight.
    const givesWay = !fits && hasNamed && !isNamed(one);
    const hasSets = one.kind === 'Deployment' && (layers.replicaSets ? !givesWay : isSelected(one) && fits);
    const hasImages = one.kind !== 'Pod' && (layers.images ?? isSelected(one)) && room > 0;
    details.set(one.key, hasSets ? 'sets' : hasImages ? 'images' : undefined);
    spare -= hasSets ? one.sets.length : Number(hasImages);
  }
  return { details, subject: urgent[0]?.key };
}
