import { expect, test } from 'vitest';
import { parseScenario } from '../../src/protocol/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { schedulerDetails } from '../../src/simulation/components/kube-scheduler/program.ts';

/**
 * Three scheduler profiles: one spreads pods, one packs them using a single score plugin, and one has no taint filter.
 */
const scenario = {
  nodes: 3,
  seed: 'schedulers',
  kubeScheduler: {
    profiles: [
      { schedulerName: 'default-scheduler' },
      {
        schedulerName: 'packer',
        pluginConfig: [
          {
            name: 'NodeResourcesFit',
            args: { scoringStrategy: { type: 'MostAllocated', resources: [{ name: 'cpu', weight: 1 }] } },
          },
        ],
        plugins: { score: { disabled: [{ name: '*' }], enabled: [{ name: 'NodeResourcesFit', weight: 10 }] } },
      },
      {
        schedulerName: 'blind',
        plugins: { filter: { disabled: [{ name: 'TaintToleration' }, { name: 'NodeUnschedulable' }] } },
        pluginConfig: [
          {
            name: 'NodeAffinity',
            args: {
              addedAffinity: {
                requiredDuringSchedulingIgnoredDuringExecution: {
                  nodeSelectorTerms: [
                    { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-2'] }] },
                  ],
                },
              },
            },
          },
        ],
      },
    ],
  },
};

function create(): Cluster {
  const parsed = parseScenario(scenario);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.refusal));
  const cluster = Cluster.create({ seed: 'schedulers', topology: parsed.value.topology, freeze: true });
  cluster.runUntil(30_000_000);
  return cluster;
}

const pods = (scheduler: string) =>
  [1, 2, 3, 4]
    .map(
      (number) => `apiVersion: v1
kind: Pod
metadata: {name: ${scheduler}-${number}}
spec: {schedulerName: ${scheduler}, containers: [{name: c, image: nginx, resources: {requests: {cpu: 200m}}}]}
`,
    )
    .join('---\n');

test('pods choose their scheduler by name, and each has its own plugins', () => {
  const cluster = create();
  cluster.execute({ type: 'kubectl', line: 'cordon node-2' });
  for (const name of ['packer', 'blind', 'nobody']) cluster.execute({ type: 'apply', manifest: pods(name) });
  cluster.runUntil(50_000_000);
  const nodesOf = (name: string) =>
    new Set(
      [1, 2, 3, 4].map(
        (number) => cluster.object(`pods/default/${name}-${number}`)?.spec?.nodeName as string | undefined,
      ),
    );
  expect(nodesOf('packer').size).toBe(1);
  expect([...nodesOf('blind')]).toEqual(['node-2']);
  expect([...nodesOf('nobody')]).toEqual([undefined]);
  const events = cluster
    .objects('events')
    .filter(({ reason, involvedObject }) => reason === 'Scheduled' && involvedObject.name === 'packer-1');
  expect(
    events.map((event) => event.reportingComponent || event.source?.component || event.reportingController),
  ).toEqual(['packer']);
  const { profiles } = schedulerDetails(cluster.findActor('kube-scheduler')!)!;
  expect(profiles.map(({ scores }) => scores.length)).toEqual([7, 1, 7]);
  expect(profiles[2]!.filters).not.toContain('TaintToleration');
});
