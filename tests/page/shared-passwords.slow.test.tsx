import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { privateDataIn } from '../../src/app/export/private-data.ts';
import { importedSession } from '../../src/features/import/tests/imported-session.ts';
import { ShareDialog } from '../../src/features/share/page/ShareDialog.tsx';
import { freshSession } from '../../src/protocol/index.ts';
import { openStore } from '../harness/component.ts';

const SECRET = '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: made-up-secret}}';
const podWith = (fields: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {containers: [{name: c, image: acme/app, ${fields}}]}}`;
const link = (): string | undefined => screen.queryByRole<HTMLInputElement>('textbox', { name: 'Share' })?.value;

async function share(manifest: string): Promise<void> {
  const { store, until } = await openStore();
  const session = importedSession(`${SECRET}\n---\n${manifest}`);
  store.start(session);
  await until(() => store.session.file.seed === session.seed && store.world.object('secrets/default/db') !== undefined);
  render(<ShareDialog onClose={() => {}} />);
}

async function expectQuestion(): Promise<void> {
  expect(await screen.findByRole('alert')).toHaveTextContent('This session contains Secrets or passwords');
  expect(link()).toBeUndefined();
  await userEvent.click(screen.getByRole('button', { name: 'Share with Secrets' }));
  await expect.poll(link).toContain('#z=');
}

test.each([
  podWith('args: [--db-password=made-up-argument]'),
  '{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {app.ini: "url=postgres://app:made-up@db/app"}}',
])('there is no link to an import of %s until the sender agrees', async (manifest) => {
  await share(manifest);
  await expectQuestion();
});

test('an imported env value is asked about only if the link would include it', async () => {
  await share(podWith('env: [{name: DB_PASSWORD, value: made-up-variable}]'));
  await expect.poll(link).toContain('#z=');
  await userEvent.click(screen.getByRole('checkbox', { name: 'Environment values of imported objects' }));
  await expectQuestion();
});

test('a file with a password is asked about, also if it was typed line by line', async () => {
  await openStore();
  const commands = ['- name: DB_PASSWORD\n', '  value: made-up\n'].map((input) => ({
    atUs: 1,
    command: { type: 'terminal', terminal: 'page', input },
  }));
  for (const text of [podWith('args: [--password, made-up]'), JSON.stringify({ ...freshSession(), commands })])
    expect(await privateDataIn([text])).toEqual({ secrets: [], hasImportedValues: false });
  expect(await privateDataIn([podWith('args: ["--password=$(DB_PASSWORD)"]')])).toBeUndefined();
});
