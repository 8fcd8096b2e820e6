import type { World } from './world.ts';

/** A transcript command. `run` returns the output to record, and throws if the transcript itself is invalid. */
export interface Command {
  readonly name: string;
  run(
    world: World,
    args: readonly string[],
    source: { readonly line: string; readonly stdin: string | undefined },
  ): string;
}

/** Converts a duration such as '60s', '1.5s', '5m' or '250ms' to microseconds. */
export function duration(text: string): number {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/.exec(text);
  if (!match) throw new Error(`${text} is no duration such as 90s`);
  return Math.round(Number(match[1]) * { ms: 1e3, s: 1e6, m: 60e6, h: 3600e6 }[match[2] as 'ms' | 's' | 'm' | 'h']);
}

/** Parses the `key=value` arguments of a command line. */
export function options(args: readonly string[]): ReadonlyMap<string, string> {
  return new Map(
    args
      .filter((arg) => arg.includes('='))
      .map((arg) => [arg.slice(0, arg.indexOf('=')), arg.slice(arg.indexOf('=') + 1)]),
  );
}
