import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { click, press, shows } from '../../../../tests/harness/app/find.ts';
import { store } from '../../../app/state/index.ts';

const OFFER = 'Watch it step by step';

test("the status says what a view shows, and offers the steps of the user's last change", async () => {
  const app = await openApp();
  await click('tab', 'History');
  await shows("view shows one workload's replicas over time");
  expect(screen.queryByRole('button', { name: OFFER })).toBeNull();
  const watch = async (line: string): Promise<string | undefined> => {
    await app.command({ type: 'play' });
    await app.command({ type: 'kubectl', line });
    await app.advanceBy(30_000);
    await app.wait(300);
    await press(OFFER);
    return store().storyPlayer.state.getState().story?.id;
  };
  expect(await watch('create deployment web --image=nginx')).toBe('birth');
  await press('Leave the story');
  expect(await watch('rollout restart deployment web')).toBe('rollout');
  await press('Leave the story');
  expect(await watch('expose deployment web --port=80')).toBeUndefined();
  expect(store().trail.getState().onward).toBe(true);
});
