import type { ManifestInspection } from '../../../../protocol/insides/kubelet.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isFailure, resources, type SharedInformer } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { MANIFEST_DIRECTORY, watchedDirectory, writeLog } from '../../../linux/index.ts';
import { type KubeletContext, podAbout, type PodObject, KubeletComponent } from '../context.ts';
import type { PodWorker, PodWorkers } from '../pod-workers.ts';
import { mirrored, mirrorOf, staticPod } from './static-pod.ts';

/** The part of the kubelet that runs static pods. */
interface StaticPodRunner {
  readonly workers: PodWorkers;
  add(pod: PodObject): void;
  remove(uid: string): void;
}

/** The delay before the kubelet notices a change in the directory. */
const NOTICE_US = 50_000;
const RETRY_US = 1_000_000;
const RESYNC_US = 60_000_000;

/**
 * Manages static pods and their mirror pods. Static pods run without an API server. Source: kubernetes v1.32
 * pkg/kubelet/config/file.go; pkg/kubelet/kubelet.go, SyncPod; pkg/kubelet/pod/mirror_client.go. Differs: changes to
 * static pod manifests are noticed immediately. The directory isn't polled every 20 s.
 */
export class StaticPods extends KubeletComponent {
  /** What the directory held when it was last read. Only the inspection uses this. */
  manifests: readonly ManifestInspection[] = [];
  private readonly pods = new Map<string, PodObject>();
  /** The UIDs of pods that are waiting for another pod with the same name to terminate. */
  private readonly waiting = new Set<string>();
  /** The UIDs of pods whose mirror pod is being updated. */
  private readonly mirroring = new Set<string>();
  private armed = false;
  private readonly runner: StaticPodRunner;
  private readonly informer: SharedInformer<PodObject>;
  private readonly nodeUid: () => string | undefined;
  private readonly renewStatus: (uid: string) => void;
  private readonly client = this.context.client.resource(resources.pods);
  private readonly directory = watchedDirectory(
    this.context.self.machine,
    this.context.options.staticPodPath ?? MANIFEST_DIRECTORY,
  );

  constructor(
    context: KubeletContext,
    runner: StaticPodRunner,
    informer: SharedInformer<PodObject>,
    nodeUid: () => string | undefined,
    renewStatus: (uid: string) => void,
  ) {
    super(context);
    this.runner = runner;
    this.informer = informer;
    this.nodeUid = nodeUid;
    this.renewStatus = renewStatus;
  }

  /** Reads the directory now and whenever its contents change. */
  start(): void {
    const { self } = this.context;
    const { starts } = self;
    this.directory.onChange = () => {
      if (self.alive && self.starts === starts) this.look();
    };
    this.compare();
  }

  has(uid: string): boolean {
    return this.pods.has(uid);
  }

  /** Handles a mirror pod that was created, changed or deleted. */
  mirrorChanged(mirror: PodObject): void {
    const uid = mirrored(mirror)!;
    const worker = this.runner.workers.get(uid);
    if (!worker) return void this.context.self.spawn(this.deleteMirror(mirror));
    this.renewStatus(uid);
    this.update(uid);
  }

  /**
   * Brings a static pod's mirror pod up to date. Source: kubernetes v1.32 pkg/kubelet/kubelet.go, SyncPod. Differs: a
   * static pod doesn't wait for its mirror pod, because the API server may depend on that static pod.
   */
  mirror(worker: PodWorker): void {
    if (this.mirroring.has(worker.uid)) return;
    this.mirroring.add(worker.uid);
    this.context.self.spawn(this.ensureMirror(worker)).onDone = () => this.mirroring.delete(worker.uid);
  }

  private *ensureMirror({ pod, uid }: PodWorker): Process<void> {
    const nodeUid = this.nodeUid();
    if (nodeUid === undefined || !this.informer.hasSynced) return;
    const { namespace, name } = pod.metadata;
    const mirror = this.informer.get(namespace!, name!);
    if (mirror && !mirror.metadata.deletionTimestamp && mirrored(mirror) === uid) return;
    if (mirror) yield* this.deleteMirror(mirror);
    this.context.self.why('kubelet.mirrored', podAbout(pod));
    const reply = yield* this.client.create(mirrorOf(pod, this.context.options.nodeName, nodeUid) as PodObject);
    if (isFailure(reply) && reply.reason !== 'AlreadyExists') this.context.self.spawn(this.tryAgain(uid));
  }

