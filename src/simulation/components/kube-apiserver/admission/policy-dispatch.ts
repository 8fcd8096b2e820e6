import { parseApiVersion } from '../../../apimachinery/group.ts';
import { selectorFromLabelSelector } from '../../../apimachinery/labels.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { forbidden, type Status } from '../../../apimachinery/status.ts';
import type { Policy, PolicyBinding, PolicyValidation } from '../../../kinds/admissionregistration/policy.ts';
import { type PolicyProgram, programsOf } from '../../../kinds/admissionregistration/policy-expressions.ts';
import { isCelError } from '../../../kinds/cel/program.ts';
import { type AdmissionRequest, nameForRefusal, warn, GROUP } from './plugin.ts';
import { celVariables, type Matched, matchedOf, matches, type PolicyWorld } from './policy-match.ts';

/** Why a request is denied. */
interface Denial {
  readonly message: string;
  readonly reason?: string;
}

/** Evaluates one request against the policies. */
export class Dispatch {
  private readonly matched: Matched;
  private readonly world: PolicyWorld;
  private readonly request: AdmissionRequest;

  constructor(world: PolicyWorld, request: AdmissionRequest) {
    this.world = world;
    this.request = request;
    this.matched = matchedOf(world, request);
  }

  dispatch(bindings: readonly PolicyBinding[]): Status | undefined {
    for (const policy of this.world.list(GROUP, 'validatingadmissionpolicies', '') as readonly Policy[]) {
      if (!matches(policy.spec.matchConstraints ?? {}, this.matched)) continue;
      for (const binding of bindings) {
        if (
          binding.spec.policyName !== policy.metadata.name ||
          !matches(binding.spec.matchResources ?? {}, this.matched)
        )
          continue;
        const denial = this.bound(policy, binding);
        if (denial !== undefined) return this.refuse(policy, binding, denial);
      }
    }
    return undefined;
  }

  private bound(policy: Policy, binding: PolicyBinding): Denial | undefined {
    const params = this.paramsOf(policy, binding);
    if (typeof params === 'string')
      return policy.spec.failurePolicy === 'Ignore' ? undefined : { message: `failed to configure binding: ${params}` };
    for (const param of params) {
      for (const denial of this.evaluate(policy, param)) {
        const actions = binding.spec.validationActions ?? [];
        if (actions.includes('Deny')) return denial;
        if (actions.includes('Warn'))
          warn(
            this.request,
            `Validation failed for ValidatingAdmissionPolicy '${policy.metadata.name}' with binding '${binding.metadata.name}': ${denial.message}`,
          );
      }
    }
    return undefined;
  }

  /**
   * Returns a policy's parameter objects, or an error message. Source: policy/generic/policy_dispatcher.go,
   * CollectParams.
   */
  private paramsOf(
    { spec: { paramKind } }: Policy,
    { spec: { paramRef } }: PolicyBinding,
  ): readonly (KubeObject | undefined)[] | string {
    if (paramKind === undefined || paramRef === undefined) return [undefined];
    const { group } = parseApiVersion(paramKind.apiVersion ?? '');
    const resource = this.world.resourceOf(group, paramKind.kind ?? '');
    if (resource === undefined)
      return `failed to find resource referenced by paramKind: '${paramKind.apiVersion ?? ''}, Kind=${paramKind.kind ?? ''}'`;
    const namespaced = this.world.kindOf(group, resource)?.namespaced ?? true;
    const namespace = namespaced ? (paramRef.namespace ?? this.request.namespace) : '';
    if (namespaced && namespace === '')
      return 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources';
    const named = paramRef.name ? this.world.lookup(group, resource, namespace, paramRef.name) : undefined;
    const found =
      paramRef.selector === undefined
        ? named === undefined
          ? []
          : [named]
        : this.world
            .list(group, resource, namespace)
            .filter(({ metadata }) => selectorFromLabelSelector(paramRef.selector).matches(metadata.labels));
    if (found.length > 0 || paramRef.parameterNotFoundAction !== 'Deny') return found;
    return 'no params found for policy binding with `Deny` parameterNotFoundAction';
  }

  private *evaluate(policy: Policy, param: KubeObject | undefined): Iterable<Denial> {
    const { conditions, variables, validations } = programsOf(policy.spec);
    const known = celVariables(this.matched, param);
    const lenient = policy.spec.failurePolicy === 'Ignore';
    for (const condition of conditions) {
      const result = isCelError(condition) ? condition : condition.evaluate(known);
      if (result === false) return;
      if (!isCelError(result)) continue;
      if (!lenient) yield { message: result.message };
      return;
    }
    const made: Record<string, unknown> = {};
    for (const { name, program } of variables) {
      const value = isCelError(program) ? program : program.evaluate({ ...known, variables: made });
      if (!isCelError(value)) made[name] = value;
    }
    const all = { ...known, variables: made };
    for (const [i, program] of validations.entries()) {
      const denial = judge(policy.spec.validations![i]!, program, all, lenient);
      if (denial !== undefined) yield denial;
    }
  }

  private refuse(
    { metadata: { name: policy } }: Policy,
    { metadata: { name: binding } }: PolicyBinding,
    { message, reason = 'Invalid' }: Denial,
  ): Status {
    const { group, resource } = this.request;
    const text = `ValidatingAdmissionPolicy '${policy}' with binding '${binding}' denied request: ${message}`;
    const status = forbidden(group, resource, nameForRefusal(this.request), text);
    return {
      ...status,
      code: codes[reason] ?? 422,
      reason: reason as Status['reason'],
      details: { ...status.details, causes: [{ message: text }] },
    } as Status;
  }
}

/** Source: policy/validating/validator.go and initializer.go, reasonToCode. */
const codes: Readonly<Record<string, number>> = {
  Forbidden: 403,
  Unauthorized: 401,
  RequestEntityTooLarge: 413,
  Invalid: 422,
};

function judge(
  validation: PolicyValidation,
  { program, message }: PolicyProgram,
  variables: Readonly<Record<string, unknown>>,
  lenient: boolean,
): Denial | undefined {
  const result = isCelError(program) ? program : program.evaluate(variables);
  if (result === true) return undefined;
  const expression = validation.expression.trim();
  if (isCelError(result))
    return lenient ? undefined : { message: `expression '${expression}' resulted in error: ${result.message}` };
  const made = message === undefined || isCelError(message) ? undefined : message.evaluate(variables);
  const text = typeof made === 'string' && made.trim() !== '' && !made.trim().includes('\n') ? made.trim() : undefined;
  return {
    message: text ?? (validation.message ? validation.message.trim() : `failed expression: ${expression}`),
    reason: validation.reason,
  };
}
