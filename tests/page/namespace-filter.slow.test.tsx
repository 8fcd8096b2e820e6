import { act, screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { navigate } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { click, find, shows } from '../harness/app/find.ts';
import { offer } from '../harness/app/offers.ts';

test('the filter appears with a second namespace, hides the other one, and the guide takes it off', async () => {
  const app = await openApp({ hash: '#start=live-shop@1.37' });
  await find('group', 'Deployment shop');
  expect(screen.queryByRole('combobox', { name: 'Namespace' })).toBeNull();
  await app.command({ type: 'kubectl', line: 'create namespace staging' });
  await app.command({ type: 'kubectl', line: 'create deployment shop -n staging --image=nginx:1.27' });
  await app.advanceBy(20_000);
  await find('button', 'Scale default/shop up');

  (await find('combobox', 'Namespace')).focus();
  await app.user.keyboard('{Enter}');
  await click('option', 'Namespace staging');
  await waitFor(() => expect(screen.getAllByRole('button', { name: /^(shop|cart)-/ })).toHaveLength(1));
  for (const name of ['Users', 'Deployment cart', 'Service shop'])
    expect(screen.queryByRole('group', { name })).toBeNull();

  // Explore replaces the last result with a summary, which says what it leaves out.
  await click('tab', 'Explore');
  await shows('The namespace filter hides 5 more of your pods.');

  await offer('Show all namespaces');
  act(() => navigate({ mode: 'stage' }));
  await find('group', 'Deployment staging/shop');
  await find('group', 'Users');
});
