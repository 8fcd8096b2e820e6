import { flavours } from '../../components/containerd/flavours.ts';
import { storeOf } from '../../components/containerd/store.ts';
import { EmptyDirectory } from '../../components/kubelet/volumes/empty-dir.ts';
import { POD_VOLUMES } from '../../components/kubelet/volumes/manager.ts';
import type { Machine } from '../../engine/index.ts';
import { diskOf, type FileTree, SYSTEM_BYTES } from '../../linux/index.ts';
import { runtimeOf } from '../assembly/node-programs.ts';

/** A file that takes up space on a node, but that the runtime, the kubelet or a fault keeps track of. */
export interface Content {
  /** Absolute. A directory's path ends in a slash. */
  readonly path: string;
  readonly bytes: number;
  /** Absent if removing it isn't simulated. */
  readonly remove?: () => void;
  /** Where its text is, for a file that a container wrote. */
  readonly source?: readonly [tree: FileTree, name: string];
}

/**
 * Lists what uses a node's disk besides the machine's own files.
 * Differs: on a node, the operating system is the single file `/usr/lib/system.img`, each image layer is one file, and a
 * container's log is one file. A writable layer's directory is named after its container's ID. Of a pod's volumes,
 * only emptyDirs appear in `/var/lib/kubelet/pods`. A hostPath volume doesn't show images, layers or emptyDirs.
 */
export function* contentsOf(machine: Machine): Generator<Content> {
  const [disk, store, layout] = [diskOf(machine), storeOf(machine), layoutOf(machine)];
  yield { path: '/usr/lib/system.img', bytes: SYSTEM_BYTES };
  if (disk.ballastBytes > 0) yield { path: '/var/tmp/fill-disk', bytes: disk.ballastBytes, remove: () => disk.fill(0) };
  for (const [digest, bytes] of store.layers) yield { path: layout.image(digest.replace('sha256:', '')), bytes };
  for (const { status, sandbox, files, log } of store.containers.values()) {
    const { podNamespace, podName, podUid } = sandbox.status;
    const path = `/var/log/pods/${podNamespace}_${podName}_${podUid}/${status.name}/${status.attempt}.log`;
    yield { path, bytes: log.bytes };
    yield* filesIn(layout.writable(status.id), files?.layer);
  }
  for (const [path, tree] of emptyDirectoriesOf(machine)) yield* filesIn(path, tree);
}

function* filesIn(directory: string, tree: FileTree | undefined): Generator<Content> {
  yield { path: `${directory}/`, bytes: 0 };
  if (!tree) return;
  for (const name of tree.keys())
    yield {
      path: `${directory}/${name.replace(/^\//, '')}`,
      bytes: tree.sizeOf(name),
      source: [tree, name],
      // Only a container's own writes update its memory usage.
      ...(!tree.isInMemory && { remove: () => void tree.delete(name) }),
    };
}

/** The emptyDir volumes of a node's pods, with their paths. */
export function* emptyDirectoriesOf({ disk }: Machine): Generator<readonly [string, FileTree]> {
  const pods = disk.get(POD_VOLUMES) as ReadonlyMap<string, ReadonlyMap<string, unknown>> | undefined;
  for (const [uid, volumes] of pods ?? [])
    for (const [name, files] of volumes)
      if (files instanceof EmptyDirectory)
        yield [`/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~empty-dir/${name}`, files];
}

/** Where a node's runtime keeps an image layer and a container's writable layer. */
function layoutOf(machine: Machine): Record<'image' | 'writable', (id: string) => string> {
  const runtime = runtimeOf(machine)?.component ?? 'containerd';
  if (runtime === 'containerd') {
    const { imageStore } = flavours.containerd;
    return {
      image: (id) => `${imageStore}/io.containerd.content.v1.content/blobs/sha256/${id}`,
      writable: (id) => `${imageStore}/io.containerd.snapshotter.v1.overlayfs/snapshots/${id}/fs`,
    };
  }
  const root = runtime === 'crio' ? `${flavours['cri-o'].imageStore}/overlay` : flavours.docker.imageStore;
  return { image: (id) => `${root}/${id}/diff/layer`, writable: (id) => `${root}/${id}/diff` };
}
