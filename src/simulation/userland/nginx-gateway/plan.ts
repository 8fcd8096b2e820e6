import { errorText, notSupported } from '../../apimachinery/field.ts';
import { objectKey } from '../../apimachinery/meta.ts';
import { byAge } from '../reverse-proxy/age.ts';
import { attach, type Attachment } from './attach.ts';
import { type Backend, backendOf } from './backends.ts';
import type { Known } from './known.ts';
import { type CheckedListener, checkListeners } from './listeners.ts';
import {
  type Filter,
  type Gateway,
  type GatewayClass,
  GROUP,
  type HttpRoute,
  type Match,
  type ParentRef,
} from './objects.ts';
import {
  allListenersInvalid,
  classConflict,
  gatewayConflict,
  gatewayInvalid,
  gatewayUnsupported,
  ofClass,
  ofGateway,
  ofListener,
  ofRoute,
  partlyInvalid,
  routeRefused,
  routeUnsupported,
  settled,
  someListenersInvalid,
  type GatewayVerdict,
} from './verdicts.ts';

/** One match of a route's rule. */
export interface Entry {
  readonly match: Match;
  /** `namespace/name`. */
  readonly route: string;
  /** The rule's index in the route. */
  readonly rule: number;
  readonly filters: readonly Filter[];
  readonly backends: readonly Backend[];
}

/** nginx's configuration for one port. */
export interface Server {
  readonly isSecure: boolean;
  /** Entries by host, with '' for all other hosts. Each list is in order of precedence. */
  readonly hosts: ReadonlyMap<string, readonly Entry[]>;
}

interface ListenerVerdict {
  readonly name: string;
  readonly attachedRoutes: number;
  readonly verdicts: readonly GatewayVerdict[];
}

/** Everything derived from the cluster's state: nginx's configuration and each object's status. */
export interface Plan {
  readonly servers: ReadonlyMap<number, Server>;
  readonly classes: readonly (readonly [GatewayClass, readonly GatewayVerdict[]])[];
  readonly gateways: readonly {
    readonly gateway: Gateway;
    readonly verdicts: readonly GatewayVerdict[];
    /** Undefined if the listeners weren't validated. */
    readonly listeners: readonly ListenerVerdict[] | undefined;
  }[];
  readonly routes: readonly {
    readonly route: HttpRoute;
    readonly parents: readonly { readonly parentRef: ParentRef; readonly verdicts: readonly GatewayVerdict[] }[];
  }[];
}

export interface Own {
  readonly controllerName: string;
  readonly className: string;
}

/**
 * If there are several Gateways, only the oldest is served. Source: nginx-gateway-fabric v1.6
 * internal/mode/static/state/graph/graph.go, BuildGraph.
 */
export function planOf(known: Known, { controllerName, className }: Own): Plan {
  const classes = known.classes.filter(({ spec }) => spec.controllerName === controllerName);
  const isServed = classes.some(({ metadata }) => metadata.name === className);
  const [winner, ...ignored] = known.gateways.filter(({ spec }) => spec.gatewayClassName === className).sort(byAge);
  const problems = winner ? problemsOf(winner, isServed) : [];
  const listeners = winner && problems.length === 0 ? checkListeners(winner, known) : undefined;
  const routes = [...known.routes].sort(byAge).flatMap((route) => {
    const bound = bind(route, winner, listeners, ignored, known);
    return bound.parents.length === 0 ? [] : [{ route, ...bound }];
  });
  const attachedTo = (listener: CheckedListener): number =>
    routes.filter(({ attachments }) => attachments.some((one) => one.listener === listener)).length;
  return {
    servers: serversOf(listeners ?? [], routes),
    classes: classes.map((one) => [one, one.metadata.name === className ? ofClass : classConflict]),
    gateways: [
      ...(winner
        ? [
            {
              gateway: winner,
              verdicts: settled([...ofGateway, ...problems, ...listenerSum(listeners)]),
              listeners: listeners?.map((one) => ({
                name: one.source.name,
                attachedRoutes: attachedTo(one),
                verdicts: one.problems.length === 0 ? ofListener : settled(one.problems),
              })),
            },
          ]
        : []),
      ...ignored.map((gateway) => ({ gateway, verdicts: gatewayConflict, listeners: undefined })),
    ],
    routes,
  };
}

const problemsOf = ({ spec }: Gateway, isServed: boolean): readonly GatewayVerdict[] => [
  ...(isServed ? [] : gatewayInvalid("GatewayClass doesn't exist")),
  ...(spec.addresses?.length ? gatewayUnsupported('spec.addresses: Forbidden: addresses are not supported') : []),
];

function listenerSum(listeners: readonly CheckedListener[] = []): readonly GatewayVerdict[] {
  const broken = listeners.filter(({ problems }) => problems.length > 0).length;
  return broken === 0 ? [] : broken === listeners.length ? allListenersInvalid : someListenersInvalid;
}

interface Bound {
  readonly parents: Plan['routes'][number]['parents'];
  readonly attachments: readonly Attachment[];
  readonly entries: readonly Entry[];
}

