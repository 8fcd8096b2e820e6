import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { drawNodeHeader, drawPod } from '../../src/app/views/drawing/parts.ts';
import { Sheet } from '../../src/app/views/drawing/sheet.ts';
import { defectsOf, itemsOf, rooms, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
const cluster = await startCluster();
afterAll(() => cluster.close());
const { world } = cluster.store;
const box = { x: 100, y: 100, width: 120, height: 44 };
const probe =
  '{"spec":{"nodeName":"node-1","containers":[{"name":"a","image":"nginx","readinessProbe":{"tcpSocket":{"port":81}}}]}}';
await cluster.kubectl('kubectl run ready --image=nginx --overrides=\'{"spec":{"nodeName":"node-2"}}\'');
await cluster.kubectl(`kubectl run unready --image=nginx --overrides='${probe}'`);
await cluster.wait(20);

function stateOf(name: string) {
  const sheet = new Sheet(rooms.desktop);
  drawPod(sheet, world, world.object(`pods/default/${name}`)!, box);
  return itemsOf(sheet.finish(), 'pod').map(({ state, description }) => [state, description])[0];
}

test('only a Ready pod is drawn solid', () => {
  expect(stateOf('ready')).toEqual(['ok', 'Running']);
  expect(stateOf('unready')).toEqual(['wait', 'Running, not ready']);
});

test('the check for defects finds each kind', () => {
  const sheet = new Sheet(rooms.phone);
  drawPod(sheet, world, world.object('pods/default/ready')!, box);
  sheet.text('over', { x: 125, y: 108 });
  sheet.text('beyond', { x: 370, y: 0 });
  sheet.line([
    { x: 0, y: 120 },
    { x: 300, y: 120 },
  ]);
  expect(defectsOf(sheet.finish())).toEqual([
    'There is no text equivalent.',
    '"beyond" is clipped.',
    '"ready" overlaps "over".',
    'A line passes behind ready.',
  ]);
});

test('a node without power says so, and its pods are dead before Kubernetes knows', async () => {
  await cluster.run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await cluster.wait(1);
  const sheet = new Sheet(rooms.desktop);
  drawNodeHeader(sheet, world, 'node-2', { x: 0, y: 0, width: 200 });
  expect(textsOf(sheet.finish())).toEqual(['node-2', 'No power']);
  expect(stateOf('ready')).toEqual(['dead', 'Running']);
});
