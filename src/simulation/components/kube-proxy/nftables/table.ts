import type { ProxyNode, ServicePort } from '../service-ports.ts';
import type { NftObject } from './objects.ts';
import { objectsOf } from './port-objects.ts';

const verdicts = 'type ipv4_addr . inet_proto . inet_service : verdict';
const nodePortVerdicts = 'type inet_proto . inet_service : verdict';

/** The sets and maps that ports have elements in. */
function shared(ports: readonly ServicePort[], { clusterCidr, nodeIP }: ProxyNode): NftObject[] {
  const all = ports.map((port) => objectsOf(port, clusterCidr));
  const named = (
    kind: 'set' | 'map',
    name: string,
    type: string,
    says: string,
    elements: readonly string[],
  ): NftObject => ({ kind, name, lines: [type, `comment "${says}"`], elements });
  return [
    named('set', 'cluster-ips', 'type ipv4_addr', 'Active ClusterIPs', [
      ...new Set(all.map(({ clusterIP }) => clusterIP)),
    ]),
    named('set', 'nodeport-ips', 'type ipv4_addr', 'IPs that accept NodePort traffic', [nodeIP]),
    named(
      'map',
      'no-endpoint-services',
      verdicts,
      'vmap to drop or reject packets to services with no endpoints',
      all.flatMap(({ noEndpointServices }) => noEndpointServices),
    ),
    named(
      'map',
      'no-endpoint-nodeports',
      nodePortVerdicts,
      'vmap to drop or reject packets to service nodeports with no endpoints',
      all.flatMap(({ noEndpointNodePorts }) => noEndpointNodePorts),
    ),
    named('map', 'firewall-ips', verdicts, 'destinations that are subject to LoadBalancerSourceRanges', []),
    named(
      'map',
      'service-ips',
      verdicts,
      'ClusterIP, ExternalIP and LoadBalancer IP traffic',
      all.flatMap(({ serviceIPs }) => serviceIPs),
    ),
    named(
      'map',
      'service-nodeports',
      nodePortVerdicts,
      'NodePort traffic',
      all.flatMap(({ nodePorts }) => nodePorts),
    ),
  ];
}

const isNew = (...chains: readonly string[]): string[] => chains.map((name) => `ct state new jump ${name}`);
const base = (name: string, type: string, hook: string, priority: string, ...rules: readonly string[]): NftObject => ({
  kind: 'chain',
  name,
  lines: [`type ${type} hook ${hook} priority ${priority}; policy accept;`, ...rules],
});
const plain = (name: string, ...lines: readonly string[]): NftObject => ({ kind: 'chain', name, lines });

/**
 * The base chains and the chains that all packets traverse. Source: kubernetes v1.32 pkg/proxy/nftables/proxier.go,
 * setupNFTables.
 */
const common = (): NftObject[] => [
  base('filter-prerouting', 'filter', 'prerouting', 'dstnat - 10', ...isNew('firewall-check')),
  base('filter-input', 'filter', 'input', '-110', ...isNew('nodeport-endpoints-check', 'service-endpoints-check')),
  base('filter-forward', 'filter', 'forward', '-110', ...isNew('service-endpoints-check', 'cluster-ips-check')),
  base('filter-output', 'filter', 'output', '-110', ...isNew('service-endpoints-check', 'firewall-check')),
  base('filter-output-post-dnat', 'filter', 'output', '-90', ...isNew('cluster-ips-check')),
  base('nat-prerouting', 'nat', 'prerouting', 'dstnat', 'jump services'),
  base('nat-output', 'nat', 'output', '-100', 'jump services'),
  base('nat-postrouting', 'nat', 'postrouting', 'srcnat', 'jump masquerading'),
  plain('nodeport-endpoints-check', 'ip daddr @nodeport-ips meta l4proto . th dport vmap @no-endpoint-nodeports'),
  plain('service-endpoints-check', 'ip daddr . meta l4proto . th dport vmap @no-endpoint-services'),
  plain('firewall-check', 'ip daddr . meta l4proto . th dport vmap @firewall-ips'),
  plain(
    'services',
    'ip daddr . meta l4proto . th dport vmap @service-ips',
    'ip daddr @nodeport-ips meta l4proto . th dport vmap @service-nodeports',
  ),
  plain(
    'masquerading',
    'meta mark & 0x00004000 == 0x00000000 return',
    'meta mark set meta mark ^ 0x00004000',
    'masquerade fully-random',
  ),
  plain('cluster-ips-check', 'ip daddr @cluster-ips reject comment "Reject traffic to invalid ports of ClusterIPs"'),
  plain('mark-for-masquerade', 'meta mark set meta mark | 0x00004000'),
  plain('reject-chain', 'comment "helper for @no-endpoint-services / @no-endpoint-nodeports"', 'reject'),
];

const own = (ports: readonly ServicePort[], place: ProxyNode): NftObject[] =>
  ports.flatMap((port) => objectsOf(port, place.clusterCidr).own);

/** Everything in the table `kube-proxy`: nft prints sets and maps before chains. */
export function tableOf(ports: readonly ServicePort[], place: ProxyNode): NftObject[] {
  const chains = own(ports, place);
  return [
    ...shared(ports, place),
    ...chains.filter(({ kind }) => kind === 'set'),
    ...common(),
    ...chains.filter(({ kind }) => kind === 'chain'),
  ];
}

/** Returns only the objects that belong to the given ports. */
export const partOf = (ports: readonly ServicePort[], place: ProxyNode): NftObject[] => [
  ...shared(ports, place).filter(({ name, elements }) => name !== 'nodeport-ips' && elements!.length > 0),
  ...own(ports, place),
];
