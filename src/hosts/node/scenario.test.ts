import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readScenario, scenarioFrom } from './scenario.ts';

const read = (text: string) => scenarioFrom(text, 'world.yaml', undefined);

describe('a scenario', () => {
  test('says as little as it likes', () => {
    expect(read('{}')).toMatchObject({
      seed: 'kubeglass',
      commands: [],
      playheadUs: 30_000_000,
      topology: { controlPlane: { node: true } },
    });
    expect(
      read('nodes: 5\nzones: [a, b]\ncpu: "2"').topology.nodes.map(({ name, zone, cpu }) => `${name}/${zone}/${cpu}`),
    ).toEqual(['node-1/a/2', 'node-2/b/2', 'node-3/a/2', 'node-4/b/2', 'node-5/a/2']);
  });

  test.each(['', ' \n', '# nodes: 3\n', '---\n'])('is refused if it is empty: %j', (text) => {
    expect(() => read(text)).toThrow('world.yaml: is empty');
  });

  test('names machines, timings, manifests and what happens when', () => {
    const text = `
name: Two zones
seed: 7
hollow: true
controlPlane: {node: false}
nodes:
  - {name: big, zone: a, cpu: "16", memory: 64Gi, labels: {disk: ssd}}
  - name: small
    taints: [{key: k, effect: NoSchedule}]
timings: {nodeMonitorGracePeriodMs: 20000}
manifests: |
  kind: Namespace
commands:
  - {atMs: 40000, type: fault, fault: power-off, target: big}
  - {atMs: 50000, type: kubectl, line: get nodes}
`;
    expect(read(text)).toMatchObject({
      seed: '7',
      playheadUs: 50_000_000,
      topology: {
        name: 'Two zones',
        hollow: true,
        controlPlane: { node: false },
        nodes: [
          { name: 'big', cpu: '16' },
          { name: 'small', cpu: '4', memory: '8Gi' },
        ],
        timings: { nodeMonitorGracePeriodMs: 20_000 },
      },
      commands: [
        { atUs: 30_000_000, command: { type: 'apply' } },
        { atUs: 40_000_000, command: { type: 'fault', fault: 'power-off', target: 'big' } },
        { atUs: 50_000_000 },
      ],
    });
  });

  test('is read as kubectl reads YAML', () => {
    const nodes = Array.from(
      { length: 200 },
      (_, i) => `- {name: n-${i}, labels: ${i === 0 ? '&l {disk: ssd}' : '*l'}}`,
    );
    const { topology } = read(`nodes:\n${nodes.join('\n')}\nhollow: yes\nzones: [\n  서울,\n  "Rack 1"\n]\n`);
    expect(topology.nodes).toHaveLength(200);
    expect(topology.nodes[199]).toMatchObject({ labels: { disk: 'ssd' }, zone: '서울' });
    expect(topology.hollow).toBe(true);
  });

  test('may be a saved session', () => {
    const session = read('nodes: 2');
    expect(read(JSON.stringify(session))).toEqual(session);
  });

  test.each([
    [
      'nodes:\n  - name: a\n    labels: {rack: Rack 1}',
      'world.yaml:3: nodes[0].labels.rack: has the wrong format; expected something like: A-Z, a-z',
    ],
    [
      'nodes:\n  - name: a\n    labels: {"my rack": r1}',
      'world.yaml:3: nodes[0].labels.my rack: has the wrong format; expected something like: disk',
    ],
    [
      'nodes:\n  - name: a\n    taints: [{key: k, value: 가, effect: NoSchedule}]',
      'world.yaml:3: nodes[0].taints[0].value',
    ],
    ['name: a\nnodes: 2\nname: b', 'world.yaml:3: key "name" already set in map'],
    ['name: a\n---\nname: b', 'world.yaml:3: a scenario must be a single YAML document'],
    ['name: a\nnodes: [*x]', "world.yaml:2: unknown anchor 'x' referenced"],
    ['nodes: 0', 'world.yaml:1: nodes: must be a whole number in 1–5000'],
    [
      'nodes:\n  - name: a\n  - name: B',
      'world.yaml:3: nodes[1].name: has the wrong format; expected something like: RFC 1123: a-z, 0-9, "-", "."',
    ],
    [
      'nodes:\n  - name: a\n    cpu: lots',
      'world.yaml:3: nodes[0].cpu: has the wrong format; expected something like: 4, 500m, 8Gi',
    ],
    ['name: x\nnods: 3', 'world.yaml:2: nods: must be one of: name, seed, region'],
    [
      'commands:\n  - {type: fault, fault: explode, target: a}',
      'world.yaml:2: commands[0].fault: must be one of: power-off, shutdown',
    ],
    [
      'commands:\n  - {atMs: 9000, type: kubectl, line: a}\n  - {atMs: 8000, type: kubectl, line: b}',
      'world.yaml:3: commands[1].atMs: is earlier than the previous entry',
    ],
    ['a: [', 'world.yaml:1: '],
    ['timings: {sameZoneLatencyMs: -1}', 'world.yaml:1: timings.sameZoneLatencyMs: must be a number in 0–10000'],
    ['nodes:\n  - {name: gpu, count: 6000}', 'world.yaml:2: nodes[0].count: must be a whole number in 1–5000'],
    ['nodes: 1\n```', 'world.yaml:2: is a Markdown code fence'],
    ['- 1', 'world.yaml:1: scenario: must be an object'],
    [
      '{"seed": "a",\n"version": 2}',
      'world.yaml:2: session.version: was made by a newer Kubeglass; this one reads version 1',
    ],
  ])('%j is refused with line and field', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });

  test('is read without the fields that are unknown, and they are named with their lines', () => {
    const warnings: string[] = [];
    const text = 'nodes:\n  - name: a\n    memroy: 1Gi';
    expect(
      scenarioFrom(text, 'world.yaml', undefined, (problem) => warnings.push(problem)).topology.nodes,
    ).toHaveLength(1);
    expect(warnings).toEqual(['world.yaml:3: nodes[0].memroy: unknown field, has no effect']);
  });
});

test('a manifest is told from a scenario, and where it belongs', () => {
  const manifest = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n';
  for (const text of [manifest, `${manifest}---\n${manifest}`])
    expect(() => read(text)).toThrow('world.yaml: holds Kubernetes objects: apply it with kubectl');
});

describe('a scenario file', () => {
  const open = (bytes: Buffer) => {
    const folder = mkdtempSync(join(tmpdir(), 'kubeglass-scenario-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const path = join(folder, 'world.yaml');
    writeFileSync(path, bytes);
    return readScenario(path, undefined, () => undefined);
  };

  test('is refused unread when it is larger than a session file can be', () => {
    const path = join(mkdtempSync(join(tmpdir(), 'kubeglass-scenario-')), 'world.yaml');
    onTestFinished(() => rmSync(dirname(path), { recursive: true }));
    writeFileSync(path, '');
    // A sparse file, so it takes no disk space.
    truncateSync(path, 50_000_000_000);
    expect(() => readScenario(path, undefined, () => undefined)).toThrow('world.yaml: is larger than 48 MiB');
  });

  test('may be as PowerShell writes it: UTF-16 with a byte-order mark', () => {
    expect(open(Buffer.from('\uFEFFname: 두 구역\n', 'utf16le')).topology.name).toBe('두 구역');
  });

  test('in a code page is refused, not misread', () => {
    const korean = Buffer.from([0xb5, 0xce]);
    expect(() => open(Buffer.concat([Buffer.from('name: '), korean]))).toThrow("world.yaml: Line 1 isn't UTF-8 text");
  });
});
