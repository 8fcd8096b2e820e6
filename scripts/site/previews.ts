import type { Browser, Page } from 'playwright-core';
import { pathOf } from '../lesson-pages/addresses.ts';
import type { CourseLesson } from '../lesson-pages/course.ts';
import { coverOf, type Previews, type Recording } from '../lesson-pages/recording.ts';

/** The size that link previews expect, in pixels. */
const SIZE = { width: 1200, height: 630 };
const MARGIN = 20;

/** Runs in the page. Replaces its content with a still that is centered, and as large as fits inside the margin. */
async function showAlone({ svg, margin }: { svg: string; margin: number }): Promise<void> {
  document.body.innerHTML = `<div class="still">${svg}</div>`;
  const picture = document.querySelector('svg')!;
  const { width, height } = picture.viewBox.baseVal;
  const scale = Math.min((innerWidth - 2 * margin) / width, (innerHeight - 2 * margin) / height);
  picture.style.width = `${width * scale}px`;
  picture.parentElement!.style.cssText = 'display: flex; height: 100vh; padding: 0';
  await document.fonts.ready;
}

/** The still is shown in its article's page, which has the fonts, the theme and the language. */
async function takePreview(page: Page, url: string, svg: string): Promise<Uint8Array> {
  await page.goto(url);
  await page.evaluate(showAlone, { svg, margin: MARGIN });
  return page.screenshot();
}

/** Takes a screenshot of each recorded cover, in the light theme. The built site must be served at `address`. */
export async function takePreviews(
  browser: Browser,
  address: string,
  course: readonly CourseLesson[],
  recordings: ReadonlyMap<string, Recording>,
): Promise<Previews> {
  await using page = await browser.newPage({ viewport: SIZE, colorScheme: 'light' });
  const previews = new Map<string, Uint8Array>();
  for (const { lesson, article, texts } of course)
    for (const { language } of texts) {
      const path = pathOf(language, lesson.id);
      const cover = coverOf(article, recordings.get(lesson.id), language);
      if (cover) previews.set(path, await takePreview(page, address + path, cover.svg));
    }
  return previews;
}
