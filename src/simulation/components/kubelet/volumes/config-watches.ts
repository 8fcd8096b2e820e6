import type { Volume } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { type Resource, resources, SharedInformer } from '../../../client-go/index.ts';
import type { Process, Task } from '../../../engine/index.ts';
import type { ConfigKind } from '../config-source.ts';
import { type PodObject, KubeletComponent } from '../context.ts';
import { isAccountVolume } from './account-volume.ts';

/** The longest time between two syncs of a pod: `syncFrequency` plus 50% jitter. */
const LONGEST_RESYNC_US = 90_000_000;

interface Watched {
  readonly informer: SharedInformer<KubeObject>;
  readonly task: Task;
  readonly users: Set<string>;
}

/**
 * Watches each ConfigMap and Secret that this node's pods mount, and the pod metadata exposed in volumes. Source:
 * kubernetes v1.32 pkg/kubelet/util/manager/watch_based_manager.go. Differs: a changed ConfigMap, Secret or label
 * reaches a mounted volume at a random time within 90 s. Volumes are synced only after a change.
 */
export class ConfigWatches extends KubeletComponent {
  /** Called when a pod's next sync is due. */
  onDue: ((uid: string) => void) | undefined;
  private readonly watched = new Map<string, Watched>();
  private readonly followers = new Map<string, { readonly keys: Set<string>; readonly showsMetadata: boolean }>();
  private readonly stale = new Set<string>();

  /** Starts watching the objects that a pod mounts. */
  follow(pod: PodObject): void {
    const uid = pod.metadata.uid!;
    const volumes = (pod.spec!.volumes ?? []).filter(canChange);
    if (volumes.length === 0 || this.followers.has(uid)) return;
    const keys = new Set<string>();
    for (const volume of volumes)
      for (const [kind, name] of namesIn(volume)) keys.add(`${kind}/${pod.metadata.namespace}/${name}`);
    this.followers.set(uid, { keys, showsMetadata: volumes.some(showsMetadata) });
    for (const key of keys) this.watch(key).users.add(uid);
  }

  forget(uid: string): void {
    this.stale.delete(uid);
    const follower = this.followers.get(uid);
    this.followers.delete(uid);
    for (const key of follower?.keys ?? []) {
      const watched = this.watched.get(key)!;
      watched.users.delete(uid);
      if (watched.users.size > 0) continue;
      this.watched.delete(key);
      watched.task.cancel();
      watched.informer.stop();
    }
  }

  follows(uid: string): boolean {
    return this.followers.has(uid);
  }

  /** Returns whether anything changed since the pod's files were written, and clears the flag. */
  takeStale(uid: string): boolean {
    return this.stale.delete(uid);
  }

  /** Returns whether a change to the pod affects its files, in which case it's synced immediately. */
  metadataChanged(before: PodObject, pod: PodObject): boolean {
    const uid = pod.metadata.uid!;
    if (this.followers.get(uid)?.showsMetadata !== true) return false;
    if (
      same(before.metadata.labels, pod.metadata.labels) &&
      same(before.metadata.annotations, pod.metadata.annotations)
    )
      return false;
    this.stale.add(uid);
    return true;
  }

  private watch(key: string): Watched {
    const known = this.watched.get(key);
    if (known) return known;
    const [kind, namespace, name] = key.split('/') as [ConfigKind, string, string];
    const resource = (kind === 'secret' ? resources.secrets : resources.configMaps) as unknown as Resource<KubeObject>;
    const informer = new SharedInformer<KubeObject>(this.context.client, resource, {
      namespace,
      query: { fieldSelector: `metadata.name=${name}` },
    });
    const watched: Watched = { informer, task: this.context.self.spawn(informer.run()), users: new Set() };
    this.watched.set(key, watched);
    const changed = (): void => {
      for (const uid of watched.users) this.due(uid);
    };
    informer.addHandler({
      onAdd: (_object, initial) => void (initial || changed()),
      onUpdate: changed,
      onDelete: changed,
    });
    return watched;
  }

  /** The pod sees the change at its next periodic sync, or sooner if something else triggers a sync. */
  private due(uid: string): void {
    if (this.stale.has(uid)) return;
    this.stale.add(uid);
    const { self, random } = this.context;
    self.spawn(this.resync(uid, random.int(LONGEST_RESYNC_US)));
  }

  private *resync(uid: string, afterUs: number): Process<void> {
    yield afterUs;
    if (this.stale.has(uid)) this.onDue?.(uid);
  }
}

/** Returns whether a volume's files come from a source that can change. */
export const canChange = (volume: Volume): boolean =>
  (volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI) !== undefined &&
  !isAccountVolume(volume);

const showsMetadata = ({ downwardAPI, projected }: Volume): boolean =>
  downwardAPI !== undefined || (projected?.sources ?? []).some((source) => source.downwardAPI);

function namesIn({ configMap, secret, projected }: Volume): [ConfigKind, string][] {
  const names: [ConfigKind, string][] = [];
  if (configMap) names.push(['configmap', configMap.name!]);
  if (secret) names.push(['secret', secret.secretName!]);
  for (const source of projected?.sources ?? []) {
    if (source.configMap) names.push(['configmap', source.configMap.name!]);
    if (source.secret) names.push(['secret', source.secret.name!]);
  }
  return names;
}

function same(a: Readonly<Record<string, string>> = {}, b: Readonly<Record<string, string>> = {}): boolean {
  if (a === b) return true;
  const entries = Object.entries(a);
  return entries.length === Object.entries(b).length && entries.every(([key, value]) => b[key] === value);
}
