import type {
  ConfigMapProjection,
  DownwardAPIVolumeFile,
  HostPathVolumeSource,
  KeyToPath,
  Node,
  PodSpec,
  SecretProjection,
  Volume,
} from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import type { Mount } from '../../../contracts/cri.ts';
import type { SharedInformer } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import type { NewerVolume } from '../../../kinds/core/pod/newer-fields.ts';
import type { ConfigKind, ConfigSource } from '../config-source.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import { fieldValue, resourceValue } from '../runtime/field-ref.ts';
import { AccountVolumes, isAccountVolume } from './account-volume.ts';
import { Subdirectory } from '../../../linux/index.ts';
import type { ClaimVolumes, MountFailure } from './claim-volumes.ts';
import { canChange, ConfigWatches } from './config-watches.ts';
import { CsiPlugins } from './csi-plugins.ts';
import { EmptyDirectory, emptyDirectory } from './empty-dir.ts';
import { hostPathFiles } from './host-path.ts';
import { kubeletFeaturesModule } from '../lazy.ts';
import type { VolumeFiles } from './machine-directories.ts';
import { ACCOUNT_ORIGIN, prepareSubPath, writtenOrigin } from './ownership.ts';
import { VolumeUsage, type VolumeUse } from './usage.ts';

/** A volume whose files couldn't be written. */
interface MountProblem {
  readonly volume: string;
  readonly problem: string;
}

const isProblem = (made: VolumeFiles | MountProblem): made is MountProblem => 'problem' in made;
const wordsOf = ({ volume, problem }: MountProblem): string =>
  `MountVolume.SetUp failed for volume "${volume}" : ${problem}`;

export const POD_VOLUMES = 'kubelet/pods';
/** The polling interval for a pod that's waiting for its volumes. */
export const VOLUME_POLL_US = 300_000;

/**
 * Manages the volumes of this node's pods and their contents. Source: kubernetes v1.32 pkg/kubelet/volumemanager,
 * pkg/volume.
 */
export class VolumeManager extends KubeletComponent {
  /** Keyed by pod and volume and stored on disk, so that containers and a restarted kubelet see the same files. */
  private readonly pods: Map<string, Map<string, VolumeFiles>>;
  private readonly configs: ConfigSource;
  private readonly accounts: AccountVolumes;
  private claims: ClaimVolumes | undefined;
  private readonly nodes: SharedInformer<Typed<Node>>;
  private readonly measured: VolumeUsage;
  readonly watches: ConfigWatches;
  private readonly plugins = new CsiPlugins(this.context);

  constructor(context: KubeletContext, configs: ConfigSource, nodes: SharedInformer<Typed<Node>>) {
    super(context);
    this.nodes = nodes;
    this.configs = configs;
    this.watches = new ConfigWatches(context);
    this.measured = new VolumeUsage(context);
    const { disk } = context.self.machine;
    this.pods =
      (disk.get(POD_VOLUMES) as Map<string, Map<string, VolumeFiles>> | undefined) ??
      new Map<string, Map<string, VolumeFiles>>();
    disk.set(POD_VOLUMES, this.pods);
    for (const volumes of this.pods.values()) forgetLost(volumes, context.boots);
    this.accounts = new AccountVolumes(context);
  }

  /** Registers the node's CSI drivers. */
  registerPlugins(nodeUid: string): Process<void> {
    return this.plugins.register(nodeUid);
  }

  /** The attachable volumes that pods here use or wait for, as the node's status names them. */
  inUse(): readonly string[] {
    return this.claims?.inUse() ?? [];
  }

  /**
   * Mounts the missing volumes while `isWanted` holds, and returns the failures. Only volume types with readable
   * contents get files.
   */
  *mount(pod: PodObject, isWanted: () => boolean): Process<readonly MountFailure[]> {
    const problems: MountFailure[] = [];
    const volumes = pod.spec!.volumes ?? [];
    let mounted = this.pods.get(pod.metadata.uid!);
    if (mounted && (this.watches.takeStale(pod.metadata.uid!) || !this.watches.follows(pod.metadata.uid!)))
      yield* this.refresh(pod, mounted);
    for (const volume of volumes) {
      if (isAccountVolume(volume) || isClaim(volume) || mounted?.has(volume.name)) continue;
      const hasServer = volume.nfs && !this.context.self.engine.leniency.mountsNfsLocally;
      const made = yield* hasServer ? this.nfs(pod, volume) : this.make(pod, volume);
      if (typeof made === 'string' || isProblem(made)) {
        problems.push({ words: typeof made === 'string' ? made : wordsOf(made), isOperation: true });
        continue;
      }
      if (!mounted) this.pods.set(pod.metadata.uid!, (mounted = new Map<string, VolumeFiles>()));
      mounted.set(volume.name, made);
    }
    if (problems.length === 0) this.watches.follow(pod);
    if (!volumes.some(isClaim)) return problems;
    if (!mounted) this.pods.set(pod.metadata.uid!, (mounted = new Map<string, VolumeFiles>()));
    const { ClaimVolumes } = yield* kubeletFeaturesModule.load();
    this.claims ??= new ClaimVolumes(this.context, this.nodes, this.plugins);
    const failure = yield* this.claims.mount(pod, volumes.filter(isClaim), mounted, isWanted);
    return failure === undefined ? problems : [...problems, failure];
  }

