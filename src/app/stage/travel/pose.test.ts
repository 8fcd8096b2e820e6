import { describe, expect, test } from 'vitest';
import { SHOP_STAGE } from '../../../../tests/harness/shop-layout.ts';
import type { MessageRecord, TripRecord } from '../../../protocol/index.ts';
import { serverNameWidth } from '../layout/control-plane.ts';
import { bottomOf, rightOf, type Point, type Rect } from '../../kit/look/geometry.ts';
import { layoutStage } from '../layout/layout.ts';
import { Routes } from '../layout/route.ts';
import { viewportOf } from '../../kit/look/viewport.ts';
import { Lane } from './paths.ts';
import { poseAt } from './pose.ts';

const [API, ETCD, CONTROLLERS, SCHEDULER] = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler'].map(
  (name) => `control-plane/${name}`,
) as [string, string, string, string];
const SIZE = { width: 110, height: 21 };

const routesFor = (width: number, height: number): Routes =>
  new Routes(
    layoutStage({
      size: viewportOf({ width, height }, undefined, true, true).size,
      workers: [1, 2, 3].map((number) => ({ name: `node-${number}`, zone: `zone-${number}` })),
      ...SHOP_STAGE,
    }),
  );

/** Each message takes 100 µs, and the next one leaves 50 µs later. */
function tripOf(from: string, to: string, isDelivered = true): TripRecord {
  const actors = [from, API, ETCD, API, to];
  const [request, write, event, delivery] = actors
    .slice(1)
    .map((receiver, at) => ({ from: actors[at], to: receiver, sentUs: at * 150, receivedUs: at * 150 + 100 }));
  return {
    legs: [request, write, event],
    ...(isDelivered
      ? { deliveries: [delivery], endUs: 550 }
      : { deliveries: [], endUs: 401, failure: { reason: 'unreachable', actor: to, atUs: 400 } }),
  } as unknown as TripRecord;
}

function positionsOf(routes: Routes, trip: TripRecord): (us: number) => Point {
  const delivery: MessageRecord | undefined = trip.deliveries[0];
  const journey = { trip, delivery, lane: new Lane(routes, API, SIZE), origin: undefined, target: undefined };
  return (us) => poseAt(journey, us).at;
}

const boxAt = ({ x, y }: Point, { width, height } = SIZE): Rect => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});
const overlaps = (a: Rect, b: Rect): boolean =>
  a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a);

describe.each([
  ['1280×720', routesFor(928, 584)],
  ['1024×768', routesFor(724, 600)],
  ['a panel', routesFor(928, 411)],
  ['a phone', routesFor(390, 380)],
])('%s', (_, routes) => {
  const { bar, cards, nodes, width } = routes.layout;
  const name = { ...bar, width: serverNameWidth(bar) };
  const ways = [
    ['users/kubectl', CONTROLLERS],
    [CONTROLLERS, SCHEDULER],
    [SCHEDULER, 'node-1/kubelet'],
  ] as const;

  test('a traveler goes by way of the lane and etcd, without a jump, and stays on the stage', () => {
    for (const [from, to] of ways) {
      const at = positionsOf(routes, tripOf(from, to));
      expect(overlaps(boxAt(at(125)), bar)).toBe(true);
      expect(overlaps(boxAt(at(275)), cards.get('etcd')!)).toBe(true);
      expect(overlaps(boxAt(at(550)), cards.get(to.split('/')[1]!) ?? nodes.get('node-1')!)).toBe(true);
      for (let us = 1; us <= 550; us++) {
        expect(Math.hypot(at(us).x - at(us - 1).x, at(us).y - at(us - 1).y)).toBeLessThan(12);
        expect(Math.abs(at(us).x - width / 2)).toBeLessThanOrEqual((width - SIZE.width) / 2 + 4);
      }
    }
  });

  test("it never rests on the API server's name", () => {
    for (const [from, to] of ways) {
      const rests = [0, 125, 275, 425].map(positionsOf(routes, tripOf(from, to)));
      const stop = positionsOf(routes, tripOf(from, to, false))(400);
      expect([...rests, stop].filter((point) => overlaps(boxAt(point), name))).toEqual([]);
      expect(overlaps(boxAt(stop), bar)).toBe(true);
    }
  });
});
