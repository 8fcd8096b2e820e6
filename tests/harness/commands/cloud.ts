import type { Command } from '../command.ts';

/** `cloud` prints the account's usage of each quota, and the provider's routes from address ranges to machines. */
export const cloud: Command = {
  name: 'cloud',
  run({ cluster }) {
    const provider = cluster.assembly.provider;
    if (!provider) return 'there is no cloud';
    const { machines, machineQuota, loadBalancers, loadBalancerQuota, routes, routeQuota, routeTable } =
      provider.inspect();
    return [
      `machines ${machines} of ${machineQuota}, load balancers ${loadBalancers} of ${loadBalancerQuota}, routes ${routes} of ${routeQuota}`,
      ...routeTable.map(({ destination, machine }) => `${destination} -> ${machine}`),
    ].join('\n');
  },
};
