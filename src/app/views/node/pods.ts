import type { ContainerInspection, ObjectRecord, PullInspection } from '../../../protocol/index.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { imageName, isRunning, type Machine } from './machine.ts';

const MAX_FAILED = 2;

/** A pod as the API, the kubelet and the runtime know it. Any of them may not. */
export interface LocalPod {
  /** `namespace/name`. */
  readonly id: string;
  readonly name: string;
  /** For a static pod, this is its mirror pod. */
  readonly record: ObjectRecord | undefined;
  /** The manifest of a static pod. */
  readonly file: string | undefined;
  /** Undefined without a ready sandbox. Empty on the host's network. */
  readonly ip: string | undefined;
  /** The latest attempt of each container. */
  readonly containers: readonly ContainerInspection[];
  readonly pull: PullInspection | undefined;
}

/** A file in the static pod directory, with its pod or with the reason that the kubelet rejected it. */
export interface Manifest {
  readonly file: string;
  readonly pod: LocalPod | undefined;
  readonly error: string | undefined;
  /** False for a file that has been removed, while its pod is still there. */
  readonly exists: boolean;
}

export const isMirror = (record: ObjectRecord | undefined): boolean =>
  record?.object.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;

export const isUp = ({ state }: ContainerInspection): boolean => state === 'CONTAINER_RUNNING';

function imagesOf(record: ObjectRecord | undefined): string[] {
  const { initContainers = [], containers = [] } = record?.object['spec'] ?? {};
  return [...initContainers, ...containers].map(({ image }) => image);
}

function podOf({ world }: Snapshot, machine: Machine, id: string): LocalPod {
  const { kubeletState, runtimeState, isPowered } = machine;
  const found = world.object(`pods/${id}`);
  const record = found?.object['spec']?.nodeName === machine.name ? found : undefined;
  const manifest = kubeletState?.manifests.find(({ pod }) => pod === id);
  const own = isPowered ? (runtimeState?.containers.filter(({ pod }) => pod === id) ?? []) : [];
  const containers = [...new Map(own.map((container) => [container.name, container])).values()];
  const ip = isPowered ? runtimeState?.readySandboxes.find(({ pod }) => pod === id)?.ip : undefined;
  const missing = (manifest?.images ?? imagesOf(record))
    .map(imageName)
    .filter((image) => !containers.some((one) => isUp(one) && imageName(one.image) === image));
  const pulls = ip !== undefined && isRunning(machine, machine.runtime) ? runtimeState!.pulls : [];
  const pull = pulls.find(({ image }) => missing.some((one) => [one, `${one}:latest`].includes(imageName(image))));
  return { id, name: id.slice(id.indexOf('/') + 1), record, file: manifest?.file, ip, containers, pull };
}

/** The manifests by name, and the other pods: the subjects, then those in trouble, then the user's, then the system's. */
export function readPods(snapshot: Snapshot, machine: Machine): { manifests: Manifest[]; others: LocalPod[] } {
  const { host, kubeletState, runtimeState, isPowered } = machine;
  const known = kubeletState?.manifests ?? [];
  const ids = new Set([
    ...snapshot.world.podsByNode.keys(machine.name).map((key) => key.slice('pods/'.length)),
    ...known.flatMap(({ pod }) => pod ?? []),
    ...(isPowered ? (runtimeState?.readySandboxes.map(({ pod }) => pod) ?? []) : []),
  ]);
  const pods = [...ids].sort().map((id) => podOf(snapshot, machine, id));
  const manifests = [...new Set([...host.manifests, ...known.map(({ file }) => file)])]
    .sort()
    .map((file) => ({
      file,
      pod: pods.find((pod) => pod.file === file),
      error: known.find((one) => one.file === file)?.error,
      exists: host.manifests.includes(file),
    }))
    .filter(({ exists, pod }) => exists || pod?.ip !== undefined);
  // A ReplicaSet can leave dozens of evicted pods behind, which mustn't hide those that still run.
  const surplus = new Set(
    pods.filter(({ record }) => record && podStatusOf(record).phase === 'Failed').slice(MAX_FAILED),
  );
  const rank = (pod: LocalPod): number => {
    if (snapshot.subjects.includes(`pods/${pod.id}`)) return 0;
    if (surplus.has(pod)) return 4;
    if (!pod.record || podStatusOf(pod.record).tone === 'bad') return 1;
    return pod.id.startsWith('kube-') ? 3 : 2;
  };
  const isShown = ({ id }: LocalPod): boolean => snapshot.world.filter.shows(`pods/${id}`);
  const others = pods.filter((pod) => pod.file === undefined && isShown(pod)).sort((a, b) => rank(a) - rank(b));
  return { manifests, others };
}
