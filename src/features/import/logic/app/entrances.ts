import type { Container, ServicePort } from 'kubernetes-types/core/v1.d.ts';
import type { IngressSpec, NetworkPolicySpec } from 'kubernetes-types/networking/v1.d.ts';
import { listOf } from '../../../../diagnosis/routes.ts';
import { SIDE_PORT } from '../../../../diagnosis/spec/ports.ts';
import { traffic, type TrafficCommand } from '../../../../protocol/commands/commands.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import { nameOf } from '../../../../simulation/cluster/commands/import-objects.ts';
import type { Inventory } from '../objects.ts';
import type { Entrance } from '../types.ts';
import { gatewayObjects } from './controllers.ts';
import { isDataStore } from './images.ts';
import { idOf, tcpPortsOf, workloadsOf } from './workloads.ts';

const MAX_ENTRANCES = 3;
const REQUESTS_PER_SECOND = 10;

/** The usual ports of databases, queues, mail, SSH, DNS, TLS and gRPC. */
const OTHER_PORTS =
  /^(22|25|53|443|1433|1521|1883|2049|2181|2379|3306|4222|4317|5432|5672|6379|6432|8443|9042|9092|9200|11211|26257|27017|50051)$/;
const OTHER_PROTOCOLS = /grpc|https|tls|sql|postgres|redis|mongo|amqp/;
const HTTP_PORTS = /^(80|[3-5]000|8\d{3})$/;
/** Words in the name of a Service that users open, and of one that other workloads call. */
const FRONT_END = /front|web(?!hook)|\b(ui|www|client)\b|gateway|proxy|page|site|portal|dashboard/;
const BACK_END = /back|\bapi\b|worker|hook|internal/;
/** Simulated users have no credentials, don't follow redirects and speak only HTTP. */
const TURNS_USERS_AWAY =
  /^nginx\.ingress\.kubernetes\.io\/(auth-type|\w+list-source-range|(permanent|temporal)-redirect|canary)$/;

export const trafficTo = ({ object: _, ...target }: Entrance): TrafficCommand => ({
  type: 'traffic',
  ...target,
  requestsPerSecond: REQUESTS_PER_SECOND,
  withImport: true,
});

