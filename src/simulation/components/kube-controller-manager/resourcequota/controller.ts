import type { Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { type KubeObject, objectKey } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { byNamespace, isFailure, NAMESPACE_INDEX, type SharedInformer } from '../../../client-go/index.ts';
import { resourceQuotas } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { countedSpec, mayBeResized } from '../../../kinds/core/pod/resize-status.ts';
import { evaluatorFor } from '../../../kinds/quota/evaluator.ts';
import { isCharged } from '../../../kinds/quota/pods.ts';
import { kinds } from '../../../kinds/registry.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { textOf } from '../failures.ts';
import { counts, usageOf } from './usage.ts';

const WORKERS = 5;
/** --resource-quota-sync-period. */
const RESYNC_US = 300_000_000;

/**
 * Recalculates each quota's usage every five minutes and when a counted object is removed. Admission charges new
 * objects. Source: kubernetes v1.32 pkg/controller/resourcequota/resource_quota_controller.go.
 */
export class ResourceQuotaController extends Controller {
  private readonly contents = new Map<string, SharedInformer<KubeObject>>();
  private readonly quotas = this.context.informer(resourceQuotas);
  private readonly queue = this.context.queue('resourcequota_primary');

  constructor(context: ControllerContext) {
    super(context);
    this.quotas.addIndex(NAMESPACE_INDEX, byNamespace);
    this.quotas.addHandler({
      onAdd: (quota) => this.queue.add(objectKey(quota)),
      onUpdate: (old, quota) => {
        if (!deepEqual(old.spec?.hard, quota.spec?.hard)) this.queue.add(objectKey(quota));
      },
    });
    for (const { group, version, resource, namespaced } of kinds)
      if (
        namespaced &&
        evaluatorFor(group === '' ? resource : `${resource}.${group}`) !== undefined &&
        resource !== 'leases' &&
        resource !== 'endpointslices'
      )
        this.follow(group, version, resource);
    context.work(this.queue, WORKERS, (key) => this.sync(key));
    context.every(RESYNC_US, () => this.resync());
  }

  private follow(group: string, version: string, resource: string): void {
    const informer = this.context.informer<KubeObject>({ group, version, resource, namespaced: true });
    informer.addIndex(NAMESPACE_INDEX, byNamespace);
    const qualified = group === '' ? resource : `${resource}.${group}`;
    this.contents.set(qualified, informer);
    const freesOnUpdate = frees.get(qualified);
    informer.addHandler({
      onUpdate:
        freesOnUpdate &&
        ((old, object) => {
          if (freesOnUpdate(old, object, this.nowUs)) this.replenish(qualified, object.metadata.namespace!);
        }),
      onDelete: (object) => this.replenish(qualified, object.metadata.namespace!),
    });
  }

  private get nowUs(): number {
    return this.context.self.engine.nowUs;
  }

  /** Requeues the quotas that count a resource after some of it is freed. Source: the same file, replenishQuota. */
  private replenish(resource: string, namespace: string): void {
    if (this.quotas.store.size === 0) return;
    for (const [key, quota] of this.quotas.store.byIndex(NAMESPACE_INDEX, namespace))
      if (counts(quota, resource)) this.queue.add(key);
  }

  private *resync(): Process<void> {
    for (const key of this.quotas.store.keys()) this.queue.add(key);
  }

  private *sync(key: string): Process<SyncResult> {
    const quota = this.quotas.store.get(key);
    if (!quota) return undefined;
    const namespace = quota.metadata.namespace!;
    const contents = [...this.contents].map(
      ([resource, { store }]) => [resource, () => store.byIndex(NAMESPACE_INDEX, namespace).values()] as const,
    );
    const used = usageOf(quota, contents, this.nowUs);
    const status = { hard: quota.spec?.hard ?? {}, used };
    if (deepEqual(quota.status, status)) return undefined;
    const reply = yield* this.context.client.resource(resourceQuotas).updateStatus({ ...quota, status });
    if (isFailure(reply)) return isNotFound(reply) ? undefined : textOf(reply);
    this.context.why('resourcequota.counted', `resourcequotas/${key}`, {
      quota: quota.metadata.name!,
      used: Object.entries(used)
        .map(([name, amount]) => `${name} ${amount}`)
        .join(', '),
    });
    return undefined;
  }
}

/**
 * Detects the updates that can free quota. Source: kubernetes v1.32 pkg/quota/v1/install/update_filter.go,
 * DefaultUpdateFilter.
 */
const frees = new Map<string, (old: KubeObject, object: KubeObject, nowUs: number) => boolean>([
  [
    'pods',
    (old, pod, nowUs) => isCharged(old as Pod, nowUs) && (!isCharged(pod as Pod, nowUs) || wasResized(old, pod)),
  ],
  ['services', (old, service) => countedType(old) !== countedType(service)],
  [
    'persistentvolumeclaims',
    (old, claim) => !deepEqual(old.status?.allocatedResources, claim.status?.allocatedResources),
  ],
]);

const wasResized = (old: KubeObject, pod: KubeObject): boolean =>
  mayBeResized(pod as Pod) && !deepEqual(countedSpec(old as Pod), countedSpec(pod as Pod));

const countedType = (service: KubeObject): string => {
  const { type = '' } = (service as Service).spec ?? {};
  return type === 'NodePort' || type === 'LoadBalancer' ? type : '';
};
