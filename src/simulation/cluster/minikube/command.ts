import { notSimulatedNote } from '../../contracts/support.ts';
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

export const profileOf = ({ options }: Invocation): string => flagValue(options, 'p', 'profile') ?? 'minikube';

/** Whether the session's commands rely on the earlier behavior, which checked less and removed less. */
export const isEarlier = ({ cluster }: Workstation): boolean => cluster.engine.leniency.misreadsMinikube === true;

export const TOO_EARLY = 'this session was saved before that command was simulated. Start a new cluster to use it.';

/** Source: minikube pkg/minikube/reason. */
export const exitCodes = { MK_USAGE: 14, GUEST_NODE_RETRIEVE: 85, SVC_NOT_FOUND: 115, SVC_UNREACHABLE: 115 } as const;

/** Prints one of minikube's own errors, and returns its exit code. */
export function exit({ err }: ToolCall, reason: keyof typeof exitCodes, message: string): number {
  err(`X Exiting due to ${reason}: ${message}\n`);
  return exitCodes[reason];
}

/** Fills in each `{{.Field}}` of a `--format`. Returns undefined if the template has any other action. */
export function fill(format: string, fields: Readonly<Record<string, string | number | boolean>>): string | undefined {
  const text = format.replace(/\{\{\s*\.(\w+)\s*\}\}/g, (action, name: string) =>
    Object.hasOwn(fields, name) ? String(fields[name]) : action,
  );
  return text.includes('{{') ? undefined : text;
}

export function refuseFormat({ err }: ToolCall, fields: readonly string[]): number {
  err(`${notSimulatedNote('this --format', `use only ${fields.map((name) => `{{.${name}}}`).join(', ')}`)}\n`);
  return 1;
}

/** A table with borders, as minikube prints it. The first row is the header. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  const rule = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|\n`;
  const [header, ...lines] = rows.map((row) => `| ${row.map((cell, i) => cell.padEnd(widths[i])).join(' | ')} |\n`);
  return rule + header + rule + lines.join('') + rule;
}
