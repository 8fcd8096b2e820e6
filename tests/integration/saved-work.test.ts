import { openDB } from 'idb';
import { describe, expect, test, vi } from 'vitest';
import { leaveActivity, stayInCluster } from '../../src/app/state/activities/activity-switch.ts';
import { encodeShareLink } from '../harness/share-link.ts';
import { readyStories } from '../../src/features/story/page/ready.ts';
import { MAX_BRANCHES } from '../../src/protocol/sessions/excess.ts';
import { freshSession, shop } from '../../src/protocol/index.ts';
import { FakeBrowser, FakePage, fakeStorage, turns } from '../harness/fake-browser.ts';
import { builtInLesson } from '../harness/lessons.ts';
import { deleteSlide } from '../../src/app/state/activities/delete-slide.ts';

const nodeDies = builtInLesson('node-dies');
const podDies = builtInLesson('pod-dies');

const other = freshSession('other');
const story = readyStories[0]!.session;

const seedOf = (page: FakePage): string => page.store.playback.getState().seed;
const slidesOf = (page: FakePage): string[] => page.store.deck.slides.map(({ name }) => name);
const fileOf = (page: FakePage): string => JSON.stringify(page.store.session.file);
const noticeOf = (page: FakePage, key: string) => page.store.notices.getState().notices.find((one) => one.key === key);
const countOf = async (page: FakePage): Promise<number> => (await page.store.session.saved.list()).length;

/** A browser with one tab, in which the user has run the command `MINE`. */
async function withWork(options?: { hasLocks: boolean }) {
  const browser = new FakeBrowser(options);
  const page = await browser.open();
  page.run('MINE');
  return { browser, page: await page.settle() };
}

async function start(page: FakePage, ...args: Parameters<FakePage['store']['start']>): Promise<void> {
  page.store.start(...args);
  await page.settle();
}

async function leave(page: FakePage): Promise<void> {
  await leaveActivity(page.store);
  await page.settle();
}

describe('starting another cluster', () => {
  test.each([
    ['a lesson', podDies.session, 'lesson'],
    ['a story', story, 'story'],
    ['a preset', other, undefined],
  ] as const)('keeps the slides of a cluster without commands: %s', async (_, session, origin) => {
    const page = await new FakeBrowser().open();
    page.addSlide('MY TALK');
    await start(page, session, origin);
    expect(slidesOf(page)).toEqual([]);
    noticeOf(page, 'session-kept')!.action!.run();
    await page.settle();
    expect(slidesOf(page)).toEqual(['MY TALK']);
  });

  test('keeps a cluster that the user designed, and one whose only command was undone', async () => {
    const { browser, page } = await withWork();
    void page.store.branches.undo();
    await page.settle();
    await start(page, freshSession('DESIGNED'), 'custom');
    await start(page, other);
    expect(await browser.savedText()).toMatch(/DESIGNED.*MINE/);
  });

  test('leaves no trace of presets, lessons and stories that the user only looked at', async () => {
    const { page } = await withWork();
    await start(page, podDies.session, 'lesson');
    await start(page, readyStories[1]!.session, 'story');
    await start(page, freshSession('first'));
    await start(page, other);
    expect(await countOf(page)).toBe(2);
  });

  test('never drops a session with work in it, however many there are', async () => {
    const { page } = await withWork();
    for (let index = 0; index < 60; index++) {
      page.store.start(freshSession(String(index)));
      page.step();
      page.addSlide('slide');
    }
    expect(await countOf(await page.settle())).toBe(61);
  });

  test('keeps a way back when the browser can save nothing', async () => {
    const browser = new FakeBrowser();
    vi.stubGlobal('indexedDB', undefined);
    vi.spyOn(Object.getPrototypeOf(browser.localStorage) as Storage, 'setItem').mockImplementation(() => {
      throw new Error('full');
    });
    const page = await browser.open();
    page.run('MINE');
    // A browser runs promise callbacks before the user's next action.
    await turns(1);
    await start(page, podDies.session, 'lesson');
    await leave(page);
    expect(fileOf(page)).toContain('MINE');
    expect(noticeOf(page, 'not-saved')).toBeDefined();
  });
});

