import type { Actor, Machine } from '../../engine/index.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';

/** The components that systemd runs on a machine. The others run in containers, or aren't daemons. */
export function unitsOf(
  { assembly: { hosts, kubeadmComponents } }: ClusterControl,
  { name }: Machine,
): readonly Actor[] {
  return (hosts.get(name)?.actors ?? []).filter(
    (actor) => actor.component !== 'cni' && !kubeadmComponents?.holds(actor),
  );
}

const packagedNames: Readonly<Record<string, string>> = { dockerd: 'docker', 'cri-dockerd': 'cri-docker' };

export const serviceOf = ({ component }: Actor): string => `${packagedNames[component] ?? component}.service`;

export const withSuffix = (unit: string): string => (unit.endsWith('.service') ? unit : `${unit}.service`);

/** The PID of a unit's main process, which changes at each start. Containers' PIDs start at 1000. */
export const pidOf = (actor: Actor, start = actor.starts): number =>
  300 + actor.machine.actors.indexOf(actor) * 40 + (start % 40);

/** The units that don't start after `reboot`. */
export function disabledUnits({ disk }: Machine): Set<Actor> {
  if (!disk.has('disabled units')) disk.set('disabled units', new Set());
  return disk.get('disabled units') as Set<Actor>;
}

/** Prints an error and returns the exit code. */
export function fail({ err }: ToolCall, message: string, exitCode = 1): number {
  err(`${message}\n`);
  return exitCode;
}

export const unsupported = (call: ToolCall, what: string, instead: string): number =>
  fail(call, `${call.words[0]}: Kubeglass doesn't simulate ${what}. ${instead}`);

/** Fails for the first option that isn't in `known`, a list with spaces. Returns undefined if there is none. */
export function rejectOptions(call: ToolCall, options: ReadonlyMap<string, string>, known: string): number | undefined {
  const dashed = (name: string): string => (name.length > 1 ? `--${name}` : `-${name}`);
  const names = known.split(' ').filter(Boolean);
  const unknown = [...options.keys()].find((name) => !names.includes(name));
  if (unknown === undefined) return undefined;
  const instead = names.length > 0 ? `You can use ${names.map(dashed).join(', ')}.` : 'Run it without options.';
  return unsupported(call, dashed(unknown), instead);
}

/** Left-aligned columns. */
export function table(rows: readonly (readonly string[])[], gap = 3): string {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)) + gap);
  const line = (row: readonly string[]): string => row.map((cell, column) => cell.padEnd(widths[column])).join('');
  return rows.map((row) => `${line(row).trimEnd()}\n`).join('');
}
