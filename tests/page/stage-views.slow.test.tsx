import { act, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { navigate, store } from '../../src/app/state/index.ts';
import { currentView } from '../../src/features/slides/page/current-view.ts';
import { freshSession, MAX_DETAILED_NODES, workers } from '../../src/protocol/index.ts';
import { viewNames, type ViewName } from '../../src/protocol/teaching/views.ts';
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

test('every view outlives its subject, and draws the past and a large cluster', async () => {
  const app = await openApp({ hash: '#start=shop' });
  await app.command({ type: 'pause' });
  const show = async (name: ViewName, subject?: string): Promise<void> => {
    act(() => navigate({ view: name, subject }));
    await waitFor(() => expect(document.querySelector('.drawn-view__content')).not.toBeEmptyDOMElement());
  };
  const drawnViews = viewNames.filter((name) => name !== 'cluster');
  const { nowMs } = await app.state();
  for (const name of drawnViews) {
    const pod = store()
      .world.byResource.keys('pods')
      .find((key) => key.includes('/shop-'))!;
    await show(name, pod);
    void store().act({ type: 'kubectl', line: `kubectl delete pod ${pod.split('/')[2]} --force` });
    await app.advanceBy(500);
    expect(store().world.object(pod)).toBeUndefined();
    await app.wait(200);
  }
  act(() => store().seek(nowMs * 1_000));
  for (const name of drawnViews) await show(name);

  const running = [{ name: 'web', replicas: 70, image: 'nginx' }];
  act(() => store().start(freshSession('large', workers({ count: MAX_DETAILED_NODES + 1, hollow: true, running }))));
  await waitFor(() => expect(store().world.machinesByRole.count('worker')).toBe(MAX_DETAILED_NODES + 1), {
    timeout: 60_000,
  });
  for (const name of drawnViews) await show(name);
  expect(app.errors).toEqual([]);
});
