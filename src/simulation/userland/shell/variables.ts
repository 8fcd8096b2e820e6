/** A variable of a shell. An array is a map from its indexes, which are numbers as text, or from its keys. */
export interface Variable {
  readonly value: string | Map<string, string>;
  readonly exported?: boolean;
  readonly readonly?: boolean;
  /** `declare -A`: any text is a key. */
  readonly isAssociative?: boolean;
}

/** A shell's variables. A subshell gets a copy. */
export class Variables {
  /** The total size of all names and values. */
  bytes = 0;
  /** `set -a`: every variable that is assigned is also exported. */
  exportsAll = false;
  private readonly all: Map<string, Variable>;
  /** For each running function, the variables that its locals shadow. */
  private readonly hidden: Map<string, Variable | undefined>[] = [];

  constructor(all: ReadonlyMap<string, Variable> = new Map()) {
    this.all = new Map(all);
    for (const [name, { value }] of all) this.bytes += name.length + sizeOf(value);
  }

  copy(): Variables {
    const copy = new Variables(this.all);
    copy.exportsAll = this.exportsAll;
    for (const [name, variable] of copy.all)
      if (typeof variable.value !== 'string') copy.all.set(name, { ...variable, value: new Map(variable.value) });
    return copy;
  }

  find(name: string): Variable | undefined {
    return this.all.get(name);
  }

  has(name: string): boolean {
    return this.all.has(name);
  }

  /** Returns one value. For an array, `index` defaults to 0. */
  get(name: string, index?: string): string | undefined {
    const value = this.all.get(name)?.value;
    if (value === undefined) return undefined;
    if (typeof value === 'string') return index === undefined || index === '0' ? value : undefined;
    return value.get(index ?? '0');
  }

  /** Every value and its index, in order. */
  elements(name: string): readonly (readonly [string, string])[] {
    const found = this.all.get(name);
    if (found === undefined) return [];
    if (typeof found.value === 'string') return [['0', found.value]];
    return found.isAssociative ? [...found.value] : [...found.value].sort(([a], [b]) => Number(a) - Number(b));
  }

  /** The greatest index of an array; -1 when it has none. */
  lastIndex(name: string): number {
    const value = this.all.get(name)?.value;
    let last = typeof value === 'string' ? 0 : -1;
    if (typeof value === 'object') for (const key of value.keys()) if (Number(key) > last) last = Number(key);
    return last;
  }

  /** Returns false if the variable is read-only. */
  set(name: string, value: string, index?: string): boolean {
    const before = this.all.get(name);
    if (before?.readonly) return false;
    if (index === undefined && typeof before?.value !== 'object')
      this.put(name, { ...before, value, ...(this.exportsAll ? { exported: true } : {}) });
    else {
      const values = typeof before?.value === 'object' ? before.value : new Map(before ? [['0', before.value]] : []);
      this.bytes += value.length - (values.get(index ?? '0')?.length ?? 0);
      values.set(index ?? '0', value);
      if (values !== before?.value) this.put(name, { ...before, value: values });
    }
    return true;
  }

  /** Sets a variable's attributes, creating it if necessary. */
  declare(name: string, properties: Omit<Variable, 'value'>, value?: Variable['value']): boolean {
    const before = this.all.get(name);
    if (before?.readonly && value !== undefined) return false;
    this.put(name, { ...before, ...properties, value: value ?? before?.value ?? '' });
    return true;
  }

  unset(name: string, index?: string): boolean {
    const before = this.all.get(name);
    if (before?.readonly) return false;
    if (index !== undefined && typeof before?.value === 'object') before.value.delete(index);
    else if (before) {
      this.bytes -= name.length + sizeOf(before.value);
      this.all.delete(name);
    }
    return true;
  }

  /** Returns the exported variables, which are passed to programs. */
  environment(): Map<string, string> {
    const result = new Map<string, string>();
    for (const [name, { value, exported }] of this.all)
      if (exported && typeof value === 'string') result.set(name, value);
    return result;
  }

  entries(): IterableIterator<[string, Variable]> {
    return this.all.entries();
  }

  /** Starts a function's scope. Its local variables are removed when it returns. */
  enter(): void {
    this.hidden.push(new Map());
  }

  leave(): void {
    for (const [name, variable] of this.hidden.pop()!) this.restore(name, variable);
  }

  /** False outside of functions. */
  makeLocal(name: string): boolean {
    const frame = this.hidden.at(-1);
    if (!frame) return false;
    if (!frame.has(name)) frame.set(name, this.all.get(name));
    return true;
  }

  restore(name: string, variable: Variable | undefined): void {
    if (variable) this.put(name, variable);
    else if (this.all.has(name)) {
      this.bytes -= name.length + sizeOf(this.all.get(name)!.value);
      this.all.delete(name);
    }
  }

  private put(name: string, variable: Variable): void {
    const before = this.all.get(name);
    this.bytes += sizeOf(variable.value) - (before ? sizeOf(before.value) : -name.length);
    this.all.set(name, variable);
  }
}

function sizeOf(value: Variable['value']): number {
  if (typeof value === 'string') return value.length;
  let bytes = 0;
  for (const [key, one] of value) bytes += key.length + one.length;
  return bytes;
}
