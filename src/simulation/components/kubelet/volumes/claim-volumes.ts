import type { Node, PersistentVolume, Volume } from 'kubernetes-types/core/v1.d.ts';
import { addMember } from '../../../../protocol/collections.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, type SharedInformer } from '../../../client-go/index.ts';
import { persistentVolumeClaims, persistentVolumes } from '../../../client-go/resources.ts';
import { type CsiVolume, isCsiError } from '../../../contracts/csi.ts';
import { isNetworkFailure, type Process } from '../../../engine/index.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import type { CsiPlugins } from './csi-plugins.ts';
import { mountNfs } from './nfs.ts';
import { machineDirectory, type VolumeFiles } from './machine-directories.ts';
import { OperationBackoff } from './operation-backoff.ts';
import { applyFsGroup } from './ownership.ts';

/** How long a sync waits for a pod's volumes. Source: kubernetes v1.32 pkg/kubelet/volumemanager/volume_manager.go, podAttachAndMountTimeout. */
const WAIT_US = 123_000_000;
/** The time to find the device, check the file system and mount it. */
const MOUNT_US = 150_000;

/** A PVC's volume that's being mounted into a pod. */
interface Wanted {
  readonly name: string;
  readonly volume: Typed<PersistentVolume>;
  /** The volume's name in the node's status, or undefined if it doesn't need attaching. */
  readonly unique: string | undefined;
}

/** Why a PVC's volume couldn't be mounted. */
export interface MountFailure {
  /**
   * The event message. Absent if the wait only timed out. Source: kubernetes v1.32 pkg/kubelet/kubelet.go, SyncPod, at
   * WaitForAttachAndMount.
   */
  readonly words?: string;
  /** A failed operation is retried on its own. Any other failure ends the pod's sync. */
  readonly isOperation: boolean;
}

/**
 * Manages PVC volumes: waits until they're attached to this node, mounts them, and unmounts them. Source: kubernetes
 * v1.32 pkg/kubelet/volumemanager, pkg/volume/csi, pkg/volume/local.
 */
export class ClaimVolumes extends KubeletComponent {
  /** The pods that use each attachable volume, from the mount request until the unmount. */
  private readonly users = new Map<string, Set<string>>();
  private readonly nodes: SharedInformer<Typed<Node>>;
  private readonly plugins: CsiPlugins;
  private readonly mounted = new Map<string, Wanted[]>();

  constructor(context: KubeletContext, nodes: SharedInformer<Typed<Node>>, plugins: CsiPlugins) {
    super(context);
    this.nodes = nodes;
    this.plugins = plugins;
  }

  /** Returns the value for the node's `status.volumesInUse`. */
  inUse(): readonly string[] {
    return [...this.users.keys()].sort(compareStrings);
  }

  /**
   * Mounts the volumes that aren't in `files` yet, while `isWanted` holds. Returns undefined once all are mounted or no
   * longer needed.
   */
  *mount(
    pod: PodObject,
    claims: readonly Volume[],
    files: Map<string, VolumeFiles>,
    isWanted: () => boolean,
  ): Process<MountFailure | undefined> {
    const missing = claims.filter(({ name }) => !files.has(name));
    if (missing.length === 0) return undefined;
    const untilUs = this.context.nowUs + WAIT_US;
    const wanted: Wanted[] = [];
    for (const volume of missing) {
      const found = yield* this.resolve(pod, volume);
      if (typeof found === 'string')
        return {
          words: waitText(
            missing.map(({ name }) => name),
            volume.name,
            found,
          ),
          isOperation: false,
        };
      wanted.push(found);
      if (found.unique !== undefined) addMember(this.users, found.unique, pod.metadata.uid!);
    }
    for (const one of wanted) {
      const failure = yield* this.mountOne(pod, one, files, untilUs, isWanted);
      if (failure !== undefined || !isWanted()) return failure;
    }
    return undefined;
  }

  private *mountOne(
    pod: PodObject,
    one: Wanted,
    files: Map<string, VolumeFiles>,
    untilUs: number,
    isWanted: () => boolean,
  ): Process<MountFailure | undefined> {
    if (one.unique !== undefined && !(yield* this.attached(pod, one.unique, untilUs, isWanted)))
      return { isOperation: false };
    const made = yield* this.open(pod, one.volume);
    if (typeof made === 'string') return { words: made, isOperation: true };
    if (takesFsGroup(pod, one, made)) applyFsGroup(made, pod.spec!.securityContext);
    files.set(one.name, made);
    const uid = pod.metadata.uid!;
    this.mounted.set(uid, [...(this.mounted.get(uid) ?? []), one]);
    this.context.self.why('kubelet.mounted-volume', podAbout(pod), {
      volume: one.name,
      persistentVolume: one.volume.metadata.name!,
    });
    return undefined;
  }

