// Each experiment gives one real command and judges only what then happens. The stopped components choose the reason.
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { controllerTiming } from '../../../read-cluster/timings.ts';
import type { CommandResult, ObjectRecord, SimulationCommand } from '../../../protocol/index.ts';
import { isReady, keyOf } from '../../../read-cluster/objects.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import type { experiments as texts } from '../text/en.ts';
import type { Scene } from './scene.ts';

export type ExperimentId = keyof typeof texts.names;
type Values = Readonly<Record<string, string | number | undefined>>;

export interface Result {
  /** Undefined if the experiment couldn't run. */
  readonly works: boolean | undefined;
  readonly why: keyof typeof texts.why;
  readonly values: Values;
  /** What the command printed, if it failed. */
  readonly error?: string | undefined;
  /** The time of the user's last change, if they made one after stopping the components, in virtual µs. */
  readonly changedUs?: number;
}

interface Progress {
  readonly startUs: number;
  /** Undefined until the command has ended. */
  readonly output: CommandResult | undefined;
  /** Whether the time is up. */
  readonly isOver: boolean;
}

export interface Trial {
  readonly command?: Extract<SimulationCommand, { type: 'kubectl' | 'fault' }>;
  /** The name of the pod or node that it acts on. */
  readonly subject?: string;
  /** How long to wait for the result, in virtual seconds. */
  readonly seconds: number;
  /** Returns false while the result is open, which it isn't once the time is up. */
  readonly judge: (progress: Progress) => Result | false;
}

/** The API server gives up on a request after a minute. Until then, it could still succeed. */
const REQUEST_SECONDS = 70;

const yes = (why: Result['why'], values: Values = {}): Result => ({ works: true, why, values });
const no = (why: Result['why'], values: Values = {}): Result => ({ works: false, why, values });
const secondsOf = (us: number): number => Math.max(1, Math.round(us / 1_000_000));

/** The time of the first decision of this kind about an object since `startUs`. */
const decidedUs = ({ store }: Scene, key: string, decision: string, startUs: number): number | undefined =>
  store.marks.about(key).find(({ method, atUs }) => method === decision && atUs >= startUs)?.atUs;

const apiOutage = (scene: Scene) => scene.down('kube-apiserver') ?? scene.down('etcd');

function countRequests(scene: Scene, sinceUs: number) {
  const tallies = scene.store.tallies.between(sinceUs, scene.nowUs);
  const failed = tallies.reduce((sum, tally) => sum + tally.failed, 0);
  return { failed, total: tallies.reduce((sum, { answered }) => sum + answered, failed) };
}

/** A request that gets no answer fails after ten seconds, so this watches for longer. */
function users(scene: Scene): Trial | undefined {
  const judge: Trial['judge'] = ({ startUs, isOver }) => {
    if (!isOver) return false;
    const counts = countRequests(scene, startUs);
    const [proxy, daemon] = [scene.daemon('proxy'), scene.daemon('kubelet') ?? scene.daemon('runtime')];
    if (counts.total === 0) return { works: undefined, why: 'noUsers', values: {} };
    if (counts.failed > 0) return no('usersFail', counts);
    if (proxy) return yes('usersRules', { ...counts, node: proxy.machine });
    return yes(daemon ? 'usersContainers' : 'usersServed', { ...counts, name: daemon?.component });
  };
  return scene.recentRequests.length > 0 ? { seconds: 12, judge } : undefined;
}

function kubectl(scene: Scene): Trial {
  const judge: Trial['judge'] = ({ output, isOver }) => {
    if (output?.exitCode === 0)
      return yes(scene.spare('etcd') ? 'quorum' : scene.spare('kube-apiserver') ? 'otherServer' : 'answers');
    if (!output && !isOver) return false;
    const { component, few } = apiOutage(scene) ?? {};
    const why = few ? 'noQuorum' : component === 'etcd' ? 'noEtcd' : component ? 'noServer' : 'noAnswer';
    return { ...no(why, few), error: output?.stderr.trim().split('\n').at(-1) };
  };
  return { command: { type: 'kubectl', line: 'kubectl get nodes' }, seconds: REQUEST_SECONDS, judge };
}

/** Where the replacement of a deleted pod got stuck. */
function notReplaced(scene: Scene, replacement: ObjectRecord | undefined): Result {
  if (!replacement && !scene.down('kube-controller-manager')) return no('notCreated');
  if (!replacement) return no(scene.recentRequests.some(({ failed }) => failed > 0) ? 'staleEndpoint' : 'noController');
  const values = { pod: shortPodName(replacement.object.metadata.name!), node: nodeNameOf(replacement) };
  if (values.node === '') return no(scene.down('kube-scheduler') ? 'noScheduler' : 'noRoom', values);
  const daemon = scene.daemon('kubelet', values.node) ?? scene.daemon('runtime', values.node);
  return no(daemon ? 'notStarted' : 'notReady', { ...values, name: daemon?.component });
}

