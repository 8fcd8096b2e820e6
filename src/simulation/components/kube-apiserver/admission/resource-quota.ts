import { Future, type Process } from '../../../engine/index.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { groupResource, internalError, isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import { type Evaluator, evaluatorFor } from '../../../kinds/quota/evaluator.ts';
import {
  type AdmissionPlugin,
  type AdmissionRequest,
  type AdmissionWorld,
  type Loopback,
  resizesPod,
} from './plugin.ts';
import type { Charge, QuotaObject } from './quota-charge.ts';
import { apiFeaturesModule } from '../lazy.ts';

/** Source: kubernetes v1.32 staging apiserver pkg/admission/plugin/resourcequota/controller.go, Evaluate. */
const TIMEOUT_US = 10_000_000;
const RETRIES = 3;

/** A request that's waiting for its charge to be stored. */
interface Waiter {
  readonly charge: Charge;
  readonly done: Future<Status | undefined>;
  /** Set if the request is decided without a write. */
  verdict: Status | undefined | 'open';
}

/**
 * Charges new objects to their namespace's quotas before they're created. The quota's status is updated with the
 * resource version that was read, so two requests can't use the same capacity. Each namespace processes one batch at a
 * time, and later requests join the next batch. Source: kubernetes v1.32 staging apiserver
 * pkg/admission/plugin/resourcequota/controller.go, quotaEvaluator. Differs: no resources are limited by default, and
 * there is no live lookup of quotas that the watch cache hasn't seen yet.
 */
export function resourceQuota(world: AdmissionWorld, loopback: Loopback): AdmissionPlugin {
  const books = new Books(world, loopback);
  return {
    name: 'ResourceQuota',
    settle: (request) => {
      if (request.namespace === '' || request.object === undefined) return undefined;
      const evaluator = evaluatorFor(groupResource(request.group, request.resource));
      if (evaluator === undefined || !handles(evaluator, request)) return undefined;
      return books.concerns(request.namespace) ? books.settle(request, evaluator) : undefined;
    },
  };
}

const handles = (evaluator: Evaluator, request: AdmissionRequest): boolean =>
  request.subresource === ''
    ? request.operation === 'CREATE' || (request.operation === 'UPDATE' && evaluator.growsOnUpdate === true)
    : resizesPod(request);

class Books {
  /** The requests waiting for each namespace's next batch. A namespace has an entry while a batch is in progress. */
  private readonly waiting = new Map<string, Waiter[]>();
  /** The quotas that this plugin wrote, which the watch cache may not have seen yet. */
  private readonly written = new Map<string, QuotaObject>();
  private readonly world: AdmissionWorld;
  private readonly loopback: Loopback;

  constructor(world: AdmissionWorld, loopback: Loopback) {
    this.world = world;
    this.loopback = loopback;
  }

  concerns(namespace: string): boolean {
    return this.world.list('', 'resourcequotas', namespace).length > 0;
  }

  *settle(request: AdmissionRequest, evaluator: Evaluator): Process<Status | undefined> {
    const waiter: Waiter = {
      charge: { request, evaluator, nowUs: this.loopback.nowUs },
      done: new Future(),
      verdict: 'open',
    };
    const underWay = this.waiting.get(request.namespace);
    if (underWay === undefined) {
      this.waiting.set(request.namespace, [waiter]);
      this.loopback.spawn(this.work(request.namespace));
    } else underWay.push(waiter);
    const late = this.loopback.later(TIMEOUT_US, () =>
      waiter.done.resolve(internalError('resource quota evaluation timed out')),
    );
    const verdict = yield* waiter.done.wait();
    late.callback = null;
    return verdict;
  }

  private *work(namespace: string): Process<void> {
    for (let batch = this.waiting.get(namespace)!; batch.length > 0; batch = this.waiting.get(namespace)!) {
      this.waiting.set(namespace, []);
      yield* this.check(namespace, this.quotasOf(namespace), batch, RETRIES);
      for (const waiter of batch)
        waiter.done.resolve(waiter.verdict === 'open' ? internalError('DEFAULT DENY') : waiter.verdict);
    }
    this.waiting.delete(namespace);
  }

  /** Source: the same file, checkQuotas. */
  private *check(
    namespace: string,
    quotas: readonly QuotaObject[],
    batch: readonly Waiter[],
    retries: number,
  ): Process<void> {
    let running = quotas;
    for (const waiter of batch) if (waiter.verdict === 'open') running = decide(running, waiter);
    const failed = yield* this.write(quotas, running);
    if (failed.names.length === 0 || retries === 0) {
      for (const waiter of batch) if (waiter.verdict === 'open') waiter.verdict = failed.error;
      return;
    }
    yield* this.check(
      namespace,
      this.quotasOf(namespace).filter(({ metadata }) => failed.names.includes(metadata.name!)),
      batch,
      retries - 1,
    );
  }

  private *write(
    before: readonly QuotaObject[],
    after: readonly QuotaObject[],
  ): Process<{ names: string[]; error?: Status }> {
    const names: string[] = [];
    let error: Status | undefined;
    for (const [index, quota] of after.entries()) {
      if (quota === before[index]) continue;
      const { name, namespace } = quota.metadata;
      const { body } = yield* this.loopback.request({
        verb: 'update',
        group: '',
        version: 'v1',
        resource: 'resourcequotas',
        subresource: 'status',
        namespace,
        name,
        body: quota,
      });
      if (isStatusFailure(body)) {
        names.push(name!);
        error = body;
      } else this.written.set(`${namespace}/${name}`, body as unknown as QuotaObject);
    }
    return { names, error };
  }

  /** Returns a namespace's quotas, preferring this plugin's own writes if the watch cache is behind. */
  private quotasOf(namespace: string): QuotaObject[] {
    return (this.world.list('', 'resourcequotas', namespace) as readonly (KubeObject & QuotaObject)[]).map((cached) => {
      const key = `${namespace}/${cached.metadata.name}`;
      const own = this.written.get(key);
      if (
        own !== undefined &&
        own.metadata.uid === cached.metadata.uid &&
        Number(own.metadata.resourceVersion) > Number(cached.metadata.resourceVersion)
      )
        return own;
      this.written.delete(key);
      return cached;
    });
  }
}

/** Returns the quotas with one more request charged, or unchanged if it's rejected or free. */
function decide(quotas: readonly QuotaObject[], waiter: Waiter): readonly QuotaObject[] {
  const next = apiFeaturesModule.get().charge(quotas, waiter.charge);
  if (isStatusFailure(next)) waiter.verdict = next;
  else if (waiter.charge.request.dryRun || next === quotas) waiter.verdict = undefined;
  else return next as readonly QuotaObject[];
  return quotas;
}
