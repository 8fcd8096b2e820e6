import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Player } from '../../lesson/page/player/player.ts';
import { handInOf } from '../logic/hand-in.ts';
import { lessonFor } from '../../lesson/logic/student.ts';
import { fakeStorage } from '../../../../tests/harness/fake-browser.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { openTab, type Tab } from '../../../../tests/harness/tab.ts';
import { graded } from './student.ts';
import { replayed } from '../../../../tests/harness/wait.ts';

beforeEach(() => void vi.stubGlobal('localStorage', fakeStorage()));
afterEach(() => vi.unstubAllGlobals());

const original = lessonFrom(
  webLesson(
    ['Read'],
    ['Repair', 'setup: kubectl create cm broken\ncheck: [{get: cm/fixed, for: 2s}]\nsolution: kubectl create cm fixed'],
    ['Power off', 'check: [{machine: node-1, powered: false}]\nsolution: {fault: power-off, target: node-1}'],
    ['Wait', 'setup: {fault: power-on, target: node-1}\nwait: [{after: 30s}]'],
    ['End'],
  ),
);
const lesson = lessonFor(original, 'Ada');

function begin({ store }: Tab): Player {
  const player = new Player(store, lesson);
  player.begin();
  return player;
}

const reach = (tab: Tab, player: Player, step: number) => tab.until(() => player.state.getState().at === step);

async function finish(tab: Tab, action: Promise<void>): Promise<void> {
  let isDone = false;
  void action.then(() => (isDone = true));
  await tab.until(() => isDone);
}

function gradeOf({ store }: Tab, { visits }: Player) {
  const [{ commands }, { nowUs }] = [store.session.file, store.playback.getState()];
  const work = { name: 'Ada', commands, nowUs, visits, answers: {}, hints: {}, seconds: 0 };
  const { steps, notes } = graded(original, handInOf(lesson, work)).grade!;
  return [steps.passed, ...notes];
}

test('the grader confirms what the page passed, after rewinds, a reload and an undo', async () => {
  const before = await openTab();
  const first = begin(before);
  await reach(before, first, 0);
  first.next();
  await reach(before, first, 1);
  // Rewinding to a step keeps its setup.
  await finish(before, first.rewindTo(1));
  expect(gradeOf(before, first)).toEqual([1]);
  void first.solve();
  await reach(before, first, 2);
  await finish(before, first.rewindTo(2));
  expect(gradeOf(before, first)).toEqual([2]);

  const session = structuredClone(await before.store.session.whole());
  before.close();
  const tab = await openTab();
  tab.store.start(session);
  await tab.until(
    () => tab.store.playback.getState().seed === session.seed && tab.store.world.tables.machines.size > 0,
  );
  const player = begin(tab);
  void player.solve();
  const isSetUp = () => JSON.stringify(tab.store.session.file.commands).includes('power-on');
  await tab.until(isSetUp);
  expect(gradeOf(tab, player)).toEqual([3]);
  // Undoing the setup during the wait performs it again.
  await finish(tab, replayed(tab.store.branches.undo()));
  await tab.until(isSetUp);
  player.skip();
  await reach(tab, player, 3);
  player.next();
  await reach(tab, player, 4);
  expect(gradeOf(tab, player)).toEqual([4]);
  tab.close();
});
