import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { repository } from '../../architecture/sources.ts';
import { withDeterminismGuard } from '../../harness/determinism-guard.ts';
import { testSuite } from '../suite-tests.ts';
import { loadCases, type TimelineCase, type TimelineEvent } from './case.ts';
import { check } from './check.ts';
import { differences } from './compare.ts';
import { type OurRun } from './drive.ts';
import { runInPhase } from './phases.ts';

const cases = loadCases(join(repository, 'tests', 'conformance', 'golden', 'timelines'));

describe('failures and rollouts go as they went in a real v1.32 cluster', () => {
  const byName = new Map(cases.map((one) => [one.name, one]));
  testSuite('timelines', [...byName.keys()], (name) => withDeterminismGuard(() => check(byName.get(name)!)));
});

describe('the comparison sees', () => {
  const one = cases.find(({ name }) => name === 'one-of-5-ts0')!;
  const run = withDeterminismGuard(() => runInPhase(one, 'timelines'));
  const isAbout = (text: string) => (event: TimelineEvent) => event.what.includes(text);
  const against = (change: (event: TimelineEvent) => TimelineEvent | undefined): string[] => wrongIn(one, run, change);

  test('no difference where there is none', () => {
    expect(against((event) => event)).toEqual([]);
  });

  test.each([
    'Ready=Unknown',
    'unreachable:NoExecute',
    'deletionTimestamp',
    'created by',
    'scheduled to',
    'phase=Running',
    'Ready=True',
    '+web-pod-9',
    'TaintManagerEviction',
  ])('that "%s" is missing', (text) => {
    const first = one.events.find(isAbout(text));
    expect(against((event) => (event === first ? undefined : event))).not.toEqual([]);
  });

  test.each([
    'unreachable:NoSchedule',
    'unreachable:NoExecute',
    'deletionTimestamp',
    'created by',
    'phase=Running',
    'Ready=True',
    'terminating=true',
    'Created pod',
  ])('that "%s" comes a pass of the monitor sooner or later', (text) => {
    for (const byMs of [-5_000, 5_000])
      expect(against((event) => (isAbout(text)(event) ? { ...event, tMs: event.tMs + byMs } : event))).not.toEqual([]);
  });

  test('that a node is noticed ten seconds too early, with all that follows', () => {
    expect(against((event) => (event.tMs > 0 ? { ...event, tMs: event.tMs - 10_000 } : event))).not.toEqual([]);
  });

  test('that a pod is deleted before it is said why', () => {
    const why = one.events.find(isAbout('DisruptionTarget'))!;
    const swapped = one.events.map((event) =>
      event.name === why.name && event.what.startsWith('deletionTimestamp') ? { ...event, tMs: why.tMs - 10 } : event,
    );
    expect(differences({ ...one, events: swapped }, run.events, run.leases)).not.toEqual([]);
  });
});

describe('the comparison sees in our run', () => {
  const shifted = (name: string, from: (event: TimelineEvent) => boolean, byMs: number): string[] => {
    const one = cases.find((candidate) => candidate.name === name)!;
    const run = withDeterminismGuard(() => runInPhase(one, 'timelines'));
    const firstMs = run.events.find(from)!.tMs;
    const events = run.events.map((event) => (event.tMs >= firstMs ? { ...event, tMs: event.tMs + byMs } : event));
    return differences(one, events, run.leases);
  };

  test('that a container that crashes waits for 20 s where it should for 10', () => {
    const restarted = ({ kind, what }: TimelineEvent): boolean =>
      kind === 'Pod' && what === 'container c running restarts=2';
    expect(shifted('crashloop-deployment-exit1', restarted, 0)).toEqual([]);
    expect(shifted('crashloop-deployment-exit1', restarted, 10_000)).not.toEqual([]);
  });

  test('that the pods of a deleted node are collected a pass or half of one sooner', () => {
    const collected = ({ kind, what }: TimelineEvent): boolean => kind === 'Pod' && what.includes('DeletionByPodGC');
    for (const byMs of [-20_000, -10_000])
      expect(shifted('node-object-deleted-while-dead', collected, byMs)).not.toEqual([]);
  });
});

test('a node that the set-up does not have joins; a component of the control plane that was killed comes back', () => {
  const step = (tMs: number, what: string): TimelineEvent => ({ tMs, kind: 'Step', name: 'operator', what });
  const setup = { nodes: [{ name: 'node-0', zone: 'zone-a', ready: 'True' }], pods: [], objects: [] };
  const events = [
    step(0, 'SIGKILL kube-controller-manager'),
    step(100, 'start kubelet of node-1'),
    step(5_000, 'start kube-controller-manager'),
  ];
  const run = withDeterminismGuard(() =>
    runInPhase({ name: 'joins', setup, trigger: '', durationMs: 8_000, events }, 'joins'),
  );
  const at = (text: string): number | undefined =>
    run.events.find(({ name, what }) => name.endsWith('node-1') && what.includes(text))?.tMs;
  expect(at('Ready=True')).toBeLessThan(1_000);
  expect(at('taint removed node.kubernetes.io/not-ready:NoSchedule')).toBeGreaterThan(5_000);
});

function wrongIn(
  one: TimelineCase,
  run: OurRun,
  change: (event: TimelineEvent) => TimelineEvent | undefined,
): string[] {
  const events = one.events.flatMap((event) => change(event) ?? []).sort((a, b) => a.tMs - b.tMs);
  return differences({ ...one, events }, run.events, run.leases);
}
