import { expect, test } from 'vitest';
import { builtInLesson, lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { openTab } from '../../../../tests/harness/tab.ts';
import { checkLesson } from '../logic/check/check.ts';
import { Learner } from '../logic/check/learner.ts';
import type { LoadedLesson } from '../page/course/load.ts';
import { Player } from '../page/player/player.ts';

const withSetup = (setup: string, more = ''): LoadedLesson =>
  lessonFrom(
    webLesson(['Task', `setup: ${setup}\ncheck: [{get: cm/a, exists: false}]\nsolution: kubectl delete cm a\n${more}`]),
  );

async function opened(lesson: LoadedLesson) {
  const tab = await openTab();
  const player = new Player(tab.store, lesson);
  player.begin();
  await tab.until(() => player.state.getState().at >= 0);
  const entry = async () => {
    const { saved } = tab.store.session;
    await tab.store.session.saveNow();
    return (await saved.list()).find(({ id }) => id === saved.present);
  };
  return { tab, player, entry };
}

test('a task without `wait` starts after its setup has ended', () => {
  expect(checkLesson(withSetup('kubectl create cm a'), () => undefined)).toEqual([]);
});

test.each([
  ['sleep 3', '', 3],
  ['kubectl get pods -w', '', 10],
  ['sleep 3', 'wait: [{get: deploy/web}]', 0],
])('after `%s` and `%s`, the check and the page show the step after %i s', async (setup, more, seconds) => {
  const lesson = withSetup(setup, more);
  const learner = new Learner(lesson, () => undefined);
  learner.next();
  const { player } = await opened(lesson);
  const waited = ({ visits }: Pick<Player, 'visits'>): number => (visits[0]!.us - lesson.session.playheadUs) / 1e6;
  expect(Math.floor(waited(learner.playthrough))).toBe(seconds);
  // The page looks once per frame, and how far a racing frame goes depends on real time.
  expect(waited(player)).toBeGreaterThanOrEqual(seconds);
  expect(Math.floor(waited(player))).toBeLessThanOrEqual(10);
});

test("the first step's setup isn't work to keep, but the learner's first command is", async () => {
  const { tab, entry } = await opened(builtInLesson('be-the-control-plane'));
  expect(await entry()).toMatchObject({ disposable: true });
  const count = tab.store.session.file.commands.length;
  void tab.store.act({ type: 'kubectl', line: 'create cm mine' });
  await tab.until(() => tab.store.session.file.commands.length > count);
  expect(await entry()).toMatchObject({ disposable: false });
});

test("an own lesson's session is saved with the lesson's title", async () => {
  const { entry } = await opened(lessonFrom(webLesson(['Read'], ['End'])));
  expect(await entry()).toMatchObject({ origin: { title: 'Web' } });
});
