import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { readCapacity, type Choices } from '../../src/app/views/capacity/facts.ts';
import { capacityFigure } from '../../src/app/views/capacity/layout.ts';
import { resizeCommand } from '../../src/app/views/capacity/resize.ts';
import { capacityTexts } from '../../src/app/views/capacity/text/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { fitEverywhere, itemsOf, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await capacityTexts.load();
const { store, apply, kubectl, run, wait, close } = await startCluster();
afterAll(close);

const pod = (name: string, cpu: string, more = '') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${more} containers: [{name: a, image: nginx, resources: {requests: {cpu: '${cpu}'}}}]}}`;

function draw(subject: string, choices?: Choices) {
  const facts = readCapacity({ ...snapshotOf(store), subjects: [subject] }, choices);
  return fitEverywhere(capacityFigure(store.world, facts));
}

const results = (subject: string, choices?: Choices) =>
  itemsOf(draw(subject, choices), 'thing')
    .filter(({ name }) => name.startsWith('Result'))
    .map(({ children }) => textsOf({ items: children }).join(' | '));

await kubectl('kubectl taint node node-3 gpu=true:NoSchedule');
await apply(`---\n${pod('archive', '3', 'nodeName: node-1,')}\n---\n${pod('small', '500m', 'nodeName: node-2,')}`);
await apply(`---\n${pod('report', '3600m')}`);
await wait(10);
const pendingUs = store.playback.getState().nowUs;
const REPORT = 'pods/default/report';
const whilePending = [
  "Doesn't fit | Needs 3.6, only 1 free",
  "Doesn't fit | Needs 3.6, only 3.5 free",
  'Kept out | Taint not tolerated',
];

test('a request for 3 CPUs is six times as tall as one for 0.5', () => {
  const heights = Object.fromEntries(itemsOf(draw(REPORT), 'pod').map(({ name, height }) => [name, height + 1]));
  expect(heights['archive']! / heights['small']!).toBeCloseTo(6);
});

test('each node says why a Pending pod stays out', () => {
  expect(results(REPORT)).toEqual(whilePending);
  expect(textsOf(draw(REPORT))).toContain('gpu=true:NoSchedule');
});

test('a trial predicts the node that the scheduler then picks, and explains the scores', async () => {
  expect(results(REPORT, { trial: 2_000 })[1]).toBe('Only fit');
  expect(results(REPORT, { trial: 900 }).slice(0, 2)).toEqual(['Fits', 'Best score']);
  const drawing = draw(REPORT, { trial: 900 });
  const scores = itemsOf(drawing, 'thing').filter(({ name }) => name.startsWith('Score of'));
  const shared = Number(/Each score includes (\d+) points/.exec(textsOf(drawing).join())![1]);
  const [lower, best] = scores.map(({ children }) => {
    const text = textsOf({ items: children }).join(' | ');
    expect(text).toMatch(/^Score \d+ \| \d+ \| Resource fit \| \d+ \| Balance$/);
    const [total, ...parts] = text.match(/\d+/g)!.map(Number);
    expect(parts.reduce((sum, points) => sum + points, shared)).toBe(total);
    return total!;
  });
  // The best node's leads add up to the difference between the totals.
  const leads = scores[1]!.description!.match(/[+−]\d+/g)!.map((lead) => Number(lead.replace('−', '-')));
  expect(leads.reduce((sum, lead) => sum + lead, lower!)).toBe(best);
  expect(itemsOf({ items: scores }, 'text').map(({ size }) => size)).toEqual(Array(10).fill(18));
  expect(await run(resizeCommand(store.world.object(REPORT)!, 'cpu', 900)!)).toMatchObject({ exitCode: 0 });
  await wait(5);
  expect(await kubectl('kubectl get pod report -o jsonpath={.spec.nodeName}')).toBe('node-2');
  expect(results(REPORT)[1]).toBe('Runs here');
});

test('a pod that has a node is outlined on the others only during a trial', () => {
  expect(textsOf(draw(REPORT)).join(' ')).toContain('Assigned to node-2');
  expect(textsOf(draw(REPORT))).not.toContain('report?');
  expect(textsOf(draw(REPORT, { trial: 950 }))).toContain('report?');
});

test('a running pod is drawn only in its node, and the other nodes keep their results', () => {
  const ARCHIVE = 'pods/default/archive';
  const drawing = draw(ARCHIVE);
  expect(itemsOf(drawing, 'pod').filter(({ key }) => key === ARCHIVE)).toHaveLength(1);
  expect(itemsOf(drawing, 'shape').filter(({ dashed }) => dashed)).toEqual([]);
  expect(results(ARCHIVE)).toEqual(['Runs here', "Doesn't fit | Needs 3, only 2.6 free", whilePending[2]]);
});

test('the past shows the results of its own time', () => {
  store.seek(pendingUs);
  expect(results(REPORT)).toEqual(whilePending);
  store.toPresent();
});

test("a Deployment's pod is resized through its template", async () => {
  await kubectl('kubectl create deployment web --image=nginx');
  await wait(2);
  const { subject } = readCapacity({ ...snapshotOf(store), subjects: ['deployments/default/web'] });
  expect(resizeCommand(subject!.pod, 'memory', 2 ** 30)?.line).toBe(
    'kubectl set resources deployment/web --requests=memory=1024Mi',
  );
});

test('a node shows its own labels and its GPUs before any pod asks for them', async () => {
  await kubectl('kubectl label node node-3 chip=a1');
  const gpus = { 'nvidia.com/gpu': '4' };
  const patch = JSON.stringify({ status: { capacity: gpus, allocatable: gpus } });
  await kubectl(`kubectl patch node node-3 --subresource=status -p '${patch}'`);
  expect(textsOf(draw('nodes/node-3'))).toEqual(expect.arrayContaining(['chip=a1', '4 GPUs']));
});

test('a step about rules writes them on the pods, and a pod that no longer meets its rule still runs', async () => {
  await kubectl('kubectl delete deployments,pods --all --now');
  await kubectl('kubectl label node node-2 rack=a');
  await apply(`---\n${pod('racked', '1', 'nodeName: node-2, nodeSelector: {rack: a},')}`);
  await wait(5);
  const facts = readCapacity({ ...snapshotOf(store), subjects: [], shown: ['nodeselector'] });
  const blocks = itemsOf(fitEverywhere(capacityFigure(store.world, facts)), 'pod');
  expect(blocks.map(({ children }) => textsOf({ items: children }).sort())).toContainEqual(['Needs rack=a', 'racked']);
  await kubectl('kubectl label node node-2 rack-');
  expect(results('pods/default/racked')[1]).toMatch(/^Still runs here/);
});
