// Compares the simulation and the drill with a real control plane. The fixtures' README describes the recordings.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { SECOND_US } from '../../../protocol/time.ts';
import { applyFix, tryFailure } from '../logic/answer.ts';
import { startTrial } from '../logic/attempt.ts';
import { EndpointCounter } from '../logic/endpoints.ts';
import { outcomeOf } from '../logic/outcome.ts';
import { HeadlessCluster } from '../../../session/index.ts';
import type { FailureOutcome } from '../logic/types.ts';
import type { LoggedCommand, SessionFile, SimulationCommand } from '../../../protocol/index.ts';
import type { ImportResult } from '../../import/logic/types.ts';
import { runImport } from '../../import/logic/index.ts';
import { RunningSession } from '../../../simulation/cluster/running-session.ts';
import {
  isPodReady,
  isPodTerminating,
  type PodObject,
} from '../../../simulation/components/kube-controller-manager/pod-state.ts';
import { sixNodes } from '../../../../tests/harness/dumps.ts';

const [header, ...lines] = readFileSync(
  new URL('../../../../tests/fixtures/six-nodes/outcomes.txt', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => line.split(/ +/));
const WORKLOADS = header!.slice(2);

type Cells = Record<string, string>;

/** One entry for each run that was recorded. */
const recorded = (number: number, seconds: number): Cells[] =>
  lines
    .filter((line) => line[0] === String(number) && line[1] === String(seconds))
    .map((line) => Object.fromEntries(WORKLOADS.map((name, index) => [name, line[index + 2]!])));

const workloadName = (service: string): string => service.split('/')[1]!.replace('kube-dns', 'coredns');

const letterOf = (pod: PodObject): string =>
  isPodTerminating(pod) ? 'T' : isPodReady(pod) ? 'R' : pod.status?.phase === 'Pending' ? 'P' : 'N';

/** The cluster's state in the form of `outcomes.txt`. */
function cellsOf(cluster: HeadlessCluster): Cells {
  const { services } = new EndpointCounter(cluster);
  const endpoints = new Map([...services].map(([name, { leastListed }]) => [workloadName(name), `/${leastListed}`]));
  const cellOf = (name: string): string => {
    const letters = cluster.pods().flatMap((pod) => (pod.metadata.name!.startsWith(name) ? letterOf(pod) : []));
    const counts = [...'RNPT'].map((letter) => `${letters.filter((one) => one === letter).length}${letter}`);
    return (counts.filter((count) => !count.startsWith('0')).join('') || '0R') + (endpoints.get(name) ?? '');
  };
  return Object.fromEntries(WORKLOADS.map((name) => [name, cellOf(name)]));
}

const nodeName = (suffix: string): string => `ip-10-0-${suffix}.east-1.compute.internal`;
const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line });
const inZone = (letter: string): string => `-l topology.kubernetes.io/zone=east-1${letter}`;
const sessionAfter = (commands: readonly LoggedCommand[], playheadUs: number): SessionFile => ({
  ...session,
  commands: [...session.commands, ...commands],
  playheadUs,
});

let session: SessionFile;
// The recorded pods were Ready after a second.
beforeAll(() => void (session = (runImport([sixNodes('full.yaml')], { startupSeconds: 1 }) as ImportResult).session));

