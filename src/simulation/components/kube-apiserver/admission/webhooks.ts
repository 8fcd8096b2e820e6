import type { WebhookReport } from '../../../../protocol/insides/kube-apiserver.ts';
import type { Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import type { ApiServer } from '../server.ts';
import { type AdmissionRequest, GROUP, isExempt } from './plugin.ts';
import type { PolicyWorld } from './policy-match.ts';
import { WebhookLog } from './webhook-log.ts';
import { apiFeaturesModule } from '../lazy.ts';

export type Stage = WebhookReport['stage'];

export const RESOURCES = {
  mutating: 'mutatingwebhookconfigurations',
  validating: 'validatingwebhookconfigurations',
} as const;

/**
 * Calls admission webhooks: the mutating ones in turn, and the validating ones in parallel. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/{generic,mutating,validating}. Differs: a webhook that
 * accepts the connection allows the request unchanged. Its logic isn't run, and its certificate isn't checked. For an
 * update, mutating webhooks are called after validation.
 */
export class Webhooks {
  readonly log = new WebhookLog();
  readonly server: ApiServer;
  readonly world: PolicyWorld;

  constructor(server: ApiServer, world: PolicyWorld) {
    this.server = server;
    this.world = world;
  }

  /** False in most clusters, whose requests then skip the matching. */
  get exist(): boolean {
    return (
      (this.count('mutating') > 0 || this.count('validating') > 0) &&
      !this.server.self.engine.leniency.ignoresApiExtensions
    );
  }

  /** Returns the calls for one stage, or for both, which end with a refusal or nothing. Undefined if none matches. */
  check(request: AdmissionRequest, only?: Stage): Process<Status | undefined> | undefined {
    if (!this.exist || isExempt(request)) return undefined;
    const { callWebhooks, matchedOf, matchingWebhooks } = apiFeaturesModule.get();
    const matched = matchedOf(this.world, request);
    const mutating = only === 'validating' ? [] : matchingWebhooks(this, 'mutating', matched);
    const validating = only === 'mutating' ? [] : matchingWebhooks(this, 'validating', matched);
    return mutating.length + validating.length === 0 ? undefined : callWebhooks(this, request, mutating, validating);
  }

  private count(stage: Stage): number {
    return this.server.resources.get(GROUP, RESOURCES[stage])?.cacher.shelves.size ?? 0;
  }
}
