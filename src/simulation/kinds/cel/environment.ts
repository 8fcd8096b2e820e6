import type { Environment } from '@marcbachmann/cel-js';
import { getOrInsert } from '../../../protocol/collections.ts';
import { base } from './base.ts';
import { equalValues } from './equality.ts';
import { evaluateMetered, withLimits } from './limits.ts';
import { compileError, runtimeError } from './words.ts';
import { CelError, type CelProgram, type CelResult } from './program.ts';

/**
 * Wraps the CEL library, so that code outside this folder doesn't depend on it. An environment declares types and
 * variables, and compiles expressions over them. Differs: CEL is evaluated by @marcbachmann/cel-js instead of cel-go,
 * extended with Kubernetes' quantities, URLs, formats, regular expressions, lists, sets, strings and IP addresses.
 * There is no `authorizer` and no cost estimation, and the runtime cost limit counts only the iterations of macros.
 */
export class CelEnvironment {
  private readonly environment: Environment;
  private readonly programs = new Map<string, CelProgram | CelError>();

  private constructor(environment: Environment) {
    this.environment = environment;
  }

  /** An empty environment with the functions that Kubernetes adds to CEL. */
  static create(): CelEnvironment {
    return new CelEnvironment(base().clone());
  }

  /** Declares an object type with these fields. `make` is the constructor of its values. */
  declareType(name: string, make: new () => object, fields: Readonly<Record<string, string>>): void {
    this.environment.registerType(name, { ctor: make, fields: { ...fields } });
    this.environment.registerOperator(`${name} == ${name}`, equalValues);
  }

  /** Evaluates `timestamp(text)`, `duration(text)` or `bytes(text)`. Returns undefined if the text is invalid. */
  static literal(type: 'timestamp' | 'duration' | 'bytes', text: string): unknown {
    try {
      return base().evaluate(`${type}(${JSON.stringify(text)})`) as unknown;
    } catch {
      return undefined;
    }
  }

  /** `optional.of(value)`, or `optional.none()` for undefined. */
  static optional(value: unknown): unknown {
    const none = base().evaluate('optional.none()') as object;
    // The package does not export the class of its optionals.
    return value === undefined ? none : (none.constructor as unknown as { of(value: unknown): unknown }).of(value);
  }

  declareVariable(name: string, type: string): void {
    this.environment.registerVariable(name, type);
  }

  /** Compiles an expression, caching the result. */
  compile(expression: string, result: CelResult): CelProgram | CelError {
    const key = `${result} ${expression}`;
    return getOrInsert(this.programs, key, () => this.compileAnew(expression, result));
  }

  private compileAnew(expression: string, result: CelResult): CelProgram | CelError {
    const check = this.environment.check(expression);
    if (!check.valid) return new CelError(compileError(expression, check.error ?? new Error('unknown')));
    const { type = 'dyn' } = check;
    const fits = result === 'any' || type === result || type === 'dyn';
    if (!fits)
      return new CelError(
        result === 'bool' ? 'cel expression must evaluate to a bool' : 'messageExpression must evaluate to a string',
      );
    const parsed = this.environment.parse(withLimits(expression));
    const names = new Set(expression.match(/[A-Za-z_]\w*/g));
    return {
      uses: (variable) => names.has(variable),
      evaluate: (variables) => {
        try {
          return evaluateMetered(() => parsed({ ...variables }));
        } catch (error) {
          return new CelError(runtimeError(error));
        }
      },
    };
  }
}
