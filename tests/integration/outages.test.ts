import { expect, it } from 'vitest';
import { World } from '../../src/world/world.ts';
import { isWatched, outagesOf, type Outage } from '../../src/read-cluster/outage.ts';
import { shop, workers, type FaultCommand, type SessionFile } from '../../src/protocol/index.ts';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';

const THEN_US = 50_000_000;

/** Runs the demo shop from a fixed time, with the page's view of it. */
class Watched {
  readonly world = new World();
  private readonly run: RunningSession;

  constructor(session: SessionFile = shop) {
    this.run = new RunningSession(session);
    for (const _ of this.run.replay(session.commands, THEN_US));
  }

  break(fault: FaultCommand['fault'], target: string, rest: Partial<FaultCommand> = {}): void {
    this.run.execute({ type: 'fault', fault, target, ...rest });
  }

  type(line: string): void {
    this.run.execute({ type: 'terminal', terminal: 'one', input: `${line}\n` });
  }

  /**
   * Runs until `seconds` and returns one line for each change in the reported outages: `at: component is; believed;
   * next until`.
   */
  until(seconds: number): string[] {
    const told: string[] = [];
    for (let second = this.run.cluster.nowUs / 1_000_000; second <= seconds; second += 0.5) {
      this.run.cluster.runUntil(second * 1_000_000);
      this.world.append(this.run.observer.take().changes, true);
      const found = outagesOf(this.world, this.run.cluster.nowUs, { renewDeadlineUs: 10_000_000 });
      const says = found.map(inWords).join(' | ') || 'all well';
      if (told.at(-1)?.endsWith(`: ${says}`) !== true) told.push(`${second}: ${says}`);
    }
    return told;
  }
}

const isGivenUp = (watched: Watched, node: string): boolean =>
  watched.world.object(`nodes/${node}`)?.node?.status.startsWith('Ready') !== true;

const inWords = ({ component, state, believed, next, untilUs, other, few }: Outage): string =>
  [
    ...[component, state, believed, next],
    ...(untilUs === undefined ? [] : [(untilUs / 1_000_000).toFixed(0)]),
    other ?? '',
    few ? `${few.there} of ${few.voters}, ${few.quorum} needed` : '',
  ]
    .join(' ')
    .trim();

it('a scheduler that crashed is started again, and waits for the Lease of its former self', () => {
  const shop = new Watched();
  expect(shop.until(50)).toEqual(['50: all well']);
  shop.break('crash', 'control-plane/kube-scheduler');
  expect(shop.until(80)).toMatchInlineSnapshot(`
    [
      "50: kube-scheduler stopped leads restart 60",
      "60: kube-scheduler restarted former former",
      "60.5: kube-scheduler restarted former former 75",
      "75.5: all well",
    ]
  `);
});

it('for a scheduler that was stopped nobody is there, and it leads again some time after it was started', () => {
  const shop = new Watched();
  shop.break('stop', 'control-plane/kube-scheduler');
  expect(shop.until(70)).toMatchInlineSnapshot(`
    [
      "50: kube-scheduler stopped leads ends 63",
      "63.5: kube-scheduler stopped nobody down",
    ]
  `);
  shop.break('start', 'control-plane/kube-scheduler');
  expect(shop.until(90)).toMatchInlineSnapshot(`
    [
      "70: kube-scheduler restarted nobody former",
      "70.5: kube-scheduler restarted former former 85",
      "85.5: all well",
    ]
  `);
});

it('without the API server, or a frozen etcd, who leads has to stop after a while', () => {
  const stopped = new Watched();
  stopped.break('stop', 'control-plane/kube-apiserver');
  expect(stopped.until(65)).toMatchInlineSnapshot(`
    [
      "50: kube-apiserver stopped before exit 58",
      "58.5: kube-apiserver stopped before down | kube-controller-manager stopped leads restart 68 | kube-scheduler stopped leads restart 68",
      "63.5: kube-apiserver stopped before down | kube-controller-manager stopped nobody restart 68 | kube-scheduler stopped nobody restart 68",
    ]
  `);
  const frozen = new Watched();
  frozen.break('freeze', 'control-plane/etcd');
  expect(frozen.until(62)).toMatchInlineSnapshot(`
    [
      "50: etcd frozen before exit 58",
      "58.5: etcd frozen before exit",
    ]
  `);
});

