import type { Actor } from '../../../engine/index.ts';
import type { Kernel } from '../../../linux/index.ts';
import type { Backend, Services } from '../backend.ts';
import { type Chain, comment, linesOf, type Rule, saveText } from '../iptables/text.ts';
import type { ServicePort } from '../service-ports.ts';
import { ownPort, Sockets } from './sockets.ts';

/**
 * kube-proxy's original userspace mode, available through v1.25. Rules redirect each connection to the process, which
 * opens a second connection to a pod. Source: kubernetes v1.25 pkg/proxy/userspace/proxier.go.
 */
export function userspaceBackend(services: Services, self: Actor, kernel: Kernel): Backend {
  const sockets = new Sockets(self, kernel, services.affinity);
  const { nodeIP } = services.place;
  return {
    tables: { 'iptables-save': () => saveText('nat', chainsOf(services.ports, nodeIP)) },
    translate: (flow) => {
      const found = services.find(flow);
      // A port that the Service doesn't have matches no rule.
      if (found === undefined || found === 'other') return undefined;
      return { ip: nodeIP, port: sockets.open(found.port) };
    },
    tool: 'iptables-save',
    count: (ports) => 4 + 2 * ports,
    print: (ports) => linesOf(portalsOf(ports, nodeIP)).join('\n'),
  };
}

const before = 'handle ClusterIPs; NOTE: this must be before the NodePort rules';
const last = 'handle service NodePorts; NOTE: this must be the last rule in the chain';
const common = (name: string, place: string): Chain => ({
  name,
  rules: [
    { match: comment(before), target: `KUBE-PORTALS-${place}` },
    { match: `-m addrtype --dst-type LOCAL ${comment(last)}`, target: `KUBE-NODEPORT-${place}` },
  ],
});

const chainsOf = (ports: readonly ServicePort[], nodeIP: string): Chain[] => [
  common('PREROUTING', 'CONTAINER'),
  common('OUTPUT', 'HOST'),
  ...portalsOf(ports, nodeIP),
];

/** Traffic from pods and other machines uses REDIRECT. Traffic from the machine itself uses DNAT. */
function portalsOf(ports: readonly ServicePort[], nodeIP: string): Chain[] {
  const cluster = ({ clusterIP, protocol, portName, port }: ServicePort): string =>
    `-d ${clusterIP}/32 -p ${protocol} ${comment(portName)} -m ${protocol} --dport ${port}`;
  const node = ({ protocol, portName, nodePort }: ServicePort): string =>
    `-p ${protocol} ${comment(portName)} -m ${protocol} --dport ${nodePort}`;
  const redirect = (port: ServicePort): string => `REDIRECT --to-ports ${ownPort(port)}`;
  const lead = (port: ServicePort): string => `DNAT --to-destination ${nodeIP}:${ownPort(port)}`;
  const open = ports.filter(({ nodePort }) => nodePort > 0);
  const rules = (
    some: readonly ServicePort[],
    match: (port: ServicePort) => string,
    target: (port: ServicePort) => string,
  ): Rule[] => some.map((port) => ({ match: match(port), target: target(port) }));
  return [
    { name: 'KUBE-PORTALS-CONTAINER', rules: rules(ports, cluster, redirect) },
    { name: 'KUBE-PORTALS-HOST', rules: rules(ports, cluster, lead) },
    { name: 'KUBE-NODEPORT-CONTAINER', rules: rules(open, node, redirect) },
    { name: 'KUBE-NODEPORT-HOST', rules: rules(open, node, lead) },
  ];
}
