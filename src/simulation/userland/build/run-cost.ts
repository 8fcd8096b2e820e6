const MB = 1_000_000;

/** The cost of a `RUN` command: its duration in µs and the size of its layer in bytes. */
export interface RunCost {
  readonly us: number;
  readonly bytes: number;
}

/**
 * Costs are estimated from command names, without running anything. The first match applies to each part of the
 * command.
 */
const costs: readonly (readonly [pattern: RegExp, seconds: number, bytes: number])[] = [
  [/\bapt(-get)? (-\S+ )*update\b/, 4, 18 * MB],
  [/\b(apt(-get)?|yum|dnf) (-\S+ )*install\b/, 9, 45 * MB],
  [/\bapk (-\S+ )*add\b/, 2, 9 * MB],
  [/\b(npm (ci|install|i)|yarn( install)?|pnpm install)\b/, 14, 80 * MB],
  [/\bpip3? install\b/, 11, 60 * MB],
  [/\bgo (build|install)\b/, 18, 15 * MB],
  [/\b(mvn|gradle|gradlew)\b/, 40, 90 * MB],
  [/\bcargo build\b/, 60, 40 * MB],
  [/\b(make|cmake|npm run build)\b/, 12, 12 * MB],
];
const PLAIN: RunCost = { us: 300_000, bytes: 4_000 };

export function runCost(command: string): RunCost {
  let [us, bytes] = [PLAIN.us, PLAIN.bytes];
  for (const part of command.split(/&&|;|\|\|/)) {
    const found = costs.find(([pattern]) => pattern.test(part));
    if (!found) continue;
    us += found[1] * 1_000_000;
    bytes += found[2];
  }
  return { us, bytes };
}
