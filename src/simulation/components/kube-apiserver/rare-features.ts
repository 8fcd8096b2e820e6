// The entry of `apiFeaturesModule`.
export { decodeCustom } from '../../kinds/apiextensions/decode-custom.ts';
export { complaintsAbout, withDefaults } from './admission/limit-constraints.ts';
export { baselineChecks } from './admission/pod-security/baseline.ts';
export { restrictedChecks } from './admission/pod-security/restricted.ts';
export { Dispatch } from './admission/policy-dispatch.ts';
export { matchedOf } from './admission/policy-match.ts';
export { charge } from './admission/quota-charge.ts';
export { callWebhooks, matchingWebhooks } from './admission/webhook-dispatch.ts';
export { deleteDefinition } from './apiextensions/delete-definition.ts';
export { CustomResources } from './apiextensions/serving.ts';
export { syncDefinition } from './apiextensions/sync.ts';
export { serverMetrics } from './discovery/metrics.ts';
export { applyPatch } from './field-manager/apply-patch.ts';
export { applyConfiguration } from './handlers/apply.ts';
export { proxy } from './handlers/proxy.ts';
export { ask } from './pod-http.ts';
export { answerReview } from './reviews/answer.ts';
