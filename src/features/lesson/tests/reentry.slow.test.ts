import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fakeStorage } from '../../../../tests/harness/fake-browser.ts';
import { builtInLesson, lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { openTab, type Tab } from '../../../../tests/harness/tab.ts';
import { TERMINAL } from '../../../app/state/index.ts';
import { isTask } from '../logic/lesson.ts';
import { enterLesson } from '../page/open/activity.ts';
import type { LoadedLesson } from '../page/course/load.ts';
import { keptPlace } from '../page/progress/place.ts';
import { Player } from '../page/player/player.ts';

beforeEach(() => void vi.stubGlobal('localStorage', fakeStorage()));
afterEach(async () => {
  await vi.dynamicImportSettled();
  vi.unstubAllGlobals();
});

/** A lesson in a tab, whose player is replaced as it is after an error or a reload. */
class Run {
  tab: Tab;
  player: Player;
  unmount: () => void;

  constructor(tab: Tab, lesson: LoadedLesson) {
    enterLesson(lesson.key, tab.store);
    this.tab = tab;
    this.player = new Player(tab.store, lesson);
    this.unmount = this.player.begin();
  }

  get state() {
    return this.player.state.getState();
  }

  /** The number of commands in the log that are neither the scenario's nor the learner's. */
  get setupCount(): number {
    const added = this.tab.store.session.file.commands.slice(this.player.lesson.session.commands.length);
    return added.filter(({ command }) => command.type !== 'terminal' || command.terminal !== TERMINAL).length;
  }

  async reenter(after: 'an error' | 'a reload'): Promise<void> {
    const { lesson } = this.player;
    this.unmount();
    if (after === 'a reload') {
      const session = structuredClone(this.tab.store.session.file);
      this.tab.close();
      const { store, until } = (this.tab = await openTab());
      store.session.start(session, { paused: true });
      await until(() => store.playback.getState().seed === session.seed && !store.playback.getState().loading);
      enterLesson(lesson.key, store);
    }
    this.player = new Player(this.tab.store, lesson);
    this.unmount = this.player.begin();
  }

  /** Advances the clock in steps of a second, whatever the lesson's speed. */
  async until(holds: () => boolean): Promise<void> {
    const { store, until } = this.tab;
    while (!holds()) {
      expect(this.state.stuck).toBeUndefined();
      const { nowUs } = store.playback.getState();
      store.clock({ type: 'advance', toUs: nowUs + 1_000_000 });
      await until(() => holds() || store.playback.getState().nowUs > nowUs);
    }
  }

  /** Solves the step if it's a task, and starts the wait for the next one. */
  async leave(): Promise<void> {
    const { at } = this.state;
    if (!isTask(this.player.step!)) return this.player.next();
    void this.player.solve();
    await this.until(() => this.state.isSolved || this.state.waiting !== 'no' || this.state.at > at);
    if (this.state.isSolved) this.player.next();
  }
}

async function begun(lesson: LoadedLesson, embedded = false): Promise<Run> {
  const run = new Run(await openTab({ embedded }), lesson);
  await run.tab.until(() => run.state.at === 0);
  return run;
}

const roles = builtInLesson('be-the-control-plane');

test('after an error or a reload, each step and wait continues, and no setup repeats', async () => {
  const run = await begun(roles);
  for (const [at, { id }] of roles.steps.slice(0, -1).entries()) {
    // A reload replays the whole session, which is too slow for every step.
    const after = ['schedule', 'all-roles', 'back'].includes(id) ? 'a reload' : 'an error';
    await run.reenter(after);
    expect(run.state, id).toMatchObject({ at, waiting: 'no' });
    if (id === 'back') expect([...run.tab.store.world.tables.links.values()].some(({ cut }) => cut)).toBe(true);
    await run.leave();
    for (const waitUs of [0, 60_000_000]) {
      const toUs = run.tab.store.playback.getState().nowUs + waitUs;
      await run.until(() => run.state.at > at || run.tab.store.playback.getState().nowUs >= toUs);
      if (run.state.at === at) await run.reenter(after);
      expect(run.state, id).not.toMatchObject({ at, waiting: 'no' });
    }
    await run.until(() => run.state.at > at);
    expect(run.setupCount, id).toBe(roles.steps.slice(0, at + 2).flatMap(({ setup }) => setup).length);
  }
  run.tab.close();
});

test("Try again undoes what interrupted Kubernetes' round, also after a reload", async () => {
  const run = await begun(roles);
  for (let at = 0; run.player.step!.id !== 'question'; at++) {
    await run.leave();
    await run.until(() => run.state.at > at);
  }
  run.player.answer(1);
  await run.leave();
  const { store } = run.tab;
  await run.tab.until(() => store.queue.commands.length === 0);
  const [count, { nowUs }] = [run.setupCount, store.playback.getState()];
  await run.until(() => store.playback.getState().nowUs > nowUs + 100_000_000);
  store.type('kubectl scale deployment shop --replicas=6\n');
  await run.until(() => run.state.stuck !== undefined);
  await run.reenter('a reload');
  expect(run.state.stuck).toMatchObject({ field: 'verify' });
  run.player.next();
  await run.tab.until(() => run.state.waiting !== 'no');
  await run.until(() => run.player.step!.id === 'its-failure');
  expect([run.setupCount, run.state.answers]).toEqual([count, { question: 1 }]);
  run.tab.close();
});

const web = lessonFrom(
  webLesson(['Read'], ['Set up', 'setup: kubectl create cm once\nwait: [{get: cm/repair}]\ntimeout: 5s'], ['End']),
);

test('Try again keeps the repairs that followed a failed wait', async () => {
  const run = await begun(web);
  await run.leave();
  for (const name of ['first', 'repair']) {
    await run.until(() => run.state.stuck !== undefined);
    run.tab.store.type(`kubectl create cm ${name}\n`);
    run.player.next();
  }
  await run.until(() => run.state.at === 1);
  expect(run.tab.store.world.object('configmaps/default/first')).toBeDefined();
  run.tab.close();
});

test('an embedded lesson, which stores no place, continues after an error', async () => {
  const run = await begun(web, true);
  await run.leave();
  await run.reenter('an error');
  await run.tab.until(() => run.tab.store.queue.commands.length === 0);
  expect([run.state.at, run.state.waiting, run.setupCount]).toEqual([0, 'watching', 1]);
  run.tab.close();
});

test('after an error, the clock stops until the learner leaves the lesson', async () => {
  const { tab, unmount } = await begun(web);
  unmount();
  await tab.until(() => tab.store.playback.getState().clock.paused);
  enterLesson(null, tab.store);
  await tab.until(() => !tab.store.playback.getState().clock.paused);
  expect(keptPlace()).toBeUndefined();
  tab.close();
});

test('a reload keeps the messages of an action that was minutes ago, which a later step may show', async () => {
  const lesson = builtInLesson('first-manifest');
  const { playheadUs: atUs, commands } = lesson.session;
  const command = { type: 'kubectl', line: 'run hello --image=ngnix:1.27' } as const;
  const tab = await openTab({
    first: { ...lesson.session, commands: [...commands, { atUs, command }], playheadUs: atUs + 600_000_000 },
  });
  const messages = tab.store.messages.between(atUs, Infinity);
  tab.close();
  expect(messages).toContainEqual(expect.objectContaining({ method: 'ADDED pods', about: 'pods/default/hello' }));
});
