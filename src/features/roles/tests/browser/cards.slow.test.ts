import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Finger, middleOf } from '../../../../../tests/browser/finger.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { command, isLoaded } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

/** The elements that are partly or wholly covered or scrolled away. */
const hidden = (page: Page, selector: string): Promise<string[]> =>
  page.locator(selector).evaluateAll((elements) =>
    elements
      .filter((element) => {
        const { x, width, top, bottom } = element.getBoundingClientRect();
        return [top + 2, bottom - 2].some((y) => !element.contains(document.elementFromPoint(x + width / 2, y)));
      })
      .map((element) => element.textContent),
  );

test.each([
  { start: 'zones', nodes: 6, hasPanel: false },
  { start: 'ha', nodes: 6, hasPanel: false },
  { start: 'demo', nodes: 3, hasPanel: true },
])(
  'the node controller sees all $nodes heartbeats and nodes in $start (panel: $hasPanel)',
  async ({ start, nodes, hasPanel }) => {
    const { page } = await kubeglass.open({ size: { width: 1280, height: 720 } }, `#start=${start}`);
    await isLoaded(page);
    if (hasPanel) await page.getByRole('tab', { name: 'Terminal' }).click();
    if (hasPanel) await page.getByRole('textbox', { name: 'Terminal' }).waitFor();
    const controllers = '*,-replicaset-controller,-node-lifecycle-controller,-taint-eviction-controller';
    const target = 'kube-controller-manager';
    await command(page, { type: 'fault', fault: 'set-controllers', target, controllers, takeOver: true });
    await expect.poll(() => page.locator('.role-node').count()).toBe(nodes);
    await expect.poll(() => hidden(page, '.role-button, .node-card__header')).toEqual([]);
  },
);

test('a finger drags a pod to a full node, and the phone shows the request and its result', async () => {
  const view = { size: { width: 390, height: 664 }, touch: true };
  const { page, complaints } = await kubeglass.open(view, '#lesson=be-the-control-plane');
  const stage = page.getByRole('region', { name: 'Stage' });
  const node = stage.getByRole('group', { name: 'node-1', exact: true });
  await stage.getByText('Bind to node-1').waitFor();
  const from = await middleOf(stage.locator('.pending .pod'));
  await (await Finger.on(page)).drag(from, await middleOf(node));
  await stage.getByText('POST /pods/…/binding').waitFor();
  // A pod's visible text is generated from `data-text`.
  await node.locator('.tone--bad [data-text=OutOfcpu]').waitFor();
  expect(complaints).toEqual([]);
});
