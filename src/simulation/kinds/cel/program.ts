/** The result type that an expression must have. 'any' isn't checked. */
export type CelResult = 'bool' | 'string' | 'any';

/** A compiled expression. `variables` must be converted by `values.ts`. */
export interface CelProgram {
  /** Returns the value, or an error worded as in cel-go. */
  evaluate(variables: Readonly<Record<string, unknown>>): unknown;
  /** Whether it uses a variable of that name. */
  uses(variable: string): boolean;
}

/** Why an expression cannot be compiled or evaluated. */
export class CelError {
  readonly message: string;
  constructor(message: string) {
    this.message = message;
  }
}

export const isCelError = (value: unknown): value is CelError => value instanceof CelError;
