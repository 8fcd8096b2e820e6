import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { readYaml } from '../../../yaml/index.ts';
import type { Finding } from '../command/check-report.ts';
import { command } from '../command/check.command.ts';
import { planImport } from '../logic/index.ts';
import { unwrap } from '../logic/pasted.ts';
import { core, deployment, joined, service } from './manifests.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-pasted-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function run(text: string, ...flags: string[]): Promise<{ code: unknown; out: string }> {
  writeFileSync(join(folder, 'app.yaml'), text);
  const spies = (['log', 'error'] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => {}));
  const code = await command([join(folder, 'app.yaml'), ...flags], {} as never);
  const out = spies.map(({ mock }) => mock.calls.join('\n').replaceAll(`${folder}/`, '')).join('');
  vi.restoreAllMocks();
  return { code, out };
}

async function check(text: string): Promise<{ code: unknown; findings: Finding[]; added: unknown[] }> {
  const { code, out } = await run(text, '--json');
  return { code, ...JSON.parse(out) };
}

const lineOf = (text: string, part: string): number => text.slice(0, text.indexOf(part)).split('\n').length;
const prefixed = (text: string, margin: string): string => text.replace(/^(?=.)/gm, margin);
const saying = (words: string): unknown => expect.stringContaining(words);

const web = deployment('ports: [{containerPort: 80}]', '', 'nginx:1.27');
const wrongPort = service.replace('port: 80', 'port: 80, targetPort: 8080');
const app = joined(web, wrongPort);
const FENCE = '```';

test.each([
  ['a fence', `${FENCE}yaml\n${app}${FENCE}\n`, 1, 'code fence'],
  ['tildes in prose', `Try this:\n\n~~~\n${app}~~~\nThen: wait.\n`, 3, 'code fence'],
  ['only a closing fence', `${app}${FENCE}\n`, app.split('\n').length, 'code fence'],
  [
    'several fences, one in a list',
    `${FENCE}\n${web}${FENCE}\n${FENCE}sh\nls\n${FENCE}\n2. Add:\n${prefixed(`${FENCE}yml\n${wrongPort}${FENCE}`, '   ')}`,
    1,
    'code fence',
  ],
  ['a fence with CRLF', `\ufeff${FENCE}\n${app}${FENCE}`.replaceAll('\n', '\r\n'), 1, 'code fence'],
  ['a heredoc in a fence', `${FENCE}sh\nkubectl apply -f - <<EOF\n${app}EOF\n${FENCE}\n`, 1, 'code fence'],
  ['a piped heredoc', `cat <<EOF | kubectl apply -f -\n${app}EOF\n`, 1, 'shell command'],
  ['a prompt', `$ kubectl apply -f - <<'EOF'\n${app}EOF\nservice/web created\n`, 1, 'shell command'],
  ['a second prompt', `me@pc:~$ cat <<EOF >a\n${prefixed(`${app}EOF`, '> ')}`, 1, 'shell command'],
  [
    'a script',
    `#!/bin/sh\ncat > a.yaml <<END\n${web}END\ncat > b.yaml <<-"END"\n${prefixed(`${wrongPort}END`, '\t')}\n`,
    2,
    'shell command',
  ],
  ['indentation', prefixed(app, '    '), 1, 'is indented'],
  ...['—', '–', '—-', '-–', '--'].map((dash): [string, string, number, string] => [
    `the separator ${dash}`,
    app.replace('---', dash),
    lineOf(app, '---'),
    `has ${dash} instead of ---`,
  ]),
])('%s is named, and the YAML inside is checked on its own lines', async (_, text, line, words) => {
  expect(await check(text)).toMatchObject({
    code: 2,
    findings: [
      { rule: 'unreadable', line, message: saying(words) },
      { line: lineOf(text, '8080'), fixes: [{ description: 'Change 8080 to 80', outcome: 'partly' }] },
    ],
  });
});

test.each([
  ['a fence in a value', core('ConfigMap', 'a', `data:\n  a: |\n${prefixed(`${FENCE}\n${app}${FENCE}\n—`, '    ')}`)],
  ['a heredoc in a value', `data:\n  a: |\n${prefixed(`cat <<EOF\n${app}EOF\n`, '    ')}${core('ConfigMap', 'a')}`],
  ['a heredoc in a comment', `# cat <<EOF\n${web}`],
  ['indentation that kubectl accepts', joined(prefixed(web, '  '), prefixed(service, '  '))],
  ['JSON with tabs', JSON.stringify(readYaml(web), null, '\t')],
  ['typographic quotes that are text', core('ConfigMap', 'a', 'data:\n  a: "“Hi”"\n  b: |\n    “Hi”\n  c: “A” or “B”')],
])('%s is left alone', async (_, text) => {
  expect(unwrap(text)).toEqual({ text });
  // A ConfigMap alone runs nothing.
  expect(await check(text)).toMatchObject({ code: text.includes('ConfigMap') ? 3 : 0, findings: [] });
});

test('other imports still refuse wrapped text', () => {
  expect(planImport([{ path: 'a.yaml', text: `${FENCE}\n${web}${FENCE}\n` }])).toMatchObject({ code: 'empty' });
});

test('CR line ends give the same result as LF, and a note about kubectl', async () => {
  const text = app.replaceAll('\n', '\r');
  expect(await check(text)).toEqual(await check(app));
  expect((await run(text, '--no-fixes')).out).toMatch(/CR characters[^]*first\s+document/);
});

