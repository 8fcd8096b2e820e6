import { act, render, renderHook, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { connectConcurrently } from '../../../../tests/harness/tab.ts';
import { freshSession, workers, type OwnBookmark } from '../../../protocol/index.ts';
import { useHiddenAfter } from '../../../app/shell/timeline/useHiddenAfter.ts';
import { making } from './present-lesson.ts';
import { SlidesPanel } from './SlidesPanel.tsx';

const S = 1_000_000;
const bookmarks: OwnBookmark[] = [
  { atUs: 10 * S, name: 'Who notices?', choices: ['etcd', 'The node controller'], right: 1 },
  { atUs: 20 * S, name: 'The node controller does' },
];

async function openPanel() {
  const first = { ...freshSession('talk', workers({ count: 1, hollow: true })), playheadUs: 30 * S, bookmarks };
  const tab = await openStore({ first, connect: connectConcurrently });
  render(<SlidesPanel />);
  void tab.store.deck.show(0);
  await tab.until(() => tab.store.deck.state.getState().shown);
  return tab;
}

async function insertStory(): Promise<void> {
  await userEvent.click(await screen.findByRole('button', { name: 'Insert a lesson or story' }));
  const story = await screen.findByRole('menuitem', { name: 'How a pod is created' });
  await userEvent.click(story);
}

test('an open question hides later titles, and a slide hides the later part of the timeline', async () => {
  const { store } = await openPanel();
  expect(screen.queryByText('The node controller does')).toBeNull();
  expect(renderHook(useHiddenAfter).result.current).toBe(10 * S);
  act(() => store.deck.open());
  expect(screen.getByText('The node controller does')).toBeVisible();
});

test('a story is inserted after the current slide, and Undo removes it', async () => {
  const { store, until } = await openPanel();
  const undo = () => store.notices.getState().notices.find(({ action }) => action?.label === 'undo')?.action;
  await insertStory();
  await until(() => undo() !== undefined);
  const { slides } = store.deck;
  expect([slides[0]!.name, slides.at(-1)!.name]).toEqual(bookmarks.map(({ name }) => name));
  expect(new Set(slides.slice(1, -1).map(({ story }) => story?.id))).toEqual(new Set(['birth']));
  act(() => undo()!.run());
  await until(() => store.deck.state.getState().shown);
  expect(store.deck.slides.map(({ name }) => name)).toEqual(bookmarks.map(({ name }) => name));
  expect(store.playback.getState().seed).toBe('talk');
});

test("slides that are still being made don't go into a session that was opened in the meantime", async () => {
  const { store, until } = await openPanel();
  const mine = [{ atUs: 0, name: 'My talk' }];
  const stop = making.subscribe(() => (stop(), store.start({ ...freshSession('mine'), bookmarks: mine })));
  await insertStory();
  await until(() => store.playback.getState().seed === 'mine' && making.getState() === undefined);
  expect(store.deck.slides).toEqual(mine);
});
