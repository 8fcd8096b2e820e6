// Every cause that the guide can name. In each list, the first row that matches wins, and the last matches whatever is
// left. The text of a row is under its ID in `text/en.ts`.
import { SECOND_US } from '../../../../protocol/time.ts';
import type { ViewName } from '../../../../protocol/teaching/views.ts';
import { isActive, nodeNameOf } from '../../../../read-cluster/pods.ts';
import type { Component } from '../../../../read-cluster/outage.ts';
import type { NodeSigns } from './node-signs.ts';
import type { PodSigns } from './pod-signs.ts';
import type { RequestSigns } from './request-signs.ts';
import type { Signs } from './signs.ts';
import type { diagnosis } from './text/en.ts';

export type CauseId = keyof typeof diagnosis.cause | Component;

export interface CauseRule<S extends Signs = never> {
  readonly id: CauseId;
  /** The view that shows it, and the ID of the lesson that explains it. */
  readonly view: ViewName;
  readonly lesson: string;
  /** The arguments of the kubectl command that reveals it. `{{ns}}` is the namespace flag. */
  readonly command: string;
  readonly matches: (signs: S) => unknown;
  /** Whether it harms nothing right now. It then gives way to news, and doesn't open its view. */
  readonly isQuiet?: (signs: S) => boolean;
  /** Whether it is only the effect of a problem with the pods or nodes that the request needed. */
  readonly isEffect?: true;
  /** Whether only the request shows it, so that it may have ended with any later change to the cluster. */
  readonly isUnconfirmed?: true;
}

const row = <S extends Signs>(
  id: CauseId,
  [view, lesson, command]: readonly [ViewName, string, string],
  matches: CauseRule<S>['matches'],
  more: Pick<CauseRule<S>, 'isQuiet' | 'isEffect' | 'isUnconfirmed'> = {},
): CauseRule<S> => ({ id, view, lesson, command, matches, ...more });

const always = (): boolean => true;
const QUIET = { isQuiet: always };
const EFFECT = { isEffect: true } as const;
const UNCONFIRMED = { isUnconfirmed: true } as const;
const POD = 'describe pod {{name}}{{ns}}';
const LOGS = 'logs {{name}} -c {{container}}{{previous}}{{ns}}';
const NODE = 'describe node {{name}}';
const SERVICE = 'describe service {{name}}{{ns}}';
const SELECTED = 'get pods -l {{selector}} -o wide{{ns}}';
const SYSTEM = 'get pods -n kube-system';

const waited = ({ waitedUs, isReady }: PodSigns, seconds: number): boolean =>
  !isReady && waitedUs > seconds * SECOND_US;
const isFailed = ({ pod }: PodSigns): boolean => pod.object['status']?.phase === 'Failed';
const obstacle =
  (...kinds: readonly string[]) =>
  ({ obstacles }: PodSigns): boolean =>
    kinds.includes(obstacles?.[0]?.what ?? '');
const lacks = ({ detail = '', waiting, warning }: PodSigns, kind: RegExp): boolean =>
  (waiting === 'CreateContainerConfigError' || (warning === 'FailedMount' && /Creating|Initializing/.test(waiting))) &&
  kind.test(detail);
/** A slow start is normal for a while, unless a probe kills the container for it. */
const lacksCpu =
  (cause: string) =>
  (pod: PodSigns): boolean =>
    pod.cpu?.cause === cause && (pod.isKilled || waited(pod, pod.cpu.isStarting ? 8 : 0));
const wasOnce = { isQuiet: (pod: PodSigns) => isFailed(pod) || (pod.isReady && pod.restarts < 2) };

