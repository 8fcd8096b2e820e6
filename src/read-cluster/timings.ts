import { inspectionOf, timingFields, type TimingName, type Topology, usesKubeadm } from '../protocol/index.ts';
import type { World } from '../world/world.ts';

/** A timing of the leading controller manager, in the unit of `timingFields`. With kubeadm, its flags can change it. */
export function controllerTiming(world: World, topology: Topology | null, name: TimingName): number {
  const managers = (usesKubeadm(topology) ? world.machinesByRole.keys('control-plane') : []).flatMap(
    (machine) => world.get('actors', `${machine}/kube-controller-manager`) ?? [],
  );
  const leader = managers.find((one) => inspectionOf(one, 'kube-controller-manager')?.leader) ?? managers[0];
  return leader?.timings?.[name] ?? topology?.timings?.[name] ?? timingFields[name].usual;
}
