// For each text of the guide that describes the present, whether it's true. The functions get the text's values.
import { shortPodName } from '../../src/read-cluster/pod-names.ts';
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import { store, viewUs } from '../../src/app/state/index.ts';
import type { WaitKind } from '../../src/protocol/index.ts';
import { parseTime } from '../../src/protocol/time.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import {
  containersOf,
  endpointsOf,
  hasNoNode,
  hasPower,
  isReady,
  isRunning,
  isUnschedulable,
  objectAt,
  objectsOf,
  ownPods,
} from './cluster.ts';
import type { Values } from './texts.ts';

type Claims = Readonly<Record<string, (values: Values) => boolean>>;

const podsThat = (passes: (pod: KubeObject) => unknown): number => objectsOf('pods').filter(passes).length;
const atLeast =
  (passes: (pod: KubeObject) => unknown) =>
  ({ count = 1 }: Values): boolean =>
    podsThat(passes) >= count;

const waitsFor = (reason: RegExp) => (pod: KubeObject) =>
  containersOf(pod).some(({ state }) => reason.test(state?.waiting?.reason ?? ''));
const hasExited = (pod: KubeObject): boolean =>
  containersOf(pod).some(({ state, lastState }) => state?.terminated ?? lastState?.terminated);
const hasUnreadyContainer = (pod: KubeObject): boolean => containersOf(pod).some(({ ready }) => !ready);
const isOnUnreadyNode = (pod: KubeObject): boolean =>
  objectsOf('nodes').some((node) => node.metadata.name === pod['spec'].nodeName && !isReady(node));

const actors = () => [...store().world.tables.actors.values()];
const hasCut = (): boolean => [...store().world.tables.links.values()].some(({ cut }) => cut);
const hasStopped = (components: RegExp): boolean =>
  actors().some(({ component, state }) => components.test(component) && state !== 'running');
const isApiBroken = (): boolean => hasCut() || hasStopped(/^(etcd|kube-apiserver)$/);

/** When the Lease was last renewed, in virtual µs. */
const renewedUs = (lease: KubeObject | undefined): number => parseTime(lease?.['spec'].renewTime);

/** Whether the API is broken, and no Lease was renewed after the last fault. */
function storesNothing(): boolean {
  const [nowUs, { commands }] = [viewUs(store().playback.getState()), store().session.file];
  const faultUs = commands.findLast(({ atUs, command }) => command.type === 'fault' && atUs <= nowUs)?.atUs ?? Infinity;
  return isApiBroken() && !objectsOf('leases').some((lease) => renewedUs(lease) > faultUs + 1_000_000);
}

/** A leader that works has renewed its Lease within the last few seconds. */
function lacksLeader(component: string): boolean {
  const ageUs = viewUs(store().playback.getState()) - renewedUs(objectAt(`leases/kube-system/${component}`));
  const hasRestarted = actors().some((one) => one.component === component && one.starts > 1);
  return !(ageUs < 2_500_000) || isApiBroken() || hasStopped(new RegExp(`^${component}$`)) || hasRestarted;
}

/** The objects that the actions in progress wait for, or are about. The guide names the waits of all of them. */
const awaited = (kind: WaitKind, which: 'objects' | 'subjects' = 'objects'): KubeObject[] =>
  actionsOf(store().world)
    .flatMap(({ wait, subjects }) => (wait?.kind !== kind ? [] : which === 'objects' ? wait.objects : subjects))
    .flatMap((key) => objectAt(key) ?? []);

function hasLastCommandFailed(): boolean {
  const typed = store().session.file.commands.filter(({ command }) => command.type === 'terminal');
  return !!typed.findLast(({ exitCode }) => exitCode !== undefined)?.exitCode;
}

const summaries: Claims = {
  'status:allReady.title': ({ count }) => ownPods().length === count && ownPods().every(isReady),
  'status:someReady.title': ({ ready, count }) =>
    ownPods().length === count && ownPods().filter(isReady).length === ready,
  'status:empty.title': () => ownPods().length === 0,
  'status:opening.title': () => ownPods().length > 0 && [...objectsOf('nodes'), ...ownPods()].every(isReady),
  'status:commandFailed.title': hasLastCommandFailed,
  'status:commandFailed.note': hasLastCommandFailed,
  'status:waits.eviction': ({ name }) =>
    podsThat(({ metadata }) => shortPodName(metadata.name!) === name && !metadata.deletionTimestamp) > 0,
  'status:waits.silence': ({ name }) => isReady(objectAt(`nodes/${name}`)!),
};

/** Unless the text calls it a pause, it says that the outage lasts, which it doesn't if only a Lease is awaited. */
const isLeaderless =
  (component: string) =>
  ({ context }: Values): boolean =>
    context === 'paused' ? lacksLeader(component) : isApiBroken() || hasStopped(new RegExp(`^${component}$`));

