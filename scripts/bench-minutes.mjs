// What a newcomer waits for: the shop, also on a slow machine; a lesson; a story; the past.
import { advance, framesOf } from './bench-page.mjs';

const ROUNDS = 5;
/** How long somebody reads before reaching for something, and how long the pointer is there before the click. */
const READING_MS = 3_000;
const AIMING_MS = 300;

/** Runs in the page: when the first element that fits has been painted, on the page's clock. */
function shownAt(selector) {
  return new Promise((resolve) => {
    const look = () =>
      globalThis.document.querySelector(selector)
        ? setTimeout(() => resolve(performance.now()))
        : requestAnimationFrame(look);
    requestAnimationFrame(look);
  });
}

/** Runs in the page: when the virtual clock next advances, on the page's clock. */
function movesAt() {
  let firstMs;
  return new Promise((resolve) =>
    globalThis.kubeglass.when(({ nowMs }) => nowMs > (firstMs ??= nowMs) && (resolve(performance.now()), true)),
  );
}

const command = (page, what) => page.evaluate((given) => void globalThis.kubeglass.command(given), what);

/** A first visit with an empty cache; `then` gets the page and the ms from its address to the shop. `slower`: by what factor. */
async function visit(browser, address, slower, then) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  try {
    const page = await context.newPage();
    await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: slower });
    await page.addInitScript(`globalThis.liveAt = (${shownAt})('#root .pod')`);
    await page.goto(address);
    await page.evaluate(() => globalThis.liveAt);
    // The picture is in the HTML, so it's the first thing painted.
    const paintedAt = () => performance.getEntriesByName('first-contentful-paint')[0].startTime;
    return await then(page, await page.evaluate(paintedAt));
  } finally {
    await context.close();
  }
}

export async function measureOpening(browser, address) {
  const median = async (slower) => {
    const times = [];
    while (times.length < ROUNDS)
      times.push(await visit(browser, address, slower, async (page, ms) => [ms, await page.evaluate(movesAt)]));
    return [0, 1].map((column) => times.map((row) => row[column]).sort((a, b) => a - b)[ROUNDS >> 1]);
  };
  const [shopMs, movingMs] = await median(1);
  const [throttledMs, throttledMovingMs] = await median(4);
  return { shopMs, movingMs, throttledMs, throttledMovingMs };
}

/** From a click to what it brings. */
async function untilShown(page, button, selector) {
  await page.waitForTimeout(READING_MS);
  await button.hover();
  await page.waitForTimeout(AIMING_MS);
  const clickedMs = await button.evaluate((element) => (setTimeout(() => element.click()), performance.now()));
  return (await page.evaluate(shownAt, selector)) - clickedMs;
}

export async function measureMinutes(browser, address) {
  const births = await visit(browser, address, 4, async (page) => {
    await page.waitForTimeout(2 * READING_MS);
    return framesOf(page, 10, () => command(page, { type: 'kubectl', line: 'scale deployment shop --replicas=6' }));
  });
  const lessonMs = await visit(browser, address, 1, async (page) => {
    await page.getByRole('tab', { name: 'Learn' }).click();
    return untilShown(
      page,
      page.getByRole('button', { name: /^ReplicaSets and self-healing/ }),
      '.guide__step [data-focus]',
    );
  });
  const later = await visit(browser, address, 1, async (page) => {
    await advance(page, 3_600_000);
    await page
      .getByRole('button', { name: /^shop-/ })
      .first()
      .click();
    const storyMs = await untilShown(page, page.getByRole('button', { name: 'Tell its story' }), '.guide__count');
    await page.keyboard.press('Escape');
    await command(page, { type: 'seek', virtualTimeMs: 5_000 });
    const past = await framesOf(page, 10, () => page.getByRole('button', { name: 'Play', exact: true }).click());
    return { storyMs, pastP95: past.intervalP95 };
  });
  return { birthP50: births.intervalP50, birthP95: births.intervalP95, lessonMs, ...later };
}
