import { memoized } from '../../../protocol/collections.ts';
import type { CelEnvironment } from '../cel/environment.ts';
import { celModule } from '../cel/lazy.ts';
import type { CelError, CelProgram, CelResult } from '../cel/program.ts';
import type { PolicySpec } from './policy.ts';

/** The expressions of a policy, compiled. */
export interface PolicyProgram {
  readonly program: CelProgram | CelError;
  readonly message: CelProgram | CelError | undefined;
}

interface PolicyPrograms {
  readonly conditions: readonly (CelProgram | CelError)[];
  readonly variables: readonly { readonly name: string; readonly program: CelProgram | CelError }[];
  readonly validations: readonly PolicyProgram[];
  readonly annotations: readonly (CelProgram | CelError)[];
}

/**
 * The variables available to every policy expression. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/admission/plugin/cel/compile.go. Differs: policy expressions can't use `authorizer`.
 */
const always = ['object', 'oldObject', 'request', 'namespaceObject'];

const environments: {
  plain?: CelEnvironment;
  withParams?: CelEnvironment;
  conditions?: CelEnvironment;
  conditionsWithParams?: CelEnvironment;
} = {};

function environmentOf(hasParams: boolean, hasVariables: boolean): CelEnvironment {
  const key = hasVariables ? (hasParams ? 'withParams' : 'plain') : hasParams ? 'conditionsWithParams' : 'conditions';
  let environment = environments[key];
  if (environment === undefined) {
    environment = environments[key] = celModule.get().CelEnvironment.create();
    for (const name of [...always, ...(hasParams ? ['params'] : []), ...(hasVariables ? ['variables'] : [])])
      environment.declareVariable(name, 'dyn');
  }
  return environment;
}

/** Compiled once for each spec. */
export const programsOf: (spec: PolicySpec) => PolicyPrograms = memoized((spec: PolicySpec): PolicyPrograms => {
  const compile = (expression: string | undefined, result: CelResult, withVariables = true): CelProgram | CelError =>
    environmentOf(spec.paramKind !== undefined, withVariables).compile((expression ?? '').trim(), result);
  return {
    conditions: (spec.matchConditions ?? []).map(({ expression }) => compile(expression, 'bool', false)),
    variables: (spec.variables ?? []).map(({ name, expression }) => ({ name, program: compile(expression, 'any') })),
    validations: (spec.validations ?? []).map(({ expression, messageExpression }) => ({
      program: compile(expression, 'bool'),
      message: messageExpression ? compile(messageExpression, 'string') : undefined,
    })),
    annotations: (spec.auditAnnotations ?? []).map(({ valueExpression }) => compile(valueExpression, 'any')),
  };
});
