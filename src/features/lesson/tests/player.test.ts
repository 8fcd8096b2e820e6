import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { performQuietly } from '../page/player/perform.ts';
import { Player } from '../page/player/player.ts';
import { keepPlace, keptPlace, lessonToResume } from '../page/progress/place.ts';
import type { Store } from '../../../app/state/index.ts';
import { freshSession } from '../../../protocol/index.ts';
import { fakeStorage } from '../../../../tests/harness/fake-browser.ts';
import { builtInLesson, lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { openTab, type Tab } from '../../../../tests/harness/tab.ts';
import { replayed } from '../../../../tests/harness/wait.ts';

/** What a browser keeps of a page that is closed. */
const kept = new Map<string, string>();
beforeEach(() => {
  kept.clear();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
    removeItem: (key: string) => void kept.delete(key),
  });
});
afterEach(async () => {
  // A closed tab's player saves its place once more when its checklists have loaded. The next test must not find that.
  await vi.dynamicImportSettled();
  vi.unstubAllGlobals();
});

const at = (player: Player, step: number) => (): boolean => player.state.getState().at === step;
const isThere =
  ({ playback, world }: Store, seed: string) =>
  (): boolean =>
    playback.getState().seed === seed && world.tables.machines.size > 0;

const podDies = builtInLesson('pod-dies');
const source = webLesson(
  ['Predict', 'id: guess\npredict: true\nchoices: [{text: A, correct: true}, {text: B}]'],
  [
    'Delete',
    `values: {old: {get: pods}}
check: [{get: 'pod/{{old}}', exists: false}]
keep: [{get: deploy/web}]
remarks: [{when: {get: cm/wrong}, text: No.}]
solution: kubectl delete pod {{old}}`,
  ],
  [
    'Replaced',
    'reveal: guess\nwait: [{get: pods, ready: true, count: 2}]\ntimeout: 30s\nvalues: {new: {get: pods, pick: last}}',
  ],
  ['Set up', 'setup: kubectl create configmap once\nwait: [{get: cm/once}]'],
  ['End'],
);
const web = lessonFrom(source);

/** A player at the task. */
async function atTask(tab: Tab): Promise<Player> {
  const player = new Player(tab.store, web);
  player.begin();
  // Waits run at Auto speed, which is slow enough to watch.
  player.state.subscribe(({ waiting }) => waiting === 'watching' && queueMicrotask(() => player.skip()));
  await tab.until(at(player, 0));
  await tab.until(() => tab.store.playback.getState().clock.paused);
  player.answer(1);
  player.next();
  await tab.until(at(player, 1));
  return player;
}

/** Opens a new tab with the session of another one, as a reload does. */
async function reload(before: Tab): Promise<Tab> {
  const session = structuredClone(await before.store.session.whole());
  before.close();
  const after = await openTab();
  expect(lessonToResume(after.store.playback.getState().seed)).toBeUndefined();
  after.store.start(session);
  await after.until(isThere(after.store, session.seed));
  return after;
}

test('after a reload, a lesson continues at the same step with the same values', async () => {
  const before = await openTab();
  const first = await atTask(before);
  void first.solve();
  await before.until(at(first, 2));
  const after = await reload(before);
  expect(lessonToResume(web.session.seed)).toBe('web');
  const second = new Player(after.store, web);
  const leave = second.begin();
  expect(second.state.getState()).toMatchObject({ at: 2, answers: { guess: 1 }, restarted: false });
  expect(second.visits.at(-1)!.values).toEqual({ ...first.visits.at(-1)!.values, new: expect.stringMatching(/^web-/) });
  leave();
  expect(lessonToResume(web.session.seed)).toBeUndefined();
  after.close();
});

/** Plays a lesson until it shows a step. */
async function begun(tab: Tab, lesson = web): Promise<{ player: Player; leave: () => void }> {
  const player = new Player(tab.store, lesson);
  const leave = player.begin();
  await tab.until(() => player.state.getState().at >= 0);
  return { player, leave };
}

