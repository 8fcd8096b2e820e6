import { expect, test } from 'vitest';
import { bottomOf, centerOf, rightOf, type Rect } from '../../kit/look/geometry.ts';
import { layoutStage, type LayoutInput } from './layout.ts';
import { Routes } from './route.ts';
import { REPLICATED, viewportOf } from '../../kit/look/viewport.ts';

const MACHINES = ['control-plane', 'control-plane-2', 'control-plane-3'];
const numbered = (prefix: string, count: number) => Array.from({ length: count }, (_, at) => `${prefix}${at + 1}`);
const room = (width: number, height: number, minText?: number) =>
  viewportOf({ width, height }, minText, false, false, REPLICATED).size;
const ROOMS = {
  laptop: room(928, 584),
  projector: room(1440, 930),
  presented: room(1340, 980, 20),
  phone: room(390, 407),
};

const shop = (changes: Partial<LayoutInput> = {}) =>
  layoutStage({
    size: ROOMS.laptop,
    fold: 'if-needed',
    workers: numbered('node-', 3).map((name) => ({ name, zone: name })),
    controlPlanes: MACHINES,
    components: ['kube-scheduler', 'kube-controller-manager'],
    etcd: numbered('etcd-', 3),
    detailed: false,
    services: ['services/default/shop'],
    users: true,
    expectsUsers: true,
    outside: [],
    ...changes,
  });

const isInside = (a: Rect, b: Rect): boolean =>
  a.x >= b.x && a.y >= b.y && rightOf(a) <= rightOf(b) && bottomOf(a) <= bottomOf(b);

test.each(Object.entries(ROOMS))('the open control plane and the shop fill the stage: %s', (_, size) => {
  const { folded, width, height } = shop({ size });
  expect([folded, width]).toEqual([false, size.width]);
  expect(height).toBeLessThanOrEqual(size.height);
  expect(height).toBeGreaterThan(size.height * 0.95);
});

test.each([3, 5])("%d external members are in etcd's frame, which is clear of the control plane nodes", (count) => {
  for (const size of Object.values(ROOMS)) {
    const etcd = numbered('etcd-', count);
    const { cards, etcdGroup, machines } = shop({ size, etcd });
    const { frame } = etcdGroup!;
    expect(etcd.filter((name) => !isInside(cards.get(name)!, frame))).toEqual([]);
    expect(machines.filter((one) => rightOf(one) > frame.x && one.y < bottomOf(frame))).toEqual([]);
  }
});

test('a stacked member is on its control plane node', () => {
  const { cards, machines } = shop({ etcd: [] });
  expect(isInside(cards.get('etcd:2')!, machines[2]!)).toBe(true);
});

test("pods wait in the leading scheduler's card, and a takeover moves no card", () => {
  const [before, after] = [shop({ leadingScheduler: 0 }), shop({ leadingScheduler: 2 })];
  expect(isInside(after.pending, after.cards.get('kube-scheduler:2')!)).toBe(true);
  expect(after.cards).toEqual(before.cards);
  expect(bottomOf(shop({ leadingScheduler: -1 }).pending)).toBeLessThanOrEqual(before.machines[0]!.y);
});

test.each(MACHINES)('the API server on %s reaches nodes through the load balancer, and etcd without it', (machine) => {
  const routes = new Routes(shop());
  const levels = (client: string) => routes.between(`${machine}/kube-apiserver`, client)!.points.map(({ y }) => y);
  expect(levels('node-1/kubelet')).toContain(centerOf(routes.layout.balancer!).y);
  expect(Math.max(...levels('etcd-3/etcd'))).toBeLessThan(routes.layout.balancer!.y);
});
