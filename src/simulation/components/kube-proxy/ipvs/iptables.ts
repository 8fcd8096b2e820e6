import { type Chain, comment, saveText } from '../iptables/text.ts';

const matching = (set: string, by: string): string => `-m set --match-set ${set} ${by}`;

/**
 * Returns the few iptables rules used alongside IPVS. Their number doesn't grow with the Services. Source: kubernetes
 * v1.32 pkg/proxy/ipvs/proxier.go, writeIptablesRules.
 */
export function remainingRules(clusterCidr: string): string {
  const nat: Chain[] = [
    { name: 'PREROUTING', rules: [{ match: comment('kubernetes service portals'), target: 'KUBE-SERVICES' }] },
    { name: 'OUTPUT', rules: [{ match: comment('kubernetes service portals'), target: 'KUBE-SERVICES' }] },
    { name: 'POSTROUTING', rules: [{ match: comment('kubernetes postrouting rules'), target: 'KUBE-POSTROUTING' }] },
    { name: 'KUBE-MARK-MASQ', rules: [{ match: '', target: 'MARK --set-xmark 0x4000/0x4000' }] },
    {
      name: 'KUBE-NODE-PORT',
      rules: [
        {
          match: `-p tcp ${comment('Kubernetes nodeport TCP port for masquerade purpose')} ${matching('KUBE-NODE-PORT-TCP', 'dst')}`,
          target: 'KUBE-MARK-MASQ',
        },
      ],
    },
    {
      name: 'KUBE-POSTROUTING',
      rules: [
        {
          match: `${comment('Kubernetes endpoints dst ip:port, source ip for solving hairpin purpose')} ${matching('KUBE-LOOP-BACK', 'dst,dst,src')}`,
          target: 'MASQUERADE',
        },
        { match: '-m mark ! --mark 0x4000/0x4000', target: 'RETURN' },
        { match: '', target: 'MARK --set-xmark 0x4000/0x0' },
        { match: comment('kubernetes service traffic requiring SNAT'), target: 'MASQUERADE --random-fully' },
      ],
    },
    {
      name: 'KUBE-SERVICES',
      rules: [
        { match: '-s 127.0.0.0/8', target: 'RETURN' },
        {
          match: `! -s ${clusterCidr} ${comment('Kubernetes service cluster ip + port for masquerade purpose')} ${matching('KUBE-CLUSTER-IP', 'dst,dst')}`,
          target: 'KUBE-MARK-MASQ',
        },
        { match: '-m addrtype --dst-type LOCAL', target: 'KUBE-NODE-PORT' },
        { match: matching('KUBE-CLUSTER-IP', 'dst,dst'), target: 'ACCEPT' },
      ],
    },
  ];
  return [saveText('filter', filter()), saveText('nat', nat)].join('\n');
}

const filter = (): Chain[] => [
  { name: 'INPUT', rules: [{ match: comment('kubernetes ipvs access filter'), target: 'KUBE-IPVS-FILTER' }] },
  {
    name: 'KUBE-IPVS-FILTER',
    rules: [
      { match: matching('KUBE-CLUSTER-IP', 'dst,dst'), target: 'RETURN' },
      {
        match: `-m conntrack --ctstate NEW ${matching('KUBE-IPVS-IPS', 'dst')}`,
        target: 'REJECT --reject-with icmp-port-unreachable',
      },
    ],
  },
];