it('a member of etcd that was added and never started counts, and one that was taken out does not', () => {
  const alone = new Watched();
  alone.type('etcdctl member add second --peer-urls=https://second:2380');
  expect(alone.until(53)).toMatchInlineSnapshot(`
    [
      "50: all well",
      "50.5: etcd few before exit 60  1 of 2, 2 needed",
    ]
  `);
  const three = new Watched({
    ...shop,
    topology: { ...shop.topology, controlPlane: { ...shop.topology.controlPlane, etcdMembers: 3 } },
  });
  three.type('etcdctl member remove etcd-2');
  expect(three.until(55)).toMatchInlineSnapshot(`
    [
      "50: all well",
    ]
  `);
  three.break('stop', 'etcd-3/etcd');
  expect(three.until(58)).toMatchInlineSnapshot(`
    [
      "55: etcd stopped before exit 58  1 of 2, 2 needed",
    ]
  `);
});

it('controllers whose wire is cut have to stop, though both ends stand on one machine', () => {
  const shop = new Watched();
  shop.break('cut', 'control-plane/kube-controller-manager', { peer: 'kube-apiserver' });
  expect(shop.until(66)).toMatchInlineSnapshot(`
    [
      "50: kube-controller-manager cut leads exit 58",
      "58.5: kube-controller-manager cut leads exit",
      "62.5: kube-controller-manager stopped leads restart 72",
      "63.5: kube-controller-manager stopped nobody restart 72",
    ]
  `);
});

it('of three schedulers another takes over when the Lease has run out', () => {
  const topology = workers({ count: 3, replicas: 3, name: shop.topology.name });
  const three = new Watched({ ...shop, seed: 'a leader is lost', topology });
  three.break('stop', 'control-plane-3/kube-scheduler');
  expect(three.until(70)).toMatchInlineSnapshot(`
    [
      "50: kube-scheduler stopped leads lease 64 control-plane",
      "64.5: kube-scheduler stopped nobody taking control-plane",
      "65.5: kube-scheduler stopped other spare control-plane-2",
    ]
  `);
  three.break('freeze', 'control-plane/kube-apiserver');
  expect(three.until(71)).toMatchInlineSnapshot(`
    [
      "70: kube-apiserver frozen other spare control-plane-2 | kube-scheduler stopped other spare control-plane-2",
    ]
  `);
});

it('while the controllers stand still nobody counts how long a machine is silent', () => {
  const watched = new Watched();
  watched.break('power-off', 'node-2');
  watched.until(51);
  expect(isWatched(watched.world, 51_000_000)).toBe(true);
  watched.break('freeze', 'control-plane/kube-controller-manager');
  watched.until(130);
  expect(isWatched(watched.world, 130_000_000)).toBe(false);
  expect(isGivenUp(watched, 'node-2')).toBe(false);
});

it('a cloud that is out holds up nobody who looks after machines, and who speaks with it elects a leader', () => {
  const topology = workers({ count: 3, cloud: true, autoscaler: { min: 3, max: 5 } });
  const rented = new Watched({ ...shop, topology });
  expect(rented.until(50)).toEqual(['50: all well']);
  rented.break('stop', 'outside/cloud');
  expect(rented.until(51)).toEqual(['50: cloud stopped before down']);
  expect(isWatched(rented.world, 51_000_000)).toBe(true);
  rented.break('start', 'outside/cloud');
  rented.break('crash', 'control-plane/cloud-controller-manager');
  rented.break('stop', 'control-plane/cluster-autoscaler');
  expect(rented.until(90)).toMatchInlineSnapshot(`
    [
      "51: cloud-controller-manager stopped leads restart 61 | cluster-autoscaler stopped leads ends 64",
      "61: cloud-controller-manager restarted former former | cluster-autoscaler stopped leads ends 64",
      "61.5: cloud-controller-manager restarted former former 76 | cluster-autoscaler stopped leads ends 64",
      "64.5: cloud-controller-manager restarted former former 76 | cluster-autoscaler stopped nobody down",
      "76.5: cluster-autoscaler stopped nobody down",
    ]
  `);
});
