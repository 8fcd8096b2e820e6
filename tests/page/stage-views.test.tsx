import { waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { currentView } from '../../src/features/slides/page/current-view.ts';
import { openApp } from '../harness/app.tsx';
import { click, find, press, region } from '../harness/app/find.ts';

test('a link, the palette, text mode, a story and the opening each lead to the right view', async () => {
  const app = await openApp({ first: true, hash: '?view=capacity&subject=deployment/cart#start=shop' });
  await find('figure', 'Capacity view');
  expect(currentView()).toMatchObject({ view: 'capacity', subject: 'deployment/cart' });

  const about = store().world.byResource.keys('pods')[0]!;
  store().storyPlayer.begin({ id: 'birth', about });
  await find('figure', 'Cluster view');
  store().storyPlayer.leave();
  await find('figure', 'Capacity view');
  expect(store().view.getState().subject).toBe('deployment/cart');

  await press('Power off node-2');
  await find('figure', 'Cluster view');
  expect(location.search).toBe('');

  await app.user.keyboard('t');
  const text = await region('The stage as text');
  await press('Command palette');
  await app.user.keyboard('capacity view');
  await click('option', 'Open the Capacity view');
  const capacity = await find('region', 'Capacity view', text);
  await waitFor(() => expect(within(capacity).getByRole('list')).toHaveTextContent('node-1'));
  expect(text.querySelector('.picture')).toBeNull();
});
