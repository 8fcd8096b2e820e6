import { expect, onTestFinished, test } from 'vitest';
import type { Connect } from '../../../app/state/session/index.ts';
import { Store, viewUs } from '../../../app/state/index.ts';
import { legAt, freshSession, type SessionFile, workers } from '../../../protocol/index.ts';
import { openTab, type Tab } from '../../../../tests/harness/tab.ts';
import { retakeSlide } from '../page/edit.ts';
import { playerOf } from '../page/deck-player.ts';
import { canWatchAgain, hasLeftSlide, isPlaying } from '../page/present/controls.ts';
import { shownTrips } from '../../../app/kit/steps/travelers.ts';

const S = 1_000_000;
const lecture: SessionFile = {
  ...freshSession('lecture', workers({ count: 1, hollow: true })),
  commands: [{ atUs: 45 * S, command: { type: 'kubectl', line: 'create namespace later' } }],
  playheadUs: 60 * S,
  bookmarks: [20, 40, 50, 60].map((seconds) => ({ atUs: seconds * S, name: `At ${seconds} s` })),
};

async function openLecture(): Promise<Tab> {
  const tab = await openTab({ first: lecture }, (options) => {
    // As from a real worker, each message arrives in a task of its own, so the page reacts to a reset before its frame.
    const connect: Connect = (listener) =>
      options.connect({ ...listener, message: (message) => void setImmediate(() => listener.message(message)) });
    return new Store({ ...options, connect });
  });
  onTestFinished(() => tab.close());
  return tab;
}

async function finish({ until }: Tab, work: Promise<unknown>): Promise<void> {
  let done = false;
  await Promise.all([work.finally(() => (done = true)), until(() => done)]);
}

/** Shows a slide, and returns the time on screen and which of the two namespaces exist at that time. */
async function show(tab: Tab, index: number): Promise<readonly [seconds: number, ...namespaces: string[]]> {
  const { store } = tab;
  await finish(tab, store.deck.show(index));
  // Frames that were still on their way must not move the slide.
  let turns = 0;
  await tab.until(() => ++turns > 20);
  expect(store.deck.state.getState()).toMatchObject({ at: index, shown: true });
  const namespaces = ['live', 'later'].filter((name) => store.world.tables.objects.has(`namespaces/${name}`));
  return [viewUs(store.playback.getState()) / S, ...namespaces];
}

test.each([
  [0, 1, [40]],
  [0, 2, [50, 'later']],
  [1, 3, [60, 'later']],
  [2, 0, [20]],
  [1, 1, [40]],
])('after a live command on slide %i, slide %i shows its own moment', async (from, to, expected) => {
  const tab = await openLecture();
  await show(tab, from);
  await finish(tab, tab.store.act({ type: 'kubectl', line: 'create namespace live' }));
  expect(await show(tab, to)).toEqual(expected);
});

test("a slide from before the page's history is replayed, and the next slide still has the later commands", async () => {
  const tab = await openLecture();
  await show(tab, 2);
  tab.store.playback.subscribe(({ branch, earliestUs }) => {
    // As if the first branch had outgrown the memory for history.
    if (branch === firstBranch && earliestUs < 30 * S) tab.store.playback.setState({ earliestUs: 30 * S });
  });
  const firstBranch = tab.store.playback.getState().branch;
  tab.store.playback.setState({ earliestUs: 30 * S });
  expect(await show(tab, 0)).toEqual([20]);
  expect(tab.store.playback.getState().branch).not.toBe(firstBranch);
  expect(await show(tab, 2)).toEqual([50, 'later']);
});

test('a slide that shows the scheduler’s memory becomes the present, and later slides keep their commands', async () => {
  const tab = await openLecture();
  const { deck, playback } = tab.store;
  deck.put(deck.slides.with(1, { ...deck.slides[1]!, show: ['kube-scheduler'] }));
  expect(await show(tab, 1)).toEqual([40]);
  expect(playback.getState().nowUs).toBe(40 * S);
  tab.store.clock({ type: 'play' });
  await finish(tab, tab.store.act({ type: 'kubectl', line: 'create namespace live' }));
  expect(await show(tab, 1)).toEqual([40]);
  expect(await show(tab, 2)).toEqual([50, 'later']);
});

test('a slide shows its view and subject, and a slide without one shows the Cluster view', async () => {
  const tab = await openLecture();
  const { view } = tab.store;
  await retakeSlide(tab.store, 1, { view: 'node', subject: 'nodes/node-1' });
  await show(tab, 1);
  expect(view.getState()).toEqual({ name: 'node', subject: 'nodes/node-1' });
  await show(tab, 0);
  expect(view.getState()).toEqual({ name: 'cluster' });
  await retakeSlide(tab.store, 1, {});
  expect(tab.store.deck.slides[1]).toEqual(lecture.bookmarks![1]);
});

const place = ({ store }: Tab) => [store.deck.state.getState().at, viewUs(store.playback.getState()) / S];

test('Next plays the change, a second press finishes it, and every press counts', async () => {
  const tab = await openLecture();
  const { deck, playback } = tab.store;
  await show(tab, 1);
  await finish(tab, deck.walk(1));
  await tab.until(() => viewUs(playback.getState()) > 40 * S);
  expect(place(tab)).toEqual([2, expect.toSatisfy((seconds: number) => seconds < 50)]);
  await finish(tab, deck.walk(1));
  expect(place(tab)).toEqual([2, 50]);
  await show(tab, 0);
  await finish(tab, Promise.all([1, 2, 3, 4].map(() => deck.walk(1))));
  expect(place(tab)).toEqual([2, 50]);
  await finish(tab, Promise.all([deck.walk(1), deck.walk(-1)]));
  expect(place(tab)).toEqual([2, 50]);
});

