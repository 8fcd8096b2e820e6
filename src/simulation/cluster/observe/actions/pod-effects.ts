// Finds the action behind each change to a pod or to its controller.
import type { ActionObstacle, ActionParams } from '../../../../protocol/index.ts';
import { controllerOf, type KubeObject } from '../../../apimachinery/meta.ts';
import { timeToUs } from '../../../apimachinery/time.ts';
import { isUser } from '../user-writes.ts';
import type { Action, Effect } from './action.ts';
import type { Commit, Ledger } from './ledger.ts';
import { conditionOf, containersOf, isActive, isMovable, isTrue, isWorkload, ownerOf } from './objects.ts';
import { awaitsEnd } from './recovery.ts';

type Causes = readonly (Action | undefined)[];

/** `kubectl drain` looks once a second whether its pods are gone, and a command to remove the node may follow. */
const DRAIN_END_US = 2_000_000;

const known = (causes: Causes): Action[] => causes.filter((action) => action !== undefined);

/** The one action that can have caused something. */
const soleOf = (causes: Causes): Action | undefined => (new Set(causes).size === 1 ? causes[0] : undefined);

export const followersOf = (ledger: Ledger, pod: string): Action[] => ledger.open(({ newPods }) => newPods.has(pod));

/** Whether the pod is Ready, with a container that has started since `sinceUs`. Its status has whole seconds. */
export const isReadySince = (pod: KubeObject | null, sinceUs: number): boolean =>
  isTrue(pod, 'Ready') &&
  (sinceUs <= 1 || containersOf(pod!).some(({ state }) => (timeToUs(state?.running?.startedAt) ?? 0) > sinceUs));

/** Why a pod's containers don't run. */
export function troubleOf(pod: KubeObject): ActionObstacle | undefined {
  for (const { state, ready, lastState, restartCount } of containersOf(pod)) {
    const reason = state?.waiting?.reason ?? '';
    if (reason.includes('Image')) return 'image';
    if (reason.endsWith('Error')) return 'config';
    // After a reboot, the exit code of every container is unknown.
    if (ready || /Unknown/.test((state?.terminated ?? lastState?.terminated)?.reason ?? '')) continue;
    const isRestarted = pod.spec.restartPolicy === 'Always' || state?.terminated?.exitCode !== 0;
    if (isRestarted && (restartCount > 0 || reason === 'CrashLoopBackOff' || state?.terminated)) return 'crash';
  }
  return undefined;
}

/** `author` is the action of the user's write, if the commit is one. */
export function onPod(ledger: Ledger, commit: Commit, author: Action | undefined): void {
  const { key, object, before } = commit;
  if (!before) onCreated(ledger, commit, author);
  else if (object && isActive(object)) onProgress(ledger, commit);
  else if (isActive(before)) onLost(ledger, commit, author);
  if (before && !object) onRemoved(ledger, commit, author);
  if (object) return;
  for (const { lostPods, newPods, unlisted, awaited } of ledger.open())
    for (const pods of [lostPods, newPods, unlisted, awaited]) pods.delete(key);
}

function onCreated(ledger: Ledger, { key, object, actor, span }: Commit, author: Action | undefined): void {
  if (author) return void author.newPods.set(key, 0);
  const [owner, controller] = [ownerOf(object!), controllerOf(object!)?.kind];
  if (!owner || !controller) return;
  const causes = ledger.claims.explain(owner, 'up');
  // A DaemonSet gives each new node a pod, which names that node in its affinity.
  const isFor = (node: string): boolean => JSON.stringify(object!.spec.affinity ?? {}).includes(`"${node}"`);
  if (controller === 'DaemonSet')
    causes.push(...ledger.open(({ kind, nodes }) => kind === 'add-node' && [...nodes].some(isFor)));
  const workload = ledger.objects.workloadOf(key)!;
  ledger.credit(causes, { kind: 'created', actor, object: key, related: workload, params: { controller }, span });
  for (const action of known(causes)) action.newPods.set(key, 0);
  soleOf(causes)?.losses.create(key, workload);
}

