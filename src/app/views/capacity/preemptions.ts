// Who preempted whom, for as long as the victims are still on their nodes.
import type { ObjectRecord } from '../../../protocol/index.ts';
import { conditionOf, keyOf, objectsOf } from '../../../read-cluster/objects.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

export interface Preemptor {
  readonly pod: ObjectRecord;
  /** 1 for the one that preempted first. */
  readonly number: number;
}

export const isPreempted = (pod: ObjectRecord): boolean =>
  conditionOf(pod, 'DisruptionTarget')?.reason === 'PreemptionByScheduler';

/** The pods that preempted others, by the keys of their victims. */
export function preemptorsOf({ world, marks }: Snapshot): Map<string, Preemptor> {
  const pairs = objectsOf(world, 'pods')
    .filter(isPreempted)
    .flatMap(
      (victim) => marks.about(keyOf(victim)).findLast(({ method }) => method === 'kube-scheduler.preempted') ?? [],
    )
    .sort((a, b) => a.atUs - b.atUs)
    .flatMap(({ about, params }) => {
      const pod = world.object(`pods/${String(params?.['by'])}`);
      return pod ? { about, pod } : [];
    });
  const order = [...new Set(pairs.map(({ pod }) => pod))];
  return new Map(pairs.map(({ about, pod }) => [about, { pod, number: order.indexOf(pod) + 1 }]));
}