/** A pod that matches no row is starting or stopping normally. */
export const podCauses: readonly CauseRule<PodSigns>[] = [
  row('finalizer', ['pod', 'pod-dies', 'get pod {{name}} -o yaml{{ns}}'], (signs) => {
    const { deletionTimestamp, finalizers } = signs.pod.object.metadata;
    return deletionTimestamp && finalizers?.length && signs.waitedUs > 5 * SECOND_US;
  }),
  row('evicted', ['cluster', 'requests-limits', POD], ({ pod }) => pod.object['status']?.reason === 'Evicted', QUIET),
  row('claim', ['storage', 'volumes', 'describe pvc {{claim}}{{ns}}'], (pod) => pod.values['claim'] && waited(pod, 8)),
  row('resources', ['capacity', 'pending', POD], obstacle('cpu', 'memory', 'resources')),
  row('cordon', ['capacity', 'draining', 'get nodes'], obstacle('cordon')),
  row(
    'noNodes',
    ['capacity', 'pending', 'get nodes'],
    ({ obstacles, hasNoNodes }) => obstacles?.length === 0 && hasNoNodes,
  ),
  row('unhealthyNodes', ['capacity', 'node-dies', 'get nodes'], obstacle('unhealthy')),
  row('taint', ['capacity', 'gpu-nodes', POD], obstacle('taint')),
  row('nodeSelector', ['capacity', 'gpu-nodes', 'get nodes --show-labels'], obstacle('labels')),
  row('affinity', ['capacity', 'affinity', POD], obstacle('affinity')),
  row('unschedulable', ['capacity', 'pending', POD], ({ obstacles, values }) => obstacles && !values['claim']),
  row('gated', ['pod', 'who-goes-where', POD], ({ pod }) => pod.object['spec'].schedulingGates?.length),
  row('noScheduler', ['cluster', 'who-goes-where', POD], (signs) => {
    return !nodeNameOf(signs.pod) && signs.values['scheduler'] !== 'default-scheduler' && waited(signs, 3);
  }),
  row('image', ['pod', 'container-runtime', POD], ({ waiting }) => waiting.includes('Image')),
  row('configMap', ['config', 'settings', POD], (pod) => lacks(pod, /configmap/i)),
  row('secret', ['config', 'settings', POD], (pod) => lacks(pod, /secret/i)),
  row('volume', ['storage', 'volumes', POD], ({ warning, waiting }) => {
    return /^Failed(Mount|AttachVolume)/.test(warning) && /Creating|Initializing/.test(waiting);
  }),
  row('tinyLimit', ['pod', 'requests-limits', POD], ({ detail }) => detail?.includes('memory limit too low')),
  row('podNetwork', ['node', 'nine-steps', POD], ({ warning, waiting, detail = '' }) => {
    // A sandbox also fails if the container runtime is down, too slow, or lacks the pod's handler.
    const isOfNetwork = warning === 'NetworkNotReady' || detail.includes('network for sandbox');
    return isOfNetwork && /Creating|Initializing/.test(waiting);
  }),
  row('hung', ['pod', 'probes', POD], ({ hangs }) => hangs),
  row('unknownImage', ['pod', 'container-runtime', POD], ({ isUnknownImage }) => isUnknownImage),
  row('cannotStart', ['pod', 'container-runtime', POD], ({ waiting, exit }) => {
    return waiting.endsWith('Error') || exit?.reason === 'StartError';
  }),
  row('oomKilled', ['pod', 'requests-limits', POD], ({ exit }) => exit?.reason === 'OOMKilled', { isQuiet: isFailed }),
  row('throttled', ['pod', 'requests-limits', POD], lacksCpu('throttled')),
  row('contended', ['capacity', 'requests-limits', 'top pods -A --sort-by=cpu'], lacksCpu('contended')),
  row('overloaded', ['history', 'scale-out', 'top pods{{ns}}'], lacksCpu('overloaded')),
  row('liveness', ['pod', 'probes', POD], ({ isKilled }) => isKilled, wasOnce),
  row('failed', ['pod', 'jobs', POD], isFailed, QUIET),
  row(
    'completes',
    ['pod', 'jobs', LOGS],
    ({ exit, pod }) => exit?.exitCode === 0 && pod.object['spec'].restartPolicy === 'Always',
    wasOnce,
  ),
  row(
    'crashLoop',
    ['pod', 'pod-dies', LOGS],
    (pod) => pod.exit?.exitCode && (pod.restarts > 1 || pod.waiting === 'CrashLoopBackOff'),
  ),
  row('crashed', ['pod', 'pod-dies', LOGS], ({ exit }) => exit?.exitCode, QUIET),
  row('readiness', ['pod', 'probes', POD], (pod) => pod.detail?.startsWith('Readiness') && waited(pod, 8)),
  row('notReady', ['pod', 'nine-steps', POD], (pod) => waited(pod, 20), { isQuiet: ({ warning }) => warning === '' }),
];

