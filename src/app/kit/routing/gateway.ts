import type { ObjectRecord, SimulationCommand } from '../../../protocol/index.ts';
import { inspectionOf } from '../../../protocol/index.ts';
import type { World } from '../../state/index.ts';
import { answering, controllersOf } from './ingress.ts';
import { doorOf, FIRST_RATE } from './visits.ts';

/** An untyped part of an object, accessed by path. */
type Loose = ObjectRecord['object'][string];

/** The status that a controller reported, or `unheard` if none has. */
export interface ControllerVerdict {
  readonly state: 'yes' | 'no' | 'unheard';
  /** For example, `NotAllowedByListeners`. Empty until a controller reports a status. */
  readonly reason: string;
  readonly message: string;
}

/** A backend Service and its share of a rule's requests. */
export interface Share {
  readonly service: string;
  /** `shop:80`. */
  readonly to: string;
  readonly weight: number;
  /** The percentage of the rule's requests. */
  readonly percent: number;
  readonly state: 'works' | 'noService' | 'noPort' | 'noPods' | 'notGranted';
  readonly pods: number;
  /** The number of requests received so far. */
  readonly requests: number;
}

interface RouteRule {
  /** The host, path and any other match conditions, such as `shop.example/cart`. */
  readonly from: string;
  readonly shares: readonly Share[];
}

const specOf = (record: ObjectRecord): Loose => record.object['spec'] ?? {};
/** Checks the shape, because a user-defined CRD of the same name can have any schema. */
const listOf = (value: unknown): readonly Loose[] =>
  Array.isArray(value) ? value.filter((one) => typeof one === 'object' && one !== null) : [];

function verdictOf(conditions: unknown, type: string): ControllerVerdict {
  const found = listOf(conditions).find((one) => one.type === type);
  const state = found?.status === 'True' ? 'yes' : found?.status === 'False' ? 'no' : 'unheard';
  return { state, reason: state === 'unheard' ? '' : found.reason, message: state === 'unheard' ? '' : found.message };
}

/** Returns the Gateway's Programmed condition. */
export const gatewayVerdict = ({ object }: ObjectRecord): ControllerVerdict =>
  verdictOf(object['status']?.conditions, 'Programmed');

interface ListenerView {
  readonly name: string;
  /** `HTTP 80 *.example`. */
  readonly at: string;
  readonly routes: number;
  readonly verdict: ControllerVerdict;
}

export const listenersOf = (record: ObjectRecord): readonly ListenerView[] =>
  listOf(specOf(record).listeners).map(({ name, protocol, port, hostname }) => {
    const status = listOf(record.object['status']?.listeners).find((one) => one.name === name);
    return {
      name,
      at: [protocol, port, hostname].filter(Boolean).join(' '),
      routes: status?.attachedRoutes ?? 0,
      verdict: verdictOf(status?.conditions, 'Programmed'),
    };
  });

/** Returns the key of a route's first parent Gateway, or undefined if it has none. */
export function parentOf(record: ObjectRecord): string | undefined {
  const [parent] = listOf(specOf(record).parentRefs);
  return parent && `gateways/${parent.namespace ?? record.object.metadata.namespace}/${parent.name}`;
}

/** Returns the keys of the routes whose first parent is this Gateway. */
export const routesOf = (gateway: string, world: World): readonly string[] =>
  world.byResource.keys('httproutes').filter((key) => {
    const route = world.object(key);
    return route !== undefined && parentOf(route) === gateway;
  });

/** Returns the route's Accepted condition for its first parent. */
export const routeVerdict = ({ object }: ObjectRecord): ControllerVerdict =>
  verdictOf(listOf(object['status']?.parents)[0]?.conditions, 'Accepted');

/** Returns the Gateway controller processes, which count requests per backend. */
const countersOf = (world: World): readonly string[] => [
  ...new Set(controllersOf(world, 'gateways').map((pod) => `${specOf(pod).nodeName}/nginx-gateway`)),
];

