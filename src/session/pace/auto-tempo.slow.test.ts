import { describe, expect, it } from 'vitest';
import {
  type MessageRecord,
  type SessionFile,
  shop,
  type SimulationCommand,
  type TrafficInspection,
  workers,
} from '../../protocol/index.ts';
import { RunningSession } from '../../simulation/cluster/running-session.ts';
import { Driver } from './driver.ts';
import { RACE_SPEED } from './pace.ts';

const FRAME_MS = 16;
const powerOff = { type: 'fault', fault: 'power-off', target: 'node-2' } as const;
const typed = (line: string) => ({ type: 'terminal', terminal: '1', input: `${line}\n` }) as const;
const traffic = (requestsPerSecond: number) => ({ type: 'traffic', service: 'shop', requestsPerSecond }) as const;

/** Watches a session at Auto tempo. Real time advances by one frame per turn. */
class Viewer {
  readonly run: RunningSession;
  readonly driver: Driver;
  private nowMs = 0;

  constructor(session: SessionFile = shop) {
    this.run = new RunningSession(session);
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

  it.each([12, 0, 5_000])('takes half a minute and stops at each decision, at %i requests a second', (rate) => {
    const { first, topSpeed, speeds } = new Viewer().prepare(traffic(rate)).watch(45, powerOff);
    const ready = first['kubelet.ready']!;
    expect(ready).toBeLessThan(30);
    expect(topSpeed(0, 1.4)).toBe(1);
    expect(topSpeed(1.5, first['nodelifecycle.unknown']!)).toBeCloseTo(4.3);
    expect(topSpeed(first['tainteviction.scheduled']!, first['tainteviction.evicted']!)).toBeGreaterThan(500);
    const decisions = [
      'nodelifecycle.unknown',
      'endpointslice.updated',
      'tainteviction.evicted',
      'replicaset.created-pod',
      'kube-scheduler.bound',
      'kubelet.ready',
    ].map((reason) => first[reason]!);
    for (const [index, at] of decisions.entries()) {
      expect(at - (decisions[index - 1] ?? 0)).toBeGreaterThanOrEqual(1);
      expect(topSpeed(at + 0.05, at + 1.05)).toBeLessThan(0.0002);
    }
    expect(topSpeed(ready, ready + 5)).toBe(1);
    expect(speeds.at(-1)).toBe(1);
  });

  it.each([0, 3, 6, 9])("leaves time to read that Kubernetes hasn't noticed, %i s into a visit", (seconds) => {
    const { first } = new Viewer().prepare(traffic(12), seconds).watch(16, powerOff);
    expect(first['nodelifecycle.unknown']).toBeGreaterThan(12);
    expect(first['nodelifecycle.unknown']).toBeLessThan(15.5);
  });

  it.each([0, 6])('leaves time to read why the eviction waits, %i s into a visit', (seconds) => {
    const { first } = new Viewer().prepare(traffic(12), seconds).watch(30, powerOff);
    expect(first['tainteviction.evicted']! - first['nodelifecycle.unknown']!).toBeGreaterThan(7);
  });

  it("doesn't repeat that for a drained node", () => {
    const { first } = new Viewer().prepare(typed('kubectl drain node-2 --ignore-daemonsets')).watch(5, powerOff);
    expect(first['nodelifecycle.unknown']).toBeLessThan(5);
  });

  it('shows the first failed requests at 1×', () => {
    const { first, topSpeed } = new Viewer().watch(10, powerOff);
    expect(first['failed']).toBeLessThan(5);
    expect(topSpeed(first['failed']! + 0.05, first['failed']! + 1.4)).toBe(1);
  });

  it('gives the same result as running without a viewer', () => {
    const viewer = new Viewer();
    viewer.watch(15, powerOff);
    const { cluster, log } = viewer.run;
    cluster.runUntil(cluster.nowUs);
    const replayed = new RunningSession(shop);
    Array.from(replayed.replay(log, cluster.nowUs));
    expect(replayed.cluster.engine.trace.hash).toBe(cluster.engine.trace.hash);
  });
});

