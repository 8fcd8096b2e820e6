import * as z from 'zod/mini';
import type { KubernetesVersion } from '../../simulation/versions/names.ts';
import { behaviors } from '../behaviors/behavior.ts';
import { visibleCommand } from '../commands/commands.ts';
import { SETTLED_US } from '../sessions/fresh-session.ts';
import { groupsOf } from './node-groups.ts';
import { nodeGroups, nodesOf, zones } from './node-groups-file.ts';
import { CURRENT_REVISION } from '../sessions/revision.ts';
import {
  type Checked,
  instantMs,
  list,
  only,
  refused,
  take,
  type Taken,
  text,
  whole,
  written,
} from '../validation/schema.ts';
import { naming, parseSessionFile, type SessionFile } from '../sessions/session-file.ts';
import { revision } from '../teaching/slide-file.ts';
import { controlPlane, parts, topology } from './topology-file.ts';
import { MAX_NODES, onVersion, type Topology, workers } from './topology.ts';
import { quantity } from './workload-file.ts';

/** Defaults for what a scenario doesn't specify. */
export interface ScenarioOptions {
  readonly seed?: string;
  /** Without it, the cluster names no version and runs as 1.32. It doesn't apply to a session file. */
  readonly kubernetesVersion?: KubernetesVersion;
}

const SETTLED_MS = SETTLED_US / 1_000;
/** One of a session's commands, with its `atMs`. */
const timedCommand = z.intersection(z.object({ atMs: z._default(instantMs, SETTLED_MS) }), visibleCommand);

const scenario = only({
  name: z.optional(text()),
  seed: z.optional(written(text())),
  region: z.optional(z.nullable(text())),
  controlPlane: z.optional(z.partial(controlPlane)),
  /** A number of identical nodes, or a list of groups. */
  nodes: z._default(z.union([whole(1, MAX_NODES), nodeGroups]), 3),
  zones: z.optional(zones),
  /** These apply to all nodes when `nodes` is a number. */
  cpu: z.optional(quantity),
  memory: z.optional(quantity),
  pods: z.optional(whole(0, 10_000)),
  ...z.partial(z.omit(parts, { name: true, region: true, controlPlane: true, nodes: true, storm: true })).shape,
  naming: z._default(naming, 'asked'),
  revision: z._default(revision, CURRENT_REVISION),
  /** Set before the manifests and the commands. */
  behaviors: z.optional(behaviors),
  /** Applied when the cluster has settled. */
  manifests: z.optional(text(5_000_000)),
  commands: z._default(list(timedCommand, 10_000), []),
}).check(
  refused(({ manifests, commands }) => {
    const before = (index: number): number => commands[index - 1]?.atMs ?? (manifests === undefined ? 0 : SETTLED_MS);
    const late = commands.findIndex(({ atMs }, index) => atMs < before(index));
    return late < 0 ? undefined : { at: ['commands', late, 'atMs'], code: 'order' };
  }),
);
type Scenario = Taken<typeof scenario>;

/**
 * Parses a scenario, which is a handwritten description of a cluster and its commands. A session file is also accepted.
 * Reports the first invalid field and any unknown fields.
 */
export function parseScenario(value: unknown, options: ScenarioOptions = {}): Checked<SessionFile> {
  const { seed = 'kubeglass' } = options;
  if (typeof value === 'object' && value !== null && 'version' in value) return parseSessionFile(value);
  const read = take(scenario, value, '');
  if (!read.ok)
    return read.refusal.field === '' ? { ok: false, refusal: { ...read.refusal, field: 'scenario' } } : read;
  const version = read.value.kubernetesVersion ?? options.kubernetesVersion;
  const cluster = take(topology, { ...clusterOf(read.value), ...(version && { kubernetesVersion: version }) }, '');
  if (!cluster.ok) return cluster;
  const commands = commandsOf(read.value);
  const session: SessionFile = {
    version: 1,
    seed: read.value.seed ?? seed,
    naming: read.value.naming,
    revision: read.value.revision,
    topology: cluster.value,
    commands,
    playheadUs: Math.max(SETTLED_US, commands.at(-1)?.atUs ?? 0),
  };
  return { ...read, value: session };
}

const commandsOf = ({ behaviors: given, manifests, commands }: Scenario): SessionFile['commands'] => [
  ...(given?.length
    ? [
        {
          atUs: Math.min(SETTLED_MS, commands[0]?.atMs ?? Infinity) * 1_000,
          command: { type: 'behavior', behaviors: given },
        } as const,
      ]
    : []),
  ...(manifests === undefined ? [] : [{ atUs: SETTLED_US, command: { type: 'apply', manifest: manifests } } as const]),
  ...commands.map(({ atMs, ...command }) => ({ atUs: atMs * 1_000, command })),
];

/** Expands a scenario into a full topology, which is then validated separately. */
function clusterOf(fields: Scenario): Topology {
  const { seed: _, naming: __, revision: ___, manifests: ____, commands: _____, behaviors: ______, ...given } = fields;
  const { name, region, nodes, zones: among, cpu, memory, pods, controlPlane: control, ...settings } = given;
  const listed = typeof nodes === 'number' ? undefined : nodesOf(nodes, among);
  const usual = workers({
    count: typeof nodes === 'number' ? nodes : 1,
    zones: among,
    name: name ?? (listed && (listed.length === 1 ? '1 node' : `${listed.length} nodes`)),
    cpu,
    memory,
    pods,
  });
  const all = listed ?? usual.nodes;
  return {
    ...usual,
    region: region ?? usual.region,
    nodes: all,
    controlPlane: { name: 'control-plane', zone: all[0]!.zone, node: true, ...control },
    ...settings,
  };
}

/** Returns the shortest scenario that produces this cluster and names its Kubernetes version. */
export function scenarioOf(cluster: Topology, seed?: string): Readonly<Record<string, unknown>> {
  const { name, kubernetesVersion, nodes, timings: changed, ...rest } = onVersion(cluster);
  return {
    name,
    kubernetesVersion,
    ...(seed === undefined ? {} : { seed }),
    nodes: groupsOf(nodes),
    ...rest,
    ...(changed === undefined || Object.keys(changed).length === 0 ? {} : { timings: changed }),
  };
}