function onProgress(ledger: Ledger, { key, object, before, actor, span }: Commit): void {
  const followers = followersOf(ledger, key);
  if (followers.length === 0) return;
  const credit = (effect: Omit<Effect, 'actor'>): void =>
    ledger.credit(followers, { ...effect, actor, object: key, span });
  const node: string | undefined = object!.spec.nodeName;
  if (node && !before!.spec.nodeName) credit({ kind: 'scheduled', related: `nodes/${node}` });
  // After the control plane's reboot, CoreDNS has new addresses, and each kube-proxy reconnects with a back-off.
  const isMoved = object!.status?.podIP && object!.status.podIP !== before!.status?.podIP;
  if (isMoved && followers[0]!.kind === 'start' && ledger.objects.slicesByPod.get(key).size > 0)
    for (const proxy of ledger.cluster.assembly.actors.values())
      if (proxy.component === 'kube-proxy') followers[0]!.staleProxies.add(proxy);
  const trouble = troubleOf(object!);
  if (trouble && trouble !== troubleOf(before!)) credit({ kind: 'stuck', params: { verb: trouble } });
  const sinceUs = followers[0]!.newPods.get(key)!;
  const isReady = isReadySince(object, sinceUs);
  if (!isReady) for (const action of followers) action.unlisted.delete(key);
  if (!isReady || isReadySince(before, sinceUs)) return;
  // Without a controller manager, a pod that wasn't Ready for a while has stayed an endpoint.
  const isListed = ledger.objects.slicesByPod.get(key).size > 0;
  const awaitsService = !isListed && !isTrue(before, 'Ready') && ledger.objects.servicesOf(object!).length > 0;
  credit({ kind: 'ready', params: awaitsService ? { awaitsService } : {} });
  if (awaitsService) for (const action of followers) action.unlisted.add(key);
}

/** Who ended a pod, if it wasn't the user. */
function removerOf(ledger: Ledger, { key, object, before, actor }: Commit): { causes: Causes; effect?: Effect } {
  const pod = (object ?? before)!;
  const node = String(pod.spec.nodeName);
  const onNode = ledger.open(({ nodes }) => nodes.has(node));
  const reason = conditionOf(pod, 'DisruptionTarget')?.reason;
  if (reason === 'DeletionByTaintManager' || reason === 'DeletionByPodGC') {
    const causes = onNode.filter(({ kind }) => /^(node-failure|stop|change|remove-node)$/.test(kind));
    if (reason === 'DeletionByPodGC')
      return { causes, effect: { kind: 'deleted', actor, params: { controller: 'PodGC' } } };
    return { causes, effect: { kind: 'evicted', actor, related: `nodes/${node}` } };
  }
  if (pod.status?.reason === 'Terminated')
    return { causes: onNode.filter(({ kind }) => kind === 'node-failure'), effect: { kind: 'stopped', actor } };
  const [owner, controller] = [ownerOf(pod), controllerOf(pod)?.kind];
  if (!owner || !controller || reason || !actor.endsWith('/kube-controller-manager')) return { causes: [] };
  const workload = ledger.objects.workloadOf(key) ?? owner;
  const isOrphan = [owner, workload].some((one) => !isActive(ledger.objects.get(one)));
  const causes = ledger.claims.explain(isOrphan ? workload : owner, 'down');
  const params = { controller: isOrphan ? 'GarbageCollector' : controller };
  return { causes, effect: { kind: 'deleted', actor, related: workload, params } };
}

/** The pod no longer counts as a replica: it's being deleted, or it has ended. */
function onLost(ledger: Ledger, commit: Commit, author: Action | undefined): void {
  const { key, object, before, actor, span } = commit;
  const isFinished =
    object?.status?.phase === 'Succeeded' && !object.metadata.deletionTimestamp && !object.status.reason;
  if (isFinished) return ledger.credit(followersOf(ledger, key), { kind: 'finished', actor, object: key, span });
  const isEviction = author?.evictions.has(key);
  for (const action of ledger.open()) action.evictions.delete(key);
  const { causes, effect } = author
    ? { causes: [author], effect: isEviction ? ({ kind: 'evicted', actor } as const) : undefined }
    : removerOf(ledger, commit);
  if (effect) ledger.credit(causes, { ...effect, object: key, span });
  const isByOwner = effect?.kind === 'deleted' && effect.related !== undefined;
  const followers = followersOf(ledger, key);
  for (const action of followers) {
    action.newPods.delete(key);
    action.unlisted.delete(key);
    if (!isTrue(before, 'Ready') && !causes.includes(action)) action.hasLostNewPod = true;
  }
  const workload = ledger.objects.workloadOf(key);
  const node: string | undefined = before!.spec.nodeName;
  if (node) soleOf(causes)?.losses.lose(key, node, isByOwner ? undefined : workload);
  for (const action of known(causes)) {
    if (object?.metadata.deletionTimestamp) action.lostPods.add(key);
    if (workload) action.workloads.add(workload);
    if (isTrue(before, 'Ready')) action.riskUs = ledger.nowUs;
  }
  // A new pod that fails by itself, as a Job's can, is replaced for the action that wanted it.
  const isRetried = causes.length === 0 && ownerOf(before!) !== undefined;
  if (!isByOwner) claimReplacement(ledger, commit, isRetried ? followers : causes);
}