export const workloadCauses: readonly CauseRule<Signs>[] = [
  row('quota', ['app', 'namespaces', 'describe resourcequota{{ns}}'], ({ detail }) => detail?.includes('quota')),
  row(
    'webhook',
    ['webhook', 'api-server', 'get validatingwebhookconfigurations,mutatingwebhookconfigurations'],
    ({ detail }) => detail?.includes('failed calling webhook'),
  ),
  row('admission', ['app', 'api-server', 'describe {{kind}} {{name}}{{ns}}'], always),
];

const isOver = { isQuiet: ({ values }: NodeSigns) => values['phase'] === 'over' };
const isRelieved = (resource: string) => ({ isQuiet: ({ shortages }: NodeSigns) => !shortages.includes(resource) });

export const nodeCauses: readonly CauseRule<NodeSigns>[] = [
  row('powerOff', ['cluster', 'node-dies', 'get nodes'], ({ failure }) => failure?.cause === 'off', isOver),
  row('kubelet', ['cluster', 'node-dies', NODE], ({ failure }) => failure?.cause === 'kubelet', isOver),
  row('partition', ['cluster', 'line-cut', NODE], ({ failure }) => failure?.cause === 'cut', isOver),
  row('returning', ['cluster', 'node-dies', 'get nodes'], ({ failure }) => failure, QUIET),
  row('runtime', ['node', 'container-runtime', NODE], ({ runtime }) => runtime !== 'running', {
    isQuiet: ({ isRestarting }) => isRestarting,
  }),
  row(
    'diskPressure',
    ['node', 'requests-limits', NODE],
    ({ pressures }) => pressures.includes('DiskPressure'),
    isRelieved('disk'),
  ),
  row(
    'memoryPressure',
    ['node', 'requests-limits', NODE],
    ({ pressures }) => pressures.includes('MemoryPressure'),
    isRelieved('memory'),
  ),
  row('nodeNotReady', ['node', 'node-dies', NODE], ({ isNotReady }) => isNotReady),
  row('proxyDown', ['network', 'kube-proxy', 'get endpointslices'], always, QUIET),
];

export const outageCauses: readonly CauseRule<Signs>[] = (
  [
    ['kube-apiserver', 'brain-stops', 'get nodes'],
    ['etcd', 'high-availability', 'get --raw=/readyz?verbose'],
    ['kube-controller-manager', 'brain-stops', 'describe lease kube-controller-manager -n kube-system'],
    ['kube-scheduler', 'brain-stops', 'describe lease kube-scheduler -n kube-system'],
    ['cloud', 'cloud-controller', 'get events'],
    ['cloud-controller-manager', 'cloud-controller', 'describe lease cloud-controller-manager -n kube-system'],
    ['cluster-autoscaler', 'scale-out', 'describe lease cluster-autoscaler -n kube-system'],
  ] as const
).map(([id, lesson, command]) => row(id, ['cluster', lesson, command], ({ group }) => group === id));

export const certificateCauses: readonly CauseRule<Signs>[] = [
  row('clientExpired', ['cluster', 'kubeadm', 'get leases -n kube-system'], ({ group }) => group.includes('client')),
  row('serverExpired', ['cluster', 'kubeadm', 'get nodes'], always),
];

const isEmpty = ({ service, hasEndpoints }: RequestSigns): boolean => service !== undefined && !hasEndpoints;
const isUnselected = (signs: RequestSigns): boolean => isEmpty(signs) && signs.selected.length === 0;

