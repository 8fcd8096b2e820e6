import { expect, test } from 'vitest';
import type { CommandResult, TrafficCommand } from '../../src/protocol/commands/commands.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import type { TrafficInspection, TallyRecord } from '../../src/protocol/insides/traffic.ts';

const SECOND = 1_000_000;
const sum = (seconds: readonly TallyRecord[], name: 'answered' | 'failed'): number =>
  seconds.reduce((total, second) => total + second[name], 0);

class Shop {
  readonly cluster = Cluster.create({ seed: 'traffic', topology: workers({ count: 3 }), freeze: true });

  constructor(replicas: number, expose = '') {
    this.run(30);
    this.kubectl(`create deployment shop --image=nginx --replicas=${replicas}`);
    this.kubectl(`expose deployment shop --port=80 ${expose}`);
    this.run(30);
  }

  run(seconds: number): void {
    this.cluster.runUntil(this.cluster.nowUs + seconds * SECOND);
  }

  kubectl(line: string): string {
    let result: CommandResult | undefined;
    this.cluster.execute({ type: 'kubectl', line }, (answer) => (result = answer));
    this.run(1);
    return result!.stdout + result!.stderr;
  }

  traffic(requestsPerSecond: number, more: Partial<TrafficCommand> = {}): string {
    let result: CommandResult | undefined;
    this.cluster.execute(
      { type: 'traffic', service: 'shop', requestsPerSecond, ...more },
      (answer) => (result = answer),
    );
    return result!.stderr;
  }

  /** Runs for `seconds` and returns the outcomes of the requests that finish in that time. */
  watch(seconds: number): readonly TallyRecord[] {
    const seen: TallyRecord[] = [];
    this.cluster.assembly.visits.onSecond = (second) => seen.push(second);
    this.run(seconds);
    return seen;
  }

  get last(): TrafficInspection['streams'][number]['last'] {
    return (this.cluster.findActor('users/traffic')!.inspect!() as TrafficInspection).streams[0]!.last;
  }
}

test('a thousand requests a second cost what ten do, and all of them are counted', () => {
  const shop = new Shop(3);
  const spansOf = (rate: number): number => {
    shop.traffic(rate);
    shop.run(5);
    const before = shop.cluster.engine.trace.next;
    shop.run(20);
    return shop.cluster.engine.trace.next - before;
  };
  const [few, many] = [spansOf(10), spansOf(1_000)];
  expect(many).toBeLessThan(few * 1.3);
  expect(shop.last).toMatchObject({ answered: 1_000, failed: 0, refused: 0, lost: 0 });
  expect(shop.last.latencyUs).toBeLessThan(5_000);
});

test.each([
  ['the address of the Service', ''],
  ['a port of every node', '--type=NodePort'],
])(
  'at %s: nothing behind it refuses, a dead node loses what was meant for its Pods until its endpoints are gone',
  (_name, expose) => {
    const shop = new Shop(3, expose);
    shop.traffic(100);
    shop.run(10);
    expect(shop.last).toMatchObject({ answered: 100, lost: 0 });
    shop.cluster.execute({ type: 'fault', fault: 'power-off', target: 'node-1' });
    shop.run(30);
    expect(shop.last.lost).toBeGreaterThan(20);
    expect(shop.last.answered).toBeGreaterThan(50);
    shop.run(50);
    expect(shop.last).toMatchObject({ answered: 100, lost: 0 });
    shop.kubectl('scale deployment shop --replicas=0');
    shop.run(15);
    expect(shop.last).toMatchObject({ answered: 0, refused: 100 });
  },
);

