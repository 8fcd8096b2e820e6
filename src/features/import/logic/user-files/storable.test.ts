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

test('only a file that had a Secret loses its comments', () => {
  const commented = `# Notes\n${service}`;
  const disabled = secret(`data: {pw: ${ENCODED}}`).replace(/^/gm, '# ');
  const [plain, ...others] = storableFiles(filesOf(commented, joined(commented, secret('')), service + disabled))!;
  expect(plain).toEqual({ path: '0.yaml', text: commented });
  expect(others).toMatchObject([0, 1].map(() => ({ isRedacted: true, text: expect.not.stringContaining('#') })));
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
