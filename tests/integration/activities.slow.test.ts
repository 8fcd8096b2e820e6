import { describe, expect, test, vi } from 'vitest';
import {
  leaveActivity,
  markCluster,
  returnToCluster,
  stayInCluster,
} from '../../src/app/state/activities/activity-switch.ts';
import type { Activity, Store } from '../../src/app/state/index.ts';
import { isLoaded, when, whenLoaded } from '../../src/app/state/time/waiting.ts';
import { ownSession, showFailure } from '../../src/features/drill/page/visit.ts';
import { openReplay } from '../../src/features/homework/page/replay.ts';
import { startHomework } from '../../src/features/homework/page/work.ts';
import '../harness/features.ts';
import { Student } from '../../src/features/homework/tests/student.ts';
import { tasksOf } from '../../src/features/lesson/logic/index.ts';
import { openReview } from '../../src/features/lesson/page/graded/review.ts';
import gradedSource from '../../src/features/lesson/tests/graded-example.md?raw';
import { enterLesson } from '../../src/features/lesson/page/open/activity.ts';
import { loadLesson } from '../../src/features/lesson/page/course/load.ts';
import { addOwnLesson } from '../../src/features/lesson/page/course/own-lessons.ts';
import { resumeLesson } from '../../src/features/lesson/page/progress/place.ts';
import { Player } from '../../src/features/lesson/page/player/player.ts';
import { startReview } from '../../src/features/recall/page/review.ts';
import { startRound } from '../../src/features/recall/page/start.ts';
import { stormOf } from '../../src/features/storm/logic/draw.ts';
import { readyStories } from '../../src/features/story/page/ready.ts';
import { startReadyStory } from '../../src/features/story/page/start-ready.ts';
import type { FailureOutcome } from '../../src/features/drill/logic/types.ts';
import { freshSession } from '../../src/protocol/index.ts';
import { InProcessWorker, runWorkers } from '../harness/app/worker.ts';
import { FakeBrowser, FakePage, fakeStorage } from '../harness/fake-browser.ts';
import { lessonFrom, webLesson } from '../harness/lessons.ts';
import { connectConcurrently } from '../harness/tab.ts';

type Kind = Exclude<Activity['kind'], 'sandbox'>;

const DAY = '2026-12-22';
const source = webLesson(['Read'], ['End']);
const web = lessonFrom(source);
const handIn = new Student(web, 'Grace').handIn();

const fileOf = ({ session }: Store): string => JSON.stringify(session.file);
const run = (store: Store, label: string): void =>
  void store.act({ type: 'kubectl', line: `get pods -l ${label}` }).catch(() => undefined);
const until = (holds: () => boolean) => vi.waitUntil(holds, { timeout: 60_000, interval: 5 });

async function showNodeFailure(store: Store, target = 'node-1'): Promise<void> {
  // The drill tests a copy without the slides.
  const { bookmarks: _, ...base } = await ownSession();
  const atUs = base.playheadUs + 1;
  const outcome: FailureOutcome = {
    kind: 'node',
    target,
    workloads: {},
    services: {},
    pending: [],
    findings: [],
    runs: [[{ atUs, command: { type: 'fault', fault: 'power-off', target } }]],
    startUs: atUs,
    atUs,
  };
  await showFailure(base, outcome, undefined, false);
  await whenLoaded(store);
}

async function reviewTask(store: Store): Promise<void> {
  Object.assign(store.options, { openWorker: () => new InProcessWorker(new URL('file:///worker.ts')) });
  const lesson = lessonFrom(gradedSource);
  const back = { label: () => 'Back', run: () => undefined };
  const timer = setInterval(runWorkers, 5);
  await openReview({ lesson, back, work: {}, answers: {}, scores: {} }, tasksOf(lesson)[0]!).finally(() =>
    clearInterval(timer),
  );
}

