// What the page costs while the simulation behind it is real: the first load, a rolling update, and a world of 5,000 nodes.
import { existsSync, readFileSync } from 'node:fs';
import { linkTo, topologyOf } from './session-link.mjs';

const SETTLED_US = 30_000_000;
const fresh = (topology) => linkTo({ seed: 'bench', topology, commands: [], playheadUs: SETTLED_US });

const deployment = (name, replicas, image) =>
  JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas,
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image }] } },
    },
  });

/** Runs `during` for `seconds` and answers what frames took meanwhile, in ms. `cpuMs`: processor time of the main thread per frame, which other work on the machine changes least. */
export async function framesOf(page, seconds, during = async () => {}) {
  const debug = await page.context().newCDPSession(page);
  await debug.send('Performance.enable', { timeDomain: 'threadTicks' });
  const taskSeconds = async () =>
    (await debug.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value;
  await page.evaluate(() => void globalThis.kubeglass.frameStats());
  const before = await taskSeconds();
  await during();
  await page.waitForTimeout(seconds * 1_000);
  const { frames, work, interval } = await page.evaluate(() => globalThis.kubeglass.frameStats());
  const busyMs = ((await taskSeconds()) - before) * 1_000;
  return {
    frames,
    workP50: work.p50,
    workP95: work.p95,
    intervalP50: interval.p50,
    intervalP95: interval.p95,
    cpuMs: busyMs / frames,
  };
}

/** The process in which page and worker live, the busiest if there are several: its processor time, and on Linux the memory that is its own. */
async function tab(browser) {
  const debug = await browser.newBrowserCDPSession();
  const { processInfo } = await debug.send('SystemInfo.getProcessInfo');
  await debug.detach();
  const { id, cpuTime } = processInfo
    .filter(({ type }) => type === 'renderer')
    .toSorted((a, b) => b.cpuTime - a.cpuTime)[0];
  const memory = `/proc/${id}/smaps_rollup`;
  const kilobytes = existsSync(memory) ? Number(/^Pss:\s+(\d+)/m.exec(readFileSync(memory, 'utf8'))[1]) : NaN;
  return { cpuSeconds: cpuTime, megabytes: kilobytes / 1_024 };
}

/**
 * When a world with so many pods was on the screen, on the clock of this process. `when` itself resolves later,
 * because it also computes the state's hash.
 */
async function painted(page, leastPods) {
  const atMs = await page.evaluate(
    (least) =>
      new Promise((resolve, reject) => {
        const paint = () =>
          requestAnimationFrame(() => setTimeout(() => resolve(performance.timeOrigin + performance.now())));
        const isThere = ({ ready, pods }) => ready && pods >= least;
        globalThis.kubeglass.when((state) => isThere(state) && (paint(), true), { timeoutMs: 600_000 }).catch(reject);
      }),
    leastPods,
  );
  return atMs - performance.timeOrigin;
}

const apply = (page, manifest) =>
  page.evaluate((text) => void globalThis.kubeglass.command({ type: 'apply', manifest: text }), manifest);
export const advance = (page, toMs) =>
  page.evaluate(async (ms) => {
    await globalThis.kubeglass.command({ type: 'advance', toUs: ms * 1_000 });
    await globalThis.kubeglass.when((state) => state.nowMs >= ms, { timeoutMs: 300_000 });
  }, toMs);
const run = (page, speed) =>
  page.evaluate(async (factor) => {
    await globalThis.kubeglass.command({ type: 'speed', speed: factor });
    await globalThis.kubeglass.command({ type: 'play' });
  }, speed);

/** From the address to a world that can be touched, and the longest task of the main thread in the ten seconds after it. */
export async function measureLoad(browser, address) {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  const startedAt = performance.now();
  await page.goto(address);
  const interactiveMs = (await painted(page, 0)) - startedAt;
  await page.evaluate(() => {
    globalThis.longestTaskMs = 0;
    const note = ({ duration }) => (globalThis.longestTaskMs = Math.max(globalThis.longestTaskMs, duration));
    new PerformanceObserver((list) => list.getEntries().forEach(note)).observe({ entryTypes: ['longtask'] });
  });
  await apply(page, deployment('web', 3, 'nginx:1.14.2'));
  await page.waitForTimeout(10_000);
  return { interactiveMs, longestTaskMs: await page.evaluate(() => globalThis.longestTaskMs) };
}

/** A rolling update of all pods at 1×, fifteen seconds of it. */
export async function measureUpdate(browser, address, { nodes, pods, view }) {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  await page.goto(address + fresh(topologyOf(nodes, { cpu: '8', memory: '32Gi' })));
  await page.evaluate(
    (count) => globalThis.kubeglass.when((state) => state.ready && state.nodes === count, { timeoutMs: 60_000 }),
    nodes + 1,
  );
  await apply(page, deployment('web', pods, 'nginx:1.14.2'));
  await advance(page, 180_000);
  if (view) {
    await page.getByRole('tablist', { name: 'View' }).getByRole('tab', { name: view }).click();
    await page.getByRole('figure', { name: `${view} view` }).waitFor();
  }
  // Once in a browser's life the page is put away for times without a network, which takes a core for some seconds.
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  return framesOf(page, 15, async () => {
    await apply(page, deployment('web', pods, 'nginx:1.16.1'));
    await run(page, 1);
  });
}

/** 5,000 nodes and 150,000 pods that run already: loading, a rolling update of 1,000 of them, a node without power, memory of page and worker. */
export async function measureWorld(browser, address) {
  const running = Array.from({ length: 150 }, (_, i) => ({ name: `app-${i}`, replicas: 1_000, image: 'nginx:1.14.2' }));
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  const startedAt = performance.now();
  await page.goto(address + fresh(topologyOf(5_000, { cpu: '32', memory: '128Gi' }, { hollow: true, running })));
  const loadSeconds = ((await painted(page, 150_000)) - startedAt) / 1_000;
  const loaded = await tab(browser);
  const rollingFrames = await framesOf(page, 15, async () => {
    await apply(page, deployment('app-0', 1_000, 'nginx:1.16.1'));
    await run(page, 1);
  });
  const { megabytes } = await tab(browser);
  return { loadSeconds, loadCpuSeconds: loaded.cpuSeconds, ...rollingFrames, megabytes };
}

/** Fifteen seconds of the first visit's shop at 1×, with the Load slider at its end. */
export async function measureOverload(browser, address) {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  await page.goto(address);
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await run(page, 1);
  await page.getByRole('slider', { name: 'Load' }).press('End');
  const clocks = () => page.evaluate(async () => [(await globalThis.kubeglass.state()).nowMs, performance.now()]);
  await page.waitForTimeout(3_000);
  const before = await clocks();
  const frames = await framesOf(page, 15);
  const after = await clocks();
  return { ...frames, speed: (after[0] - before[0]) / (after[1] - before[1]) };
}