test('a change ends by itself, is skipped for reduced motion, and stops if the user moves in time', async () => {
  const tab = await openLecture();
  const { deck, playback, settings } = tab.store;
  await show(tab, 2);
  await finish(tab, deck.walk(1));
  await tab.until(() => viewUs(playback.getState()) === 60 * S);
  expect(deck.state.getState()).toMatchObject({ at: 3, shown: true });
  await show(tab, 0);
  await finish(tab, deck.walk(1));
  tab.store.seek(55 * S);
  await tab.until(() => !deck.state.getState().shown);
  expect(place(tab)).toEqual([1, 55]);
  settings.getState().change({ motion: 'reduced' });
  await show(tab, 0);
  await finish(tab, deck.walk(1));
  expect(place(tab)).toEqual([1, 40]);
});

test('a long change starts to play while it is being simulated, and ends at its moment', async () => {
  const tab = await openLecture();
  const { deck, playback } = tab.store;
  deck.put([{ ...deck.slides[0]!, view: 'network' }, deck.slides[3]!]);
  await show(tab, 0);
  await finish(tab, deck.walk(1));
  const seen = new Set<number>();
  await tab.until(() => (seen.add(place(tab)[1]!), playback.getState().playheadUs === null));
  expect([...seen]).toEqual([...seen].toSorted((a, b) => a - b));
  expect([seen.size > 5, deck.state.getState().shown, ...place(tab)]).toEqual([true, true, 1, 60]);
});

test('a cluster that stopped at one slide runs on to the next, without a replay and with the same log', async () => {
  const tab = await openLecture();
  const { deck, playback, session } = tab.store;
  deck.put(deck.slides.with(1, { ...deck.slides[1]!, view: 'network' }));
  await show(tab, 1);
  const { branch } = playback.getState();
  expect(session.file.commands).toEqual([]);
  await finish(tab, Promise.all([deck.walk(1), deck.walk(1)]));
  expect(place(tab)).toEqual([2, 50]);
  expect([playback.getState().branch, session.file.commands]).toEqual([
    branch,
    lecture.commands.map((entry) => ({ ...entry, exitCode: 0 })),
  ]);
  await finish(tab, tab.store.act({ type: 'kubectl', line: 'get nodes' }));
  expect(deck.state.getState()).toMatchObject({ at: 2, shown: true, live: true });
});

test("a view of a component's memory stops at its own moment, even if the last slide's message ran past it", async () => {
  const tab = await openLecture();
  const { deck, playback } = tab.store;
  const atUs = 20 * S + 5_000;
  deck.put([
    { ...deck.slides[0]!, message: 0 },
    { atUs, name: 'Stored', view: 'control-plane' },
  ]);
  await show(tab, 0);
  await finish(tab, deck.walk(1));
  expect(playback.getState().nowUs).toBe(atUs);
});

test('a change can be paused, resumed and watched again, also with reduced motion', async () => {
  const tab = await openLecture();
  const { deck, playback, settings } = tab.store;
  const player = playerOf(tab.store);
  settings.getState().change({ motion: 'reduced' });
  await show(tab, 0);
  expect(canWatchAgain(tab.store)).toBe(false);
  await show(tab, 2);
  expect(canWatchAgain(tab.store)).toBe(true);
  await finish(tab, player.restore(true));
  await tab.until(() => viewUs(playback.getState()) > 40 * S);
  await player.togglePause();
  const paused = place(tab);
  const untilMs = performance.now() + 300;
  await tab.until(() => performance.now() > untilMs);
  expect([isPlaying(tab.store), paused[1]! < 50, place(tab)]).toEqual([false, true, paused]);
  await player.togglePause();
  await tab.until(() => !deck.state.getState().change);
  expect([hasLeftSlide(tab.store), ...place(tab)]).toEqual([false, 2, 50]);
});

test('returning to a slide drops a command that was given at its very moment, and keeps its revealed answer', async () => {
  const tab = await openLecture();
  const { deck, session } = tab.store;
  deck.put(deck.slides.with(1, { ...deck.slides[1]!, choices: ['Yes', 'No'], right: 0 }));
  await show(tab, 1);
  deck.open();
  await finish(tab, tab.store.act({ type: 'kubectl', line: 'create namespace live' }));
  expect(hasLeftSlide(tab.store)).toBe(true);
  await finish(tab, playerOf(tab.store).restore());
  expect(JSON.stringify(session.file.commands)).not.toContain('live');
  expect([hasLeftSlide(tab.store), deck.state.getState().open, ...place(tab)]).toEqual([false, true, 1, 40]);
});

test("a change shows each leg of a traveler's trip, although that takes only milliseconds", async () => {
  const tab = await openLecture();
  const { deck, playback, motion } = tab.store;
  motion.draw({ trips: true, messages: false });
  await show(tab, 1);
  const legs = new Set<number>();
  playback.subscribe((state) => shownTrips(tab.store).forEach((trip) => legs.add(legAt(trip, viewUs(state)))));
  await finish(tab, deck.walk(1));
  await tab.until(() => !deck.state.getState().change);
  expect([...legs].slice(0, 2)).toEqual([0, 1]);
  expect(place(tab)).toEqual([2, 50]);
});

test("a question doesn't play the long change before it", async () => {
  const tab = await openLecture();
  const { deck } = tab.store;
  deck.put(deck.slides.with(2, { ...deck.slides[2]!, choices: ['Yes', 'No'] }));
  await show(tab, 1);
  await finish(tab, deck.walk(1));
  expect(place(tab)).toEqual([2, 50]);
});
