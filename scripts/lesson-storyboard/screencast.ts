import type { Browser, Page } from 'playwright-core';

/** A picture that the browser painted. It stays on screen until the next one. */
export interface Shot {
  /** Unix time. */
  readonly atMs: number;
  /** Encoded as base64. */
  readonly jpeg: string;
}

export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Records what the page paints, without pausing it as a screenshot would. Returns the function that stops it. */
export async function startScreencast(page: Page): Promise<() => Promise<Shot[]>> {
  const session = await page.context().newCDPSession(page);
  const shots: Shot[] = [];
  session.on('Page.screencastFrame', ({ data, metadata: { timestamp }, sessionId }) => {
    shots.push({ atMs: timestamp === undefined ? Date.now() : timestamp * 1_000, jpeg: data });
    // The last frame can arrive after the page has closed.
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });
  // JPEG takes much less CPU from the page than PNG.
  await session.send('Page.startScreencast', { format: 'jpeg', quality: 90 });
  return async () => {
    await session.send('Page.stopScreencast');
    return shots.toSorted((one, other) => one.atMs - other.atMs);
  };
}

export const INTERVAL_MS = 200;

/** The shot on screen at each multiple of `INTERVAL_MS` after `startAtMs`, within a range that includes its ends. */
export function sample(
  shots: readonly Shot[],
  startAtMs: number,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): { readonly afterMs: number; readonly shot: Shot }[] {
  const [first, last] = [Math.ceil(fromMs / INTERVAL_MS), Math.floor(toMs / INTERVAL_MS)];
  return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * INTERVAL_MS).flatMap((afterMs) => {
    const shot = shots.findLast(({ atMs }) => atMs <= startAtMs + afterMs);
    return shot ? [{ afterMs, shot }] : [];
  });
}

/** Returns the same area of each shot, as a PNG. */
export async function crop(browser: Browser, shots: readonly Shot[], area: Area): Promise<Buffer[]> {
  const page = await browser.newPage();
  const pngs: Buffer[] = [];
  for (const { jpeg } of shots) pngs.push(Buffer.from(await page.evaluate(cropInPage, { jpeg, ...area }), 'base64'));
  await page.close();
  return pngs;
}

async function cropInPage({ jpeg, x, y, width, height }: Area & Pick<Shot, 'jpeg'>): Promise<string> {
  const image = Object.assign(new Image(), { src: `data:image/jpeg;base64,${jpeg}` });
  await image.decode();
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  canvas.getContext('2d')!.drawImage(image, -Math.round(x), -Math.round(y));
  return canvas.toDataURL().split(',')[1]!;
}
