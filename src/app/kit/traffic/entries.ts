import { useCallback, useMemo } from 'react';
import type { ObjectRecord, TrafficStreamInspection } from '../../../protocol/index.ts';
import { useAppStore, type World } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { balancerAddress, endpointsOf } from '../../../read-cluster/endpoints.ts';

/** Sends the requests for a host and path to a Service. */
export interface Rule {
  readonly host?: string | undefined;
  readonly path: string;
  readonly exact: boolean;
  readonly service: string;
  readonly weight: number;
}

/** Where requests enter the cluster. A load balancer has the key of its Service. */
export interface Entry {
  readonly key: string;
  readonly kind: 'Ingress' | 'Gateway' | 'LoadBalancer';
  readonly address: string;
  /** The key of the Service that users connect to. For an Ingress or a Gateway, that is its controller's. */
  readonly front: string | undefined;
  /** Whether that Service has a load balancer. */
  readonly balanced: boolean;
  /** Whether it forwards requests. An Ingress or a Gateway needs a Ready controller pod, and a load balancer an address. */
  readonly works: boolean;
  readonly rules: readonly Rule[];
}

type Backend = { readonly service?: { readonly name: string } };
interface IngressRule {
  readonly host?: string;
  readonly http?: { readonly paths?: readonly { path?: string; pathType?: string; backend?: Backend }[] };
}
type Reference = { readonly name: string; readonly namespace?: string; readonly weight?: number };
interface RouteSpec {
  readonly parentRefs?: readonly Reference[];
  readonly hostnames?: readonly string[];
  readonly rules?: readonly {
    readonly matches?: readonly { readonly path?: { readonly type?: string; readonly value?: string } }[];
    readonly backendRefs?: readonly Reference[];
  }[];
}

function ingressRules({ object }: ObjectRecord): Rule[] {
  const { rules = [], defaultBackend } = (object['spec'] ?? {}) as { rules?: IngressRule[]; defaultBackend?: Backend };
  const all: IngressRule[] = [
    ...rules,
    ...(defaultBackend ? [{ http: { paths: [{ backend: defaultBackend }] } }] : []),
  ];
  return all.flatMap(({ host, http }) =>
    (http?.paths ?? []).map(({ path = '/', pathType, backend }) => {
      const service = `services/${object.metadata.namespace}/${backend?.service?.name}`;
      return { host, path, exact: pathType === 'Exact', service, weight: 1 };
    }),
  );
}

function gatewayRules(world: World, gateway: string): Rule[] {
  return world.byResource.keys('httproutes').flatMap((key) => {
    const { object } = world.object(key)!;
    const { parentRefs = [], hostnames = [undefined], rules = [] } = (object['spec'] ?? {}) as RouteSpec;
    const keyOf = (resource: string, { name, namespace = object.metadata.namespace }: Reference): string =>
      `${resource}/${namespace}/${name}`;
    if (!parentRefs.some((parent) => keyOf('gateways', parent) === gateway)) return [];
    return rules.flatMap(({ matches = [{}], backendRefs = [] }) =>
      hostnames.flatMap((host) =>
        matches.flatMap(({ path: { type, value: path = '/' } = {} }) =>
          backendRefs.map((to) => ({
            host,
            path,
            exact: type === 'Exact',
            service: keyOf('services', to),
            weight: to.weight ?? 1,
          })),
        ),
      ),
    );
  });
}

/** Ingresses, Gateways and load balancers. A controller's load balancer is shown as part of its Ingress or Gateway. */
export function entriesOf(world: World): Entry[] {
  const services = world.byResource.keys('services');
  const isBalanced = (key = ''): boolean => world.object(key)?.object['spec']?.type === 'LoadBalancer';
  const entry = (key: string, kind: Entry['kind'], front: string | undefined, rules: readonly Rule[]): Entry => {
    const { status } = world.object(key)!.object;
    // A controller copies its load balancer's address into the status, but only after a while.
    const [balancer] = [status, world.object(front ?? '')?.object['status']].flatMap(
      (one) => balancerAddress(one) ?? [],
    );
    const address = String(balancer ?? status?.addresses?.[0]?.value ?? '');
    const works = kind === 'LoadBalancer' ? address !== '' : endpointsOf(world, front ?? '').some(({ ready }) => ready);
    // Without a cloud, a LoadBalancer Service gets none, and an Ingress has the address of its controller's node.
    const balanced = world.object(front ?? '')?.object['status']?.loadBalancer?.ingress?.[0] !== undefined;
    return { key, kind, address, front, balanced, works, rules };
  };
  const controller = (key: string, name: string): string | undefined => {
    const { ingressClassName = 'nginx', gatewayClassName = ingressClassName } = world.object(key)!.object['spec'] ?? {};
    const isServed =
      gatewayClassName === 'nginx' ||
      world.object(`ingressclasses/${ingressClassName}`)?.object['spec']?.controller === 'k8s.io/ingress-nginx';
    return isServed ? services.find((service) => service.endsWith(`/${name}`)) : undefined;
  };
  const routers = [
    ...world.byResource
      .keys('ingresses')
      .map((key) =>
        entry(key, 'Ingress', controller(key, 'ingress-nginx-controller'), ingressRules(world.object(key)!)),
      ),
    ...world.byResource
      .keys('gateways')
      .map((key) => entry(key, 'Gateway', controller(key, 'nginx-gateway'), gatewayRules(world, key))),
  ];
  const balancers = services
    .filter((key) => isBalanced(key) && !routers.some(({ front }) => front === key))
    .map((key) => entry(key, 'LoadBalancer', key, [{ path: '/', exact: false, service: key, weight: 1 }]));
  return [...routers, ...balancers];
}

/** The rules that a request to the Service `front` matches best: by host, and then by the longest path. */
export function routeOf(entries: readonly Entry[], front: string, host: string | undefined, url = '/') {
  const path = url.split('?')[0]!;
  const fitsHost = (rule: Rule): boolean =>
    rule.host === undefined || rule.host === host || rule.host === host?.replace(/^[^.]+/, '*');
  const fitsPath = (rule: Rule): boolean =>
    rule.exact ? rule.path === path : `${path}/`.startsWith(rule.path.replace(/\/?$/, '/'));
  const score = (rule: Rule): number => (rule.host ? 10_000 : 0) + 2 * rule.path.length + Number(rule.exact);
  const fitting = entries
    .filter((entry) => entry.front === front)
    .flatMap(({ key, rules }) =>
      rules
        .filter((rule) => rule.weight > 0 && fitsHost(rule) && fitsPath(rule))
        .map((rule) => ({ entry: key, ...rule })),
    );
  const best = Math.max(...fitting.map(score));
  return fitting.filter((rule) => score(rule) === best);
}

/** The rules that a stream of requests really follows. There are none if it goes straight to its Service. */
export function rulesFor(
  entries: readonly Entry[],
  { service, host, path, via = 'LoadBalancer' }: Pick<TrafficStreamInspection, 'service' | 'host' | 'path' | 'via'>,
): ReturnType<typeof routeOf> {
  const used = entries.filter(({ kind, works }) => works && (kind !== 'LoadBalancer' || via === kind));
  return routeOf(used, `services/${service}`, host, path);
}

/** The entries at the moment that is shown. The same array is returned until one of them changes. */
export function useEntries(): readonly Entry[] {
  const { world, playback } = useAppStore();
  const read = useCallback(
    () => JSON.stringify(entriesOf(world).filter(({ key }) => world.filter.shows(key))),
    [world],
  );
  const json = useThrottled(playback, read, 200);
  return useMemo(() => JSON.parse(json) as Entry[], [json]);
}
