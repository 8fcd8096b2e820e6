import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { core, deployment, joined, service } from './manifests.ts';
import { checkFolder, folderOf } from './run-check.ts';

const web = deployment('ports: [{containerPort: 80}]', '', 'nginx:1.27');
const wrongPort = service.replace('port: 80', 'port: 80, targetPort: 8080');
const withAnsiComment = (text: string): Buffer => Buffer.from(`# \xbe\xc8\xb3\xe7\n${text}`, 'latin1');
const saying = (words: string): unknown => expect.stringContaining(words);

describe('a folder with several kustomizations', () => {
  const files = {
    'base/kustomization.yaml': 'resources: [app.yaml]',
    'base/app.yaml': joined(web, service),
    'dev/kustomization.yaml': 'resources: [../base]',
    'prod/kustomization.yaml': `resources: [../base]
patches:
- target: {kind: Service}
  patch: '[{op: replace, path: /spec/selector/app, value: wbe}]'
`,
  };

  test('runs each, and the JSON adds them up', async () => {
    const { code, out } = await checkFolder(folderOf(files), '--json');
    expect([code, JSON.parse(out)]).toMatchObject([
      1,
      {
        result: 'failed',
        failures: 1,
        findings: [{ file: 'prod/kustomization.yaml (output)', rule: 'selector' }],
        pods: { ready: 2 },
        requests: { succeeded: 300, failed: 300 },
        kustomizations: [
          { folder: 'dev', result: 'passed' },
          { folder: 'prod', result: 'failed' },
        ],
        skipped: [],
        skippedFiles: [],
      },
    ]);
  });

  test('runs an overlay that another extends, unless only that other one is given', async () => {
    const folder = folderOf({
      ...files,
      'eu/kustomization.yaml': files['prod/kustomization.yaml'].replace('base', 'prod').replace('wbe', 'web'),
    });
    const { code, out } = await checkFolder(folder, '--json');
    expect([code, JSON.parse(out).kustomizations.map((one: { folder: string }) => one.folder)]).toEqual([
      1,
      ['dev', 'eu', 'prod'],
    ]);
    expect((await checkFolder(folder, join(folder, 'eu'))).code).toBe(0);
    expect((await checkFolder(folder, '--kustomization', 'prod')).code).toBe(1);
  });

  test('runs only the chosen one, and names the others', async () => {
    const run = await checkFolder(folderOf(files), '--kustomization', 'dev');
    expect(run).toMatchObject({ code: 0, out: saying('Not checked: prod.') });
  });

  test("exits with 2 if one can't be built, and still runs the others", async () => {
    const run = await checkFolder(folderOf({ ...files, 'prod/kustomization.yaml': 'resources: [none.yaml]' }));
    expect(run).toMatchObject({ code: 2, out: saying('dev: Passed'), error: saying('none.yaml') });
    expect(run.out).not.toContain('No mistakes');
  });

  test('names the file of a document without a kind', async () => {
    const run = await checkFolder(folderOf({ ...files, 'base/app.yaml': joined(web, 'metadata: {name: a}\n') }));
    expect(run).toMatchObject({ code: 2, error: saying("from 'app.yaml': missing kind") });
  });

  test("doesn't run a patch from another folder as a manifest", async () => {
    const prod = 'resources: [../base]\npatches: [{path: ../patches/two.yaml}]';
    const patch = core('Deployment', 'web', 'spec: {replicas: 2}').replace('v1', 'apps/v1');
    const run = await checkFolder(folderOf({ ...files, 'prod/kustomization.yaml': prod, 'patches/two.yaml': patch }));
    expect(run).toMatchObject({ code: 0, out: saying('2 Ready pods') });
  });

  test('names a manifest that none of them lists', async () => {
    const folder = folderOf({
      ...files,
      'prod/kustomization.yaml': 'resources: [../base]',
      'base/extra.yaml': wrongPort,
    });
    expect(await checkFolder(folder)).toMatchObject({
      code: 0,
      out: saying('base/extra.yaml: not part of any kustomization'),
    });
  });

  test("exits with 2 if a manifest that it lists isn't text", async () => {
    const run = await checkFolder(folderOf({ ...files, 'base/app.yaml': withAnsiComment(joined(web, service)) }));
    expect(run).toMatchObject({ code: 2, out: saying("base/app.yaml can't be read. Line 1 isn't UTF-8 text") });
  });

  test('finds the base of an overlay that is saved as UTF-16', async () => {
    const utf16 = Object.entries(files).map(([name, text]) => [name, Buffer.from(`\ufeff${text}`, 'utf16le')]);
    const [plain, wide] = [folderOf(files), folderOf(Object.fromEntries(utf16))];
    const expected = await checkFolder(plain, join(plain, 'prod'));
    expect([expected.code, await checkFolder(wide, join(wide, 'prod'))]).toEqual([1, expected]);
  });
});

