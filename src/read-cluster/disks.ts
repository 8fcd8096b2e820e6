import { groupBy } from '../protocol/collections.ts';
import type { ObjectRecord } from '../protocol/index.ts';
import type { World } from '../world/world.ts';
import { keyOf, nameIn, objectsOf } from './objects.ts';
import { controllerOf } from './owners.ts';
import { isRunning, nodeNameOf } from './pods.ts';
import { templateOf, type PodLike } from './workloads.ts';

/** What a PersistentVolume stands for. */
export interface Disk {
  /** The key of its claim, or of the volume itself after the claim was deleted. */
  readonly key: string;
  readonly volume: string;
  /** The StatefulSet's pod, the workload or the pod that it's for, if it's the only disk of that one. */
  readonly owner: string | undefined;
  /** The node that holds a local volume, or '' if that isn't known. Undefined for a network disk. */
  readonly home: string | undefined;
  /** The nodes that it's attached to, or that mount it if it needs no attachment. */
  readonly nodes: readonly string[];
  /** The keys of the pods on any node that mount it or wait for it. */
  readonly pods: readonly string[];
}

type Requirement = { readonly key: string; readonly values?: readonly string[] };

/** The values that a volume's node affinity allows for a label. */
export function allowedValues(volume: ObjectRecord | undefined, label: RegExp): string[] {
  const terms = (volume?.object['spec']?.nodeAffinity?.required?.nodeSelectorTerms ?? []) as readonly {
    readonly matchExpressions?: readonly Requirement[];
  }[];
  return terms
    .flatMap(({ matchExpressions = [] }) => matchExpressions)
    .flatMap(({ key, values = [] }) => (label.test(key) ? values : []));
}

export const NODE_LABEL = /(hostname|node)$/;

type Volume = { readonly persistentVolumeClaim?: { readonly claimName: string } };

/** The keys of the claims that a pod or a template names. */
export const claimsOf = ({ metadata, spec }: PodLike): string[] =>
  ((spec?.volumes ?? []) as readonly Volume[]).flatMap(({ persistentVolumeClaim: claim }) =>
    claim ? `persistentvolumeclaims/${metadata.namespace}/${claim.claimName}` : [],
  );

/** The claims that a StatefulSet made from its templates, each with its pod's name. They outlive the pods. */
export function claimsOfStatefulSet(world: World, { object: { metadata, spec } }: ObjectRecord): Map<string, string> {
  const templates = (spec?.volumeClaimTemplates ?? []) as readonly { readonly metadata: { readonly name: string } }[];
  const claims = templates.flatMap((template) => {
    const stem = `persistentvolumeclaims/${metadata.namespace}/${template.metadata.name}-${metadata.name}-`;
    const all = world.byResource.keys('persistentvolumeclaims');
    const own = all.filter((key) => key.startsWith(stem) && /^\d+$/.test(key.slice(stem.length)));
    return own.map((key) => [key, `${metadata.name}-${key.slice(stem.length)}`] as const);
  });
  return new Map(claims);
}

export const attachmentsOfVolume = (world: World, name: string): ObjectRecord[] =>
  objectsOf(world, 'volumeattachments').filter(({ object }) => object['spec']?.source?.persistentVolumeName === name);

/** The nodes that have a volume. One without a VolumeAttachment, such as a local or NFS volume, is where `pods` run. */
export function nodesWithVolume(world: World, name: string, pods: readonly ObjectRecord[]): string[] {
  const attachments = attachmentsOfVolume(world, name).map(({ object }) => object);
  const attached = attachments.filter(({ status }) => status?.attached).map(({ spec }) => String(spec.nodeName));
  return [...new Set(attachments.length > 0 ? attached : pods.filter(isRunning).map(nodeNameOf))];
}

/** The node that holds a local volume. A host path without node affinity is a directory on whichever node uses it. */
function homeOf(world: World, volume: ObjectRecord, users: readonly string[]): string | undefined {
  const { hostPath, storageClassName } = volume.object['spec'];
  const provisioner = String(world.object(`storageclasses/${storageClassName}`)?.object['provisioner']);
  const workers = world.machinesByRole.keys('worker');
  const host = users[0] ?? (workers.length === 1 ? workers[0] : '');
  return allowedValues(volume, NODE_LABEL)[0] ?? (hostPath || provisioner.endsWith('hostpath') ? host : undefined);
}

/** The name of what each claim is for. */
function ownersOf(world: World, pods: readonly ObjectRecord[]): Map<string, string> {
  const bare = pods.filter((pod) => !controllerOf(pod));
  const workloads = ['deployments', 'statefulsets', 'daemonsets'].flatMap((resource) => objectsOf(world, resource));
  return new Map([
    ...[...bare, ...workloads].flatMap((one) =>
      claimsOf(templateOf(one)).map((key) => [key, nameIn(keyOf(one))] as const),
    ),
    ...objectsOf(world, 'statefulsets').flatMap((one) => [...claimsOfStatefulSet(world, one)]),
  ]);
}

/** The disks that are or were claimed, in the order of their claims' keys. */
export function disksOf(world: World): Disk[] {
  const volumes = objectsOf(world, 'persistentvolumes').filter(({ object }) => object['spec']?.claimRef);
  if (volumes.length === 0) return [];
  const all = [...world.ownPods.keys(''), ...world.pendingPods.keys('')].map((key) => world.object(key)!);
  const scheduled = all.filter((pod) => nodeNameOf(pod) !== '');
  const uses = scheduled.flatMap((pod) => claimsOf(templateOf(pod)).map((claim) => ({ claim, pod })));
  const [users, owners] = [groupBy(uses, ({ claim }) => claim), ownersOf(world, all)];
  const owned = groupBy(owners.values(), (owner) => owner);
  const disks = volumes.map((record): Disk => {
    const [volume, { metadata, spec }] = [keyOf(record), record.object];
    const named = `persistentvolumeclaims/${spec.claimRef.namespace}/${spec.claimRef.name}`;
    const claim = world.object(named);
    const key = claim?.object['spec']?.volumeName === metadata.name ? named : volume;
    // An ephemeral volume's claim belongs to its pod.
    const ephemeral = scheduled.filter((pod) => key === named && pod.object.metadata.uid === controllerOf(claim!)?.uid);
    const pods = [...(users.get(key) ?? []).map(({ pod }) => pod), ...ephemeral];
    const [owner, nodes] = [owners.get(key), nodesWithVolume(world, metadata.name!, pods)];
    const home = homeOf(world, record, [...nodes, ...pods.map(nodeNameOf)]);
    return {
      key,
      volume,
      owner: owned.get(owner!)?.length === 1 ? owner : undefined,
      home,
      nodes,
      pods: pods.map(keyOf),
    };
  });
  return disks.sort((a, b) => a.key.localeCompare(b.key, 'en', { numeric: true }));
}
