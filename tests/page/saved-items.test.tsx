// Every kind of saved work, with the checks that each has to pass.
import { act, screen, within } from '@testing-library/react';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { draft as manifestDraft } from '../../src/app/panels/manifest/draft.ts';
import { createLineEditor } from '../../src/app/panels/terminal/line-editor.ts';
import { keepEdit } from '../../src/app/panels/terminal/unsaved-edits.ts';
import { scenarioDraft } from '../../src/app/shell/cluster-editor/useScenario.ts';
import { openDropped } from '../../src/app/shell/files/open-dropped.ts';
import { createBackup, readBackup, restoreBackup, type Backup } from '../../src/app/shell/sessions/backup-file.ts';
import { otherVersions, switchTo } from '../../src/app/state/storage/other-versions.ts';
import type { Draft } from '../../src/app/state/storage/draft.ts';
import { navigate, store } from '../../src/app/state/index.ts';
import { createServerFeed } from '../../src/app/state/activities/server-feed.ts';
import { memorySessions } from '../../src/app/state/session/index.ts';
import { createSettings } from '../../src/app/state/storage/settings.ts';
import { WORK_KEYS } from '../../src/app/state/storage/storage-keys.ts';
import { unsavedWork } from '../../src/app/state/storage/stored-work.ts';
import { keepServedWork } from '../../src/features/classroom/page/served-work.ts';
import { homeworkKey } from '../../src/features/homework/page/kept-homework.ts';
import { chooseOriginal } from '../../src/features/homework/page/original.ts';
import { WorkRecorder } from '../../src/features/homework/page/work.ts';
import { homeworkTexts } from '../../src/features/homework/text/index.ts';
import { draft as ownYamlDraft } from '../../src/features/import/page/editor/files.ts';
import { lessonFor } from '../../src/features/lesson/logic/student.ts';
import { drafts } from '../../src/features/lesson/page/editor/drafts.ts';
import { lessonLink } from '../../src/features/lesson/page/editor/link.ts';
import { AttemptController } from '../../src/features/lesson/page/graded/attempt-controller.ts';
import gradedSource from '../../src/features/lesson/tests/graded-example.md?raw';
import { gradedTexts } from '../../src/features/lesson/text/index.ts';
import { Player } from '../../src/features/lesson/page/player/player.ts';
import { progressText, SavedProgress } from '../../src/features/lesson/page/progress/progress.ts';
import { SavedNotes } from '../../src/features/slides/page/presenter/saved-notes.ts';
import { shop } from '../../src/protocol/index.ts';
import { openApp } from '../harness/app.tsx';
import { press, shows } from '../harness/app/find.ts';
import { openStore } from '../harness/component.ts';
import { lessonFrom, webLesson } from '../harness/lessons.ts';
import type { Tab } from '../harness/tab.ts';

interface Editor {
  /** Saves work that contains this word. */
  save(word: string): unknown;
  /** Whether the user sees a storage warning, if it isn't a notice. */
  isWarning?(): boolean;
}

interface SavedItem {
  readonly key?: string;
  /** What another tab stores. It contains `THEIRS`. */
  readonly theirs: string;
  open(tab: Tab): Editor | Promise<Editor>;
}

const THEIRS = 'from-another-tab';

const draftItem = (draft: Draft): SavedItem => ({
  theirs: THEIRS,
  open: () => {
    onTestFinished(() => draft.edit(''));
    return { save: (word) => draft.edit(word) };
  },
});

const source = webLesson(['Read'], ['Read on'], ['End']);
const filesWith = (word: string) => ({ source: `${source}\n${word}\n`, translation: '' });
const homework = lessonFor(lessonFrom(source), 'Ada');
const lesson = { ...homework, key: homeworkKey(homework, 'Ada') };
const work = { name: 'Ada', commands: [], nowUs: 0, visits: [], answers: {}, hints: {}, seconds: 0 };

const attempt = {
  ...{ lesson: { source: gradedSource, translation: '' }, seedName: 'Ada', simulationRevision: 1 },
  ...{ seconds: 0, work: {}, answers: {}, hints: {}, flagged: [], scores: {}, changes: 0 },
};

