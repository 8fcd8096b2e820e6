// The README's animation, for gallery.mjs: a screen recording of a first visit in which a node is dragged away.
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { PNG } from 'pngjs';
import { runnerImport } from 'vite';
import type * as Gif from '../src/app/export/gif.ts';

interface Frame {
  readonly png: string;
  /** When it's shown in the animation. */
  readonly atMs: number;
}

const FRAME_MS = 50;
const LAST_FRAME_MS = 4_000;
/** The countdowns between the drag and the eviction play this many times as fast as they were recorded. */
const WAIT_SPEED = 8;

/** Runs in the page. A recording has no mouse pointer, so this draws one. */
function showPointer(): void {
  const dot = document.body.appendChild(document.createElement('div'));
  dot.id = 'pointer';
  dot.style.cssText = `position: fixed; z-index: 9999; width: 26px; height: 26px; margin: -13px; pointer-events: none;
    border: 3px solid white; border-radius: 50%; background: #1c2433aa; box-shadow: 0 0 0 1px #1c2433`;
  addEventListener('pointermove', ({ x, y }) => Object.assign(dot.style, { left: `${x}px`, top: `${y}px` }), true);
}

async function dragNodeAway(page: Page): Promise<void> {
  const node = (await page.getByRole('group', { name: 'node-2', exact: true }).boundingBox())!;
  const [x, y] = [node.x + node.width / 2, node.y + 16];
  await page.evaluate(showPointer);
  await page.mouse.move(x, y);
  await page.waitForTimeout(1_200);
  await page.mouse.down();
  for (let down = 0; down <= 220; down += 20) {
    await page.mouse.move(x, y + down);
    await page.waitForTimeout(25);
  }
  await page.mouse.up();
  await page.locator('#pointer').evaluate((dot) => dot.remove());
  await page.mouse.move(0, 0);
}

async function record(page: Page): Promise<Frame[]> {
  const frames: Frame[] = [];
  const screen = await page.context().newCDPSession(page);
  let [speed, atMs] = [1, 0];
  let lastSeconds: number | undefined;
  screen.on('Page.screencastFrame', ({ data, metadata: { timestamp = 0 }, sessionId }) => {
    atMs += ((timestamp - (lastSeconds ?? timestamp)) * 1_000) / speed;
    lastSeconds = timestamp;
    if (atMs - (frames.at(-1)?.atMs ?? -Infinity) >= FRAME_MS) frames.push({ png: data, atMs });
    // The last frames arrive while the page closes.
    screen.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });
  await screen.send('Page.startScreencast', { format: 'png' });
  await dragNodeAway(page);
  await page.waitForTimeout(2_000);
  speed = WAIT_SPEED;
  await page.waitForFunction(() => document.querySelector('[data-traveler^="shop-"]'));
  speed = 1;
  await page
    .getByText(/requests failed/)
    .first()
    .waitFor();
  await page.waitForTimeout(1_500);
  await screen.send('Page.stopScreencast');
  return frames;
}

/** Vite loads the page's own GIF writer, because Node.js can't import its library's names. */
async function openGif(): Promise<Gif.GifWriter> {
  const { module } = await runnerImport<typeof Gif>(join(import.meta.dirname, '../src/app/export/gif.ts'), {
    resolve: { alias: { gifenc: join(import.meta.dirname, '../node_modules/gifenc/dist/gifenc.esm.js') } },
  });
  return new module.GifWriter();
}

/** Returns the GIF. It's recorded in real time, so a busy computer gets fewer frames. */
export async function recordAnimation(browser: Browser, address: string): Promise<Buffer> {
  const viewport = { width: 1_280, height: 720 };
  const context = await browser.newContext({ viewport, locale: 'en-US', serviceWorkers: 'block' });
  const page = await context.newPage();
  page.setDefaultTimeout(240_000);
  await page.goto(address);
  await page.locator('#root .pod').first().waitFor();
  await page.waitForTimeout(2_000);
  const frames = await record(page);
  await context.close();
  const gif = await openGif();
  for (const [index, { png, atMs }] of frames.entries()) {
    const { data, width, height } = PNG.sync.read(Buffer.from(png, 'base64'));
    const untilMs = frames.at(index + 1)?.atMs ?? atMs + LAST_FRAME_MS;
    gif.add({ data: new Uint8ClampedArray(data), width, height, colorSpace: 'srgb' }, untilMs - atMs);
  }
  return Buffer.from(await gif.finish().arrayBuffer());
}
