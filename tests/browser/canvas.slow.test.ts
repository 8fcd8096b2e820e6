import { afterAll, beforeAll, expect, test } from 'vitest';
import { linkTo, topologyOf } from '../../scripts/session-link.mjs';
import { messageCanvas } from './message-canvas.ts';
import { Kubeglass } from './page.ts';
import { advanceTo, command, isReady, nodesAre } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('with many pods a worker draws the messages, except while the stage is being moved', async () => {
  const session = {
    seed: 'crowd',
    topology: topologyOf(6, { cpu: '8', memory: '32Gi' }),
    commands: [],
    playheadUs: 30_000_000,
  };
  const { page, complaints } = await kubeglass.open({}, linkTo(session));
  await nodesAre(page, 7);
  const by = async () => (await page.evaluate(messageCanvas)).by;
  const ink = async () => (await page.evaluate(messageCanvas)).ink;
  expect(await page.locator('canvas.tokens').count()).toBe(1);

  void command(page, { type: 'kubectl', line: 'kubectl create deployment web --image=nginx --replicas=120' });
  await advanceTo(page, 90_000);
  await expect.poll(by, { timeout: 20_000 }).toBe('worker');
  await command(page, { type: 'play' });
  await expect.poll(ink, { timeout: 20_000 }).toBe(0);
  // At Auto tempo its messages are under way for seconds.
  void command(page, { type: 'kubectl', line: 'kubectl scale deployment web --replicas=130' }).catch(() => undefined);
  const inkOfWorker = () => page.evaluate(messageCanvas).then((seen) => (seen.by === 'worker' ? seen.ink : 0));
  await expect.poll(inkOfWorker, { timeout: 20_000 }).toBeGreaterThan(300);
  await command(page, { type: 'pause' });

  const { x, y } = (await page.getByRole('region', { name: 'Stage' }).boundingBox())!;
  await page.mouse.move(x + 4, y + 4);
  await page.mouse.down();
  const moving: string[] = [];
  for (let step = 1; step <= 10; step++) {
    await page.mouse.move(x + 4 + 3 * step, y + 4);
    moving.push(await by());
  }
  await page.mouse.up();
  expect(moving).toContain('page');
  await expect.poll(by, { timeout: 20_000 }).toBe('worker');
  expect(complaints).toEqual([]);
});

test('wires that carry only heartbeats stay uncolored', async () => {
  const { page } = await kubeglass.open({ reducedMotion: true });
  await isReady(page);
  await advanceTo(page, 100_000);
  await command(page, { type: 'speed', speed: 20 });
  await command(page, { type: 'play' });
  const inked = (): Promise<number> =>
    page.locator('canvas.tokens').evaluate((canvas: HTMLCanvasElement) => {
      const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
      return data.reduce((sum, value, index) => sum + Number(index % 4 === 3 && value > 60), 0);
    });
  await page.waitForTimeout(2_500);
  // A few heartbeats may be in flight.
  for (let look = 0; look < 5; look++) {
    expect(await inked()).toBeLessThan(3_000);
    await page.waitForTimeout(150);
  }
});