const items: Record<(typeof WORK_KEYS)[number], SavedItem> = {
  'kubeglass.manifest': draftItem(manifestDraft),
  'kubeglass.own-yaml': draftItem(ownYamlDraft),
  'kubeglass.scenario': draftItem(scenarioDraft),
  'kubeglass.lesson-source': draftItem(drafts.source),
  'kubeglass.lesson-translation': draftItem(drafts.translation),
  'kubeglass.lessons': {
    theirs: progressText({ finished: { [THEIRS]: { right: 1, of: 1 } } }),
    open: () => {
      const progress = new SavedProgress();
      return { save: (word) => progress.add({ finished: { [word]: { right: 1, of: 1 } } }) };
    },
  },
  'kubeglass.editors': {
    theirs: JSON.stringify([['theirs', THEIRS]]),
    open: () => ({ save: (word) => keepEdit('mine', word) }),
  },
  'kubeglass.unfinished:*': {
    key: 'kubeglass.unfinished:web',
    theirs: JSON.stringify({
      ...{ lesson: 'web', revision: lessonFrom(source).revision, answers: { [THEIRS]: 0 } },
      visits: [1, 2, 3].map((us) => ({ us, values: {} })),
    }),
    open: async (tab) => {
      const player = new Player(tab.store, lessonFrom(source));
      onTestFinished(player.begin());
      await tab.until(() => player.state.getState().at === 0);
      player.next();
      await tab.until(() => player.state.getState().at === 1);
      return { save: (word) => player.state.setState({ answers: { [word]: 0 } }) };
    },
  },
  'kubeglass.notes': {
    theirs: THEIRS,
    open: () => {
      const notes = new SavedNotes();
      return {
        save: (word) => notes.edit(notes.state.getState().text + word),
        isWarning: () => notes.state.getState().hasFailed,
      };
    },
  },
  'kubeglass.homework:*': {
    key: `kubeglass.${lesson.key}`,
    theirs: JSON.stringify({ source: THEIRS, work: { ...work, visits: [{ us: 1 }, { us: 2 }] } }),
    open: async (tab) => {
      const player = new Player(tab.store, lesson);
      onTestFinished(player.begin());
      await tab.until(() => player.state.getState().at === 0);
      const recorder = new WorkRecorder(player, { source, work });
      return { save: (word) => (player.state.setState({ answers: { [word]: 0 } }), recorder.save()) };
    },
  },
  'kubeglass.graded:*': {
    key: 'kubeglass.graded:quiz',
    theirs: JSON.stringify({ ...attempt, flagged: [THEIRS], changes: 100 }),
    open: () => {
      const run = new AttemptController('quiz', lessonFrom(gradedSource), attempt);
      return { save: (word) => run.change({ flagged: [word] }) };
    },
  },
  'kubeglass.homework.original': {
    theirs: JSON.stringify(filesWith(THEIRS)),
    open: () => ({ save: (word) => chooseOriginal(filesWith(word)) }),
  },
  'kubeglass.served-slides': {
    theirs: JSON.stringify([{ atUs: 1, name: THEIRS }]),
    open: ({ store }) => {
      vi.spyOn(store.session, 'isServed', 'get').mockReturnValue(true);
      // A viewer who may not write keeps slides only in the browser, and sends no requests.
      keepServedWork(store, createServerFeed(), vi.fn());
      return { save: (name) => store.deck.add({ atUs: 1, name }) };
    },
  },
};

async function open(item: SavedItem): Promise<Editor> {
  await Promise.all([homeworkTexts.load(), gradedTexts.load()]);
  return item.open(await openStore());
}

/** Returns a function that frees the storage again. */
function fillStorage(): () => void {
  const setItem = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
  });
  onTestFinished(() => setItem.mockRestore());
  return () => setItem.mockRestore();
}

const warnings = () =>
  store()
    .notices.getState()
    .notices.filter(({ unsaved }) => unsaved);
const backUp = async (saved = store().session.saved): Promise<string> => JSON.stringify(await createBackup(saved));

test('every key in WORK_KEYS has a case', () => {
  expect(Object.keys(items).toSorted()).toEqual(WORK_KEYS.toSorted());
});

