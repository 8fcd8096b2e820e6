import { expect, onTestFinished, test } from 'vitest';
import type { Connect } from '../../../app/state/session/index.ts';
import { Store, viewUs } from '../../../app/state/index.ts';
import { freshSession, type SessionFile, workers } from '../../../protocol/index.ts';
import { openTab, type Tab } from '../../../../tests/harness/tab.ts';
import { retakeSlide } from '../page/edit.ts';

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
