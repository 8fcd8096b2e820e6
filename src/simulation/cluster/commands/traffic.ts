import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { TrafficCommand } from '../../../protocol/commands/commands.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { TrafficOrder } from '../../outside/traffic/program.ts';
import type { TrafficTarget } from '../../outside/traffic/stream.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { FaultRefused } from './faults.ts';

/** The Service of a command as `namespace/name`. */
export const serviceOf = ({ service }: TrafficCommand): string =>
  service.includes('/') ? service : `default/${service}`;

/** Prepares a change to the users' requests. They keep the Service's current addresses until it is created again. */
export function planTraffic(cluster: ClusterControl, command: TrafficCommand): () => void {
  const users = cluster.assembly.actors.get('users/traffic')!;
  const order = orderOf(cluster, command);
  const take = users.services.get('traffic');
  if (!take) throw new FaultRefused('service: there are no users yet');
  return () =>
    void users.spawn(
      take(order, { from: users, span: cluster.engine.span, kind: 'packet', cancelled: false } as never),
    );
}

function orderOf(cluster: ClusterControl, command: TrafficCommand): TrafficOrder {
  const service = serviceOf(command);
  const { requestsPerSecond, host } = command;
  // Stopping the requests must work even if the Service has been deleted.
  if (requestsPerSecond === 0) return { service, port: command.port, host, requestsPerSecond };
  return { ...targetOf(cluster, command), requestsPerSecond };
}

const findService = (cluster: ClusterControl, command: TrafficCommand): Typed<Service> | undefined =>
  cluster.object(`services/${serviceOf(command)}`) as Typed<Service> | undefined;

/** Throws FaultRefused if the Service doesn't exist, is headless or lacks the port. */
function targetOf(cluster: ClusterControl, command: TrafficCommand): TrafficTarget {
  const service = serviceOf(command);
  const { path = '/', host } = command;
  const { metadata, spec, status } = findService(cluster, command) ?? {};
  if (!spec) throw new FaultRefused(`service: there is no Service "${service}"`);
  if (!spec.clusterIP || spec.clusterIP === 'None')
    throw new FaultRefused(
      `service: "${service}" has no address of its own: users outside of the cluster cannot reach it`,
    );
  const port =
    command.port === undefined ? spec.ports?.[0] : spec.ports?.find((candidate) => candidate.port === command.port);
  if (!port)
    throw new FaultRefused(
      `port: "${service}" has no port ${command.port ?? ''}; it has ${spec.ports?.map((one) => one.port).join(', ') || 'none'}`,
    );
  const { clusterIP, externalTrafficPolicy } = spec;
  const nodePort = port.nodePort ?? 0;
  const localOnly = nodePort > 0 && externalTrafficPolicy === 'Local';
  const balancer = cluster.assembly.provider && status?.loadBalancer?.ingress?.[0]?.ip;
  const withPort: TrafficCommand = { ...command, port: port.port };
  return {
    service,
    port: port.port,
    clusterIP,
    ...(balancer ? { balancer } : {}),
    nodePort,
    localOnly,
    path,
    host,
    recreated: () => recreatedTarget(cluster, withPort, metadata?.uid),
  };
}

function recreatedTarget(
  cluster: ClusterControl,
  command: TrafficCommand,
  uid: string | undefined,
): TrafficTarget | undefined {
  const current = findService(cluster, command);
  if (!current || current.metadata.uid === uid) return undefined;
  try {
    return targetOf(cluster, command);
  } catch (error) {
    if (error instanceof FaultRefused) return undefined;
    throw error;
  }
}
