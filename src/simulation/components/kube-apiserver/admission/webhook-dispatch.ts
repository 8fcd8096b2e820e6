import type { ValidatingWebhook } from 'kubernetes-types/admissionregistration/v1.d.ts';
import type {
  WebhookExemption,
  WebhookOutcome,
  WebhookReport,
  WebhookRequest,
} from '../../../../protocol/insides/kube-apiserver.ts';
import { forbidden, internalError, type Status } from '../../../apimachinery/status.ts';
import { kubeglassNote } from '../../../contracts/support.ts';
import { type Process, runAll } from '../../../engine/index.ts';
import type { MatchResources, PolicySpec } from '../../../kinds/admissionregistration/policy.ts';
import { programsOf } from '../../../kinds/admissionregistration/policy-expressions.ts';
import { isCelError } from '../../../kinds/cel/program.ts';
import { type AdmissionRequest, nameForRefusal, warn, GROUP } from './plugin.ts';
import { celVariables, type Matched, matches } from './policy-match.ts';
import { callWebhook } from './webhook-call.ts';
import { RESOURCES, type Stage, type Webhooks } from './webhooks.ts';

const PLUGINS = { mutating: 'MutatingAdmissionWebhook', validating: 'ValidatingAdmissionWebhook' } as const;

/** A webhook that matches a request. */
interface Match {
  readonly stage: Stage;
  readonly configuration: string;
  /** The configuration's resourceVersion. */
  readonly version: string;
  readonly hook: ValidatingWebhook;
  /** Why a match condition couldn't be evaluated. */
  readonly conditionError?: string;
}

export function matchingWebhooks(admission: Webhooks, stage: Stage, matched: Matched): Match[] {
  return admission.world.list(GROUP, RESOURCES[stage], '').flatMap(({ metadata, webhooks }) =>
    ((webhooks ?? []) as readonly ValidatingWebhook[]).flatMap((hook) => {
      const { rules: resourceRules, namespaceSelector, objectSelector } = hook;
      if (!resourceRules?.length || !matches({ resourceRules } as MatchResources, matched)) return [];
      const match = { stage, configuration: metadata.name!, version: metadata.resourceVersion ?? '', hook };
      const skip = (result: WebhookExemption | 'unchecked'): Match[] => {
        record(admission, matched.request, match, result);
        return [];
      };
      if (!matches({ namespaceSelector } as MatchResources, matched)) return skip('namespaceSelector');
      if (!matches({ objectSelector } as MatchResources, matched)) return skip('objectSelector');
      const verdict = meetsConditions(hook, matched);
      if (typeof verdict === 'boolean') return verdict ? match : skip('matchConditions');
      return hook.failurePolicy === 'Ignore' ? skip('unchecked') : { ...match, conditionError: verdict };
    }),
  );
}

function record(
  admission: Webhooks,
  request: AdmissionRequest,
  match: Match,
  result: WebhookRequest['result'],
  call?: WebhookOutcome,
): void {
  const { stage, configuration, version, hook } = match;
  const webhook = `${RESOURCES[stage]}/${configuration}/${hook.name}`;
  admission.log.add(request, { webhook, version, atUs: admission.server.clock.nowUs, result, ...(call && { call }) });
}

export function* callWebhooks(
  admission: Webhooks,
  request: AdmissionRequest,
  mutating: readonly Match[],
  validating: readonly Match[],
): Process<Status | undefined> {
  for (const batch of [...mutating.map((one) => [one]), validating]) {
    const calls = batch.map((match) => call(admission, request, match));
    const refusal = (yield* runAll(admission.server.self, calls)).find((one) => one !== undefined);
    if (!refusal) continue;
    if (request.notes) request.notes.refusal = { stage: batch[0].stage, plugin: PLUGINS[batch[0].stage] };
    return refusal;
  }
  return undefined;
}

function* call(admission: Webhooks, request: AdmissionRequest, match: Match): Process<Status | undefined> {
  const { stage, hook, configuration, conditionError } = match;
  if (conditionError) {
    record(admission, request, match, 'refused');
    return forbidden(request.group, request.resource, nameForRefusal(request), conditionError);
  }
  const { name, failurePolicy = 'Fail', timeoutSeconds = 10, clientConfig } = hook;
  const { service, url } = clientConfig;
  const target = service ? `services/${service.namespace}/${service.name}` : url!;
  const note = (outcome: WebhookReport['outcome']): void => {
    const report = { stage, name, target, failurePolicy, timeoutSeconds, outcome };
    request.notes?.webhooks.set(`${stage}/${configuration}/${name}`, report);
    const onFailure = failurePolicy === 'Ignore' ? 'unchecked' : 'refused';
    record(admission, request, match, outcome === 'waiting' || outcome === 'allowed' ? outcome : onFailure, outcome);
    admission.server.self.touch();
  };
  const about = `${RESOURCES[stage]}/${configuration}`;
  note('waiting');
  const failure = yield* callWebhook(admission.server, hook, about);
  note(failure?.outcome ?? 'allowed');
  if (!failure) {
    warn(request, kubeglassNote(`webhook "${name}" was reached. Its logic isn't run, so it allows every request.`));
    return undefined;
  }
  const message = `failed calling webhook "${name}": ${failure.error}`;
  const params = { webhook: name, resource: request.resource, message };
  if (failurePolicy === 'Ignore')
    return void admission.server.self.why('kube-apiserver.webhook-ignored', about, params);
  admission.server.self.why('kube-apiserver.webhook-failed', about, params);
  return internalError(message);
}

/**
 * One false condition excludes the request, even if another fails. Otherwise returns true or the first error. Source:
 * kubernetes v1.32 .../webhook/matchconditions/matcher.go. Differs: a webhook's match condition that doesn't compile,
 * such as one that uses `authorizer`, counts as true.
 */
function meetsConditions(hook: ValidatingWebhook, matched: Matched): boolean | string {
  if (!hook.matchConditions?.length) return true;
  const variables = celVariables(matched);
  const results = programsOf(hook as PolicySpec).conditions.map((one) => isCelError(one) || one.evaluate(variables));
  if (results.includes(false)) return false;
  const error = results.find(isCelError);
  if (!error) return true;
  return `expression '${hook.matchConditions[results.indexOf(error)].expression}' resulted in error: ${error.message}`;
}