/** The rows down to `recovering` are about the cluster as it is now, so that a cause ends when it's fixed. */
export const requestCauses: readonly CauseRule<RequestSigns>[] = [
  row(
    'policy',
    ['network', 'network-policies', 'describe networkpolicy {{policy}}{{ns}}'],
    ({ isBlocked }) => isBlocked,
  ),
  row(
    'unknownName',
    ['network', 'names-stay', 'get services -A'],
    ({ stop }) => stop.host && stop.outcome === 'error' && !stop.unrouted,
    UNCONFIRMED,
  ),
  row('dnsDown', ['network', 'names-stay', SYSTEM], ({ stop }) => stop.host, UNCONFIRMED),
  row('noRoute', ['network', 'doors', 'describe ingress -A'], ({ stop }) => stop.unrouted, UNCONFIRMED),
  row('noService', ['network', 'names-stay', 'get services{{ns}}'], ({ stop, service }) => stop.service && !service),
  row('staleRules', ['network', 'kube-proxy', SERVICE], ({ isStale }) => isStale),
  row('scaledToZero', ['app', 'names-stay', 'get deployments,statefulsets{{ns}}'], (signs) => {
    const { workloads } = signs;
    return (
      isUnselected(signs) && workloads.length > 0 && workloads.every(({ object }) => object['spec'].replicas === 0)
    );
  }),
  row('selector', ['network', 'names-stay', 'get pods --show-labels{{ns}}'], (signs) => {
    return isUnselected(signs) && signs.workloads.length === 0;
  }),
  row('deadEndpoint', ['network', 'node-dies', SELECTED], ({ isTargetOff }) => isTargetOff, EFFECT),
  row('rebooted', ['network', 'brain-stops', SELECTED], ({ isTargetRebooted }) => isTargetRebooted, EFFECT),
  row('noEndpoints', ['network', 'probes', SELECTED], (signs) => isEmpty(signs) && !signs.isWrongPort, EFFECT),
  row('deadEntry', ['network', 'node-dies', 'get nodes'], ({ deadEntries }) => deadEntries.length, EFFECT),
  row('servicePort', ['network', 'names-stay', SERVICE], ({ stop, service }) => {
    const ports: readonly { port: number; nodePort?: number }[] = service?.object['spec'].ports ?? [];
    return service && stop.rule === 'none' && !ports.some(({ port, nodePort }) => [port, nodePort].includes(stop.port));
  }),
  row('localPolicy', ['network', 'doors', SERVICE], ({ stop }) => stop.rule === 'drop', UNCONFIRMED),
  row(
    'cutOff',
    ['network', 'line-cut', SELECTED],
    ({ stop, isTargetCut }) => stop.outcome === 'timeout' && isTargetCut,
  ),
  row(
    'noAnswer',
    ['network', 'probes', SELECTED],
    ({ stop, isTargetHung }) => isTargetHung && stop.outcome !== 'refused',
    EFFECT,
  ),
  row('targetPort', ['network', 'names-stay', SERVICE], ({ stop, service, isWrongPort }) => {
    return service && isWrongPort && (stop.outcome === 'refused' || stop.rule === 'reject');
  }),
  row(
    'podStopped',
    ['history', 'deployment', SELECTED],
    ({ stop, target }) => stop.rule === 'chosen' && (!target || !isActive(target)),
    QUIET,
  ),
  row(
    'notListening',
    ['network', 'probes', SELECTED],
    ({ stop, isTargetDown }) => isTargetDown && stop.outcome === 'refused',
    { ...EFFECT, ...QUIET },
  ),
  row(
    'recovering',
    ['network', 'names-stay', 'get endpointslices{{ns}}'],
    ({ stop, isOutdated, isTargetDown }) => {
      return isOutdated || isTargetDown || stop.rule === 'reject';
    },
    QUIET,
  ),
  row(
    'httpError',
    ['network', 'names-stay', 'logs {{target}} --tail=10{{ns}}'],
    ({ stop, target }) => target && stop.status,
  ),
  row('overload', ['history', 'scale-out', 'top pods{{ns}}'], ({ stop, service, target }) => {
    return service && target && stop.outcome === 'timeout' && !stop.blocked;
  }),
  row('unknown', ['network', 'names-stay', 'get endpointslices{{ns}}'], always, {
    isQuiet: ({ stop }) => !stop.service,
  }),
];

/** For requests in a cluster that is too large for the page to have its pods. */
export const unknownCause = requestCauses.at(-1)!;
