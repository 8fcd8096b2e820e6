import type { ServicePort } from '../service-ports.ts';
import type { ListedServer } from './virtual-servers.ts';

const heads = [
  'IP Virtual Server version 1.2.1 (size=4096)',
  'Prot LocalAddress:Port Scheduler Flags',
  '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn',
];

/** `ipvsadm -Ln`. */
export function ipvsadmText(list: readonly ListedServer[], scheduler: string): string {
  const lines = list.flatMap(({ ip, port, protocol, persistentSeconds, servers }) => [
    `${protocol.toUpperCase()}  ${ip}:${port} ${scheduler}${persistentSeconds > 0 ? ` persistent ${persistentSeconds}` : ''}`,
    ...servers.map(
      ({ name, weight, inactive }) =>
        `  -> ${name.padEnd(28)} ${'Masq'.padEnd(7)} ${String(weight).padEnd(6)} ${'0'.padEnd(10)} ${inactive}`,
    ),
  ]);
  return [...heads, ...lines].join('\n');
}

interface IpSet {
  readonly name: string;
  readonly type: string;
  readonly members: readonly string[];
}

/**
 * Returns the ipsets that the remaining iptables rules match on, including empty ones. Source: kubernetes v1.32
 * pkg/proxy/ipvs/proxier.go, ipsetInfo.
 */
function setsOf(ports: readonly ServicePort[]): IpSet[] {
  const ipPort = ({ clusterIP, protocol, port }: ServicePort): string => `${clusterIP},${protocol}:${port}`;
  const nodePorts = (protocol: string, local: boolean): string[] =>
    ports
      .filter((port) => port.nodePort > 0 && port.protocol === protocol && (!local || port.externalPolicy === 'Local'))
      .map(({ nodePort }) => String(nodePort));
  const hairpins = ports.flatMap(({ protocol, local }) =>
    local.map(({ ip, port }) => `${ip},${protocol}:${port},${ip}`),
  );
  return [
    { name: 'KUBE-LOOP-BACK', type: 'hash:ip,port,ip', members: [...new Set(hairpins)] },
    { name: 'KUBE-CLUSTER-IP', type: 'hash:ip,port', members: ports.map(ipPort) },
    { name: 'KUBE-IPVS-IPS', type: 'hash:ip', members: [...new Set(ports.map(({ clusterIP }) => clusterIP))] },
    ...(['tcp', 'udp'] as const).flatMap((protocol) => [
      { name: `KUBE-NODE-PORT-${protocol.toUpperCase()}`, type: 'bitmap:port', members: nodePorts(protocol, false) },
      {
        name: `KUBE-NODE-PORT-LOCAL-${protocol.toUpperCase()}`,
        type: 'bitmap:port',
        members: nodePorts(protocol, true),
      },
    ]),
  ];
}

/** Formats `ipset list`, without the kernel's memory and hash details. */
export const ipsetText = (ports: readonly ServicePort[]): string =>
  setsOf(ports)
    .map(({ name, type, members }) =>
      [`Name: ${name}`, `Type: ${type}`, `Number of entries: ${members.length}`, 'Members:', ...members].join('\n'),
    )
    .join('\n\n');

/** Formats the dummy interface that holds the cluster IPs, which makes the kernel treat their packets as local. */
export const dummyText = (ports: readonly ServicePort[]): string =>
  [
    'kube-ipvs0: <BROADCAST,NOARP> mtu 1500 qdisc noop state DOWN group default',
    ...[...new Set(ports.map(({ clusterIP }) => clusterIP))].flatMap((ip) => [
      `    inet ${ip}/32 scope global kube-ipvs0`,
      '       valid_lft forever preferred_lft forever',
    ]),
  ].join('\n');