function claimReplacement(ledger: Ledger, { key, object, before }: Commit, causes: Causes): void {
  const owner = ownerOf(before!);
  if (!owner) for (const action of known(causes)) action.unreplaced.add(key);
  else if (awaitsEnd(ledger, owner) && object && ledger.components.isSilent(String(before!.spec.nodeName)))
    for (const action of known(causes)) action.awaited.add(key);
  else if (isWorkload(owner) && (isMovable(before!) || known(causes).some(({ kind }) => kind === 'delete-pod')))
    ledger.claims.add(owner, 'up', causes.length > 0 ? causes : [undefined]);
}

/** The Pod object is gone. */
function onRemoved(ledger: Ledger, commit: Commit, author: Action | undefined): void {
  const { key, before, actor, span } = commit;
  if (isActive(before)) return;
  const own = ledger.open(({ lostPods }) => lostPods.has(key));
  const node = String(before!.spec.nodeName);
  const onNode = ledger.open(({ nodes, kind }) => nodes.has(node) && /^(node-repair|change|remove-node)$/.test(kind));
  const causes = author ? [author] : onNode.length > 0 ? onNode : own;
  const isKubelet = actor.endsWith('/kubelet');
  const params: ActionParams = isKubelet ? {} : { controller: 'PodGC' };
  // The pod garbage collector acts for a kubelet that can't. An unscheduled or finished pod goes when it's deleted.
  const isAbandoned =
    !!before!.spec.nodeName && (ledger.components.isSilent(node) || !ledger.objects.get(`nodes/${node}`));
  if (isKubelet || (isAbandoned && !isUser(actor)))
    ledger.credit(causes, { kind: 'removed', actor, object: key, params, span });
  // The step may belong to a repair of the node, but it also ends the deletion that waited for it.
  for (const action of own) if (action.wait?.kind === 'stop') action.lastUs = ledger.nowUs;
  for (const action of own) if (action.kind === 'drain') action.holdUntilUs = ledger.nowUs + DRAIN_END_US;
  const owner = ownerOf(before!);
  if (owner?.startsWith('statefulsets/') && ledger.claims.explain(owner, 'up').length === 0)
    ledger.claims.add(owner, 'up', causes);
}

/** Follows the Deployment controller's and the autoscalers' changes to a number of replicas. */
export function onWorkload(ledger: Ledger, commit: Commit, author: Action | undefined): void {
  const { key, object, before, actor, method, span } = commit;
  const [from, to]: (number | undefined)[] = [before?.spec.replicas, object?.spec.replicas];
  if (!author && to !== undefined && to !== from) {
    const direction = to >= (from ?? 0) ? 'up' : 'down';
    const owner = ownerOf(object!);
    const causes = owner
      ? ledger.claims.explain(owner, direction)
      : ledger.open(({ kind, workloads }) => /^(load|autoscale)$/.test(kind) && workloads.has(key));
    if (owner) onReplicaSet(ledger, commit, causes, before ? direction : 'created');
    else if (method.endsWith('/scale'))
      onRescale(ledger, causes, { kind: 'rescaled', actor, object: key, span }, from!, to);
    ledger.claims.add(key, direction, causes.length > 0 ? causes : [undefined]);
  }
  ledger.claims.review(key);
}

function onReplicaSet(ledger: Ledger, { key, object, actor, span }: Commit, causes: Causes, verb: string): void {
  const deployment = ownerOf(object!)!;
  const earlier = causes.length === 1 ? causes[0]?.step('replicaset') : undefined;
  // A rollout resizes its ReplicaSets in turn, which the steps of its pods already tell.
  if (earlier?.related.includes(deployment) && (earlier.params['verb'] !== 'down' || verb === 'down')) return;
  const params = { verb, replicas: object!.spec.replicas as number };
  ledger.credit(causes, { kind: 'replicaset', actor, object: key, related: deployment, params, span });
}

function onRescale(ledger: Ledger, causes: Causes, effect: Effect, from: number, to: number): void {
  const [action] = causes;
  const first = Number(action?.step('rescaled')?.params['from'] ?? from);
  ledger.credit(causes, { ...effect, params: { from, to } });
  if (!action || causes.length > 1) return;
  action.amend('rescaled', { from: first, to, isRepeated: first !== from });
  action.changedUs = action.lastUs = ledger.nowUs;
}
