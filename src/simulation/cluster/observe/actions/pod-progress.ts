// What an action's pods and Services wait for.
import type { ActionWait, ActionObstacle } from '../../../../protocol/index.ts';
import type { Action } from './action.ts';
import { isUp } from './components.ts';
import type { Ledger } from './ledger.ts';
import { conditionOf, containersOf, isOutOfService, isTrue, ownerOf } from './objects.ts';
import { isReadySince, troubleOf } from './pod-effects.ts';
import { confirmWait } from './recovery.ts';
import { waitFor } from './waiting.ts';

const STAGES = ['schedule', 'attach', 'start', 'ready'] as const;
/** kubectl asks again every five seconds when a PodDisruptionBudget refuses an eviction. */
const EVICTION_RETRY_US = 6_000_000;
/** An eviction that takes longer than this was refused. */
const ANSWER_US = 500_000;
/** A watch backs off for at most 30 seconds, plus as much jitter. Source: client-go's reflector. */
const RECONNECT_US = 65_000_000;

type Stage = readonly [(typeof STAGES)[number], ActionObstacle | undefined];

function stageOf({ components, objects }: Ledger, key: string, sinceUs: number): Stage | undefined {
  const pod = objects.get(key)!;
  const node: string | undefined = pod.spec.nodeName;
  if (!node) {
    const isRefused = conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable';
    return ['schedule', components.obstacleOf('kube-scheduler') ?? (isRefused ? 'unschedulable' : undefined)];
  }
  if (pod.status?.phase === 'Succeeded' || isReadySince(pod, sinceUs)) return undefined;
  const containers = containersOf(pod);
  const isDone = containers.length > 0 && containers.every(({ state }) => state?.terminated?.exitCode === 0);
  if (isDone && pod.spec.restartPolicy !== 'Always') return undefined;
  const trouble = components.lacksRuntime(node) ? 'runtime' : troubleOf(pod);
  const obstacle = components.isSilent(node) ? 'node' : (components.apiObstacle ?? trouble);
  const holder = obstacle ? undefined : objects.diskHolderOf(key);
  // A node that is out of service has to give its disks up at once.
  const isHeld = holder && components.isSilent(holder) && !isOutOfService(objects.get(`nodes/${holder}`));
  if (isHeld && objects.get(`nodes/${holder}`)) return ['attach', 'disk'];
  const isRunning = !isTrue(pod, 'Ready') && containers.some(({ state }) => state?.running);
  return [isRunning || obstacle === 'crash' ? 'ready' : 'start', obstacle];
}

/** The new pods that are furthest behind. Those that can't go on come last, so that the others' progress shows first. */
function startWait(ledger: Ledger, { newPods }: Action): ActionWait | undefined {
  const groups = new Map<string, { readonly stage: Stage; readonly pods: string[] }>();
  for (const [key, sinceUs] of newPods) {
    const stage = stageOf(ledger, key, sinceUs);
    if (!stage) continue;
    const group = groups.get(stage.join()) ?? { stage, pods: [] };
    groups.set(stage.join(), group);
    group.pods.push(key);
  }
  const rankOf = ([kind, obstacle]: Stage): number => STAGES.indexOf(kind) + (obstacle ? STAGES.length : 0);
  const [first] = [...groups.values()].sort((a, b) => rankOf(a.stage) - rankOf(b.stage));
  return first && waitFor(first.stage[0], first.pods, first.stage[1]);
}

function controllerWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const { objects, claims, components } = ledger;
  // A Deployment waits for its ReplicaSets.
  const owners = claims.ownersOf(action).sort((a, b) => Number(a.startsWith('dep')) - Number(b.startsWith('dep')));
  const owner = objects.get(owners[0]);
  if (owners.length === 0) return undefined;
  if (owner?.kind === 'Job' && action.newPods.size > 0) return waitFor('finish', owners);
  const obstacle = components.obstacleOf('kube-controller-manager');
  // A StatefulSet creates its pods in order, so one on another failed node can hold up this action's.
  const before = ledger
    .open()
    .flatMap(({ awaited }) => [...awaited].filter((pod) => ownerOf(objects.get(pod)!) === owners[0]));
  return (
    confirmWait(ledger, before) ??
    waitFor('controller', owners, obstacle ?? (isTrue(owner, 'ReplicaFailure') ? 'refused' : undefined))
  );
}

