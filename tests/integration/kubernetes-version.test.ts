// Which Kubernetes version a cluster gets, by how it was made.
import { describe, expect, test } from 'vitest';
import { sessionNamed } from '../../src/app/shell/cluster-editor/named.ts';
import { presetIds, presetOf } from '../../src/app/shell/cluster-editor/presets.ts';
import { planImport } from '../../src/features/import/logic/plan.ts';
import { readyStories } from '../../src/features/story/page/ready.ts';
import { parseStartOrder } from '../../src/hosts/node/control/start.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { createCluster } from '../../src/library/index.ts';
import { defaultTopology, LATEST_VERSION, scenarioOf, shop } from '../../src/protocol/index.ts';
import { readScenarioText } from '../../src/protocol/scenarios/scenario-text.ts';
import { released } from '../released/artefacts.ts';

const CHOICES = 'must be one of: 1.32, 1.33, 1.34, 1.35, 1.36, 1.37';

test('the presets, the demo shop and the stories run the latest version', () => {
  const clusters = [...presetIds.map(presetOf), shop.topology, ...readyStories.map(({ session }) => session.topology)];
  expect(new Set(clusters.map(({ kubernetesVersion }) => kubernetesVersion))).toEqual(new Set([LATEST_VERSION]));
});

test('every built-in lesson names the latest version, except the one that upgrades to it', () => {
  const lessons: Record<string, string> = import.meta.glob(['../../lessons/**/*.md', '!**/*.ko.md'], {
    query: '?raw',
    import: 'default',
    eager: true,
  });
  const others = Object.keys(lessons).filter(
    (path) => !lessons[path]!.includes(`kubernetesVersion: '${LATEST_VERSION}'`),
  );
  expect(others).toEqual([expect.stringContaining('upgrade.md')]);
});

test.each([
  ['#start=ha', '1.32'],
  ['#start=shop', '1.32'],
  ['#start=ha@1.34', '1.34'],
  ['#start=empty@v1.37', '1.37'],
  ['#start=ha@1.31', undefined],
  ['#start=ha@', undefined],
])('%s runs as %s', (hash, version) => expect(sessionNamed(hash)?.topology.kubernetesVersion).toBe(version));

test.each([
  ['nodes: 2', '1.32'],
  ["kubernetesVersion: '1.34'", '1.34'],
  ['kubernetesVersion: 1.35', '1.35'],
  ['kubernetesVersion: v1.36', '1.36'],
])('the scenario %j runs as %s', (text, version) => {
  expect(readScenarioText(text).session?.topology.kubernetesVersion).toBe(version);
});

test('a scenario that Kubeglass writes names even an implied version', () => {
  expect(scenarioOf(defaultTopology)['kubernetesVersion']).toBe('1.32');
});

describe('serve', () => {
  const scenario = ['--scenario', released('scenario.yaml')];
  test.each([
    [[], '1.37'],
    [['--nodes', '3'], '1.37'],
    [scenario, '1.32'],
    [['--kubernetes-version', '1.34'], '1.34'],
    [['--nodes', '3', '--kubernetes-version', 'v1.36'], '1.36'],
    [[...scenario, '--kubernetes-version', '1.35'], '1.35'],
  ])('%j runs as %s', (argv, version) => {
    expect(parseServeOptions(argv).session.topology.kubernetesVersion).toBe(version);
  });

  test.each(['1.31', '1.34.3', 'latest', ''])('refuses the version %j', (version) => {
    expect(() => parseServeOptions(['--kubernetes-version', version])).toThrow(
      `--kubernetes-version ${version}: ${CHOICES}`,
    );
    expect(parseStartOrder({ kubernetesVersion: version })).toBe(`kubernetesVersion: ${CHOICES}`);
  });

  test('takes a version in POST /kubeglass/v1/start', () => {
    const { session } = parseServeOptions(['--kubernetes-version', '1.34']);
    expect(parseStartOrder({ kubernetesVersion: '1.34' })).toEqual({ session });
  });
});

describe('the library', () => {
  test.each([
    [{ nodes: 1 }, 'v1.37'],
    [{ nodes: 1, kubernetesVersion: '1.34' }, 'v1.34'],
    ['nodes: 1', 'v1.32'],
  ])('runs %j as %s, and so does its session', async (source, version) => {
    const cluster = await createCluster((await createCluster(source)).session());
    expect((await cluster.run('kubectl version')).stdout).toContain(`Server Version: ${version}.`);
  });

  test('refuses another version', async () => {
    await expect(createCluster({ kubernetesVersion: '1.38' })).rejects.toThrow(`kubernetesVersion: ${CHOICES}`);
  });
});

test.each([
  [[], '1.37', undefined],
  [['v1.33.4', 'v1.34.1-eks-a737599', 'v1.9.0'], '1.34', '1.34'],
  [['v1.29.3+k3s1'], '1.32', '1.29'],
  [['v1.40.0'], '1.37', '1.40'],
  [[7, 'unknown'], '1.37', undefined],
])('an import with the kubelets %j runs as %s', (kubelets, kubernetesVersion, dumpVersion) => {
  const nodes = kubelets.map((kubeletVersion, index) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: `n${index}` },
    status: { capacity: { cpu: '2', memory: '4Gi' }, nodeInfo: { kubeletVersion } },
  }));
  const items = [...nodes, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } }];
  const plan = planImport([{ path: 'dump.json', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) }]);
  expect(plan).toMatchObject({ summary: { kubernetesVersion }, session: { topology: { kubernetesVersion } } });
  expect('summary' in plan && plan.summary.dumpVersion).toBe(dumpVersion);
});
