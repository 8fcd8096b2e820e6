import { builders, type ImageStore, imageTool, type Tool } from '../../userland/terminal/index.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { withDockerEnv } from '../minikube/images.ts';
import { kindTool } from '../minikube/kind.ts';
import { minikubeTool } from '../minikube/tool.ts';

/** The image builders, and the tools of local clusters, which share the images in `store`. */
export function workstationTools(
  cluster: ClusterControl,
  store: ImageStore,
  openInBrowser: (url: string) => void,
): (readonly [string, Tool])[] {
  const { kubectl, registry } = cluster.assembly;
  const workstation = { cluster, docker: { actor: kubectl, registry: () => registry, store }, openInBrowser };
  const builder = withDockerEnv(imageTool(workstation.docker), workstation);
  return [
    ...builders.map((name) => [name, builder] as const),
    ['minikube', minikubeTool(workstation)],
    ['kind', kindTool(workstation)],
  ];
}
