/** Deeper than any Kubernetes object. Prevents stack overflows in recursive code, as in protocol/commands/request-file.ts. */
const MAX_DEPTH = 400;
/** More values than a 3 MiB body can hold without YAML aliases. */
const MAX_NODES = 2_000_000;

/** Returns why the data isn't plain JSON (it's cyclic, too large or not serializable), or undefined if it is. */
export function notPlain(data: unknown): string | undefined {
  let nodes = 0;
  const check = (value: unknown, depth: number): string | undefined => {
    if (++nodes > MAX_NODES) return 'document contains excessive aliasing';
    if (value === null || value === undefined || typeof value === 'string' || typeof value === 'boolean')
      return undefined;
    if (typeof value === 'number') return Number.isFinite(value) ? undefined : 'number out of range';
    if (typeof value !== 'object') return `unsupported value of type ${typeof value}`;
    if (depth === 0) return 'exceeded max depth';
    if (value instanceof Date || value instanceof Uint8Array) return 'unsupported value';
    for (const part of Array.isArray(value) ? value : Object.values(value)) {
      const problem = check(part, depth - 1);
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
  return check(data, MAX_DEPTH);
}
