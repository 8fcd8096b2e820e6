import { expect, test } from 'vitest';
import { schemaOf } from '../../../simulation/cluster/queries/schema-answers.ts';
import { releaseOf } from '../../../simulation/versions/index.ts';
import type { FieldsAt } from '../logic/manifest/field-check.ts';
import { corrected, mistakeIn } from '../logic/manifest/mistakes.ts';
import { refusalOf } from '../logic/manifest/refusal.ts';

const cluster = { release: releaseOf('1.37'), objects: () => [] } as never;
const fieldsAt: FieldsAt = async ({ apiVersion, kind, path }) => schemaOf(cluster, apiVersion, kind, path).fields;

const pod = `kind: Namespace
apiVersion: v1
---
kind: Pod
apiVersion: v1
metadata:
  labels:
    app: web
spec:
  containers:
  - name: web
    image: nginx:1.27
`;
const probe = `    startupProbe:
      httpGet:
        port: 80
      periodSeconds: 5
      failureThreshold: 12
`;
const right = pod + probe;
const find = (text: string) => mistakeIn(text, pod, fieldsAt);

test('a valid manifest has no mistake', async () => expect(await find(right)).toBeUndefined());

test.each([
  ['failureThreshold', 'failureTreshold', 'spelling', { detail: 'failureThreshold' }],
  ['periodSeconds', 'period', 'spelling', { name: 'period' }],
  ['startupProbe', 'startupprobe', 'spelling', {}],
  ['  failure', 'failure', 'indentMore', { name: 'failureThreshold', parent: 'startupProbe', count: 2 }],
  ['period', '  period', 'indentLess', { name: 'periodSeconds', count: 2 }],
  ['failure', ' failure', 'indentLess', { count: 1 }],
  [' period', 'period', 'indentMore', { name: 'periodSeconds', count: 1 }],
  ['  port', 'port', 'indentMore', { parent: 'httpGet' }],
  [probe, probe.replace(/^ {4}/gm, ''), 'indentMore', { name: 'startupProbe', count: 4 }],
  [probe, probe.replace(/^ /gm, '   '), 'indentLess', { name: 'startupProbe', count: 2 }],
  [probe, probe.replace(/^ {6}/gm, '    '), 'indentMore', { name: 'httpGet' }],
  [probe, probe.replace(/: /g, ':'), 'space', {}],
  ['port: 80', 'port:80', 'space', {}],
  ['Seconds: 5', 'Seconds 5', 'colon', { name: 'periodSeconds' }],
  ['Seconds: 5', 'Seconds=5', 'colon', {}],
  ['      period', '\t\t\tperiod', 'tab', {}],
  ['- name', '-name', 'dash', {}],
])('%j written as %j is named and corrected', async (good, bad, reason, params) => {
  const text = right.replace(good, bad);
  const mistake = await find(text);
  expect(mistake).toMatchObject({ reason, params });
  expect(corrected(text, mistake!.fix!)).toBe(right);
});

test.each([
  ['Seconds: 5', 'Seconds: 5s', 'integer', 'periodSeconds'],
  ['app: web', 'app: 2', 'quotes', 'app'],
  ['  port: 80', '- port: 80', 'notList', 'httpGet'],
  [probe, '    env:\n      name: A', 'list', 'env'],
  [probe, '    resources: {limits: {memory: 64MB}}', 'quantity', 'memory'],
  [probe, '    resources: {memory: 64Mi}', 'unknown', 'memory'],
  [probe, '    limits: {memory: 64Mi}', 'elsewhere', 'limits'],
  [probe, '    resources: {limits: {memory: 300m}}', 'milli', 'memory'],
  ['spec:', '    labels:\n      a: b\nspec:', 'repeated', 'labels'],
  ['kind: Pod', 'kind: Pod\n    tty: true', 'elsewhere', 'tty: true'],
  [probe, '    image: httpd', 'duplicate', 'image'],
  ['spec:', '  color: red\nspec:', 'unknown', 'color'],
  ['port: 80', 'port: "80', 'syntax', 'port: "80'],
])('%j written as %j is marked, without a guess', async (good, bad, reason, marked) => {
  const text = right.replace(good, bad);
  const { from, to, ...mistake } = (await find(text))!;
  expect([mistake.reason, text.slice(from, to), mistake.fix]).toEqual([reason, marked, undefined]);
});

test.each([
  [
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"a":"b"}}: field is immutable',
    'immutable',
    '',
  ],
  ['spec.containers[0].image: Required value', 'required', ''],
  ['spec.type: Unsupported value: "a": supported values: "B", "C"', 'unsupported', '`B`, `C`'],
  [
    'spec.replicas: Invalid value: -1: must be greater than or equal to 0',
    'invalid',
    'must be greater than or equal to 0',
  ],
  ['a.labels: Invalid value: {"app":"b"}: `selector` does not match', 'invalid', '`selector` does not match'],
  [
    'Error from server (NotFound): error when creating "STDIN": namespaces "a" not found',
    'refused',
    'namespaces "a" not found',
  ],
])("the server's %j is shortened", (message, reason, detail) => {
  expect(refusalOf({ message, from: 0, to: 0 })).toMatchObject({ reason, params: { detail } });
});

test("a field that is indented among labels isn't taken for a label, even if its value is wrong too", async () => {
  const text = right.replace('spec:', '    finalizers:\n    - 1\nspec:');
  expect(await find(text)).toMatchObject({ reason: 'indentLess', params: { name: 'finalizers', parent: 'metadata' } });
});

test("plain text in a Secret's data isn't blamed on kubectl's patch", () => {
  const message = 'patch: Invalid value: "": error decoding from json: illegal base64 data at input byte 4';
  const text = 'kind: Secret\nmetadata:\n  name: db1\ndata:\n  user: YQ==\n  password: tulip42\ntype: Opaque\n';
  const { reason, from, to } = refusalOf({ message, from: 0, to: 0 }, text);
  expect([reason, text.slice(from, to)]).toEqual(['base64', 'password: tulip42']);
});

test("a kind in lowercase isn't reported with the API server's source file", () => {
  const message = 'no kind "pod" is registered for version "v1" in scheme "pkg/api/legacyscheme/scheme.go:30"';
  expect(refusalOf({ message, from: 0, to: 0 })).toMatchObject({ reason: 'kind', params: { name: 'pod' } });
});

test("a field that exists nowhere isn't said to be wrongly indented", async () => {
  const mistake = await find(right.replace('kind: Pod\n', 'kind: Pod\n  password: tulip\n'));
  expect(mistake).toMatchObject({ reason: 'unknown', params: { name: 'password' } });
});