describe('a failure that has settled', () => {
  const stop = (target: string) => ({ type: 'fault', fault: 'stop', target }) as const;
  const expectSettles = (viewer: Viewer, command: SimulationCommand): void => {
    const { cluster } = viewer.run;
    const startUs = cluster.nowUs;
    const { topSpeed } = viewer.watch(30, command);
    expect(topSpeed(12, 30)).toBe(1);
    expect(cluster.nowUs - startUs).toBeLessThan(60_000_000);
  };

  it.each([
    typed('kubectl create deployment bad --image=busybox -- false'),
    typed('kubectl create deployment bad --image=nginx:no-such-tag'),
    typed('kubectl set resources deployment shop --requests=cpu=100'),
    ...['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'].map((name) =>
      stop(`control-plane/${name}`),
    ),
  ])('plays at 1× after %j', (command) => expectSettles(new Viewer(), command));

  it('plays at 1× with a hung container', () => {
    const viewer = new Viewer();
    const { name } = viewer.run.cluster.object('endpoints/default/shop')!['subsets'][0].addresses[0].targetRef;
    expectSettles(viewer, { type: 'fault', fault: 'hang-container', target: `default/${name}/shop` });
  });

  it("still races through a node's grace period and the eviction", () => {
    const { first } = new Viewer().watch(15, stop('node-2/kubelet'));
    expect(first['nodelifecycle.unknown']).toBeLessThan(4);
    expect(first['tainteviction.evicted']).toBeLessThan(12);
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
    const { first } = viewer.watch(9, powerOff);
    expect(first['nodelifecycle.unknown']).toBeLessThan(9);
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
    const start = viewer.watch(15, typed('while true; do wget -qO- shop; sleep 1; done'));
    expect(start.packets.length).toBeGreaterThan(0);
    const { packets, speeds } = viewer.watch(5);
    expect(packets).toEqual([]);
    // A line of output takes four slow frames to reach the terminal. No 100 ms are slower than 1×.
    const windows = speeds.slice(6).map((_, at) => speeds.slice(at, at + 6).reduce((sum, speed) => sum + speed) / 6);
    expect(Math.min(...windows)).toBeGreaterThanOrEqual(1);
  });
});

it('races through a wait that has no announced end', () => {
  const { topSpeed } = new Viewer().prepare(traffic(0)).watch(2, typed('sleep 600'));
  expect(topSpeed(1, 2)).toBe(RACE_SPEED);
});

it("doesn't race while the user is in an editor", () => {
  const { topSpeed } = new Viewer().prepare(traffic(0)).watch(8, typed('vi notes.txt'));
  expect(topSpeed(6, 8)).toBe(1);
});

it("doesn't show a pod's creation slowly twice", () => {
  const viewer = new Viewer().prepare(traffic(0));
  const [first, second] = [4, 5].map(
    (replicas) => viewer.watch(30, typed(`kubectl scale deploy shop --replicas=${replicas}`)).first['kubelet.ready']!,
  );
  expect(second).toBeLessThan(5);
  expect(first).toBeGreaterThan(2 * second!);
});

describe('free play', () => {
  const restart = typed('kubectl rollout restart deployment shop');
  const addedMs = (speeds: readonly number[]): number =>
    speeds.reduce((sum, speed) => sum + Math.max(0, 1 - speed) * FRAME_MS, 0);

  it.each([restart, typed('kubectl create deployment web --image=nginx --replicas=9'), typed('kubectl get pods')])(
    'adds at most five seconds to $input',
    (command) => {
      const added = addedMs(new Viewer().watch(45, command).speeds);
      expect(added).toBeGreaterThan(500);
      expect(added).toBeLessThan(5_000);
    },
  );

  it('adds at most five seconds to a power failure after the opening', () => {
    const viewer = new Viewer().prepare(traffic(0)).prepare(powerOff, 400);
    expect(addedMs(viewer.watch(30, { ...powerOff, target: 'node-1' }).speeds)).toBeLessThan(5_000);
  });

  it('ends slow motion at the next command, and has it again for a later one', () => {
    const viewer = new Viewer();
    viewer.watch(1, restart);
    expect(addedMs(viewer.watch(15, typed('kubectl get pods')).speeds)).toBeLessThan(800);
    expect(addedMs(viewer.watch(5, restart).speeds)).toBeGreaterThan(1_500);
  });
});

