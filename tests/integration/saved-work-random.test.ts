import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { leaveActivity, stayInCluster } from '../../src/app/state/activities/activity-switch.ts';
import { readProgress, SavedProgress } from '../../src/features/lesson/page/progress/progress.ts';
import { Session } from '../../src/app/state/session/index.ts';
import { encodeShareLink } from '../harness/share-link.ts';
import { Draft } from '../../src/app/state/storage/draft.ts';
import { readyStories } from '../../src/features/story/page/ready.ts';
import { freshSession } from '../../src/protocol/index.ts';
import { FakeBrowser, FakePage, fakeStorage, turns } from '../harness/fake-browser.ts';
import { builtInLesson } from '../harness/lessons.ts';

const podDies = builtInLesson('pod-dies');

const ACTIONS_PER_RUN = 250;
const MAX_TABS = 3;

interface Tab {
  readonly page: FakePage;
  readonly draft: Draft;
  readonly progress: SavedProgress;
}

const openDraft = (): Draft => new Draft('kubeglass.manifest', 'initial', () => undefined);
const tabOf = (page: FakePage): Tab => ({ page, draft: openDraft(), progress: new SavedProgress() });

/** A user who never waits for anything and never deletes anything. Each piece of work has a unique label. */
class User {
  readonly browser: FakeBrowser;
  readonly tabs: Tab[] = [];
  readonly made = new Set<string>();
  private labels = 0;

  constructor(browser: FakeBrowser) {
    this.browser = browser;
    this.openTab();
  }

  label(kind: string): string {
    return `<${kind}-${this.labels++}>`;
  }

  make(kind: string): string {
    const label = this.label(kind);
    this.made.add(label);
    return label;
  }

  openTab(): void {
    this.tabs.push(tabOf(new FakePage(this.browser, fakeStorage())));
  }

  /** Everything that the user can get back through the interface, as text. */
  async reachable(): Promise<string> {
    const progress = readProgress(this.browser.localStorage.getItem('kubeglass.lessons') ?? '');
    return JSON.stringify([openDraft().state.getState(), progress]) + (await this.browser.savedText());
  }
}

type Action = (user: User, tab: Tab, choice: number) => unknown;

/** The page has nowhere to save until it has looked for its session, so closing it waits for that. */
const reload: Action = async (user, tab) => {
  await tab.page.opened;
  user.tabs[user.tabs.indexOf(tab)] = tabOf(tab.page.reload());
};

/** A command issued in the past first waits for a replay. It counts as work once the session has received it. */
const runCommand: Action = (user, { page }) => {
  const { session } = page.store;
  session.command = (command) => {
    if (command.type === 'kubectl') user.made.add(command.line);
    return Session.prototype.command.call(session, command);
  };
  page.run(user.label('command'));
};

const openSaved: Action = async (_, { page: { store } }, choice) => {
  const list = await store.session.saved.list();
  if (list.length > 0) void store.session.startSaved(list[choice % list.length]!.id);
};

const returnToFuture: Action = (_, { page: { store } }, choice) => {
  const { ghosts } = store.playback.getState();
  if (ghosts.length > 0) void store.branches.returnTo(ghosts[choice % ghosts.length]!.id);
};

const switchTabs: Action = async (user, tab) => {
  if (user.tabs.length < MAX_TABS) return user.openTab();
  await tab.page.opened;
  tab.page.close();
  user.tabs.splice(user.tabs.indexOf(tab), 1);
};

const actions: Readonly<Record<string, readonly [weight: number, Action]>> = {
  command: [12, runCommand],
  slide: [5, (user, { page }) => page.addSlide(user.make('slide'))],
  undo: [8, (_, { page }) => void page.store.branches.undo()],
  redo: [2, (_, { page }) => void page.store.branches.redo()],
  returnToFuture: [2, returnToFuture],
  lookBack: [4, (_, { page: { store } }, choice) => store.seek(store.playback.getState().nowUs - choice * 50_000)],
  preset: [1, (_, { page }, choice) => page.store.start(freshSession(String(choice)))],
  lesson: [1, (_, { page }) => page.store.start(podDies.session, 'lesson')],
  story: [1, (_, { page }) => page.store.start(readyStories[0]!.session, 'story')],
  leaveLesson: [1, (_, { page }) => void leaveActivity(page.store)],
  stay: [1, (_, { page }) => stayInCluster(page.store)],
  link: [1, (_, { page }, choice) => page.store.open(choice % 3 ? encodeShareLink(freshSession('link')) : '#z=cut')],
  cancel: [1, (_, { page }) => page.store.session.cancel()],
  openSaved: [2, openSaved],
  reload: [3, reload],
  switchTabs: [2, switchTabs],
  type: [2, (user, { draft }) => draft.edit(draft.text + user.make('draft'))],
  example: [1, (_, { draft }, choice) => draft.replace(`example ${choice}`, 'example')],
  restoreDraft: [
    1,
    (_, { draft }) =>
      draft.state
        .getState()
        .earlier.slice(-1)
        .forEach(({ text }) => draft.restore(text)),
  ],
  finishLesson: [1, (user, { progress }) => progress.add({ finished: { [user.make('lesson')]: { right: 1, of: 1 } } })],
};

const step = fc.record({
  action: fc.constantFrom(...Object.entries(actions).flatMap(([name, [weight]]) => Array<string>(weight).fill(name))),
  tab: fc.nat(MAX_TABS - 1),
  choice: fc.nat(99),
  /** How far storage and the hosts get before the next action. */
  turns: fc.constantFrom(0, 1, 3, 10, 25),
  host: fc.constantFrom('busy', 'replaying', 'answers', 'answers'),
});

/** Set `SEEDS` to try more. */
const seeds = Array.from({ length: Number(process.env['SEEDS'] ?? 8) }, (_, index) => index + 1);

test.each(seeds)('random use of several tabs loses nothing (seed %i)', async (seed) => {
  const user = new User(new FakeBrowser({ hasLocks: seed % 4 !== 0 }));
  for (const { action, choice, host, ...when } of await fc.sample(fc.noBias(step), {
    seed,
    numRuns: ACTIONS_PER_RUN,
  })) {
    await actions[action]![1](user, user.tabs[when.tab % user.tabs.length]!, choice);
    await turns(when.turns);
    if (host !== 'busy') for (const { page } of user.tabs) page.step(host === 'answers');
    // A browser runs promise callbacks before the user's next action.
    await turns(1);
  }
  for (const { page } of user.tabs) (await page.settle()).close();
  const reachable = await user.reachable();
  expect(user.made.size).toBeGreaterThan(50);
  expect([...user.made].filter((label) => !reachable.includes(label))).toEqual([]);
});
