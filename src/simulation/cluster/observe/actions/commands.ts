// Turns the user's writes to the API into actions. Only what was stored counts, never the command's text.
import type { ActionKind, ActionParams } from '../../../../protocol/index.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { SpanId } from '../../../engine/index.ts';
import type { Action } from './action.ts';
import type { Commit, Ledger } from './ledger.ts';
import { isActive, isOutOfService, isTrue, isWorkload, nameOf, targetOf } from './objects.ts';
import { takeOverStuck } from './recovery.ts';

/** The command behind a request. `params` are added to its action's. */
export interface Command {
  readonly mark: SpanId;
  readonly params: ActionParams;
  readonly line: string | undefined;
  readonly isImport?: boolean;
}

type Reading = readonly [ActionKind, ActionParams?];

/** A command's next write follows within this time. */
const NEXT_WRITE_US = 300_000;
/** The deletion of a node's machine may follow that of its Node within this time. */
const MACHINE_US = 2_000_000;
/** A command that writes several objects is named after the last of these kinds that it has. */
const RANKS: readonly ActionKind[] = [
  'change',
  'expose',
  'autoscale',
  'delete-pod',
  'delete',
  'scale',
  'create',
  'rollback',
  'rollout',
  'cordon',
  'drain',
  'remove-node',
  'import',
];
/** A later action on the same workload takes over from these. */
const OF_WORKLOAD = /^(scale|create|rollout|rollback|delete)$/;

const imagesOf = (workload: KubeObject): readonly string[] =>
  ((workload.spec.template?.spec?.containers ?? []) as readonly { image: string }[]).map(({ image }) => image);

const isDeletion = ({ object, before }: Commit): boolean =>
  !object || (object.metadata.deletionTimestamp !== undefined && before?.metadata.deletionTimestamp === undefined);

/** Whether one of the Deployment's ReplicaSets already has its template. */
function hasRevision({ objects }: Ledger, key: string, { spec: { template } }: KubeObject): boolean {
  return [...objects.byOwner.get(key)].some((owned) => {
    const { metadata, spec } = objects.get(owned)!.spec.template ?? {};
    const { 'pod-template-hash': hash, ...labels } = metadata?.labels ?? {};
    return hash && deepEqual({ metadata: { ...metadata, labels }, spec }, template);
  });
}

function readWorkload(ledger: Ledger, commit: Commit): Reading | undefined {
  const { key, object, before } = commit;
  if (isDeletion(commit)) return ['delete'];
  if (!before) return ['create'];
  const { spec, kind } = object!;
  const isResumed = before.spec.paused && !spec.paused;
  const isAutomatic = !/^(ReplicaSet|Job)$/.test(kind) && !spec.paused && spec.updateStrategy?.type !== 'OnDelete';
  if (isAutomatic && (isResumed || !deepEqual(spec.template, before.spec.template))) {
    const image = imagesOf(object!).find((one) => !imagesOf(before).includes(one));
    const isRollback = !isResumed && hasRevision(ledger, key, object!);
    return [isRollback ? 'rollback' : 'rollout', image === undefined ? {} : { image }];
  }
  if (spec.replicas === before.spec.replicas) return undefined;
  return ['scale', { from: before.spec.replicas, to: spec.replicas }];
}

function read(ledger: Ledger, commit: Commit): Reading {
  const { key, resource, object, before, method } = commit;
  const verb = isDeletion(commit) ? 'deleted' : before ? 'changed' : 'created';
  const fallback: Reading = ['change', { verb }];
  if (isWorkload(key)) return readWorkload(ledger, commit) ?? fallback;
  if (resource === 'pods' && method.endsWith('/eviction') && ledger.open(({ evictions }) => evictions.has(key))[0])
    return ['drain'];
  if (resource === 'pods') return verb === 'changed' ? fallback : [verb === 'created' ? 'create' : 'delete-pod'];
  if (resource === 'services' && verb === 'created') return ['expose', { ip: object!.spec.clusterIP ?? '' }];
  if (resource === 'horizontalpodautoscalers' && verb !== 'deleted') {
    const { minReplicas: min = 1, maxReplicas: max } = object!.spec;
    return ['autoscale', { verb, min, max, target: targetOf(object!) }];
  }
  if (resource !== 'nodes' || verb === 'created') return fallback;
  if (verb === 'deleted') return ['remove-node'];
  if (isOutOfService(object) !== isOutOfService(before))
    return ['change', { verb: isOutOfService(object) ? 'out-of-service' : 'in-service' }];
  if (!object!.spec?.unschedulable === !before!.spec?.unschedulable) return fallback;
  return object!.spec?.unschedulable ? ['cordon'] : ['change', { verb: 'uncordoned' }];
}

/** Whether kubectl is emptying the node for this action. */
export const isDraining = (action: Action, node: string): boolean =>
  /^(cordon|drain|remove-node)$/.test(action.kind) && action.nodes.has(node);

/** The open action that a write continues: that of the same command, or the drain of the same node. */
function continued(ledger: Ledger, { key }: Commit, kind: ActionKind, mark: SpanId): Action | undefined {
  const isSame = (action: Action): boolean =>
    action.command === mark ||
    (kind === 'drain' && action.evictions.has(key)) ||
    (kind === 'remove-node' && isDraining(action, nameOf(key)));
  return ledger.open(isSame).at(-1);
}

