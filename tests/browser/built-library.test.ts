import { cpSync, writeFileSync } from 'node:fs';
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

/** A folder with the parts of the package that run in Node.js. They share chunks with the page. */
async function withPackage(): Promise<string> {
  await sh(repository, process.execPath, 'scripts/package.mjs');
  const folder = emptyFolder();
  for (const part of ['package.json', 'bin', 'server', 'dist/assets'])
    cpSync(join(repository, part), join(folder, 'node_modules/kubeglass', part), { recursive: true });
  return folder;
}

test('the packaged command checks a manifest without other packages', async () => {
  const folder = await withPackage();
  const container = { name: 'web', image: 'nginx:1.27' };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers: [container] } };
  writeFileSync(join(folder, 'pod.json'), JSON.stringify(pod));
  const printed = await sh(folder, process.execPath, 'node_modules/kubeglass/bin/kubeglass.mjs', 'check', 'pod.json');
  expect(printed).toMatch(/1 Ready pod[^]*No mistakes found/);
});

test('the packaged library runs in Node.js without other packages, also for a released script', async () => {
  const folder = await withPackage();
  const printed = await sh(folder, process.execPath, '--input-type=module', '--eval', SCRIPT);
  expect(printed).toBe('deployment.apps/web created\n');
  cpSync(samplesOf('7c079287').released('script.mjs'), join(folder, 'script.mjs'));
  expect(JSON.parse(await sh(folder, process.execPath, 'script.mjs'))).toMatchObject(RELEASED_RESULTS);
});
