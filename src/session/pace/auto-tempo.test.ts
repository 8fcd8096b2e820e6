import { describe, expect, it } from 'vitest';
import { type MessageRecord, type SessionFile, shop, type SimulationCommand, workers } from '../../protocol/index.ts';
import { Run } from '../../simulation/cluster/run.ts';
import { Driver } from './driver.ts';
import { RACE_SPEED } from './pace.ts';

const FRAME_MS = 16;
const powerOff = { type: 'fault', fault: 'power-off', target: 'node-2' } as const;
const typed = (line: string) => ({ type: 'terminal', terminal: '1', input: `${line}\n` }) as const;
const traffic = (requestsPerSecond: number) => ({ type: 'traffic', service: 'shop', requestsPerSecond }) as const;

/** Watches a session at Auto tempo. Real time advances by one frame per turn. */
class Viewer {
  readonly run: Run;
  private readonly driver: Driver;
  private nowMs = 0;

  constructor(session: SessionFile = shop) {
    this.run = new Run(session);
    Array.from(this.run.replay(session.commands, session.playheadUs));
    this.driver = new Driver({ nowMs: () => this.nowMs, budgetMs: 10, advanceMs: 20, lateMs: 100, lagMs: 0 });
    this.driver.take(this.run);
    this.driver.play();
  }

  /** Executes a command and skips the virtual seconds after it. */
  prepare(command: SimulationCommand, seconds = 40): this {
    this.run.execute(command);
    this.run.cluster.runUntil(this.run.cluster.nowUs + seconds * 1_000_000);
    return this;
  }

  /** Records the next real seconds. `first` has the second at which each reason, or a failed request, first appears. */
  watch(seconds: number, command?: SimulationCommand) {
    const { cluster, observer } = this.run;
    const first: Record<string, number> = {};
    const speeds: number[] = [];
    const packets: MessageRecord[] = [];
    observer.take();
    if (command) this.run.execute(command);
    for (let ms = 0; ms < seconds * 1_000; ms += FRAME_MS) {
      const beforeUs = cluster.nowUs;
      this.nowMs += FRAME_MS;
      this.driver.turn();
      speeds.push((cluster.nowUs - beforeUs) / FRAME_MS / 1_000);
      const { marks, messages, tallies } = observer.take();
      for (const { method } of marks) first[method] ??= ms / 1_000;
      if (tallies?.some(({ failed }) => failed > 0)) first['failed'] ??= ms / 1_000;
      packets.push(...messages.filter(({ kind, background }) => kind === 'packet' && !background));
    }
    const between = (from: number, to: number): number[] =>
      speeds.slice((from * 1_000) / FRAME_MS + 1, (to * 1_000) / FRAME_MS);
    return { first, speeds, packets, topSpeed: (from: number, to: number) => Math.max(...between(from, to)) };
  }
}

const withAddOns = (): Viewer =>
  new Viewer({ ...shop, topology: workers({ count: 3, metrics: true, dns: true, ingress: true }) });

describe('the opening', () => {
  it('starts at 1×', () => {
    expect(new Set(new Viewer().watch(20).speeds)).toEqual(new Set([1]));
  });

  it.each([12, 0, 5_000])('takes under a minute and stops at each decision, at %i requests a second', (rate) => {
    const { first, topSpeed, speeds } = new Viewer().prepare(traffic(rate)).watch(65, powerOff);
    const ready = first['kubelet.ready']!;
    expect(ready).toBeLessThan(55);
    expect(topSpeed(0, 2.9)).toBe(1);
    expect(topSpeed(3, first['nodelifecycle.unknown']!)).toBeGreaterThan(15);
    expect(topSpeed(first['tainteviction.scheduled']!, first['tainteviction.evicted']!)).toBe(RACE_SPEED);
    const decisions = [
      'nodelifecycle.unknown',
      'endpointslice.updated',
      'tainteviction.evicted',
      'replicaset.created-pod',
      'kube-scheduler.bound',
      'kubelet.ready',
    ].map((reason) => first[reason]!);
    for (const [index, at] of decisions.entries()) {
      expect(at - (decisions[index - 1] ?? 0)).toBeGreaterThanOrEqual(2);
      expect(topSpeed(at + 0.05, at + 1.95)).toBeLessThan(0.0002);
    }
    expect(topSpeed(ready, ready + 5)).toBe(1);
    expect(speeds.at(-1)).toBe(1);
  });

  it('shows the first failed requests at 1×', () => {
    const { first, topSpeed } = new Viewer().watch(10, powerOff);
    expect(first['failed']).toBeLessThan(5);
    expect(topSpeed(first['failed']! + 0.05, first['failed']! + 2.9)).toBe(1);
  });

  it('gives the same result as running without a viewer', () => {
    const viewer = new Viewer();
    viewer.watch(15, powerOff);
    const { cluster, log } = viewer.run;
    cluster.runUntil(cluster.nowUs);
    const replayed = new Run(shop);
    Array.from(replayed.replay(log, cluster.nowUs));
    expect(replayed.cluster.engine.trace.hash).toBe(cluster.engine.trace.hash);
  });
});

describe('background traffic', () => {
  it('leaves the clock at 1× with an Ingress and a pod that sends requests in a loop', () => {
    const service = 'ingress-nginx/ingress-nginx-controller';
    const viewer = withAddOns()
      .prepare(typed('kubectl create ingress shop --class=nginx --rule=shop.example/*=shop:80'), 70)
      .prepare(typed('kubectl run load --image=busybox -- sh -c "while sleep 0.5; do wget -qO- shop; done"'))
      .prepare({ ...traffic(30), service, host: 'shop.example' });
    expect(new Set(viewer.watch(10).speeds)).toEqual(new Set([1]));
    const { first } = viewer.watch(18, powerOff);
    expect(first['nodelifecycle.unknown']).toBeLessThan(17);
  });

  it('still follows a request from the terminal', () => {
    const viewer = new Viewer();
    const { spec } = viewer.run.cluster.object('services/default/shop')!;
    const { packets, speeds } = viewer.watch(3, typed(`curl ${spec.clusterIP}`));
    expect(packets[0]).toMatchObject({ from: 'users/linux' });
    expect(packets.at(-1)).toMatchObject({ to: 'users/linux' });
    expect(speeds.filter((speed) => speed < 0.01).length * FRAME_MS).toBeGreaterThan(600);
  });

  it('follows requests from a shell in a pod, but only the start of a loop', () => {
    const viewer = withAddOns()
      .prepare(typed('kubectl run box --image=busybox -- sleep 36000'))
      .prepare(typed('kubectl exec -it box -- sh'));
    const { packets, speeds } = viewer.watch(20, typed('while true; do wget -qO- shop; sleep 1; done'));
    expect(packets.length).toBeGreaterThan(0);
    expect(speeds.at(-1)).toBeGreaterThanOrEqual(1);
  });
});

it('races through a wait that has no announced end', () => {
  const { topSpeed } = new Viewer().prepare(traffic(0)).watch(8, typed('sleep 600'));
  expect(topSpeed(7, 8)).toBe(RACE_SPEED);
});
