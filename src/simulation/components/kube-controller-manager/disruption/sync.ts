import type { PodDisruptionBudgetStatus } from 'kubernetes-types/policy/v1.d.ts';
import { setCondition } from '../../../apimachinery/conditions.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { parseApiVersion } from '../../../apimachinery/group.ts';
import { controllerOf, type KubeObject } from '../../../apimachinery/meta.ts';
import { isConflict, isNotFound } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { isFailure } from '../../../client-go/index.ts';
import { podDisruptionBudgets } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { kindByKind } from '../../../kinds/registry.ts';
import type { SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import type { PodObject } from '../pod-state.ts';
import { selectorMatches } from '../selector.ts';
import { type BudgetObject, judgeBudget, needsScale } from './budget.ts';
import { type DisruptionController, LABEL_INDEX, labelKeyOf, labelKeys } from './controller.ts';

export function* syncBudget(controller: DisruptionController, key: string): Process<SyncResult> {
  const budget = controller.budgets.store.get(key);
  if (!budget) return undefined;
  // The index is created only in clusters that have PDBs.
  controller.pods.addIndex(LABEL_INDEX, labelKeys);
  const all = controller.pods.store.byIndex(LABEL_INDEX, labelKeyOf(budget)).values();
  const pods = [...all].filter((pod) => selectorMatches(budget.spec?.selector, pod.metadata.labels));
  if (pods.length === 0) controller.recorder.event(budget, 'Normal', 'NoPods', 'No matching pods found');
  const scale = needsScale(budget) ? scaleOf(controller, budget, pods) : 0;
  if (typeof scale === 'string') return yield* failSafe(controller, budget, scale);
  const { status, recheckUs, notDeleted } = judgeBudget(budget, pods, scale, controller.context.nowUs);
  for (const pod of notDeleted)
    controller.recorder.event(
      pod,
      'Warning',
      'NotDeleted',
      `Pod was expected by PDB ${key} to be deleted but it wasn't`,
    );
  if (recheckUs !== undefined) controller.queue.addAfter(key, recheckUs - controller.context.nowUs);
  if (deepEqual(budget.status, status)) return undefined;
  const reply = yield* controller.context.client.resource(podDisruptionBudgets).updateStatus({ ...budget, status });
  if (isFailure(reply))
    return isNotFound(reply) || isConflict(reply) ? comeBack(controller, key, reply) : textOf(reply);
  const { disruptionsAllowed, currentHealthy, desiredHealthy, expectedPods } = status;
  controller.context.why('disruption.budget', `poddisruptionbudgets/${key}`, {
    allowed: disruptionsAllowed,
    healthy: currentHealthy,
    desired: desiredHealthy,
    expected: expectedPods,
  });
  controller.context.note(key, `${disruptionsAllowed}`);
  return undefined;
}

function comeBack(controller: DisruptionController, key: string, reply: { message?: string }): SyncResult {
  return controller.budgets.store.get(key) ? reply.message : undefined;
}

/** Allows no disruptions if the expected pod count can't be calculated. Source: disruption.go, failSafe. */
function* failSafe(controller: DisruptionController, budget: BudgetObject, message: string): Process<SyncResult> {
  controller.recorder.event(
    budget,
    'Warning',
    'CalculateExpectedPodCountFailed',
    `Failed to calculate the number of expected pods: ${message}`,
  );
  const condition = {
    type: 'DisruptionAllowed',
    status: 'False',
    reason: 'SyncFailed',
    message,
    observedGeneration: budget.metadata.generation,
    lastTransitionTime: formatTime(controller.context.nowUs),
  };
  const status = {
    currentHealthy: 0,
    desiredHealthy: 0,
    expectedPods: 0,
    ...budget.status,
    disruptionsAllowed: 0,
    conditions: setCondition(budget.status?.conditions, condition),
  } as PodDisruptionBudgetStatus;
  if (deepEqual(budget.status, status)) return undefined;
  const reply = yield* controller.context.client.resource(podDisruptionBudgets).updateStatus({ ...budget, status });
  return isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
}

/**
 * Returns the total replicas of the pods' workloads, or an error message. Source: disruption.go, getExpectedScale.
 */
function scaleOf(controller: DisruptionController, budget: BudgetObject, pods: readonly PodObject[]): number | string {
  const scales = new Map<string, number>();
  let unmanaged = false;
  for (const pod of pods) {
    const workload = workloadOf(controller, pod);
    const problem = workload ? undefined : problemOf(pod);
    if (problem !== undefined) return problem;
    if (workload) scales.set(workload.metadata.uid!, workload.spec?.replicas ?? 1);
    else unmanaged = true;
  }
  if (unmanaged) controller.recorder.event(budget, 'Warning', 'UnmanagedPods', UNMANAGED(selectorText(budget)));
  return [...scales.values()].reduce((sum, replicas) => sum + replicas, 0);
}

/** A ReplicaSet of a Deployment counts as the Deployment. */
function workloadOf(controller: DisruptionController, object: KubeObject): KubeObject | undefined {
  const reference = controllerOf(object);
  const found =
    reference && controller.owners.get(reference.kind)?.get(object.metadata.namespace ?? '', reference.name);
  if (!found || found.metadata.uid !== reference.uid) return undefined;
  return found.kind === 'ReplicaSet' && controllerOf(found)?.kind === 'Deployment'
    ? (workloadOf(controller, found) ?? found)
    : found;
}

/**
 * Returns the error for a pod whose workload wasn't found. DaemonSets and Jobs have no scale subresource. Source:
 * disruption.go, getScaleController.
 */
function problemOf(pod: PodObject): string | undefined {
  const owner = controllerOf(pod);
  const kind = owner && kindByKind(parseApiVersion(owner.apiVersion).group, owner.kind);
  if (kind === undefined) return undefined;
  return kind.subresources.includes('scale')
    ? `found no controllers for pod "${pod.metadata.name}"`
    : `${kind.group === '' ? kind.resource : `${kind.resource}.${kind.group}`} does not implement the scale subresource`;
}

const UNMANAGED = (selector: string): string =>
  `Pods selected by this PodDisruptionBudget (selector: ${selector}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`;

function selectorText(budget: BudgetObject): string {
  const labels = Object.entries(budget.spec?.selector?.matchLabels ?? {}).map(([key, value]) => `${key}: ${value}`);
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join(',')},},MatchExpressions:[]LabelSelectorRequirement{},}`;
}
