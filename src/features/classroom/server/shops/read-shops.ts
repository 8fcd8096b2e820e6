// Reads the shops from the activity's cluster.
import type {
  RequestCounts,
  RoundId,
  ShopNode,
  ShopPod,
  ShopSetup,
} from '../../../../protocol/host/class-shops.ts';
import type { TrafficInspection, TrafficOutcome } from '../../../../protocol/index.ts';
import type { Cluster } from '../../../../simulation/cluster/cluster.ts';
import {
  isNodeReady,
  isPodActive,
  isPodFinished,
  isPodReady,
  isPodTerminating,
  type KubeObject,
  type NodeObject,
  type PodObject,
  resourcesOf,
} from '../../../../simulation/cluster/objects.ts';
import { toYaml } from '../../../../yaml/index.ts';
import { APPS, IMAGES, ROUNDS, SHOP_PORT } from '../../logic/shops/rounds.ts';
import { NODE_NAMES } from './commands.ts';
import { DEFAULT_CPU_LIMIT } from '../manifests.ts';

type Container = NonNullable<PodObject['spec']>['containers'][number];

const APP_OF_IMAGE = new Map<string | undefined, ShopPod['app']>([
  [IMAGES.shop, 'shop'],
  [IMAGES.broken, 'shop'],
  [IMAGES.cart, 'cart'],
]);

const imageOf = (pod: PodObject) => pod.spec?.containers[0]?.image;
const appOf = (pod: PodObject): ShopPod['app'] => APP_OF_IMAGE.get(imageOf(pod)) ?? 'other';
const cpuLimitOf = (container: Container | undefined): number => resourcesOf(container?.resources?.limits).milliCpu || DEFAULT_CPU_LIMIT;
const containerOf = (deployment: KubeObject | undefined): Container | undefined =>
  deployment?.spec.template.spec.containers[0];

const countsOf = ({ answered, failed, refused, lost }: TrafficOutcome): RequestCounts => ({ answered, failed: failed + refused + lost });

function stateOf(pod: PodObject): ShopPod['state'] {
  if (isPodTerminating(pod)) return 'terminating';
  if (isPodReady(pod)) return 'ready';
  return pod.status?.phase === 'Running' ? 'unready' : 'starting';
}

const tolerationsOf = (deployment: KubeObject | undefined): NonNullable<PodObject['spec']>['tolerations'] =>
  deployment?.spec.template.spec.tolerations;

const tolerationOf = (deployment: KubeObject | undefined): number | undefined =>
  tolerationsOf(deployment)?.find(({ key }) => !key || key === 'node.kubernetes.io/unreachable')?.tolerationSeconds;

function probesWrongPort({ readinessProbe, startupProbe, ports = [] }: Container): boolean {
  return [readinessProbe, startupProbe].some((probe) => {
    const port = (probe?.tcpSocket ?? probe?.httpGet ?? probe?.grpc)?.port ?? SHOP_PORT;
    return (ports.find(({ name }) => name === port)?.containerPort ?? port) !== SHOP_PORT;
  });
}

const isOverQuota = (deployment: KubeObject | undefined): boolean =>
  deployment?.status?.conditions?.some(({ message = '' }) => message.includes('exceeded quota')) === true;

/** Lists the pods and the users once, so create a new one when time has passed. */
export class ShopReader {
  private readonly cluster: Cluster;
  private readonly round: RoundId;
  private readonly allPods: readonly PodObject[];
  private readonly autoscalers: readonly KubeObject[];
  private readonly streams: TrafficInspection['streams'];

  constructor(cluster: Cluster, round: RoundId) {
    this.round = round;
    this.cluster = cluster;
    this.allPods = cluster.objects('pods') as PodObject[];
    this.autoscalers = cluster.objects('horizontalpodautoscalers');
    this.streams = (cluster.findActor('users/traffic')?.inspect?.() as TrafficInspection | undefined)?.streams ?? [];
  }

  nodes(): ShopNode[] {
    return NODE_NAMES.map((name) => {
      const node = this.cluster.object(`nodes/${name}`) as NodeObject | undefined;
      const isPowered = this.cluster.assembly.hosts.get(name)?.machine.powered === true;
      return { name, isPowered, isReady: node !== undefined && isNodeReady(node) };
    });
  }

  /** Whether the shop has been created. One that has users counts even if the student has deleted it since. */
  exists(namespace: string): boolean {
    return (this.requests(namespace) ?? this.cluster.object(`services/${namespace}/shop`)) !== undefined;
  }

  /** Undefined if the shop has no users yet. */
  requests(namespace: string): { total: RequestCounts; lastSecond: RequestCounts } | undefined {
    const stream = this.streams.find(({ service }) => service === `${namespace}/shop`);
    return stream && { total: countsOf(stream), lastSecond: countsOf(stream.last) };
  }