  /** Fills the pod's token volume, if it has one, before its containers are accessed. */
  fillAccount(pod: PodObject): Process<void> {
    return this.accounts.fill(pod, (volume) => this.projected(pod, volume));
  }

  /** Returns the text of a file in a mounted volume, or undefined if there's none. */
  read(pod: PodObject, volume: string, path: string): string | undefined {
    return this.pods.get(pod.metadata.uid!)?.get(volume)?.get(path);
  }

  /** Returns a container's mounts, or undefined if it has none. `expand` substitutes its environment variables. */
  mounts(
    pod: PodObject,
    spec: PodSpec['containers'][number],
    expand: (text: string) => string,
  ): readonly Mount[] | undefined {
    const mounted = this.pods.get(pod.metadata.uid!);
    if (!spec.volumeMounts) return undefined;
    const mounts: Mount[] = [];
    for (const { name, mountPath, readOnly, subPath: plain, subPathExpr } of spec.volumeMounts) {
      const subPath = subPathExpr ? expand(subPathExpr) : plain;
      const volume = pod.spec!.volumes?.find((candidate) => candidate.name === name);
      const files =
        mounted?.get(name) ?? (volume && isAccountVolume(volume) ? this.accounts.files(pod.metadata.uid!) : undefined);
      if (!files || !volume) continue;
      const containerPath = mountPath.replace(/(.)\/$/, '$1');
      const { image } = volume as NewerVolume;
      if (image) {
        mounts.push({ containerPath, readOnly: true, files, image: { reference: image.reference!, subPath } });
        continue;
      }
      if (subPath) prepareSubPath(files, subPath);
      mounts.push({
        origin: isAccountVolume(volume) ? ACCOUNT_ORIGIN : (writtenOrigin(volume, subPath) ?? { device: files.device }),
        containerPath,
        readOnly: readOnly === true || isReadOnly(volume) || mounted?.get(name)?.isReadOnly === true,
        files: !subPath
          ? files
          : isWrittenByKubelet(volume)
            ? copyOf(files, subPath)
            : new Subdirectory(files, subPath),
      });
    }
    return mounts.sort((a, b) => b.containerPath.length - a.containerPath.length);
  }

  /** Returns the last measured usage of a pod's volumes. */
  usage(pod: PodObject): readonly VolumeUse[] {
    return this.measured.of(pod, this.pods.get(pod.metadata.uid!));
  }

  /** Returns whether the volumes were written to since they were measured. */
  isUsageStale(pod: PodObject): boolean {
    return this.measured.isStale(pod, this.pods.get(pod.metadata.uid!));
  }

  unmount(uid: string): void {
    for (const files of this.pods.get(uid)?.values() ?? []) if (files instanceof EmptyDirectory) files.clear();
    this.pods.delete(uid);
    this.measured.forget(uid);
    this.accounts.forget(uid);
    this.watches.forget(uid);
    this.claims?.unmount(uid);
  }

  /** Rewrites the volumes whose source changed. Containers with a subPath mount keep the old contents. */
  private *refresh(pod: PodObject, mounted: ReadonlyMap<string, VolumeFiles>): Process<void> {
    for (const volume of pod.spec!.volumes ?? []) {
      const files = canChange(volume) ? mounted.get(volume.name) : undefined;
      if (!files) continue;
      const made = yield* this.make(pod, volume);
      if (isProblem(made)) this.context.recorder.event(pod, 'Warning', 'FailedMount', wordsOf(made));
      else this.rewrite(pod, volume.name, files, made);
    }
  }

  private rewrite(pod: PodObject, volume: string, files: VolumeFiles, made: VolumeFiles): void {
    if (files.size === made.size && [...made].every(([path, text]) => files.get(path) === text)) return;
    files.clear();
    for (const [path, text] of made) files.set(path, text);
    this.context.options.runtime().touch();
    this.context.self.why('kubelet.refreshed-volume', podAbout(pod), { volume });
  }

  private *make(pod: PodObject, volume: Volume): Process<VolumeFiles | MountProblem> {
    const { configMap, secret, projected, downwardAPI, hostPath, emptyDir } = volume;
    if (configMap)
      return yield* this.config(pod, volume.name, 'configmap', configMap.name!, configMap.items, configMap.optional);
    if (secret)
      return yield* this.config(pod, volume.name, 'secret', secret.secretName!, secret.items, secret.optional);
    if (downwardAPI) return this.downward(pod, downwardAPI.items ?? []);
    if (projected) return yield* this.projected(pod, volume);
    if (hostPath) return this.hostPath(volume.name, hostPath);
    return emptyDir ? emptyDirectory(this.context, pod, emptyDir) : new Map();
  }

