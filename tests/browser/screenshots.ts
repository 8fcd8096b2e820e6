import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pixelmatch from 'pixelmatch';
import type { Locator, Page } from 'playwright-core';
import { PNG } from 'pngjs';

const references = join(import.meta.dirname, 'screenshots');
const artifacts = join(import.meta.dirname, 'artifacts');

/** With `UPDATE_SCREENSHOTS=1`, the references are rewritten before they are compared. */
const updating = process.env['UPDATE_SCREENSHOTS'] === '1';

/** How many pixels of a region may differ from its reference, not counting anti-aliasing. One letter has more. */
export const MAX_DIFFERENT_PIXELS = 10;

/** A PNG of one element, with CSS animations finished. */
export const capture = (region: Locator): Promise<Buffer> =>
  region.screenshot({ animations: 'disabled', caret: 'hide' });

/** The number of pixels in which two PNGs differ, with an image that marks them. Infinity if their sizes differ. */
export function compare(actual: Buffer, expected: Buffer): { pixels: number; diff?: PNG } {
  const [a, b] = [PNG.sync.read(actual), PNG.sync.read(expected)];
  if (a.width !== b.width || a.height !== b.height) return { pixels: Infinity };
  const diff = new PNG({ width: a.width, height: a.height });
  return { pixels: pixelmatch(a.data, b.data, diff.data, a.width, a.height, { threshold: 0.1 }), diff };
}

/** Reads a reference. Throws if there is none. */
export function reference(name: string): Buffer {
  const file = join(references, `${name}.png`);
  if (!existsSync(file)) throw new Error(`There is no reference for ${name}. Create it with UPDATE_SCREENSHOTS=1.`);
  return readFileSync(file);
}

/** Compares an element with its reference. If they differ too much, saves the screenshot and a diff in `artifacts/`. */
export async function differentPixels(region: Locator, name: string): Promise<number> {
  const actual = await capture(region);
  if (updating) save(references, name, actual);
  const { pixels, diff } = compare(actual, reference(name));
  if (pixels > MAX_DIFFERENT_PIXELS) {
    save(artifacts, name, actual);
    if (diff) save(artifacts, `${name}.diff`, PNG.sync.write(diff));
  }
  return pixels;
}

function save(folder: string, name: string, png: Buffer): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${name}.png`), png);
}

/**
 * Whether this browser draws the page's fonts as the one that made the references did. The sample uses only the fonts
 * of the page, so a bug on the stage can't turn a comparison off. Korean comes from the system.
 */
export async function drawsTextLikeReferences(page: Page): Promise<boolean> {
  await page.evaluate(() => {
    const sample = Object.assign(document.createElement('pre'), { id: 'sample' });
    sample.style.cssText = 'position: fixed; inset: 0 auto auto 0; z-index: 999; color: black; background: white';
    for (const family of ['sans', 'mono']) {
      const line = sample.appendChild(document.createElement('p'));
      line.innerHTML = 'kube-apiserver 0123 컨트롤 플레인 <b>Ready</b>';
      line.style.cssText = `width: 360px; font: 14px/20px var(--font-${family})`;
    }
    document.body.append(sample);
  });
  return (await differentPixels(page.locator('#sample'), 'fonts')) <= MAX_DIFFERENT_PIXELS;
}