test('each request fares for itself: with one of three Pods dead a third is lost, and the others are answered as ever', () => {
  const shop = new Shop(3);
  shop.traffic(12);
  const before = shop.watch(10);
  expect([sum(before, 'answered'), sum(before, 'failed')]).toEqual([120, 0]);
  const { ip: pod } = shop.watch(1)[0]!.example;
  const [, node] = /^shop\S+ .* (node-\d)/m.exec(
    shop.kubectl(`get pods -o wide --no-headers --field-selector=status.podIP=${pod}`),
  )!;
  shop.cluster.execute({ type: 'fault', fault: 'power-off', target: node });
  // Wait until requests to the powered-off node start to time out.
  shop.run(11);
  const during = shop.watch(30);
  expect(during).toHaveLength(30);
  // Requests that finish in this period were sent up to ten seconds earlier.
  const share = sum(during, 'failed') / (sum(during, 'answered') + sum(during, 'failed'));
  expect(share).toBeGreaterThan(0.25);
  expect(share).toBeLessThan(0.42);
  expect(during.every(({ answered }) => answered > 0)).toBe(true);
  expect(shop.last.slowestUs).toBeLessThan(5_000);
  const lost = during.filter(({ failed }) => failed > 0).map(({ example }) => example);
  expect(new Set(lost.map(({ entered }) => entered)).size).toBe(2);
  for (const request of lost) {
    expect(request).toMatchObject({ outcome: 'lost', rule: 'chosen', ip: pod });
    expect(request.entered).not.toBe(node);
    expect(request.tookUs).toBeLessThanOrEqual(4 * SECOND);
  }
  shop.run(30);
  expect(sum(shop.watch(10), 'failed')).toBe(0);
  // After the node is back, it gets requests only once its kube-proxy has installed rules.
  shop.cluster.execute({ type: 'fault', fault: 'power-on', target: node });
  const after = shop.watch(60);
  expect(sum(after, 'failed')).toBe(0);
  expect(new Set(after.map(({ example }) => example.entered)).size).toBe(3);
});

test('users of a Service without Pods, and of one that is deleted under them, get what it gives', () => {
  const shop = new Shop(0);
  shop.traffic(4);
  expect(shop.watch(3).at(-1)).toMatchObject({
    answered: 0,
    failed: 4,
    example: { outcome: 'refused', rule: 'reject' },
  });
  shop.kubectl('delete service shop');
  shop.run(11);
  expect(shop.watch(3).at(-1)).toMatchObject({ failed: 4, example: { outcome: 'lost', rule: 'none' } });
  shop.traffic(0);
  shop.run(12);
  expect(shop.watch(10)).toEqual([]);
});

test.each(['ClusterIP', 'NodePort'])('users find a %s Service that is created again with the same port', (type) => {
  const shop = new Shop(1, `--type=${type}`);
  shop.traffic(4);
  const recreate = (port: number): TallyRecord | undefined => {
    shop.kubectl('delete service shop');
    shop.kubectl(`expose deployment shop --port=${port} --target-port=80 --type=${type}`);
    shop.run(15);
    return shop.watch(3).at(-1);
  };
  expect(recreate(8080)).toMatchObject({ answered: 0, failed: 4 });
  expect(recreate(80)).toMatchObject({ answered: 4, failed: 0 });
});

test('without a machine that can be reached nobody is answered; behind externalTrafficPolicy Local only nodes with a Pod are asked', () => {
  const shop = new Shop(1, '--type=NodePort');
  shop.kubectl(`patch service shop -p {"spec":{"externalTrafficPolicy":"Local"}}`);
  shop.traffic(9);
  shop.run(2);
  const seconds = shop.watch(5);
  expect([sum(seconds, 'answered'), sum(seconds, 'failed')]).toEqual([45, 0]);
  for (const target of ['node-1', 'node-2', 'node-3'])
    shop.cluster.execute({ type: 'fault', fault: 'power-off', target });
  shop.run(11);
  expect(shop.watch(2).at(-1)).toMatchObject({ answered: 0, failed: 9, example: { outcome: 'lost', entered: '' } });
});

test('the first time of a page that is not there fails; what cannot be asked is refused by its field', () => {
  const shop = new Shop(1);
  expect(shop.traffic(5, { path: '/nosuch' })).toBe('');
  shop.run(5);
  expect(shop.last).toMatchObject({ answered: 0, failed: 5 });
  expect(shop.traffic(5, { service: 'other/shop' })).toBe('service: there is no Service "other/shop"');
  expect(shop.traffic(5, { port: 81 })).toBe('port: "default/shop" has no port 81; it has 80');
  shop.kubectl('create service clusterip headless --clusterip=None');
  expect(shop.traffic(5, { service: 'headless' })).toContain('service: "default/headless" has no address of its own');
});
