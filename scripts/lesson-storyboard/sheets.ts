import { join } from 'node:path';
import type { Browser } from 'playwright-core';

export interface Frame {
  readonly file: string;
  readonly label: string;
  readonly png: Buffer;
}

interface Sheets {
  readonly title: string;
  readonly frames: readonly Frame[];
  readonly folder: string;
  /** Whether to fit more and smaller frames on a sheet, as for a filmstrip. */
  readonly isDense: boolean;
}

const WIDTH_PX = 1900;
const MAX_HEIGHT_PX = 1700;
/** Small text is still readable at this scale. */
const MIN_SCALE = 0.65;
/** At this scale, names and labels are still readable. */
const MIN_DENSE_SCALE = 0.49;
const MAX_COLUMNS = 5;

const STYLE = `
  body { margin: 12px; background: #23272e; color: #fff; font: 18px sans-serif; }
  main { display: grid; gap: 12px; margin-top: 12px; align-items: end; }
  figure { margin: 0; }
  img { display: block; max-width: 100%; margin-top: 4px; }
  small { color: #b6bdc9; white-space: nowrap; }`;

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

const figureOf = ({ file, label, png }: Frame): string =>
  `<figure>${escaped(label)} <small>${file}</small><img src="data:image/png;base64,${png.toString('base64')}"></figure>`;

function gridOf({ png }: Frame, isDense: boolean): { readonly columns: number; readonly perSheet: number } {
  // A PNG's header has the image's size at these offsets.
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)];
  const minScale = isDense ? MIN_DENSE_SCALE : MIN_SCALE;
  const columns = Math.min(MAX_COLUMNS, Math.max(1, Math.floor(WIDTH_PX / (width * minScale))));
  const scale = Math.min(1, WIDTH_PX / columns / width);
  return { columns, perSheet: columns * Math.max(1, Math.floor(MAX_HEIGHT_PX / (height * scale))) };
}

/** Writes the frames as contact sheets, in reading order. Returns the sheets' paths. */
export async function writeSheets(browser: Browser, { title, frames, folder, isDense }: Sheets): Promise<string[]> {
  if (!frames[0]) return [];
  const { columns, perSheet } = gridOf(frames[0], isDense);
  const length = Math.ceil(frames.length / perSheet);
  const paths = Array.from({ length }, (_, index) => join(folder, `sheet-${index + 1}.png`));
  const page = await browser.newPage({ viewport: { width: WIDTH_PX, height: 100 } });
  for (const [index, path] of paths.entries()) {
    const figures = frames.slice(index * perSheet, (index + 1) * perSheet).map(figureOf);
    await page.setContent(`<!doctype html><style>${STYLE}</style><b>${escaped(title)}, sheet ${index + 1} of ${length}</b>
      <main style="grid-template-columns: repeat(${columns}, minmax(0, 1fr))">${figures.join('')}</main>`);
    await page.screenshot({ path, fullPage: true });
  }
  await page.close();
  return paths;
}
