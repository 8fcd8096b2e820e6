import { type Address, externalEndpoints, internalEndpoints, type ServicePort } from '../service-ports.ts';
import { endpointChain, externalChain, localChain, serviceChain } from './chain-names.ts';
import { type Chain, comment, probabilityText, type Rule } from './text.ts';

/** A Service port's rules in the shared chains, and its own chains. */
interface PortRules {
  readonly services: readonly Rule[];
  readonly nodePorts: readonly Rule[];
  readonly chains: readonly Chain[];
  /** The `filter` table rules that reject or drop traffic with no usable endpoints. */
  readonly refusedServices: readonly Rule[];
  readonly refusedExternals: readonly Rule[];
}

/** The rules of one port of a Service. Source: kubernetes v1.32 pkg/proxy/iptables/proxier.go, syncProxyRules. */
export function rulesOf(port: ServicePort, clusterCidr: string): PortRules {
  const { clusterIP, protocol, portName, nodePort, endpoints } = port;
  const toCluster = `-d ${clusterIP}/32 -p ${protocol}`;
  const atPort = `-m ${protocol} --dport ${port.port}`;
  const refused = `${comment(`${portName} has no ${endpoints.length > 0 ? 'local ' : ''}endpoints`)}`;
  const verdict = endpoints.length > 0 ? 'DROP' : 'REJECT --reject-with icmp-port-unreachable';
  const isServed = internalEndpoints(port).length > 0;
  const internal = port.internalPolicy === 'Local' ? localChain(portName, protocol) : serviceChain(portName, protocol);
  return {
    services: isServed
      ? [{ match: `${toCluster} ${comment(`${portName} cluster IP`)} ${atPort}`, target: internal }]
      : [],
    nodePorts:
      nodePort > 0 && endpoints.length > 0
        ? [
            {
              match: `-p ${protocol} ${comment(portName)} -m ${protocol} --dport ${nodePort}`,
              target: externalChain(portName, protocol),
            },
          ]
        : [],
    chains: chainsOf(port, clusterCidr),
    refusedServices: isServed ? [] : [{ match: `${toCluster} ${refused} ${atPort}`, target: verdict }],
    refusedExternals:
      nodePort === 0 || externalEndpoints(port).length > 0
        ? []
        : [
            {
              match: `-p ${protocol} ${refused} -m addrtype --dst-type LOCAL -m ${protocol} --dport ${nodePort}`,
              target: verdict,
            },
          ],
  };
}

function chainsOf(port: ServicePort, clusterCidr: string): Chain[] {
  const { portName, protocol, endpoints, local, nodePort, internalPolicy, externalPolicy } = port;
  if (endpoints.length === 0) return [];
  const masquerade = {
    match: `! -s ${clusterCidr} -d ${port.clusterIP}/32 -p ${protocol} ${comment(`${portName} cluster IP`)} -m ${protocol} --dport ${port.port}`,
    target: 'KUBE-MARK-MASQ',
  };
  const usesCluster = internalPolicy === 'Cluster' || nodePort > 0;
  const usesLocal = local.length > 0 && (internalPolicy === 'Local' || (nodePort > 0 && externalPolicy === 'Local'));
  const reached = usesCluster
    ? [...endpoints, ...(usesLocal ? local.filter(({ ip }) => !endpoints.some((one) => one.ip === ip)) : [])]
    : local;
  return [
    ...(nodePort > 0 ? [external(port, clusterCidr)] : []),
    ...(usesCluster
      ? [
          {
            name: serviceChain(portName, protocol),
            rules: [...(internalPolicy === 'Cluster' ? [masquerade] : []), ...balance(port, endpoints)],
          },
        ]
      : []),
    ...(usesLocal
      ? [
          {
            name: localChain(portName, protocol),
            rules: [...(internalPolicy === 'Local' ? [masquerade] : []), ...balance(port, local)],
          },
        ]
      : []),
    ...reached.map((endpoint) => deliver(port, endpoint)),
  ];
}

/**
 * Builds the chain for external traffic to a node port. It's masqueraded to any endpoint, or sent to a local endpoint
 * with its source IP preserved.
 */
function external({ portName, protocol, externalPolicy, local }: ServicePort, clusterCidr: string): Chain {
  const all = serviceChain(portName, protocol);
  const name = externalChain(portName, protocol);
  if (externalPolicy === 'Cluster')
    return {
      name,
      rules: [
        { match: comment(`masquerade traffic for ${portName} external destinations`), target: 'KUBE-MARK-MASQ' },
        { match: '', target: all },
      ],
    };
  return {
    name,
    rules: [
      { match: `-s ${clusterCidr} ${comment(`pod traffic for ${portName} external destinations`)}`, target: all },
      {
        match: `${comment(`masquerade LOCAL traffic for ${portName} external destinations`)} -m addrtype --src-type LOCAL`,
        target: 'KUBE-MARK-MASQ',
      },
      {
        match: `${comment(`route LOCAL traffic for ${portName} external destinations`)} -m addrtype --src-type LOCAL`,
        target: all,
      },
      ...(local.length > 0 ? [{ match: '', target: localChain(portName, protocol) }] : []),
    ],
  };
}

/** Builds the load-balancing rules: session affinity first, then equal odds for each endpoint (1/n, 1/(n-1) … 1). */
function balance({ portName, protocol, sessionAffinitySeconds }: ServicePort, endpoints: readonly Address[]): Rule[] {
  const to = ({ ip, port }: Address): { readonly says: string; readonly target: string } => ({
    says: comment(`${portName} -> ${ip}:${port}`),
    target: endpointChain(portName, protocol, `${ip}:${port}`),
  });
  const known = endpoints.map(to).map(({ says, target }) => ({
    match: `${says} -m recent --rcheck --seconds ${sessionAffinitySeconds} --reap --name ${target} --mask 255.255.255.255 --rsource`,
    target,
  }));
  const anew = endpoints.map(to).map(({ says, target }, i) => {
    const left = endpoints.length - i;
    return {
      match: `${says}${left > 1 ? ` -m statistic --mode random --probability ${probabilityText(1 / left)}` : ''}`,
      target,
    };
  });
  return sessionAffinitySeconds > 0 ? [...known, ...anew] : anew;
}

function deliver({ portName, protocol, sessionAffinitySeconds }: ServicePort, { ip, port }: Address): Chain {
  const name = endpointChain(portName, protocol, `${ip}:${port}`);
  const recent = sessionAffinitySeconds > 0 ? ` -m recent --set --name ${name} --mask 255.255.255.255 --rsource` : '';
  return {
    name,
    rules: [
      { match: `-s ${ip}/32 ${comment(portName)}`, target: 'KUBE-MARK-MASQ' },
      {
        match: `-p ${protocol} ${comment(portName)}${recent} -m ${protocol}`,
        target: `DNAT --to-destination ${ip}:${port}`,
      },
    ],
  };
}
