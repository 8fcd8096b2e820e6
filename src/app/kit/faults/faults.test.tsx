import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { faultTypes } from '../../../protocol/commands/commands.ts';
import { givenBefore, shop } from '../../../protocol/index.ts';
import { loadTexts } from '../../i18n/index.ts';
import type { Target } from '../../state/index.ts';
import { actionLabel, commandText, describeFault, faultsFor, possibleFaults, repairLabel, runFault } from './index.ts';
import { describeTool, faultMenuItems, faultTools } from './menus.ts';

const node: Target = { kind: 'object', key: 'nodes/node-1' };
const kubelet: Target = { kind: 'actor', key: 'node-1/kubelet' };
const menu = (target: Target): readonly string[] =>
  faultMenuItems(target).flatMap((item) => ('onSelect' in item ? [item.label] : []));

async function openShop(language: 'en' | 'ko' = 'en') {
  const tab = await openStore({ language, first: shop, givenBefore });
  tab.store.clock({ type: 'speed', speed: 20 });
  tab.store.clock({ type: 'play' });
  await tab.until(() => tab.store.world.podsByNode.count('node-1') > 0);
  return tab;
}

test('a context menu lists the faults that apply to its target', async () => {
  const { store } = await openShop();
  expect(menu(node)).toEqual([
    'Power off',
    'Cut its link to the API server',
    'Slow its link by 500 ms',
    'Fill its disk',
    'Fill its memory',
  ]);
  expect(menu(kubelet).slice(0, 4)).toEqual(['Freeze kubelet', 'Crash kubelet', 'Restart kubelet', 'Stop kubelet']);
  const pod = store.world.podsByNode.keys('node-1').find((key) => key.startsWith('pods/default/cart-'))!;
  expect(menu({ kind: 'object', key: pod })).toEqual(['Crash container cart', 'Hang container cart']);
  expect(menu({ kind: 'actor', key: 'outside/registry' })).toEqual([]);
});

test('Repair lists each broken thing once, and fixes it', async () => {
  const { until } = await openShop();
  expect(possibleFaults('repair')).toEqual([]);
  for (const tool of ['cut', 'fill-disk'] as const) runFault(faultsFor(tool, node)[0]!);
  runFault(faultsFor('freeze', kubelet)[0]!);
  runFault(faultsFor('power-off', { kind: 'object', key: 'nodes/node-2' })[0]!);
  await until(() => possibleFaults('repair').length >= 4);
  const repairs = possibleFaults('repair');
  expect(repairs.map(repairLabel).sort()).toEqual([
    'Free disk space: node-1',
    'Heal link: node-1',
    'Power on: node-2',
    'Unfreeze: kubelet on node-1',
  ]);
  expect(repairs.map(commandText)).toContain('fault fill-disk node-1 percent=0');
  expect(menu(node)).toEqual([
    'Power off',
    'Slow its link by 500 ms',
    'Heal its link',
    'Free its disk space',
    'Fill its memory',
  ]);

  repairs.forEach(runFault);
  await until(() => possibleFaults('repair').length === 0);
});

test.each(['en', 'ko'] as const)('every tool and every fault has its text in %s', async (language) => {
  await openShop(language);
  await loadTexts(language);
  const texts = [
    ...faultTools().flatMap((tool) => Object.values(describeTool(tool))),
    ...faultTypes.map((type) => describeFault(type, 'node-1')),
  ];
  expect(texts.filter((text) => /^[\w-]+\.\w+$|\{\{|^$/.test(text))).toEqual([]);
});

test.each([
  ['power-off', 'node-1,node-2', 'Powered off node-1, node-2.'],
  ['freeze', 'node-2/kubelet', 'Froze kubelet on node-2.'],
  ['crash-container', 'default/shop-1/app', 'Crashed a container in shop-1.'],
])('describes %s of %s', async (type, target, text) => {
  await openStore();
  expect(describeFault(type, target)).toBe(text);
});

test.each([
  ['stop', 'control-plane/kube-apiserver', 'Stop: kube-apiserver on control-plane'],
  ['start', 'outside/registry', 'Start: registry'],
  ['crash-container', 'team-a/shop-1/app', 'Crash a container: shop-1'],
  ['power-off', 'node-1, node-2', 'Power off: node-1, node-2'],
] as const)('a button for %s names %s in words', async (fault, target, label) => {
  await openStore();
  expect(actionLabel({ fault, target })).toBe(label);
});
