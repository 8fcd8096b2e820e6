import { expect, test } from 'vitest';
import { freshSession, type SessionFile, type SimulationCommand } from '../../protocol/index.ts';
import { readYaml, toYaml } from '../../yaml/index.ts';
import { ImportedValues } from './imported-values.ts';

const configMap = (name: string, namespace: string, text: string) => ({
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data: { KEY: text },
});
const container = {
  env: [
    { name: 'URL', value: 'private-url' },
    { name: 'MODE', valueFrom: { configMapKeyRef: { name: 'one-key', key: 'KEY' } } },
  ],
  envFrom: [{ configMapRef: { name: 'all-keys' } }],
};
const template = { spec: { initContainers: [container], tolerations: [{ key: 'pool', value: 'public-pool' }] } };
const cronJob = { kind: 'CronJob', metadata: { name: 'a', namespace: 'shop' }, spec: { jobTemplate: { template } } };
const objects = [
  configMap('all-keys', 'shop', 'private-all'),
  configMap('one-key', 'shop', 'private-one'),
  configMap('one-key', 'blog', 'public-other'),
  cronJob,
];

function sessionOf(...later: SimulationCommand[]): SessionFile {
  const commands = [{ type: 'import', manifest: JSON.stringify(objects) } as const, ...later];
  return { ...freshSession(), commands: commands.map((command) => ({ atUs: 1, command })) };
}

const hidden = (session: SessionFile): SessionFile => new ImportedValues(session).hideIn(session);

test('environment values are hidden in the log, in other futures and in the clusters of slides', () => {
  const session = sessionOf();
  const link = hidden({
    ...session,
    arrivesAt: { atUs: 1, stateHash: 'abc' },
    futures: [{ toUs: 2, commands: session.commands }],
    bookmarks: [{ atUs: 1, name: 'One', cluster: session }],
  });
  expect(JSON.stringify(link)).not.toContain('private-');
  expect(JSON.stringify(link.commands).match(/public-\w+/g)).toEqual(['public-other', 'public-pool']);
  expect(link.arrivesAt).toBeUndefined();
});

test('a later edit of an imported object gets the same placeholders, and keeps what the user added', () => {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(cronJob) };
  const env = [container.env[0], { name: 'NEW', value: 'typed' }];
  const text = toYaml({ metadata: { annotations }, spec: { containers: [{ env }] } });
  const other = { type: 'apply', manifest: '# Mine\nkind: Namespace' } as const;
  const { commands } = hidden(sessionOf({ type: 'editor', terminal: '1', edit: 1, text }, other));
  const [imported, edited, applied] = commands.map(({ command }) => command as { manifest?: string; text?: string });
  expect(edited!.text).not.toContain('private-');
  const value = /"URL","value":"(.*?)"/.exec(imported!.manifest!)![1];
  expect(readYaml(edited!.text!)).toMatchObject({ spec: { containers: [{ env: [{ value }, { value: 'typed' }] }] } });
  expect(applied).toEqual(other);
});

test('a session without an import stays as it is', () => {
  const session = { ...freshSession(), arrivesAt: { atUs: 1, stateHash: 'abc' } };
  expect(hidden(session)).toBe(session);
});

test('a confirmed call is left out with the variable that it reads', () => {
  const { commands } = hidden(
    sessionOf({ type: 'behavior', behaviors: [{ image: 'a', calls: ['$(URL)', 'db:5432'] }] }),
  );
  expect(commands[1]!.command).toMatchObject({ behaviors: [{ calls: ['db:5432'] }] });
});
