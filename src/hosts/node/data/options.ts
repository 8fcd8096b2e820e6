import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { versionNamed } from '../../../protocol/index.ts';

/** Where to save the session, and which of the given flags overlap with values that a saved session stores. */
export interface DataOptions {
  /** The `--data` directory. Undefined for a class that is saved in the default folder. */
  readonly path: string | undefined;
  readonly isNewClass: boolean;
  /** The flags that describe a new cluster, by name. */
  readonly clusterFlags: Readonly<Record<string, string>>;
  readonly hasPort: boolean;
  readonly hasSpeed: boolean;
}

type Values = Readonly<
  Partial<Record<'data' | 'nodes' | 'zones' | 'seed' | 'scenario' | 'kubernetes-version' | 'port' | 'speed', string>>
>;

/** The scenario file must be readable. */
export function dataOptionsOf(values: Values, isNewClass: boolean): DataOptions {
  const { data, nodes, zones, seed, scenario, port, speed } = values;
  const flags = Object.entries({
    nodes,
    zones,
    seed,
    scenario: scenario && identify(scenario),
    'kubernetes-version': versionNamed(values['kubernetes-version']),
  });
  return {
    path: data,
    isNewClass,
    clusterFlags: Object.fromEntries(flags.filter((flag): flag is [string, string] => flag[1] !== undefined)),
    hasPort: port !== undefined,
    hasSpeed: speed !== undefined,
  };
}

/** The result changes when the file is edited, but not when it's moved to another directory. */
const identify = (path: string): string =>
  `${basename(path)} (when its SHA-256 began with ${createHash('sha256').update(readFileSync(path)).digest('hex').slice(0, 8)})`;
