// Finds the requests that succeed in spite of a problem.
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { endpointsOf } from '../../../../read-cluster/endpoints.ts';
import { isProxyDown } from '../../../../read-cluster/nodes.ts';
import type { Store } from '../../../state/index.ts';

const LATELY_US = 5 * SECOND_US;

/** The latest tallies of the Services that have answered every request lately. */
function servedTallies({ tallies }: Store, atUs: number) {
  const recent = tallies.between(atUs - LATELY_US, atUs);
  const failing = new Set(recent.filter(({ failed }) => failed > 0).map(({ service }) => service));
  return recent.filter(({ service, answered }) => answered > 0 && !failing.has(service));
}

/** Whether any of these pods answers the users of a Service whose requests all succeed. */
export function areServing(store: Store, pods: readonly ObjectRecord[], atUs: number): boolean {
  const ips = new Set(pods.map(({ object }) => object['status']?.podIP));
  return servedTallies(store, atUs).some(({ targets }) => targets?.some(({ ip }) => ips.has(ip)));
}

/** A Service, as `namespace/name`, that works without ready endpoints because no worker's rules can be updated. */
export function servedByStaleRules(store: Store, atUs: number): string | undefined {
  const { world } = store;
  if (!world.machinesByRole.keys('worker').every((node) => isProxyDown(world, node))) return undefined;
  return servedTallies(store, atUs)
    .map(({ service }) => service)
    .sort()
    .find((service) => !endpointsOf(world, `services/${service}`).some(({ ready }) => ready));
}
