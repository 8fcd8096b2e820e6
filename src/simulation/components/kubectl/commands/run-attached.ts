import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import { outputOf } from '../../../contracts/kubelet.ts';
import type { Process } from '../../../engine/index.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { changeQuery } from '../change.ts';
import { fail, failWith, KubectlError } from '../errors.ts';
import { announceAttach, interact } from '../interact.ts';
import { placeOf, type Session } from '../session.ts';
import { waitForDeletion } from '../wait-for-deletion.ts';
import { deletedFrom } from '../change.ts';
import type { LogAnswer } from './log-text.ts';
import { waitForCondition } from './wait.ts';

const pods = builtIn('', 'pods');
const LIMIT_US = 86_400_000_000;

const phaseOf = ({ status }: KubeObject): string => (status?.phase as string | undefined) ?? '';
const ended = (pod: KubeObject): boolean => phaseOf(pod) === 'Succeeded' || phaseOf(pod) === 'Failed';

/**
 * Handles `kubectl run -it`, `--attach` and `--rm`, staying attached until the pod's command ends. Source: kubectl
 * cmd/run/run.go, handleAttachPod and Run.
 */
export function* runAttached(session: Session, flags: Flags, wanted: KubeObject): Process<void> {
  const created = yield* session.send({
    ...placeOf(pods, session.namespace),
    verb: 'create',
    body: wanted,
    query: changeQuery(flags, 'kubectl-run'),
  });
  if (isStatusFailure(created)) return failWith(created);
  const pod = created as KubeObject;
  if (!flags.bool('rm')) return yield* sitBy(session, flags, pod);
  let isKilled = true;
  try {
    yield* sitBy(session, flags, pod);
    isKilled = false;
  } catch (error) {
    isKilled = false;
    throw error;
  } finally {
    const removal = remove(session, flags, pod);
    // A killed process only sends the request. It never resumes, so waiting would skip its callers' `finally` blocks.
    if (isKilled) removal.next();
    else yield* removal;
  }
}

function* sitBy(session: Session, flags: Flags, pod: KubeObject): Process<void> {
  const name = pod.metadata.name!;
  const limitUs = flags.durationUs('pod-running-timeout');
  if (
    !(yield* waitForCondition(
      session,
      pods,
      session.namespace,
      pod,
      (one) => phaseOf(one) === 'Running' || ended(one),
      limitUs,
    ))
  )
    fail(`timed out waiting for the condition`);
  const now = yield* session.get(pods, session.namespace, name);
  if (isStatusFailure(now)) return failWith(now);
  const container = (pod.spec.containers as readonly { name: string }[])[0].name;
  if (ended(now as KubeObject)) yield* printLog(session, name, container);
  else {
    if (!flags.bool('quiet')) announceAttach(session);
    yield* interact(session, {
      subresource: 'attach',
      name,
      container,
      stdin: flags.bool('stdin'),
      tty: flags.bool('tty'),
      otherwise: () => printLog(session, name, container),
    });
  }
  if (flags.text('restart') !== 'Always') yield* reportEnd(session, now as KubeObject);
}

/** Prints the log of a container that has already exited. */
export function* printLog(session: Session, name: string, container: string): Process<void> {
  const reply = yield* session.send<KubeObject>({
    ...placeOf(pods, session.namespace),
    verb: 'get',
    name,
    subresource: 'log',
    body: { container },
  });
  if (isStatusFailure(reply)) return failWith(reply);
  session.out(outputOf((reply as unknown as LogAnswer).lines));
}

interface ContainerStatus {
  readonly state?: { readonly terminated?: { readonly exitCode: number; readonly reason?: string } };
}

/** Waits for a run-once pod to finish and reports a failure. Source: the same file, waitForPod. */
function* reportEnd(session: Session, pod: KubeObject): Process<void> {
  yield* waitForCondition(session, pods, session.namespace, pod, ended, LIMIT_US);
  const last = yield* session.get(pods, session.namespace, pod.metadata.name!);
  if (isStatusFailure(last) || phaseOf(last as KubeObject) !== 'Failed') return;
  const end = (((last as KubeObject).status?.containerStatuses ?? []) as readonly ContainerStatus[])
    .map(({ state }) => state?.terminated)
    .find((one) => one !== undefined && one.exitCode !== 0);
  throw new KubectlError(
    `pod ${session.namespace}/${pod.metadata.name} terminated (${end?.reason ?? 'Error'})`,
    end?.exitCode ?? 1,
  );
}

function* remove(session: Session, flags: Flags, { metadata: { name, uid } }: KubeObject): Process<void> {
  const reply = yield* session.send<KubeObject>({
    ...placeOf(pods, session.namespace),
    verb: 'delete',
    name,
    query: {
      propagationPolicy: 'Background',
      ...(flags.int('grace-period') >= 0 ? { gracePeriodSeconds: flags.int('grace-period') } : {}),
    },
  });
  if (isStatusFailure(reply)) return;
  if (!flags.bool('quiet')) session.line(`pod "${name}" deleted${deletedFrom(session, pods, session.namespace)}`);
  yield* waitForDeletion(session, pods, session.namespace, name!, uid, LIMIT_US);
}
