import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { click, find, press } from '../../../../tests/harness/app/find.ts';
import { download } from '../../../../tests/harness/app/download.ts';

test('a session is shared as a link, a QR code, a file, and its objects as YAML', async () => {
  const app = await openApp();
  await click('tab', 'Manifest');
  await press('Apply');
  await app.advanceTo(60_000);
  await app.user.click(screen.getAllByRole('button', { name: 'Share' })[0]!);
  const dialog = await find('dialog', 'Share this session');
  await app.user.click(within(dialog).getByText('QR code'));
  await find('img', 'QR code for the link', dialog);
  expect(within(dialog).getByRole<HTMLInputElement>('textbox', { name: /^Share/ }).value).toMatch(/#z=.*&replay$/);
  expect(dialog).toHaveAccessibleDescription(/as it is now and offers a replay/);

  await app.user.click(within(dialog).getByText('Save as a file'));
  expect(within(dialog).queryByRole('img')).toBeNull();
  const session = JSON.parse(await download('Session', dialog)) as { commands: unknown[] };
  expect(session.commands).toHaveLength(1);
  const yaml = await download('Objects as YAML', dialog);
  expect(yaml).toMatch(
    /^apiVersion: apps\/v1\nkind: Deployment\nmetadata:\n {2}labels:\n {4}app: nginx\n {2}name: nginx-deployment/,
  );
  expect(yaml).not.toMatch(/status:|resourceVersion|kind: Pod\b/);
});
