import { type ObjectRecord } from '../../../protocol/index.ts';
import { isInKubeSystem, keyOf, shownOf } from '../../../read-cluster/objects.ts';
import { ownerKeyOf, workloadKeyOf } from '../../../read-cluster/owners.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { scaledBy, templateOf } from '../../../read-cluster/workloads.ts';
import type { World } from '../../state/index.ts';
import { recordingOf } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { streamsIn } from '../../state/queries/traffic.ts';

const RESOURCES = ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'cronjobs', 'jobs', 'pods'];
/** Of workloads that last changed within this time of each other, the one with users is shown. */
const USED_LEAD_US = 10_000_000;

/** The workloads that nothing else owns, including bare pods, with the user's first. */
export const workloadsOf = (world: World): ObjectRecord[] =>
  RESOURCES.flatMap((resource) => shownOf(world, resource))
    .filter((record) => !ownerKeyOf(record) && !(record.resource === 'pods' && isInKubeSystem(record)))
    .sort((a, b) => Number(isInKubeSystem(a)) - Number(isInKubeSystem(b)));

export const serves = (service: ObjectRecord, workload: ObjectRecord): boolean =>
  selects(service, templateOf(workload));

function workloadFor(world: World, key: string): ObjectRecord | undefined {
  const record = world.object(key);
  if (!record || record.resource === 'jobs') return record;
  if (record.resource === 'horizontalpodautoscalers') return world.object(scaledBy(record));
  if (record.resource === 'services') return workloadsOf(world).find((workload) => serves(record, workload));
  return RESOURCES.includes(record.resource) ? world.object(workloadKeyOf(world, record)) : undefined;
}

/** The workload that the view is asked about, or that the user last changed, or else one in trouble or active. */
export function subjectOf({ world, subjects, changed, atUs }: Snapshot): ObjectRecord | undefined {
  for (const key of [...subjects, ...changed]) {
    const workload = workloadFor(world, key);
    if (workload) return workload;
  }
  const recording = recordingOf(world);
  const streams = streamsIn(world);
  const used = streams.flatMap(({ service }) => world.object(`services/${service}`) ?? []);
  const rank = (workload: ObjectRecord): number => {
    const latest = recording.lives(keyOf(workload), atUs).map(({ versions }) => versions.at(-1)!);
    const isTroubled = latest.some(({ record }) => record && podStatusOf(record).tone === 'bad');
    const leadUs = isTroubled
      ? atUs + USED_LEAD_US
      : used.some((service) => serves(service, workload))
        ? USED_LEAD_US
        : 0;
    return latest.reduce((last, version) => Math.max(last, version.atUs), 0) + leadUs;
  };
  const ranked = workloadsOf(world).flatMap((workload) =>
    isInKubeSystem(workload) ? [] : [{ workload, rank: rank(workload) }],
  );
  return ranked.sort((a, b) => b.rank - a.rank)[0]?.workload;
}
