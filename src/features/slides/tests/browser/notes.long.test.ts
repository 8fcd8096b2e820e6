import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { command, isReady, state } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('a second window has the notes: it shows what the stage shows, and drives it', async () => {
  const { page, context, complaints } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'pause' });
  await page.getByRole('button', { name: 'Present', exact: true }).first().click();
  await page.getByRole('region', { name: 'Presenting' }).waitFor();
  const [notes] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('button', { name: 'Notes in a second window' }).click(),
  ]);
  await notes.getByRole('timer', { name: 'Virtual time' }).waitFor();
  // The full screen may end for the new window; the presentation does not.
  await page.getByRole('region', { name: 'Presenting' }).waitFor();
  await notes.getByRole('button', { name: 'Next event' }).click();
  const { virtualTimeMs } = await state(page);
  await notes.getByRole('button', { name: 'Play' }).click();
  await notes.getByRole('button', { name: 'Pause' }).waitFor();
  await expect.poll(async () => (await state(page)).virtualTimeMs).toBeGreaterThan(virtualTimeMs);
  await command(page, { type: 'kubectl', line: 'create namespace told' });
  await notes.getByText(/kubectl create namespace told/).waitFor();
  await notes.getByRole('button', { name: 'QR code for the class' }).click();
  await page.getByRole('region', { name: 'QR code for the link' }).waitFor();
  await notes.getByRole('textbox', { name: 'Your notes' }).fill('Ask first: who restarts it?');
  expect(await findings(notes)).toEqual([]);
  await notes.reload();
  expect(await notes.getByRole('textbox', { name: 'Your notes' }).inputValue()).toBe('Ask first: who restarts it?');
  await notes.getByRole('button', { name: 'QR code for the class', pressed: true }).waitFor();
  expect(complaints).toEqual([]);
});

test('who holds a lesson of the course has its sentence and the next one in the second window', async () => {
  const { page, context } = await kubeglass.open({ first: true, reducedMotion: true }, '#lesson=pod-dies');
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await lesson.getByRole('group', { name: 'Prediction' }).waitFor({ timeout: 90_000 });
  await page.keyboard.press('f');
  const [notes] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('button', { name: 'Notes in a second window' }).click(),
  ]);
  await notes.getByText('What happens if you delete a pod?').waitFor();
  await notes.getByText('Delete the pod').waitFor();
}, 240_000);

test('while presenting, a question to the cluster is answered, and time stands still again by itself', async () => {
  const { page } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'pause' });
  await page.keyboard.press('f');
  await page.getByRole('region', { name: 'Presenting' }).waitFor();
  const answer = await command(page, { type: 'kubectl', line: 'kubectl get nodes -o name' });
  expect(answer?.stdout).toContain('node/node-1');
  await expect.poll(async () => (await state(page)).paused, { timeout: 60_000 }).toBe(true);
}, 240_000);
