import { isServiceIp } from '../../../protocol/index.ts';
import type { PacketAnswer, ProgramIo } from '../../contracts/programs.ts';
import { isNetworkFailure, type Machine, type Process } from '../../engine/index.ts';
import {
  followed,
  GATEWAY,
  hostAddress,
  type Kernel,
  kernelOf,
  methodOf,
  type Packet,
  runningKernel,
} from '../../linux/index.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { minikubeOf } from '../minikube/lifecycle.ts';
import { tunnelDestination } from '../minikube/services.ts';
import { throttle } from '../policies/student-throttle.ts';

type Reply = PacketAnswer | { readonly outcome: 'timeout' };

/**
 * The network of the terminal's programs. They can reach the cluster's machines, the Internet, and cluster IPs through
 * a route to the nodes like that of `minikube tunnel`.
 */
export function usersNetwork(cluster: ClusterControl, student?: string) {
  const { kubectl, visits, hosts } = cluster.assembly;
  const names = (): string =>
    [...hosts.values()]
      .filter(({ role }) => role !== 'outside')
      .map(({ machine }) => `${hostAddress(machine.name)} ${machine.name}`)
      .join('\n');
  const request: ProgramIo['request'] = function* (ip, port, protocol, path, timeoutUs, secure, headers) {
    if (student) yield* throttle(kubectl.engine, student, 'request');
    const kernel = kernelOf(kubectl.engine, kubectl.machine);
    const isLocal = ip.startsWith('127.') && kernel.host.daemons.has(port);
    const asked = { ip, port };
    const tunneled = student ? undefined : tunnelDestination(cluster, asked);
    const to = isLocal ? asked : (tunneled ?? minikubeOf(cluster)?.loadBalancers.destination(asked) ?? asked);
    const packet = { ...to, protocol, path, ...(secure ? { secure } : {}), ...headers, trail: { hops: [] } };
    const gate = isServiceIp(to.ip) ? visits.gates.find((machine) => runningKernel(machine)) : undefined;
    const sending = gate ? tunnel(kernel, gate, packet, timeoutUs) : kernel.routing.send('', packet, '', timeoutUs);
    return (yield* followed(kubectl.engine, { by: 'terminal', user: student }, packet, sending)) as Reply;
  };
  return {
    actor: kubectl,
    request,
    hosts: names,
    nameServer: GATEWAY,
    hasLocalhostDomain: true,
  };
}

/** The network of programs that run on one of the cluster's machines. */
export function machineNetwork(machine: Machine, users: ReturnType<typeof usersNetwork>) {
  const { engine } = users.actor;
  const request: ProgramIo['request'] = function* (ip, port, protocol, path, timeoutUs, secure, headers) {
    const { routing, actor } = kernelOf(engine, machine);
    const packet = { ip, port, protocol, path, ...(secure ? { secure } : {}), ...headers, trail: { hops: [] } };
    const sending = routing.send('', packet, '', timeoutUs);
    return (yield* followed(actor.engine, { by: `nodes/${machine.name}` }, packet, sending)) as Reply;
  };
  return { ...users, request };
}

/** Sends a packet to a cluster IP through a node, whose kube-proxy rules forward it. */
function* tunnel({ actor, host }: Kernel, gate: Machine, packet: Packet, timeoutUs: number): Process<Reply> {
  const sent = { ...packet, source: host.address, forwarded: true };
  const to = runningKernel(gate)!.actor;
  const reply = yield* actor.engine.network.call<Reply>(actor, to, 'packet', methodOf(sent), sent, {
    kind: 'packet',
    about: '',
    timeoutUs,
  });
  return isNetworkFailure(reply) ? { outcome: 'timeout' } : reply;
}
