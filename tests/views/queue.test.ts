import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { queueFigure } from '../../src/app/views/queue/draw.ts';
import { queueFacts } from '../../src/app/views/queue/facts.ts';
import { queueTexts } from '../../src/app/views/queue/text/index.ts';
import { fitEverywhere, itemsOf } from '../harness/drawing.ts';
import { builtInLesson } from '../harness/lessons.ts';
import { startCluster } from '../harness/random-cluster.ts';
import { usersSummary } from '../../src/app/stage/traffic/users-summary.ts';

await queueTexts.load();
const { topology, commands } = builtInLesson('outage-probes').session;
const { store, kubectl, run, wait, close } = await startCluster(topology);
afterAll(close);
for (const { command } of commands) {
  if (command.type === 'traffic') await wait(50);
  await run(command);
}
await wait(10);

const send = (requestsPerSecond: number) => run({ type: 'traffic', service: 'default/shop', requestsPerSecond });

async function drawn() {
  const figure = queueFigure(store.world, queueFacts(snapshotOf(store))!);
  await changeLanguage('ko');
  fitEverywhere(figure);
  await changeLanguage('en');
  return fitEverywhere(figure);
}

const said = async () => (await drawn()).sentences.join('\n');
const probes = async () => itemsOf(await drawn(), 'thing').filter(({ name }) => name === 'Liveness probe');
const firstLane = () => queueFacts(snapshotOf(store))!.lanes[0]!;

async function isBehindTimeout(): Promise<boolean> {
  const { x, width } = itemsOf({ items: await probes() }, 'shape')[0]!;
  return x + width < itemsOf(await drawn(), 'line').find(({ isGuide }) => isGuide)!.points[0]!.x;
}

test('a probe times out once the queue is longer than its timeout, and then gets the container killed', async () => {
  expect(await said()).toMatch(/No requests wait. CPU [78]\d% of limit. Answered in/);
  expect(await isBehindTimeout()).toBe(false);
  await send(72);
  for (let second = 0; second < 20 && firstLane().probe!.last!.passed; second++) await wait(1);
  expect(await isBehindTimeout()).toBe(true);
  expect(await said()).toContain('Timed out: 1 of 3');
  // A question that offers the probe as an answer.
  store.highlight.setState({ shown: ['queue/probe'] });
  expect(await said()).not.toContain('Timed out');
  expect(JSON.stringify(await probes())).not.toContain('"bad');
  store.highlight.setState({ shown: [] });
  // A request takes 25 ms of CPU, and the limit is half a CPU.
  expect(firstLane().load!.waitUs).toBe(firstLane().load!.waiting * 50_000);
  await wait(15);
  expect(await said()).toContain('The app is starting. Killed after 3 failures. 1 restart');
  expect(await probes()).toEqual([]);
});

test("a TCP probe isn't drawn in the queue", async () => {
  const containers = [{ name: 'shop', livenessProbe: { httpGet: null, tcpSocket: { port: 8080 } } }];
  const spec = { strategy: { rollingUpdate: { maxUnavailable: 3 } }, template: { spec: { containers } } };
  await kubectl(`kubectl patch deployment shop -p '${JSON.stringify({ spec })}'`);
  await wait(55);
  expect(await said()).toMatch(/doesn't join the queue.*\d requests wait .* Answered in/s);
  const users = usersSummary(store.tallies.between(0, Infinity), store.playback.getState().nowUs, 72);
  expect(users).toEqual({ tone: 'bad', text: expect.stringMatching(/^(1 in \d+ times|Some time|Most time) out$/) });
  expect(await probes()).toEqual([]);
});
