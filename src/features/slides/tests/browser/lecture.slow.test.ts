import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { lecturePath, lessonAt } from '../../../../../tests/harness/lessons.ts';
import { textUnder } from '../../../../../tests/browser/text-sizes.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const slide = (page: Page, place: number) => page.getByRole('region', { name: new RegExp(`^Slide ${place} of`) });

/** Presses a clicker's key, after as many presses as it takes to scroll through the slide's text. */
async function click(page: Page, key: string): Promise<void> {
  const body = page.locator('.guide__body');
  while (await body.evaluate((text) => text.scrollHeight - text.scrollTop - text.clientHeight > 12))
    await page.keyboard.press(key);
  await page.keyboard.press(key);
}

const expectTextOf = (page: Page, px: number, message: string) =>
  expect.poll(() => textUnder(page, px, '.shell'), { message }).toEqual([]);

/** Runs the slide's command, which leaves the focus in the terminal. */
async function runCommand(page: Page): Promise<void> {
  await click(page, 'PageDown');
  await expect.poll(() => page.locator('.xterm-rows').innerText()).toMatch(/NAME[^]*(shop|node)-[^]*\$\s*$/);
  await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
}

/** An earlier slide listed five pods, and there are three by now. */
async function expectEmptyTerminal(page: Page): Promise<void> {
  await page.getByRole('region', { name: 'Presenting' }).getByRole('button', { name: 'Terminal' }).click();
  await expect.poll(async () => (await page.locator('.xterm-rows').innerText()).trim()).toBe('~ $');
}

