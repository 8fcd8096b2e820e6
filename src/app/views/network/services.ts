// Which Service the view is about, and the addresses that lead to Services.
import type { ObjectRecord } from '../../../protocol/index.ts';
import { nodeAddress } from '../../../read-cluster/nodes.ts';
import { isReady, splitObjectKey } from '../../../read-cluster/objects.ts';
import { selects, selectsLabels } from '../../../read-cluster/selectors.ts';
import { balancerAddress, endpointsOf, portsOf } from '../../../read-cluster/endpoints.ts';
import { entriesOf } from '../../kit/traffic/entries.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

const SYSTEM = /^services\/(kube-system|ingress-nginx|nginx-gateway)\/|^services\/default\/kubernetes$/;

export const balancerOf = (service: ObjectRecord | undefined): string | undefined =>
  balancerAddress(service?.object['status']);

export const hasDns = (world: World): boolean => world.object('services/kube-system/kube-dns') !== undefined;

/** The user's Services, and then the cluster's own. */
export function servicesOf(world: World): string[] {
  const all = world.byResource.keys('services').filter((key) => world.filter.shows(key) || SYSTEM.test(key));
  return [...all.filter((key) => !SYSTEM.test(key)), ...all.filter((key) => SYSTEM.test(key))];
}

export function serviceFor(world: World, key: string): string | undefined {
  const record = world.object(key);
  if (!record) return undefined;
  const { resource, object } = record;
  if (resource === 'services') return key;
  if (resource === 'ingresses' || resource === 'gateways')
    return entriesOf(world)
      .find((entry) => entry.key === key)
      ?.rules.find(({ service }) => world.object(service))?.service;
  if (resource === 'httproutes') {
    const { name, namespace = object.metadata.namespace } = object['spec']?.rules?.[0]?.backendRefs?.[0] ?? {};
    return [`services/${namespace}/${name}`].find((service) => world.object(service));
  }
  const labels = resource === 'pods' ? object.metadata.labels : object['spec']?.template?.metadata?.labels;
  return servicesOf(world).find((service) => {
    const { spec, metadata } = world.object(service)!.object;
    if (metadata.namespace !== object.metadata.namespace || !spec?.selector) return false;
    if (resource !== 'networkpolicies') return labels && selectsLabels(world.object(service), labels);
    return endpointsOf(world, service).some(({ pod }) => world.object(pod) && selects(record, world.object(pod)!));
  });
}

/** The Service of a subject, or else the one shown before, or last changed, or else preferably one without endpoints. */
export function subjectService({ world, subjects, changed }: Snapshot, before?: string): string | undefined {
  for (const key of subjects) {
    const service = serviceFor(world, key);
    if (service) return service;
  }
  if (before && world.object(before)) return before;
  const own = servicesOf(world).filter((key) => !SYSTEM.test(key));
  const last = changed.map((key) => serviceFor(world, key)).find(Boolean);
  return last ?? own.find((key) => !endpointsOf(world, key).some(({ ready }) => ready)) ?? own[0];
}

/** Where a client outside the cluster connects to a Service: its load balancer, a node port, or its cluster IP. */
export function outsideAddress(world: World, key: string): string | undefined {
  const service = world.object(key);
  const ports = portsOf(service);
  const { port, nodePort } = ports.find((one) => one.port === 80) ?? ports[0] ?? {};
  const clusterIP = service?.object['spec']?.clusterIP as string | undefined;
  if (!port || !clusterIP || clusterIP === 'None') return undefined;
  const balancer = balancerOf(service);
  const nodes = world.machinesByRole.keys('worker').flatMap((name) => world.object(`nodes/${name}`) ?? []);
  const node = nodeAddress(nodes.find(isReady));
  return (!balancer && nodePort && node ? `${node}:${nodePort}` : `${balancer ?? clusterIP}:${port}`).replace(
    /:80$/,
    '',
  );
}

export interface Suggestion {
  readonly address: string;
  /** What is at that address, such as `Service shop`. */
  readonly label: string;
}

/** The addresses that exist, for a client outside the cluster or in a pod of `namespace`. */
export function suggestionsFor(world: World, namespace: string | undefined): Suggestion[] {
  const routes = entriesOf(world).flatMap(({ key, kind, front, rules }) => {
    const door = namespace === undefined && kind !== 'LoadBalancer' && front && outsideAddress(world, front);
    const label = `${kind} ${splitObjectKey(key).name}`;
    return door ? rules.map(({ host, path }) => ({ address: (host?.replace('*', 'www') ?? door) + path, label })) : [];
  });
  const services = servicesOf(world)
    .filter((key) => !SYSTEM.test(key))
    .flatMap((key) => {
      const { name, namespace: own } = splitObjectKey(key);
      const label = `Service ${name}`;
      if (namespace === undefined) return [{ address: outsideAddress(world, key) ?? '', label }];
      const service = world.object(key)!;
      const host = hasDns(world)
        ? own === namespace
          ? name
          : `${name}.${own}`
        : String(service.object['spec']?.clusterIP);
      return host === 'None'
        ? []
        : portsOf(service).map(({ port }) => ({ address: port === 80 ? host : `${host}:${port}`, label }));
    });
  return [...new Map([...routes, ...services].map((one) => [one.address, one])).values()].filter(
    ({ address }) => address,
  );
}
