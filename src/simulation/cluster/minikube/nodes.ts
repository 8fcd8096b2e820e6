import { storeOf } from '../../components/containerd/store.ts';
import type { ImageManifest } from '../../contracts/registry.ts';
import type { Machine } from '../../engine/index.ts';
import type { Host } from '../assembly/assembly.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { runtimeOf } from '../assembly/node-programs.ts';

/** The machines that run containers, starting with the control plane's. */
export const nodesOf = ({ assembly }: AssembledCluster): Host[] =>
  [...assembly.hosts.values()].filter((host) => runtimeOf(host) !== undefined);

/** The node behind `minikube ip`: minikube's first node, or the first worker of another cluster. */
export function mainNode(cluster: AssembledCluster): Host | undefined {
  const nodes = nodesOf(cluster);
  return nodes.find(({ role }) => role === 'worker' || cluster.topology.minikube) ?? nodes.at(0);
}

/** Stores an image on a node under its full name, without a registry. */
export function copyImage(machine: Machine, name: string, { digest, layers, ...details }: ImageManifest): void {
  const store = storeOf(machine);
  for (const layer of layers) store.addLayer(layer.digest, layer.sizeBytes);
  store.images.set(name, {
    ...details,
    id: `${name.slice(0, name.lastIndexOf(':'))}@${digest}`,
    repoTags: [name],
    layers: layers.map((layer) => layer.digest),
  });
}