test.each(['another lesson', 'its link'])('after opening %s, a lesson continues with its cluster', async (opened) => {
  const before = await openTab();
  const first = await atTask(before);
  void first.solve();
  await before.until(at(first, 2));
  before.close();

  const tab = await openTab();
  if (opened === 'another lesson') (await begun(tab, podDies)).leave();
  else await (tab.store.start(web.session), tab.until(isThere(tab.store, web.session.seed)));
  const { player, leave } = await begun(tab);
  expect(player.state.getState()).toMatchObject({ at: 2, continuedAt: 2, answers: { guess: 1 } });
  expect(tab.store.world.object(`pods/default/${first.visits.at(-1)!.values['new']}`)).toBeDefined();

  player.startOver();
  await tab.until(at(player, 0));
  leave();
  expect((await begun(tab)).player.state.getState()).toMatchObject({ at: 0, continuedAt: undefined });
  tab.close();
});

test('a lesson whose stored cluster is damaged starts again', async () => {
  const place = { lesson: 'web', seed: web.session.seed, revision: web.revision, cluster: { commands: 7 } };
  kept.set('kubeglass.unfinished:web', JSON.stringify(place));
  const tab = await openTab();
  expect((await begun(tab)).player.state.getState().at).toBe(0);
  tab.close();
});

test('a changed lesson starts again if it was left at a step without an ID', async () => {
  const before = await openTab();
  await atTask(before);
  const after = await reload(before);
  const player = new Player(after.store, lessonFrom(source.replace('30s', '40s')));
  player.begin();
  await after.until(at(player, 0));
  expect(player.state.getState()).toMatchObject({ answers: {}, restarted: true });
  after.close();
});

test.each([
  ['pod-dies', 'a pod dies'],
  ['lost-label', 'challenge: a lost label'],
])('%s, left halfway in a released version, starts again', async (id, seed) => {
  const tab = await openTab();
  tab.store.start(freshSession(seed));
  await tab.until(isThere(tab.store, seed));
  kept.set('kubeglass.lesson', JSON.stringify({ lesson: id, reachedUs: [20_000_000], answers: { then: 'two' } }));
  expect(lessonToResume(seed)).toBe(id);
  const player = new Player(tab.store, builtInLesson(id));
  player.begin();
  await tab.until(at(player, 0));
  expect(player.state.getState()).toMatchObject({ answers: {}, restarted: true });
  expect(tab.store.session.file.topology).toEqual(player.lesson.session.topology);
  tab.close();
});

test('a wrong action gets a remark, and rewinding undoes it', async () => {
  const tab = await openTab();
  const player = await atTask(tab);
  const says = (kind: string) => () => player.state.getState().feedback?.kind === kind;
  player.check();
  expect(player.state.getState().feedback).toMatchObject({ kind: 'unmet', failure: { field: 'check' } });
  void tab.store.act({ type: 'kubectl', line: 'create configmap wrong' });
  await tab.until(says('remark'));
  void performQuietly(tab.store, 'kubectl delete deployment web');
  await tab.until(says('broken'));
  void player.rewindTo(player.rewindTarget);
  await tab.until(() => player.state.getState().feedback === undefined);
  expect(tab.store.world.object('deployments/default/web')).toBeDefined();
  void player.solve();
  await tab.until(at(player, 2));
  tab.close();
});

test('a wait that can never end times out, and the way back is the step with the mistake', async () => {
  const tab = await openTab();
  const player = await atTask(tab);
  void tab.store.act({ type: 'fault', fault: 'stop', target: 'kube-scheduler' });
  void player.solve();
  await tab.until(() => player.state.getState().stuck !== undefined);
  expect([player.state.getState().stuck, player.rewindTarget]).toMatchObject([{ step: 2, field: 'wait' }, 1]);
  // Repairing the cluster works too.
  void tab.store.act({ type: 'fault', fault: 'start', target: 'kube-scheduler' });
  player.next();
  await tab.until(at(player, 2));
  tab.close();
});