test('a JSON array is refused as by kubectl, and its objects have their file and line', async () => {
  const text = JSON.stringify([readYaml(web), readYaml(wrongPort)], null, 2);
  expect(await check(text)).toMatchObject({
    code: 2,
    findings: [
      { rule: 'unreadable', line: 1, message: saying('kubectl refuses an array') },
      { file: 'app.yaml', line: lineOf(text, '8080'), fixes: [{ description: 'Change 8080 to 80' }] },
    ],
  });
});

describe('typographic quotes', () => {
  test.each([
    ['an official image', deployment('', '', '“nginx:1.27”')],
    ['an own image', deployment('', '', '‘registry.example/web:1’')],
    ['a name', web.replace('name: web', 'name: “web”')],
    ['a name and an image', web.replace('name: web', 'name: “web”').replace('nginx:1.27', '“$&”')],
    ['a version', web.replace('apps/v1', '“apps/v1”')],
    ['a number', web.replace('80', '“80”')],
    ['labels', web.replaceAll('app: web', 'app: „web“')],
    ['quantities', deployment('resources: {limits: {cpu: “1”, memory: “64Mi”}}')],
  ])('around %s are one failure with one fix', async (_, text) => {
    const line = text.split('\n').findIndex((one) => /[“‘]/.test(one)) + 1;
    expect(await check(text)).toMatchObject({
      code: 1,
      findings: [{ line, severity: 'failure', message: saying('typographic'), fixes: [{ outcome: 'works' }] }],
    });
  });

  test('around a value that Kubernetes accepts are suspected', async () => {
    expect(await check(deployment('env: [{name: DEBUG, value: “true”}]'))).toMatchObject({
      code: 0,
      findings: [{ line: 17, severity: 'suspected', fixes: [{ description: 'Change “true” to true' }] }],
    });
  });

  test("around a Secret's value are named without the value", async () => {
    const text = joined(core('Secret', 'a', 'stringData: {pw: “hunter2-x”}'), deployment('args: [“hunter2-x”]'));
    const result = await check(text);
    expect(result.findings[0]).toMatchObject({ rule: 'quotes', line: 4, fixes: [] });
    expect(JSON.stringify(result)).not.toContain('hunter2');
  });

  test('that break the syntax are named', async () => {
    expect(await run(core('ConfigMap', 'a', 'data:\n  a: “b: c”'))).toEqual({
      code: 2,
      out: saying('app.yaml:5: This line has typographic quotes'),
    });
  });
});

test.each([
  ['registry.example/MyApp:V1', 'must be lowercase', 'registry.example/myapp:V1'],
  ['Nginx', 'must be lowercase', 'nginx'],
  ['https://registry.example/web:1', "can't start with https://", 'registry.example/web:1'],
  ['acme/web :1', '(U+0020)', 'acme/web:1'],
  ['acme/my–web:1', '"–" (U+2013)', 'acme/my-web:1'],
  ['acme/web:1+2', 'the character "+"', undefined],
  ['acme/web:${TAG}', '${TAG} is a placeholder', undefined],
  ['acme/web:1:2', 'with one tag', undefined],
  ['acme//web', 'No part may be empty', undefined],
])('the invalid image %s has its line and its reason', async (image, reason, meant) => {
  const fixes = meant ? [{ description: `Change ${image} to ${meant}`, outcome: 'works' }] : [];
  expect(await check(deployment('', '', image))).toMatchObject({
    code: 1,
    findings: [{ rule: 'imageName', line: 16, message: saying(reason), fixes }],
  });
});

describe('a missing object beside an unused one', () => {
  const secret = (name: string): string => core('Secret', name, 'stringData: {pw: made-up-1}');
  const uses = (name: string): string => deployment(`envFrom: [{secretRef: {name: ${name}}}]`);
  const claim = (name: string): string =>
    core('PersistentVolumeClaim', name, 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}');
  const mounts = (volume: string): string =>
    deployment('volumeMounts: [{name: a, mountPath: /data}]', `volumes: [{name: a, ${volume}}]`);

  test.each([
    ['db-password', 'db-pass', [uses('db-password'), secret('db-pass')]],
    ['db-password', 'db-login', [uses('db-password'), secret('db-login')]],
    ['db-creds', 'database-credentials', [uses('db-creds'), secret('database-credentials')]],
    ['web-props', 'web-properties', [mounts('configMap: {name: web-props}'), core('ConfigMap', 'web-properties')]],
    [
      'pg-data',
      'postgres-data',
      [mounts('persistentVolumeClaim: {claimName: pg-data}'), claim('postgres-data'), claim('logs')],
    ],
  ])('%s is suspected to mean %s', async (written, meant, documents) => {
    const { code, findings, added } = await check(joined(...documents));
    expect([code, added, findings]).toMatchObject([3, [], [{ rule: 'missingObject', severity: 'suspected' }]]);
    expect(findings[0].fixes[0]).toMatchObject({ description: `Change ${written} to ${meant}`, outcome: 'works' });
  });

  test.each([
    ['another purpose', [uses('db-password'), secret('db-user')]],
    ['another owner', [uses('db-password'), secret('mq-pass')]],
    ['only a prefix', [uses('post'), secret('postgres')]],
    ['a similar one in use', [uses('db-password'), uses('db-pass').replaceAll('web', 'api'), secret('db-pass')]],
  ])('raises nothing for %s', async (_, documents) => {
    expect(await check(joined(...documents))).toMatchObject({ code: 0, findings: [], added: [{ kind: 'Secret' }] });
  });
});
