import { groupBy } from '../../../../protocol/collections.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { objectKey } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import { type Process, runAll } from '../../../engine/index.ts';
import { claimAll } from '../adoption.ts';
import { slowStartBatch } from '../batch.ts';
import type { SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { HASH_LABEL, POD_REVISION_LABEL } from '../history/revision.ts';
import { podFromTemplate } from '../pod-control.ts';
import type { PodObject } from '../pod-state.ts';
import { boundToNode, daemonTolerations } from './placement.ts';
import { type DaemonPlan, type DaemonSetObject, hashOf, manage, rollingUpdate, statusOf, targetNode } from './plan.ts';
import type { DaemonSetController } from './controller.ts';

const BURST = 250;
const FAILED_BACKOFF_US = 1_000_000;
const FAILED_BACKOFF_MAX_US = 900_000_000;

export function* syncDaemonSet(controller: DaemonSetController, key: string): Process<SyncResult> {
  const set = controller.sets.store.get(key);
  if (!set) return controller.expectations.forget(key);
  if (set.metadata.deletionTimestamp) return undefined;
  const revisions = yield* controller.history.ensure(set, set.status?.collisionCount, controller.door);
  if (isFailure(revisions)) return textOf(revisions);
  const hash = revisions.update.metadata.labels![HASH_LABEL];
  let error: string | undefined;
  if (controller.expectations.satisfied(key)) {
    const pods = yield* podsByNode(controller, set);
    if (typeof pods === 'string') return pods;
    error = yield* carryOut(controller, key, set, planFor(controller, set, pods, hash), hash);
  }
  const failed = yield* writeStatus(controller, set, hash);
  if (failed !== undefined || error !== undefined) return failed ?? error;
  const used = new Set([
    revisions.update.metadata.name!,
    ...[...controller.pods.of(set.metadata.uid!).values()].map((pod) => `${set.metadata.name}-${hashOf(pod)}`),
  ]);
  return yield* controller.history.truncate(set, used, set.spec!.revisionHistoryLimit ?? 10);
}

function planFor(
  controller: DaemonSetController,
  set: DaemonSetObject,
  pods: ReadonlyMap<string, PodObject[]>,
  hash: string,
): DaemonPlan {
  const plan = manage(
    set,
    controller.nodes.store.values(),
    (name) => controller.nodes.get('', name) !== undefined,
    pods,
    hash,
    controller.context.nowUs,
  );
  const remove = plan.remove.filter((one) => one.reason !== 'failed' || mayReplace(controller, set, one.pod));
  if (plan.create.length + remove.length > 0) return { create: plan.create, remove };
  const { desiredNumberScheduled } = statusOf(
    set,
    controller.nodes.store.values(),
    pods,
    hash,
    undefined,
    controller.context.nowUs,
  );
  return rollingUpdate(set, desiredNumberScheduled, pods, hash, controller.context.nowUs);
}

/** Applies a backoff so that a daemon pod that fails immediately isn't recreated in a tight loop. */
function mayReplace(controller: DaemonSetController, set: DaemonSetObject, pod: PodObject): boolean {
  const key = `${set.metadata.uid}/${set.status?.observedGeneration}/${targetNode(pod)}`;
  const { nowUs } = controller.context;
  const known = controller.backoff.get(key);
  if (known && known.untilUs > nowUs) {
    controller.queue.addAfter(objectKey(set), known.untilUs - nowUs);
    return false;
  }
  const delayUs = Math.min(known ? known.delayUs * 2 : FAILED_BACKOFF_US, FAILED_BACKOFF_MAX_US);
  controller.backoff.set(key, { untilUs: nowUs + delayUs, delayUs });
  return true;
}

function* podsByNode(
  controller: DaemonSetController,
  set: DaemonSetObject,
): Process<Map<string, PodObject[]> | string> {
  const owned = [...controller.pods.of(set.metadata.uid!).values()];
  const orphans = [...controller.pods.orphans(set.metadata.namespace ?? '').values()];
  const objects = controller.context.client.resource(resources.pods);
  const claims = { owner: set, selector: set.spec!.selector, owners: controller.door, objects };
  const pods = yield* claimAll(claims, owned, orphans);
  return typeof pods === 'string' ? pods : groupBy(pods, targetNode);
}

/** Source: daemon_controller.go, syncNodes. */
function* carryOut(
  controller: DaemonSetController,
  key: string,
  set: DaemonSetObject,
  plan: DaemonPlan,
  hash: string,
): Process<string | undefined> {
  const create = plan.create.slice(0, BURST);
  const remove = plan.remove.slice(0, BURST);
  if (create.length + remove.length === 0) return undefined;
  controller.expectations.expect(
    key,
    create.length,
    remove.map(({ pod }) => pod.metadata.uid!),
  );
  controller.context.note(key, `+${create.length} -${remove.length}`);
  const left = [...create];
  const made = yield* slowStartBatch(controller.context.self, create.length, () =>
    createPod(controller, key, set, left.shift()!, hash),
  );
  controller.expectations.creationObserved(key, create.length - made.successes);
  const errors =
    remove.length === 0
      ? []
      : yield* runAll(
          controller.context.self,
          remove.map((one) => deletePod(controller, key, set, one)),
        );
  return made.error ?? errors.find((error) => error !== undefined);
}

function* createPod(
  controller: DaemonSetController,
  key: string,
  set: DaemonSetObject,
  node: string,
  hash: string,
): Process<string | undefined> {
  const pod = podFromTemplate(set.spec!.template, set);
  const spec = { ...pod.spec!, tolerations: daemonTolerations(pod.spec!), affinity: boundToNode(pod.spec!, node) };
  const generation = set.metadata.annotations?.['deprecated.daemonset.template.generation'] ?? '1';
  const labels = { ...pod.metadata.labels, [POD_REVISION_LABEL]: hash, 'pod-template-generation': generation };
  const created = yield* controller.podControl.create({ ...pod, metadata: { ...pod.metadata, labels }, spec }, set);
  if (created.pod)
    controller.context.why('daemonset.created-pod', `pods/${objectKey(created.pod)}`, {
      pod: created.pod.metadata.name!,
      daemonset: set.metadata.name!,
      node,
    });
  if (created.terminating) controller.expectations.creationObserved(key);
  return created.terminating ? undefined : created.error;
}

function* deletePod(
  controller: DaemonSetController,
  key: string,
  set: DaemonSetObject,
  { pod, reason }: DaemonPlan['remove'][number],
): Process<string | undefined> {
  if (reason === 'failed' || reason === 'succeeded') tellEnded(controller, set, pod, reason);
  controller.context.why('daemonset.deleted-pod', `pods/${objectKey(pod)}`, {
    pod: pod.metadata.name!,
    daemonset: set.metadata.name!,
    node: targetNode(pod),
    reason,
  });
  const result = yield* controller.podControl.delete(pod, set);
  if (result.error !== undefined || result.gone) controller.expectations.deletionObserved(key, pod.metadata.uid!);
  return result.error;
}

function tellEnded(
  controller: DaemonSetController,
  set: DaemonSetObject,
  pod: PodObject,
  reason: 'failed' | 'succeeded',
): void {
  const text = `Found ${reason} daemon pod ${objectKey(pod)} on node ${targetNode(pod)}, will try to ${reason === 'failed' ? 'kill' : 'delete'} it`;
  controller.recorder.event(
    set,
    reason === 'failed' ? 'Warning' : 'Normal',
    reason === 'failed' ? 'FailedDaemonPod' : 'SucceededDaemonPod',
    text,
  );
}

function* writeStatus(
  controller: DaemonSetController,
  set: DaemonSetObject,
  hash: string,
): Process<string | undefined> {
  const pods = groupBy(controller.pods.of(set.metadata.uid!).values(), targetNode);
  const status = statusOf(
    set,
    controller.nodes.store.values(),
    pods,
    hash,
    set.status?.collisionCount,
    controller.context.nowUs,
  );
  if (!deepEqual(set.status, status)) {
    const reply = yield* controller.door.updateStatus({ ...set, status });
    if (isFailure(reply) && !isNotFound(reply)) return textOf(reply);
  }
  const { minReadySeconds = 0 } = set.spec!;
  if (minReadySeconds > 0 && status.numberReady !== (status.numberAvailable ?? 0))
    controller.queue.addAfter(objectKey(set), minReadySeconds * 1_000_000);
  return undefined;
}