describe('while a saved session is still loading', () => {
  const actions: Record<string, (page: FakePage) => unknown> = {
    'starting a preset': (page) => page.store.start(other),
    'opening a link': (page) => page.store.open(encodeShareLink(other)),
  };
  const moments: Record<string, (page: FakePage) => Promise<void>> = {
    'before it was read': () => turns(1),
    'during its replay': (page) => page.opened,
  };
  describe.each(Object.keys(moments))('%s', (moment) => {
    test.each(Object.keys(actions))('%s leaves it in the list', async (action) => {
      const { browser, page: before } = await withWork();
      const page = before.reload();
      await moments[moment]!(page);
      await actions[action]!(page);
      expect(seedOf(await page.settle())).toBe('other');
      expect(await browser.savedText()).toContain('MINE');
    });

    test('a new slide joins its slides', async () => {
      const before = await new FakeBrowser().open();
      before.addSlide('MY TALK');
      const page = before.reload();
      await moments[moment]!(page);
      page.addSlide('ONE MORE');
      expect(slidesOf(await page.settle()).toSorted()).toEqual(['MY TALK', 'ONE MORE']);
    });
  });

  test('opening another saved session overwrites neither', async () => {
    const { browser, page: before } = await withWork();
    const { present } = before.store.session.saved;
    await start(before, other);
    before.run('SECOND');
    const page = (await before.settle()).reload();
    await page.opened;
    await page.store.session.startSaved(present);
    expect(await countOf(await page.settle())).toBe(2);
    expect(await browser.savedText()).toMatch(/MINE.*SECOND/);
  });
});

describe('within a session', () => {
  test('deleting a slide can be undone', async () => {
    const page = await new FakeBrowser().open();
    for (const name of ['one', 'two', 'three']) page.addSlide(name);
    deleteSlide(page.store, 1);
    noticeOf(page, 'slide-deleted')!.action!.run();
    expect(slidesOf(page)).toEqual(['one', 'two', 'three']);
  });

  test('a future that no longer fits the timeline becomes one backup', async () => {
    const { browser, page } = await withWork();
    for (let index = 0; index < MAX_BRANCHES + 3; index++) page.run(`STEP-${index}`);
    for (let index = 0; index < MAX_BRANCHES + 3; index++) {
      void (await page.settle()).store.branches.undo();
    }
    expect(fileOf(await page.settle())).not.toContain(`STEP-${MAX_BRANCHES + 2}`);
    expect(await browser.savedText()).toContain(`STEP-${MAX_BRANCHES + 2}`);
    expect([await countOf(page), noticeOf(page, 'future-kept')?.tone]).toEqual([2, 'info']);
  });

  test('a command given just as an undo starts runs after it', async () => {
    const { page } = await withWork();
    void page.store.branches.undo();
    await turns(1);
    page.run('MEANWHILE');
    const { commands } = (await page.settle()).store.session.file;
    expect(JSON.stringify(commands).match(/MINE|MEANWHILE/g)).toEqual(['MEANWHILE']);
  });

  test.each([
    ['ends', ['MINE', 'MEANWHILE'], undefined],
    ['is canceled', ['MINE', 'UNDONE'], 'kubectl MEANWHILE'],
  ])('a command given during a long undo runs or comes back when that %s', async (end, expected, returned) => {
    const { page } = await withWork();
    page.run('UNDONE');
    void (await page.settle()).store.branches.undo();
    await turns(5);
    page.step(false);
    page.run('MEANWHILE');
    await turns(5);
    page.step(false);
    if (end === 'is canceled') page.store.session.cancel();
    const { commands } = (await page.settle()).store.session.file;
    expect(JSON.stringify(commands).match(/MINE|UNDONE|MEANWHILE/g)).toEqual(expected);
    expect(noticeOf(page, 'not-run.canceled')?.code).toBe(returned);
  });

  test('a session that keeps crashing stays in the list when a fresh one takes over', async () => {
    const { browser, page } = await withWork();
    page.run('LAST');
    await page.settle();
    for (let crash = 0; crash < 3; crash++) page.hosts.at(-1)!.crash();
    expect(fileOf(await page.settle())).not.toContain('MINE');
    expect(await browser.savedText()).toContain('MINE');
  });

  test('a link that is broken leaves the open session running', async () => {
    const { page } = await withWork();
    await page.store.open('#z=broken');
    expect(page.hosts).toHaveLength(1);
  });
});

