// Chooses what an item of the Build panel applies to, so that the result works.
import { inspectionOf, type ContainerReading, type ObjectRecord } from '../../../protocol/index.ts';
import { currentNamespace, matches, store } from '../../state/index.ts';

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
export function rateOf(service: string): number {
  const { streams = [] } = inspectionOf(store().world.get('actors', 'users/traffic'), 'traffic') ?? {};
  return streams.find((stream) => stream.service === `${currentNamespace()}/${service}`)?.requestsPerSecond ?? 0;
}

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
  names('services').filter((service) => {
    const matchLabels = specOf('services', service).selector;
    return matchLabels !== undefined && matches({ matchLabels }, labelsOf(deployment));
  });

/** The usual ports of DNS, MySQL, PostgreSQL, RabbitMQ, Redis, Kafka, memcached and MongoDB, which don't speak HTTP. */
const NOT_HTTP = new Set([53, 3306, 5432, 5672, 6379, 9092, 11_211, 27_017]);

export const servesHttp = (deployment: string): boolean => !NOT_HTTP.has(portOf(deployment));

/** Whether a NetworkPolicy selects the pods of a Deployment. */
const isFenced = (deployment: string): boolean =>
  names('networkpolicies').some((policy) =>
    matches(specOf('networkpolicies', policy).podSelector ?? {}, labelsOf(deployment)),
  );

/** The Services that can answer HTTP requests. Those behind a NetworkPolicy count only if there are no others. */
export function webServices(): readonly string[] {
  const fenced = names('deployments').filter(isFenced).flatMap(servicesOf);
  const all = names('services').filter((name) => {
    const { clusterIP = 'None', ports: [{ port = 0, targetPort = port } = {}] = [] } = specOf('services', name);
    return name !== 'kubernetes' && clusterIP !== 'None' && !NOT_HTTP.has(targetPort);
  });
  const open = all.filter((name) => !fenced.includes(name));
  return open.length > 0 ? open : all;
}
