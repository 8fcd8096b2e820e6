import { expect, onTestFinished, test, vi } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { createBackup } from '../../../app/shell/sessions/backup-file.ts';
import { store } from '../../../app/state/index.ts';
import { memorySessions } from '../../../app/state/session/index.ts';
import { handInOf, handInText } from '../logic/hand-in.ts';
import { studentsIn } from '../logic/students.ts';
import type { Grader } from '../page/grader.ts';
import { homeworkTexts } from '../text/index.ts';

const PAGE_GRADER = '../page/page-grader.ts';
const lesson = lessonFrom(webLesson(['A'], ['B']));
const handInBy = (name: string): string =>
  handInText(handInOf(lesson, { name, commands: [], nowUs: 1, visits: [], answers: {}, hints: {}, seconds: 1 }));
const rowsOf = ({ state }: Grader): string[] =>
  state.getState().entries.map(({ name, source, problem }) => `${source}: ${problem?.reason ?? name}`);

let loads = 0;

/** The table of a page that has just loaded. The query makes the module run again. */
async function loadTable(): Promise<Grader> {
  await homeworkTexts.load();
  onTestFinished(() => localStorage.clear());
  return ((await import(/* @vite-ignore */ `${PAGE_GRADER}?load=${++loads}`)) as { grader: Grader }).grader;
}

test("the teacher's table is back after a reload, with what another tab has added, but isn't in a backup", async () => {
  await openStore();
  const [one, other] = [await loadTable(), await loadTable()];
  one.add('ada.json', handInBy('Ada'));
  other.add('ben.json', handInBy('Ben'));
  one.addUnread('photo.png', 'notHandIn');
  const reloaded = await loadTable();
  expect(rowsOf(reloaded)).toEqual(['ada.json: Ada', 'ben.json: Ben', 'photo.png: notHandIn']);
  expect(reloaded.add('again.json', handInBy('Ada'))).toBe(1);
  expect(JSON.stringify(await createBackup(memorySessions()))).not.toContain('Ada');
});

test('clearing the table removes it from the browser, and bringing it back saves it again', async () => {
  await openStore();
  const table = await loadTable();
  table.add('ada.json', handInBy('Ada'));
  const undo = table.clear();
  expect(JSON.stringify({ ...localStorage })).not.toContain('Ada');
  undo();
  expect(rowsOf(await loadTable())).toEqual(['ada.json: Ada']);
});

test("the teacher is warned while the table can't be saved", async () => {
  await openStore();
  const table = await loadTable();
  const warnings = () =>
    store()
      .notices.getState()
      .notices.filter(({ unsaved }) => unsaved);
  const setItem = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
  });
  table.add('ada.json', handInBy('Ada'));
  setItem.mockRestore();
  expect(warnings().map(({ params }) => params['message'])).toEqual([expect.stringContaining('Download CSV')]);
  table.add('ben.json', handInBy('Ben'));
  expect([warnings(), rowsOf(await loadTable())]).toEqual([[], ['ada.json: Ada', 'ben.json: Ben']]);
});

test('a damaged table opens with the rows that can be read', async () => {
  await openStore();
  (await loadTable()).add('ada.json', handInBy('Ada'));
  localStorage.setItem('kubeglass.grades', `{"source":\nnull\n${localStorage.getItem('kubeglass.grades')}`);
  expect(rowsOf(await loadTable())).toEqual(['ada.json: Ada']);
});

test("the teacher's latest merge or split is back after a reload", async () => {
  await openStore();
  const table = await loadTable();
  table.add('a.json', handInBy('Ada'));
  table.add('b.json', handInBy('Ada').replace('"seconds":1', '"seconds":2'));
  const keys = table.state.getState().entries.map(({ key }) => key!);
  const studentCount = async (): Promise<number> => studentsIn((await loadTable()).state.getState().entries).length;
  expect(await studentCount()).toBe(2);
  table.regroup(keys, 'merged');
  expect(await studentCount()).toBe(1);
  for (const key of keys) table.regroup([key], key);
  expect(await studentCount()).toBe(2);
});
