import { inspectionOf, type ActorRecord, type ContainerContents, type ObjectRecord } from '../../../protocol/index.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import type { World } from '../../state/index.ts';

const RUNTIMES = ['containerd', 'crio', 'dockerd'] as const;

/** The variables and files of a pod's running containers, by the container's name. */
export type Contents = ReadonlyMap<string, ContainerContents>;

export function contentsIn(runtime: ActorRecord | undefined, { object: { metadata } }: ObjectRecord): Contents {
  const containers = inspectionOf(runtime, ...RUNTIMES)?.containers ?? [];
  const id = `${metadata.namespace}/${metadata.name}`;
  return new Map(containers.flatMap(({ pod, name, contents }) => (pod === id && contents ? [[name, contents]] : [])));
}

export const runtimesOf = (pod: ObjectRecord): string[] => RUNTIMES.map((runtime) => `${nodeNameOf(pod)}/${runtime}`);

export const runtimeOf = (world: World, pod: ObjectRecord): ActorRecord | undefined =>
  runtimesOf(pod)
    .map((id) => world.get('actors', id))
    .find(Boolean);

export const contentsOf = (world: World, pod: ObjectRecord): Contents => contentsIn(runtimeOf(world, pod), pod);

/** What a container has at a `mountPath`, which the runtime knows without its trailing slash. */
export const mountAt = (contents: ContainerContents | undefined, mountPath: string) =>
  contents?.mounts.find(({ path }) => path === mountPath || `${path}/` === mountPath);
