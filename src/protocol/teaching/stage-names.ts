/** The names that a lesson step's `show` can contain. */
import type { ViewName } from './views.ts';

/** Each resource that the stage can draw, with its singular and short names. */
const RESOURCES: Readonly<Record<string, string>> = {
  pods: 'pod po',
  nodes: 'node no',
  deployments: 'deployment deploy',
  replicasets: 'replicaset rs',
  statefulsets: 'statefulset sts',
  daemonsets: 'daemonset ds',
  jobs: 'job',
  cronjobs: 'cronjob cj',
  horizontalpodautoscalers: 'horizontalpodautoscaler hpa',
  services: 'service svc',
  endpointslices: 'endpointslice',
  ingresses: 'ingress ing',
  gateways: 'gateway gtw',
  httproutes: 'httproute',
  configmaps: 'configmap cm',
  secrets: 'secret',
  persistentvolumeclaims: 'persistentvolumeclaim pvc',
  persistentvolumes: 'persistentvolume pv',
  poddisruptionbudgets: 'poddisruptionbudget pdb',
  networkpolicies: 'networkpolicy netpol',
  resourcequotas: 'resourcequota quota',
};

const resourceByKind = new Map(
  Object.entries(RESOURCES).flatMap(([resource, kinds]) =>
    [resource, ...kinds.split(' ')].map((kind) => [kind, resource] as const),
  ),
);

/** The resource that kubectl means by a kind's singular, plural or short name. */
export const resourceOfKind = (kind: string): string | undefined => resourceByKind.get(kind);

const COMPONENT =
  /^(control-plane|kubectl|kube-apiserver|etcd|kube-scheduler|(kube|cloud)-controller-manager|cloud|registry|storage|users)$/;
const DAEMON = /^(kubelet|containerd|kube-proxy)(\/[a-z0-9][a-z0-9.-]*\*?)?$/;
const DETAIL =
  /^(etcd\/keys|watch|kube-apiserver\/stages|cri|containers|termination|pod-network|usage|qos|requests|limits|rules|proxy-modes|leader|link|zone|taint|toleration|nodeselector|affinity|priority|memory|selector|operator|gpu|ip|image|steps|traces|load|probe\/(readiness|liveness|startup))$/;
/** `KIND`, `KIND/NAME` or `KIND/NAMESPACE/NAME`. A name that ends in `*` matches by prefix. */
const OBJECT = /^([a-z]+)(?:(?:\/[a-z0-9][a-z0-9-]*)?\/(?:[a-z0-9][a-z0-9.-]*\*?|\*))?$/;

/** The parts of pictures that a choice's `object` can name, besides objects and components. */
export type StagePart =
  | 'computer'
  | 'registry'
  | 'file'
  | 'etcd'
  | 'schedule'
  | 'preempted'
  | 'waiting'
  | `${'stage' | 'step' | 'value' | 'platform' | 'machine' | 'container' | 'runs' | 'probe' | 'operator'}/${string}`
  | `${'helm' | 'dns' | 'webhook' | 'queue' | 'network' | 'config' | 'storage' | 'history' | 'stop'}/${string}`;

const FILE = /^file\/\w[\w./-]*$/;
const USER = /^user\/[^\s/]+$/;
const HIDDEN =
  /^hide\/(kubectl|kube-apiserver|etcd|kube-scheduler|kube-controller-manager|kubelet|containerd|kube-proxy|service)$/;

/** The components that a step's `show` leaves out of the Cluster view, as `hide/COMPONENT`. */
export const hiddenComponents = (show: readonly string[]): string[] =>
  show.flatMap((name) => HIDDEN.exec(name)?.[1] ?? []);

/** The words that a name can start with. */
export const stageNames = (): string[] => [
  ...resourceByKind.keys(),
  ...[COMPONENT, DAEMON, DETAIL].flatMap(({ source }) => source.match(/[a-z][a-z-]{2,}/g) ?? []).filter(isStageSubject),
];

/** Whether the stage knows this name: an object as kubectl names it, a component or a detail. */
export const isStageSubject = (name: string): boolean =>
  [COMPONENT, DAEMON, DETAIL, FILE, USER, HIDDEN].some((pattern) => pattern.test(name)) ||
  resourceByKind.has(OBJECT.exec(name)?.[1] ?? '');

/** The details and resources that only one view draws. */
const OWN_VIEWS: readonly (readonly [RegExp, ViewName])[] = [
  [/^(etcd\/keys|kube-apiserver\/stages|watch|leader)$/, 'control-plane'],
  [/^cri$/, 'node'],
  [/^(containers|termination|qos|probe\/.*)$/, 'pod'],
  [/^(usage|taint|toleration|nodeselector|affinity|priority|memory|gpu)$/, 'capacity'],
  [/^(rules|proxy-modes|pod-network|endpointslices|networkpolicies|ingresses|gateways|httproutes)$/, 'network'],
  [/^(horizontalpodautoscalers|jobs|cronjobs)$/, 'history'],
  [/^persistentvolume(claim)?s$/, 'storage'],
  [/^(configmaps|secrets)$/, 'config'],
  [/^(resourcequotas|poddisruptionbudgets)$/, 'app'],
  [USER, 'app'],
];

interface Scene {
  readonly view?: ViewName | undefined;
  readonly show?: readonly string[] | undefined;
  /** Only the Cluster view draws messages. */
  readonly message?: unknown;
}

/** The view of a step or slide. Without one, it is that of the first name which the Cluster view doesn't draw. */
export function viewOfScene({ view: named, show = [], message }: Scene): ViewName {
  const viewsOf = (name: string): ViewName[] =>
    OWN_VIEWS.filter(([drawn]) => drawn.test(resourceOfKind(name.split('/')[0]!) ?? name)).map(([, view]) => view);
  return named ?? (message === undefined ? show.flatMap(viewsOf)[0] : undefined) ?? 'cluster';
}