/** Returns a lookup of request counts per backend, summed over all controller replicas. */
function sentBy(world: World): (place: string) => number {
  const counts = countersOf(world).map(
    (actor) => inspectionOf(world.get('actors', actor), 'nginx-gateway')?.sent ?? {},
  );
  return (place) => counts.reduce((sum, sent) => sum + (sent[place] ?? 0), 0);
}

/** Returns a route's rules, each with its backends and their states. */
export function rulesOf(record: ObjectRecord, world: World): readonly RouteRule[] {
  const { namespace, name } = record.object.metadata;
  const { hostnames, rules } = specOf(record);
  const sent = sentBy(world);
  const refused = verdictOf(listOf(record.object['status']?.parents)[0]?.conditions, 'ResolvedRefs');
  return listOf(rules).map(({ matches, backendRefs }, at) => {
    const total = listOf(backendRefs).reduce((sum, { weight = 1 }) => sum + weight, 0);
    return {
      from: `${(Array.isArray(hostnames) ? hostnames : ['*']).join(', ')}${matchText(listOf(matches)[0])}`,
      shares: listOf(backendRefs).map((one, i): Share => {
        const { weight = 1, port } = one;
        const service = `services/${one.namespace ?? namespace}/${one.name}`;
        const pods = answering(world, service, { number: port });
        const isRefused = refused.reason === 'RefNotPermitted' && (one.namespace ?? namespace) !== namespace;
        return {
          service,
          to: `${one.name}:${port}`,
          weight,
          percent: total === 0 ? 0 : Math.round((100 * weight) / total),
          state: isRefused ? 'notGranted' : typeof pods === 'string' ? pods : pods > 0 ? 'works' : 'noPods',
          pods: typeof pods === 'number' ? pods : 0,
          requests: sent(`${namespace}/${name}/${at}/${i}`),
        };
      }),
    };
  });
}

/** `/cart · POST · X-Version: next`. */
function matchText({ path, method, headers, queryParams }: Loose = {}): string {
  const more = [
    method,
    ...listOf(headers).map((one) => `${one.name}: ${one.value}`),
    ...listOf(queryParams).map((one) => `?${one.name}=${one.value}`),
  ].filter(Boolean);
  return [path?.value ?? '/', ...more].join(' · ');
}

/** Builds the kubectl command that sends `percent` of a rule's requests to the second of two backends. */
export function shiftLine({ object: { metadata } }: ObjectRecord, rule: number, percent: number): string {
  const weights = [100 - percent, percent].map((value, i) => ({
    op: 'add',
    path: `/spec/rules/${rule}/backendRefs/${i}/weight`,
    value,
  }));
  const namespace = metadata.namespace === 'default' ? '' : ` -n ${metadata.namespace}`;
  return `kubectl patch httproute ${metadata.name}${namespace} --type=json -p '${JSON.stringify(weights)}'`;
}

type TrafficCommand = Extract<SimulationCommand, { type: 'traffic' }>;

/**
 * Builds a traffic command for the host and path of a route's first rule. Returns undefined if the Gateway or the
 * controller's Service is missing.
 */
export function visitsBy(record: ObjectRecord, world: World): TrafficCommand | undefined {
  const door = doorOf(world, 'gateways')?.object.metadata;
  const gateway = world.object(parentOf(record) ?? '');
  if (!door || !gateway) return undefined;
  const { hostnames, rules } = specOf(record);
  const listener = listOf(specOf(gateway).listeners)[0];
  const host = String(hostnames?.[0] ?? listener?.hostname ?? '').replace('*', 'www');
  return {
    type: 'traffic',
    service: `${door.namespace}/${door.name}`,
    port: listener?.port ?? 80,
    ...(host === '' ? {} : { host }),
    path: listOf(listOf(rules)[0]?.matches)[0]?.path?.value ?? '/',
    requestsPerSecond: FIRST_RATE,
  };
}
