import { act } from '@testing-library/react';
import { expect, test } from 'vitest';
import { navigate, store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { find } from '../harness/app/find.ts';
import { encodeShareLink } from '../harness/share-link.ts';

/** Each pod's position and size on its node, by its name. */
const places = (): Record<string, string> =>
  Object.fromEntries(
    [...document.querySelectorAll<HTMLElement>('.pod-field .pod__place > .pod')].map((pod) => [
      pod.getAttribute('aria-label')!,
      pod.parentElement!.style.cssText,
    ]),
  );

test('pods have the same places live, after another view, after a rewind and through a link', async () => {
  const app = await openApp({ hash: '#start=live-tiers@1.37' });
  await find('button', 'db-0');
  const moments: { readonly atUs: number; readonly live: Record<string, string> }[] = [];
  for (const line of [
    'scale deployment web --replicas=12',
    'rollout restart deployment api',
    'scale deployment web --replicas=3',
    'delete pod -l app=web --wait=false',
  ]) {
    act(() => void store().act({ type: 'kubectl', line }));
    for (const ms of [500, 1_500, 40_000]) await app.advanceBy(ms);
    await app.wait(1_000);
    moments.push({ atUs: store().playback.getState().nowUs, live: places() });
  }
  expect(moments.map(({ live }) => Object.keys(live).filter((name) => name.startsWith('web')).length)).toEqual([
    12, 12, 3, 3,
  ]);
  const last = moments.at(-1)!;
  const link = encodeShareLink({ ...store().session.file, playheadUs: last.atUs });

  act(() => navigate({ view: 'capacity' }));
  await find('figure', 'Capacity view');
  act(() => navigate({ view: 'cluster' }));
  await app.wait(1_000);
  expect(places()).toEqual(last.live);

  for (const { atUs, live } of [1, 2, 0].map((at) => moments[at]!)) {
    act(() => store().seek(atUs));
    await app.wait(1_000);
    expect(places()).toEqual(live);
  }

  await app.startOver();
  await app.reload(link);
  await app.wait(1_000);
  expect(places()).toEqual(last.live);
}, 120_000);
