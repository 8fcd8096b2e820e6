import { deepEqual } from '../../../apimachinery/equality.ts';
import { objectKey } from '../../../apimachinery/meta.ts';
import { isAlreadyExists, isNotFound } from '../../../apimachinery/status.ts';
import { isFailure } from '../../../client-go/index.ts';
import { persistentVolumeClaims } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { claimAll } from '../adoption.ts';
import { runInBatches } from '../batch.ts';
import type { SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import type { Revisions } from '../history/history.ts';
import { templateOf } from '../history/revision.ts';
import { type PodObject, untilAvailableUs } from '../pod-state.ts';
import { isStale, ownersToSet } from './claim-owners.ts';
import {
  type ClaimObject,
  claimsOf,
  newStatefulSetPod,
  ordinalOf,
  podName,
  revisionOfPod,
  type StatefulSetObject,
} from './identity.ts';
import { planSteps, type Step } from './plan.ts';
import { statusOf } from './status.ts';
import type { StatefulSetController } from './controller.ts';

const NO_CLAIM = { metadata: {} } as ClaimObject;

export function* syncStatefulSet(controller: StatefulSetController, key: string): Process<SyncResult> {
  const set = controller.sets.store.get(key);
  if (!set) return undefined;
  const pods = yield* claimPods(controller, set);
  if (typeof pods === 'string') return pods;
  const revisions = yield* controller.history.ensure(set, set.status?.collisionCount, controller.door);
  if (isFailure(revisions)) return textOf(revisions);
  const error = yield* update(controller, key, set, pods, revisions);
  if (error !== undefined) return error;
  const used = new Set([
    ...pods.map(revisionOfPod),
    revisions.update.metadata.name!,
    set.status?.currentRevision ?? '',
  ]);
  return yield* controller.history.truncate(set, used, set.spec!.revisionHistoryLimit ?? 10);
}

function* claimPods(controller: StatefulSetController, set: StatefulSetObject): Process<PodObject[] | string> {
  const mine = (pod: PodObject): boolean => ordinalOf(set, pod.metadata.name!) >= 0;
  const owned = [...controller.pods.of(set.metadata.uid!).values()].filter(mine);
  const orphans = [...controller.pods.orphans(set.metadata.namespace ?? '').values()].filter(mine);
  const claims = { owner: set, selector: set.spec!.selector, owners: controller.door, objects: controller.podClient };
  return yield* claimAll(claims, owned, orphans);
}

/** The status reflects the state at the start of the sync. The steps' effects arrive later as watch events. */
function* update(
  controller: StatefulSetController,
  key: string,
  set: StatefulSetObject,
  pods: readonly PodObject[],
  revisions: Revisions,
): Process<SyncResult> {
  const current = revisions.all.some((one) => one.metadata.name === set.status?.currentRevision)
    ? set.status!.currentRevision!
    : revisions.update.metadata.name!;
  const steps = set.metadata.deletionTimestamp
    ? []
    : planSteps(set, pods, revisions.update.metadata.name!, controller.context.nowUs, controller.context.self.release);
  for (const pod of set.metadata.deletionTimestamp ? [] : pods) {
    const refused = yield* fixClaimOwners(controller, set, pod);
    if (refused !== undefined) return refused;
  }
  const errors =
    steps.length === 0
      ? []
      : yield* runInBatches(
          controller.context.self,
          steps.map((step) => take(controller, set, step, current, revisions)),
        );
  if (steps.length > 0)
    controller.context.note(
      key,
      steps.map((step) => (step.kind === 'delete' ? `-${step.pod.metadata.name}` : `+${step.ordinal}`)).join(' '),
    );
  const outdated = steps.filter((step) => step.kind === 'delete' && step.reason === 'update').length;
  const status = statusOf(set, pods, { current, outdated }, revisions, controller.context);
  if (!deepEqual(set.status, status)) {
    const reply = yield* controller.door.updateStatus({ ...set, status });
    if (isFailure(reply) && !isNotFound(reply)) return textOf(reply);
  }
  const error = errors.find((one) => one !== undefined);
  const { minReadySeconds = 0, replicas } = set.spec!;
  const { nowUs, self } = controller.context;
  if (error !== undefined || minReadySeconds === 0 || (status.availableReplicas ?? 0) === replicas) return error;
  // Before v1.35, this requeue is usually slightly early, and replaces the one for the pod's readiness. The next pod
  // can then take up to twice minReadySeconds. Source: stateful_set.go, syncStatefulSet; kubernetes#119352.
  const exactUs = self.release.has('ExactStatefulSetAvailability') && untilAvailableUs(pods, minReadySeconds, nowUs);
  controller.queue.addAfter(key, exactUs || minReadySeconds * 1_000_000);
  return error;
}

function* take(
  controller: StatefulSetController,
  set: StatefulSetObject,
  step: Step,
  current: string,
  revisions: Revisions,
): Process<string | undefined> {
  if (step.kind === 'claims') return yield* createClaims(controller, set, step.ordinal);
  return step.kind === 'create'
    ? yield* createPod(controller, set, step, current, revisions)
    : yield* deletePod(controller, set, step);
}

function* createPod(
  controller: StatefulSetController,
  set: StatefulSetObject,
  step: Step & { kind: 'create' },
  current: string,
  revisions: Revisions,
): Process<string | undefined> {
  if (
    claimsOf(set, step.ordinal).some(({ metadata }) =>
      isStale(controller.claims.get(metadata.namespace!, metadata.name!) ?? NO_CLAIM, podName(set, step.ordinal)),
    )
  )
    return undefined;
  const old = step.revision === 'current' ? revisions.all.find((one) => one.metadata.name === current) : undefined;
  const revision = old ?? revisions.update;
  const pod = newStatefulSetPod(
    set,
    revision === revisions.update ? set.spec!.template : templateOf(revision),
    revision.metadata.name!,
    step.ordinal,
  );
  const refused = yield* createClaims(controller, set, step.ordinal);
  const reply = refused === undefined ? yield* controller.podClient.create(pod) : undefined;
  const error = refused ?? (isFailure(reply) ? textOf(reply) : undefined);
  // The watch hasn't seen this controller's own create yet, so don't record an event.
  if (isFailure(reply) && isAlreadyExists(reply)) return error;
  const unowned = reply === undefined || isFailure(reply) ? undefined : yield* fixClaimOwners(controller, set, reply);
  if (unowned !== undefined) return unowned;
  tell(controller, set, pod.metadata.name!, 'Create', error);
  if (error === undefined)
    controller.context.why('statefulset.created-pod', `pods/${objectKey(pod)}`, {
      pod: pod.metadata.name!,
      statefulset: set.metadata.name!,
      ordinal: step.ordinal,
    });
  return error;
}

function* deletePod(
  controller: StatefulSetController,
  set: StatefulSetObject,
  { pod, reason }: Step & { kind: 'delete' },
): Process<string | undefined> {
  const { namespace, name } = pod.metadata;
  controller.context.why('statefulset.deleted-pod', `pods/${objectKey(pod)}`, {
    pod: name!,
    statefulset: set.metadata.name!,
    reason,
  });
  const reply = yield* controller.podClient.delete(namespace!, name!);
  const error = isFailure(reply) && !isNotFound(reply) ? textOf(reply) : undefined;
  tell(controller, set, name!, 'Delete', error);
  return error;
}

const worded = ({ context }: StatefulSetController, verb: string): string =>
  context.self.release.has('CapitalizedStatefulSetEvents') ? verb : verb.toLowerCase();

function tell(
  controller: StatefulSetController,
  set: StatefulSetObject,
  pod: string,
  verb: 'Create' | 'Delete',
  error: string | undefined,
): void {
  const about = `${worded(controller, verb)} Pod ${pod} in StatefulSet ${set.metadata.name}`;
  if (error === undefined) controller.recorder.event(set, 'Normal', `Successful${verb}`, `${about} successful`);
  else controller.recorder.event(set, 'Warning', `Failed${verb}`, `${about} failed error: ${error}`);
}

/** Source: stateful_pod_control.go, UpdatePodClaimForRetentionPolicy. */
function* fixClaimOwners(
  controller: StatefulSetController,
  set: StatefulSetObject,
  pod: PodObject,
): Process<string | undefined> {
  for (const { metadata } of claimsOf(set, ordinalOf(set, pod.metadata.name!))) {
    const claim = controller.claims.get(metadata.namespace!, metadata.name!);
    const ownerReferences = claim && ownersToSet(set, pod, claim);
    if (!claim || !ownerReferences) continue;
    const reply = yield* controller.context.client
      .resource(persistentVolumeClaims)
      .update({ ...claim, metadata: { ...claim.metadata, ownerReferences } });
    if (isFailure(reply) && !isNotFound(reply))
      return `could not update claim ${metadata.name} for delete policy ownerRefs: ${textOf(reply)}`;
  }
  return undefined;
}

function* createClaims(
  controller: StatefulSetController,
  set: StatefulSetObject,
  ordinal: number,
): Process<string | undefined> {
  for (const wanted of claimsOf(set, ordinal)) {
    const { namespace, name } = wanted.metadata;
    if (controller.claims.get(namespace!, name!)) continue;
    const reply = yield* controller.context.client.resource(persistentVolumeClaims).create(wanted);
    const about = `${worded(controller, 'Create')} Claim ${name} Pod ${set.metadata.name}-${ordinal} in StatefulSet ${set.metadata.name}`;
    if (!isFailure(reply)) controller.recorder.event(set, 'Normal', 'SuccessfulCreate', `${about} success`);
    else if (!isAlreadyExists(reply)) {
      controller.recorder.event(set, 'Warning', 'FailedCreate', `${about} failed error: ${textOf(reply)}`);
      return `failed to create PVC ${name}: ${textOf(reply)}`;
    }
  }
  return undefined;
}