function replaced(scene: Scene, pod = scene.podOn('broken')): Trial | undefined {
  const { store } = scene;
  if (!pod) return undefined;
  const { name, namespace } = pod.object.metadata;
  const siblings = () => store.world.byOwner.keys(controllerOf(pod)!.uid);
  const before = new Set(siblings());
  const judge: Trial['judge'] = ({ startUs, output, isOver }) => {
    if (output ? output.exitCode !== 0 : isOver) {
      const outage = apiOutage(scene);
      return outage ? no('notDeleted', { name: outage.component }) : { ...no('noAnswer'), error: output?.stderr };
    }
    const next = store.world.object(siblings().find((key) => !before.has(key)) ?? '');
    if (!next || !isReady(next)) return isOver && notReplaced(scene, next);
    const seconds = secondsOf((decidedUs(scene, keyOf(next), 'kubelet.ready', startUs) ?? scene.nowUs) - startUs);
    const spare = scene.spare('kube-scheduler') ?? scene.spare('kube-controller-manager');
    const values = { seconds, node: nodeNameOf(next), name: spare?.component, other: spare?.other };
    return yes(spare ? 'replacedBySpare' : 'replaced', values);
  };
  const line = `kubectl delete pod ${name}${namespace === 'default' ? '' : ` -n ${namespace}`} --wait=false`;
  return {
    command: { type: 'kubectl', line },
    subject: shortPodName(name!),
    seconds: apiOutage(scene) ? REQUEST_SECONDS : 45,
    judge,
  };
}

/** Deletes a pod too, but looks at the users. Some requests fail at any deletion, so only the last ones count. */
function routed(scene: Scene): Trial | undefined {
  const deletion = scene.recentRequests.length > 0 ? replaced(scene, scene.podOn('whole')) : undefined;
  const judge: Trial['judge'] = (progress) => {
    if (progress.isOver && progress.output?.exitCode !== 0) return deletion!.judge(progress);
    const counts = { ...countRequests(scene, scene.nowUs - 10_000_000), node: scene.daemon('proxy')?.machine };
    if (!progress.isOver) return false;
    return counts.failed > 0 ? no('staleRules', counts) : yes('routed', counts);
  };
  return deletion && { ...deletion, judge };
}

function restarted(scene: Scene): Trial | undefined {
  const pod = scene.podOn('broken');
  if (!pod) return undefined;
  const [{ name, namespace }, node] = [pod.object.metadata, nodeNameOf(pod)];
  const judge: Trial['judge'] = ({ startUs, output, isOver }) => {
    if (output && output.exitCode !== 0) return { works: undefined, why: 'noPod', values: {}, error: output.stderr };
    const atUs = decidedUs(scene, keyOf(pod), 'kubelet.started-container', startUs);
    if (atUs !== undefined)
      return yes(apiOutage(scene) ? 'restartedUnseen' : 'restarted', { node, seconds: secondsOf(atUs - startUs) });
    const runtime = scene.daemon('runtime', node)?.component;
    const why = scene.daemon('kubelet', node) ? 'noKubelet' : runtime ? 'noRuntime' : 'notRestarted';
    return isOver && no(why, { node, name: runtime });
  };
  const target = `${namespace}/${name}/${pod.object['status']?.containerStatuses[0].name}`;
  return {
    command: { type: 'fault', fault: 'crash-container', target },
    subject: shortPodName(name!),
    seconds: 30,
    judge,
  };
}

function noticed(scene: Scene): Trial | undefined {
  const { wholeNode: node, store } = scene;
  if (node === undefined) return undefined;
  const key = `nodes/${node}`;
  const judge: Trial['judge'] = ({ startUs, isOver }) => {
    const seconds = secondsOf((decidedUs(scene, key, 'nodelifecycle.unknown', startUs) ?? scene.nowUs) - startUs);
    const record = store.world.object(key);
    if (!record || !isReady(record)) return yes('noticed', { node, seconds });
    const name = apiOutage(scene)?.component;
    const why = name ? 'unrecorded' : scene.down('kube-controller-manager') ? 'unwatched' : 'unnoticed';
    return isOver && no(why, { node, seconds, name });
  };
  // A new leader first waits for the old one's Lease, and then starts the grace period again.
  const seconds = controllerTiming(store.world, store.topology.getState(), 'nodeMonitorGracePeriodMs') / 1_000 + 40;
  return { command: { type: 'fault', fault: 'power-off', target: node }, subject: node, seconds, judge };
}

/** Plans an experiment, or returns undefined if the cluster has nothing to run it on. */
export const experiments: Readonly<Record<ExperimentId, (scene: Scene) => Trial | undefined>> = {
  users,
  kubectl,
  replaced,
  routed,
  restarted,
  noticed,
};

/** The experiments to offer. Only a stopped kube-proxy needs a sixth to show its job. */
export const experimentsFor = (scene: Scene): ExperimentId[] =>
  (Object.keys(experiments) as ExperimentId[]).filter((id) => id !== 'routed' || scene.daemon('proxy'));