/** Binds a route to each parent that is one of this controller's Gateways. Other parents are ignored. */
function bind(
  route: HttpRoute,
  winner: Gateway | undefined,
  listeners: readonly CheckedListener[] | undefined,
  ignored: readonly Gateway[],
  known: Known,
): Bound {
  const { entries, verdicts } = entriesOf(route, known);
  const attachments: Attachment[] = [];
  const parents = (route.spec.parentRefs ?? []).flatMap((reference, at) => {
    const { group = GROUP, kind = 'Gateway', namespace = route.metadata.namespace, name, sectionName } = reference;
    const isMeant = ({ metadata }: Gateway): boolean =>
      group === GROUP && kind === 'Gateway' && metadata.name === name && metadata.namespace === namespace;
    const isWinner = winner !== undefined && isMeant(winner);
    if (!isWinner && !ignored.some(isMeant)) return [];
    const found = !isWinner
      ? { attachments: [], problem: routeRefused.gatewayIgnored }
      : listeners === undefined
        ? { attachments: [], problem: routeRefused.invalidGateway }
        : attach(route, reference, at, listeners, namespace!, known);
    attachments.push(...found.attachments);
    const parentRef = {
      ...{ group: GROUP, kind: 'Gateway', namespace, name },
      ...(sectionName === undefined ? {} : { sectionName }),
    };
    return [{ parentRef, verdicts: settled([...ofRoute, ...verdicts, ...(found.problem ? [found.problem] : [])]) }];
  });
  return { parents, attachments, entries };
}

const EVERYTHING: readonly Match[] = [{ path: { type: 'PathPrefix', value: '/' } }];

/** Returns a route's entries, without the rules that nginx can't implement, and the conditions to report for them. */
function entriesOf(
  route: HttpRoute,
  known: Known,
): Pick<Bound, 'entries'> & { readonly verdicts: readonly GatewayVerdict[] } {
  const { rules = [{}] } = route.spec;
  const entries: Entry[] = [];
  const verdicts: GatewayVerdict[] = [];
  const dropped: string[] = [];
  for (const [at, { matches = EVERYTHING, filters = [], backendRefs = [] }] of rules.entries()) {
    const wrong = unsupported(matches, filters, `spec.rules[${at}]`);
    if (wrong.length > 0) {
      dropped.push(...wrong);
      continue;
    }
    const backends = backendRefs.map((one, i) => backendOf(one, route, `spec.rules[${at}].backendRefs[${i}]`, known));
    verdicts.push(...backends.flatMap(({ problem }) => problem ?? []));
    for (const match of matches) entries.push({ match, route: objectKey(route), rule: at, filters, backends });
  }
  if (dropped.length > 0) {
    const text = dropped.length === 1 ? dropped[0] : `[${dropped.join(', ')}]`;
    verdicts.unshift(entries.length > 0 ? partlyInvalid(text) : routeUnsupported(`All rules are invalid: ${text}`));
  }
  return { entries, verdicts };
}

const FILTERS = ['ExtensionRef', 'RequestHeaderModifier', 'RequestRedirect', 'ResponseHeaderModifier', 'URLRewrite'];

const unsupported = (matches: readonly Match[], filters: readonly Filter[], at: string): readonly string[] => [
  ...matches.flatMap(({ path }, i) =>
    path?.type === 'RegularExpression'
      ? errorText(notSupported(`${at}.matches[${i}].path.type`, path.type, ['Exact', 'PathPrefix']))
      : [],
  ),
  ...filters.flatMap(({ type }, i) =>
    FILTERS.includes(type) ? [] : errorText(notSupported(`${at}.filters[${i}].type`, type, FILTERS)),
  ),
];

/** Builds the servers from each valid listener and the rules for its hosts. `routes` must be sorted oldest first. */
function serversOf(
  listeners: readonly CheckedListener[],
  routes: readonly Pick<Bound, 'attachments' | 'entries'>[],
): Plan['servers'] {
  const ports = new Map<number, { isSecure: boolean; hosts: Map<string, Entry[]> }>();
  for (const listener of listeners) {
    const { port, protocol, hostname = '' } = listener.source;
    if (listener.problems.length > 0) continue;
    const server = ports.get(port) ?? { isSecure: protocol === 'HTTPS', hosts: new Map<string, Entry[]>() };
    ports.set(port, server);
    const add = (host: string, entries: readonly Entry[]): void =>
      void server.hosts.set(host, [...(server.hosts.get(host) ?? []), ...entries]);
    add(hostname, []);
    for (const { attachments, entries } of routes)
      for (const one of attachments) if (one.listener === listener) for (const host of one.hosts) add(host, entries);
  }
  for (const { hosts } of ports.values()) for (const entries of hosts.values()) entries.sort(byPrecedence);
  return ports;
}

/** Sorts more specific matches first. Ties keep their order. Source: Gateway API v1.2, HTTPRouteRule.matches. */
function byPrecedence({ match: a }: Entry, { match: b }: Entry): number {
  const isExact = ({ path }: Match): number => Number(path?.type === 'Exact');
  const lengthOf = ({ path }: Match): number => (path?.value ?? '/').length;
  return (
    isExact(b) - isExact(a) ||
    lengthOf(b) - lengthOf(a) ||
    Number(b.method !== undefined) - Number(a.method !== undefined) ||
    (b.headers?.length ?? 0) - (a.headers?.length ?? 0) ||
    (b.queryParams?.length ?? 0) - (a.queryParams?.length ?? 0)
  );
}
