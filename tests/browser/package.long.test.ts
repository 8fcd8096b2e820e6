import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { installed, pack, served, sh } from './installed.ts';
import { sharedBrowser } from './shared-browser.ts';

const LESSON = join(import.meta.dirname, '../../lessons/2-workloads/06-scale-out.md');

const kubectlThere = spawnSync('kubectl', ['version', '--client']).status === 0;

test('a packed file, installed in a clean folder, serves a page and a cluster, and carries the licences of what it bundles', async ({
  skip,
}) => {
  const file = await pack();
  expect(statSync(file).size).toBeLessThan(4_000_000);
  const folder = await installed(file);
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['kubeglass']);
  expectLicences(join(folder, 'node_modules', 'kubeglass'));
  await expectElement(folder);
  // The server reads lessons with the page's copies of the Markdown and YAML libraries. A problem would reject this.
  await sh(folder, join(folder, 'node_modules/.bin/kubeglass'), 'lesson', 'check', LESSON);
  const kubeconfig = join(folder, 'kubeconfig');
  const address = await served(folder, '--kubeconfig', kubeconfig);

  const page = await (await sharedBrowser()).newPage({ locale: 'en-US' });
  onTestFinished(() => page.close());
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(address);
  await page.getByRole('group', { name: 'node-2' }).first().waitFor();
  expect(complaints).toEqual([]);

  const nodes = (await (await fetch(`${address}/api/v1/nodes`)).json()) as { items: unknown[] };
  expect(nodes.items).toHaveLength(3);

  skip(!kubectlThere, 'the last check needs kubectl');
  expect(await sh(folder, 'kubectl', '--kubeconfig', kubeconfig, 'get', 'nodes', '-o', 'name')).toBe(
    'node/node-0\nnode/node-1\nnode/node-2\n',
  );
}, 300_000);

/** A course that is built with npm imports the element, with its types. */
async function expectElement(folder: string): Promise<void> {
  // Sites are rendered on servers too, where there are no elements.
  await sh(folder, 'node', '--input-type=module', '--eval', "await import('kubeglass/stage')");
  const course = `import 'kubeglass/stage';
const stage = document.querySelector('kubeglass-stage')!;
stage.lesson = 'pod-dies';
stage.addEventListener('lesson', ({ detail }) => console.log(detail.finished satisfies boolean));
// @ts-expect-error
stage.lesson = 7;
`;
  writeFileSync(join(folder, 'course.ts'), course);
  const tsc = join(import.meta.dirname, '../../node_modules/typescript/bin/tsc');
  const options = [
    '--noEmit',
    '--strict',
    '--module',
    'esnext',
    '--moduleResolution',
    'bundler',
    '--lib',
    'es2023,dom',
  ];
  await sh(folder, 'node', tsc, ...options, 'course.ts');
}

/** Also of what only the workers hold. */
function expectLicences(parts: string): void {
  const names = {
    dist: ['react', 'croner', 'workbox-precaching', '@dagrejs/dagre', 'kubernetes-types'],
    server: ['hono', 'ws'],
  };
  for (const [part, packages] of Object.entries(names)) {
    const text = readFileSync(join(parts, part, 'licences.txt'), 'utf8');
    for (const name of packages) expect(text).toMatch(new RegExp(`^${name} \\d`, 'm'));
  }
}