  /** Creates mirror pods for the static pods that started before the pod informer synced. */
  mirrorAll(): void {
    for (const uid of this.pods.keys()) this.update(uid);
  }

  /** Retries at the pod's next periodic sync. */
  private *tryAgain(uid: string): Process<void> {
    yield this.context.jitter(RESYNC_US, 50);
    this.update(uid);
  }

  private update(uid: string): void {
    const worker = this.runner.workers.get(uid);
    if (worker?.state === 'sync') this.runner.workers.update(worker);
  }

  /** Deletes the mirror pod after the static pod has terminated and its file was removed. */
  *forget({ pod, uid }: PodWorker): Process<void> {
    const mirror = this.informer.get(pod.metadata.namespace!, pod.metadata.name!);
    if (mirror && mirrored(mirror) === uid) yield* this.deleteMirror(mirror);
  }

  private *deleteMirror({ metadata: { namespace, name, uid } }: KubeObject): Process<void> {
    yield* this.client.delete(namespace!, name!, { query: { gracePeriodSeconds: 0, preconditions: { uid } } });
  }

  private look(): void {
    if (this.armed) return;
    this.armed = true;
    this.context.self.spawn(this.read());
  }

  private *read(): Process<void> {
    yield NOTICE_US;
    this.armed = false;
    this.compare();
  }

  private compare(): void {
    const found = new Map<string, PodObject>();
    const manifests: ManifestInspection[] = [];
    const { self, options, nowUs } = this.context;
    for (const [file, content] of options.staticPodPath === '' ? [] : this.directory.files) {
      if (file.startsWith('.')) continue;
      const pod = staticPod(file, content, options.nodeName, nowUs, this.context.release);
      manifests.push(inspectManifest(file, pod));
      const path = `${options.staticPodPath ?? MANIFEST_DIRECTORY}/${file}`;
      if (typeof pod === 'string')
        writeLog(self, `"Could not process manifest file" err=${JSON.stringify(pod)} path="${path}"`);
      else found.set(pod.metadata.uid!, this.pods.get(pod.metadata.uid!) ?? pod);
    }
    this.manifests = manifests;
    self.touch();
    for (const uid of [...this.pods.keys()]) if (!found.has(uid)) this.drop(uid);
    for (const [uid, pod] of found) if (!this.pods.has(uid)) this.take(uid, pod);
  }

  private drop(uid: string): void {
    this.context.self.why('kubelet.static-pod-removed', podAbout(this.pods.get(uid)!));
    this.pods.delete(uid);
    if (!this.waiting.delete(uid)) this.runner.remove(uid);
  }

  private take(uid: string, pod: PodObject): void {
    this.pods.set(uid, pod);
    this.context.self.why('kubelet.static-pod', podAbout(pod));
    this.waiting.add(uid);
    this.context.self.spawn(this.begin(uid, pod));
  }

  /**
   * Starts a static pod once no other pod with its name is running. Source: kubernetes v1.32
   * pkg/kubelet/pod_workers.go, allowStaticPodStart.
   */
  private *begin(uid: string, pod: PodObject): Process<void> {
    const { name, namespace } = pod.metadata;
    const taken = (): boolean =>
      [...this.runner.workers.workers.values()].some(
        (worker) => worker.pod.metadata.name === name && worker.pod.metadata.namespace === namespace,
      );
    while (taken()) yield RETRY_US;
    if (this.waiting.delete(uid)) this.runner.add(pod);
  }
}

function inspectManifest(file: string, pod: PodObject | string): ManifestInspection {
  if (typeof pod === 'string') return { file, error: pod };
  const { namespace, name } = pod.metadata;
  return { file, pod: `${namespace}/${name}`, images: pod.spec!.containers.map(({ image }) => image ?? '') };
}
