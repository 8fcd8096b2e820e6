// The verdicts of "Get it to zero".
import { expect, onTestFinished, test } from 'vitest';
import { setRetry, startChallenge } from '../../src/app/guide/status/retry.ts';
import { openShop, statusOf } from '../harness/status.ts';

type Fault = 'power-off' | 'power-on' | 'stop' | 'add-node';

const DRAIN = 'drain node-2 --ignore-daemonsets';

async function start() {
  const cluster = await openShop();
  onTestFinished(() => (setRetry(null), cluster.close()));
  await cluster.wait(1);
  startChallenge(174);
  await cluster.wait(1);
  const after = async (seconds: number) => {
    await cluster.wait(seconds);
    const { document, footer } = await statusOf(cluster.store);
    const notice = document.body && 'notice' in document.body ? document.body.notice : [];
    return { says: [document.headline, ...document.sentences].join(' '), primary: footer.primary?.label, notice };
  };
  const fault = (type: Fault, target: string) => cluster.run({ type: 'fault', fault: type, target });
  const load = (requestsPerSecond: number) => cluster.run({ type: 'traffic', service: 'shop', requestsPerSecond });
  const prepare = async (line: string) => (await cluster.kubectl(line), cluster.wait(20));
  return { ...cluster, after, fault, load, prepare };
}

const isVoid = (reason: string) => ({
  says: expect.stringMatching(`^This run doesn't count\\. .*${reason}`),
  primary: 'Rewind and try again',
});

test("a lower load is warned about, and doesn't count", async () => {
  const { after, fault, load } = await start();
  await load(0);
  expect((await after(10)).says).toContain('counts only with at least 12 requests per second');
  await fault('power-off', 'node-2');
  expect(await after(1)).toMatchObject(isVoid('from 12 to 0 requests per second'));
  expect(await after(380)).toMatchObject(isVoid('from 12 to 0 requests per second'));
});

test('a load that is raised again counts, and a drain is explained', async () => {
  const { after, fault, load, prepare } = await start();
  await load(3);
  await load(12);
  await prepare(DRAIN);
  await fault('power-off', 'node-2');
  expect(await after(60)).toMatchObject({
    says: expect.stringMatching(/^No requests failed\. You drained node-2 first, so its pod was replaced/),
    primary: 'Lesson: When a node fails',
  });
  // The run is over, so this changes the subject and not the verdict.
  await load(0);
  expect((await after(10)).says).toBe('The requests to shop stopped.');
});

test('any other solution is listed', async () => {
  const { after, fault, prepare } = await start();
  const lines = ['cordon node-2', 'delete pod shop-66d4c6d7b5-rkxfb'];
  for (const line of lines) await prepare(line);
  await fault('power-off', 'node-2');
  const { says, notice } = await after(60);
  expect(says).toMatch(/^No requests failed\. No request needed node-2 .* This is what you did differently:$/);
  expect(notice).toEqual(lines.map((line) => ({ kind: 'command', line: `kubectl ${line}` })));
});

test('a win by scaling down says that it is riskier', async () => {
  const { after, fault, prepare } = await start();
  await prepare('scale deployment shop --replicas=1');
  await fault('power-off', 'node-2');
  expect((await after(60)).says).toContain('with fewer replicas');
});

test('requests that failed while preparing end the run, whatever is still broken', async () => {
  const { after, fault, prepare } = await start();
  await prepare('scale deployment shop --replicas=0');
  await fault('power-off', 'node-2');
  expect(await after(1)).toMatchObject(isVoid('requests failed while you prepared'));
  expect(await after(400)).toMatchObject(isVoid('requests failed while you prepared'));
});

test.each([
  ['another kind of failure', ['stop node-2/kubelet']],
  ["control-plane didn't", ['power-off control-plane']],
  ["node-4 didn't", ['add-node node-4', 'power-off node-4']],
])("a run doesn't count, and says: %s", async (reason, faults) => {
  const { after, fault, wait } = await start();
  for (const [type, target] of faults.map((one) => one.split(' '))) {
    await fault(type as Fault, target);
    await wait(20);
  }
  expect(await after(1)).toMatchObject(isVoid(reason));
});

test('a node that is powered on too early leaves another try, whether requests failed or not', async () => {
  for (const isDrained of [true, false]) {
    const { after, fault, prepare, wait } = await start();
    if (isDrained) await prepare(DRAIN);
    await fault('power-off', 'node-2');
    await wait(5);
    await fault('power-on', 'node-2');
    const expected = isDrained
      ? isVoid('had power again')
      : { primary: 'Rewind and try again', says: expect.stringMatching(/\d+ requests failed in this run/) };
    expect(await after(40)).toMatchObject(expected);
  }
});