describe('other tabs and visits', () => {
  test.each([true, false])('two tabs never save over each other (Web Locks: %s)', async (hasLocks) => {
    const { browser, page: one } = await withWork({ hasLocks });
    const two = await browser.open();
    one.run('ONE');
    await one.settle();
    two.run('TWO');
    await two.settle();
    const [first, second] = [await one.reload().settle(), await two.reload().settle()];
    expect([first, second].map((page) => fileOf(page).match(/MINE|ONE|TWO/g))).toEqual([
      ['MINE', 'ONE'],
      ['MINE', 'TWO'],
    ]);
    expect(await countOf(first)).toBe(2);
  });

  test('a session that was only written as the page closed is in the list', async () => {
    const browser = new FakeBrowser();
    const page = await browser.open();
    Object.assign(page.store.session.saved, { save: () => Promise.resolve() });
    await start(page, other);
    page.addSlide('LAST SECOND');
    page.close();
    browser.localStorage.setItem('kubeglass.slip.damaged', '{');
    await browser.open(encodeShareLink(shop));
    expect(await browser.savedText()).toContain('LAST SECOND');
  });

  test('the session of the first release is in the list after a visit through a link', async () => {
    const browser = new FakeBrowser();
    const database = await openDB('kubeglass', 1, { upgrade: (made) => void made.createObjectStore('sessions') });
    await database.put('sessions', { ...shop, bookmarks: [{ atUs: 1, name: 'OLD' }] }, 'current');
    database.close();
    await browser.open(encodeShareLink(other));
    expect(await browser.savedText()).toContain('OLD');
  });

  test('a new tab opens the user’s cluster, not a story that was only watched', async () => {
    const { browser, page } = await withWork();
    await start(page, story, 'story');
    page.close();
    expect(fileOf(await browser.open())).toContain('MINE');
  });

  test('the browser is asked for persistent storage once, and only when there is work', async () => {
    const browser = new FakeBrowser();
    const page = await browser.open();
    await start(page, podDies.session, 'lesson');
    expect(browser.persist).not.toHaveBeenCalled();
    page.addSlide('one');
    page.run('two');
    await page.settle();
    expect(browser.persist).toHaveBeenCalledOnce();
  });
});

describe('leaving a lesson', () => {
  test('returns to the user’s cluster, across a story, a second lesson and a reload', async () => {
    const { browser, page: before } = await withWork();
    await start(before, story, 'story');
    await start(before, nodeDies.session, 'lesson');
    await start(before, podDies.session, 'lesson');
    before.run('IN LESSON');
    const otherTab = await browser.open(encodeShareLink(other));
    otherTab.run('ELSEWHERE');
    await otherTab.settle();
    const page = await before.reload().settle();
    await leave(page);
    expect(fileOf(page)).toContain('MINE');
    expect(await browser.savedText()).toContain('IN LESSON');
  });

  test('sends a command to the user’s cluster even if that is still replaying', async () => {
    const { page } = await withWork();
    await start(page, podDies.session, 'lesson');
    await leaveActivity(page.store);
    page.run('RIGHT AFTER');
    expect(fileOf(await page.settle())).toMatch(/MINE.*RIGHT AFTER/);
  });

  test('returns to a preset in which the user has done nothing yet', async () => {
    const { page } = await withWork();
    await start(page, other);
    await start(page, podDies.session, 'lesson');
    await leave(page);
    expect(seedOf(page)).toBe('other');
  });

  test('cancels a lesson whose cluster is not ready yet', async () => {
    const { page } = await withWork();
    page.store.start(podDies.session, 'lesson');
    await leave(page);
    expect(seedOf(page)).toBe(shop.seed);
  });

  test('returns to an earlier lesson’s cluster if the user chose to stay there', async () => {
    const { page } = await withWork();
    await start(page, nodeDies.session, 'lesson');
    stayInCluster(page.store);
    await start(page, podDies.session, 'lesson');
    await leave(page);
    expect(seedOf(page)).toBe(nodeDies.session.seed);
  });

  test.each([
    ['returns to the cluster that was saved last', true, shop.seed],
    ['keeps the lesson’s cluster for a first-time visitor', false, podDies.session.seed],
  ])('opened by a link in a new tab %s', async (_, hasWork, seed) => {
    const browser = new FakeBrowser();
    if (hasWork) {
      const before = await browser.open();
      before.run('MINE');
      (await before.settle()).close();
    }
    const named = () => Promise.resolve(podDies.session);
    const page = await new FakePage(browser, fakeStorage(), '#lesson=pod-dies', { named }).settle();
    await leave(page);
    expect(seedOf(page)).toBe(seed);
  });
});
