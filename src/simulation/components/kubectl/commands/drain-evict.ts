import { goDuration, quote } from '../../../apimachinery/go-format.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import { timeToUs } from '../../../apimachinery/time.ts';
import { Future, type Process } from '../../../engine/index.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { dryRunOf, dryRunSuffix } from '../change.ts';
import { placeOf, type Session } from '../session.ts';

const RETRY_US = 5_000_000;
const POLL_US = 1_000_000;

/**
 * Evicts all pods in parallel and waits until they're deleted. Returns any error messages. Source: kubectl
 * pkg/drain/drain.go, evictPods.
 */
export function* evictAll(session: Session, flags: Flags, pods: readonly KubeObject[]): Process<string[]> {
  if (pods.length === 0) return [];
  if (dryRunOf(flags) === 'client') {
    for (const pod of pods) tellEvicting(session, flags, pod);
    return [];
  }
  const errors: string[] = [];
  const done = new Future<true>();
  let left = pods.length;
  const timeoutUs = flags.durationUs('timeout');
  const deadlineUs = timeoutUs > 0 ? session.nowUs + timeoutUs : Infinity;
  const tasks = pods.map((pod) => session.client.actor.spawn(evict(session, flags, pod, deadlineUs)));
  for (const task of tasks) {
    task.onDone = (error) => {
      if (error !== undefined) errors.push(error as string);
      if (--left === 0) done.resolve(true);
    };
  }
  try {
    yield done;
  } finally {
    if (!session.leniency.keepsDraining) for (const task of tasks) task.cancel();
  }
  return errors;
}

const tellEvicting = (session: Session, flags: Flags, { metadata }: KubeObject): void =>
  session.line(`evicting pod ${metadata.namespace}/${metadata.name}${dryRunSuffix(flags)}`);

function* evict(session: Session, flags: Flags, pod: KubeObject, deadlineUs: number): Process<string | undefined> {
  const { namespace, name } = pod.metadata;
  const deletes = flags.bool('disable-eviction');
  const about = `error when evicting pods/${quote(name!)} -n ${quote(namespace!)}`;
  const late = `global timeout reached: ${goDuration(flags.durationUs('timeout'))}`;
  for (;;) {
    if (!deletes) tellEvicting(session, flags, pod);
    if (session.nowUs >= deadlineUs) return `${about}: ${late}`;
    const reply = yield* session.send(deletes ? deletionOf(flags, pod) : evictionOf(flags, pod));
    if (!isStatusFailure(reply)) break;
    if (reply.reason === 'NotFound') return undefined;
    if (reply.reason !== 'TooManyRequests') return `${about}: ${reply.message}`;
    session.err(`${about} (will retry after 5s): ${reply.message}\n`);
    yield RETRY_US;
  }
  if (dryRunOf(flags) === 'server') return undefined;
  if (yield* waitUntilGone(session, flags, pod, deadlineUs, deletes ? 'deleted' : 'evicted')) return undefined;
  return `error when waiting for pod ${quote(name!)} in namespace ${quote(namespace!)} to terminate: ${late}`;
}

function evictionOf(flags: Flags, { metadata: { name, namespace } }: KubeObject): Parameters<Session['send']>[0] {
  const seconds = flags.int('grace-period');
  const deleteOptions = seconds >= 0 ? { gracePeriodSeconds: seconds } : {};
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace }, deleteOptions };
  const query = dryRunOf(flags) === 'server' ? { dryRun: true } : undefined;
  return {
    ...placeOf(builtIn('', 'pods'), namespace!),
    verb: 'create',
    name,
    subresource: 'eviction',
    body,
    ...(query ? { query } : {}),
  };
}

function deletionOf(flags: Flags, { metadata: { name, namespace } }: KubeObject): Parameters<Session['send']>[0] {
  const seconds = flags.int('grace-period');
  const query = {
    ...(seconds >= 0 ? { gracePeriodSeconds: seconds } : {}),
    ...(dryRunOf(flags) === 'server' ? { dryRun: true } : {}),
  };
  return { ...placeOf(builtIn('', 'pods'), namespace!), verb: 'delete', name, query };
}

/** Whether `--skip-wait-for-delete-timeout` gives up on a pod. Source: kubectl pkg/drain/filters.go, shouldSkipPod. */
export function isOverdue({ nowUs }: Session, flags: Flags, { metadata }: KubeObject): boolean {
  const seconds = flags.int('skip-wait-for-delete-timeout');
  return seconds > 0 && Math.floor((nowUs - (timeToUs(metadata.deletionTimestamp) ?? nowUs)) / 1_000_000) > seconds;
}

/** Polls once a second. Returns false on timeout. Source: kubectl pkg/drain/drain.go, waitForDelete. */
function* waitUntilGone(
  session: Session,
  flags: Flags,
  { metadata: { name, namespace, uid } }: KubeObject,
  deadlineUs: number,
  word: string,
): Process<boolean> {
  for (;;) {
    const found = yield* session.get(builtIn('', 'pods'), namespace!, name!);
    if (isStatusFailure(found) || (found as KubeObject).metadata.uid !== uid) {
      session.line(`pod/${name} ${word}`);
      return true;
    }
    if (isOverdue(session, flags, found as KubeObject)) return true;
    if (session.nowUs + POLL_US > deadlineUs) return false;
    yield POLL_US;
  }
}
