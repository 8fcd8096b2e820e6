import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { nginxDeployment } from '../harness/manifests.ts';
import { Kubeglass } from './page.ts';
import { advanceTo, applyManifest, command, isReady } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

/** Opens the page after `change` has altered the browser's APIs. */
async function openIn(change: () => void): Promise<{ page: Page; complaints: readonly string[] }> {
  const visit = await kubeglass.open({ reducedMotion: true, before: (page) => page.addInitScript(change) });
  await isReady(visit.page);
  return visit;
}

test('with storage blocked, everything works except saving', async () => {
  const { page, complaints } = await openIn(() => {
    const forbidden = {
      get: (): never => {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      },
    };
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches'])
      Object.defineProperty(window, name, forbidden);
  });
  await command(page, { type: 'speed', speed: 10 });
  await applyManifest(page);
  await page.getByText('deployment.apps/nginx-deployment created').waitFor();
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await page.getByRole('textbox', { name: 'Terminal' }).focus();
  await page.keyboard.type('echo a');
  // As from an emoji picker, and then from a Korean input method.
  await page.keyboard.insertText('😀');
  const input = await page.context().newCDPSession(page);
  for (const text of ['ㅎ', '하', '한'])
    await input.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
  await input.send('Input.insertText', { text: '한' });
  await page.locator('.xterm-rows').getByText('한').waitFor();
  await page.keyboard.type('b | tr ab AB\n');
  await expect.poll(() => page.locator('.xterm-rows').innerText()).toContain('A😀한B');
  await command(page, { type: 'pause' });

  // The warning that the session isn't saved can be closed while a dialog is open.
  await page.getByRole('button', { name: 'Share', exact: true }).first().click();
  const dialog = page.getByRole('dialog', { name: 'Share this session' });
  await dialog.getByRole('alert').getByRole('button', { name: 'Close' }).click();
  await page.getByRole('alert').waitFor({ state: 'detached' });
  await dialog.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Theme' }).click();
  await page.getByRole('button', { name: 'Present', exact: true }).first().click();
  const [notes] = await Promise.all([page.waitForEvent('popup'), page.getByRole('button', { name: /notes/i }).click()]);
  await notes.getByRole('heading').first().waitFor({ state: 'attached' });
  expect(complaints).toEqual([]);
});

test('a page that is hidden while it waits for a frame keeps running, and catches up when it is shown', async () => {
  const { page } = await openIn(() => {
    // Playwright's pages are never hidden, so this reports the page as hidden and withholds its frames.
    let hidden = false;
    let kept: FrameRequestCallback[] = [];
    const draw = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => (hidden ? kept.push(callback) : draw(callback));
    Object.defineProperty(document, 'hidden', { get: () => hidden && document.documentElement.dataset['told'] });
    Object.assign(window, {
      stopDrawing: () => (hidden = true),
      hide: () => {
        document.documentElement.dataset['told'] = 'yes';
        document.dispatchEvent(new Event('visibilitychange'));
      },
      show: () => {
        hidden = false;
        document.dispatchEvent(new Event('visibilitychange'));
        const waiting = kept;
        kept = [];
        for (const callback of waiting) draw(callback);
      },
    });
  });
  const call = (name: 'stopDrawing' | 'hide' | 'show'): Promise<void> =>
    page.evaluate((what) => (window as unknown as Record<string, () => void>)[what]!(), name);
  await command(page, { type: 'speed', speed: 10 });
  await command(page, { type: 'play' });
  await call('stopDrawing');
  await page.waitForTimeout(1_000);
  await call('hide');
  await command(page, { type: 'apply', manifest: nginxDeployment() });
  await advanceTo(page, 90_000);
  await call('show');
  await expect.poll(() => page.getByRole('button', { name: /^nginx-deployment-/ }).count()).toBe(3);
});

test('copying works in an insecure context, such as a class on plain HTTP', async () => {
  const kubeglass = await Kubeglass.launch({ host: 'class.test' });
  try {
    const { page, complaints } = await kubeglass.open({ reducedMotion: true });
    await isReady(page);
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    await page.getByRole('button', { name: 'Share', exact: true }).first().click();
    const dialog = page.getByRole('dialog', { name: 'Share this session' });
    await dialog.getByRole('button', { name: 'Copy the link' }).click();
    const link = await dialog.getByRole('textbox', { name: 'Share' }).inputValue();
    await dialog.getByRole('button', { name: 'Copied' }).waitFor();
    await dialog.getByRole('button', { name: 'Close' }).last().click();
    await page.getByRole('tab', { name: 'Manifest' }).click();
    await page.getByRole('textbox', { name: 'Manifest' }).click();
    await page.keyboard.press('Control+A');
    await page.keyboard.press('Control+V');
    await expect.poll(() => page.getByRole('textbox', { name: 'Manifest' }).textContent()).toBe(link);
    expect(complaints).toEqual([]);
  } finally {
    await kubeglass.close();
  }
});
