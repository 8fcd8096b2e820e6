import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { advanceTo, applyManifest, command, isReady, podsOf, state } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('apply a manifest, drag a node into the tray, see its pod replaced, rewind and branch', async () => {
  const { page, complaints } = await kubeglass.open();
  await isReady(page);
  await applyManifest(page);
  await command(page, { type: 'speed', speed: 10 });
  await page.getByText('deployment.apps/nginx-deployment created').waitFor();
  await advanceTo(page, 60_000);
  for (const node of ['node-1', 'node-2', 'node-3']) {
    expect(await podsOf(page, node).count(), node).toBe(1);
    expect(await podsOf(page, node).first().getAttribute('aria-description')).toMatch(/Running/);
  }
  const lost = await podsOf(page, 'node-2').first().getAttribute('aria-label');

  // The tray appears once the node is being dragged.
  await page.getByRole('button', { name: /Close the panel/ }).click();
  const bay = page.getByRole('group', { name: 'node-2', exact: true });
  const box = (await bay.boundingBox())!;
  await page.mouse.move(box.x + box.width / 2, box.y + 10);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2 + 12, box.y + 24, { steps: 4 });
  const tray = page.getByRole('region', { name: 'Power-off tray' });
  await tray.waitFor();
  const target = (await tray.boundingBox())!;
  await page.mouse.move(target.x + target.width / 2, target.y + target.height / 2, { steps: 12 });
  // The whole card stays on the stage, above the tray.
  const held = (await bay.boundingBox())!;
  expect(held.y + held.height).toBeLessThanOrEqual(target.y + target.height);
  const isOnTop = (card: Element, [x, y]: number[]) => card.contains(document.elementFromPoint(x!, y!));
  expect(await bay.evaluate(isOnTop, [held.x + held.width / 2, target.y + 10])).toBe(true);
  await page.mouse.up();
  await tray.getByRole('group', { name: 'node-2 (powered off)' }).waitFor();

  // Kubernetes' own timing: 50 s until it is noticed, 5 s until it evicts, 300 s of toleration.
  await advanceTo(page, 200_000);
  expect(await podsOf(page, 'node-2').first().getAttribute('aria-label')).toBe(lost);
  await page
    .getByRole('group', { name: 'node-2', exact: true })
    .getByRole('group', { name: 'Kubernetes believes' })
    .getByText('NotReady')
    .waitFor();
  await advanceTo(page, 430_000);
  const healthy = (await podsOf(page, 'node-1').count()) + (await podsOf(page, 'node-3').count());
  expect(healthy).toBe(3);

  // Rewind with the keyboard, to before the node was lost.
  const slider = page.getByRole('slider', { name: 'Timeline' });
  await slider.focus();
  await page.keyboard.press('Home');
  expect((await state(page)).playheadMs).not.toBeNull();
  await command(page, { type: 'seek', virtualTimeMs: 59_000 });
  for (const node of ['node-1', 'node-2', 'node-3']) expect(await podsOf(page, node).count(), node).toBe(1);
  expect(await page.getByRole('timer', { name: 'Virtual time' }).textContent()).toBe('00:00:59.000');

  // A command in the past starts a new branch.
  const { branch } = await state(page);
  await command(page, { type: 'kubectl', line: 'scale deployment nginx-deployment --replicas=1' });
  await page.getByText(/so the cluster continues from there/).waitFor();
  expect((await state(page)).branch).toBeGreaterThan(branch);
  await advanceTo(page, 120_000);
  expect(
    (await podsOf(page, 'node-1').count()) +
      (await podsOf(page, 'node-2').count()) +
      (await podsOf(page, 'node-3').count()),
  ).toBe(1);
  expect(complaints).toEqual([]);
}, 120_000);

test("a new visitor's first screen passes axe", async () => {
  const { page, complaints } = await kubeglass.open({ first: true }, '');
  await isReady(page);
  await page
    .getByRole('button', { name: /^shop-/ })
    .first()
    .waitFor();
  await page.waitForLoadState('networkidle');
  expect(await findings(page)).toEqual([]);
  expect(complaints).toEqual([]);
});
