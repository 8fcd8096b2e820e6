import { CURRENT_REVISION } from './revision.ts';
import type { SessionFile } from './session-file.ts';
import { defaultTopology, type Topology } from '../scenarios/topology.ts';

/** How long a new session runs before it's first shown. Its nodes are Ready by then. */
export const SETTLED_US = 30_000_000;

/** Creates a session without any commands. The defaults give the default topology with seed 1. */
export function freshSession(seed = '1', topology: Topology = defaultTopology): SessionFile {
  return {
    version: 1,
    seed,
    naming: 'asked',
    revision: CURRENT_REVISION,
    topology,
    commands: [],
    playheadUs: SETTLED_US,
  };
}
