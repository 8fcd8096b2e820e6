import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findings } from '../../../../../tests/browser/accessibility.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { advanceTo, command, isReady, state } from '../../../../../tests/browser/steps.ts';

declare const kubeglass: { command(command: object): Promise<unknown> };

let app: Kubeglass;
beforeAll(async () => {
  app = await Kubeglass.launch();
});
afterAll(() => app.close());

async function download(button: Locator): Promise<Buffer> {
  const [file] = await Promise.all([button.page().waitForEvent('download', { timeout: 90_000 }), button.click()]);
  return readFileSync(await file.path());
}

/** Decodes a GIF in the browser. `stages` has a checksum of each frame's upper half, which has no caption. */
const decode = (page: Page, gif: Buffer) =>
  page.evaluate(async (base64) => {
    const data = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
    const decoder = new ImageDecoder({ data, type: 'image/gif' });
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    const { frameCount, repetitionCount } = decoder.tracks.selectedTrack!;
    const stages: number[] = [];
    for (let frameIndex = 0; frameIndex < frameCount; frameIndex++) {
      const { image } = await decoder.decode({ frameIndex });
      const pixels = new Uint32Array(image.allocationSize() / 4);
      await image.copyTo(pixels);
      stages.push(pixels.subarray(0, pixels.length / 2).reduce((sum, pixel) => (sum * 31 + pixel) | 0, 0));
      image.close();
    }
    return { loops: repetitionCount === Infinity, stages };
  }, gif.toString('base64'));

test('the stage is shared as a link, a PNG, a plain SVG and a looping GIF, and canceling restores the clock', async () => {
  const { page, complaints } = await app.open({ reducedMotion: true }, '#start=shop');
  await isReady(page);
  await command(page, { type: 'pause' });
  await advanceTo(page, (await state(page)).nowMs + 2_000);
  await page.evaluate(() => void kubeglass.command({ type: 'kubectl', line: 'scale deployment/shop --replicas=4' }));
  await advanceTo(page, (await state(page)).nowMs + 5_000);
  const pods = page.getByRole('region', { name: 'Stage' }).locator('button.pod[aria-label^="shop-"]');
  await expect.poll(() => pods.count()).toBe(4);
  const names = await pods.evaluateAll((all) => all.map((pod) => pod.ariaLabel!.slice(-5)));
  await page.getByRole('button', { name: 'Share', exact: true }).first().click();
  const dialog = page.getByRole('dialog');
  const copy = dialog.getByRole('button', { name: 'Copy the link' });
  const place = await copy.boundingBox();
  await dialog.getByText('QR code').click();
  await dialog.getByRole('img', { name: 'QR code for the link' }).waitFor();
  expect(await findings(page)).toEqual([]);

  await dialog.getByText('Save a picture or a clip').click();
  expect(await copy.boundingBox()).toEqual(place);
  const png = await download(dialog.getByRole('button', { name: 'Image (PNG)' }));
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  // The image has twice the stage's width, and it isn't blank.
  expect([png.readUInt32BE(16) > 1_500, png.length > 50_000]).toEqual([true, true]);

  const svg = (await download(dialog.getByRole('button', { name: /SVG/ }))).toString();
  expect(svg).toMatch(/^<svg[^]*kube-apiserver/);
  const parsed = await page.evaluate((text) => {
    const root = new DOMParser().parseFromString(text, 'image/svg+xml');
    const texts = [...root.querySelectorAll('text')].map((element) => element.textContent);
    return {
      invalid: root.querySelectorAll('parsererror, foreignObject, :not(defs) > style').length,
      text: texts.join(' '),
    };
  }, svg);
  expect(parsed.invalid).toBe(0);
  expect(svg.match(/(?<=@font-face\{font-family:')[^']+(?='[^}]+url\(data:font)/g)).toEqual([
    'Inter',
    'JetBrains Mono',
  ]);
  for (const name of ['node-1', 'node-2', 'node-3', ...names]) expect(parsed.text).toContain(name);
  expect(parsed.text).not.toMatch(/Capacity|Layers/);
  expect(parsed.text).toContain('Cluster view: ');
  expect(svg).toMatch(/<title>Cluster view: .*<desc>[^<]*node-1/);

  const [to, record] = [dialog.getByLabel('To', { exact: true }), dialog.getByRole('button', { name: 'Record' })];
  const end = await to.inputValue();
  await to.fill('99:00:00');
  await record.click();
  await dialog.getByRole('alert').getByText('The simulation has only reached').waitFor();
  expect(await findings(page)).toEqual([]);
  await to.fill(end);
  const { loops, stages } = await decode(page, await download(record));
  expect(loops).toBe(true);
  expect(new Set(stages).size).toBeGreaterThan(3);
  expect(await state(page)).toMatchObject({ paused: true, playheadMs: null });

  await command(page, { type: 'play' });
  await expect.poll(() => state(page)).toMatchObject({ paused: false });
  await record.click();
  await expect.poll(() => state(page)).toMatchObject({ paused: true, playheadMs: expect.any(Number) as number });
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await dialog.getByText('Recording canceled.').waitFor();
  await expect.poll(() => state(page)).toMatchObject({ paused: false, playheadMs: null });
  expect(complaints).toEqual([]);
});

test("a picture that shows a Secret's value waits for the user to agree", async () => {
  const { page, complaints } = await app.open({ reducedMotion: true }, '#start=shop');
  await isReady(page);
  await command(page, { type: 'pause' });
  const run = async (typed: object): Promise<void> => {
    await page.evaluate((sent) => void kubeglass.command(sent), typed);
    await advanceTo(page, (await state(page)).nowMs + 1_000);
  };
  const warning = page.getByRole('dialog').filter({ has: page.getByRole('button', { name: 'Download anyway' }) });
  const dialog = page.getByRole('dialog', { name: /^Share/ });
  let downloads = 0;
  page.on('download', () => downloads++);
  const expectWarning = async (name: string | RegExp): Promise<void> => {
    await dialog.getByRole('button', { name }).click();
    await warning.getByRole('button', { name: 'Cancel' }).click({ timeout: 90_000 });
  };

  // The value is too short to search for, but only the command reveals it, which isn't in the picture.
  await run({ type: 'kubectl', line: 'create secret generic pin --from-literal=pin=4711' });
  await page.getByRole('button', { name: 'Share', exact: true }).first().click();
  await dialog.getByText('Save a picture or a clip').click();
  expect((await download(dialog.getByRole('button', { name: /SVG/ }))).toString()).not.toContain('pin=');

  // Here the stage shows the value, as a Service's name.
  await run({
    type: 'apply',
    manifest: 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {a: made-up}',
  });
  await run({ type: 'kubectl', line: 'create service clusterip made-up --tcp=80' });
  await page.locator('.react-flow').getByText('Service made-up').waitFor();
  await expectWarning('Image (PNG)');
  await expectWarning(/SVG/);
  await expectWarning('Record');
  await dialog.getByText('Recording canceled.').waitFor();
  expect(downloads).toBe(1);

  await dialog.getByRole('button', { name: /SVG/ }).click();
  expect((await download(warning.getByRole('button', { name: 'Download anyway' }))).toString()).toContain('made-up');
  expect(complaints).toEqual([]);
});
