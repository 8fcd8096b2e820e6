import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from './accessibility.ts';
import { Kubeglass } from './page.ts';
import { command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

test('forward a port in a second tab, open it in the browser, and keep the tab across reload and undo', async () => {
  const { page, complaints } = await kubeglass.open({ reducedMotion: true });
  const tab = (name: string) => page.getByRole('tab', { name });
  const enter = async (line: string): Promise<void> => {
    await page.locator('.shells__content:not([hidden]) .xterm.focus .xterm-rows', { hasText: '~ $' }).waitFor();
    await page.keyboard.type(`${line}\n`);
  };
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  await page.keyboard.press('Backquote');
  await enter('k run w --image=nginx; k wait --for=condition=Ready pod/w --timeout=5m');
  await page.locator('.xterm-rows', { hasText: 'condition met' }).waitFor();
  await enter('k proxy');
  await page.getByText('This command keeps running.').waitFor();
  await page.keyboard.press('Control+c');
  await page.keyboard.press('Alt+t');
  await enter('k port-forward w 8080:80');
  await page.locator('.xterm-rows', { hasText: 'Forwarding from' }).waitFor();
  expect([await tab('Terminal').count(), await page.getByRole('textbox', { name: 'Terminal' }).count()]).toEqual([
    1, 1,
  ]);
  await page.keyboard.press('Alt+PageUp');
  await enter('open localhost:8080');
  const heading = page.frameLocator('iframe[sandbox=""]').getByRole('heading', { name: 'Welcome to nginx!' });
  await heading.waitFor();

  await page.reload();
  await isReady(page);
  await page.locator('[role="tab"][title="Running: k port-forward w 8080:80"]').press('Delete');
  await tab('Shell 2').waitFor({ state: 'detached' });
  await tab('Browser').click();
  await page.getByRole('button', { name: 'Reload' }).click();
  await page.getByRole('alert').getByText('Connection refused').waitFor();
  expect(await findings(page)).toEqual([]);

  await tab('Browser').press('Control+z');
  await heading.waitFor();
  await tab('Browser').press('Control+z');
  await tab('Shell 2').waitFor();
  expect(complaints).toEqual([]);
});
