import { describe, expect, onTestFinished, test } from 'vitest';
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import type { FaultType, SimulationCommand, TripRecord } from '../../src/protocol/index.ts';
import { quietShop } from '../harness/quiet-shop.ts';
import { openShop } from '../harness/status.ts';

type Move = string | SimulationCommand | number;

const POD = 'shop-66d4c6d7b5-rkxfb';
const fault = (type: FaultType, target: string): Move => ({ type: 'fault', fault: type, target });
const short = (actor: string): string => actor.replace(/^(control-plane|users)\/(kube-)?/, '');

/** A trip as its cargo, the actors that it passes, and where it fails. */
function lineOf({ cargo, legs, deliveries, failure }: TripRecord): string {
  const receivers = deliveries.map(({ to }) => short(to)).sort();
  const way = [legs[0]!.from, ...legs.map(({ to }) => to)].map(short);
  const ending = failure ? ` (${failure.reason}: ${short(failure.actor)})` : '';
  return `${cargo.type}: ${[...way, ...(receivers.length > 0 ? [receivers.join(', ')] : [])].join(' > ')}${ending}`;
}

async function play(...moves: Move[]) {
  const cluster = await openShop(quietShop);
  onTestFinished(() => cluster.close());
  for (const move of moves) {
    if (typeof move === 'number') await cluster.wait(move);
    else await cluster.run(typeof move === 'string' ? { type: 'kubectl', line: move } : move);
  }
  const trips = cluster.store.trips.upTo(Infinity);
  return { trips, lines: trips.map(lineOf), lost: actionsOf(cluster.store.world).at(-1)?.lost };
}

const STORED = 'apiserver > etcd > apiserver';

describe('a trip joins the messages from one actor to the next', () => {
  test('scaling up', async () => {
    const { lines, trips } = await play('get pods', 'scale deployment shop --replicas=4', 5);
    expect(lines).toEqual([
      `replicas: kubectl > ${STORED} > controller-manager`,
      `replicas: controller-manager > ${STORED} > controller-manager`,
      `new-pod: controller-manager > ${STORED} > scheduler`,
      `binding: scheduler > ${STORED} > node-2/kubelet`,
      `ready: node-2/kubelet > ${STORED} > controller-manager`,
      `endpoints: controller-manager > ${STORED} > node-1/kube-proxy, node-2/kube-proxy, node-3/kube-proxy, proxy`,
    ]);
    // The pod gets its name at the API server.
    expect(trips[2]!.legs.slice(0, 2).map(({ about }) => about)).toEqual(['pods/default/', trips[3]!.key]);
    for (const { legs, deliveries, endUs } of trips) {
      const way = [...legs, deliveries[0]!];
      for (const [at, leg] of way.slice(1).entries()) expect(leg.sentUs).toBeGreaterThanOrEqual(way[at]!.receivedUs);
      expect(endUs).toBe(Math.max(...deliveries.map(({ receivedUs }) => receivedUs)));
    }
  });

  test("a deletion reaches the pod's kubelet and its controller", async () => {
    const { lines } = await play(`delete pod ${POD}`, 15);
    expect(lines[0]).toBe(`deletion: kubectl > ${STORED} > controller-manager, node-2/kubelet`);
    expect(lines[1]).toMatch(/^new-pod/);
  });

  test('pods that are sent together are a group, and a rollout has only its first replacement', async () => {
    const { trips } = await play('scale deployment shop --replicas=6', 5);
    const groups = trips.filter(({ cargo }) => cargo.type === 'new-pod').map(({ group }) => group);
    expect(groups).toEqual([groups[0], groups[1], groups[1]]);
    expect(groups[0]).not.toBe(groups[1]);
    const rollout = await play('set image deployment/shop shop=nginx:1.28', 40);
    expect(rollout.trips.map(({ cargo }) => cargo.type).join(' ')).toBe(
      'object replicas new-pod binding ready endpoints deletion',
    );
  });

  test('a read, a dry run and more than 100 pods have none', async () => {
    expect((await play('get pods', 'scale deployment shop --replicas=4 --dry-run=server', 2)).trips).toEqual([]);
    const { trips } = await play('create deployment many --image=nginx --replicas=100', 30, `delete pod ${POD}`, 5);
    expect(trips.filter(({ cargo }) => cargo.type === 'deletion')).toEqual([]);
  });

  test("a request's body can be anything", async () => {
    const patch = (body: object) => `patch pod ${POD} --subresource=status --type=merge -p '${JSON.stringify(body)}'`;
    const { trips } = await play(patch({ status: { conditions: 7 } }), patch({ spec: { template: 1 }, kind: 3 }), 1);
    expect(trips.map(({ failure }) => failure?.reason)).toEqual(['refused']);
  });
});

describe("a message that can't arrive stops where it fails", () => {
  const scale = 'scale deployment shop --replicas=4';

  test.each<[string, Move[], string]>([
    [
      'a stopped scheduler',
      [fault('stop', 'control-plane/kube-scheduler'), 1, scale, 2],
      `new-pod: controller-manager > ${STORED} (unreachable: scheduler)`,
    ],
    [
      'a stopped controller manager',
      [fault('stop', 'control-plane/kube-controller-manager'), 1, scale, 2],
      `replicas: kubectl > ${STORED} (unreachable: controller-manager)`,
    ],
    [
      'a node without power',
      [fault('power-off', 'node-2'), 400],
      `deletion: controller-manager > ${STORED} (unreachable: node-2/kubelet)`,
    ],
    [
      'a stopped etcd',
      [fault('stop', 'control-plane/etcd'), 'create configmap a', 40],
      'object: kubectl > apiserver > etcd (unreachable: etcd)',
    ],
    [
      'a quota',
      ['create quota few --hard=pods=5', 10, scale, 1],
      'new-pod: controller-manager > apiserver (refused: apiserver)',
    ],
  ])('%s', async (_, moves, line) => {
    expect((await play(...moves)).lines.filter((one) => one.endsWith(')'))).toEqual([line]);
  });
});

describe('a replacement is named only where one pod replaced one', () => {
  test.each<[string, Move[], boolean[]]>([
    ['a deleted pod', [`delete pod ${POD}`, 15], [true]],
    ['a failed node', [fault('power-off', 'node-2'), 400], [true]],
    ['a drained node with pods of two workloads', ['drain node-1 --ignore-daemonsets', 20], [true, true]],
    ['all pods of a workload', ['delete pods -l app=cart', 15], [false, false]],
    ['scaling down', ['scale deployment shop --replicas=2', 15], [false]],
    ['a rollout', ['set image deployment/shop shop=nginx:1.28', 40], [false, false, false]],
  ])('%s', async (_, moves, named) => {
    const { lost = [] } = await play(...moves);
    expect(lost.map(({ replacement }) => replacement !== undefined)).toEqual(named);
    for (const { key, replacement = key } of lost) expect(replacement.slice(0, -5)).toBe(key.slice(0, -5));
  });
});
