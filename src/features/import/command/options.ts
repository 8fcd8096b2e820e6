// The options that every command which imports files has.
import { existsSync } from 'node:fs';
import { join, sep } from 'node:path';
import { MAX_STARTUP_SECONDS } from '../../../protocol/behaviors/stand-in.ts';
import {
  type ClusterShape,
  DEFAULT_SHAPE,
  DEFAULT_STARTUP_SECONDS,
  IMPORT_LIMITS,
  type ImportOptions,
} from '../logic/types.ts';

const text = { type: 'string' } as const;
export const IMPORT_FLAGS = {
  nodes: text,
  zones: text,
  cpu: text,
  memory: text,
  'startup-seconds': text,
  kustomization: text,
} as const;

function whole(flag: string, value: string, least: number, most: number): number {
  if (/^\d+$/.test(value) && Number(value) >= least && Number(value) <= most) return Number(value);
  throw new Error(`--${flag} must be a whole number from ${least} to ${most}`);
}

function shapeOf(values: Partial<Record<keyof ClusterShape, string>>): ClusterShape | undefined {
  if ((values.nodes ?? values.zones ?? values.cpu ?? values.memory) === undefined) return undefined;
  const { cpu = DEFAULT_SHAPE.cpu, memory = DEFAULT_SHAPE.memory } = values;
  const zones = values.zones === undefined ? undefined : whole('zones', values.zones, 1, IMPORT_LIMITS.nodes);
  const nodes = whole(
    'nodes',
    values.nodes ?? String(Math.max(DEFAULT_SHAPE.nodes, zones ?? 0)),
    1,
    IMPORT_LIMITS.nodes,
  );
  if (zones !== undefined && zones > nodes) throw new Error("--zones can't be more than --nodes");
  if (!/^(\d{1,4}(\.\d{1,3})?|\d{1,7}m)$/.test(cpu) || parseFloat(cpu) === 0)
    throw new Error('--cpu must be a number of CPUs, such as 4 or 1500m');
  if (!/^\d{1,7}(\.\d{1,3})?[MGT]i?$/.test(memory) || parseFloat(memory) === 0)
    throw new Error('--memory must be an amount with a unit, such as 8Gi or 512Mi');
  return { nodes, zones: zones ?? Math.min(DEFAULT_SHAPE.zones, nodes), cpu, memory };
}

/** `--kustomization` may be relative to a folder on the command line. */
function withFolder<Options extends ImportOptions>(options: Options, paths: readonly string[]): Options {
  const { kustomization } = options;
  if (kustomization === undefined) return options;
  const folder = paths.map((path) => join(path, kustomization)).find((path) => existsSync(path));
  return { ...options, kustomization: folder?.replaceAll(sep, '/').replace(/^\//, '') ?? kustomization };
}

/** Throws an error for the user if a flag's value is invalid. */
export function importOptionsOf(
  values: Partial<Record<keyof typeof IMPORT_FLAGS, string>>,
  paths: readonly string[],
  maxStartupSeconds = MAX_STARTUP_SECONDS,
): ImportOptions {
  const { kustomization, 'startup-seconds': seconds = String(DEFAULT_STARTUP_SECONDS) } = values;
  const shape = shapeOf(values);
  const options = {
    startupSeconds: whole('startup-seconds', seconds, 0, maxStartupSeconds),
    ...(shape && { shape }),
    ...(kustomization !== undefined && { kustomization: kustomization.replace(/^\.\/|\/$/g, '') }),
  };
  return withFolder(options, paths);
}
