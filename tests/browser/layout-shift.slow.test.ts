import { afterAll, beforeAll, expect, test } from 'vitest';
import { desktop, Kubeglass } from './page.ts';
import { advanceTo, command, isReady, shifts, state } from './steps.ts';

let site: Kubeglass;
beforeAll(async () => {
  site = await Kubeglass.launch();
});
afterAll(() => site.close());

test('nothing jumps while pods are created, replaced and deleted, or when their node fails', async () => {
  const { page, complaints } = await site.open({ size: desktop });
  await isReady(page);
  await command(page, { type: 'speed', speed: 10 });
  await command(page, { type: 'kubectl', line: 'create deployment web --image=nginx:1.14.2 --replicas=6' });
  await command(page, { type: 'kubectl', line: 'rollout status deployment/web' });
  await command(page, { type: 'kubectl', line: 'set image deployment/web nginx=nginx:1.16.1' });
  await command(page, { type: 'kubectl', line: 'rollout status deployment/web' });
  await command(page, { type: 'kubectl', line: 'scale deployment/web --replicas=2' });
  await command(page, { type: 'fault', fault: 'power-off', target: 'node-1' });
  await advanceTo(page, (await state(page)).nowMs + 35_000);
  await command(page, { type: 'play' });
  await page
    .getByRole('group', { name: 'node-1', exact: true })
    .getByRole('group', { name: 'Kubernetes believes' })
    .getByText('NotReady')
    .waitFor({ timeout: 60_000 });
  const moved = await shifts(page);
  // The pods of a failed node move once, to make room for its status. A jump of the stage would score 0.02 or more.
  expect(
    moved.reduce((sum, shift) => sum + parseFloat(shift), 0),
    moved.join('\n'),
  ).toBeLessThan(0.015);
  expect(complaints).toEqual([]);
}, 180_000);

test('pods glide instead of jumping when their number changes their size', async () => {
  const { page } = await site.open({ size: desktop });
  await isReady(page);
  await command(page, { type: 'speed', speed: 10 });
  await command(page, { type: 'kubectl', line: 'create deployment web --image=nginx:1.14.2 --replicas=6' });
  for (const replicas of [6, 80, 8]) {
    await command(page, { type: 'kubectl', line: `scale deployment/web --replicas=${replicas}` });
    await command(page, { type: 'kubectl', line: 'rollout status deployment/web' });
  }
  const total = (await shifts(page)).reduce((sum, shift) => sum + parseFloat(shift), 0);
  // Each jump would score 0.02. The end of a glide is sometimes counted as a jump, and scores a quarter of that.
  expect(total).toBeLessThan(0.015);
}, 180_000);
