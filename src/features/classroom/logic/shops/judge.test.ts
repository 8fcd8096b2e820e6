import { expect, it } from 'vitest';
import type { RoundId, ShopPod, ShopSettings } from '../../../../protocol/host/class-shops.ts';
import { exceededBy } from './controls.ts';
import { judge } from './judge.ts';

const settings: ShopSettings = { shop: 2, cart: 2, readiness: false, liveness: false, cpu: 100, autoscaler: false };

/** `s1` is a shop pod on node-1, `c` a cart pod and `n` one of the new version. With `?`, it isn't Ready. */
const podsOf = (text: string): ShopPod[] =>
  text.split(' ').map(([kind, node, mark]) => ({
    app: kind === 'c' ? 'cart' : 'shop',
    node: `node-${node}`,
    state: mark ? 'unready' : 'ready',
    cpu: 100,
    ...(kind === 'n' && { isNew: true }),
  }));

const at = (seconds: number, pods: string, counts: { answered: number; failed: number }) => ({
  atUs: seconds * 1e6,
  nodes: [{ name: 'node-2', isPowered: seconds === 0, isReady: true }],
  shops: { ana: { ...counts, health: 'up' as const, pods: podsOf(pods) } },
});

it.each<[RoundId, string, string, number, string, Partial<ShopSettings>]>([
  ['power', 's1 s2 c2 c3', 's1 s2? c2? c3', 0, 'up spread', {}],
  ['power', 's1 s2 c3 c3', 's1 s2? c3 c3', 0, 'lucky oneNode', {}],
  ['power', 's1 s2 c1 c3?', 's1 s2? c1 c3', 0, 'lucky oneNode', {}],
  ['power', 's2 c1', 's2? c1', 100, 'down lostAll', {}],
  ['power', 's2 c1', 'c1', 100, 'down notReplaced', {}],
  ['release', 's1 c1', 's1 n2? c1', 0, 'up neverReady', {}],
  ['power', 's2 c2', 's1 c3', 0, 'up replaced', {}],
  ['power', 's1 s2', 's1 s2?', 100, 'down noPod', {}],
  ['power', 's1 s2 c2 c3', 's1 s2? c2? c3', 50, 'failing unexplained', {}],
  ['release', 's1 c1', 's1 n2? c1', 0, 'up heldBack', { readiness: true }],
  ['release', 's1 c1', 'n2? c1', 100, 'down oldPodsGone', { readiness: true }],
  ['release', 's1 c1', 'n2 c1', 100, 'down probePassed', { readiness: true }],
  ['release', 's1 s1 s2 s3 c1 c2', 'n1 n1 n2 n3 c1 c2', 100, 'down noProbe', { shop: 4 }],
  ['release', 's1 s1 s2 s3 c1 c2', 's1 n2 n3 c1 c2', 67, 'failing noProbe', { shop: 4 }],
  ['release', 's1 c1', 's1 c1', 0, 'untested noRollout', {}],
  ['release', 's1 s2 s3 c1 c2 c3', 's1 s2 s3 c1 c2 c3', 0, 'untested noRoom', {}],
  ['load', 's1 s2 s3 c1', 's1 s2 s3 c1', 2, 'lucky noHeadroom', {}],
  ['load', 's1 s2 s3 c1', 's1 s2 s3 c1', 3, 'failing noHeadroom', {}],
  ['load', 's1 s2 c1 c1 c2 c3', 's1 s2 c1 c1 c2 c3', 33, 'failing noRoomToScale', { autoscaler: true }],
  ['load', 's1 s2 c1', 's1 s2 c1', 33, 'failing notScaled', { autoscaler: true }],
])(
  '%s: from %s to %s, with %i of the last 100 requests failed, is %s',
  (round, before, after, failed, expected, own) => {
    const { outcome, reason } = judge(round, 'ana', { settings: { ...settings, ...own } }, [
      at(0, before, { answered: 0, failed: 0 }),
      at(70, after, { answered: 50, failed: 50 }),
      at(90, after, { answered: 150 - failed, failed: 50 + failed }),
    ]);
    expect(`${outcome} ${reason}`).toBe(expected);
  },
);

it('refuses a tap that exceeds the quota, but not one that goes back toward it', () => {
  expect(exceededBy('power', settings, { shop: 3 }, [])).toBe('pods');
  expect(exceededBy('load', settings, { cpu: 300 }, [])).toBe('cpu');
  expect(exceededBy('load', settings, { cpu: 250 }, [{ ...podsOf('c1')[0]!, cpu: 10 }])).toBeUndefined();
  expect(exceededBy('release', settings, { shop: 4 }, [{ ...podsOf('c1')[0]!, app: 'other' }])).toBe('pods');
  expect(exceededBy('power', { ...settings, shop: 9 }, { shop: 8 }, [])).toBeUndefined();
});

/** Moments at 0, 10 and 90 seconds, without a failed request. */
const served = (first: string, later = first) =>
  [0, 10, 90].map((seconds) => at(seconds, seconds ? later : first, { answered: seconds, failed: 0 }));

it('counts a replica that was added just before the failure', () => {
  expect(judge('power', 'ana', { settings }, served('s1 s3 c2', 's1 s3 c2 c1')).reason).toBe('spread');
});

it("doesn't call a short toleration luck, or a probe of the wrong port a success", () => {
  const tolerating = (cart?: number) =>
    judge('power', 'ana', { settings, tolerations: { shop: 5, cart } }, served('s1 c1'));
  expect([tolerating(5).reason, tolerating().reason]).toEqual(['missed', 'oneNode']);
  expect(judge('release', 'ana', { settings, problem: 'probe' }, served('s1 c1', 's1 n2? c1')).outcome).toBe(
    'untested',
  );
});

it.each([
  ['missing', 'Service', 's2 c1', 'missing'],
  ['selector', 'Service', 's2 c1', 'selector'],
  ['missing', 'Deployment', 's2', 'missing'],
  // The cart's pod has outlived its Deployment.
  ['missing', 'Deployment', 's2 c1', 'lostAll'],
] as const)("with the problem %s in the cart's %s and the pods %s, the reason is %s", (problem, kind, pods, reason) => {
  const moments = [0, 70, 90].map((seconds) => at(seconds, pods, { answered: 0, failed: seconds }));
  const result = judge('power', 'ana', { settings, problem, culprit: { kind, app: 'cart' } }, moments);
  expect(result).toMatchObject({ outcome: 'down', reason, facts: reason === problem ? { kind, app: 'cart' } : {} });
});
