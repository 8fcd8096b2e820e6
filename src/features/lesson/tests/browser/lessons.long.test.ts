import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { lesson, press, says, skipTo } from './lesson-steps.ts';
import { Kubeglass, phone } from '../../../../../tests/browser/page.ts';
import { command, isReady } from '../../../../../tests/browser/steps.ts';

/** A guard against hanging: a lesson takes minutes of virtual time. */
const GUARD_MS = 300_000;

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

async function begin(page: Page, title: string): Promise<void> {
  await isReady(page);
  await page.getByRole('tab', { name: 'Learn' }).click();
  await page.getByRole('region', { name: 'Course' }).getByRole('button', { name: title }).click();
}

/** Waits until the element is inside the part of the guide that isn't scrolled away. */
const isInView = (element: Locator): Promise<void> =>
  expect
    .poll(() =>
      element.evaluate((inner) => {
        const [box, body] = [inner, inner.closest('.guide__body')!].map((one) => one.getBoundingClientRect());
        return box!.height > 0 && box!.top >= body!.top - 1 && box!.bottom <= body!.bottom + 1;
      }),
    )
    .toBe(true);

async function pullDown(page: Page, node: string): Promise<void> {
  const box = (await page.getByRole('group', { name: node, exact: true }).boundingBox())!;
  await page.mouse.move(box.x + 30, box.y + 16);
  await page.mouse.down();
  await page.mouse.move(box.x + 60, box.y + box.height + 200, { steps: 8 });
  await page.mouse.up();
}

/** Opens the lesson about a node failure, and makes a wrong prediction. */
async function toPowerOff(page: Page): Promise<void> {
  await begin(page, 'When a node fails');
  await lesson(page).getByRole('group', { name: 'Prediction' }).getByRole('radio', { name: 'Immediately' }).check();
  expect(await findings(page)).toEqual([]);
  await press(page, 'Check');
  await says(page, 'Power off node-2');
}

test(
  'dragging the wrong node gets a remark, and dragging the right one refutes a wrong prediction',
  async () => {
    const { page, complaints } = await kubeglass.open({ first: true }, '');
    await toPowerOff(page);
    await pullDown(page, 'node-3');
    await lesson(page).getByRole('status').filter({ hasText: 'Only node-2 fails in this lesson.' }).waitFor();
    await press(page, 'Rewind to the start of this step');
    await lesson(page).getByRole('status').waitFor({ state: 'detached' });
    await page.getByRole('group', { name: 'node-3', exact: true }).waitFor();
    await pullDown(page, 'node-2');
    await skipTo(page, 'The heartbeats stop');
    await press(page, 'Next');
    await skipTo(page, 'node-2 is marked NotReady');
    await press(page, 'Back');
    await says(page, 'The heartbeats stop');
    await press(page, 'Next');
    await press(page, 'Next');
    await skipTo(page, 'the pod is replaced');
    await lesson(page).getByText('You predicted: Immediately').waitFor();

    // Undoing the power cut returns to its task.
    await page.getByRole('button', { name: 'Undo' }).click();
    await says(page, 'Power off node-2');
    expect(complaints).toEqual([]);
  },
  GUARD_MS,
);

test(
  'a lesson in Korean on a phone',
  async () => {
    const { page, complaints } = await kubeglass.open({ first: true, language: 'ko', size: phone, touch: true }, '');
    await isReady(page);
    await page.getByRole('button', { name: '모든 레슨' }).tap();
    await page
      .getByRole('region', { name: '과정' })
      .getByRole('button', { name: /^노드에 장애가 나면/ })
      .tap();
    const korean = page.getByRole('region', { name: '레슨', exact: true });
    await korean
      .getByRole('group', { name: '예측' })
      .getByRole('radio', { name: '약 6분 뒤' })
      .tap({ timeout: 60_000 });
    await korean.getByRole('button', { name: '확인' }).tap();
    await korean.getByRole('button', { name: '전원 끄기: node-2' }).tap();
    await korean.getByRole('heading').filter({ hasText: '하트비트가 끊기고' }).waitFor({ timeout: 60_000 });
    await isInView(korean.getByRole('heading'));
    await korean.getByRole('button', { name: '레슨 나가기' }).tap();
    await korean.waitFor({ state: 'detached' });
    expect(complaints).toEqual([]);
  },
  GUARD_MS,
);

test(
  'a learner who prevents what the lesson waits for gets a diagnosis and a way back, also after a reload',
  async () => {
    const { page, complaints } = await kubeglass.open({ first: true, reducedMotion: true }, '');
    await toPowerOff(page);
    await press(page, 'Power off: node-2');
    await skipTo(page, 'The heartbeats stop');
    await command(page, { type: 'fault', fault: 'power-on', target: 'node-2' });
    await page.reload();
    await says(page, 'The heartbeats stop');
    await lesson(page).getByRole('heading').getByRole('button', { name: 'heartbeats' }).click();
    await page.getByRole('dialog').waitFor();
    expect(await findings(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await press(page, 'Next');
    await says(page, "The lesson can't continue yet");
    await lesson(page)
      .getByText(/has power again/)
      .waitFor();
    await press(page, 'Rewind to the start of this step');
    await says(page, 'The heartbeats stop');
    await press(page, 'Next');
    await skipTo(page, 'node-2 is marked NotReady');
    expect(complaints).toEqual([]);
  },
  GUARD_MS,
);

test(
  'beside the open terminal of a phone, a hint can be read to its end',
  async () => {
    const { page, complaints } = await kubeglass.open({ first: true, size: phone, touch: true }, '#lesson=lost-label');
    await lesson(page).getByRole('button', { name: 'Open the terminal' }).tap({ timeout: 60_000 });
    await lesson(page).getByRole('button', { name: 'Hint' }).tap();
    await isInView(lesson(page).locator('.guide__hint'));
    expect(complaints).toEqual([]);
  },
  GUARD_MS,
);

test('on a phone, the Service that a step shows is in view', async () => {
  const { page } = await kubeglass.open({ first: true, size: phone, touch: true }, '#lesson=names-stay');
  await says(page, 'Create a Service');
  await press(page, 'Run');
  await says(page, 'Call the Service by name');
  const bottom = (what: Locator): Promise<number> => what.evaluate((element) => element.getBoundingClientRect().bottom);
  const stage = page.getByRole('region', { name: 'Stage' });
  const overhang = async (): Promise<number> =>
    (await bottom(stage.getByRole('group', { name: 'Service shop' }))) - (await bottom(stage));
  await expect.poll(overhang, { timeout: 20_000 }).toBeLessThan(0);
});

test(
  'pressing Next while a message is still in transit continues the lesson',
  async () => {
    const { page, complaints } = await kubeglass.open({ first: true }, '#lesson=the-house');
    await says(page, 'A cluster has two parts');
    await press(page, 'Next');
    await lesson(page).getByRole('radio').first().check();
    await press(page, 'Check');
    await press(page, 'Run');
    for (const title of ['API server receives', 'etcd stores', 'creates a pod', 'scheduler picks', 'kubelet starts']) {
      await says(page, title);
      await press(page, 'Next');
    }
    await says(page, 'kube-proxy routes traffic');
    expect(complaints).toEqual([]);
  },
  GUARD_MS,
);
