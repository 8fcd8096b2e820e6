import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';

test('a command typed in the terminal puts a pod on the stage, and a reload keeps it', async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 20 });
  await app.user.click(screen.getByRole('tab', { name: 'Terminal' }));
  await app.user.click(await screen.findByLabelText('Terminal', { selector: 'textarea' }));
  await app.user.paste('kubectl run web --image=nginx');
  await app.wait(100);
  await app.user.keyboard('{Enter}');
  await waitFor(() => expect(document.querySelector('.xterm')).toHaveTextContent('pod/web created'));
  await app.advanceBy(10_000);
  await app.reload();
  await within(screen.getByRole('region', { name: 'Stage' })).findByRole('button', { name: 'web' });
});

test('a node that is selected on the stage opens in the inspector', async () => {
  const app = await openApp({ hash: '#start=shop' });
  screen.getByRole('group', { name: 'node-1' }).focus();
  await app.user.keyboard('{Enter}');
  const inspector = within(await screen.findByRole('complementary', { name: 'Inspector' }));
  await inspector.findByRole('heading', { name: 'node-1' });
});
