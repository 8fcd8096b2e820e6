import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { workloadKeyOf } from '../../../../read-cluster/owners.ts';
import { isActive, nodeNameOf } from '../../../../read-cluster/pods.ts';
import { revisionNumberOf, revisionsOf } from '../../../../read-cluster/revisions.ts';
import { namespaceFlag, type World } from '../../../state/index.ts';
import { conditionOf, isReady, objectsOf } from '../../../../read-cluster/objects.ts';
import type { ClusterProblem } from './diagnose.ts';
import { namesOf } from '../../../../diagnosis/signs/signs.ts';

/** An unfinished rollout whose new pods have a problem. */
export interface StuckRollout {
  readonly resource: string;
  /** The Ready pods of earlier revisions. */
  readonly oldPods: readonly ObjectRecord[];
  /** The command that goes back to their revision, or to the previous one if no old pods are left. */
  readonly undo: string;
}

function isOfRevision(revision: ObjectRecord, pod: ObjectRecord): boolean {
  const { labels = {} } = pod.object.metadata;
  const hash = labels['pod-template-hash'] ?? labels['controller-revision-hash'];
  return hash !== undefined && revision.object.metadata.name!.endsWith(hash);
}

/** The requests and limits of a revision's containers, in a form that can be compared. */
function sizeOf({ object }: ObjectRecord): string {
  const containers: readonly Container[] = (object['spec'] ?? object['data']?.spec)?.template?.spec.containers ?? [];
  const amounts = containers.flatMap(({ resources = {} }) =>
    Object.entries(resources).flatMap(([kind, all]) => Object.entries(all).map((one) => `${kind} ${one.join()}`)),
  );
  return amounts.sort().join();
}

function isRollingOut(workload: ObjectRecord): boolean {
  const { spec, status = {} } = workload.object;
  if (spec?.paused || spec?.updateStrategy?.type === 'OnDelete') return false;
  if (workload.resource === 'statefulsets') return status.currentRevision !== status.updateRevision;
  if (workload.resource === 'daemonsets') return (status.updatedNumberScheduled ?? 0) < status.desiredNumberScheduled;
  return (
    workload.resource === 'deployments' && conditionOf(workload, 'Progressing')?.reason !== 'NewReplicaSetAvailable'
  );
}

/** The rollout that a problem holds up. Undefined if there is none, or no working revision to go back to. */
export function stuckRolloutOf(world: World, problem: ClusterProblem): StuckRollout | undefined {
  const {
    signs: { group },
    keys,
    isQuiet,
    cause,
  } = problem;
  const workload = world.object(group);
  if (isQuiet || !workload || !isRollingOut(workload)) return undefined;
  const [latest, ...earlier] = revisionsOf(world, workload);
  const isHeldUp = (one?: ObjectRecord) => one === workload || (one && isOfRevision(latest!, one) && !isReady(one));
  if (!latest || !keys.some((key) => isHeldUp(world.object(key)))) return undefined;
  const pods = objectsOf(world, 'pods').filter((pod) => workloadKeyOf(world, pod) === group && isActive(pod));
  const old = pods.filter((pod) => !isOfRevision(latest, pod));
  const oldPods = old.filter(isReady);
  const target = earlier.find((revision) => old.length === 0 || oldPods.some((pod) => isOfRevision(revision, pod)));
  if (!target) return undefined;
  // New pods of the same size as the old ones take their places, so the rollout goes on, and undoing it makes no room.
  const hasRoom = pods.some((pod) => isOfRevision(latest, pod) && nodeNameOf(pod) !== '');
  if (cause.id === 'resources' && hasRoom && sizeOf(target) === sizeOf(latest)) return undefined;
  const { resource } = workload;
  const { name, namespace } = namesOf(workload);
  const to = target === earlier[0] ? '' : ` --to-revision=${revisionNumberOf(target)}`;
  return {
    resource,
    oldPods,
    undo: `kubectl rollout undo ${resource.slice(0, -1)}/${name}${to}${namespaceFlag(namespace)}`,
  };
}

/** The command that deletes a StatefulSet's broken pod, if that pod keeps a newer template from being rolled out. */
export function outdatedPodFix(world: World, { signs: { group, key }, isQuiet }: ClusterProblem): string | undefined {
  const [workload, pod] = [world.object(group), world.object(key)];
  if (isQuiet || workload?.resource !== 'statefulsets' || pod?.resource !== 'pods' || isReady(pod)) return undefined;
  const [latest] = revisionsOf(world, workload);
  const { name, namespace } = namesOf(pod);
  return latest && !isOfRevision(latest, pod) ? `kubectl delete pod ${name}${namespaceFlag(namespace)}` : undefined;
}