/** What each feature's button calls. tests/architecture/activities.test.ts checks that no kind is missing. */
const starts: Record<Kind, (store: Store) => unknown> = {
  lesson: () => enterLesson(addOwnLesson(web.id, { source })),
  homework: () => startHomework(web, { source, translation: '' }, 'Ada'),
  'hand-in': () => openReplay(web, { id: 1, source: 'grace.json', name: 'Grace', handIn }),
  'task-review': reviewTask,
  story: () => startReadyStory(readyStories[0]!),
  recall: () => startRound('scale-up'),
  review: () => startReview(['nine-steps/request']),
  drill: (store) => showNodeFailure(store),
  storm: (store) => store.start(stormOf(DAY)),
};
const kinds = Object.keys(starts) as Kind[];
/** The Storm game opens like a preset, so it becomes the user's own cluster. Only the notice offers a way back. */
const leavable = kinds.filter((kind) => kind !== 'storm');

/** One page load with a real simulation. Like the guide, it runs a player while the activity is a lesson. */
class Visit {
  readonly page: FakePage;
  readonly store: Store;
  player: Player | undefined;
  private stopPlayer: (() => void) | undefined;

  constructor(page: FakePage) {
    this.page = page;
    this.store = page.store;
    this.store.activity.state.subscribe((now, before) => void (now.lesson !== before.lesson && this.play(now)));
  }

  get kind(): Activity['kind'] {
    return this.store.activity.current.kind;
  }

  private async play({ kind, lesson: key }: Activity): Promise<void> {
    this.stopPlayer?.();
    this.player = this.stopPlayer = undefined;
    const lesson = key !== undefined && kind !== 'hand-in' && kind !== 'task-review' && (await loadLesson(key));
    if (!lesson || this.store.activity.current.lesson !== key) return;
    this.player = new Player(this.store, lesson);
    this.player.state.subscribe(({ left }) => left && this.store.activity.endLesson());
    this.stopPlayer = this.player.begin();
  }

  /** Waits until the page shows this kind of activity, and its cluster is saved. */
  async shows(kind: Activity['kind']): Promise<void> {
    const isPlayed = kind === 'lesson' || kind === 'homework';
    await until(() => this.kind === kind && isLoaded(this.store) && (!isPlayed || this.player?.step !== undefined));
    await this.store.session.saveNow();
  }

  async enter(kind: Kind): Promise<void> {
    await starts[kind](this.store);
    await this.shows(kind);
  }

  async leave(next: Activity['kind'] = 'sandbox'): Promise<void> {
    expect(await leaveActivity(this.store)).toBe(true);
    await this.shows(next);
  }

  async reload(): Promise<Visit> {
    const next = new Visit(this.page.reload());
    await whenLoaded(next.store);
    await resumeLesson(next.store);
    return next;
  }
}

/** A tab in which the user has run the command `MINE` and added a slide. */
async function withWork() {
  const browser = new FakeBrowser();
  const sessionStorage = fakeStorage();
  vi.stubGlobal('sessionStorage', sessionStorage);
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  const options = { connect: connectConcurrently, first: freshSession('own') };
  const visit = new Visit(new FakePage(browser, sessionStorage, '', options));
  const { store } = visit;
  await whenLoaded(store);
  run(store, 'MINE');
  await when(store, ({ done }) => done > 0);
  visit.page.addSlide('MY TALK');
  const { present } = store.session.saved;
  const expectOwnCluster = ({ store: { session, deck } }: Visit): void => {
    expect(session.file).toMatchObject({ seed: 'own', commands: [{ command: { line: 'get pods -l MINE' } }] });
    expect([session.saved.present, deck.slides.length]).toEqual([present, 1]);
  };
  return { browser, visit, store, expectOwnCluster };
}

describe.each(leavable)('%s', (kind) => {
  test('runs in a session of its own, and leaving returns to the user’s cluster', async () => {
    const { browser, visit, store, expectOwnCluster } = await withWork();
    const { present } = store.session.saved;
    await visit.enter(kind);
    expect(store.session.saved.present).not.toBe(present);
    expect(store.deck.slides).toEqual([]);
    await visit.leave();
    expectOwnCluster(visit);
    expect(await browser.savedText()).toContain('MINE');
  });

  test('keeps its cluster and the way back across a reload', async () => {
    const { visit, store, expectOwnCluster } = await withWork();
    await visit.enter(kind);
    const { lesson } = store.activity.current;
    const { present } = store.session.saved;
    const after = await visit.reload();
    // Only lessons store their position.
    const resumes = kind === 'lesson' || kind === 'homework';
    await after.shows(resumes ? kind : 'sandbox');
    expect(after.store.activity.current.lesson).toBe(resumes ? lesson : undefined);
    expect(after.store.session.saved.present).toBe(present);
    await after.leave();
    expectOwnCluster(after);
  });
});

