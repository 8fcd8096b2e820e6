// Measures the built page in a browser; prints figures as JSON. Called by tests/bench with the name of a measurement; needs dist. Work per frame
// is what `window.kubeglass.frameStats()` tells, and the main thread's whole task time per frame as the browser itself counts it.
import { chromium } from 'playwright-core';
import { measureDownload } from './bench-download.mjs';
import { measureFleet } from './bench-fleet.mjs';
import { measureMinutes, measureOpening } from './bench-minutes.mjs';
import { measureLoad, measureOverload, measureUpdate, measureWorld } from './bench-page.mjs';
import { findBrowser } from './browser.mjs';
import { ensureBuilt, dist } from './fresh-build.mjs';
import { serveFolder } from '../src/hosts/node/static-server.ts';

const measurements = {
  download: measureDownload,
  lesson: async (browser, address) => ({
    files: (await (await import('./bench-lesson-files.ts')).lessonFiles(browser, address)).length,
  }),
  load: measureLoad,
  opening: measureOpening,
  drag: async (browser, address) => (await import('./bench-first-drag.ts')).measureFirstDrag(browser, address),
  unattended: async (browser, address) => (await import('./bench-unattended.ts')).measureUnattended(browser, address),
  minutes: measureMinutes,
  small: (browser, address) => measureUpdate(browser, address, { nodes: 20, pods: 300, view: process.argv[3] }),
  middle: (browser, address) => measureUpdate(browser, address, { nodes: 60, pods: 2_000 }),
  overload: measureOverload,
  fleet: measureFleet,
  world: measureWorld,
};

const measure = measurements[process.argv[2]];
if (measure === undefined) {
  console.error(`usage: bench-browser.mjs ${Object.keys(measurements).join('|')}`);
  process.exit(2);
}
ensureBuilt();
const server = await serveFolder(dist, { basePath: '/' });
const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args });
try {
  console.log(JSON.stringify(await measure(browser, `http://127.0.0.1:${server.port}/`)));
} finally {
  await browser.close();
  await server.close();
}
