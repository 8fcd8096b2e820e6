import type { PersistentVolumeClaimSpec } from 'kubernetes-types/core/v1.d.ts';
import type { NodeSpec } from '../../../protocol/scenarios/topology.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { ZONE_LABEL } from '../../../simulation/apimachinery/well-known.ts';
import { keyOf } from '../../../simulation/cluster/commands/import-objects.ts';
import {
  diskDriver,
  type Driver,
  driverOf,
  drivers,
  localDriver,
  nfsDriver,
} from '../../../simulation/outside/storage/drivers.ts';
import { type Inventory, podSpecOf } from './objects.ts';

const NO_PROVISIONER = 'kubernetes.io/no-provisioner';
const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
const PROVISIONER = 'volume.kubernetes.io/storage-provisioner';

const isShared = ({ accessModes = [] }: { accessModes?: string[] }): boolean =>
  accessModes.some((mode) => mode.endsWith('Many'));

/** The default class can't share a volume, so a claim that needs that and names no class gets this one. */
export const SHARED_CLASS = { kind: 'Shared storage', name: nfsDriver.className };

export const lacksSharedClass = (claim: PersistentVolumeClaimSpec): boolean =>
  claim.storageClassName === undefined && isShared(claim);

/** The simulated driver that is most like a real one, by its name: a file share, a node's own disk or a zone's disk. */
function driverLike(name: string): Driver {
  if (/nfs|efs|file|cephfs|smb|gluster|s3|fuse/i.test(name)) return driverOf(name) ?? nfsDriver;
  return driverOf(name) ?? (/local|hostpath|lvm/i.test(name) ? localDriver : diskDriver);
}

/** Moves classes and volumes to the simulated drivers, and adds the ones that claims name but the files don't have. */
export function simulateStorage(inventory: Inventory, nodes: readonly NodeSpec[], areOwnNodes: boolean): void {
  if (!areOwnNodes) unbindClaims(inventory);
  for (const volume of inventory.ofKind('PersistentVolume')) if (volume.spec) replaceSource(volume, inventory);
  for (const storageClass of inventory.ofKind('StorageClass')) replaceProvisioner(storageClass, inventory);
  for (const driver of inventory.ofKind('CSIDriver')) inventory.delete(driver);
  const users = nodesByClaim(inventory);
  for (const claim of inventory.ofKind('PersistentVolumeClaim')) {
    if (!claim.spec) continue;
    const nodeName = users.get(claim) ?? claim.metadata.annotations?.[SELECTED_NODE];
    if (claim.spec.volumeName || users.has(claim))
      addVolume(
        claim,
        nodes.find(({ name }) => name === nodeName),
        inventory,
      );
    addClass(claim.spec, inventory);
  }
  for (const { spec } of inventory.ofKind('StatefulSet'))
    for (const template of spec?.volumeClaimTemplates ?? []) if (template.spec) addClass(template.spec, inventory);
}

/** Volumes from a dump are tied to nodes that the copy doesn't have, so their claims get new ones. */
function unbindClaims(inventory: Inventory): void {
  for (const volume of inventory.ofKind('PersistentVolume')) if (volume.metadata.uid) inventory.delete(volume);
  for (const { metadata, spec } of inventory.ofKind('PersistentVolumeClaim')) {
    if (!metadata.uid || !spec) continue;
    delete spec.volumeName;
    spec.storageClassName ||= undefined;
  }
}

/** The node on which a pod uses each claim. */
function nodesByClaim(inventory: Inventory): Map<KubeObject, string> {
  const users = new Map<KubeObject, string>();
  for (const pod of inventory.ofKind('Pod')) {
    const { nodeName, volumes = [] } = podSpecOf(pod) ?? {};
    for (const { persistentVolumeClaim: source } of volumes) {
      const claim = source && inventory.get('PersistentVolumeClaim', pod.metadata.namespace, source.claimName);
      if (claim && nodeName) users.set(claim, nodeName);
    }
  }
  return users;
}