/** Records a write of the user's, and returns its action. */
export function onUserWrite(ledger: Ledger, commit: Commit, command: Command): Action {
  const { key, actor, span } = commit;
  const [kind, values]: Reading = command.isImport ? ['import'] : read(ledger, commit);
  const objectKind = (commit.object ?? commit.before)!.kind;
  const params = { ...values, objectKind, ...command.params, ...(ledger.isLarge && { isBrief: true }) };
  const known = continued(ledger, commit, kind, command.mark);
  const action = known ?? ledger.begin(kind, params);
  const isMain = RANKS.indexOf(kind) > RANKS.indexOf(action.kind);
  if (isMain) [action.kind, action.params] = [kind, kind === 'drain' ? action.params : params];
  [action.command, action.line] = [command.mark, command.line ?? action.line];
  action.holdUntilUs = ledger.nowUs + (kind === 'remove-node' ? MACHINE_US : NEXT_WRITE_US);
  // A drain's pods are its steps, and not more subjects. With `--disable-eviction`, it deletes them.
  if (commit.resource === 'pods' && isDraining(action, String(commit.before?.spec.nodeName))) {
    if (isDeletion(commit) && isActive(commit.before)) action.evictions.set(key, ledger.nowUs);
    if (action.kind === 'cordon') action.kind = 'drain';
    return action;
  }
  action.addSubject(key, isMain);
  ledger.credit([action], { kind: kind === 'remove-node' ? 'node-deleted' : 'stored', actor, object: key, span });
  if (!ledger.isLarge && kind !== 'import') follow(ledger, action, commit, kind);
  return action;
}

/** Decides which later effects the action can explain. */
function follow(ledger: Ledger, action: Action, commit: Commit, kind: ActionKind): void {
  const { key, resource, object, before } = commit;
  if (resource === 'nodes') {
    const isTainted = !deepEqual(object?.spec?.taints, before?.spec?.taints);
    if (kind !== 'change' || isTainted) action.nodes.add(nameOf(key));
    // The taint has its effect on a node that isn't Ready, and its removal on one that is.
    if (
      object &&
      before &&
      isOutOfService(object) !== isOutOfService(before) &&
      isOutOfService(before) === isTrue(object, 'Ready')
    )
      takeOverStuck(ledger, action, [nameOf(key)]);
    if (kind === 'change' && !object?.spec?.unschedulable)
      for (const drain of ledger.open((other) => other !== action && isDraining(other, nameOf(key))))
        if (drain.evictions.size > 0) ledger.finish(drain, 'superseded');
  } else if (resource === 'services') {
    action.services.add(key);
    if (kind === 'expose' && object!.spec.selector && object!.spec.type !== 'ExternalName') action.unlisted.add(key);
  } else if (kind === 'autoscale') takeOverLoad(ledger, action, [targetOf(object!)]);
  else if (resource === 'horizontalpodautoscalers')
    for (const other of ledger.open((one) => one.kind === 'autoscale' && one.subjects.includes(key)))
      ledger.finish(other, 'superseded');
  else if (isWorkload(key) && kind !== 'change') followWorkload(ledger, action, commit, kind);
}

/** Makes an action the one that follows these workloads' load and autoscalers. */
export function takeOverLoad(ledger: Ledger, action: Action, workloads: readonly string[]): void {
  for (const workload of workloads) action.workloads.add(workload);
  const isEarlier = (other: Action): boolean =>
    other !== action &&
    /^(load|autoscale)$/.test(other.kind) &&
    (other.subjects[0] === action.subjects[0] || workloads.some((workload) => other.workloads.has(workload)));
  for (const other of ledger.open(isEarlier)) ledger.finish(other, 'superseded');
}

function followWorkload(ledger: Ledger, action: Action, { key, object, before }: Commit, kind: ActionKind): void {
  const { claims } = ledger;
  action.workloads.add(key);
  const wanted: number | undefined = object?.spec.replicas;
  const isUp = kind === 'create' || wanted! > before?.spec.replicas;
  // More replicas don't end a rollout, or an action whose own pods exist and only have to start.
  const goesOn = (other: Action): boolean =>
    kind === 'scale' &&
    (other.kind.startsWith('roll') || (isUp && other.newPods.size > 0 && claims.ownersOf(other).length === 0));
  const isEarlier = (other: Action): boolean =>
    other !== action && OF_WORKLOAD.test(other.kind) && other.workloads.has(key) && other.workloads.size === 1;
  const replaced = ledger.open((other) => isEarlier(other) && !goesOn(other));
  for (const other of replaced) ledger.finish(other, 'superseded');
  const isRollout = kind.startsWith('roll') || (kind === 'create' && wanted === undefined);
  claims.add(key, isRollout ? 'rollout' : isUp ? 'up' : 'down', [action]);
  // If the controller hasn't seen the earlier number, it may have to go the other way.
  if (kind === 'scale' && replaced.length > 0) claims.add(key, isUp ? 'down' : 'up', [action]);
}

/** Notes kubectl's request to evict a pod from a cordoned node, which a PodDisruptionBudget may refuse. */
export function onEvictionRequest(ledger: Ledger, pod: string, command: Command): void {
  const node: string | undefined = ledger.objects.get(pod)?.spec?.nodeName;
  if (!node || !isActive(ledger.objects.get(pod)) || !ledger.objects.get(`nodes/${node}`)?.spec?.unschedulable) return;
  const action =
    ledger.open((one) => isDraining(one, node)).at(-1) ??
    ledger.begin('drain', { ...command.params, objectKind: 'Node' });
  if (action.kind === 'cordon') action.kind = 'drain';
  [action.command, action.line] = [command.mark, command.line ?? action.line];
  action.addSubject(`nodes/${node}`);
  action.nodes.add(node);
  action.evictions.set(pod, ledger.nowUs);
}
