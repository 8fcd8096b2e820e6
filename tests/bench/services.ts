import { type SimulationCommand, workers } from '../../src/protocol/index.ts';
import type { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { booted } from './cluster.ts';
import { cpuSeconds, median } from './cpu.ts';
import type { Figure } from './table.ts';

const SECOND_US = 1_000_000;
const ROUNDS = 7;
const CHANGES = 20;

const wait = (cluster: Cluster, seconds: number): void => void cluster.runUntil(cluster.nowUs + seconds * SECOND_US);

/** Executes a command and advances the clock until it finishes. Throws if it fails. */
function carryOut(cluster: Cluster, command: SimulationCommand): void {
  let refusal: string | undefined;
  cluster.execute(command, ({ exitCode, stderr }) => (refusal = exitCode === 0 ? '' : stderr));
  while (refusal === undefined) wait(cluster, 1);
  if (refusal !== '') throw new Error(refusal);
}

const apply = (cluster: Cluster, items: readonly object[]): void =>
  carryOut(cluster, { type: 'apply', manifest: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });

function shop(wishes: { readonly ingress?: true; readonly networkPlugin?: 'policy' }): Cluster {
  const cluster = booted({ ...workers({ count: 10 }), ...wishes });
  carryOut(cluster, { type: 'kubectl', line: 'create deployment shop --image=nginx --replicas=10' });
  carryOut(cluster, { type: 'kubectl', line: 'expose deployment shop --port=80' });
  wait(cluster, 60);
  return cluster;
}

type Numbered = (index: number, port: number) => object;

const service: Numbered = (index, port) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: `app-${index}` },
  spec: { selector: { app: 'shop' }, ports: [{ port, targetPort: 80 }] },
});

const policy: Numbered = (index, port) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: `app-${index}` },
  spec: { podSelector: { matchLabels: { app: `app-${index}` } }, ingress: [{ ports: [{ port }] }] },
});

/**
 * Returns a function that measures the CPU ms to change one of `count` objects. Traffic runs meanwhile, so that every
 * node needs its rules again after each change.
 */
function among(count: number, numbered: Numbered): () => number {
  const cluster = shop({ networkPlugin: 'policy' });
  apply(
    cluster,
    Array.from({ length: count }, (_, index) => numbered(index, 80)),
  );
  wait(cluster, 300);
  carryOut(cluster, { type: 'traffic', service: 'shop', requestsPerSecond: 10 });
  let port = 1_000;
  const change = (): void => {
    for (let index = 0; index < CHANGES; index++) apply(cluster, [numbered(index % 10, port++)]);
  };
  return () => (cpuSeconds(change) * 1_000) / CHANGES;
}

function changes(plural: string, numbered: Numbered): Figure[] {
  const measures = [among(10, numbered), among(1_000, numbered)];
  const rounds = Array.from({ length: 2 * ROUNDS }, () => measures.map((measure) => measure())).slice(ROUNDS);
  const [few, many] = measures.map((_, index) => median(rounds.map((round) => round[index])));
  return [
    {
      name: `one of 1,000 ${plural} changes on 10 nodes, and a second passes`,
      value: many,
      unit: 'CPU ms',
      target: '',
    },
    { name: '… ratio to one of 10', value: many / few, unit: '×', target: '≤ 2' },
  ];
}

function ingress(): Figure {
  const cluster = shop({ ingress: true });
  carryOut(cluster, { type: 'kubectl', line: 'create ingress shop --rule=shop.example/*=shop:80' });
  wait(cluster, 30);
  cluster.assembly.visits.onSecond = ({ failed }) => {
    if (failed > 0) throw new Error('users were not answered');
  };
  const door = 'ingress-nginx/ingress-nginx-controller';
  carryOut(cluster, { type: 'traffic', service: door, host: 'shop.example', requestsPerSecond: 1_000 });
  const minutes = Array.from({ length: ROUNDS }, () => cpuSeconds(() => wait(cluster, 60)));
  return {
    name: '1,000 requests a second through an ingress controller',
    value: 60 / median(minutes),
    unit: '× real time',
    target: '≥ 20',
  };
}

/** Measures networking with many Services, many NetworkPolicies, and heavy traffic through an Ingress. */
export const doors = (): Figure[] => [
  ...changes('Services', service),
  ...changes('NetworkPolicies', policy),
  ingress(),
];