function replaceSource(volume: KubeObject, inventory: Inventory): void {
  const { accessModes, capacity, claimRef, nodeAffinity, storageClassName, volumeMode, ...rest } = volume.spec;
  if (claimRef) volume.spec.claimRef = { namespace: claimRef.namespace, name: claimRef.name };
  // A source can't change, so it stays as it is where possible, and the file can be applied again.
  if (rest.hostPath?.type === 'DirectoryOrCreate') return;
  if (rest.hostPath || rest.local) return void delete rest.hostPath?.type;
  const original =
    rest.csi?.driver ?? Object.keys(rest).find((key) => typeof rest[key] === 'object' && key !== 'mountOptions') ?? '';
  const like = isShared({ accessModes }) ? nfsDriver : driverLike(original);
  // Only a volume that must be attached keeps a replacement pod waiting for the dead node.
  const isAttached = inventory.get('CSIDriver', undefined, original)?.spec?.attachRequired !== false;
  const driver = like.attachRequired && !isAttached ? localDriver : like;
  if (driver.name !== original) inventory.limit('volume', volume, original);
  const spec = {
    accessModes,
    capacity,
    claimRef: volume.spec.claimRef,
    nodeAffinity,
    storageClassName,
    volumeMode,
    csi: { driver: driver.name, volumeHandle: volume.metadata.name },
  };
  inventory.set({ ...volume, spec });
}

function replaceProvisioner(storageClass: KubeObject, inventory: Inventory): void {
  const { provisioner = '' } = storageClass;
  if (provisioner === NO_PROVISIONER || driverOf(provisioner)) return;
  inventory.limit('volume', storageClass, provisioner);
  Object.assign(storageClass, {
    provisioner: driverLike(provisioner).name,
    parameters: undefined,
    allowedTopologies: undefined,
  });
}

/** Without the PersistentVolume, a claim's disk is assumed to be in the zone of the node that uses it. */
function addVolume(claim: KubeObject, node: NodeSpec | undefined, inventory: Inventory): void {
  const { name, namespace, annotations } = claim.metadata;
  const { accessModes, resources, storageClassName, volumeMode } = claim.spec;
  const provisioner = inventory.get('StorageClass', undefined, storageClassName)?.provisioner;
  const driver = isShared(claim.spec)
    ? nfsDriver
    : driverLike(annotations?.[PROVISIONER] ?? provisioner ?? storageClassName ?? '');
  const key = driver.topologyKey;
  const place = node && key && (node.labels?.[key] ?? (key === ZONE_LABEL ? undefined : node.name));
  claim.spec.volumeName ??= `${namespace}-${name}`;
  claim.spec.storageClassName ??= '';
  if (!inventory.get('PersistentVolume', undefined, claim.spec.volumeName)) inventory.limit('volume-guessed', claim);
  inventory.ensure({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: claim.spec.volumeName },
    spec: {
      accessModes,
      capacity: { storage: resources?.requests?.storage },
      claimRef: { namespace, name },
      csi: { driver: driver.name, volumeHandle: claim.spec.volumeName },
      nodeAffinity: place
        ? { required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values: [place] }] }] } }
        : undefined,
      storageClassName,
      volumeMode,
    },
  });
}

function addClass(claim: PersistentVolumeClaimSpec, inventory: Inventory): void {
  delete claim.dataSource;
  delete claim.dataSourceRef;
  if (lacksSharedClass(claim) && !inventory.withheld.has(keyOf(SHARED_CLASS)))
    claim.storageClassName = nfsDriver.className;
  const name = claim.storageClassName;
  if (!name || drivers.some(({ className }) => className === name)) return;
  const driver = isShared(claim) ? nfsDriver : driverLike(name);
  inventory.ensure({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    provisioner: driver.name,
    volumeBindingMode: driver.bindingMode,
  });
}
