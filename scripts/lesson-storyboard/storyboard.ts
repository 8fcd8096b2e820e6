import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { readGuide } from './guide.ts';
import { writeSheets, type Frame } from './sheets.ts';

/** Long enough for a view to load and for its transitions to end. */
const SETTLE_MS = 1_200;

/** Collects labeled screenshots of a page in a folder. */
export class Storyboard {
  readonly page: Page;
  readonly frames: Frame[] = [];
  private readonly folder: string;
  readonly log: (line: string) => void;

  /** Deletes the frames and sheets of an earlier run, and keeps any other files. */
  constructor(page: Page, folder: string, log: (line: string) => void) {
    this.page = page;
    this.folder = folder;
    this.log = log;
    mkdirSync(folder, { recursive: true });
    for (const name of readdirSync(folder)) if (/^(frame|sheet)-\d+\.png$/.test(name)) rmSync(join(folder, name));
  }

  /** Adds a frame, labeled with `name` and the guide's heading. */
  async capture(name: string, settleMs = SETTLE_MS): Promise<void> {
    // A pointer that stays where a button was would open a tooltip.
    await this.page.mouse.move(0, 0);
    await this.page.waitForTimeout(settleMs);
    if (settleMs > 0)
      await this.page.locator('.test-run__picture[aria-busy=true]').first().waitFor({ state: 'detached' });
    const label = [name, (await readGuide(this.page)).title].filter(Boolean).join(': ');
    this.log(`${this.add(label, await this.page.screenshot())}  ${label}`);
  }

  /** Adds a picture as a frame. Returns its file's name. */
  add(label: string, png: Buffer): string {
    const file = `frame-${String(this.frames.length + 1).padStart(2, '0')}.png`;
    writeFileSync(join(this.folder, file), png);
    this.frames.push({ file, label, png });
    return file;
  }

  /** Runs `play`, closes the page and writes the sheets. If `play` fails, adds a frame of that moment, and rejects. */
  async record(title: string, play: () => Promise<void>, isDense = false): Promise<void> {
    const { page, frames } = this;
    try {
      await play();
    } catch (error) {
      const place = frames.length > 0 ? `after "${frames.at(-1)!.label}"` : 'at the start';
      await this.capture('STUCK', 0);
      const details = `The guide says: ${(await readGuide(page)).text}\nSee ${join(this.folder, frames.at(-1)!.file)}`;
      throw new Error(`Stuck ${place}. ${(error as Error).message}\n${details}`, { cause: error });
    } finally {
      const sheets = { title, frames, folder: this.folder, isDense };
      await page.close();
      for (const path of await writeSheets(page.context().browser()!, sheets)) this.log(path);
    }
  }
}
