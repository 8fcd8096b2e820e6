// npm run gallery [-- NAME…]: draws the pictures of the README from the running app: stills, and one short animation. Everything in them really happens.
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { findBrowser } from './browser.mjs';
import { ensureBuilt, dist } from './fresh-build.mjs';
import { linkTo, topologyOf } from './session-link.mjs';
import { ensureReady, root } from './setup.mjs';
import { serveFolder } from '../src/hosts/node/static-server.ts';

const folder = join(root, 'docs', 'gallery');

const deployment = (name, replicas, image, more = '') => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: app, image: "${image}"${more}}]}
`;
const service = (name) => `---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80}]}
`;
const requesting = (cpu) => `, resources: {requests: {cpu: "${cpu}"}}`;
const at = (seconds, command) => ({ atUs: seconds * 1_000_000, command });
const apply = (seconds, manifest) => at(seconds, { type: 'apply', manifest });

/** One session per picture. `view` is the view of the stage. */
const scenes = [
  {
    name: 'rollout',
    atSeconds: 80,
    view: 'history',
    commands: [apply(30, deployment('web', 8, 'nginx:1.26')), apply(60, deployment('web', 8, 'nginx:1.27'))],
  },
  {
    name: 'capacity',
    atSeconds: 66,
    view: 'capacity',
    commands: [
      apply(30, deployment('search', 3, 'nginx:1.27', requesting('1500m'))),
      apply(40, deployment('web', 4, 'nginx:1.27', requesting('500m'))),
      apply(60, deployment('report', 1, 'nginx:1.27', requesting('2500m'))),
    ],
  },
  {
    name: 'crash-loop',
    atSeconds: 100,
    view: 'pod',
    theme: 'dark',
    commands: [
      apply(30, deployment('worker', 3, 'busybox:1.36', ', command: [sh, -c, "echo no configuration; exit 1"]')),
    ],
  },
  {
    name: 'memory-pressure',
    atSeconds: 95,
    view: 'node',
    theme: 'dark',
    commands: [
      apply(30, deployment('web', 6, 'nginx:1.27')),
      at(60, { type: 'fault', fault: 'fill-memory', target: 'node-1' }),
    ],
  },
  {
    name: 'app',
    atSeconds: 100,
    view: 'app',
    language: 'ko-KR',
    theme: 'dark',
    commands: [
      ...['web', 'cart', 'search'].map((name) => apply(30, deployment(name, 3, 'nginx:1.27') + service(name))),
      apply(60, deployment('cart', 3, 'nginx:1.277')),
    ],
  },
];

async function open(address, { commands, atSeconds, view = 'cluster', theme = 'light', language = 'en-US' }) {
  const page = await (
    await browser.newContext({ viewport: { width: 1440, height: 900 }, colorScheme: theme, locale: language })
  ).newPage();
  const { CURRENT_REVISION: revision } = await import('../src/protocol/sessions/revision.ts');
  const topology = topologyOf(
    3,
    { cpu: '4', memory: '8Gi' },
    { storage: true, metrics: true, kubernetesVersion: '1.37' },
  );
  await page.goto(
    `${address}?view=${view}` +
      linkTo({ seed: 'gallery', revision, topology, commands, playheadUs: commands.at(-1).atUs }),
  );
  await page.evaluate(() => globalThis.kubeglass.when((state) => state.ready));
  await page.evaluate(async (toUs) => {
    await globalThis.kubeglass.command({ type: 'pause' });
    await globalThis.kubeglass.command({ type: 'advance', toUs });
    await globalThis.kubeglass.when((state) => state.nowMs * 1_000 >= toUs);
  }, atSeconds * 1_000_000);
  return page;
}

async function still(address, scene) {
  const page = await (scene.play ? visit(browser, address, scene) : open(address, scene));
  await page.waitForTimeout(1_000);
  await page.screenshot({ path: join(folder, `${scene.name}.png`) });
  await page.context().close();
  console.log(`gallery: ${scene.name}.png`);
}

async function animation(address) {
  const { recordAnimation } = await import('./gallery-animation.ts');
  const path = join(folder, 'node-off-the-rack.gif');
  writeFileSync(path, await recordAnimation(browser, address));
  console.log(`gallery: node-off-the-rack.gif, ${Math.round(statSync(path).size / 1_000)} KB`);
}

ensureReady();
ensureBuilt();
mkdirSync(folder, { recursive: true });
const server = await serveFolder(dist, { basePath: '/' });
const { visit, visits } = await import('./gallery-visits.ts');
const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args });
try {
  const wanted = process.argv.slice(2);
  for (const scene of [...visits, ...scenes])
    if (wanted.length === 0 || wanted.includes(scene.name)) await still(`http://127.0.0.1:${server.port}/`, scene);
  if (wanted.length === 0 || wanted.includes('node-off-the-rack')) await animation(`http://127.0.0.1:${server.port}/`);
} finally {
  await browser.close();
  await server.close();
}
