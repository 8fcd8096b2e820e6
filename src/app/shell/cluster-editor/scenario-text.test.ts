import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { oddText } from '../../../../tests/harness/yaml-values.ts';
import { defaultTopology } from '../../../protocol/index.ts';
import { presetIds, presetOf } from './presets.ts';
import { change, read, textOf } from './scenario-text.ts';

const text = `# two halls
name: Halls
nodes:
  - {name: node, count: 4, zones: [a, b]}   # old ones
`;

test('a cluster is written as people write it, and read back the same', () => {
  expect(textOf(defaultTopology)).toBe(`name: Three workers
kubernetesVersion: "1.32"
nodes:
  - name: node
    count: 3
    zones: [zone-a, zone-b, zone-c]
    cpu: "4"
    memory: 8Gi
    pods: 110
region: region-1
controlPlane: {name: control-plane, zone: zone-a, node: true}
storage: true
metrics: true
`);
  for (const id of presetIds) expect(read(textOf(presetOf(id)), 's').session?.topology).toEqual(presetOf(id));
});

test('a change of one field keeps the rest, comments and all', () => {
  const changed = change(text, ['nodes', 0, 'cpu'], '8');
  expect(changed).toContain('# two halls');
  expect(changed).toContain('# old ones');
  expect(read(changed, 's').session?.topology.nodes.map(({ cpu }) => cpu)).toEqual(['8', '8', '8', '8']);
  const timed = change(text, ['timings', 'nodeEvictionRate'], 1);
  expect(read(timed, 's').session?.topology.timings).toEqual({ nodeEvictionRate: 1 });
  expect(change(timed, ['timings', 'nodeEvictionRate'], undefined)).toBe(text);
});

test('whatever somebody types into a field is read back from the text', async () => {
  const typed = oddText.filter((word) => word.length <= 250);
  await fc.assert(
    fc.property(typed, typed, (name, zone) => {
      const changed = change(change(text, ['name'], name), ['nodes', 0, 'zones'], [zone, 'b']);
      const { topology } = read(changed, 's').session!;
      expect([topology.name, topology.nodes[0]!.zone]).toEqual([name, zone]);
      expect(read(textOf(topology), 's').session?.topology).toEqual(topology);
    }),
    { numRuns: 500, seed: 1 },
  );
});

test('nodes by number become a group when one of its fields changes', () => {
  const { session } = read(change('nodes: 5\nzones: [a]\ncpu: 2\n', ['nodes', 0, 'memory'], '1Gi'), 's');
  expect(session?.topology.nodes).toHaveLength(5);
  expect(session?.topology.nodes[4]).toMatchObject({ name: 'node-5', zone: 'a', cpu: '2', memory: '1Gi' });
  expect(read(change('', ['name'], 'x'), 's').session?.topology.name).toBe('x');
});

test('what is wrong is found in the text', () => {
  const { refusal, at } = read('name: x\nnodes:\n  - {name: a, cpu: -1}\n', 's');
  expect(refusal).toMatchObject({ field: 'nodes[0].cpu', code: 'positive' });
  expect(at).toEqual({ from: 29, to: 36 });
  expect(read('a: [', 's').broken).toBeDefined();
});
