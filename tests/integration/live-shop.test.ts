import { expect, it } from 'vitest';
import { sessionNamed } from '../../src/app/shell/cluster-editor/named.ts';
import { givenBefore, shop, type TrafficInspection } from '../../src/protocol/index.ts';
import { openRun } from '../harness/session-run.ts';

function open(seed = shop.seed) {
  const run = openRun({ ...shop, seed });
  const stream = () => (run.cluster.inspect('users/traffic') as TrafficInspection).streams[0]!;
  /** The share of the requests that fail in the half minute that starts after `seconds`. */
  const failing = (seconds: number) => {
    const [from, to] = [seconds, 30].map((wait) => (run.cluster.advance(wait * 1e6), stream()));
    const [answered, failed, refused, lost] = (['answered', 'failed', 'refused', 'lost'] as const).map(
      (key) => to[key] - from[key],
    );
    return 1 - answered / (answered + failed + refused + lost);
  };
  const load = (requestsPerSecond: number) => run.answer({ type: 'traffic', service: 'shop', requestsPerSecond });
  return { ...run, stream, failing, load };
}

it('overloads at 400 requests a second, and stays Ready at 600', () => {
  const { load, failing, shell } = open();
  const failedProbes = () => shell('kubectl get events --field-selector reason=Unhealthy -o name');
  const before = failedProbes();
  expect([300, 400, 600].map((rate) => (load(rate), failing(15)))).toEqual([
    0,
    expect.closeTo(0.18, 1),
    expect.closeTo(0.45, 1),
  ]);
  expect(failedProbes()).toBe(before);
});

it('autoscales in the first minute', () => {
  const { load, failing, shell, stream } = open();
  load(400);
  shell('kubectl autoscale deploy shop --min=3 --max=10 --cpu=50%');
  expect(failing(40)).toBe(0);
  expect(stream().last.latencyUs).toBeLessThan(20_000);
});

it('needs its cart, finds it at a new address, and does without the control plane', () => {
  const { failing, shell, answer } = open();
  shell('kubectl delete service cart');
  expect(failing(8)).toBe(1);
  shell('kubectl expose deploy cart');
  expect(failing(35)).toBe(0);
  answer({ type: 'fault', fault: 'power-off', target: 'control-plane' });
  expect(failing(0)).toBe(0);
});

it.each(['shop', '1', '2', '3'])('loses one request in three with node-2 (seed %s)', (seed) => {
  const { failing, answer, shell, stream } = open(seed);
  expect(stream()).toMatchObject({ failed: 0, refused: 0, lost: 0 });
  expect(shell('kubectl get pods --field-selector spec.nodeName=node-2 -o name')).toMatch(/^pod\/shop-\S+\n$/);
  answer({ type: 'fault', fault: 'power-off', target: 'node-2' });
  expect(Math.round(1 / failing(10))).toBe(3);
});

it('tells the setup of each shop from what the user did', () => {
  const given = ['live-shop', 'demo', 'shop'].map((name) => {
    const { topology, commands } = sessionNamed(`#start=${name}`)!;
    return givenBefore({ topology, commands: [...commands, ...commands] });
  });
  expect(given).toEqual([6, 4, 4]);
});
