import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { webLesson } from '../../../../tests/harness/lessons.ts';
import { connectConcurrently, type Tab } from '../../../../tests/harness/tab.ts';
import { deleteSlide } from '../../../app/state/activities/delete-slide.ts';
import { withSharedClusters } from '../../../app/state/activities/slide-clusters.ts';
import { freshSession } from '../../../protocol/index.ts';
import { parseSessionFile } from '../../../protocol/sessions/session-file.ts';
import { isPrediction } from '../../../protocol/teaching/slide-audience.ts';
import { loadLesson } from '../../lesson/page/course/load.ts';
import { addOwnLesson } from '../../lesson/page/course/own-lessons.ts';
import { isPlaceholder, placeholderSubject } from '../logic/placeholders.ts';
import { completeDeck } from './complete-deck.ts';
import { startAndWait } from './deck-clusters.ts';
import { playerOf } from './deck-player.ts';
import { changeSlide } from './edit.ts';
import { slidesOfLesson } from './of-lesson.ts';
import { presentLesson } from './present-lesson.ts';

const scale = (count: number): string =>
  `setup: kubectl scale deploy web --replicas=${count}\nwait: [{get: pods, count: ${count}}]`;

async function finish<T>({ until }: Tab, work: Promise<T>): Promise<T> {
  let isDone = false;
  return (await Promise.all([work.finally(() => (isDone = true)), until(() => isDone)]))[0];
}

/** Opens a lesson as slides, and calls `meanwhile` as soon as the first one is shown. */
async function present(meanwhile: (tab: Tab) => Promise<unknown>, last: string = scale(5)) {
  const tab = await openStore({ connect: connectConcurrently });
  const source = webLesson(
    ['Guess', 'id: guess\npredict: true\nchoices: [{text: One}, {text: Three, correct: true}]'],
    ['Three', `reveal: guess\n${scale(3)}`],
    ['Four', scale(4)],
    ['Five', last],
  );
  const key = addOwnLesson('web', { source });
  await finish(
    tab,
    presentLesson(key).then(() => meanwhile(tab)),
  );
  return { tab, key, deck: tab.store.deck, names: tab.store.deck.slides.map(({ name }) => name) };
}

const noticesOf = ({ store }: Tab): string => JSON.stringify(store.notices.getState().notices);

test('the first slide is shown before the others exist, and stays as it is while they arrive', async () => {
  const { tab, key, deck } = await present(async ({ store: { deck, playback } }) => {
    expect(deck.slides.map(isPlaceholder)).toEqual([false, true, true, true]);
    expect([deck.state.getState().shown, isPrediction(deck.slides, 0)]).toEqual([true, true]);
    const [state, { branch, nowUs }] = [deck.state.getState(), playback.getState()];
    await new Promise<void>((resolve) => playback.subscribe(() => deck.slides.some(isPlaceholder) || resolve()));
    expect(deck.state.getState()).toBe(state);
    expect(playback.getState()).toMatchObject({ branch, nowUs, playheadUs: deck.slides[0]!.atUs });
  });
  const options = { language: 'en', signal: new AbortController().signal } as const;
  const { slides } = await finish(tab, slidesOfLesson(tab.store, (await loadLesson(key))!, options));
  expect(deck.slides).toEqual(withSharedClusters(slides));
});

test('Next waits for its slide', () =>
  present(async ({ store: { deck } }) => {
    await deck.walk(1);
    expect([deck.state.getState().at, deck.slides[1]!.name]).toEqual([1, 'Three']);
  }));

test("more presses during that wait don't skip slides", () =>
  present(async ({ store }) => {
    const first = store.deck.walk(1);
    await new Promise((resolve) => playerOf(store).target.subscribe(resolve));
    await Promise.all([first, store.deck.walk(1), store.deck.walk(1)]);
    expect([store.deck.state.getState().at, playerOf(store).target.getState()]).toEqual([1, undefined]);
  }));

test('a deck that was edited and saved early is completed after it is opened again', async () => {
  const { deck, names } = await present(async ({ store }) => {
    changeSlide(store, 0, { name: 'Mine' });
    deleteSlide(store, 2);
    const saved = parseSessionFile(JSON.parse(JSON.stringify(store.session.file)));
    expect(saved.ok && (await startAndWait(store, saved.value))).toBe(true);
    await store.deck.whenComplete();
  });
  expect(names).toEqual(['Mine', 'Three', 'Five']);
  expect(deck.slides.filter(({ cluster }) => cluster)).toHaveLength(1);
});

test('opening another session cancels the work and the presses that wait for it', async () => {
  const bookmarks = ['A', 'B', 'C', 'D'].map((name) => ({ atUs: 0, name }));
  const { tab, deck } = await present(({ store }) => {
    const waiting = [store.deck.show(3), store.deck.walk(1), completeDeck(store)];
    return Promise.all([...waiting, startAndWait(store, { ...freshSession('mine'), bookmarks })]);
  });
  expect([deck.slides, deck.state.getState().at]).toEqual([bookmarks, -1]);
  expect(noticesOf(tab)).not.toMatch(/prepar/i);
});

test("the deck ends before a step that can't be reached, with a notice", async () => {
  const { tab, names } = await present(({ store }) => store.deck.whenComplete(), 'verify: [{get: pods, count: 9}]');
  expect(names).toEqual(['Guess', 'Three', 'Four']);
  expect(noticesOf(tab)).toContain('The slides end before step 4');
});

test('a placeholder of a missing lesson is reported, and becomes a slide when it is edited', async () => {
  const bookmarks = [{ atUs: 0, name: 'Later', subject: placeholderSubject({ lessonKey: 'gone', index: 1 }) }];
  const tab = await openStore({ first: { ...freshSession('talk'), bookmarks } });
  await finish(tab, tab.store.deck.show(0));
  expect(noticesOf(tab)).toContain('Couldn’t prepare the remaining slides');
  changeSlide(tab.store, 0, { name: 'Mine' });
  expect(tab.store.deck.slides).toEqual([{ atUs: 0, name: 'Mine' }]);
});
