import { rejectMissingGlobal } from './unsupported.ts';
import { failure, type Value } from './values.ts';

interface Variable {
  value: Value;
  readonly isConstant: boolean;
}

/** A lexical scope, linked to its enclosing scope. */
export class Scope {
  private readonly names = new Map<string, Variable>();
  private readonly outer: Scope | undefined;
  /** `this` of the function that it belongs to. */
  readonly self: Value;

  constructor(outer?: Scope, self: Value = outer?.self) {
    this.outer = outer;
    this.self = self;
  }

  declare(name: string, value: Value, isConstant = false): void {
    this.names.set(name, { value, isConstant });
  }

  /** The values of these scopes and of those around them. */
  static *valuesOf(scopes: readonly Scope[]): Generator<Value> {
    const all = new Set(scopes);
    for (const { names, outer } of all) {
      if (outer) all.add(outer);
      for (const { value } of names.values()) yield value;
    }
  }

  private find(name: string): Variable | undefined {
    // Uses a loop instead of recursion, because scopes can be deeply nested.
    for (let scope: Scope | undefined = this; scope; scope = scope.outer) {
      const found = scope.names.get(name);
      if (found) return found;
    }
    return undefined;
  }

  has(name: string): boolean {
    return this.find(name) !== undefined;
  }

  get(name: string): Value {
    const found = this.find(name);
    if (found) return found.value;
    rejectMissingGlobal(name);
    throw failure('ReferenceError', `${name} is not defined`);
  }

  set(name: string, value: Value): void {
    const found = this.find(name);
    if (found?.isConstant) throw failure('TypeError', 'Assignment to constant variable.');
    if (found) found.value = value;
    else this.declare(name, value);
  }
}
