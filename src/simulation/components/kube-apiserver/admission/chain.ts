import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { type AdmissionPlugin, type AdmissionRequest, isPostponed } from './plugin.ts';

/** Runs the admission plugins in order. */
export class AdmissionChain {
  private readonly mutating: readonly AdmissionPlugin[];
  private readonly validating: readonly AdmissionPlugin[];
  private readonly settling: readonly AdmissionPlugin[];

  constructor(plugins: readonly AdmissionPlugin[]) {
    this.mutating = plugins.filter(({ admit }) => admit !== undefined);
    this.validating = plugins.filter(({ validate }) => validate !== undefined);
    this.settling = plugins.filter(({ settle }) => settle !== undefined);
  }

  /** Runs every mutating plugin, waiting for those that ask for a retry. */
  *admitPatiently(request: AdmissionRequest): Process<KubeObject | Status | undefined> {
    let asked = request;
    for (const plugin of this.mutating) {
      let verdict = plugin.admit!(asked);
      for (let attempt = 1; isPostponed(verdict); attempt++) {
        yield verdict.postponeUs;
        verdict = plugin.admit!({ ...asked, attempt });
      }
      if (isStatusFailure(verdict)) return verdict;
      asked = about(asked, verdict);
    }
    return asked.object;
  }

  /** Runs the mutating plugins synchronously. Used for updates, where no plugin waits. */
  admit(request: AdmissionRequest): KubeObject | Status | undefined {
    let asked: AdmissionRequest = { ...request, attempt: Infinity };
    for (const plugin of this.mutating) {
      const verdict = plugin.admit!(asked);
      if (isStatusFailure(verdict)) return verdict;
      asked = about(asked, verdict as KubeObject | undefined);
    }
    return asked.object;
  }

  /** Returns the first rejection from a validating plugin. */
  validate(request: AdmissionRequest): Status | undefined {
    for (const plugin of this.validating) {
      const refusal = plugin.validate!(request);
      if (refusal !== undefined) return refusal;
    }
    return undefined;
  }

  /** Returns the asynchronous final check for a request that all plugins admitted, or undefined if none applies. */
  settle(request: AdmissionRequest): Process<Status | undefined> | undefined {
    for (const plugin of this.settling) {
      const process = plugin.settle!(request);
      if (process !== undefined) return process;
    }
    return undefined;
  }
}

/** Returns the request with a plugin's mutated object. The request is reused in the common case of no change. */
const about = (request: AdmissionRequest, object: KubeObject | undefined): AdmissionRequest =>
  object === request.object ? request : { ...request, object };
