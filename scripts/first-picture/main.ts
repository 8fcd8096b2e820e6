// Runs the built page and its simulation, and writes what they first show into the built index.html, whose path is the
// argument. See "Startup" in docs/MODULES.md.
import 'fake-indexeddb/auto';
import { readFileSync, writeFileSync } from 'node:fs';
import { setImmediate as nextTask, setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { shell as en } from '../../src/app/i18n/en/shell.ts';
import { shell as ko } from '../../src/app/i18n/ko/shell.ts';
import type { Size } from '../../src/app/kit/look/geometry.ts';
import { styleNonce } from '../../src/app/ui/style-nonce.ts';
import type { Axis, Sample } from './fluid.ts';
import { Markup } from './markup.ts';
import { screens, type Range, type Screen } from './screens.ts';
import { snapshot, stylesOf, type Part } from './snapshot.ts';
import { pictureStyles, shopViewport, stageFor } from './styles.ts';
import { installWindow, resize } from './window.ts';

const TIMEOUT_MS = 120_000;
/** Some parts of the page redraw at most this often. */
const THROTTLE_MS = 500;
/** React needs a few tasks for a render and its effects. */
const QUIET_TASKS = 10;

let changes = 0;

async function waitFor(selector: string): Promise<void> {
  const endMs = performance.now() + TIMEOUT_MS;
  while (!document.querySelector(selector)) {
    if (performance.now() > endMs) throw new Error(`the page never showed ${selector}: ${document.body.textContent}`);
    await sleep(20);
  }
  await sleep(THROTTLE_MS);
}

async function draw({ window, stage }: Pick<Screen, 'window' | 'stage'>): Promise<Part> {
  resize(window, stage);
  for (let quiet = 0; quiet < QUIET_TASKS;) {
    const before = changes;
    await nextTask();
    quiet = changes === before ? quiet + 1 : 0;
  }
  if (!document.querySelector('.pod')) throw new Error(`the page shows no pods: ${document.body.textContent}`);
  return snapshot(document.querySelector('.shell')!);
}

/** Whether pods change to another size between two samples, instead of growing with the stage. */
function hasStep(from: Sample, to: Sample): boolean {
  const key = [...from.styles.keys()].find((one) => one.includes('pod__place'))!;
  const growth = (side: string): number =>
    parseFloat(to.styles.get(key)![side]!) - parseFloat(from.styles.get(key)![side]!);
  return growth('height') !== 0 || growth('width') < 0 || growth('width') > (to.size - from.size) / 2;
}

async function sample(screen: Screen, side: keyof Size, [first, last, distance]: Range): Promise<Axis> {
  const usual = shopViewport(screen.stage).size;
  const margins = screen.stage[side] - usual[side];
  const take = async (size: number): Promise<Sample> => ({
    size,
    styles: stylesOf(await draw({ ...screen, stage: stageFor({ ...usual, [side]: size }, screen) })),
  });
  const between = async (from: Sample, to: Sample): Promise<Sample[]> => {
    if (to.size - from.size < 2 || !hasStep(from, to)) return [];
    const middle = await take((from.size + to.size) >> 1);
    return [...(await between(from, middle)), middle, ...(await between(middle, to))];
  };
  const samples = [await take(first - margins)];
  for (let length = first + distance; length <= last; length += distance) {
    const next = await take(length - margins);
    samples.push(...(await between(samples.at(-1)!, next)), next);
  }
  return { variable: `--fit-${side[0]}`, samples };
}

async function drawScreens(markup: Markup): Promise<string> {
  const drawn: [Screen, Part, Axis[]][] = [];
  for (const screen of screens) {
    const english = await draw(screen);
    drawn.push([
      screen,
      english,
      [await sample(screen, 'width', screen.widths), await sample(screen, 'height', screen.heights)],
    ]);
  }
  await draw(screens[0]!);
  document.querySelector<HTMLElement>('.top-bar__language')!.click();
  await waitFor(`[aria-label="${ko.language}"]`);
  let html = '';
  for (const [screen, english, axes] of drawn)
    html += `<div data-screen="${screen.name}" aria-hidden="true">${markup.write(english, await draw(screen), axes)}</div><i id="after-${screen.name}"></i>`;
  return html;
}

const path = process.argv[2]!;
const page = readFileSync(path, 'utf8');
// The page catches its own errors, and would be drawn without the part that failed.
console.error = (...parts: unknown[]) => {
  console.warn(...parts);
  process.exit(1);
};
installWindow();
resize(screens[0]!.window, screens[0]!.stage);
new MutationObserver(() => changes++).observe(document, {
  subtree: true,
  childList: true,
  attributes: true,
  characterData: true,
});
await import(new URL(/<script type="module"[^>]* src="([^"]+)"/.exec(page)![1]!, pathToFileURL(path)).href);
await waitFor('.pull-hint');

const markup = new Markup();
const status = `<div class="card card--floating progress" role="status">${markup.write(en.starting, ko.starting, [])}</div>`;
const picture = `<div id="first-picture">${await drawScreens(markup)}${status}</div>`;
const style = `<style nonce="${styleNonce}">${pictureStyles()}${markup.css}</style>`;
// Otherwise, the browser lays out and paints half a picture while it's still parsing the rest.
const links = screens.map(
  ({ name, media }) => `<link rel="expect" href="#after-${name}" blocking="render" media="${media}">`,
);
writeFileSync(
  path,
  page.replace('</head>', (end) => links.join('') + style + end).replace('<noscript>', (next) => picture + next),
);
// The page's timers never end.
process.exit(0);
