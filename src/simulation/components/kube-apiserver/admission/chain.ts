import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import { type Process, withFields } from '../../../engine/index.ts';
import { type AdmissionPlugin, type AdmissionRequest, isPostponed } from './plugin.ts';
import type { Webhooks } from './webhooks.ts';

/** Runs the admission plugins in order. */
export class AdmissionChain {
  readonly webhooks: Webhooks;
  private readonly mutating: readonly AdmissionPlugin[];
  private readonly validating: readonly AdmissionPlugin[];
  private readonly settling: readonly AdmissionPlugin[];

  constructor(plugins: readonly AdmissionPlugin[], webhooks: Webhooks) {
    this.webhooks = webhooks;
    this.mutating = plugins.filter(({ admit }) => admit !== undefined);
    this.validating = plugins.filter(({ validate }) => validate !== undefined);
    this.settling = plugins.filter(({ settle }) => settle !== undefined);
  }

  /** Runs every mutating plugin, waiting for those that ask for a retry, and then the mutating webhooks. */
  *admitPatiently(request: AdmissionRequest): Process<KubeObject | Status | undefined> {
    let asked = request;
    for (const plugin of this.mutating) {
      let verdict = plugin.admit!(asked);
      for (let attempt = 1; isPostponed(verdict); attempt++) {
        yield verdict.postponeUs;
        verdict = plugin.admit!({ ...asked, attempt });
      }
      if (isStatusFailure(verdict)) return refused(asked, 'mutating', plugin, verdict);
      asked = about(asked, plugin, verdict);
    }
    const calls = this.webhooks.check(asked, 'mutating');
    const refusal = calls && (yield* calls);
    if (refusal) return refusal;
    if (asked.notes) asked.notes.passedMutating = true;
    return asked.object;
  }

  /** Runs the mutating plugins synchronously. Used for updates, where no plugin waits. */
  admit(request: AdmissionRequest): KubeObject | Status | undefined {
    let asked: AdmissionRequest = withFields(request, { attempt: Infinity });
    for (const plugin of this.mutating) {
      const verdict = plugin.admit!(asked);
      if (isStatusFailure(verdict)) return refused(asked, 'mutating', plugin, verdict);
      asked = about(asked, plugin, verdict as KubeObject | undefined);
    }
    if (asked.notes) asked.notes.passedMutating = true;
    return asked.object;
  }

  /** Returns the first rejection from a validating plugin. */
  validate(request: AdmissionRequest): Status | undefined {
    if (request.notes) request.notes.passedValidation = true;
    for (const plugin of this.validating) {
      const refusal = plugin.validate!(request);
      if (refusal !== undefined) return refused(request, 'validating', plugin, refusal);
    }
    if (request.notes) request.notes.passedValidating = true;
    return undefined;
  }

  /** Returns the asynchronous final check for a request that all plugins admitted, or undefined if none applies. */
  settle(request: AdmissionRequest): Process<Status | undefined> | undefined {
    for (const plugin of this.settling) {
      const process = plugin.settle!(request);
      if (process !== undefined) return request.notes ? noted(request, plugin, process) : process;
    }
    return undefined;
  }
}

/** Returns the request with a plugin's mutated object. The request is reused in the common case of no change. */
function about(request: AdmissionRequest, { name }: AdmissionPlugin, object: KubeObject | undefined): AdmissionRequest {
  if (object === request.object) return request;
  if (request.notes?.mutatedBy.includes(name) === false) request.notes.mutatedBy.push(name);
  return { ...request, object };
}

/** Notes which plugin refused a request, and returns its refusal. */
function refused(
  { notes }: AdmissionRequest,
  stage: 'mutating' | 'validating',
  { name }: AdmissionPlugin,
  refusal: Status,
): Status {
  if (notes) notes.refusal = { stage, plugin: name };
  return refusal;
}

function* noted(
  request: AdmissionRequest,
  plugin: AdmissionPlugin,
  check: Process<Status | undefined>,
): Process<Status | undefined> {
  const refusal = yield* check;
  return refusal && refused(request, 'validating', plugin, refusal);
}
