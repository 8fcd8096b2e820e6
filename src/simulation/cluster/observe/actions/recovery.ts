// Follows the pods that a failed node holds up, and notes what the replacements have lost.
import type { Container, Volume } from 'kubernetes-types/core/v1.d.ts';
import type { ActionResult, ActionWait, Fate } from '../../../../protocol/index.ts';
import type { Action } from './action.ts';
import { hasFailed } from './claims.ts';
import type { Ledger } from './ledger.ts';
import { isActive, isTrue, ownerOf } from './objects.ts';
import { waitFor } from './waiting.ts';

/** These images keep their data in the container's own files, unless a volume is mounted there. */
const DATABASE = /(^|\/)(postgres|mysql|mariadb|mongo)[^/]*$/;

/** Whether a controller replaces a pod only after it has stopped. Source: the docs on StatefulSets and on Jobs. */
export const awaitsEnd = ({ objects }: Ledger, owner: string): boolean =>
  owner.startsWith('statefulsets/') || objects.get(owner)?.spec.podReplacementPolicy === 'Failed';

/** The wait for pods whose end a silent node can't confirm, although their controller needs that. */
export function confirmWait({ objects, components }: Ledger, pods: Iterable<string>): ActionWait | undefined {
  const stuck = [...pods].filter((key) => {
    const pod = objects.get(key)!;
    return components.isSilent(pod.spec.nodeName) && isActive(objects.get(ownerOf(pod)));
  });
  return stuck.length > 0 ? waitFor('confirm', stuck, components.apiObstacle ?? 'unconfirmed') : undefined;
}

/** Makes an action that repairs nodes, or changes their out-of-service taint, follow the pods that are stuck on them. */
export function takeOverStuck(ledger: Ledger, action: Action, nodes: readonly string[]): void {
  const { objects } = ledger;
  const isThere = (node: string | undefined): boolean => nodes.includes(node ?? '');
  for (const other of ledger.open((one) => one !== action)) {
    const isFailure = other.kind === 'node-failure';
    const isNear = (isFailure || (other.kind !== 'drain' && !!other.wait?.obstacle)) && [...other.nodes].some(isThere);
    const old = [...other.awaited].filter((key) => isThere(objects.get(key)!.spec.nodeName));
    const young = [...other.newPods.keys()].filter(
      (key) => isThere(objects.diskHolderOf(key)) || (isNear && !objects.get(key)!.spec.nodeName),
    );
    if (!isNear && old.length + young.length === 0) continue;
    for (const key of [...old, ...young])
      for (const pods of [other.awaited, other.lostPods, other.newPods]) pods.delete(key);
    for (const key of old) for (const pods of [action.awaited, action.lostPods]) pods.add(key);
    for (const key of young) action.newPods.set(key, 0);
    // A failure that is repaired has a result of its own.
    if (isFailure && action.kind === 'node-repair') continue;
    for (const node of nodes) other.nodes.delete(node);
    if (!isFailure || other.nodes.size === 0) ledger.finish(other, 'superseded');
  }
}

/** The user's DaemonSet pods on the nodes of a failure. They stay there. */
const daemonsOf = ({ objects }: Ledger, { kind, nodes }: Action): string[] =>
  [...(kind === 'node-failure' ? nodes : [])]
    .flatMap((node) => [...objects.byNode.get(node)])
    .filter((key) => objects.workloadOf(key)?.startsWith('daemonsets/') && !key.includes('/kube-'));

/** A DaemonSet that has lost all of its nodes can only wait for them. */
export function daemonWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const { objects, components } = ledger;
  const isDown = (pod: string): boolean =>
    [...objects.byWorkload.get(objects.workloadOf(pod)!)].every((key) =>
      components.isSilent(objects.get(key)!.spec.nodeName),
    );
  return daemonsOf(ledger, action).some(isDown) ? waitFor('repair', action.subjects) : undefined;
}

/** `isSame` says that the pod stayed, and only its containers were started again. */
function fateOfNew({ objects }: Ledger, key: string, isSame: boolean): Fate | false {
  const pod = objects.get(key)!;
  const { volumes = [], containers } = pod.spec as { volumes?: readonly Volume[]; containers: readonly Container[] };
  const isDatabase = containers.some(({ image = '' }) => DATABASE.test(image));
  const isOnNode = volumes.some((one) => one.emptyDir ?? one.hostPath);
  if (ownerOf(pod)?.startsWith('jobs/')) return !isSame && 'rerun';
  if (!isTrue(pod, 'Ready')) return false;
  if (volumes.some((one) => one.persistentVolumeClaim)) return !isSame && 'kept';
  return (isSame ? isDatabase && !isOnNode : isDatabase || isOnNode) && 'emptied';
}

/** What there is to know about the pods of the action's nodes, and about their replacements. */
export function fatesOf(ledger: Ledger, action: Action): ActionResult['fates'] {
  const { objects } = ledger;
  if (!action.subjects[0]?.startsWith('nodes/') || action.kind === 'add-node') return {};
  const all: readonly (readonly [Fate | false, string])[] = [
    ...[...action.workloads].map(
      (key) => [key.startsWith('jobs/') && hasFailed(objects.get(key)) && 'gaveUp', key] as const,
    ),
    ...[...action.newPods].map(
      ([key, restartedUs]) => [restartedUs !== 1 && fateOfNew(ledger, key, restartedUs > 1), key] as const,
    ),
    ...daemonsOf(ledger, action).map((key) => ['daemon', key] as const),
  ];
  const fates: Partial<Record<Fate, string>> = {};
  for (const [fate, key] of all) if (fate && !key.includes('/kube-')) fates[fate] ??= key;
  return fates;
}
