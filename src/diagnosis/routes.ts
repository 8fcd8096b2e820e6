// The backends of Ingresses and HTTPRoutes, in one form.
import type { IngressBackend, IngressSpec } from 'kubernetes-types/networking/v1.d.ts';
import { memoized } from '../protocol/collections.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import { type Cluster, type Stream, SYSTEM_NAMESPACE } from './cluster.ts';

export interface Route {
  readonly object: KubeObject;
  readonly hosts: readonly string[];
  /** Empty for a default backend. */
  readonly paths: readonly string[];
  /** The path to the map that names the Service. */
  readonly field: string;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly port: number | string | undefined;
  readonly service: KubeObject | undefined;
}

interface RouteRule {
  readonly matches?: readonly { readonly path?: { readonly value?: string } }[];
  readonly backendRefs?: readonly {
    readonly kind?: string;
    readonly name: string;
    readonly namespace?: string;
    readonly port?: number;
  }[];
}

/** A custom resource's fields can have any type. */
export const listOf = <T>(value: readonly T[] | undefined): T[] => (Array.isArray(value) ? value.filter(Boolean) : []);

function ofIngress(object: KubeObject): Omit<Route, 'service'>[] {
  const { rules = [], defaultBackend }: IngressSpec = object.spec ?? {};
  const route = ({ service }: IngressBackend = {}, field: string, host = '*', ...paths: string[]) => {
    const port = service?.port?.name ?? service?.port?.number;
    // With that port, the AWS Load Balancer Controller reads the backend from an annotation.
    if (!service || port === 'use-annotation') return [];
    return [
      {
        object,
        hosts: [host],
        paths,
        field: `${field}.service`,
        namespace: object.metadata.namespace,
        name: service.name,
        port,
      },
    ];
  };
  return [
    ...rules.flatMap(({ host, http }, i) =>
      (http?.paths ?? []).flatMap(({ backend, path = '/' }, j) =>
        route(backend, `spec.rules.${i}.http.paths.${j}.backend`, host, path),
      ),
    ),
    ...route(defaultBackend, 'spec.defaultBackend'),
  ];
}

const ofHttpRoute = (object: KubeObject): Omit<Route, 'service'>[] =>
  listOf<RouteRule>(object.spec?.rules).flatMap(({ matches = [{}], backendRefs }, i) =>
    listOf(backendRefs).flatMap(({ kind = 'Service', name, namespace = object.metadata.namespace, port }, j) => {
      const hosts = listOf<unknown>(object.spec.hostnames ?? ['*']).map(String);
      const paths = listOf(matches).map(({ path }) => String(path?.value ?? '/'));
      return kind === 'Service'
        ? { object, hosts, paths, field: `spec.rules.${i}.backendRefs.${j}`, namespace, name: String(name), port }
        : [];
    }),
  );

export const routesIn = memoized((cluster: Cluster): Route[] =>
  [...cluster.own('Ingress').flatMap(ofIngress), ...cluster.own('HTTPRoute').flatMap(ofHttpRoute)].map((route) => ({
    ...route,
    service: cluster.get('Service', route.namespace, route.name),
  })),
);

export const matchesHost = (pattern: string, host: string): boolean =>
  pattern.startsWith('*') ? host.endsWith(pattern.slice(1)) : pattern === host;

/** The routes with the longest path that a stream matches. There are none if it goes straight to a Service. */
export function routesOf(cluster: Cluster, { service, host = '', path = '/' }: Stream): Route[] {
  if (!SYSTEM_NAMESPACE.test(service.split('/')[0])) return [];
  const lengthOf = ({ paths }: Route): number =>
    Math.max(
      paths.length > 0 ? -1 : 0,
      ...paths
        .map((one) => one.replace(/(\.[*+]|[(*?[$]).*/, ''))
        .map((one) => (path.startsWith(one) ? one.length : -1)),
    );
  const routes = routesIn(cluster).filter(({ hosts }) => hosts.some((one) => matchesHost(one, host)));
  const longest = Math.max(0, ...routes.map(lengthOf));
  return routes.filter((one) => lengthOf(one) === longest);
}

/** The Services that a stream goes to, directly or through a route, each with its port. */
export function targetsOf(cluster: Cluster, stream: Stream): Pick<Route, 'service' | 'port'>[] {
  const [namespace, name] = stream.service.split('/');
  return [{ service: cluster.get('Service', namespace, name), port: stream.port }, ...routesOf(cluster, stream)];
}
