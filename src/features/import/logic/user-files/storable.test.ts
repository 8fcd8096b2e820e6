import { expect, test } from 'vitest';
import '../../../../session/preload.ts';
import { core, deployment, joined, service } from '../../tests/manifests.ts';
import { type ImportPlan, planImport } from '../plan.ts';
import type { ImportFile } from '../types.ts';
import { storableFiles } from './storable.ts';

const VALUE = 'hunter2-tiger';
const ENCODED = 'aHVudGVyMi10aWdlcg==';
const LEAK = /hunter2|aHVudGVy/;
const secret = (rest: string): string => core('Secret', 'login', rest);
const copies = deployment(`env: [{name: URL, value: "db://me:${VALUE}@db"}] # ${VALUE}
readinessProbe: {httpGet: {port: 80, path: "/?t=${ENCODED}"}}`);

const filesOf = (...texts: string[]): ImportFile[] => texts.map((text, i) => ({ path: `${i}.yaml`, text }));
const plan = (files: readonly ImportFile[]) => planImport(files, { runsApp: true }) as ImportPlan;
const findings = (files: readonly ImportFile[]) => {
  const { problems, written } = plan(files).summary;
  return [...problems.map(({ hint, field }) => [hint, field]), ...written!.mistakes];
};

test.each([
  [true, secret(`data: {pw: ${ENCODED}} # ${VALUE}`)],
  [true, secret(`stringData:\n  pw: hunter2-old\n  pw: |\n    ${VALUE}`)],
  [true, secret(`stringData: {a: &a ${VALUE}, b: *a}`)],
  [
    true,
    `{"kind": "List", "items": [{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "data": {"a": "${ENCODED}"}}]}`,
  ],
  [false, secret(`data: {pw: ${VALUE}}`)],
  [false, secret(`data:\npw: ${ENCODED}`)],
  [false, secret(`data:\n  pw:${VALUE}`)],
  [false, secret(`stringData: {pw=${VALUE}}`)],
  [false, secret(`data:\n- pw=${VALUE}`)],
  [false, secret(`spec: {data: {pw: ${ENCODED}}}`)],
  [false, secret(`type: kubernetes.io/dockerconfigjson\nstringData: {.dockerconfigjson: ${VALUE}}`)],
  [false, core('Secret', `a, data: {pw: ${ENCODED}}`)],
  [false, `apiVersion: v1\nkind: Secret\npw: ${VALUE}`],
  [false, core('Secrte', 'a', `data: {pw: ${ENCODED}}`)],
  [false, `kind: secret\ndata: {pw: ${ENCODED}}`],
  [false, secret(`data: {pw: ${ENCODED}}`) + service],
])('Secret %# and its copies reach neither a plan nor storage, and it stays valid: %s', (isValid, text) => {
  const files = filesOf(text, copies);
  const stored = storableFiles(files)!;
  expect(JSON.stringify([stored, plan(files), planImport(files, { hidesAllCopies: true })])).not.toMatch(LEAK);
  expect(findings(files).length === 0).toBe(isValid);
  expect(findings(stored)).toEqual(findings(files));
  expect(storableFiles(stored)!.map((file) => file.text)).toEqual(stored.map((file) => file.text));
});

test.each([
  `data:\n  pw: ${ENCODED}\n x: y`,
  `stringData: {pw: !!int hunter2, b: ${VALUE}}`,
  `stringData:\n  a: {{ hunter2 }}\n  pw: "${VALUE}`,
  `stringData:\n  pw: ${VALUE}\n-----hunter2`,
  `stringData:\n\u00a0\u00a0pw: ${VALUE}`,
  `stringData:\n\u00a0\u00a0pw:\u00a0${VALUE}`,
])("nothing is stored with the unreadable Secret %j, and the plan doesn't quote it", (rest) => {
  const files = filesOf(secret(rest), copies);
  expect(storableFiles(files)).toBeUndefined();
  expect(JSON.stringify(plan(files))).not.toMatch(LEAK);
});

const HIDDEN = 'cGxhY2Vob2xkZXI=';
const LIST = 'apiVersion: v1\nkind: List\nitems:\n';
const lastApplied = (value: string): string =>
  `  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: |\n      ${value}\n`;

/** `«a»b»` stands for a text that is typed as `a` and stored as `b`. Without `b`, it's stored as `placeholder`. */
const MARK = /«([^»]*)»(?:([^«»\n]*)»)?/g;
const login = secret(`stringData: {pw: «${VALUE}»}`);

