import { inspectionOf, type FileListing, type ObjectRecord } from '../../../protocol/index.ts';
import { resourceOfKind } from '../../../protocol/teaching/stage-names.ts';
import type { ConfiguredContainer } from '../../../read-cluster/config-sources.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { createdUs, keyOf, objectsOf, splitObjectKey } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { allowedValues, claimsOf } from '../../../read-cluster/disks.ts';
import { refersTo, type World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { contentsOf, type Contents, mountAt } from '../drawing/contents.ts';
import { endingsOf, type Ending } from './past.ts';
import { lastContentsOf, pickSubject, userPods, volumesOf } from './pods.ts';

/** How long a deleted pod and a detached disk's cable stay in the picture. */
const RECENT_US = 600_000_000;
const CLAIM = 'persistentvolumeclaims/';

export interface Folder {
  /** A container that mounts it, and one that is running if there is one. */
  readonly container: string;
  readonly path: string;
  readonly kind: 'claim' | 'otherClaim' | 'emptyDir';
  readonly claim: string | undefined;
  /** Undefined while no container is running with it. */
  readonly listing: FileListing | undefined;
}

export interface PodFacts {
  readonly record: ObjectRecord;
  readonly node: string;
  readonly deletedAtUs: number | undefined;
  /** The claim's folder is last. */
  readonly folders: readonly Folder[];
}

/** An object now, or as it was when it was deleted. Without a record, it has never existed. */
export interface Stored {
  readonly key: string;
  readonly name: string;
  readonly record: ObjectRecord | undefined;
  readonly isDeleted: boolean;
}

export interface Cable {
  readonly node: string;
  readonly state: 'attached' | 'mounted' | 'attaching' | 'detaching' | 'detached';
  readonly atUs?: number;
}

export interface StorageFacts {
  readonly key: string;
  readonly claim: Stored | undefined;
  readonly volume: Stored | undefined;
  /** Undefined if the disk's files aren't recorded. */
  readonly listing: FileListing | undefined;
  /** The zones that the disk can be used in. Empty if it isn't confined. */
  readonly zones: readonly string[];
  readonly pods: readonly PodFacts[];
  readonly cables: readonly Cable[];
  /** Drawn instead of the reclaim policy in a step that is about a claim and not its volume. */
  readonly storageClass: string | undefined;
  readonly isLarge: boolean;
}

const volumeKeyOf = (claim: ObjectRecord | undefined): string | undefined =>
  claim?.object['spec']?.volumeName && `persistentvolumes/${claim.object['spec'].volumeName}`;

/** Every claim, including those that pods refer to in vain, and then the volumes that have no claim. */
export function storageKeys(world: World): string[] {
  const own = world.byResource.keys('persistentvolumeclaims');
  const bound = new Set(own.map((key) => volumeKeyOf(world.object(key))));
  const wanted = userPods(world).flatMap((pod) => claimsOf(pod.object));
  return [
    ...new Set([...own.filter(world.filter.shows), ...wanted]),
    ...world.byResource.keys('persistentvolumes').filter((key) => !bound.has(key)),
  ];
}

/** Prefers a claim in trouble, and then the one whose pod was deleted last. */
function subjectOf({ world, subjects, changed, shown = [] }: Snapshot, endings: readonly Ending[]): string | undefined {
  // A step stays on its claim after that is deleted.
  const deleted = endings.findLast(({ key }) => key.startsWith(CLAIM) && shown.some((name) => refersTo(name, key)));
  if (deleted && !subjects.some((key) => key.startsWith(CLAIM))) return deleted.key;
  const keys = storageKeys(world);
  const usedBy = (pod: ObjectRecord): readonly string[] => claimsOf(pod.object);
  const scores = new Map(endings.flatMap(({ before, atUs }) => usedBy(before).map((key) => [key, atUs] as const)));
  for (const pod of userPods(world))
    for (const key of usedBy(pod))
      if (!world.object(key) || isPoweredOff(world, nodeNameOf(pod))) scores.set(key, Infinity);
  const named = subjects.some((key) => key.startsWith(CLAIM))
    ? subjects
    : [...subjects, ...keys.filter((key) => subjects.includes(volumeKeyOf(world.object(key)) ?? ''))];
  const picked = pickSubject(world, keys, named.length > 0 ? named : changed, {
    usedBy,
    score: (key) => scores.get(key) ?? 0,
  });
  return picked ?? endings.findLast(({ key }) => key.startsWith(CLAIM))?.key;
}

/** An emptyDir, one more folder on this claim or another, and then the claim's own folder. */
function foldersOf(pod: ObjectRecord, claimName: string, contents: Contents): Folder[] {
  const { containers = [], initContainers = [] } = pod.object['spec'] as Record<
    string,
    readonly ConfiguredContainer[] | undefined
  >;
  const all = volumesOf(pod).flatMap((volume) => {
    const claim = volume.persistentVolumeClaim?.claimName;
    if (claim === undefined && !('emptyDir' in volume)) return [];
    const kind = claim === undefined ? 'emptyDir' : claim === claimName ? 'claim' : 'otherClaim';
    const folders = [...containers, ...initContainers].flatMap(({ name, volumeMounts = [] }) =>
      volumeMounts
        .filter((mount) => mount.name === volume.name)
        .map(({ mountPath: path }): Folder => ({
          container: name,
          path,
          kind,
          claim,
          listing: mountAt(contents.get(name), path),
        })),
    );
    const first = folders.find(({ listing }) => listing) ?? folders[0];
    return folders.filter(({ container }) => container === first?.container);
  });
  const own = all.find(({ kind }) => kind === 'claim');
  const second = all.find((folder) => folder !== own && folder.kind !== 'emptyDir');
  return [all.find(({ kind }) => kind === 'emptyDir'), second, own].filter((folder) => folder !== undefined);
}

/** The pods that use a claim, oldest first, after the last one that was deleted. */
function podsOf({ world, atUs }: Snapshot, key: string, endings: readonly Ending[]): PodFacts[] {
  const uses = (pod: ObjectRecord): boolean => pod.resource === 'pods' && claimsOf(pod.object).includes(key);
  const factsOf = (record: ObjectRecord, contents: Contents, deletedAtUs?: number): PodFacts => {
    const folders = foldersOf(record, splitObjectKey(key).name, contents);
    return { record, node: nodeNameOf(record), deletedAtUs, folders };
  };
  const live = userPods(world)
    .filter(uses)
    .sort((a, b) => createdUs(a) - createdUs(b));
  const gone = endings.findLast(({ before }) => uses(before) && nodeNameOf(before) !== '');
  // A StatefulSet's new pod has the old one's name, and a name can only be drawn once.
  const isShown = gone && atUs - gone.atUs < RECENT_US && !live.some((pod) => keyOf(pod) === gone.key);
  return [
    ...(isShown ? [factsOf(gone.before, lastContentsOf(world, gone), gone.atUs)] : []),
    ...live.map((pod) => factsOf(pod, contentsOf(world, pod))),
  ];
}

function cablesOf({ world, atUs }: Snapshot, volume: string, mountedOn: readonly string[], endings: readonly Ending[]) {
  const isOwn = ({ resource, object }: ObjectRecord): boolean =>
    resource === 'volumeattachments' && object['spec']?.source?.persistentVolumeName === volume;
  const attachments = objectsOf(world, 'volumeattachments');
  const last = endings.findLast(({ before }) => isOwn(before));
  const cables: Cable[] = [
    ...attachments.filter(isOwn).map(({ object: { metadata, spec, status } }): Cable => {
      const state = metadata.deletionTimestamp ? 'detaching' : status?.attached ? 'attached' : 'attaching';
      return { node: String(spec?.nodeName), state };
    }),
    ...mountedOn.map((node): Cable => ({ node, state: 'mounted' })),
  ];
  if (last && atUs - last.atUs < RECENT_US)
    cables.push({ node: String(last.before.object['spec']?.nodeName), state: 'detached', atUs: last.atUs });
  return cables.filter(({ node }, at) => cables.findIndex((cable) => cable.node === node) === at);
}

/** Returns undefined if the cluster has never had a claim or a volume. */
export function storageFacts(snapshot: Snapshot): StorageFacts | undefined {
  const { world } = snapshot;
  const endings = endingsOf(snapshot);
  const key = subjectOf(snapshot, endings);
  if (key === undefined) return undefined;
  const stored = (wanted: string): Stored => {
    const record = world.object(wanted) ?? endings.findLast((ending) => ending.key === wanted)?.before;
    return { key: wanted, name: splitObjectKey(wanted).name, record, isDeleted: record !== world.object(wanted) };
  };
  const claim = key.startsWith(CLAIM) ? stored(key) : undefined;
  const volumeKey = claim ? volumeKeyOf(claim.record) : key;
  const volume = volumeKey ? stored(volumeKey) : undefined;
  const handle: unknown = volume?.record?.object['spec']?.csi?.volumeHandle;
  const disk = inspectionOf(world.get('actors', 'outside/storage'), 'storage')?.list.find(
    (one) => one.handle === handle,
  );
  const resources = (snapshot.shown ?? []).map((name) => resourceOfKind(name.split('/')[0]!));
  const isAboutClaim = resources.includes('persistentvolumeclaims') && !resources.includes('persistentvolumes');
  return {
    key,
    claim,
    volume,
    listing: disk?.contents,
    zones: allowedValues(volume?.record, /zone$/),
    pods: claim ? podsOf(snapshot, key, endings) : [],
    cables: volume && !volume.isDeleted ? cablesOf(snapshot, volume.name, disk?.mountedOn ?? [], endings) : [],
    storageClass: isAboutClaim ? volume?.record?.object['spec']?.storageClassName : undefined,
    isLarge: snapshot.largeCluster.exists,
  };
}
