import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { find, press } from '../../../../tests/harness/app/find.ts';

test('a stopped scheduler gets experiments, which can be closed, reopened and left for its role', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'fault', fault: 'stop', target: 'kube-scheduler' });
  const list = await find('group', 'What still works?');
  expect(within(list).getAllByRole('img', { name: 'No result yet' })).toHaveLength(5);
  await press('Try: A deleted pod is replaced');
  await within(list).findByRole('progressbar');
  await app.advanceBy(46_000);
  await within(list).findByRole('img', { name: "Doesn't work" });
  await press("Show the cluster's status");
  await press('What still works?');
  expect(await find('group', 'What still works?')).toHaveTextContent(
    /shop-\w{5} was created, but nothing picked its node/,
  );
  await press('Do its job yourself');
  await screen.findByRole('region', { name: 'Your roles' });
});
