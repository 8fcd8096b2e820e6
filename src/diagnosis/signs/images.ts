// Which failures may come from Kubeglass and not from the app. The page needs this before the rules have loaded.
import type { ObjectRecord } from '../../protocol/index.ts';
import type { ContainerStatus, Pod } from 'kubernetes-types/core/v1.d.ts';
import { type ImportLimit, limitBehind, type Failing } from './import-limit.ts';
import { parseTime, SECOND_US } from '../../protocol/time.ts';
import { isTerminating, keyOf } from '../../read-cluster/objects.ts';
import { failsToPull, isStandIn, readingOf, specOf, statusesOf } from '../../read-cluster/containers.ts';
import type { Moment } from './signs.ts';

/** An image that may be failing only because Kubeglass doesn't have it, or lacks something that it needs. */
export interface ImageProblem {
  readonly image: string;
  /** `pull`: the node can't get it. `unknown`: Kubeglass guesses what it does, and that crashes or fails its probes. */
  readonly cause: 'pull' | 'unknown' | ImportLimit['cause'];
  /** Set for an `ImportLimit`. */
  readonly detail?: string;
}

/** A container that a probe restarted counts as failing for this long, even if it's ready in between. */
const RESTART_US = 120_000_000;
/** An init container that runs for longer than this is probably waiting for something. */
const STUCK_US = 60_000_000;

function isFailing(moment: Moment, pod: ObjectRecord, status: ContainerStatus): boolean {
  const { waiting, running, terminated } = status.state ?? {};
  if (waiting) return /^(CrashLoop|RunContainer)/.test(waiting.reason ?? '');
  if (terminated?.reason === 'Error' || terminated?.reason === 'OOMKilled') return true;
  if (running && !status.ready) {
    const { startupProbe, readinessProbe } = specOf(pod, status);
    // By then, each probe has run at least twice.
    const seconds = [startupProbe, readinessProbe].reduce(
      (sum, probe) => sum + (probe ? (probe.initialDelaySeconds ?? 0) + 2 * (probe.periodSeconds ?? 10) : 0),
      0,
    );
    if (seconds > 0 && moment.atUs - parseTime(running.startedAt) > (seconds + 2) * SECOND_US) return true;
  }
  const kill = probeKillOf(moment, keyOf(pod));
  return kill?.params['container'] === status.name && kill.atUs > moment.atUs - RESTART_US;
}

/** Whether the user has broken the container on purpose. */
function wasBroken({ marks }: Moment, { object: { metadata } }: ObjectRecord, { name }: ContainerStatus): boolean {
  const podName = `${metadata.namespace}/${metadata.name}`;
  return [podName, `${podName}/${name}`].some((target) => marks.about(target).some(({ kind }) => kind === 'fault'));
}

function symptomOf(
  moment: Moment,
  pod: ObjectRecord,
  status: ContainerStatus,
  requestsFail: boolean,
): Failing | undefined {
  const { exit, lastLogLine: log } = readingOf(moment.world, pod, status.name) ?? {};
  if (exit?.reason === 'OOMKilled') return undefined;
  if (isFailing(moment, pod, status))
    return exit?.reason === 'Error' && exit.code < 128 && log !== undefined ? { log } : 'stuck';
  const { running } = status.state ?? {};
  if (status.ready) return running && requestsFail ? 'requests' : undefined;
  const isStuck = pod.object.status.phase === 'Pending' && moment.atUs - parseTime(running?.startedAt) > STUCK_US;
  return isStuck || (moment.isFinal && (running ?? exit)) ? 'stuck' : undefined;
}

/**
 * The problems of the pods with these keys, one per image. Failed pulls come last.
 * @param imported Set for an imported cluster. `requestsFail`: requests fail although every pod is Ready.
 */
export function imageProblemsAt(
  moment: Moment,
  keys: readonly string[],
  imported?: { readonly requestsFail: boolean },
): ImageProblem[] {
  const problemOf = (pod: ObjectRecord, status: ContainerStatus): Omit<ImageProblem, 'image'> | undefined => {
    if (failsToPull(status)) return { cause: 'pull' };
    const isGuessed = readingOf(moment.world, pod, status.name)?.isUnknownImage && isFailing(moment, pod, status);
    if (!(isGuessed || imported) || wasBroken(moment, pod, status)) return undefined;
    if (isGuessed) return { cause: 'unknown' };
    const symptom = symptomOf(moment, pod, status, imported!.requestsFail);
    return symptom && limitBehind(symptom, pod.object as Pod, specOf(pod, status), moment.world);
  };
  const problems = new Map<string, ImageProblem>();
  for (const pod of keys.flatMap((key) => moment.world.object(key) ?? []))
    for (const status of isTerminating(pod) ? [] : statusesOf(pod)) {
      const [{ image }, problem] = [specOf(pod, status), !isStandIn(status) && problemOf(pod, status)];
      if (problem) problems.set(image, { image, ...problem });
    }
  return [...problems.values()].sort((a, b) => Number(a.cause === 'pull') - Number(b.cause === 'pull'));
}

/** The kubelet's latest kill of one of a pod's containers, if a probe caused it. */
export function probeKillOf({ marks, atUs }: Moment, key: string) {
  const mark = marks.about(key).findLast((one) => one.method === 'kubelet.killing' && one.atUs <= atUs);
  const probe = /(liveness|startup) probe/i.exec(String(mark?.params['reason']))?.[1].toLowerCase();
  return probe ? { ...mark!, probe } : undefined;
}