const outages: Claims = {
  'status:outage.title.kube-apiserver': storesNothing,
  'status:outage.title.etcd': storesNothing,
  'status:outage.title.kube-controller-manager': isLeaderless('kube-controller-manager'),
  'status:outage.title.kube-scheduler': isLeaderless('kube-scheduler'),
  'steps:blocked.title.kube-apiserver': isApiBroken,
  'steps:blocked.title.etcd': isApiBroken,
  'steps:blocked.title.kube-controller-manager': () => lacksLeader('kube-controller-manager'),
  'steps:blocked.title.kube-scheduler': (values) => atLeast(hasNoNode)(values) && lacksLeader('kube-scheduler'),
};

const waits: Claims = {
  'steps:blocked.title.unschedulable': atLeast(isUnschedulable),
  'steps:blocked.title.image': () => podsThat(waitsFor(/Image/)) > 0,
  'steps:blocked.title.crash': () => podsThat(hasExited) > 0,
  'steps:blocked.title.runtime': () => hasStopped(/^(containerd|crio|dockerd)$/),
  'steps:blocked.title.node': () => hasCut() || hasStopped(/^kubelet$/) || !objectsOf('nodes').every(isReady),
  'steps:wait.replacing': atLeast((pod) => !isUnschedulable(pod)),
  'steps:wait.schedule.title': () => awaited('schedule').some(hasNoNode),
  'steps:wait.ready.title': () => !awaited('ready').every(isReady),
  'steps:wait.stop.title': () => awaited('stop').some(({ metadata }) => metadata.deletionTimestamp),
  'steps:wait.notice.title': () => awaited('notice').some(isReady),
  'steps:wait.evict.title': ({ context }) => context === 'tainted' || !awaited('evict', 'subjects').every(isReady),
  'steps:wait.untaint.title': () => awaited('untaint').some((node) => isReady(node) && node['spec'].taints?.length),
  'steps:wait.repair.title': () => hasStopped(/./),
};

const load: Claims = {
  'load:title.coping': atLeast(isReady),
  'load:title.cured': atLeast(isReady),
  'load:pending': atLeast(isUnschedulable),
  'load:notReady': atLeast(hasUnreadyContainer),
  'load:lost': atLeast(isOnUnreadyNode),
  'load:starting': atLeast((pod) => !isReady(pod)),
};

const serviceOf = ({ namespace, name }: Values): KubeObject | undefined => objectAt(`services/${namespace}/${name}`);
const hasNoEndpoints = (values: Values): boolean =>
  !!serviceOf(values) && !endpointsOf(serviceOf(values)!).includes(true);
function selectsNothing(values: Values): boolean {
  const wanted = Object.entries(serviceOf(values)!['spec'].selector);
  const isSelected = ({ metadata }: KubeObject): boolean =>
    metadata.namespace === values.namespace && wanted.every(([name, value]) => metadata.labels?.[name] === value);
  return podsThat(isSelected) === 0;
}
const nodeOf = ({ node }: Values): KubeObject => objectAt(`nodes/${node}`)!;

const causes: Claims = {
  'diagnosis:pending': atLeast(isUnschedulable),
  'diagnosis:phase.unnoticed': () => objectsOf('nodes').some(isReady),
  'diagnosis:phase.waiting': () => !objectsOf('nodes').every(isReady),
  'diagnosis:rollout.serving': atLeast(isReady),
  'diagnosis:rollout.ready': atLeast(isReady),
  'diagnosis:cause.podNetwork.title': () => hasStopped(/^cni$/) || hasCut() || !objectsOf('nodes').every(isReady),
  'diagnosis:cause.image.title': atLeast(waitsFor(/Image/)),
  'diagnosis:cause.crashLoop.title': atLeast(hasExited),
  'diagnosis:cause.readiness.title': atLeast(hasUnreadyContainer),
  'diagnosis:cause.notReady.title': atLeast((pod) => !isReady(pod)),
  'diagnosis:cause.powerOff.title': ({ node }) => !hasPower(node),
  'diagnosis:cause.kubelet.title': ({ node }) => hasPower(node) && !isRunning(`${node}/kubelet`),
  'diagnosis:cause.partition.title': hasCut,
  'diagnosis:cause.returning.title': (values) => hasPower(values['node']),
  'diagnosis:cause.runtime.title': ({ node, runtime }) => !isRunning(`${node}/${runtime}`),
  'diagnosis:cause.nodeNotReady.title': (values) => !isReady(nodeOf(values)),
  'diagnosis:cause.proxyDown.title': ({ node, context }) => (context ? hasCut() : !isRunning(`${node}/kube-proxy`)),
  'diagnosis:cause.noService.text': (values) => !serviceOf(values),
  'diagnosis:cause.scaledToZero.text': hasNoEndpoints,
  'diagnosis:cause.selector.text': (values) => hasNoEndpoints(values) && (!!values.context || selectsNothing(values)),
  'diagnosis:cause.noEndpoints.text': hasNoEndpoints,
  'diagnosis:cause.staleRules.text': ({ node }) => isApiBroken() || !isRunning(`${node}/kube-proxy`),
};

export const guideClaims: Claims = { ...summaries, ...outages, ...waits, ...load, ...causes };
