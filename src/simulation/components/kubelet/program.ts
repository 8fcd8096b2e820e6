import type { DetailsOf, InspectionOf } from '../../../protocol/insides/index.ts';
import type { KubeletCall, ResourceMetrics } from '../../contracts/kubelet.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import { resources, SharedInformerFactory } from '../../client-go/index.ts';
import { NETWORK_DIRECTORY, watchedDirectory } from '../../linux/index.ts';
import { laterFieldsModule } from '../../kinds/schema/lazy.ts';
import { mirrored } from './config/static-pod.ts';
import { StaticPods } from './config/static-pods.ts';
import { KubeletContext } from './context.ts';
import { kubeletDetails } from './details.ts';
import { listenForHealth } from './health.ts';
import type { KubeletInspection } from '../../../protocol/insides/kubelet.ts';
import { Kubelet } from './kubelet.ts';
import { showLogFiles } from './log-files.ts';
import { LeaseController } from './node/heartbeat.ts';
import { RuntimeWatch } from './node/runtime-state.ts';
import { NodeStatusUpdater } from './node/status-updater.ts';
import type { KubeletOptions } from './options.ts';
import { PodCache } from './runtime/pod-cache.ts';
import { resourceMetrics } from './resource-metrics.ts';
import { kubeletFeaturesModule } from './lazy.ts';
import { StatusManager } from './status/manager.ts';

export type { KubeletOptions } from './options.ts';
import type { ContainerRole } from '../../contracts/image-overrides.ts';

/**
 * Runs one node's kubelet. It serves `kubelet` for logs and exec, and `shutdown` for the machine's init system. Its
 * `details` are `KubeletDetails`. Source: kubernetes v1.32 pkg/kubelet/kubelet.go, Run. Differs: the kubelet doesn't
 * record a `NodeAllocatableEnforced` event when it starts.
 */
export function kubeletProgram(options: KubeletOptions): Program {
  return function* (self: Actor): Process<void> {
    if (self.release.hasSchemaChanges) yield* laterFieldsModule.load();
    const context = new KubeletContext(self, options);
    const { nodeName } = options;
    const informers = new SharedInformerFactory(context.client);
    const pods = informers.informer(resources.pods, { query: { fieldSelector: `spec.nodeName=${nodeName}` } });
    const nodes = informers.informer(resources.nodes, { query: { fieldSelector: `metadata.name=${nodeName}` } });
    const services = informers.informer(resources.services);
    const cache = new PodCache(context);
    const runtime = new RuntimeWatch(context, cache);
    const node = new NodeStatusUpdater(context, nodes, runtime);
    const lease = new LeaseController(context);
    const statuses = new StatusManager(context, pods);
    const kubelet = new Kubelet(context, cache, statuses, nodes, services, runtime);
    node.pressure = () => kubelet.eviction.conditions;
    node.volumesInUse = () => kubelet.volumes.inUse();
    statuses.onGone = (uid) => kubelet.remove(uid);
    kubelet.shutdown.onBegin = () => runtime.shutDown();
    self.serve('shutdown', () => kubelet.shutdown.run());
    self.inspect = (): InspectionOf<'kubelet'> => inspect(kubelet, statuses, lease, runtime);
    self.details = (topic): DetailsOf<'kubelet'> | undefined =>
      topic === '' ? kubeletDetails(kubelet, statuses) : undefined;
    serveOthers(context, kubelet, cache);

    context.recorder.eventAbout(
      { kind: 'Node', name: nodeName, uid: nodeName },
      'Normal',
      'Starting',
      'Starting kubelet.',
    );
    self.spawn(cache.run(), 0);
    self.spawn(runtime.refresh(), 0);
    self.spawn(node.run(), 0);
    self.spawn(lease.run(), 0);
    self.spawn(statuses.run(), 0);
    const statics = new StaticPods(
      context,
      kubelet,
      pods,
      () => node.nodeUid,
      (uid) => statuses.renew(uid),
    );
    kubelet.statics = statics;
    self.spawn(startStatics(statics, context, cache));
    yield* node.registered.wait();
    if (options.storage) self.spawn(kubelet.volumes.registerPlugins(node.nodeUid!), 0);
    const followCidr = (podCIDR: string | undefined): void => {
      if (podCIDR) self.spawn(runtime.setPodCidr(podCIDR));
    };
    nodes.addHandler({ onWrite: (object) => followCidr(object.spec?.podCIDR) });
    if (options.findsNetwork) followNetwork(context, runtime);
    informers.start();
    yield* informers.waitForSync();
    yield* firstRelist(context, cache);
    pods.addHandler({
      onAdd: (pod) => (mirrored(pod) === undefined ? kubelet.add(pod) : statics.mirrorChanged(pod)),
      onUpdate: (_old, pod) => (mirrored(pod) === undefined ? kubelet.update(pod) : statics.mirrorChanged(pod)),
      onDelete: (pod) => (mirrored(pod) === undefined ? kubelet.remove(pod.metadata.uid!) : statics.mirrorChanged(pod)),
    });
    statics.mirrorAll();
    yield* kubelet.removeOrphans();
  };
}

