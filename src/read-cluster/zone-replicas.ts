import type { World } from '../world/world.ts';

/** The control plane and etcd machines that lose power with a zone. A cluster's only one of either is left running. */
export const replicasIn = (world: World, zone: string): string[] =>
  ['control-plane', 'etcd'].flatMap((role) => {
    const names = world.machinesByRole.keys(role);
    return names.length > 1 ? names.filter((name) => world.get('machines', name)!.zone === zone) : [];
  });
