import type { Taint } from 'kubernetes-types/core/v1.d.ts';
import type { MarkRecord, MessageRecord, ObjectRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { isReady, isTerminating } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import type { Marks, World } from '../../state/index.ts';
import { isFromEarlierStep, type HighlightState } from '../../state/navigation/highlight.ts';
import { placeOf } from '../layout/route.ts';

/** A decision counts as current for this long, in virtual time. */
const CURRENT_US = 20 * SECOND_US;
/** How many marks to search. A quiet cluster makes a few per second. */
const SEARCHED = 2_500;

/** The latest decision of each component, as the mark that it recorded. */
export interface Activity {
  readonly controller: MarkRecord | undefined;
  readonly scheduler: MarkRecord | undefined;
  /** A request of the user's that the API server has just refused. */
  readonly refusal: MarkRecord | undefined;
  /** What each kubelet is doing now, by node name. */
  readonly kubelets: ReadonlyMap<string, MarkRecord>;
}

/** The controllers' decisions that the stage shows. Each has a text under `mechanism.controller`. */
const controllerDecisions = [
  'replicaset.created-pod',
  'replicaset.deleted-pod',
  'deployment.scaled',
  'statefulset.created-pod',
  'statefulset.deleted-pod',
  'daemonset.created-pod',
  'daemonset.deleted-pod',
  'job.created-pod',
  'job.backoff',
  'job.finished',
  'cronjob.started',
  'horizontalpodautoscaler.rescaled',
  'nodelifecycle.unknown',
  'tainteviction.scheduled',
  'tainteviction.cancelled',
  'tainteviction.evicted',
  'garbagecollector.deleted',
  'attachdetach.attach',
  'attachdetach.multi-attach',
  'attachdetach.force-detach',
] as const;

const CONTROLLER = new Set<string>(controllerDecisions);
/** The cluster's own objects, and those that only accompany a Node and have its name. */
const BACKGROUND = /\/kube-system\/|^(leases|csinodes)\//;
const SCHEDULER = /^kube-scheduler\.(bound|bound-only|failed|preempted)$/;
const ANNOUNCEMENT = /^(tainteviction\.scheduled|job\.backoff)$/;
const REFUSAL = /^kube-apiserver\.(unauthorized|forbidden|rejected|webhook-failed|(certificate|client)-expired)$/;
const KUBELET =
  /^kubelet\.(pulling|image-pull-back-off|started-container|probe|back-off|killing|evicted|mounted-volume|waits-for-volume|refreshed-volume|ready|deleted)$/;

/** Whether a decision is still in effect. One that starts a wait lasts until the wait is over. */
export function isCurrent({ atUs, params }: MarkRecord, nowUs: number): boolean {
  const waitUs = typeof params['seconds'] === 'number' ? params['seconds'] * SECOND_US : 0;
  return nowUs - atUs < Math.max(CURRENT_US, waitUs);
}

/** Decisions that describe a state, for as long as they hold. */
const LASTING = /^(kubelet\.|kube-scheduler\.failed|tainteviction\.scheduled|attachdetach\.multi-attach|job\.backoff)/;

/** Whether a decision is over, and belongs to an earlier step or slide. */
export const isOutdated = (mark: MarkRecord, highlight: HighlightState, nowUs: number): boolean =>
  !LASTING.test(mark.method) && isFromEarlierStep(mark, highlight, nowUs);

/** The decision that a request to create or bind a pod carries out. It's recorded only with the response. */
export function decisionBehind({ method, from, about, sentUs }: MessageRecord, marks: Marks): MarkRecord | undefined {
  const find = (isIt: (mark: MarkRecord) => boolean): MarkRecord | undefined =>
    marks.between(sentUs, sentUs + SECOND_US).find((mark) => mark.actor === from && isIt(mark));
  if (method === 'create pods/binding') return find((mark) => mark.about === about && SCHEDULER.test(mark.method));
  return method === 'create pods' ? find((mark) => mark.method.endsWith('.created-pod')) : undefined;
}

/** The node controller removes these from a Ready node within seconds. */
const FAILURE_TAINT = /^node\.kubernetes\.io\/(not-ready|unreachable)$/;

function evicts(node: ObjectRecord | undefined): boolean {
  const taints: readonly Taint[] = node?.object['spec']?.taints ?? [];
  return taints.some(({ key, effect }) => effect === 'NoExecute' && !(FAILURE_TAINT.test(key) && isReady(node!)));
}

/** Whether what a decision says about the present or the future is still so. One about the past always is. */
export function holds({ method, about, params, atUs }: MarkRecord, world: World, nowUs: number): boolean {
  const record = world.object(about);
  const isThere = record !== undefined && !isTerminating(record);
  switch (method) {
    case 'kube-scheduler.failed':
      return isThere && !nodeNameOf(record);
    case 'tainteviction.scheduled':
      // A controller manager that is down when the node recovers never cancels the eviction.
      return isThere && nowUs <= (record.pod?.evictedAtUs ?? -1) && evicts(world.object(`nodes/${nodeNameOf(record)}`));
    case 'tainteviction.cancelled':
    case 'attachdetach.attach':
      return isThere;
    case 'attachdetach.multi-attach':
    case 'nodelifecycle.unknown':
      return isThere && !isReady(record);
    case 'job.backoff':
      return isThere && !record.object['spec'].suspend && nowUs < atUs + Number(params['seconds']) * SECOND_US;
    default:
      // A kubelet does nothing more for a pod that is gone.
      return !method.startsWith('kubelet.') || record !== undefined;
  }
}

/**
 * Finds the latest decisions about the user's own objects at `nowUs`. `subject` is the key of the object that a story
 * follows. If it's a pod, the scheduler's decisions about others are left out. With `awaitsAnswer`, decisions that
 * announce a later action are left out. So are those about an object for which `shows` is false.
 */
export function activityAt(
  marks: Marks,
  nowUs: number,
  subject = '',
  awaitsAnswer = false,
  { isJustImported = false, shows = (_key: string): boolean => true } = {},
): Activity {
  let [controller, scheduler, refusal]: (MarkRecord | undefined)[] = [];
  const kubelets = new Map<string, MarkRecord>();
  const [seen, decided] = [new Set<string>(), new Set<string>()];
  // A decision from before the user's last action is no longer shown once it isn't current.
  // Neither is one that only set up an import.
  const lastActUs = marks.lastAct(nowUs)?.atUs ?? 0;
  const actedUs = isJustImported ? Infinity : lastActUs;
  const visit = (mark: MarkRecord): boolean => {
    const { kind, method, about, actor, atUs } = mark;
    if (kind !== 'why' || BACKGROUND.test(about) || (awaitsAnswer && ANNOUNCEMENT.test(method))) return false;
    if (!shows(about)) return false;
    // A later decision about the same object ends an announcement, even when that decision is no longer shown.
    if (ANNOUNCEMENT.test(method) && decided.has(about)) return false;
    if (CONTROLLER.has(method)) decided.add(about);
    const current = isCurrent(mark, nowUs);
    if (CONTROLLER.has(method) && (current || atUs >= actedUs)) controller ??= mark;
    else if (SCHEDULER.test(method) && (current || atUs >= actedUs)) {
      if (about === subject || !subject.startsWith('pods/')) scheduler ??= mark;
    } else if (REFUSAL.test(method) && current && atUs >= lastActUs) {
      // The cluster's setup acts as an administrator, and can find that an object already exists.
      if (mark.params['isExpected'] || (lastActUs === 0 && mark.params['reason'] === 'AlreadyExists')) return false;
      // A refused eviction is over once the kubelet stops the pod.
      if (!seen.has(about) || mark.params['code'] !== 429) refusal ??= mark;
    } else if (KUBELET.test(method) && !seen.has(about)) {
      // Only a pod's latest mark counts, and one that is Ready or deleted needs nothing more from its kubelet.
      seen.add(about);
      const { machine } = placeOf(actor);
      const done = /\.(ready|deleted)$/.test(method) || mark.params['result'] === 'success';
      if (current && !done && !kubelets.has(machine)) kubelets.set(machine, mark);
    }
    return false;
  };
  marks.lastBefore(nowUs, visit, SEARCHED);
  return { controller, scheduler, refusal, kubelets };
}

/** The API server's stage that refused a request. */
export function refusingStage({
  method,
  params,
}: MarkRecord): 'authentication' | 'authorization' | 'admission' | 'webhook' | 'certificate' | 'validation' | 'store' {
  if (method.endsWith('-expired')) return 'certificate';
  if (method === 'kube-apiserver.unauthorized') return 'authentication';
  if (method === 'kube-apiserver.forbidden') return 'authorization';
  const { code, message } = params;
  if (String(message).includes('failed calling webhook')) return 'webhook';
  if (code === 403 || /admission|namespaces "[^"]*" not found/i.test(String(message))) return 'admission';
  return code === 400 || code === 422 ? 'validation' : 'store';
}
