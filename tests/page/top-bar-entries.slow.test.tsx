import { act, screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { startPreset } from '../../src/app/shell/cluster-editor/start-preset.ts';
import { navigate, store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { click, find, press, region, shows } from '../harness/app/find.ts';

const openTabs = (): (string | null)[] =>
  [...screen.getByRole('navigation', { name: 'Rail' }).querySelectorAll('[aria-selected="true"]')].map(
    (tab) => tab.textContent,
  );

test('every entry of the top bar closes with its button, Escape or its tab, and only one is open', async () => {
  const app = await openApp();
  for (const name of ['Learn', 'Build', 'Break', 'Explore', 'Teach']) {
    const ways = [() => press(`Close ${name}`), () => app.user.keyboard('{Escape}'), () => click('tab', name)];
    for (const close of ways) {
      await click('tab', name);
      await find('button', `Close ${name}`);
      expect(openTabs()).toEqual([name]);
      await close();
      await waitFor(() => expect(openTabs()).toEqual([]));
      expect(screen.getByRole('tab', { name })).toHaveFocus();
    }
    await click('tab', name);
  }
});

test('Learn closes when the user asks for something that it would hide', async () => {
  await openApp();
  for (const ask of [
    () => startPreset('one'),
    () => store().offerLine(),
    () => navigate({ view: 'app' }),
    () => navigate({ mode: 'text' }),
  ]) {
    await click('tab', 'Learn');
    await region('Course');
    act(ask);
    await waitFor(() => expect(openTabs()).toEqual([]));
  }
});

test('#course=hour opens Learn, also over a broken cluster, and another name is refused', async () => {
  const app = await openApp({ hash: '#course=hour' });
  await find('button', 'Start', await region('Kubernetes in an hour'));
  await press('Close Learn');
  await app.command({ type: 'fault', fault: 'stop', target: 'control-plane/kube-scheduler' });
  await find('group', 'What still works?');
  await app.reload('#course=hour');
  await app.wait(2_000);
  expect(openTabs()).toEqual(['Learn']);
  await app.reload('#course=week');
  await shows('There is no course called “week”');
  expect(openTabs()).toEqual([]);
});
