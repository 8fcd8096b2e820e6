import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { build } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { serveFolder } from '../../src/hosts/node/static-server.ts';
import { installed, pack, served, sh } from './installed.ts';
import { openManual } from './manual.ts';
import { sharedBrowser } from './shared-browser.ts';

const LESSON = join(import.meta.dirname, '../../lessons/3-scheduling/06-scale-out.md');

const kubectlThere = spawnSync('kubectl', ['version', '--client']).status === 0;

test('a packed file, installed in a clean folder, serves a page and a cluster, works as a library, and carries the licences of what it bundles', async ({
  skip,
}) => {
  const folder = await installed(await pack());
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['kubeglass']);
  expectLicences(join(folder, 'node_modules', 'kubeglass'));
  await expectTypes(folder);
  const link = await expectLibrary(folder);
  const kubeglass = join(folder, 'node_modules/.bin/kubeglass');
  expect(await sh(folder, kubeglass, '--help')).toMatch(/kubeglass serve[^]*kubeglass lesson check/);
  // The server reads lessons with the page's copies of the Markdown and YAML libraries. A problem would reject this.
  await sh(folder, kubeglass, 'lesson', 'check', LESSON);
  const kubeconfig = join(folder, 'kubeconfig');
  const address = await served(folder, '--kubeconfig', kubeconfig);

  const page = await (await sharedBrowser()).newPage({ locale: 'en-US' });
  onTestFinished(() => page.close());
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(address);
  await page.getByRole('group', { name: 'node-2' }).first().waitFor();
  await (await openManual(page)).close();
  await page.goto('about:blank');
  await page.goto(address + new URL(link).hash);
  await page.getByRole('button', { name: /^web-/ }).first().waitFor();
  await page.getByRole('group', { name: 'node-2 (' }).first().waitFor();
  expect(complaints).toEqual([]);

  const nodes = (await (await fetch(`${address}/api/v1/nodes`)).json()) as { items: unknown[] };
  expect(nodes.items).toHaveLength(3);

  skip(!kubectlThere, 'the last check needs kubectl');
  expect(await sh(folder, 'kubectl', '--kubeconfig', kubeconfig, 'get', 'nodes', '-o', 'name')).toBe(
    'node/node-0\nnode/node-1\nnode/node-2\n',
  );
}, 300_000);

const EXAMPLE = `import { createCluster } from 'kubeglass';
const cluster = await createCluster({ nodes: 3 });
const created = await cluster.run('kubectl create deployment web --image=nginx');
await cluster.fault('power-off', 'node-2');
await cluster.advance('6m');
const { stdout } = await cluster.run('kubectl get nodes -o json | jq -r .items[2].spec.taints[0].key');
console.log(JSON.stringify({ created, stdout, link: cluster.link() }));
`;

/** Runs the example in Node.js and, bundled, in a browser. Returns the link that it prints. */
async function expectLibrary(folder: string): Promise<string> {
  writeFileSync(join(folder, 'example.mjs'), EXAMPLE);
  const printed = (await sh(folder, 'node', 'example.mjs')).trim();
  const { link, ...results } = JSON.parse(printed) as { link: string };
  expect(results).toEqual({
    created: { stdout: 'deployment.apps/web created\n', stderr: '', exitCode: 0 },
    stdout: 'node.kubernetes.io/unreachable\n',
  });

  writeFileSync(join(folder, 'index.html'), '<script type="module" src="./example.mjs"></script>');
  // Vite would replace a Node.js module with an empty one, where other bundlers fail.
  const browserOnly = { name: 'browser-only', enforce: 'pre', resolveId: rejectBuiltin } as const;
  await build({ root: folder, configFile: false, logLevel: 'error', plugins: [browserOnly], build: { minify: false } });
  const site = await serveFolder(join(folder, 'dist'));
  onTestFinished(() => site.close());
  const page = await (await sharedBrowser()).newPage();
  const logged = new Promise((resolve, reject) => {
    page.on('console', (message) => message.type() === 'log' && resolve(message.text())).on('pageerror', reject);
  });
  try {
    expect((await Promise.all([logged, page.goto(`http://127.0.0.1:${site.port}/`, { waitUntil: 'commit' })]))[0]).toBe(
      printed,
    );
  } finally {
    await page.close();
  }
  return link;
}

function rejectBuiltin(source: string, importer: string | undefined): void {
  if (isBuiltin(source)) throw new Error(`${importer} imports ${source}`);
}

/** A project that is built with npm imports the element and the library, with their types. */
async function expectTypes(folder: string): Promise<void> {
  // Sites are rendered on servers too, where there are no elements.
  await sh(folder, 'node', '--input-type=module', '--eval', "await import('kubeglass/stage')");
  const course = `import 'kubeglass/stage';
const stage = document.querySelector('kubeglass-stage')!;
stage.lesson = 'pod-dies';
stage.addEventListener('lesson', ({ detail }) => console.log(detail.finished satisfies boolean));
// @ts-expect-error
stage.lesson = 7;
${EXAMPLE}
created.exitCode satisfies number;
await createCluster(cluster.session());
// @ts-expect-error
await cluster.fault('explode', 'node-2');
`;
  writeFileSync(join(folder, 'course.ts'), course);
  const tsc = join(import.meta.dirname, '../../node_modules/typescript/bin/tsc');
  const options = [
    '--noEmit',
    '--strict',
    '--target',
    'es2022',
    '--module',
    'esnext',
    '--moduleResolution',
    'bundler',
    '--lib',
    'es2023,dom',
  ];
  await sh(folder, 'node', tsc, ...options, 'course.ts');
}

/** Also of what only the workers or the server hold. */
function expectLicences(parts: string): void {
  const text = readFileSync(join(parts, 'dist/licences.txt'), 'utf8');
  for (const name of ['react', 'croner', 'workbox-precaching', '@dagrejs/dagre', 'kubernetes-types', 'hono', 'ws'])
    expect(text).toMatch(new RegExp(`^${name} \\d`, 'm'));
}
