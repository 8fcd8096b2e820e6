import { describe, expect, test } from 'vitest';
import { sayInEnglish as say } from '../logic/english.ts';
import { problemsIn } from '../logic/problems.ts';
import { effectOf, notesOf, objectText } from '../logic/sentences.ts';
import type { FailureOutcome } from '../logic/types.ts';
import { app, claim, failUnder, imported } from './imported-apps.ts';

const ZONE = 'topology.kubernetes.io/zone';
const ASSUMED = 'only because the assumed cluster has just one node in zone-';
const NO_NODE = "no other node in its volume's zone";

const withDisk = (kind: string): object =>
  app('db', 'postgres:16', { kind, volumes: { '/var/lib/postgresql/data': claim('data') } });

const textOf = (outcome: FailureOutcome): string =>
  [...problemsIn(outcome).map((problem) => effectOf(say, problem)), ...notesOf(say, outcome, objectText)].join(' ');

describe('the assumed cluster is named as the cause', () => {
  test('if a second node in the zone lets a pod follow its volume in a drain', () => {
    expect(textOf(failUnder(imported([withDisk('StatefulSet')]), 'db', 'drain'))).toContain(ASSUMED);
    expect(textOf(failUnder(imported([withDisk('StatefulSet')], { nodes: 6 }), 'db', 'drain'))).not.toContain(ASSUMED);
  });

  test('for a pod that must stay in its zone, but not if the zone fails or the pod must stay on its node', () => {
    const pinnedTo = (nodeSelector: object) => imported([app('web', 'nginx', { replicas: 2, pod: { nodeSelector } })]);
    const session = pinnedTo({ [ZONE]: 'zone-a' });
    expect(textOf(failUnder(session, 'web', 'node'))).toContain(`${ASSUMED}a`);
    expect(textOf(failUnder(session, 'web', 'zone'))).not.toContain(ASSUMED);
    expect(textOf(failUnder(pinnedTo({ 'kubernetes.io/hostname': 'node-1' }), 'web', 'node'))).not.toContain(ASSUMED);
  });

  test("but not if the nodes are the user's own", () => {
    const session = imported([withDisk('StatefulSet')]);
    const nodes = session.topology.nodes.map((node) => ({ ...node, labels: { [ZONE]: node.zone } }));
    const text = textOf(failUnder({ ...session, topology: { ...session.topology, nodes } }, 'db', 'drain'));
    expect(text).toContain(NO_NODE);
    expect(text).not.toContain(ASSUMED);
  });
});

test.each([
  ['StatefulSet', "because a StatefulSet doesn't replace a pod"],
  ['Deployment', 'because its volume stays attached to the failed node'],
])('after a power loss, a %s with a disk is down for the same reason with or without a second node', (kind, reason) => {
  for (const nodes of [3, 6]) {
    const text = textOf(failUnder(imported([withDisk(kind)], { nodes }), 'db', 'node'));
    expect(text).toContain(`it doesn't recover, ${reason}`);
    expect(text).not.toContain(NO_NODE);
    expect(text).not.toContain(ASSUMED);
  }
});
