import type { Backend, Services } from '../backend.ts';
import { ServiceNat } from '../nat.ts';
import { filterTable, natTable } from './tables.ts';
import { linesOf, saveText } from './text.ts';

/**
 * kube-proxy in iptables mode. A port that the Service doesn't have matches no rule, so the packet continues to the
 * unreachable cluster IP.
 */
export function iptablesBackend(services: Services): Backend {
  const nat = new ServiceNat(services, undefined);
  const { clusterCidr } = services.place;
  const save = (): string => {
    const { ports } = services;
    return [saveText('filter', filterTable(ports, clusterCidr)), saveText('nat', natTable(ports, clusterCidr))].join(
      '\n',
    );
  };
  return {
    tables: { 'iptables-save': save },
    translate: (flow, draw) => nat.translate(flow, draw),
    tool: 'iptables-save',
    // One entry and one masquerade rule for each port, and three for each endpoint.
    count: (ports, endpoints) => 2 * ports + 3 * endpoints + 1,
    print: (ports) =>
      linesOf([...filterTable(ports, clusterCidr, false), ...natTable(ports, clusterCidr, false)]).join('\n'),
  };
}