describe.each(kinds)('%s', (kind) => {
  test('ends when the user opens another cluster, and both keep their work', async () => {
    const { browser, visit, store } = await withWork();
    await visit.enter(kind);
    store.toPresent();
    run(store, 'INSIDE');
    await until(() => fileOf(store).includes('INSIDE'));
    store.start(freshSession('other'));
    await visit.shows('sandbox');
    expect(store.playback.getState().seed).toBe('other');
    const text = await browser.savedText();
    expect([text.includes('INSIDE'), text.includes('MY TALK')]).toEqual([true, true]);
  });
});

test('a storm is recognized again after a reload, and its notice leads back', async () => {
  const { visit, store, expectOwnCluster } = await withWork();
  await visit.enter('storm');
  const kept = store.notices.getState().notices.find(({ key }) => key === 'session-kept');
  kept!.action!.run();
  await visit.shows('sandbox');
  expectOwnCluster(visit);
  await visit.enter('storm');
  expect((await visit.reload()).store.activity.current).toEqual({ kind: 'storm', day: DAY });
});

describe('from one activity into another', () => {
  const chain = ['lesson', 'story', 'homework', 'drill', 'hand-in'] as const;

  test.each([[chain], [chain.toReversed()]])('leaving %j returns to the user’s cluster', async (order) => {
    const { visit, expectOwnCluster } = await withWork();
    for (const kind of order) await visit.enter(kind);
    await visit.leave();
    expectOwnCluster(visit);
  });

  test.each(['lesson', 'homework', 'hand-in', 'story'] as const)('a drill returns to the %s', async (kind) => {
    const { visit, store, expectOwnCluster } = await withWork();
    await visit.enter(kind);
    const [outer, { seed }] = [store.activity.current, store.session.file];
    await showNodeFailure(store, 'node-1');
    await showNodeFailure(store, 'node-2');
    expect(store.activity.current).toMatchObject({ kind: 'drill', outcome: { target: 'node-2' } });
    await visit.leave(kind);
    expect([store.activity.current, store.session.file.seed]).toEqual([outer, seed]);
    expect(store.world.poweredOff.keys('')).toEqual([]);
    await visit.leave();
    expectOwnCluster(visit);
  });

  test('a drill keeps its way back if a lesson is closed before its cluster opens', async () => {
    const { visit, store, expectOwnCluster } = await withWork();
    await visit.enter('drill');
    enterLesson('pod-dies');
    store.activity.endLesson();
    expect(visit.kind).toBe('drill');
    await visit.leave();
    expectOwnCluster(visit);
  });
});

test.each(['homework', 'hand-in', 'story'] as const)('a canceled %s doesn’t start in a later cluster', async (kind) => {
  const { visit, store } = await withWork();
  await starts[kind](store);
  store.session.cancel();
  store.start(freshSession('other'));
  await when(store, ({ seed }) => seed === 'other');
  await whenLoaded(store);
  await store.session.saveNow();
  expect(visit.kind).toBe('sandbox');
});

test('staying ends the activity and makes its cluster the one to return to', async () => {
  const { visit, store } = await withWork();
  await visit.enter('lesson');
  stayInCluster(store);
  await visit.shows('sandbox');
  await visit.enter('story');
  await visit.leave();
  expect(store.session.file.seed).toBe(web.session.seed);
});

test('returning to a marked cluster keeps what the user has done in it since', async () => {
  const { visit, store } = await withWork();
  const marked = markCluster(store);
  run(store, 'LATER');
  await until(() => fileOf(store).includes('LATER'));
  await visit.enter('story');
  await returnToCluster(store, marked);
  await visit.shows('sandbox');
  expect(fileOf(store)).toMatch(/MINE.*LATER/);
});
