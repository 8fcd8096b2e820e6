// Chooses what an item of the Build panel applies to, so that the result works.
import { type ContainerReading, type ObjectRecord } from '../../../protocol/index.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { templateOwnerOf } from '../../../read-cluster/owners.ts';
import { matches, selectsLabels } from '../../../read-cluster/selectors.ts';
import { autoscalersOf } from '../../../read-cluster/workloads.ts';
import { replicasOf } from '../../kit/changes/autoscale.ts';
import { rateTo } from '../../kit/changes/load.ts';
import { ownKeys } from '../../kit/changes/targets.ts';
import { currentNamespace, store, type Target } from '../../state/index.ts';

/** Lists object names in the current namespace, where the Build panel creates objects. */
export function names(resource: string): readonly string[] {
  const prefix = `${resource}/${currentNamespace()}/`;
  return store()
    .world.byResource.keys(resource)
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length))
    .toSorted();
}

export const specOf = (resource: string, name: string | undefined): ObjectRecord['object']['spec'] =>
  store().world.object(`${resource}/${currentNamespace()}/${name}`)?.object['spec'];

/** The requests per second that users send to a Service. */
export const rateOf = (service: string): number => rateTo(`services/${currentNamespace()}/${service}`);

const labelsOf = (deployment: string): Readonly<Record<string, string>> =>
  specOf('deployments', deployment)?.template.metadata?.labels ?? {};

/** The port that a Deployment's pods declare, or else one that they listen on. */
export function portOf(deployment: string): number {
  const { world } = store();
  const [{ name, ports }] = specOf('deployments', deployment).template.spec.containers;
  const reading = names('pods')
    .filter((pod) => pod.startsWith(`${deployment}-`))
    .map((pod) => world.get('readings', `pods/${currentNamespace()}/${pod}/${name}`) as ContainerReading | undefined)
    .find((one) => one?.ports.length);
  return ports?.[0]?.containerPort ?? reading?.ports[0] ?? 80;
}

/** The Services that select a Deployment's pods. */
export const servicesOf = (deployment: string): readonly string[] =>
  names('services').filter((service) =>
    selectsLabels(store().world.object(`services/${currentNamespace()}/${service}`), labelsOf(deployment)),
  );

/** The usual ports of DNS, MySQL, PostgreSQL, RabbitMQ, Redis, Kafka, memcached and MongoDB, which don't speak HTTP. */
const NOT_HTTP = new Set([53, 3306, 5432, 5672, 6379, 9092, 11_211, 27_017]);

export const servesHttp = (deployment: string): boolean => !NOT_HTTP.has(portOf(deployment));

/** Whether a NetworkPolicy selects the pods of a Deployment. */
const isFenced = (deployment: string): boolean =>
  names('networkpolicies').some((policy) =>
    matches(specOf('networkpolicies', policy).podSelector ?? {}, labelsOf(deployment)),
  );

const specAt = (key: string): ObjectRecord['object']['spec'] => store().world.object(key)?.object['spec'];
const hasAddress = (service: string): boolean => (specAt(service).clusterIP ?? 'None') !== 'None';

function isWeb(service: string): boolean {
  const { ports: [{ port = 0, targetPort = port } = {}] = [] } = specAt(service);
  return hasAddress(service) && !NOT_HTTP.has(targetPort) && !NOT_HTTP.has(port);
}

/** The Services that can answer HTTP requests. Those behind a NetworkPolicy count only if there are no others. */
export function webServices(): readonly string[] {
  const fenced = names('deployments').filter(isFenced).flatMap(servicesOf);
  const all = names('services').filter(
    (name) => name !== 'kubernetes' && isWeb(`services/${currentNamespace()}/${name}`),
  );
  const open = all.filter((name) => !fenced.includes(name));
  return open.length > 0 ? open : all;
}

/** The keys of the Services with an address that are this object, or that select this pod or this workload's pods. */
export function servicesAt(key = ''): readonly string[] {
  const { world } = store();
  const { resource, namespace } = splitObjectKey(key);
  const labels = (resource === 'pods' ? world.object(key)?.object : specAt(key)?.template)?.metadata?.labels ?? {};
  const isMeant = (service: string): boolean => service === key || selectsLabels(world.object(service), labels);
  return world.byResource
    .keys('services')
    .filter((one) => splitObjectKey(one).namespace === namespace && hasAddress(one) && isMeant(one))
    .toSorted();
}

/** The target's Service, or else a web Service in any namespace. One without traffic comes first. */
export function serviceToLoad(at?: Target): string | undefined {
  const here = `services/${currentNamespace()}/`;
  const isInternal = (key: string): number => Number(specAt(key).type === 'ClusterIP');
  const elsewhere = ownKeys('services').filter((key) => !key.startsWith(here) && isWeb(key));
  const web = [...webServices().map((name) => here + name), ...elsewhere.sort((a, b) => isInternal(a) - isInternal(b))];
  return servicesAt(at?.key)[0] ?? web.find((key) => rateTo(key) === 0) ?? web[0];
}

/** Of the workloads without an autoscaler: the target or its owner, or else the Deployment that users need most. */
export function workloadToAutoscale(at?: Target): string | undefined {
  const isFree = (key: string): boolean => replicasOf(key) > 0 && autoscalersOf(store().world, key).length === 0;
  const record = at && store().world.object(at.key);
  const target = (record && templateOwnerOf(store().world, record))?.key ?? at?.key ?? '';
  if (/^(deployments|statefulsets)\//.test(target)) return isFree(target) ? target : undefined;
  const free = ownKeys('deployments').filter(isFree);
  const behind = (holds: (service: string) => boolean): string | undefined =>
    free.find((key) => servicesAt(key).some(holds));
  return behind((service) => rateTo(service) > 0) ?? behind(isWeb) ?? free[0];
}