describe('with travelers', () => {
  const scale = (replicas: number) => ({ type: 'kubectl', line: `scale deploy shop --replicas=${replicas}` }) as const;
  const open = (): Viewer => {
    const viewer = new Viewer();
    viewer.driver.pace.receive({ type: 'draws', trips: true, messages: false });
    return viewer;
  };
  /** The real second at which the clock was last slower than 1×. */
  const slowUntil = ({ speeds }: { speeds: number[] }): number =>
    ((speeds.findLastIndex((speed) => speed < 0.01) + 1) * FRAME_MS) / 1_000;

  it('gives the first action of a kind about eight seconds, and a repeat about two', () => {
    const viewer = open();
    const [first, repeat] = [4, 5].map((replicas) => slowUntil(viewer.watch(15, scale(replicas))));
    expect(first).toBeGreaterThan(7);
    expect(first).toBeLessThan(9);
    expect(repeat).toBeGreaterThan(1.5);
    expect(repeat).toBeLessThan(2.7);
    expect(slowUntil(viewer.watch(15, scale(4)))).toBeGreaterThan(3);
  });

  it("doesn't slow down for a read, for a slider, or after a skip", () => {
    const viewer = open();
    const { pace } = viewer.driver;
    expect(viewer.watch(2, typed('kubectl get pods')).speeds.filter((speed) => speed < 0.01)).toEqual([]);
    viewer.watch(1, scale(4));
    expect(pace.state.showsTrips).toBe(true);
    pace.receive({ type: 'hurry' });
    expect(viewer.watch(1).first['endpointslice.updated']).toBeLessThan(1);
    expect(pace.state.showsTrips).toBeUndefined();
    viewer.prepare(typed('kubectl autoscale deploy shop --min=3 --max=10 --cpu=50%'));
    viewer.watch(1);
    pace.receive({ type: 'rush', forUs: 1_000_000 });
    const { first, speeds } = viewer.watch(20, traffic(600));
    expect(first['replicaset.created-pod']).toBeDefined();
    // A turn that ends at a decision is a short one. No 200 ms are slow.
    expect(speeds.slice(12).every((_, at) => speeds.slice(at, at + 12).some((speed) => speed >= 1))).toBe(true);
  });

  it("still follows a command's packets after a skip", () => {
    const viewer = open();
    viewer.watch(1, scale(4));
    viewer.driver.pace.receive({ type: 'hurry' });
    viewer.watch(5);
    const { spec } = viewer.run.cluster.object('services/default/shop')!;
    const { speeds } = viewer.watch(3, typed(`curl ${spec.clusterIP}`));
    expect(speeds.filter((speed) => speed < 0.01).length * FRAME_MS).toBeGreaterThan(600);
  });

  it('keeps the opening under half a minute, with a second or more for each decision', () => {
    const { first } = open().watch(35, powerOff);
    const times = ['nodelifecycle.unknown', 'tainteviction.evicted', 'kube-scheduler.bound', 'kubelet.ready'].map(
      (reason) => first[reason]!,
    );
    expect(times.at(-1)).toBeLessThan(30);
    expect(times[1]! - times[0]!).toBeGreaterThan(9);
    for (const [index, at] of times.entries()) expect(at - (times[index - 1] ?? 0)).toBeGreaterThanOrEqual(1);
  });

  it('follows under a direction only the trips that lead to a cue', () => {
    const slowSeconds = (pattern: string): number => {
      const viewer = open();
      viewer.driver.pace.receive({ type: 'direct', direction: { cues: [{ pattern, limit: 1 }] } });
      return slowUntil(viewer.watch(8, scale(4)));
    };
    expect(slowSeconds('^why\tkube-scheduler\\.bound\tpods/default/shop-')).toBeGreaterThan(3);
    expect(slowSeconds('^why\tkube-scheduler\\.bound\tpods/default/cart-')).toBeLessThan(0.5);
  });
});