test.each<[string, string]>([
  [
    'comments',
    `# Notes\n${service}--- # Next\n# Source: a/b.yaml\n${secret(`data: # mine\n  pw:   «${ENCODED}»${HIDDEN}» # TODO: rotate it\n`)}`,
  ],
  ['quotes', secret(`stringData:\n  a: '«${VALUE}»'\n  b: "«x\\ty»"\n  c: «it's»\n  d: «1234»0»\n  e:`)],
  ['a flow map', secret(`data: { a: «${ENCODED}»${HIDDEN}» ,b: "«YQ==»${HIDDEN}»" }`)],
  [
    'block scalars',
    secret(`stringData:\n  a: |- # key\n    «one\n\n    ${VALUE}»\n\n  # next\n  b: >\n    «x\n    y»`),
  ],
  ['an anchor', secret(`stringData: {a: &a «${VALUE}», b: *a, c: !!str «123»}`)],
  ['an alias of a name', `kind: Secret\nmetadata: {name: &n app}\nstringData: {user: «*n»}`],
  ['a repeated key', joined(secret('stringData:\n  pw: «old»\n  pw: «new»'), `${service}spec: {}\n`)],
  ['a value in a key', secret(`stringData: {pw=«${VALUE}»}`)],
  ['a List', `${LIST}- kind: Secret\n  stringData: {pw: «${VALUE}»}\n- kind: Pod\n  # replicas: 3\n  spec: {}\n`],
  ['JSON', `\ufeff{"kind": "Secret",\n\t"stringData": {"pw": "«${VALUE}»"}} {"kind": "Pod", "a": "«${VALUE}»"}`],
  ['objects without a separator', `${service}# One\n${login}# Two\n${service}`],
  ['the end of a document', `${login}... # «${VALUE}»\n`],
  [
    'its last-applied annotation',
    `kind: Secret\nmetadata:\n${lastApplied('«{"apiVersion":"v1","data":{"a":"b2xk"}}»')}`,
  ],
  [
    'a copy in an annotation',
    joined(login, `kind: Pod\nmetadata:\n${lastApplied(`{"env":[{"value":"«${VALUE}»"}]}`)}`),
  ],
  ['copies in comments', `# «${VALUE}»\n--- # «${ENCODED}»\n${login}---\n${deployment(`args: [a] # -p «${VALUE}»`)}`],
  ['a short value in a comment', secret(`data:\n  pw: «cm9vdA==»${HIDDEN}» # that is «root» in base64`)],
  [
    'copies in a script',
    joined(login, core('ConfigMap', 'a', `data:\n  a: > # sh\n    x  # y\n\n    «${VALUE}»\n    z`)),
  ],
  ['a copy in a URL', joined(login, deployment(`env: [{name: A, value: 'db://it''s:«${VALUE}»@db'}]`))],
  [
    'disabled values',
    secret('data:\n  # a: «b2xk»\n  # password: «a b c» # old\n  # c: |\n  #   «x y»\n  #   «z»\n  # The end'),
  ],
  ['a disabled Secret', service + secret(`data: {a: «${ENCODED}», b: «"x, y"»}`).replace(/^/gm, '# ')],
])('only the Secret values change in a file with %s', (_, marked) => {
  for (const lineEnd of ['\n', '\r\n']) {
    const text = marked.replace(MARK, '$1').replaceAll('\n', lineEnd);
    const hidden = marked.replace(MARK, (_all, _typed, by = 'placeholder') => by).replaceAll('\n', lineEnd);
    const stored = storableFiles(filesOf(text, `# Notes\n${service}`))!;
    expect(stored).toEqual([
      { path: '0.yaml', text: hidden, isRedacted: true },
      { path: '1.yaml', text: `# Notes\n${service}` },
    ]);
    expect(storableFiles(stored)).toEqual(stored);
  }
});

test.each([
  `# Mine\n${deployment('envFrom: [{secretRef: {name: login}}]\nports: [')}`,
  joined(core('ConfigMap', 'a', 'data: {a: b}'), `${service}\tx`),
  'ports: [',
  'replicas: 3',
])("the invalid text %j can't hold a Secret, and is stored as it is", (text) => {
  expect(storableFiles(filesOf(text, service))).toEqual(filesOf(text, service));
});

test.each([
  joined(secret(`data: {pw: ${ENCODED}}`), `${copies}ports: [`),
  core('Secrte', 'a', `data: {pw: ${ENCODED}`),
  `${service}--- {kind: Secret, pw: ${VALUE}}`,
  `${service}...\n${secret(`data: {pw: ${ENCODED}}`).replace(/^/gm, ' ')}`,
  `{"kind": "Pod",} {"data": {"a": "${ENCODED}"}}`,
  `password: ${VALUE}`,
  `kind: Config\nusers: [{user: {token: ${VALUE}}}]`,
  `kubectl create secret generic a --from-literal=a=${VALUE}`,
])("the invalid text %j may hold a Secret, and isn't stored", (text) => {
  expect(storableFiles(filesOf(text))).toBeUndefined();
});

test("rewriting a file doesn't change the type of a value", () => {
  const text = joined(
    secret(''),
    core('ConfigMap', 'a', 'data: {a: "yes", b: "0644", c: "n", d: "1e3", e: "1_000", f: "on"} #'),
  );
  expect(findings(storableFiles(filesOf(text))!)).toEqual([]);
});

test('a short password is replaced only where a password belongs, and a word that is valid base64 is noticed', () => {
  const env = 'env: [{name: DB_PASSWORD, value: root}, {name: DB, value: "mysql://root:root@db"}]';
  const stored = storableFiles(filesOf(secret('data: {pw: root}'), deployment(env)))!;
  expect(stored[1].text).toMatch(/value: placeholder[^]*root:placeholder@db/);
  expect(findings(stored)).toMatchObject([{ variant: 'not-encoded' }]);
});
