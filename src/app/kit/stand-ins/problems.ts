import type { ContainerStatus } from 'kubernetes-types/core/v1.d.ts';
import { inspectionOf, type ObjectRecord } from '../../../protocol/index.ts';
import type { ImportLimit } from '../../../read-cluster/import-limit.ts';
import { parseTime, SECOND_US } from '../../../protocol/time.ts';
import { isTerminating } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { viewUs, voidsStorm, type Store } from '../../state/index.ts';
import { failsToPull, isStandIn, specOf, statusesOf } from '../../../read-cluster/containers.ts';
import { importLimitOf } from './import-limits.ts';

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

/** Whether to offer stand-ins. They would solve a lesson's task or void a storm, and only a teacher can set them. */
export function allowsStandIns({ playback, lesson }: Store): boolean {
  const state = playback.getState();
  return !state.isLocked && lesson.getState().id === '' && !voidsStorm('image')(state);
}

/** The problems of these pods at the displayed time, one per image. Unknown images come first. */
export function imageProblemsOf(store: Store, podKeys: readonly string[]): ImageProblem[] {
  const problems = new Map<string, ImageProblem>();
  const isImported = store.session.file.commands.some(({ command }) => command.type === 'import');
  for (const key of podKeys) {
    const pod = store.world.object(key);
    if (!pod || isTerminating(pod)) continue;
    for (const status of statusesOf(pod)) {
      if (isStandIn(status)) continue;
      const { image } = specOf(pod, status);
      const fails = isFailing(store, key, status);
      if (failsToPull(status)) problems.set(image, { image, cause: 'pull' });
      else if ((fails || isImported) && !wasBroken(store, pod, status)) {
        const limit =
          fails && isGuessed(store, pod, status)
            ? { cause: 'unknown' as const }
            : isImported && importLimitOf(store, key, status, fails);
        if (limit) problems.set(image, { image, ...limit });
      }
    }
  }
  return [...problems.values()].sort((a, b) => Number(a.cause === 'pull') - Number(b.cause === 'pull'));
}

function isFailing({ world, marks, playback }: Store, key: string, status: ContainerStatus): boolean {
  const nowUs = viewUs(playback.getState());
  const { waiting, running, terminated } = status.state ?? {};
  if (waiting) return /^(CrashLoop|RunContainer)/.test(waiting.reason ?? '');
  if (terminated?.reason === 'Error' || terminated?.reason === 'OOMKilled') return true;
  if (running && !status.ready) {
    const { startupProbe, readinessProbe } = specOf(world.object(key)!, status);
    // By then, each probe has run at least twice.
    const seconds = [startupProbe, readinessProbe].reduce(
      (sum, probe) => sum + (probe ? (probe.initialDelaySeconds ?? 0) + 2 * (probe.periodSeconds ?? 10) : 0),
      0,
    );
    if (seconds > 0 && nowUs - parseTime(running.startedAt) > (seconds + 2) * SECOND_US) return true;
  }
  return marks
    .about(key)
    .some(
      ({ method, params, atUs }) =>
        method === 'kubelet.killing' &&
        atUs <= nowUs &&
        atUs > nowUs - RESTART_US &&
        params['container'] === status.name &&
        String(params['reason']).includes(' probe'),
    );
}

/** Whether Kubeglass only guesses what the container's image does. */
function isGuessed({ world }: Store, pod: ObjectRecord, { name }: ContainerStatus): boolean {
  const node = nodeNameOf(pod);
  const podName = `${pod.object.metadata.namespace}/${pod.object.metadata.name}`;
  const runtime = world.get('actors', `${node}/${world.get('machines', node)?.runtime ?? 'containerd'}`);
  const { containers = [] } = inspectionOf(runtime, 'containerd', 'crio', 'dockerd') ?? {};
  return containers.findLast((one) => one.pod === podName && one.name === name)?.isUnknownImage === true;
}

/** Whether the user has broken the container on purpose. */
function wasBroken({ marks }: Store, { object: { metadata } }: ObjectRecord, { name }: ContainerStatus): boolean {
  const podName = `${metadata.namespace}/${metadata.name}`;
  return [podName, `${podName}/${name}`].some((target) => marks.about(target).some(({ kind }) => kind === 'fault'));
}
