import type { ServicePort } from '../service-ports.ts';
import { rulesOf } from './port-chains.ts';
import { type Chain, comment, type Rule } from './text.ts';

const jump = (text: string, target: string, isNew = false): Rule => ({
  match: `${isNew ? '-m conntrack --ctstate NEW ' : ''}${comment(text)}`,
  target,
});

const firewall = jump('kubernetes load balancer firewall', 'KUBE-PROXY-FIREWALL', true);
const portals = jump('kubernetes service portals', 'KUBE-SERVICES', true);
const externals = jump('kubernetes externally-visible service portals', 'KUBE-EXTERNAL-SERVICES', true);

/** Builds the `filter` table, which rejects or drops traffic. With `common: false`, it has only the Services' rules. */
export function filterTable(ports: readonly ServicePort[], clusterCidr: string, common = true): Chain[] {
  const rules = ports.map((port) => rulesOf(port, clusterCidr));
  const refused: Chain[] = [
    { name: 'KUBE-EXTERNAL-SERVICES', rules: rules.flatMap(({ refusedExternals }) => refusedExternals) },
    { name: 'KUBE-SERVICES', rules: rules.flatMap(({ refusedServices }) => refusedServices) },
  ];
  if (!common) return refused;
  return [
    { name: 'INPUT', rules: [firewall, jump('kubernetes health check service ports', 'KUBE-NODEPORTS'), externals] },
    { name: 'FORWARD', rules: [firewall, jump('kubernetes forwarding rules', 'KUBE-FORWARD'), portals, externals] },
    { name: 'OUTPUT', rules: [firewall, portals] },
    refused[0]!,
    {
      name: 'KUBE-FORWARD',
      rules: [
        { match: '-m conntrack --ctstate INVALID', target: 'DROP' },
        { match: `${comment('kubernetes forwarding rules')} -m mark --mark 0x4000/0x4000`, target: 'ACCEPT' },
        {
          match: `${comment('kubernetes forwarding conntrack rule')} -m conntrack --ctstate RELATED,ESTABLISHED`,
          target: 'ACCEPT',
        },
      ],
    },
    { name: 'KUBE-NODEPORTS', rules: [] },
    { name: 'KUBE-PROXY-FIREWALL', rules: [] },
    refused[1]!,
  ];
}

const last: Rule = {
  match: `${comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain')} -m addrtype --dst-type LOCAL`,
  target: 'KUBE-NODEPORTS',
};

/** Builds the `nat` table, which translates Service addresses to endpoint addresses. */
export function natTable(ports: readonly ServicePort[], clusterCidr: string, common = true): Chain[] {
  const rules = ports.map((port) => rulesOf(port, clusterCidr));
  const own: Chain[] = [
    { name: 'KUBE-SERVICES', rules: [...rules.flatMap(({ services }) => services), ...(common ? [last] : [])] },
    { name: 'KUBE-NODEPORTS', rules: rules.flatMap(({ nodePorts }) => nodePorts) },
    ...rules.flatMap(({ chains }) => chains),
  ];
  return common ? [...commonChains(), ...own] : own;
}

function commonChains(): Chain[] {
  const services = jump('kubernetes service portals', 'KUBE-SERVICES');
  return [
    { name: 'PREROUTING', rules: [services] },
    { name: 'INPUT', rules: [] },
    { name: 'OUTPUT', rules: [services] },
    { name: 'POSTROUTING', rules: [jump('kubernetes postrouting rules', 'KUBE-POSTROUTING')] },
    { name: 'KUBE-MARK-MASQ', rules: [{ match: '', target: 'MARK --set-xmark 0x4000/0x4000' }] },
    {
      name: 'KUBE-POSTROUTING',
      rules: [
        { match: '-m mark ! --mark 0x4000/0x4000', target: 'RETURN' },
        { match: '', target: 'MARK --set-xmark 0x4000/0x0' },
        { match: comment('kubernetes service traffic requiring SNAT'), target: 'MASQUERADE --random-fully' },
      ],
    },
  ];
}
