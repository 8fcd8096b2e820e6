/** Returns the first unused name: `web`, `web-2`, `web-3`, or with `first`, `node-1`, `node-2`. */
export function freeName(taken: ReadonlySet<string>, base: string, first?: number): string {
  if (first === undefined && !taken.has(base)) return base;
  for (let number = first ?? 2; ; number++) if (!taken.has(`${base}-${number}`)) return `${base}-${number}`;
}
