import { type Address, externalEndpoints, internalEndpoints, type ServicePort } from '../service-ports.ts';
import { endpointName, portChain } from './names.ts';
import type { NftObject } from './objects.ts';

/** A Service port's elements in the shared sets and maps, and its own chains. */
interface PortObjects {
  readonly clusterIP: string;
  readonly serviceIPs: readonly string[];
  readonly nodePorts: readonly string[];
  readonly noEndpointServices: readonly string[];
  readonly noEndpointNodePorts: readonly string[];
  readonly own: readonly NftObject[];
}

/** The rules of one port of a Service. Source: kubernetes v1.32 pkg/proxy/nftables/proxier.go, syncProxyRules. */
export function objectsOf(port: ServicePort, clusterCidr: string): PortObjects {
  const { clusterIP, protocol, portName, nodePort, endpoints } = port;
  const service = `${clusterIP} . ${protocol} . ${port.port}`;
  const isServed = internalEndpoints(port).length > 0;
  const verdict = endpoints.length > 0 ? 'drop' : 'goto reject-chain';
  return {
    clusterIP,
    serviceIPs: isServed
      ? [`${service} : goto ${portChain(port.internalPolicy === 'Local' ? 'local' : 'service', port)}`]
      : [],
    noEndpointServices: isServed ? [] : [`${service} comment "${portName}" : ${verdict}`],
    nodePorts:
      nodePort > 0 && endpoints.length > 0 ? [`${protocol} . ${nodePort} : goto ${portChain('external', port)}`] : [],
    noEndpointNodePorts:
      nodePort > 0 && externalEndpoints(port).length === 0
        ? [`${protocol} . ${nodePort} comment "${portName}" : ${verdict}`]
        : [],
    own: endpoints.length > 0 ? chainsOf(port, clusterCidr) : [],
  };
}

const chain = (name: string, lines: readonly string[]): NftObject => ({ kind: 'chain', name, lines });

function chainsOf(port: ServicePort, clusterCidr: string): NftObject[] {
  const { clusterIP, protocol, nodePort, endpoints, local, internalPolicy, externalPolicy, sessionAffinitySeconds } =
    port;
  const masquerade = `ip daddr ${clusterIP} ${protocol} dport ${port.port} ip saddr != ${clusterCidr} jump mark-for-masquerade`;
  const usesCluster = internalPolicy === 'Cluster' || nodePort > 0;
  const usesLocal = local.length > 0 && (internalPolicy === 'Local' || (nodePort > 0 && externalPolicy === 'Local'));
  const reached = usesCluster
    ? [...endpoints, ...(usesLocal ? local.filter(({ ip }) => !endpoints.some((one) => one.ip === ip)) : [])]
    : local;
  const affinity = (endpoint: Address): NftObject => ({
    kind: 'set',
    name: endpointName('affinity', port, endpoint),
    lines: ['type ipv4_addr', 'size 65535', 'flags dynamic,timeout', `timeout ${timeText(sessionAffinitySeconds)}`],
  });
  return [
    ...(sessionAffinitySeconds > 0 ? reached.map(affinity) : []),
    ...(usesCluster
      ? [
          chain(portChain('service', port), [
            ...(internalPolicy === 'Cluster' ? [masquerade] : []),
            ...balance(port, endpoints),
          ]),
        ]
      : []),
    ...(usesLocal
      ? [
          chain(portChain('local', port), [
            ...(internalPolicy === 'Local' ? [masquerade] : []),
            ...balance(port, local),
          ]),
        ]
      : []),
    ...(nodePort > 0 ? [chain(portChain('external', port), external(port, clusterCidr))] : []),
    ...reached.map((endpoint) => chain(endpointName('endpoint', port, endpoint), deliver(port, endpoint))),
  ];
}

function balance(port: ServicePort, endpoints: readonly Address[]): string[] {
  const known = endpoints.map(
    (endpoint) =>
      `ip saddr @${endpointName('affinity', port, endpoint)} goto ${endpointName('endpoint', port, endpoint)}`,
  );
  const choices = endpoints.map((endpoint, i) => `${i} : goto ${endpointName('endpoint', port, endpoint)}`);
  return [
    ...(port.sessionAffinitySeconds > 0 ? known : []),
    `numgen random mod ${endpoints.length} vmap { ${choices.join(', ')} }`,
  ];
}

function external(port: ServicePort, clusterCidr: string): string[] {
  const all = `goto ${portChain('service', port)}`;
  if (port.externalPolicy === 'Cluster') return ['jump mark-for-masquerade', all];
  return [
    `ip saddr ${clusterCidr} ${all} comment "short-circuit pod traffic"`,
    'fib saddr type local jump mark-for-masquerade comment "masquerade local traffic"',
    `fib saddr type local ${all} comment "short-circuit local traffic"`,
    ...(port.local.length > 0 ? [`goto ${portChain('local', port)}`] : []),
  ];
}

function deliver(port: ServicePort, endpoint: Address): string[] {
  const { ip, port: target } = endpoint;
  const remember =
    port.sessionAffinitySeconds > 0 ? [`update @${endpointName('affinity', port, endpoint)} { ip saddr }`] : [];
  return [
    `ip saddr ${ip} jump mark-for-masquerade`,
    ...remember,
    `meta l4proto ${port.protocol} dnat to ${ip}:${target}`,
  ];
}

/** Formats a duration as nft prints it, such as `3h` or `1m30s`. */
function timeText(seconds: number): string {
  const parts = [
    [Math.floor(seconds / 86_400), 'd'],
    [Math.floor(seconds / 3_600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'm'],
    [seconds % 60, 's'],
  ] as const;
  return parts
    .filter(([count]) => count > 0)
    .map(([count, unit]) => `${count}${unit}`)
    .join('');
}