async function checkProjectors(page: Page): Promise<void> {
  for (const [width, height, px] of [
    [1920, 1080, 20],
    [1366, 768, 16],
    [1024, 768, 16],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expectTextOf(page, px, `${width}×${height}`);
  }
}

async function blankAndShow(page: Page): Promise<void> {
  const blank = page.getByRole('button', { name: 'Show the presentation again' });
  await page.keyboard.press('.');
  await blank.waitFor();
  await page.keyboard.press('.');
  await blank.waitFor({ state: 'detached' });
}

const INTRODUCED = [
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'containerd',
  'kubectl',
];

/**
 * The place of each component that is drawn, by its name. Whether and where a card is drawn is one read, because
 * `boundingBox` would wait for a card that the slide has just taken away.
 */
async function placesOn(page: Page): Promise<Record<string, { height: number }>> {
  const places: Record<string, { height: number }> = {};
  for (const name of [...INTRODUCED, 'kube-proxy']) {
    const card = page.locator('#stage').getByLabel(name, { exact: true }).first().filter({ visible: true });
    const [box] = await card.evaluateAll((found) => found.map((one) => one.getBoundingClientRect().toJSON()));
    if (box) places[name] = box;
  }
  return places;
}

/** How many components each of the first slides draws. The first and the seventh ask a question. */
const DRAWN = [0, 0, 1, 2, 3, 4, 4, 5, 6, 7];

test('the first slides add the components one by one, and nothing moves, also going back and as a figure', async () => {
  const view = { size: { width: 1024, height: 768 }, first: true, reducedMotion: true };
  const { page, complaints } = await kubeglass.open(view, '#slides=lecture');
  // The poll takes one more click, which ends its vote.
  await slide(page, 1).getByRole('button', { name: 'Next' }).click();
  for (let place = 1; place < DRAWN.length; place++)
    await slide(page, place).getByRole('button', { name: 'Next' }).click();
  const namesOn = async (shown: Page): Promise<string[]> => Object.keys(await placesOn(shown));
  await expect.poll(() => namesOn(page)).toEqual(INTRODUCED);
  const usual = await placesOn(page);
  await slide(page, DRAWN.length).getByRole('button', { name: 'Back' }).click();
  await page.locator('.node-card__daemons--large').first().waitFor();
  // A node's daemons are large while they are the subject.
  const { kubelet, containerd } = await placesOn(page);
  expect(kubelet!.height).toBeGreaterThan(2 * usual['kubelet']!.height);
  const final = Object.entries({ ...usual, kubelet, containerd });
  for (let place = DRAWN.length - 1; place >= 1; place--) {
    const message = `slide ${place}`;
    await expect.poll(() => namesOn(page), { message }).toEqual(INTRODUCED.slice(0, DRAWN[place - 1]));
    expect(Object.entries(await placesOn(page)), message).toEqual(final.slice(0, DRAWN[place - 1]));
    expect(await page.locator('#stage .heartbeat:visible').count(), message).toBe(place >= 5 ? 3 : 0);
    if (place > 1) await slide(page, place).getByRole('button', { name: 'Back' }).click();
  }
  expect([await page.locator('.wire').count(), await page.locator('.pod').count(), complaints]).toEqual([0, 5, []]);
  const figure = await kubeglass.open(view, '#step=add-etcd&slides=lecture');
  await figure.page.getByRole('heading', { name: 'etcd' }).waitFor();
  await expect.poll(() => namesOn(figure.page)).toEqual(['kube-apiserver', 'etcd']);
}, 120_000);

test('the lecture is given with a clicker alone, in text that the back row can read', async () => {
  const view = { size: { width: 1024, height: 768 }, first: true, reducedMotion: true };
  const { page, complaints } = await kubeglass.open(view, '#slides=lecture');
  // Making the slides plays the whole lecture, and so does the first slide after a live command.
  page.setDefaultTimeout(120_000);
  // A window in full screen can't be resized.
  await page.evaluate(() => void (document.documentElement.requestFullscreen = () => Promise.resolve()));
  const count = Number((await slide(page, 1).getAttribute('aria-label'))!.split(' ').at(-1));
  await page.keyboard.press('F5');
  await page.getByRole('region', { name: 'Presenting' }).waitFor();

  const { steps } = lessonAt(lecturePath);
  const arrows = [0, 1, 2, 3, 5, 7, 9, 9, 6];
  const seen = { questions: 0, answers: 0, commands: 0 };
  for (let place = 1; place <= count; place++) {
    const shown = slide(page, place);
    await shown.waitFor();
    await page.locator('.presenter__place[aria-busy="false"]').waitFor();
    await expectTextOf(page, 16, `slide ${place}`);
    if (steps[place - 1]!.view === 'creation')
      await expect.poll(() => page.locator('#stage [aria-label^="Arrow "]').count()).toBe(arrows.shift());
    seen.answers += await shown.locator('.guide__verdict').count();
    if (await shown.getByRole('group', { name: 'Question' }).isVisible()) {
      seen.questions++;
      expect(await shown.getByRole('img', { name: 'Correct', exact: true }).count()).toBe(0);
      if (!steps[place - 1]!.predict) {
        await click(page, 'PageDown');
        await shown.getByRole('img', { name: 'Correct', exact: true }).waitFor();
        seen.answers++;
      }
    }
    if (steps[place - 1]!.id === 'predict-delete') await expectEmptyTerminal(page);
    if (await shown.getByRole('button', { name: 'Run' }).isVisible()) {
      await runCommand(page);
      if (++seen.commands === 1) await checkProjectors(page).then(() => blankAndShow(page));
    }
    // Some clickers send arrow keys.
    await click(page, seen.commands > 1 ? 'ArrowRight' : 'PageDown');
  }
  expect(arrows).toEqual([]);
  expect(seen.questions).toBeGreaterThan(0);
  // The opening poll has no answer.
  expect(seen.answers).toBe(seen.questions - 1);
  expect(seen.commands).toBeGreaterThan(1);
  await page.keyboard.press('PageUp');
  await slide(page, count - 1).waitFor();
  // The diagram's messages are long forgotten, and the cluster has left the lecture's.
  await page.getByRole('button', { name: 'Scale shop up' }).click();
  await page.getByRole('button', { name: `Return to slide ${count - 1}` }).waitFor();
  const running = steps.findIndex(({ id }) => id === 'running') + 1;
  for (const go of [() => page.keyboard.type(`${running}\n`), () => page.reload()]) {
    await go();
    await slide(page, running).waitFor();
    await page.getByRole('region', { name: 'Presenting' }).waitFor();
    await page.locator('#stage [aria-label="Arrow 9"]').waitFor();
  }
  expect(complaints).toEqual([]);
}, 480_000);