/** An entrance through a controller, with a host and a path that match the rule's patterns. */
const through = (service: string, object: KubeObject, host: unknown, path: unknown): Entrance => ({
  object: nameOf(object),
  service,
  port: 80,
  ...(typeof host === 'string' && host !== '' ? { host: host.replace('*', 'www') } : {}),
  path: (typeof path === 'string' && path.replace(/(\.[*+]|[(*?[$]).*/, '')) || '/',
});

function ofIngress(ingress: KubeObject): Entrance[] {
  if (Object.keys(ingress.metadata.annotations ?? {}).some((key) => TURNS_USERS_AWAY.test(key))) return [];
  const { rules = [], defaultBackend }: IngressSpec = ingress.spec ?? {};
  const at = (host?: string, path?: string): Entrance =>
    through('ingress-nginx/ingress-nginx-controller', ingress, host, path);
  const entrances = rules.flatMap(({ host, http }) => (http?.paths ?? []).map(({ path }) => at(host, path)));
  return entrances.length === 0 && defaultBackend ? [at(rules[0]?.host)] : entrances;
}

type Fields = Readonly<Record<string, unknown>>;
interface RouteRule {
  readonly backendRefs?: unknown;
  readonly matches?: readonly { readonly path?: Fields }[];
}

/** The controller serves only the oldest Gateway. */
function ofRoute(route: KubeObject, gateway: KubeObject | undefined): Entrance[] {
  const parents = listOf<Fields>(route.spec.parentRefs).filter(({ name }) => name === gateway?.metadata.name);
  const listener = listOf<Fields>(gateway?.spec.listeners).find(
    ({ name, port }) => port === 80 && parents.some(({ sectionName = name }) => sectionName === name),
  );
  if (!listener) return [];
  const host = listOf(route.spec.hostnames)[0] ?? listener['hostname'];
  return listOf<RouteRule>(route.spec.rules)
    .flatMap(({ backendRefs, matches = [{}] }) => (backendRefs ? listOf(matches) : []))
    .filter((match) => Object.keys(match).every((key) => key === 'path'))
    .map(({ path }) => through('nginx-gateway/nginx-gateway', route, host, path?.['value']));
}

/** The shortest path of each host, because a host has only one stream of requests. */
function routed(inventory: Inventory): Entrance[] {
  const [gateway] = gatewayObjects(inventory, 'Gateway');
  return [
    ...inventory.ofKind('Ingress').flatMap(ofIngress),
    ...gatewayObjects(inventory, 'HTTPRoute').flatMap((route) => ofRoute(route, gateway)),
  ]
    .sort((a, b) => a.path.length - b.path.length)
    .filter(({ host }, index, all) => all.findIndex((one) => one.host === host) === index);
}

const isExposed = ({ spec }: KubeObject): boolean => spec.type === 'LoadBalancer' || spec.type === 'NodePort';

function ofService(service: KubeObject): Entrance[] {
  const has = ({ port, targetPort, name, appProtocol }: ServicePort, ...patterns: readonly RegExp[]): boolean =>
    [port, targetPort, name, appProtocol].some((one) => patterns.some((pattern) => pattern.test(String(one))));
  const possible = tcpPortsOf(service).filter((one) => !has(one, OTHER_PORTS, OTHER_PROTOCOLS, SIDE_PORT));
  const chosen =
    possible.find((one) => has(one, HTTP_PORTS, /http|web/)) ?? (isExposed(service) ? possible[0] : undefined);
  return chosen ? [{ object: nameOf(service), service: idOf(service), port: chosen.port, path: '/' }] : [];
}

/** Users stand in for a ClusterIP's clients, but they aren't pods, so policies that allow those clients would drop them. */
function isOnlyForPods({ metadata, spec }: KubeObject, inventory: Inventory): boolean {
  const policies = inventory
    .ofKind('NetworkPolicy')
    .flatMap((one): NetworkPolicySpec[] => (one.metadata.namespace === metadata.namespace ? [one.spec ?? {}] : []))
    .filter(({ policyTypes = ['Ingress'] }) => policyTypes.includes('Ingress'))
    .filter(({ podSelector }) =>
      Object.entries(podSelector?.matchLabels ?? {}).every(([key, value]) => (spec.selector[key] ?? value) === value),
    );
  return policies.length > 0 && !policies.some(({ ingress }) => ingress?.some(({ from }) => !from?.length));
}

/** A container that only waits for `kubectl exec`. A service mesh needs it to have a Service all the same. */
const isIdle = ({ ports, command, args }: Container): boolean =>
  !ports && /^(\S*sh -c )?\S*(sleep \w+|tail -f \/dev\/null)$/.test([command ?? [], args ?? []].flat().join(' '));

/** Where users arrive: at Ingresses and routes, or else exposed Services, or else an HTTP Service that isn't `called`. */
export function entrancesOf(inventory: Inventory, called: ReadonlySet<string>): Entrance[] {
  const workloads = workloadsOf(inventory);
  const stores = workloads.flatMap(({ spec, services }) => (isDataStore(spec.containers[0]?.image) ? services : []));
  const clients = workloads.flatMap(({ spec, services }) => (spec.containers.every(isIdle) ? services : []));
  const rank = ({ metadata: { name = '' } }: KubeObject): number =>
    FRONT_END.test(name) ? 0 : BACK_END.test(name) ? 2 : 1;
  const services = inventory
    .ofKind('Service')
    .filter((one) => one.spec?.selector && one.spec.clusterIP !== 'None' && !stores.includes(one))
    .sort((a, b) => rank(a) - rank(b));
  const choices = [
    routed(inventory),
    services.filter(isExposed).flatMap(ofService),
    services
      .filter((one) => !called.has(idOf(one)) && !isOnlyForPods(one, inventory) && !clients.includes(one))
      .flatMap(ofService)
      .slice(0, 1),
  ];
  const chosen = choices.find(({ length }) => length > 0) ?? [];
  return chosen.filter((one) => traffic.safeParse(trafficTo(one)).success).slice(0, MAX_ENTRANCES);
}
