import type { PersistentVolumeClaim, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { CSINode, VolumeAttachment } from 'kubernetes-types/storage/v1.d.ts';
import { Action } from '../framework/cluster-event.ts';
import type { AnyPlugin, Handle } from '../framework/interface.ts';
import type { Listers } from '../framework/listers.ts';
import { errorStatus, SKIP, type Status, unresolvable, unschedulable } from '../framework/status.ts';
import { claimNameOf, classOf, hintForOwnClaim } from './volume-claims.ts';

const NAME = 'NodeVolumeLimits';
const TOO_MANY = unschedulable(NAME, 'node(s) exceed max volume count');

/** Maps each volume to its driver. */
type Volumes = Map<string, string>;

const EVENTS: ReturnType<NonNullable<AnyPlugin['events']>> = [
  { resource: 'CSINode', actions: Action.Add },
  {
    resource: 'AssignedPod',
    actions: Action.Delete,
    hint: (_pod, old) => (hasClaims(old as Pod) ? 'Queue' : 'Skip'),
  },
  { resource: 'VolumeAttachment', actions: Action.Delete, hint: ({ pod }) => (hasClaims(pod) ? 'Queue' : 'Skip') },
  { resource: 'PersistentVolumeClaim', actions: Action.Add, hint: hintForOwnClaim },
];

/**
 * Enforces each CSI driver's limit on attached volumes per node. Source: kubernetes v1.32
 * plugins/nodevolumelimits/csi.go. Differs: in-tree volumes don't count toward any driver's limit.
 */
export function nodeVolumeLimits(handle: Handle): AnyPlugin {
  const { listers } = handle;
  const key = handle.stateKey<ReadonlyMap<string, Volumes>>(NAME);

  /** Adds the pod's CSI volumes. A missing PVC is an error for the new pod, but not for an existing one. */
  function collect(pod: Pod, volumes: Volumes, isNew: boolean): Status | null {
    const namespace = pod.metadata!.namespace ?? '';
    for (const volume of pod.spec!.volumes ?? []) {
      const name = claimNameOf(pod, volume);
      if (name === undefined) continue;
      if (name === '') return errorStatus(NAME, 'PersistentVolumeClaim had no name');
      const claim = listers.persistentVolumeClaims.get(namespace, name);
      if (claim === undefined) {
        if (isNew)
          return unresolvable(NAME, `looking up PVC ${namespace}/${name}: persistentvolumeclaim "${name}" not found`);
        continue;
      }
      const [driver, id] = driverAndVolume(claim, namespace);
      if (driver !== '') volumes.set(`${driver}/${id}`, driver);
    }
    return null;
  }

  /** Returns a PVC's driver and volume handle. An unbound PVC uses its class's provisioner and a unique ID. */
  function driverAndVolume(claim: PersistentVolumeClaim, namespace: string): readonly [string, string] {
    const volumeName = claim.spec?.volumeName;
    const volume = volumeName ? listers.persistentVolumes.get('', volumeName) : undefined;
    if (volume !== undefined) {
      const csi = volume.spec?.csi;
      return csi ? [csi.driver, csi.volumeHandle] : ['', ''];
    }
    const className = classOf(claim);
    const provisioner = className === '' ? undefined : listers.storageClasses.get('', className)?.provisioner;
    return provisioner ? [provisioner, `unbound-${namespace}/${claim.metadata!.name}`] : ['', ''];
  }

  return {
    name: NAME,
    events: () => EVENTS,
    preFilter(state, { pod }) {
      if (!hasClaims(pod)) return SKIP;
      state.write(key, attachments(listers));
      return null;
    },
    filter(state, { pod }, node) {
      const csiNode = listers.csiNodes.get('', node.name);
      const limits = limitsOf(csiNode);
      const wanted: Volumes = new Map();
      const error = collect(pod, wanted, true);
      if (error !== null) return error;
      if (wanted.size === 0 || limits.size === 0) return null;
      const used: Volumes = new Map();
      for (const other of node.pods) collect(other.pod, used, false);
      const counts = new Map<string, number>();
      // A volume that several pods share is attached once.
      for (const driver of new Map([...(state.read(key)?.get(node.name) ?? []), ...used]).values())
        counts.set(driver, (counts.get(driver) ?? 0) + 1);
      const asked = new Set<string>();
      for (const [id, driver] of wanted) {
        if (used.has(id)) continue;
        counts.set(driver, (counts.get(driver) ?? 0) + 1);
        asked.add(driver);
      }
      for (const driver of asked) if (counts.get(driver)! > (limits.get(driver) ?? Infinity)) return TOO_MANY;
      return null;
    },
  };
}

/** Returns the attached volumes by node. A volume stays attached for a while after its last pod is deleted. */
function attachments(listers: Listers): ReadonlyMap<string, Volumes> {
  const byNode = new Map<string, Volumes>();
  for (const { spec } of listers.volumeAttachments.all() as Iterable<VolumeAttachment>) {
    const csi = listers.persistentVolumes.get('', spec.source.persistentVolumeName ?? '')?.spec?.csi;
    if (!csi) continue;
    const volumes: Volumes = byNode.get(spec.nodeName) ?? new Map<string, string>();
    byNode.set(spec.nodeName, volumes.set(`${spec.attacher}/${csi.volumeHandle}`, spec.attacher));
  }
  return byNode;
}

const hasClaims = (pod: Pod): boolean =>
  pod.spec!.volumes?.some((volume) => claimNameOf(pod, volume) !== undefined) ?? false;

function limitsOf(csiNode: CSINode | undefined): ReadonlyMap<string, number> {
  const limits = new Map<string, number>();
  for (const { name, allocatable } of csiNode?.spec.drivers ?? [])
    if (allocatable?.count !== undefined) limits.set(name, allocatable.count);
  return limits;
}