/** A failed node's pods stay Terminating, which is the end of that action and an obstacle for any other. */
function stopWait({ objects, components }: Ledger, { kind, lostPods, awaited }: Action): ActionWait | undefined {
  const nodeOf = (pod: string): string => String(objects.get(pod)?.spec?.nodeName);
  const stopping = [...lostPods].filter((pod) => !components.isSilent(nodeOf(pod)));
  const isStuck = stopping.every((pod) => components.lacksRuntime(nodeOf(pod)));
  if (stopping.length > 0)
    return waitFor('stop', stopping, components.apiObstacle ?? (isStuck ? 'runtime' : undefined));
  return lostPods.size > awaited.size && /^(delete-pod|delete|scale|drain)$/.test(kind)
    ? waitFor('stop', [...lostPods], 'node')
    : undefined;
}

function budgetWait({ nowUs, components }: Ledger, { evictions }: Action): ActionWait | undefined {
  const asked = [...evictions].filter(([, atUs]) => nowUs - atUs < EVICTION_RETRY_US).map(([pod]) => pod);
  return asked.length > 0 ? waitFor('budget', asked, components.apiObstacle) : undefined;
}

function serviceWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const { nowUs, objects, components, cluster } = ledger;
  // A Service may have been deleted or changed in the meantime.
  const isAwaited = (key: string): boolean =>
    key.startsWith('pods/') ? objects.servicesOf(objects.get(key)!).length > 0 : objects.get(key) !== undefined;
  const unlisted = [...action.unlisted].filter(isAwaited);
  if (unlisted.length > 0) return waitFor('endpoints', unlisted, components.obstacleOf('kube-controller-manager'));
  const stale = [...action.staleProxies].filter((proxy) => isUp(proxy) && !components.isSilent(proxy.machine.name));
  if (stale.length > 0 && nowUs < action.lastUs + RECONNECT_US) return waitFor('rules', [], components.apiObstacle);
  if (nowUs < action.rulesDueUs) action.holdUntilUs = Math.max(action.holdUntilUs, nowUs + 1);
  const hasNoAddress = (key: string): boolean =>
    objects.get(key)?.spec.type === 'LoadBalancer' && !objects.get(key)!.status?.loadBalancer?.ingress?.length;
  const unbalanced = cluster.assembly.provider ? [...action.services].filter(hasNoAddress) : [];
  return unbalanced.length > 0 ? waitFor('balancer', unbalanced) : undefined;
}

export function podWait(ledger: Ledger, action: Action): ActionWait | undefined {
  const isAsking = ledger.nowUs - action.lastUs < ANSWER_US && action.evictions.size > 0;
  if (isAsking) action.holdUntilUs = Math.max(action.holdUntilUs, action.lastUs + ANSWER_US);
  const starting = startWait(ledger, action);
  const controller = controllerWait(ledger, action);
  if (starting ?? controller?.obstacle) return starting ?? controller;
  // A StatefulSet creates a replacement only when the old pod is gone.
  const stopping = stopWait(ledger, action);
  const isReplacedLater = controller?.objects[0]?.startsWith('statefulsets/');
  // A Deployment that has scaled its ReplicaSet only has its status left to update.
  const hasScaled = action.kind === 'scale' && action.step('replicaset') && controller?.objects[0]?.startsWith('dep');
  return (
    (isReplacedLater || hasScaled ? (stopping ?? controller) : (controller ?? stopping)) ??
    serviceWait(ledger, action) ??
    (isAsking ? undefined : budgetWait(ledger, action))
  );
}
