// The rounds of "Who acts next?". Each only says what is done to the cluster. The answers come from what then happens.
import {
  CURRENT_REVISION,
  LATEST_VERSION,
  workers,
  type SessionFile,
  type SimulationCommand,
} from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';

/** From the easiest to the hardest. Links and stored results use these IDs. */
export const ROUND_IDS = [
  'scale-up',
  'deleted-pod',
  'new-deployment',
  'rollout',
  'drain',
  'lost-node',
  'no-scheduler',
  'no-controllers',
  'unwatched-node',
] as const;

export type RoundId = (typeof ROUND_IDS)[number];

export const roundNamed = (name: string | undefined): RoundId | undefined => ROUND_IDS.find((id) => id === name);

/** One way to play a round. */
export interface Round {
  readonly id: RoundId;
  /** A whole number that decides the names, the nodes and the cluster's seed. */
  readonly seed: number;
}

export const NODES = ['node-1', 'node-2'] as const;
const APPS = ['shop', 'blog', 'wiki', 'chat', 'maps', 'mail', 'news'];

/** The app that runs at the start, another one that can be created, and the node that the action is about. */
export const namesOf = ({ seed }: Round): Readonly<Record<'app' | 'other' | 'node', string>> => ({
  app: APPS[seed % APPS.length]!,
  other: APPS[(seed + 3) % APPS.length]!,
  node: NODES[seed % NODES.length]!,
});

interface Plan {
  readonly action: (names: ReturnType<typeof namesOf>) => SimulationCommand;
  /** The component that is stopped before the action. */
  readonly stopped?: 'kube-scheduler' | 'kube-controller-manager';
  readonly hasService?: false;
  /** How long the cluster runs after the action, in seconds. Default: 30. */
  readonly seconds?: number;
}

const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line: `kubectl ${line}` });

const scaleUp: Plan = { action: ({ app }) => kubectl(`scale deployment ${app} --replicas=3`) };
// The pod's name isn't known before the cluster runs, but each node has exactly one.
const deletion: Plan = { action: ({ node }) => kubectl(`delete pod --field-selector spec.nodeName=${node}`) };
const powerOff: Plan = { action: ({ node }) => ({ type: 'fault', fault: 'power-off', target: node }), seconds: 400 };

const PLANS: Readonly<Record<RoundId, Plan>> = {
  'scale-up': scaleUp,
  'deleted-pod': deletion,
  'new-deployment': { action: ({ other }) => kubectl(`create deployment ${other} --image=redis:7`), hasService: false },
  rollout: { action: ({ app }) => kubectl(`set image deployment/${app} *=nginx:1.28`) },
  drain: { action: ({ node }) => kubectl(`drain ${node} --ignore-daemonsets`) },
  'lost-node': powerOff,
  'no-scheduler': { ...scaleUp, stopped: 'kube-scheduler' },
  'no-controllers': { ...deletion, stopped: 'kube-controller-manager' },
  'unwatched-node': { ...powerOff, stopped: 'kube-controller-manager' },
};

/** When the round's action is taken. */
export const ACTION_US = 30 * SECOND_US;

/** The session in which the whole round has already happened. */
export function sessionOf(round: Round): SessionFile {
  const { action, stopped, hasService = true, seconds = 30 } = PLANS[round.id];
  const names = namesOf(round);
  const running = [{ name: names.app, replicas: NODES.length, image: 'nginx:1.27' }];
  const commands: readonly (readonly [atUs: number, SimulationCommand | false | undefined])[] = [
    [10 * SECOND_US, hasService && kubectl(`expose deployment ${names.app} --port=80`)],
    [20 * SECOND_US, stopped && { type: 'fault', fault: 'stop', target: `control-plane/${stopped}` }],
    [ACTION_US, action(names)],
  ];
  return {
    version: 1,
    naming: 'asked',
    revision: CURRENT_REVISION,
    seed: `recall ${round.id} ${round.seed}`,
    topology: workers({ count: NODES.length, running, kubernetesVersion: LATEST_VERSION }),
    commands: commands.flatMap(([atUs, command]) => (command ? { atUs, command } : [])),
    playheadUs: ACTION_US + seconds * SECOND_US,
  };
}

/** The round that a session's seed names, if any. */
export function roundOf({ seed }: Pick<SessionFile, 'seed'>): Round | undefined {
  const [, name, number] = /^recall (\S+) (\d+)$/.exec(seed) ?? [];
  const id = roundNamed(name);
  return id && { id, seed: Number(number) };
}

/** What a round's result and its place in Review are stored under. */
export const keyOf = (id: RoundId): string => `recall:${id}`;