  /** Unmounts a pod's volumes after its containers have exited. */
  unmount(uid: string): void {
    for (const { volume } of this.mounted.get(uid) ?? []) {
      const { csi } = volume.spec!;
      if (csi) this.context.self.spawn(this.plugins.unpublish(csi.driver, csi.volumeHandle));
    }
    this.mounted.delete(uid);
    for (const [unique, users] of this.users) if (users.delete(uid) && users.size === 0) this.users.delete(unique);
  }

  /**
   * Returns the volume that a PVC is bound to, or an error message. Source: pkg/kubelet/volumemanager/populator,
   * createVolumeSpec.
   */
  private *resolve(pod: PodObject, volume: Volume): Process<Wanted | string> {
    const { client } = this.context;
    const { namespace, name: podName } = pod.metadata;
    const name = volume.persistentVolumeClaim?.claimName ?? `${podName}-${volume.name}`;
    const claim = yield* client.resource(persistentVolumeClaims).get(namespace!, name);
    if (isFailure(claim))
      return `error processing PVC ${namespace}/${name}: failed to fetch PVC from API server: ${claim.message}`;
    if (claim.metadata.deletionTimestamp) return `error processing PVC ${namespace}/${name}: PVC is being deleted`;
    if (claim.status?.phase !== 'Bound' || !claim.spec?.volumeName)
      return `error processing PVC ${namespace}/${name}: PVC is not bound`;
    const found = yield* client.resource(persistentVolumes).get('', claim.spec.volumeName);
    if (isFailure(found))
      return `error processing PVC ${namespace}/${name}: failed to fetch PV ${claim.spec.volumeName} from API server: ${isNotFound(found) ? found.message : 'timed out waiting for the condition'}`;
    const { csi } = found.spec!;
    return {
      name: volume.name,
      volume: found,
      unique:
        csi && (yield* this.plugins.needsAttach(csi.driver))
          ? `kubernetes.io/csi/${csi.driver}^${csi.volumeHandle}`
          : undefined,
    };
  }

  /** Waits until the node's status says that the volume is in use here, and attached. Source: pkg/volume/util/operationexecutor, GenerateVerifyControllerAttachedVolumeFunc. */
  private *attached(pod: PodObject, unique: string, untilUs: number, isWanted: () => boolean): Process<boolean> {
    if (this.isAttached(unique)) return true;
    this.context.self.why('kubelet.waits-for-volume', podAbout(pod), { volume: unique });
    const backoff = new OperationBackoff(this.context);
    while (isWanted() && this.context.nowUs < untilUs) {
      yield* backoff.wait(isWanted, untilUs);
      if (this.isAttached(unique)) return true;
    }
    return false;
  }

  private isAttached(unique: string): boolean {
    const status = this.nodes.get('', this.context.options.nodeName)?.status;
    return (
      (status?.volumesInUse?.includes(unique) && status.volumesAttached?.some(({ name }) => name === unique)) ?? false
    );
  }

  /** Returns the volume's files, or an error message. */
  private *open(pod: PodObject, { metadata, spec }: Typed<PersistentVolume>): Process<VolumeFiles | string> {
    yield MOUNT_US;
    const { csi, hostPath, local, nfs } = spec!;
    if (nfs && !this.context.self.engine.leniency.mountsNfsLocally) {
      const isMounted = (): boolean => this.mounted.has(pod.metadata.uid!);
      return yield* mountNfs(this.context, { pod, name: metadata.name!, source: nfs, isMounted });
    }
    if (!csi) return machineDirectory(this.context.self.machine, hostPath?.path ?? local?.path ?? metadata.name!);
    const reply = yield* this.plugins.publish(csi.driver, csi.volumeHandle);
    if (isNetworkFailure(reply))
      return `MountVolume.MountDevice failed for volume "${metadata.name}" : rpc error: code = DeadlineExceeded desc = context deadline exceeded`;
    if (isCsiError(reply)) return `MountVolume.MountDevice failed for volume "${metadata.name}" : ${reply.error}`;
    return (reply as CsiVolume).files;
  }
}

/** The kubelet changes the group of disks and `local` volumes, but not of `hostPath`, NFS or read-only volumes. */
function takesFsGroup(pod: PodObject, { name, volume }: Wanted, { device }: VolumeFiles): boolean {
  if (pod.spec!.volumes!.find((one) => one.name === name)?.persistentVolumeClaim?.readOnly) return false;
  return volume.spec!.local !== undefined || device?.name.startsWith('/dev/') === true;
}

/** Source: kubernetes v1.32 pkg/kubelet/volumemanager/volume_manager.go, WaitForAttachAndMount. */
function waitText(unmounted: readonly string[], unknown: string, error: string): string {
  return `Unable to attach or mount volumes: unmounted volumes=[${[...unmounted].sort(compareStrings).join(' ')}], unattached volumes=[], failed to process volumes=[${unknown}]: ${error}`;
}