describe.each(Object.entries(items))('%s', (name, item) => {
  test('survives a stale tab, a full storage and a restore', async () => {
    const editor = await open(item);
    const isWarning = (): boolean => editor.isWarning?.() ?? warnings().length > 0;
    await editor.save('first-word');
    expect([localStorage.getItem(item.key ?? name), isWarning()]).toEqual([
      expect.stringContaining('first-word'),
      false,
    ]);

    const free = fillStorage();
    await editor.save('unsaved-word');
    expect([await backUp(), isWarning()]).toEqual([expect.stringContaining('unsaved-word'), true]);
    free();
    await editor.save('saved-word');
    expect(isWarning()).toBe(false);

    const backup = readBackup(await backUp()) as Backup;
    const stored = localStorage.getItem(item.key ?? name);
    localStorage.clear();
    await restoreBackup(backup, memorySessions());
    expect(localStorage.getItem(item.key ?? name)).toBe(stored);

    localStorage.setItem(item.key ?? name, item.theirs);
    await editor.save('stale-word');
    await editor.save('another-stale-word');
    await expect.poll(() => backUp()).toContain(THEIRS);

    localStorage.clear();
    localStorage.setItem(item.key ?? name, item.theirs);
    await restoreBackup(backup, memorySessions());
    const both = await backUp(memorySessions());
    expect(both).toContain(THEIRS);
    expect(both).toContain('saved-word');
    await restoreBackup(backup, memorySessions());
    expect(await backUp(memorySessions())).toBe(both);
  });
});

// tests/integration/saved-work.test.ts checks that two tabs never write to the same session.
describe('sessions', () => {
  test('a storage warning outlasts other notices, and closes when saving works again', async () => {
    const { store } = await openStore();
    const save = vi.spyOn(store.session.saved, 'save').mockRejectedValue(new Error('full'));
    await store.session.saveNow();
    for (const code of 'abcde') store.tell({ tone: 'info', key: 'done', params: {}, code });
    expect(warnings().map(({ key }) => key)).toEqual(['not-saved']);
    save.mockRestore();
    await store.session.saveNow();
    expect(warnings()).toEqual([]);
  });

  test('a restore adds sessions once, with their names, beside those that are there', async () => {
    const [old, current] = [memorySessions(), memorySessions()];
    await old.save({ ...shop, bookmarks: [{ atUs: 1, name: 'Old slide' }] });
    await old.rename(old.present, 'Monday');
    await current.save({ ...shop, bookmarks: [{ atUs: 1, name: 'New slide' }] });
    const backup = readBackup(await backUp(old)) as Backup;
    const damaged = { ...backup, sessions: [...backup.sessions, { name: 'Damaged', savedAtMs: 1, session: {} }] };
    expect(await restoreBackup(damaged, current)).toMatchObject({ restored: 1, failed: 1 });
    expect(await restoreBackup(backup, current)).toMatchObject({ restored: 0, present: 1 });
    expect((await current.list()).map(({ name }) => name).sort()).toEqual(['Monday', shop.topology.name].sort());
    expect(await backUp(current)).toMatch(/^(?=.*Old slide)(?=.*New slide)/);
  });
});

test('a restore merges drafts, notes and progress, takes homework that is further along, and ignores other keys', async () => {
  const homeworkItem = items['kubeglass.homework:*'];
  const mine = {
    'kubeglass.manifest': 'mine',
    'kubeglass.notes': 'mine',
    'kubeglass.lessons': progressText({ finished: { mine: { right: 1, of: 1 } } }),
    [homeworkItem.key!]: JSON.stringify({ source, work }),
    'kubeglass.served-slides': JSON.stringify([{ atUs: 1, name: 'mine' }]),
  };
  for (const [key, text] of Object.entries(mine)) localStorage.setItem(key, text);
  const theirs = Object.entries(items).flatMap(([name, { key = name, theirs }]) =>
    key in mine ? [[key, theirs]] : [],
  );
  const backup: Backup = {
    kubeglass: 'backup',
    version: 1,
    sessions: [],
    items: { ...Object.fromEntries(theirs), other: 'x' },
  };
  expect(await restoreBackup(backup, memorySessions())).toEqual({ restored: 4, present: 0, differs: 1, failed: 0 });
  expect(await restoreBackup(backup, memorySessions())).toEqual({ restored: 0, present: 5, differs: 0, failed: 0 });
  expect((await backUp(memorySessions())).split(THEIRS)).toHaveLength(6);
  expect(localStorage.getItem('other')).toBeNull();
  expect(['{"kubeglass":"backup","version":2}', '{"kubeglass":"backup"', 'null'].map(readBackup)).toEqual([
    'newer',
    'invalid',
    'invalid',
  ]);
});

