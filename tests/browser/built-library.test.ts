import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { samplesOf } from '../released/artefacts.ts';
import { emptyFolder, sh } from './installed.ts';

const repository = join(import.meta.dirname, '../..');

const SCRIPT = `import { createCluster } from 'kubeglass';
const cluster = await createCluster({ nodes: 1 });
process.stdout.write((await cluster.run('kubectl create deployment web --image=nginx')).stdout);
`;

/** What the script that was written for release 7c079287 prints. */
const RELEASED_RESULTS = {
  manifests: '안녕',
  run: { stdout: 'out\n', stderr: 'err\n', exitCode: 3 },
  newShell: '[] kept',
  timeout: 124,
  faultOption: '42',
  poweredOff: 'True Unknown Unknown',
  poweredOn: 'True True Unknown',
  advancedUs: 500_000,
  fromObject: 'kept',
  fromText: 'kept',
  links: ['http://127.0.0.1:8001/', 'https://example.com/kubeglass/?view=app'],
  versions: { object: expect.toSatisfy((minor) => Number(minor) >= 37), text: '32', chosen: '34' },
  errors: ['nodes[0].cpu', 'node-9', 'duration'].map((cause) => expect.stringContaining(cause)),
};

// The library imports chunks of the page's build, which can come to depend on a browser.
test('the packaged library runs in Node.js without other packages, also for a released script', async () => {
  await sh(repository, process.execPath, 'scripts/package.mjs');
  const folder = emptyFolder();
  for (const part of ['package.json', 'server', 'dist/assets'])
    cpSync(join(repository, part), join(folder, 'node_modules/kubeglass', part), { recursive: true });
  const printed = await sh(folder, process.execPath, '--input-type=module', '--eval', SCRIPT);
  expect(printed).toBe('deployment.apps/web created\n');
  cpSync(samplesOf('7c079287').released('script.mjs'), join(folder, 'script.mjs'));
  expect(JSON.parse(await sh(folder, process.execPath, 'script.mjs'))).toMatchObject(RELEASED_RESULTS);
});