  pods(namespace: string): ShopPod[] {
    return this.podsIn(namespace).map((pod) => ({
      app: appOf(pod),
      node: pod.spec?.nodeName ?? '',
      state: stateOf(pod),
      cpu: cpuLimitOf(pod.spec?.containers[0]),
      ...(imageOf(pod) === IMAGES.broken && { isNew: true }),
    }));
  }

  setup(namespace: string): ShopSetup {
    const [shop, cart] = this.named('deployments', namespace);
    const container = containerOf(shop);
    const settings = {
      shop: shop?.spec.replicas ?? 0,
      cart: cart?.spec.replicas ?? 0,
      readiness: container?.readinessProbe !== undefined,
      liveness: container?.livenessProbe !== undefined,
      cpu: cpuLimitOf(container),
      autoscaler: this.autoscalerIn(namespace) !== undefined,
    };
    return { settings, tolerations: { shop: tolerationOf(shop), cart: tolerationOf(cart) }, ...this.problemIn(namespace) };
  }

  /** The fields of the stored objects that a round is about. */
  yaml(namespace: string): string {
    const { round } = this;
    const [shop, cart] = this.named('deployments', namespace);
    const autoscaler = this.autoscalerIn(namespace);
    const { image, livenessProbe, readinessProbe, startupProbe, resources } = containerOf(shop) ?? {};
    const container =
      round === 'load'
        ? { resources: { limits: { cpu: resources?.limits?.['cpu'] } } }
        : { image, livenessProbe, readinessProbe, startupProbe };
    const tolerating = (one: KubeObject | undefined) => tolerationsOf(one) && { spec: { tolerations: tolerationsOf(one) } };
    const template = round === 'power' ? tolerating(shop) : { spec: { containers: [container] } };
    const excerpt = (kind: string, { metadata: { name } }: KubeObject, spec: object): string =>
      toYaml({ kind, metadata: { name }, spec });
    return [
      shop && excerpt('Deployment', shop, { replicas: shop.spec.replicas, template }),
      cart && excerpt('Deployment', cart, { replicas: cart.spec.replicas, template: tolerating(cart) }),
      autoscaler && excerpt('HorizontalPodAutoscaler', autoscaler, autoscaler.spec),
    ]
      .filter(Boolean)
      .join('---\n');
  }

  private problemIn(namespace: string): Pick<ShopSetup, 'problem' | 'culprit'> {
    const [deployments, services] = [this.named('deployments', namespace), this.named('services', namespace)];
    const pods = this.podsIn(namespace).filter(isPodActive);
    const selected = services.map((service) => {
      const labels = Object.entries(service?.spec.selector ?? {});
      const isSelected = ({ metadata }: PodObject) => labels.every(([key, value]) => metadata.labels?.[key] === value);
      return labels.length > 0 ? pods.filter(isSelected) : [];
    });
    const has = (app: ShopPod['app']): boolean => pods.some((pod) => appOf(pod) === app);
    if (APPS.some((app, index) => selected[index]!.some((pod) => appOf(pod) !== app))) return { problem: 'otherApp' };
    const [noDeployment, noService] = [deployments, services].map((objects) => APPS[objects.indexOf(undefined)]);
    if (noService) return { problem: 'missing', culprit: { kind: 'Service', app: noService } };
    if (noDeployment) return { problem: 'missing', culprit: { kind: 'Deployment', app: noDeployment } };
    const unselected = APPS.find((app, index) => has(app) && selected[index]!.length === 0);
    if (unselected) return { problem: 'selector', culprit: { kind: 'Service', app: unselected } };
    if (probesWrongPort(containerOf(deployments[0])!)) return { problem: 'probe' };
    // The condition outlasts its cause until the ReplicaSet controller tries again.
    const { pods: maxPods, cpu: maxCpu = Infinity } = ROUNDS[this.round].quota;
    const usedCpu = pods.reduce((sum, pod) => sum + cpuLimitOf(pod.spec?.containers[0]), 0);
    const hasNoRoom = (one: KubeObject | undefined) => pods.length >= maxPods || usedCpu + cpuLimitOf(containerOf(one)) > maxCpu;
    if (!deployments.filter(isOverQuota).some(hasNoRoom)) return {};
    return { problem: has('other') ? 'otherPods' : 'quota' };
  }

  private named(resource: string, namespace: string): (KubeObject | undefined)[] {
    return APPS.map((app) => this.cluster.object(`${resource}/${namespace}/${app}`));
  }

  private podsIn(namespace: string): PodObject[] {
    return this.allPods.filter((pod) => pod.metadata.namespace === namespace && !isPodFinished(pod));
  }

  private autoscalerIn(namespace: string): KubeObject | undefined {
    return this.autoscalers.find(
      ({ metadata, spec }) => metadata.namespace === namespace && spec.scaleTargetRef.name === 'shop',
    );
  }
}
