// An impatient student with an empty cache, on a CPU that is six times slower.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { packText } from '../../src/protocol/text/packed-text.ts';
import { RUN_LESSON } from '../harness/run-lesson.ts';
import { Kubeglass } from './page.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

async function slowDown(page: Page): Promise<void> {
  page.setDefaultTimeout(60_000);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 6 });
}

async function open(hash: string) {
  const { page, complaints } = await kubeglass.open({ first: true, before: slowDown }, hash);
  return { page, complaints, lesson: page.getByRole('region', { name: 'Lesson' }) };
}

test.each([1, 2, 3])(
  "the first lesson's Run button runs its command when it first opens the terminal (%i)",
  async () => {
    const { complaints, lesson } = await open('#lesson=the-house');
    await lesson.getByRole('button', { name: 'Next' }).click();
    await lesson.getByRole('radio', { name: /Software on a worker node/ }).click();
    await lesson.getByRole('button', { name: 'Check' }).click();
    await lesson.getByRole('button', { name: /^Run/ }).click();
    await lesson.getByRole('heading', { name: /receives the request/ }).waitFor();
    expect(complaints).toEqual([]);
  },
);

test('a line that is entered while a lesson rewinds runs when the rewind has ended', async () => {
  const { page, complaints, lesson } = await open(`#md=${packText(RUN_LESSON)}`);
  await lesson.getByRole('button', { name: /^Run/ }).click();
  await lesson.getByText('Keep it').waitFor();
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const terminal = page.getByRole('textbox', { name: 'Terminal' });
  await terminal.pressSequentially('kubectl delete ns first --wait=false\n');
  const rewind = lesson.getByRole('button', { name: 'Rewind to the start of this step' });
  await rewind.waitFor();
  await terminal.pressSequentially('kubectl label ns first kept=yes');
  // In one task, so that the replay can't end first on a fast machine.
  await rewind.evaluate(async (button: HTMLElement) => {
    button.click();
    for (let turn = 0; turn < 20; turn++) await Promise.resolve();
    document.querySelector('.xterm textarea')!.dispatchEvent(new KeyboardEvent('keydown', { keyCode: 13 }));
  });
  await lesson.getByText('Well done').waitFor();
  expect(complaints).toEqual([]);
});
