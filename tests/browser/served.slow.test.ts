import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { serveFolder } from '../../src/hosts/node/static-server.ts';
import { kubeconfigFor } from '../../src/hosts/node/kubeconfig.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';
import { plugins } from '../harness/server-plugins.ts';
import { sharedBrowser } from './shared-browser.ts';
import { nodesAre } from './steps.ts';

const kubectlThere = spawnSync('kubectl', ['version', '--client']).status === 0;

interface Visit {
  readonly page: Page;
  readonly complaints: readonly string[];
}

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-served-'));
const crashes: unknown[] = [];
let server: RunningServer;
let browser: Browser;
/** Two pages of the served cluster, which the tests share. */
let one: Visit;
let two: Visit;

beforeAll(async () => {
  [server, browser] = await Promise.all([serve(0), sharedBrowser()]);
  [one, two] = await Promise.all([visit(), visit()]);
  await Promise.all([one, two].map(({ page }) => nodesAre(page, 3)));
});

afterAll(async () => {
  await Promise.all([one, two].map(({ page }) => page.context().close()));
  await server.close();
  rmSync(folder, { recursive: true });
  expect(crashes).toEqual([]);
});

async function serve(port: number): Promise<RunningServer> {
  const started = await startServer(parseServeOptions(['--port', String(port), '--nodes', '3'])!, {
    appFolder: dist,
    plugins,
    onCrash: (error) => crashes.push(error),
  });
  writeFileSync(join(folder, 'config'), kubeconfigFor(started.url));
  return started;
}

/** Asynchronous, because the server runs in this process. */
async function kubectl(...args: string[]): Promise<string> {
  return (
    await promisify(execFile)('kubectl', args, {
      encoding: 'utf8',
      env: { ...process.env, HOME: folder, KUBECONFIG: join(folder, 'config') },
    })
  ).stdout;
}

async function visit(address = `${server.url}/`): Promise<Visit> {
  const context = await browser.newContext({
    viewport: { width: 1280, height: 800 },
    locale: 'en-US',
    reducedMotion: 'reduce',
  });
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('console', (message) => void (message.type() === 'error' && complaints.push(message.text())));
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(address);
  await page.waitForFunction(() => 'kubeglass' in window);
  return { page, complaints };
}

type State = {
  pods: number;
  nodes: number;
  paused: boolean;
  speed: number;
  ready: boolean;
  stateHash: string;
  virtualTimeMs: number;
};

/** Waits until the page's state is as the function says. */
async function when(page: Page, predicate: (state: State) => boolean): Promise<State> {
  let state: State | undefined;
  const reads = async (): Promise<boolean> => {
    state = (await page.evaluate(() => (window as any).kubeglass.state())) as State; // eslint-disable-line @typescript-eslint/no-explicit-any
    return predicate(state);
  };
  await expect.poll(reads, { timeout: 15_000, interval: 50 }).toBe(true);
  return state!;
}
const command = (page: Page, value: object): Promise<unknown> =>
  page.evaluate((given) => (window as any).kubeglass.command(given), value) as Promise<unknown>; // eslint-disable-line @typescript-eslint/no-explicit-any
// eslint-disable-next-line @typescript-eslint/no-explicit-any
const ask = async (path: string, body?: object): Promise<any> =>
  (
    await fetch(
      server.url + path,
      body === undefined
        ? {}
        : { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) },
    )
  ).json();

