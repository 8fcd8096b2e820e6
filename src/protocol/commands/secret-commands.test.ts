import { expect, test } from 'vitest';
import type { SimulationCommand } from './commands.ts';
import { mayContainSecret } from './secret-commands.ts';

const typed = (input: string): SimulationCommand => ({ type: 'terminal', terminal: 'page', input });
const api = (verb: 'create' | 'patch' | 'list', resource: string, body?: object): SimulationCommand => ({
  type: 'api',
  call: 1,
  request: { verb, group: '', version: 'v1', resource, user: 'admin', userAgent: '', body },
});

test.each<SimulationCommand>([
  { type: 'apply', manifest: 'apiVersion: v1\nkind: Secret\ndata: {a: YQ==}', dryRun: 'client' },
  { type: 'delete-manifest', manifest: '{"kind":"Secret"}' },
  { type: 'kubectl', line: 'apply -f -', stdin: "kind: 'Secret'" },
  { type: 'kubectl', line: '-n shop create secret generic db --from-literal=a=b' },
  { type: 'write-files', files: [{ path: 'course/db.yaml', text: 'kind: Secret' }] },
  { type: 'editor', terminal: 'page', edit: 1, text: 'secretGenerator:\n- name: db' },
  { type: 'input', call: 1, data: 'kubectl create secret tls web\n' },
  typed('k create -n shop --dry-run=client secret generic db --from-literal=a=b\n'),
  typed('echo "{\\"kind\\": \\"Secret\\"}" > db.json\n'),
  typed('stringData:\n'),
  api('patch', 'secrets', { data: { a: 'YQ==' } }),
  api('create', 'configmaps', { data: { 'db.yaml': 'kind: Secret' } }),
])('%j may contain a Secret', (command) => expect(mayContainSecret(command)).toBe(true));

test.each<SimulationCommand>([
  typed('kubectl get secrets -A\n'),
  typed('kubectl explain secret\n'),
  typed('kubectl create role reader --verb=get --resource=secrets\n'),
  { type: 'apply', manifest: 'kind: SecretStore\nspec: {secretName: db}' },
  { type: 'fault', fault: 'power-off', target: 'node-1' },
  api('list', 'secrets'),
])('%j contains no Secret', (command) => expect(mayContainSecret(command)).toBe(false));

test('a packaged chart may contain a Secret', () => {
  expect(mayContainSecret({ type: 'write-files', files: [{ path: 'web.tgz', text: '\x1f\x8b' }] })).toBe(true);
});

test.each(['docker login -u a -p b', 'htpasswd -cb auth a b'])('"%s" may hold a password', (input) => {
  expect(mayContainSecret({ type: 'terminal', terminal: 'main', input })).toBe(true);
});