  private *nfs(pod: PodObject, { name, nfs }: Volume): Process<VolumeFiles | string> {
    const isMounted = (): boolean => this.pods.has(pod.metadata.uid!);
    return yield* (yield* kubeletFeaturesModule.load()).mountNfs(this.context, { pod, name, source: nfs!, isMounted });
  }

  private hostPath(volume: string, source: HostPathVolumeSource): VolumeFiles | MountProblem {
    const files = hostPathFiles(this.context, source);
    return 'problem' in files ? { volume, problem: files.problem } : files;
  }

  private *config(
    pod: PodObject,
    volume: string,
    kind: ConfigKind,
    name: string,
    items: readonly KeyToPath[] | undefined,
    optional: boolean | undefined,
  ): Process<VolumeFiles | MountProblem> {
    const data = yield* this.configs.get(kind, pod.metadata.namespace!, name);
    if (data === 'missing') return optional ? new Map() : { volume, problem: `${kind} "${name}" not found` };
    if ('problem' in data) return { volume, problem: data.problem };
    if (!items) return new Map(data);
    const files: VolumeFiles = new Map();
    for (const { key, path } of items) {
      const text = data.get(key);
      if (text !== undefined) files.set(path, text);
      else if (!optional)
        return {
          volume,
          problem: `${kind === 'secret' ? 'references non-existent secret key' : 'configmap references non-existent config key'}: ${key}`,
        };
    }
    return files;
  }

  private *projected(pod: PodObject, volume: Volume): Process<VolumeFiles | MountProblem> {
    const files: VolumeFiles = new Map();
    for (const source of volume.projected!.sources ?? []) {
      if (source.serviceAccountToken) {
        const token = yield* this.accounts.token(pod, source.serviceAccountToken);
        if (typeof token !== 'string') return { volume: volume.name, problem: token.problem };
        files.set(source.serviceAccountToken.path, token);
        continue;
      }
      const reference: ConfigMapProjection | SecretProjection | undefined = source.configMap ?? source.secret;
      const made: VolumeFiles | MountProblem = reference
        ? yield* this.config(
            pod,
            volume.name,
            source.configMap ? 'configmap' : 'secret',
            reference.name!,
            reference.items,
            reference.optional,
          )
        : this.downward(pod, source.downwardAPI?.items ?? []);
      if (isProblem(made)) return made;
      for (const [path, text] of made) files.set(path, text);
    }
    return files;
  }

  private downward(pod: PodObject, items: readonly DownwardAPIVolumeFile[]): VolumeFiles {
    const { hostIp, options } = this.context;
    const facts = { podIp: pod.status?.podIP ?? '', hostIp, nodeName: options.nodeName };
    const files: VolumeFiles = new Map();
    for (const { path, fieldRef, resourceFieldRef } of items) {
      const container =
        pod.spec!.containers.find(({ name }) => name === resourceFieldRef?.containerName) ?? pod.spec!.containers[0];
      const text = fieldRef
        ? fieldValue(pod, fieldRef.fieldPath, facts)
        : resourceFieldRef
          ? resourceValue(pod, container, resourceFieldRef.resource, resourceFieldRef.divisor, options.capacity)
          : '';
      files.set(path, text ?? '');
    }
    return files;
  }
}

/** Drops memory-backed volumes after a reboot, so that they're recreated. */
function forgetLost(volumes: Map<string, VolumeFiles>, boots: number): void {
  for (const [name, files] of volumes)
    if (files instanceof EmptyDirectory && files.boot !== undefined && files.boot !== boots) volumes.delete(name);
}

const isWrittenByKubelet = ({ configMap, secret, projected, downwardAPI }: Volume): boolean =>
  !!(configMap ?? secret ?? projected ?? downwardAPI);
const isReadOnly = (volume: Volume): boolean =>
  (volume.persistentVolumeClaim ?? volume.nfs)?.readOnly === true || isWrittenByKubelet(volume);

/** Copies a subPath of a volume, either a directory or one file. Later updates by the kubelet don't reach the copy. */
function copyOf(files: VolumeFiles, path: string): VolumeFiles {
  const part: VolumeFiles = new Map();
  const whole = files.get(path);
  if (whole !== undefined) part.set('', whole);
  for (const [name, text] of files) if (name.startsWith(`${path}/`)) part.set(name.slice(path.length + 1), text);
  return part;
}

const isClaim = (volume: Volume): boolean =>
  volume.persistentVolumeClaim !== undefined || volume.ephemeral !== undefined;
