import { expect, onTestFinished, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { lessonAt, lessonFrom, lessonPaths, webLesson } from '../../../../tests/harness/lessons.ts';
import { openTab } from '../../../../tests/harness/tab.ts';
import { concealsAt } from '../logic/challenge.ts';
import { Player } from '../page/player/player.ts';

const challenge = (...steps: [string, string?][]) =>
  lessonFrom(webLesson(...steps).replace('title: Web', 'title: Web\nchallenge: true'));

const TASK = 'check: [{process: node-1/kubelet, state: running}]';

test('a challenge hides its cause and refuses faults until it is solved, and then has its whole history', async () => {
  const tab = await openTab();
  const { store } = tab;
  const setup = 'setup: [{fault: stop, target: node-1/kubelet}]\nwait: [{process: node-1/kubelet, state: stopped}]';
  const player = new Player(store, challenge(['Repair', `${setup}\n${TASK}`], ['End']));
  onTestFinished(player.begin());
  await tab.until(() => player.state.getState().at === 0);
  const { run, wait } = openCluster(tab);
  await wait(1);
  const { nowUs: brokenUs } = store.playback.getState();
  const kubelet = () => store.world.get('actors', 'node-1/kubelet')!.state;
  const kinds = () => new Set(store.marks.about('').map(({ kind }) => kind));
  expect([kubelet(), store.messages.size, kinds().has('fault'), kinds().has('why')]).toEqual([
    'running',
    0,
    false,
    false,
  ]);

  store.navigate({ view: 'node' });
  expect(store.view.getState().name).toBe('cluster');
  expect(await store.actAndNotify({ type: 'fault', fault: 'start', target: 'node-1/kubelet' }, '')).toBeUndefined();
  store.seek(0);
  expect(store.playback.getState().playheadUs).toBe(player.lesson.session.playheadUs);
  store.toPresent();
  expect(player.state.getState().at).toBe(0);

  // Scripts can still give any command.
  await run({ type: 'fault', fault: 'start', target: 'node-1/kubelet' });
  store.clock({ type: 'play' });
  await tab.until(() => player.isAtEnding);
  store.seek(brokenUs);
  expect([kubelet(), kinds().has('fault')]).toEqual(['stopped', true]);
  expect(store.messages.between(0, brokenUs).length).toBeGreaterThan(0);
});

test.each([
  ['a view', `${TASK}\nview: node`],
  ['a fault as its solution', `${TASK}\nsolution: [{fault: start, target: node-1/kubelet}]`],
])("a teacher's step with %s shows everything", (_, block) => {
  const lesson = challenge(['First', TASK], ['Second', block], ['Third', TASK], ['End']);
  expect([0, 1, 2, 3].map((index) => concealsAt(lesson, index))).toEqual([true, false, true, false]);
});

test('every built-in challenge starts concealed', () => {
  const challenges = lessonPaths.filter((path) => path.includes('7-challenges')).map(lessonAt);
  expect(challenges.filter((lesson) => concealsAt(lesson, 0))).toEqual(challenges);
});