describe('one served cluster', () => {
  test.skipIf(!kubectlThere)("a kubectl in a terminal and two pages see each other's work", async () => {
    await kubectl('create', 'deployment', 'web', '--image=nginx', '--replicas=3');
    await Promise.all([one, two].map(({ page }) => when(page, (state) => state.pods === 3)));
    await command(one.page, { type: 'kubectl', line: 'scale deployment web --replicas=5' });
    expect(await kubectl('get', 'deployment', 'web', '-o', 'jsonpath={.spec.replicas}')).toBe('5');
    await when(two.page, (state) => state.pods === 5);
    await expect.poll(() => two.page.getByRole('button', { name: /^web-/ }).count(), { timeout: 30_000 }).toBe(5);
    expect([...one.complaints, ...two.complaints]).toEqual([]);
  });

  test("one page's faults and clock commands reach the others", async () => {
    await command(one.page, { type: 'fault', fault: 'power-off', target: 'node-2' });
    await ask('/kubeglass/v1/clock', { advanceMs: 60_000 });
    const node = await ask('/api/v1/nodes/node-2');
    expect(node.status.conditions.find((condition: { type: string }) => condition.type === 'Ready').status).toBe(
      'Unknown',
    );
    await two.page.locator(':text("powered off"), [aria-label*="powered off"]').first().waitFor({ state: 'attached' });
    await command(two.page, { type: 'pause' });
    await when(one.page, (state) => state.paused);
    expect((await ask('/kubeglass/v1/state')).paused).toBe(true);
    await command(one.page, { type: 'speed', speed: 10 });
    await command(one.page, { type: 'play' });
    await when(two.page, (state) => !state.paused && state.speed === 10);
    expect([...one.complaints, ...two.complaints]).toEqual([]);
  });

  test("a page can undo and redo another client's change", async () => {
    await ask('/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'blue' } });
    const isThere = async (): Promise<boolean> => (await ask('/api/v1/namespaces/blue')).kind === 'Namespace';
    await one.page.getByRole('button', { name: 'Undo' }).click();
    await one.page.getByText('create namespaces blue').waitFor();
    expect(await isThere()).toBe(false);
    await when(two.page, (state) => state.ready && state.nodes === 3);
    await one.page.getByRole('button', { name: 'Redo' }).click();
    await expect.poll(isThere).toBe(true);
    expect([...one.complaints, ...two.complaints]).toEqual([]);
  });

  test('rewinding one page leaves the others and the clock alone', async () => {
    const { virtualTimeMs } = await when(one.page, (state) => state.nodes === 3);
    await command(one.page, { type: 'seek', virtualTimeMs: 20_000 });
    await when(one.page, (state) => state.virtualTimeMs === 20_000);
    expect((await ask('/kubeglass/v1/state')).paused).toBe(false);
    const later = await when(two.page, (state) => state.ready && state.nodes === 3);
    expect(later.virtualTimeMs).toBeGreaterThanOrEqual(virtualTimeMs);
    await command(one.page, { type: 'seek', virtualTimeMs: 1e9 });
  });

  test('its share link reaches the same state in a page without the server', async () => {
    await ask('/kubeglass/v1/clock', { paused: true });
    const { virtualTimeMs } = await ask('/kubeglass/v1/state');
    const served = two.page;
    await served.getByRole('button', { name: 'Share', exact: true }).first().click();
    const link = served.locator('.share-link');
    await expect.poll(() => link.inputValue(), { timeout: 30_000 }).toContain('#z=');
    const hash = new URL(await link.inputValue()).hash;
    const alone = await serveFolder(dist);
    const { page } = await visit(`http://127.0.0.1:${alone.port}/${hash}`);
    onTestFinished(() => page.context().close());
    // A link plays when it opens, so both clusters are advanced to the same later time.
    await when(page, (now) => now.ready);
    await command(page, { type: 'pause' });
    const paused = await when(page, (now) => now.paused);
    await ask('/kubeglass/v1/clock', { advanceMs: Math.ceil(paused.virtualTimeMs - virtualTimeMs) + 1_000 });
    const later = await ask('/kubeglass/v1/state');
    await command(page, { type: 'advance', toUs: Math.round(later.virtualTimeMs * 1_000) });
    const state = await when(page, (now) => now.virtualTimeMs >= later.virtualTimeMs);
    expect(state).toMatchObject({ virtualTimeMs: later.virtualTimeMs, stateHash: later.stateHash });
    await alone.close();
    await ask('/kubeglass/v1/clock', { paused: false });
  });

  test('a lost connection is reported, and the page reconnects by itself', async () => {
    const { page } = one;
    // The code that shows notices loads after the first render, from the server that is about to stop.
    await page.getByRole('region', { name: 'Notices' }).waitFor({ state: 'attached' });
    const { port } = server;
    await server.close();
    await page.getByText('The connection to the cluster was lost').first().waitFor();
    server = await serve(port);
    await page.getByText('Connected to the cluster again').first().waitFor();
    await expect.poll(() => page.getByText('The connection to the cluster was lost').count()).toBe(0);
    await ask('/api/v1/namespaces/default/pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'later' },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    });
    await when(page, (state) => state.pods === 1);
  });
});
