import { expect, test } from 'vitest';
import { countApplied, countErrors, missingNamespaces, previewOf, unreachableIn } from './kubectl-errors.ts';

const noNamespace = (name: string): string =>
  `Error from server (NotFound): error when creating "STDIN": namespaces "${name}" not found\n`;
const NO_KIND = `resource mapping not found for name: "f" namespace: "" from "STDIN": no matches for kind "Foo" in version "x.io/v1"
ensure CRDs are installed first\n`;
const BAD_PATCH = `Error from server (Invalid): error when applying patch:
{"data":{"a":"${'b'.repeat(500)}"}}
to:
Resource: "/v1, Resource=configmaps", GroupVersionKind: "/v1, Kind=ConfigMap"
Name: "ok", Namespace: "default"
for: "STDIN": ConfigMap "ok" is invalid: data: Forbidden: field is immutable`;

test.each([
  ['namespace', noNamespace('shop')],
  ['kind', NO_KIND],
  ['invalid', BAD_PATCH],
  ['invalid', 'error validating "STDIN": error validating data: apiVersion not set'],
  ['exists', 'Error from server (AlreadyExists): configmaps "a" already exists'],
  ['missing', 'Error from server (NotFound): namespaces "shop" not found'],
  ['forbidden', 'Error from server (Forbidden): error when creating "STDIN": pods "a" is forbidden: exceeded quota'],
  ['other', 'Error from server (InternalError): etcdserver: request timed out'],
])('one error with the reason %s, however many lines it has (%#)', (reason, stderr) => {
  expect(countErrors(stderr)).toEqual([[reason, 1]]);
});

test('mixed reasons are sorted by frequency, and warnings are not errors', () => {
  expect(countErrors(`Warning: deprecated\n${NO_KIND}${noNamespace('a')}${noNamespace('b')}${BAD_PATCH}`)).toEqual([
    ['namespace', 2],
    ['kind', 1],
    ['invalid', 1],
  ]);
  expect(countErrors('')).toEqual([]);
});

test('each missing namespace is listed once, unless its name is invalid', () => {
  const names = ['shop', 'a', 'shop', 'Bad_Name', 'x; echo y', 'n'.repeat(64)];
  expect(missingNamespaces(names.map(noNamespace).join(''))).toEqual(['shop', 'a']);
});

test('objects count as applied unless it was a dry run', () => {
  expect(countApplied('pod/a created\npod/b unchanged\npod/c configured\npod/d created (server dry run)\n')).toBe(3);
});

test('only long messages are shortened', () => {
  expect(previewOf(noNamespace('shop'))).toBeUndefined();
  expect(previewOf('😀'.repeat(1_000_000))).toBe(`${'😀'.repeat(160)}…`);
  expect(previewOf('a\nb\nc\nd\ne\nf')).toBe('a b c d e f');
  expect(previewOf(BAD_PATCH)).toBe('ConfigMap "ok" is invalid: data: Forbidden: field is immutable');
});

test.each([
  ['apiServer', 'error: no objects passed to scale connection refused'],
  ['apiServer', 'error: failed to create deployment: timeout'],
  [
    'apiServer',
    'The connection to the server control-plane:6443 was refused - did you specify the right host or port?',
  ],
  ['apiServer', 'Unable to connect to the server: EOF'],
  ['etcd', 'error: no objects passed to scale etcdserver: request timed out'],
  ['etcd', 'Error from server (Timeout): Timeout: request did not complete within requested timeout'],
  [undefined, 'error: failed to create deployment: failed calling webhook "a": dial tcp: connect: connection refused'],
  [undefined, 'Unable to connect to the server: tls: failed to verify certificate'],
  [undefined, 'error: timed out waiting for the condition'],
  [undefined, 'error: unknown flag: --timeout'],
])('%s is unreachable in "%s"', (component, stderr) => {
  expect(unreachableIn(`${stderr}\n`)).toBe(component);
});