describe('a direction', () => {
  const cue = { pattern: '^why\treplicaset\\.created-pod\t', limit: 2 };
  const scale = (replicas: number) => ({ type: 'kubectl', line: `scale deploy shop --replicas=${replicas}` }) as const;
  const slowMs = (speeds: readonly number[]): number => speeds.filter((speed) => speed < 0.001).length * FRAME_MS;
  const viewer = new Viewer().prepare(traffic(0));
  const { pace } = viewer.driver;

  it('slows down only for its cues, and rests once the effect is over', () => {
    pace.receive({ type: 'direct', direction: { cues: [cue], restSpeed: 0.01 } });
    expect(viewer.watch(1).topSpeed(0, 1)).toBe(0.01);
    pace.receive({ type: 'effect', forUs: 12_000_000 });
    const { first, speeds } = viewer.watch(3, scale(4));
    expect(first['replicaset.created-pod']).toBeLessThan(0.1);
    expect(slowMs(speeds)).toBeCloseTo(1_100, -2);
    expect(first['kubelet.ready']).toBeLessThan(2);
    expect(speeds.at(-1)).toBe(0.01);
  });

  it('ignores its cues for a rushed command', () => {
    pace.receive({ type: 'rush', forUs: 12_000_000 });
    const { first, speeds } = viewer.watch(1, scale(5));
    expect([slowMs(speeds), speeds.at(-1)]).toEqual([0, 0.01]);
    expect(first['kubelet.ready']).toBeLessThan(0.5);
  });

  it('leaves a chosen speed alone, except to skip', () => {
    pace.setSpeed(2);
    expect(new Set(viewer.watch(0.2, scale(6)).speeds)).toEqual(new Set([2]));
    pace.receive({ type: 'direct', direction: { cues: [], skips: true } });
    expect(viewer.watch(0.5).topSpeed(0, 0.5)).toBeGreaterThan(30);
    expect(pace.state).toMatchObject({ mode: 'fixed', speed: 2 });
    pace.receive({ type: 'direct', direction: null });
    expect(new Set(viewer.watch(0.2).speeds)).toEqual(new Set([2]));
  });

  it("doesn't change the result", () => {
    const { cluster, log } = viewer.run;
    cluster.runUntil(cluster.nowUs);
    const replayed = new RunningSession(shop);
    Array.from(replayed.replay(log, cluster.nowUs));
    expect(replayed.cluster.engine.trace.hash).toBe(cluster.engine.trace.hash);
  });
});

describe('an overloaded shop', () => {
  const latencyMs = ({ run }: Viewer): number =>
    (run.cluster.assembly.actors.get('users/traffic')!.inspect!() as TrafficInspection).streams[0]!.last.latencyUs /
    1e3;

  it.each(['scale deploy shop --replicas=4', 'autoscale deploy shop --min=3 --max=10 --cpu=50%'])(
    'is cured by kubectl %s within 20 seconds, and then the clock rests',
    (line) => {
      const viewer = new Viewer();
      const { first, topSpeed } = viewer.watch(8, traffic(400));
      expect(first['failed']).toBeLessThan(6);
      expect(topSpeed(0, 8)).toBeLessThan(5);
      expect(latencyMs(viewer)).toBeGreaterThan(1_500);
      viewer.watch(20, { type: 'kubectl', line });
      expect(latencyMs(viewer)).toBeLessThan(50);
      expect(viewer.watch(25).topSpeed(20, 25)).toBe(1);
      expect(viewer.run.cluster.nowUs).toBeLessThan(240e6);
    },
  );

  it('skips the five minutes before the autoscaler scales down', () => {
    const viewer = new Viewer()
      .prepare(traffic(400))
      .prepare(typed('kubectl autoscale deploy shop --min=3 --max=10 --cpu=50%'), 120);
    viewer.watch(25, traffic(12));
    expect(viewer.run.cluster.object('deployments/default/shop')!.spec.replicas).toBe(3);
  });
});
