// Stand-ins write no files, so a pod's spec says where its data is, and the run says what became of the pod.
import type { Container, Volume, VolumeMount } from 'kubernetes-types/core/v1.d.ts';
import { type HeadlessCluster, isPodActive, type PodObject } from '../../../session/index.ts';
import { REPLACED_VOLUMES } from '../../import/logic/types.ts';
import { groupBy } from './collections.ts';
import { dataDirectoriesOf, settingsOf } from './data-directories.ts';
import type { DataLoss } from './types.ts';
import type { WorkloadHistory } from './working-pods.ts';
import { workloadOf } from './workloads.ts';
import { runsDatabase } from './single-instance.ts';

type Place = Pick<DataLoss, 'image' | 'storage' | 'volume' | 'path' | 'isGuess'>;

interface Mount {
  readonly name: string;
  readonly path: string;
  readonly storage: DataLoss['storage'] | 'durable';
}

/** A volume at such a path doesn't hold the database itself. */
const SIDE_PATH = /backup|dump|archive|initdb|\/logs?(\/|$)|^\/etc\//;

const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);

/** Undefined for a volume that holds only configuration. `replaced` has the `NAME=TYPE` of the import's emptyDirs. */
function storageOf(volume: Volume, replaced: readonly string[]): Mount['storage'] | undefined {
  const original = replaced.find((entry) => entry.startsWith(`${volume.name}=`))?.split('=')[1];
  if (volume.ephemeral || original === 'ephemeral') return 'ephemeral';
  if (volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI) return undefined;
  if (volume.hostPath) return 'hostPath';
  return volume.emptyDir && !original ? 'emptyDir' : 'durable';
}

/** The container's writable volumes, the deepest path first. */
function mountsOf(cluster: HeadlessCluster, pod: PodObject, { volumeMounts = [] }: Container): Mount[] {
  const replaced = [pod, workloadOf(cluster, pod).object].flatMap(
    (object) => object?.metadata.annotations?.[REPLACED_VOLUMES]?.split(',') ?? [],
  );
  const mountOf = ({ name, mountPath, readOnly }: VolumeMount): Mount | [] => {
    const volume = pod.spec!.volumes?.find((one) => one.name === name);
    const storage = volume && !readOnly && storageOf(volume, replaced);
    return storage ? { name, path: mountPath.replace(/\/+$/, ''), storage } : [];
  };
  return volumeMounts.flatMap(mountOf).sort((a, b) => b.path.length - a.path.length);
}

const configurationOf = (cluster: HeadlessCluster, { metadata, spec }: PodObject): string =>
  (spec!.volumes ?? [])
    .flatMap(
      ({ configMap }) => (configMap && cluster.object(`configmaps/${metadata.namespace}/${configMap.name}`)) ?? [],
    )
    .flatMap(({ data = {} }) => Object.values<string>(data))
    .join('\n');

/** Where a database keeps data that doesn't follow its pod. Undefined if a persistent volume may hold the data. */
function placeOf(container: Container, mounts: readonly Mount[], configuration: string): Place | undefined {
  const directories = dataDirectoriesOf(container, configuration);
  if (!directories) return undefined;
  const { paths, isExplicit, isGuess } = directories;
  const image = container.image!;
  const holding = paths.flatMap((path) => mounts.find((mount) => isWithin(path, mount.path)) ?? []);
  const durable = mounts.filter(({ storage, path }) => storage === 'durable' && !SIDE_PATH.test(path));
  const settings = `${settingsOf(container)}\n${configuration}`;
  const mayHoldData = ({ path }: Mount): boolean =>
    paths.some((one) => isWithin(path, one)) || (!isExplicit && (holding.length === 0 || settings.includes(path)));
  if (holding.some(({ storage }) => storage === 'durable') || durable.some(mayHoldData)) return undefined;
  const mount = holding[0] ?? mounts.find(({ path }) => path.endsWith('/data') && isWithin(path, paths[0]!));
  if (mount) return { image, storage: mount.storage as DataLoss['storage'], volume: mount.name, path: mount.path };
  const isOnHost = mounts.some((one) => one.storage === 'hostPath' && !SIDE_PATH.test(one.path) && mayHoldData(one));
  if (isOnHost || (isGuess && !runsDatabase(container))) return undefined;
  return isGuess
    ? { image, storage: 'container', path: '/', isGuess }
    : { image, storage: 'container', path: paths[0]! };
}

/** The first of the pod's databases whose data doesn't follow the pod to another node. */
export function dataPlaceOf(cluster: HeadlessCluster, pod: PodObject): Place | undefined {
  const configuration = configurationOf(cluster, pod);
  return pod
    .spec!.containers.map((container) => placeOf(container, mountsOf(cluster, pod, container), configuration))
    .find(Boolean);
}

/**
 * Whether the run deleted or replaced the pod. One that is still Terminating on a node without power counts only once it
 * has a successor. A hostPath stays on its node, so it counts only if all successors run on other nodes.
 */
function hasLostData(pod: PodObject, { storage }: Place, now: readonly PodObject[], fresh: readonly PodObject[]) {
  const current = now.find(({ metadata }) => metadata.uid === pod.metadata.uid);
  if (current && isPodActive(current)) return false;
  if (storage !== 'hostPath') return !current || fresh.length > 0;
  const nodes = fresh.flatMap(({ spec }) => spec!.nodeName ?? []);
  return nodes.length > 0 && !nodes.includes(pod.spec!.nodeName!);
}

/** The databases that lost data between `podsBefore` and the cluster's present. */
export function dataLossIn(
  cluster: HeadlessCluster,
  workloads: ReadonlyMap<string, WorkloadHistory>,
  podsBefore: readonly PodObject[],
): DataLoss[] {
  const old = new Set(podsBefore.map(({ metadata }) => metadata.uid));
  const byWorkload = groupBy(cluster.pods(), (pod) => workloadOf(cluster, pod).id);
  return [...workloads].flatMap(([workload, { pods }]) => {
    const place = dataPlaceOf(cluster, pods[0]!);
    if (!place) return [];
    const now = byWorkload.get(workload) ?? [];
    const fresh = now.filter(({ metadata }) => !old.has(metadata.uid));
    const lost = pods.filter((pod) => hasLostData(pod, place, now, fresh)).length;
    return lost > 0 ? { workload, ...place, pods: lost, before: pods.length } : [];
  });
}