test.each([
  ['keys in the wrong case', service.replace('apiVersion', 'apiversion').replace('kind', 'Kind'), 'wrong case'],
  ['no first lines', service.replace(/^apiVersion.*\nkind.*\n/, ''), 'needs apiVersion and kind'],
  ['UTF-16 without a byte-order mark', Buffer.from(service, 'utf16le'), 'UTF-16'],
  ['big-endian UTF-16 without one', Buffer.from(service, 'utf16le').swap16(), 'UTF-16'],
  ['a comment in a Korean code page', withAnsiComment(service), "Line 1 isn't UTF-8 text"],
  ['the marks of two joined files', `\ufeff---\n${service}\n`.repeat(2), 'second byte order mark'],
  ['an array', JSON.stringify([{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }]), 'List'],
  [
    'an array in a later document',
    joined(service, '- metadata: {name: a}\n  kind: ConfigMap\n  apiVersion: v1\n'),
    'List',
  ],
  [
    'a List whose items are no list',
    'apiVersion: v1\nkind: List\nitems:\n  apiVersion: v1\n  kind: Service\n',
    'items',
  ],
])('a manifest in a folder with %s exits with 2', async (_, content, cause) => {
  const { code, out } = await checkFolder(folderOf({ 'app.yaml': web, 'service.yaml': content }));
  expect([code, out]).toEqual([2, expect.stringMatching(new RegExp(`^service\\.yaml:\\d+: .*${cause}`))]);
});

test("a manifest by itself that isn't text exits with 2", async () => {
  const folder = folderOf({ 'app.yaml': withAnsiComment(web) });
  const run = await checkFolder(folder, join(folder, 'app.yaml'));
  expect(run).toMatchObject({ code: 2, error: saying("app.yaml:1: Line 1 isn't UTF-8 text") });
});

test("binary files that aren't manifests are skipped, or used by a generator", async () => {
  const binary = Buffer.from([0x89, 0x50, 0, 0xff]);
  const files = { 'app.yaml': joined(web, service), 'logo.png': binary, 'cache.json': binary };
  expect(await checkFolder(folderOf(files))).toMatchObject({ code: 0, out: saying('Skipped 2 files') });
  const kustomization = 'resources: [app.yaml]\nconfigMapGenerator: [{name: logo, files: [logo.png]}]';
  expect(await checkFolder(folderOf({ ...files, 'kustomization.yaml': kustomization }))).toMatchObject({ code: 0 });
});

test('a hidden folder and a linked folder are checked, and a link in a circle is skipped', async () => {
  const hidden = await checkFolder(folderOf({ 'app.yaml': web, '.k8s/service.yaml': wrongPort }));
  expect(hidden).toMatchObject({ code: 1, out: saying('.k8s/service.yaml:') });
  const [folder, other] = [folderOf({ 'app.yaml': web }), folderOf({ 'service.yaml': wrongPort })];
  symlinkSync(other, join(folder, 'linked'));
  symlinkSync(folder, join(other, 'back'));
  const { code, out } = await checkFolder(folder, '--json');
  expect([code, JSON.parse(out)]).toMatchObject([
    1,
    { findings: [{ file: 'linked/service.yaml' }], skippedFiles: [{ file: 'linked/back/', reason: 'folder' }] },
  ]);
});

test('a link to a missing manifest exits with 2', async () => {
  const folder = folderOf({ 'app.yaml': web });
  symlinkSync('none', join(folder, 'service.yaml'));
  expect(await checkFolder(folder)).toMatchObject({ code: 2, error: saying('service.yaml is a link') });
});

test('every skipped file is counted, and --verbose names it', async () => {
  const folder = folderOf({
    'app.yaml': web,
    'package.json': '{"name": "web"}',
    'appsettings.json': '{"ApiVersion": "1.0"}',
    'README.md': '# Web',
    'service.yaml.txt': wrongPort,
    '.github/kind.yaml': core('Cluster', 'a'),
  });
  const { code, out } = await checkFolder(folder);
  expect([code, out]).toEqual([0, expect.stringMatching(/Skipped 5 files .* including: service\.yaml\.txt: kubectl/)]);
  expect((await checkFolder(folder, '--verbose')).out).toMatch(
    /\.github\/: .* README\.md: .* appsettings\.json: .* package\.json: .* service\.yaml\.txt: /,
  );
  expect((await checkFolder(folder, join(folder, 'app.yaml'), join(folder, 'service.yaml.txt'))).code).toBe(1);
});

test('a manifest that is named on the command line is checked, whatever its extension', async () => {
  const folder = folderOf({ 'app.yaml': web, 'service.tmpl': wrongPort });
  expect((await checkFolder(folder, join(folder, 'app.yaml'), join(folder, 'service.tmpl'))).code).toBe(1);
});

test("an object that another folder replaces wasn't tested", async () => {
  const folder = folderOf({ 'prod/app.yaml': web.replace('1.27', '1.26'), 'staging/app.yaml': web });
  expect(await checkFolder(folder)).toMatchObject({ code: 3, out: saying('check one at a time') });
  expect((await checkFolder(folderOf({ 'a.yaml': web.replace('1.27', '1.26'), 'b.yaml': web }))).code).toBe(0);
});

test('manifests beside a dump are also checked as they are written', async () => {
  const dump = core('Node', 'a', 'status: {capacity: {cpu: 4, memory: 8Gi}}');
  const check = (text: string) => checkFolder(folderOf({ 'app.yaml': joined(web, text), 'debug/nodes.yaml': dump }));
  expect(await check(wrongPort)).toMatchObject({ code: 1, out: saying('the manifests: Failed app.yaml:') });
  expect((await check(service)).code).toBe(0);
});

test("a chart's other values file isn't silently ignored", async () => {
  const folder = folderOf({
    'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'templates/app.yaml': web,
    'values-prod.yaml': 'replicas: 3',
  });
  expect((await checkFolder(folder)).code).toBe(0);
  const named = await checkFolder(folder, folder, join(folder, 'values-prod.yaml'));
  expect(named).toMatchObject({ code: 2, out: saying('helm template --values') });
});
