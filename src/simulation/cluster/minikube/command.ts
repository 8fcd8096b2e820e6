import type { Process } from '../../engine/index.ts';
import type { Line } from '../../userland/build/transfer.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import type { Options } from '../../userland/tools/options.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';

/** What `minikube` and `kind` use of the terminal's machine. */
export interface Workstation {
  readonly cluster: ClusterControl;
  /** Its images, and its connection to the registry. */
  readonly docker: Line;
  readonly openInBrowser: (url: string) => void;
}

export interface Invocation extends Workstation {
  readonly call: ToolCall;
  /** The operands after the command's name. */
  readonly args: readonly string[];
  readonly options: Options;
}

export type Command = (invocation: Invocation) => Process<number>;

export const USE_PRESET = 'To get a cluster like minikube\'s, choose the "minikube" preset under "Build a cluster".';

/** Prints an error and returns exit code 1. */
export const fail = ({ err, words }: ToolCall, message: string): number => (err(`${words[0]}: ${message}\n`), 1);

/** The last value of a flag that has several names. Go programs also accept `-n=VALUE`. */
export const flagValue = (options: Options, ...names: readonly string[]): string | undefined =>
  options
    .all(...names)
    .at(-1)?.[1]
    .replace(/^=/, '');

/** A table with borders, as minikube prints it. The first row is the header. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  const rule = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|\n`;
  const [header, ...lines] = rows.map((row) => `| ${row.map((cell, i) => cell.padEnd(widths[i])).join(' | ')} |\n`);
  return rule + header + rule + lines.join('') + rule;
}
