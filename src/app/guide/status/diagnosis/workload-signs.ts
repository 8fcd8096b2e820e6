import type { Warning } from '../../../../read-cluster/not-ready.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { workloadKeyOf } from '../../../../read-cluster/owners.ts';
import { isActive } from '../../../../read-cluster/pods.ts';
import { podsOf } from '../../../../read-cluster/workloads.ts';
import type { World } from '../../../state/index.ts';
import { conditionOf, objectsOf, splitObjectKey } from '../../../../read-cluster/objects.ts';
import { namesOf, type Signs } from './signs.ts';

function desiredOf({ resource, object: { spec, status } }: ObjectRecord): number {
  if (resource === 'jobs') return status?.conditions?.length ? 0 : 1;
  return spec.replicas ?? status?.desiredNumberScheduled ?? 0;
}

/** The workloads that have too few pods because the API server refused to create them. */
export function workloadSigns(world: World, warnings: ReadonlyMap<string, readonly Warning[]>): Signs[] {
  return ['replicasets', 'statefulsets', 'daemonsets', 'jobs']
    .flatMap((resource) => objectsOf(world, resource))
    .flatMap((record) => {
      const { uid = '' } = record.object.metadata;
      const refusals = warnings.get(uid)?.filter(({ reason }) => reason === 'FailedCreate') ?? [];
      // A ReplicaSet's condition outlasts its events, and ends with the failure.
      const detail =
        record.resource === 'replicasets' ? conditionOf(record, 'ReplicaFailure')?.message : refusals[0]?.message;
      if (!detail) return [];
      if (podsOf(world, record).filter(isActive).length >= desiredOf(record)) return [];
      const key = workloadKeyOf(world, record);
      const values = { ...namesOf(record), kind: record.resource.slice(0, -1), app: splitObjectKey(key).name };
      return { key, group: key, sinceUs: refusals.at(-1)?.atUs ?? 0, detail, values };
    });
}
