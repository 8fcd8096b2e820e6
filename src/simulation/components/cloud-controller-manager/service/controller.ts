import type { LoadBalancerIngress } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { objectKey } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import { isCloudError } from '../../../contracts/cloud.ts';
import type { Process } from '../../../engine/index.ts';
import { CloudController, type CloudControllerContext } from '../context.ts';
import {
  changeOf,
  finalizersOf,
  hasFinalizer,
  needsCleanup,
  type ServiceObject,
  wantsLoadBalancer,
} from './changes.ts';
import { isTarget, LoadBalancers } from './load-balancers.ts';

const RETRY = { baseDelayUs: 5_000_000, maxDelayUs: 300_000_000 };
/** --concurrent-service-syncs defaults to 1 in Kubernetes, so load balancers are created one at a time. */
const WORKERS = 1;
const NODES = 'nodes';

/**
 * Creates and deletes a provider load balancer for each Service of type LoadBalancer. Source: kubernetes v1.32
 * cloud-provider controllers/service/controller.go. Differs: there is no periodic resync. If you remove a Service's
 * finalizer by hand, its load balancer is left behind.
 */
export class ServiceController extends CloudController {
  private readonly services = this.context.informers.informer(resources.services);
  private readonly nodes = this.context.informers.informer(resources.nodes);
  private readonly queue = this.context.queue('service', RETRY);
  private readonly nodeQueue = this.context.queue('node', RETRY);
  private readonly recorder = this.context.recorder('service-controller');
  private readonly balancers = new LoadBalancers(this.context.cloud);
  /** The backend nodes of each load balancer, by Service. */
  private readonly targets = new Map<string, string>();

  constructor(context: CloudControllerContext) {
    super(context);
    this.services.addHandler({
      onAdd: (service) => {
        if (wantsLoadBalancer(service) || needsCleanup(service)) this.queue.add(objectKey(service));
      },
      onUpdate: (old, service) => this.updated(old, service),
    });
    const nodeSeen = (): void => this.nodeQueue.add(NODES);
    this.nodes.addHandler({
      onAdd: nodeSeen,
      onDelete: nodeSeen,
      onUpdate: (old, node) => {
        if (isTarget(old) !== isTarget(node)) nodeSeen();
      },
    });
  }

  start(): void {
    this.context.work(this.queue, WORKERS, (key) => this.sync(key));
    this.context.work(this.nodeQueue, 1, () => this.syncNodes());
  }

  private updated(old: ServiceObject, service: ServiceObject): void {
    const change = changeOf(old, service);
    if (typeof change === 'object') this.recorder.event(service, 'Normal', ...change);
    if (change !== false || needsCleanup(service)) this.queue.add(objectKey(service));
  }

  private *sync(key: string): Process<string | undefined> {
    const service = this.services.store.get(key);
    if (!service) return void this.targets.delete(key);
    const error = yield* wantsLoadBalancer(service) && !needsCleanup(service)
      ? this.ensure(service, key)
      : this.cleanUp(service, key);
    if (error !== undefined) {
      this.recorder.event(service, 'Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${error}`);
      this.context.self.why('cloud-controller-manager.load-balancer-failed', `services/${key}`, { message: error });
    }
    return error;
  }

  private *ensure(service: ServiceObject, key: string): Process<string | undefined> {
    this.recorder.event(service, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
    const unwritten = hasFinalizer(service)
      ? undefined
      : yield* this.write(service, { metadata: { finalizers: finalizersOf(service, true) } });
    if (unwritten !== undefined) return `failed to add load balancer cleanup finalizer: ${unwritten}`;
    const nodes = this.targetNodes();
    if (nodes.length === 0) this.warnOfNoNodes(service);
    const ingress = yield* this.balancers.ensure(service, nodes);
    if (isCloudError(ingress)) return `failed to ensure load balancer: ${ingress.error}`;
    this.targets.set(key, nodes.join());
    // Creating a load balancer is slow, so it may be missing nodes that joined in the meantime.
    if (this.targetNodes().join() !== nodes.join()) this.nodeQueue.add(NODES);
    this.recorder.event(service, 'Normal', 'EnsuredLoadBalancer', 'Ensured load balancer');
    this.context.self.why('cloud-controller-manager.load-balancer-ensured', `services/${key}`, {
      address: ingress[0]!.ip!,
    });
    return yield* this.writeStatus(service, ingress);
  }

  private *cleanUp(service: ServiceObject, key: string): Process<string | undefined> {
    const exists = yield* this.balancers.exists(service);
    if (isCloudError(exists)) return `failed to check if load balancer exists before cleanup: ${exists.error}`;
    if (exists) {
      this.recorder.event(service, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
      const deleted = yield* this.balancers.delete(service);
      if (isCloudError(deleted)) return `failed to delete load balancer: ${deleted.error}`;
    }
    this.targets.delete(key);
    const finalizers = finalizersOf(service, false);
    const unwritten = hasFinalizer(service) ? yield* this.write(service, { metadata: { finalizers } }) : undefined;
    if (unwritten !== undefined) return `failed to remove load balancer cleanup finalizer: ${unwritten}`;
    this.recorder.event(service, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
    return yield* this.writeStatus(service, undefined);
  }

  /** Updates every load balancer whose set of backend nodes has changed. */
  private *syncNodes(): Process<string | undefined> {
    const nodes = this.targetNodes();
    for (const [key, known] of [...this.targets]) {
      const service = this.services.store.get(key);
      if (!service || known === nodes.join()) continue;
      const updated = yield* this.balancers.update(service, nodes);
      if (isCloudError(updated)) {
        const message = `Error updating load balancer with new hosts ${goSet(nodes)}: ${updated.error}`;
        this.recorder.event(service, 'Warning', 'UpdateLoadBalancerFailed', message);
        this.queue.add(key);
        continue;
      }
      this.targets.set(key, nodes.join());
      if (nodes.length === 0) this.warnOfNoNodes(service);
      else this.recorder.event(service, 'Normal', 'UpdatedLoadBalancer', 'Updated load balancer with new hosts');
    }
    return undefined;
  }

  private targetNodes(): string[] {
    return [...this.nodes.store.values()].filter(isTarget).map(({ metadata }) => metadata.name!);
  }

  private warnOfNoNodes(service: ServiceObject): void {
    const message = 'There are no available nodes for LoadBalancer';
    this.recorder.event(service, 'Warning', 'UnAvailableLoadBalancer', message);
  }

  private *writeStatus(
    service: ServiceObject,
    ingress: readonly LoadBalancerIngress[] | undefined,
  ): Process<string | undefined> {
    if (deepEqual(service.status?.loadBalancer?.ingress ?? [], ingress ?? [])) return undefined;
    const error = yield* this.write(service, { status: { loadBalancer: { ingress: ingress ?? null } } });
    return error === undefined ? undefined : `failed to update load balancer status: ${error}`;
  }

  /**
   * Patches the Service, ignoring NotFound. Source: kubernetes v1.32 cloud-provider service/helpers/helper.go,
   * PatchService. A Service that is gone needs nothing written.
   */
  private *write({ metadata }: ServiceObject, patch: object): Process<string | undefined> {
    const reply = yield* this.context.client
      .resource(resources.services)
      .patch(metadata.namespace!, metadata.name!, 'application/merge-patch+json', patch, 'status');
    return isFailure(reply) && !isNotFound(reply) ? (reply.message ?? '') : undefined;
  }
}

/** Formats a set of strings as Go prints it. */
const goSet = (names: readonly string[]): string => `map[${names.map((name) => `${name}:{}`).join(' ')}]`;