/** The interval between runtime status checks. Source: pkg/kubelet/kubelet.go, Run. */
const RUNTIME_PERIOD_US = 5_000_000;

/** Detects the installation or removal of a network plugin at the next runtime status check. */
function followNetwork(context: KubeletContext, runtime: RuntimeWatch): void {
  const { self } = context;
  const { starts } = self;
  watchedDirectory(self.machine, NETWORK_DIRECTORY).onChange = () => {
    if (!self.alive || self.starts !== starts) return;
    self.spawn(
      (function* (): Process<void> {
        yield context.nextTickUs(RUNTIME_PERIOD_US, context.nowUs) - context.nowUs;
        yield* runtime.refresh();
      })(),
    );
  };
}

/** Serves the kubelet's port for kube-apiserver, metrics-server and proxied requests. */
function serveOthers(context: KubeletContext, kubelet: Kubelet, cache: PodCache): void {
  const { self } = context;
  const { workers } = kubelet;
  const used = (): ResourceMetrics => resourceMetrics(context, workers, cache);
  self.serve('kubelet', function* (body, call) {
    const { KubeletServer } = yield* kubeletFeaturesModule.load();
    const server = new KubeletServer(context, workers, cache, (worker) => kubelet.fillAccount(worker));
    return yield* server.answer(body as KubeletCall, call);
  });
  self.serve('metrics/resource', function* () {
    return used();
  });
  self.serve('http', function* (path) {
    return (yield* kubeletFeaturesModule.load()).kubeletPage({ context, workers, used }, path as string);
  });
  self.serve('retry-images', function* (body) {
    const isChanged = body as (role: ContainerRole) => boolean;
    for (const worker of workers.workers.values())
      if (worker.state === 'sync' && kubelet.runtime.forgetBackoff(worker.pod, isChanged)) workers.update(worker);
  });
  if (context.options.hollow) return;
  listenForHealth(self);
  showLogFiles(self.machine, cache);
}

/** Static pods don't wait for an API server. */
function* startStatics(statics: StaticPods, context: KubeletContext, cache: PodCache): Process<void> {
  yield* firstRelist(context, cache);
  statics.start();
}

/** Waits for the first relist, one relist period after startup. Pods aren't synced before then. */
function* firstRelist(context: KubeletContext, cache: PodCache): Process<void> {
  yield* cache.waitConnected();
  const firstRelistUs = context.startedUs + context.config.relistPeriodUs;
  if (firstRelistUs > context.nowUs) yield firstRelistUs - context.nowUs;
}

function inspect(
  kubelet: Kubelet,
  statuses: StatusManager,
  lease: LeaseController,
  runtime: RuntimeWatch,
): KubeletInspection {
  return {
    pods: kubelet.workers.workers.size,
    workers: { ...kubelet.workers.counts },
    statusQueue: statuses.pending,
    pulling: kubelet.runtime.images.pulling,
    lastLeaseUs: lease.lastRenewedUs,
    problem: runtime.problem() ?? '',
    runtime: runtime.runtimeVersion,
    manifests: kubelet.statics?.manifests ?? [],
    criCalls: kubelet.context.cri.inspect(),
  };
}
