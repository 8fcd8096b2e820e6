import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyFolder, sh } from './installed.ts';

const repository = join(import.meta.dirname, '../..');

const SCRIPT = `import { createCluster } from 'kubeglass';
const cluster = await createCluster({ nodes: 1 });
process.stdout.write((await cluster.run('kubectl create deployment web --image=nginx')).stdout);
`;

// The library imports chunks of the page's build, which can come to depend on a browser.
test('the packaged library runs in Node.js without other packages', async () => {
  await sh(repository, process.execPath, 'scripts/package.mjs');
  const folder = emptyFolder();
  for (const part of ['package.json', 'server', 'dist/assets'])
    cpSync(join(repository, part), join(folder, 'node_modules/kubeglass', part), { recursive: true });
  const printed = await sh(folder, process.execPath, '--input-type=module', '--eval', SCRIPT);
  expect(printed).toBe('deployment.apps/web created\n');
});