describe('the simulation ends as the real cluster did', () => {
  test.each([
    [1, kubectl(`taint node ${nodeName('3-11')} lost=yes:NoExecute`), [20]],
    [2, kubectl(`taint node ${inZone('a')} lost=yes:NoExecute`), [20]],
    [3, kubectl(`drain ${nodeName('1-11')} --ignore-daemonsets --timeout=25s`), [30]],
    [4, kubectl(`delete node ${nodeName('2-22')}`), [10, 95]],
    [6, { type: 'fault', fault: 'power-off', target: [nodeName('1-11'), nodeName('1-22')] } as const, [70, 390]],
  ])('in case %i', (number, command, times) => {
    const cluster = new HeadlessCluster(session);
    cluster.execute(command);
    for (const seconds of times) {
      cluster.advanceTo(session.playheadUs + seconds * SECOND_US);
      expect([cellsOf(cluster)]).toEqual(recorded(number, seconds));
    }
  });

  test('in case 5, where one order leaves search with an endpoint and another with none', () => {
    const start = startTrial(session);
    const commands = [{ atUs: start.cluster.nowUs, command: kubectl(`delete node ${inZone('c')}`) }];
    const nodes = [nodeName('3-11'), nodeName('3-22')];
    const { services, runs, startUs, atUs } = outcomeOf(session, start, { kind: 'zone', nodes, commands });
    expect(services['tickets/search']).toMatchObject({ before: 3, least: 0, after: 0, afterRange: [0, 1], run: 0 });

    const ends = runs.map((run) => cellsOf(new HeadlessCluster(sessionAfter(run, startUs + 95 * SECOND_US))));
    for (const end of recorded(5, 95)) expect(ends).toContainEqual(end);

    // The page opens the worst order by replaying its commands with an observer.
    const worst = sessionAfter(runs[0]!, atUs);
    const run = new RunningSession(worst);
    for (const _ of run.replay(worst.commands, atUs));
    expect(run.cluster.hash()).toEqual(new HeadlessCluster(worst).hash());
  });
});

describe("the drill's row", () => {
  function expectToMatch({ services, pending }: FailureOutcome, cells: Cells): void {
    for (const [name, { after }] of Object.entries(services))
      expect(`${name} ${after}`).toBe(`${name} ${cells[workloadName(name)]!.split('/')[1]}`);
    const unschedulable = pending.filter(({ state }) => state === 'unschedulable');
    expect(unschedulable.map(({ workload, count }) => `${workload.split('/')[2]} ${count}P`)).toEqual(
      WORKLOADS.flatMap((name) => /\dP/.exec(cells[name]!)?.map((count) => `${name} ${count}`) ?? []),
    );
  }

  test('for the drain matches case 3, and its fix lets the drain finish without an outage', () => {
    const failure = { kind: 'drain', target: nodeName('1-11') } as const;
    const outcome = tryFailure(session, failure);
    expectToMatch(outcome, recorded(3, 30)[0]!);
    expect(outcome.blocked?.budgets).toEqual(['tickets/checkout']);
    expect(outcome.findings).toMatchObject([{ cause: 'budget', services: ['tickets/checkout'] }]);

    const after = tryFailure(applyFix(session, outcome.findings[0]!.candidate!.commands).session, failure);
    expect(after.blocked).toBeUndefined();
    expect(after.services['tickets/checkout']!.least).toBeGreaterThan(0);
  });

  test('for the zone matches case 6', () => {
    const outcome = tryFailure(session, { kind: 'zone', target: 'east-1a' });
    expectToMatch(outcome, recorded(6, 390)[0]!);
    for (const [name, { least }] of Object.entries(outcome.services))
      expect(`${name} ${least}`).toBe(`${name} ${recorded(6, 70)[0]![workloadName(name)]!.split('/')[1]}`);
    expect(outcome.pending).toContainEqual(
      expect.objectContaining({ workload: 'tickets/StatefulSet/db', state: 'terminating' }),
    );
    expect(outcome.findings.map(({ cause, object }) => `${cause} ${object}`)).toEqual([
      'one-replica tickets/Deployment/checkout',
      'one-zone tickets/Deployment/checkout',
      'zonal-volume tickets/StatefulSet/db',
    ]);
  });

  test('blames missing capacity for search, but not for storefront, which a spread constraint holds back', () => {
    const { pending, findings } = tryFailure(session, { kind: 'drain', target: nodeName('3-11') });
    expect(pending.map(({ workload }) => workload.split('/')[2])).toEqual(['search', 'storefront']);
    expect(findings).toMatchObject([{ cause: 'no-capacity', object: 'tickets/Deployment/search' }]);
  });
});