test("a step's setup runs once and isn't counted as the learner's action, and Undo returns to the task", async () => {
  const tab = await openTab();
  const player = await atTask(tab);
  void player.solve();
  await tab.until(at(player, 2));
  player.next();
  player.back();
  player.next();
  player.next();
  await tab.until(at(player, 3));
  expect(JSON.stringify(tab.store.session.file.commands).match(/configmap once/g)).toHaveLength(1);
  expect(player.rewindTarget).toBe(1);
  let undone = false;
  void replayed(tab.store.branches.undo())
    .then(() => replayed(tab.store.branches.undo()))
    .then(() => (undone = true));
  await tab.until(() => undone);
  expect(player.state.getState().at).toBe(1);
  tab.close();
});

test('what was prepared for a lesson is not undone', async () => {
  const { store, until, close } = await openTab();
  const player = new Player(store, podDies);
  player.begin();
  await until(at(player, 0));
  expect(store.playback.getState().done).toBe(0);
  close();
});

test("the setup of a cluster that a link loaded isn't counted as the learner's commands", async () => {
  const tab = await openTab();
  tab.store.start(podDies.session, 'lesson');
  await tab.until(isThere(tab.store, podDies.session.seed));
  new Player(tab.store, podDies).begin();
  expect(tab.store.playback.getState().done).toBe(0);
  tab.close();
});

test.each([
  ['another cluster is opened', (store: Store) => store.start(freshSession('other'))],
  ['the user cancels', (store: Store) => store.session.cancel()],
])('a lesson ends if %s before its own cluster is ready', async (_, overtake) => {
  const { store, close } = await openTab();
  const player = new Player(store, podDies);
  player.begin();
  expect(player.state.getState().left).toBe(false);
  overtake(store);
  expect(player.state.getState()).toMatchObject({ at: -1, left: true });
  close();
});

test('two tabs each remember their own position in a lesson', () => {
  const [one, two] = [fakeStorage(), fakeStorage()];
  const placeIn = ({ id }: { id: string }) => ({ lesson: id, seed: id, revision: '1', visits: [], answers: {} });
  vi.stubGlobal('sessionStorage', one);
  keepPlace(placeIn(podDies));
  vi.stubGlobal('sessionStorage', two);
  keepPlace(placeIn(web));
  vi.stubGlobal('sessionStorage', one);
  expect(keptPlace()).toEqual(placeIn(podDies));
  keepPlace(undefined);
  vi.stubGlobal('sessionStorage', fakeStorage());
  expect(keptPlace()).toEqual(placeIn(web));
});

test('an embedded lesson leaves the reader’s own position alone', async () => {
  const own = { lesson: 'doors', seed: 'doors', revision: '1', visits: [], answers: {} };
  keepPlace(own);
  const { store, until, close } = await openTab({ embedded: true });
  const player = new Player(store, podDies);
  const leave = player.begin();
  await until(at(player, 0));
  leave();
  expect(keptPlace()).toEqual(own);
  close();
});

test('the work in a lesson that has changed since stays in the list of sessions', async () => {
  const tab = await openTab();
  const { player, leave } = await begun(tab);
  const done = vi.fn();
  void tab.store.act({ type: 'kubectl', line: 'create configmap mine' }).then(done);
  await tab.until(() => player.visits[0]!.acted === true && done.mock.calls.length > 0);
  leave();
  const changed = await begun(tab, lessonFrom(source.replace('30s', '40s')));
  const { saved, file } = tab.store.session;
  const sessions = await Promise.all((await saved.list()).map(({ id }) => saved.peek(id)));
  expect(changed.player.state.getState().restarted).toBe(true);
  expect([file, sessions].map((one) => JSON.stringify(one).includes('configmap mine'))).toEqual([false, true]);
  tab.close();
});

test('skipping a wait stops close to the moment that a later step looks back at', async () => {
  const tab = await openTab();
  const lesson = lessonFrom(webLesson(['A'], ['B', 'id: b\nwait: [{after: 100s}]'], ['C', 'looksBack: b']));
  const player = new Player(tab.store, lesson);
  player.begin();
  await tab.until(at(player, 0));
  player.next();
  player.skip();
  await tab.until(at(player, 1));
  expect(player.visits[1]!.us - player.visits[0]!.leftUs!).toBeLessThanOrEqual(100_500_000);
  tab.close();
});