describe('two copies of an exam', () => {
  const KEY = 'kubeglass.graded:exam-cka';
  const worked = (startedAtMs: number | undefined, changes: number, ...lines: string[]): string => {
    const commands = lines.map((line) => ({ atUs: 1, command: { type: 'kubectl', line } }));
    return JSON.stringify({ ...attempt, lesson: 'exam-cka', startedAtMs, changes, work: { one: { commands } } });
  };
  const restore = (text: string) =>
    restoreBackup({ kubeglass: 'backup', version: 1, sessions: [], items: { [KEY]: text } }, memorySessions());
  const mine = worked(2, 5, 'a', 'b');

  test.each([
    ['an older attempt with more changes', mine, worked(1, 50, 'a', 'b', 'c'), 'both'],
    ['another attempt with fewer changes', mine, worked(3, 1, 'a'), 'both'],
    ['the same attempt, continued differently', mine, worked(2, 6, 'a', 'x', 'y'), 'both'],
    ['the same attempt, continued', mine, worked(2, 6, 'a', 'b', 'c'), 'restored'],
    ['the same attempt, earlier', mine, worked(2, 4, 'a'), 'stored'],
    ["an attempt over one that wasn't started", worked(undefined, 9), mine, 'restored'],
  ] as const)('restoring %s', async (_, stored, restored, stays) => {
    localStorage.setItem(KEY, stored);
    await restore(restored);
    expect([localStorage.getItem(KEY), ...otherVersions().map(({ text }) => text)]).toEqual(
      { both: [stored, restored], stored: [stored], restored: [restored] }[stays],
    );
  });

  test("a stale tab doesn't overwrite another attempt, however many changes it has made", async () => {
    await Promise.all([openStore(), gradedTexts.load()]);
    const run = new AttemptController('exam-cka', lessonFrom(gradedSource), {
      ...attempt,
      startedAtMs: 1,
      changes: 50,
    });
    localStorage.setItem(KEY, mine);
    run.change({});
    expect([localStorage.getItem(KEY), run.isStale.getState()]).toEqual([mine, true]);
  });

  test('Sessions lists the one that is not in use, and a switch keeps both', async () => {
    const app = await openApp();
    const [older, newer] = [worked(Date.UTC(2024, 5), 9, 'a'), worked(Date.UTC(2025, 5), 1, 'b')];
    localStorage.setItem(KEY, newer);
    await app.finish(restore(older));
    act(() => navigate({ dialog: 'sessions' }));
    await shows(/CKA.*2024.*1 task attempted.*Version in use.*2025/);
    act(() => void switchTo(otherVersions()[0]!));
    await shows(/CKA.*2025.*Version in use.*2024/);
    expect(localStorage.getItem(KEY)).toBe(older);
    expect(screen.getAllByText('Use this version')).toHaveLength(1);
  });
});

test("with storage blocked, the page doesn't say that work is saved", async () => {
  onTestFinished(() => unsavedWork.setState({}, true));
  const app = await openApp({ before: fillStorage });
  const warns = async (text: string): Promise<void> => {
    await shows(text, await screen.findByRole('dialog'));
    expect(document.body).not.toHaveTextContent('is saved');
  };
  act(() => navigate({ dialog: 'sessions' }));
  await warns('can’t save your work');
  act(() => navigate({ dialog: null }));
  // Closing a dialog goes back in the history, which would undo a link that is opened in the same moment.
  await app.wait(100);
  location.hash = lessonLink({ source, translation: '' }, '#homework=');
  await warns("can't be saved");
  location.hash = '#exam=cka';
  await shows('The time starts when you select Start');
  expect(document.body).not.toHaveTextContent('is saved');
});

test('a storage warning can be closed inside an open dialog, and dropping a backup on the page restores it', async () => {
  const app = await openApp();
  act(() => navigate({ dialog: 'keys' }));
  const dialog = await screen.findByRole('dialog');
  const free = fillStorage();
  act(() => manifestDraft.edit('unsaved'));
  await press('Close', await within(dialog).findByRole('alert'));
  expect([warnings(), dialog.isConnected]).toEqual([[], true]);

  free();
  const backup = await app.finish(backUp());
  act(() => manifestDraft.edit(''));
  await app.finish(openDropped([new File([backup], 'backup.json')]));
  await shows('Added 1 item');
});

test('a stale tab changes only its own settings, and adds to the terminal history', () => {
  const [one, two] = [createSettings(localStorage), createSettings(localStorage)];
  one.getState().change({ theme: 'dark' });
  two.getState().change({ tourSeen: true });
  expect(createSettings(localStorage).getState()).toMatchObject({ theme: 'dark', tourSeen: true });

  const editors = [createLineEditor(), createLineEditor()];
  editors.forEach((editor, index) => editor.appendHistory(`line ${index}`));
  expect(localStorage.getItem('history')).toBe('["line 1","line 0"]');
});
