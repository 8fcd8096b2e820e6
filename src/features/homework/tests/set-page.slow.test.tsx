import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { type App, openApp } from '../../../../tests/harness/app.tsx';
import { download } from '../../../../tests/harness/app/download.ts';
import { click, find, press, shows } from '../../../../tests/harness/app/find.ts';
import { builtInLesson, lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { activePlayer } from '../../lesson/page/index.ts';
import { pressInLesson } from '../../lesson/tests/lesson-page.ts';
import { handInText, readHandIns } from '../logic/hand-in.ts';
import { homeworkLink } from '../page/homework-link.ts';
import { grader } from '../page/page-grader.ts';
import { drop, linkIn, openElsewhere } from './dialog.ts';
import { Student } from './student.ts';

const lessonFile = (id: string): string =>
  webLesson(['Read'], [`Create ${id}`, `check: [{get: cm/${id}}]\nsolution: kubectl create cm ${id}`])
    .replace(/^id: .*/m, `id: ${id}`)
    .replace(/^title: .*/m, `title: Part ${id}`);

const fill = async (name: string, value: string): Promise<void> =>
  void fireEvent.change(await find('textbox', name), { target: { value } });

async function openHandOut(): Promise<App> {
  const app = await openApp();
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  return app;
}

const pressInDialog = async (name: string): Promise<void> => press(name, await screen.findByRole('dialog'));

async function start(name: string): Promise<void> {
  await fill('Your name', name);
  await pressInDialog('Start');
  await find('button', /^Lesson 1 of/);
}

test("a set of the teacher's lessons goes from one link to one row", async () => {
  const app = await openHandOut();
  await drop({ 'a.md': lessonFile('a'), 'copy.md': `${lessonFile('a')}\nMore text` });
  await shows('copy.md has the same ID as another of the lessons.');
  await drop({ '2.md': lessonFile('a'), '10.md': lessonFile('b') });
  await fill('Title', 'Week 2, & more');
  const [link, set] = [await linkIn('Homework link'), await download('Download the homework file')];

  await openElsewhere(app, link);
  await shows('Homework: Week 2, & more');
  // A reload must still find the link, until the work has begun.
  expect(location.hash).toBe(link);
  await start('Ada');
  expect(location.hash).toBe('');
  await pressInLesson('Next');
  await app.command({ type: 'kubectl', line: 'create cm a' });
  await pressInLesson('Continue');
  await shows('Ada: 1 of 2 tasks solved');
  await pressInDialog('Start lesson 2');
  await find('button', 'Lesson 2 of 2');
  location.hash = link;
  await press('Continue as Ada');
  await pressInDialog('Hand in');
  await shows("One lesson isn't finished in this browser.");
  const handIn = await linkIn('Hand-in link');

  await openElsewhere(app, handIn);
  await drop({ 'set.json': set });
  await shows('Graded 1 student.');
  expect(await find('row', /^Ada/)).toHaveTextContent(/1 of 2–1 of 2.*Lesson 2: No work\.$/);
  await press('Ada');
  expect(within(await find('row', /^1\. Part a/)).getByText('Complete')).toBeVisible();
  expect((await download('Download CSV')).split('\r\n')[1]).toMatch(/^"Ada",1,2,0,0,1,2,/);
});

test('the first hour has a short link, and its hand-ins name it to a teacher without the original', async () => {
  const app = await openHandOut();
  await press('Select the first hour');
  await press('Use these 9 lessons');
  const link = await linkIn('Homework link');
  expect(link).toMatch(new RegExp(`^#homework=the-house.${builtInLesson('the-house').revision}(,[\\w.-]+){8}$`));

  await openElsewhere(app, link.slice(0, -2));
  await shows('This homework link is incomplete, or was made with another version');
  location.hash = link.replaceAll(',', '%2C');
  await start('Bo');
  await press('Hand in');
  await shows('There is nothing to hand in yet.');
  await pressInDialog('Close');
  await pressInLesson('Next');
  await press('Hand in');
  await openElsewhere(app, await linkIn('Hand-in link'));
  await shows('Some hand-ins are for “Kubernetes in an hour”, a set of 9 lessons.');
  await press('Grade that homework');
  await shows('Graded 1 student.');
  expect(await find('row', /^Bo/)).toHaveTextContent(/0 of 19.*0 of 18.*0 of 9/);
});

const setLink = (title: string): string =>
  homeworkLink(
    title,
    ['a', 'b'].map((id) => ({ source: lessonFile(id), translation: '' })),
  );

test('a lesson has its own work in each set, and is finished once its last task is passed', async () => {
  const app = await openApp({ hash: setLink('Week 1') });
  await start('Ada');
  await pressInLesson('Next');
  await app.command({ type: 'kubectl', line: 'create cm a' });
  await waitFor(() => expect(activePlayer.getState().player!.visits[1]!.passedUs).toBeDefined());
  await press('Hand in');
  await shows("One lesson isn't finished in this browser.");
  await pressInDialog('Close');

  location.hash = setLink('Week 2');
  await shows('Homework: Week 2');
  expect(screen.queryByRole('button', { name: /^Continue as/ })).toBeNull();
  await start('Ada');
  await pressInLesson('Next');
  await press('Start over');
  await press('Start over', await find('dialog', 'Start this lesson over?'));
  await shows('This lesson of your homework started over.');
  await waitFor(() => expect(screen.getByText('Lesson 1 of 2')).toBeEnabled());
  await press('Lesson 1 of 2');
  await shows('Ada: 0 of 2 tasks solved');

  location.hash = setLink('Week 1');
  await press('Continue as Ada');
  await shows('Ada: 1 of 2 tasks solved');
  await pressInDialog('Hand in');
  const handIn = await linkIn('Hand-in link');
  expect(readHandIns(handIn)).toMatchObject([{ value: { browserId: localStorage.getItem('kubeglass.browser-id') } }]);
  await openElsewhere(app, handIn);
  await drop({ 'a.md': lessonFile('a'), 'b.md': lessonFile('b') });
  await shows('Graded 1 student.');
  expect(await find('row', /^Ada/)).toHaveTextContent('1 of 2–1 of 2');
});

test('the teacher merges and splits the rows of two students with one name', async () => {
  await openHandOut();
  grader.clear();
  const lesson = lessonFrom(lessonFile('a'));
  const handInBy = (name: string, until: number, browserId: string): string =>
    handInText({ ...new Student(lesson, name).solve(until).handIn(), browserId });
  await drop({ 'a.md': lessonFile('a'), 'b.md': lessonFile('b') });
  await find('textbox', 'Homework link');
  await drop({
    'x.json': handInBy('Min', 2, 'x'),
    'y.json': handInBy('Min', 1, 'y'),
    'z.json': handInBy('Bo', 1, 'z'),
  });
  const solved = async () => (await download('Download CSV')).match(/^"[^"]*",\d/gm);
  await shows('Graded 3 students.');
  expect(within(await find('row', /^Bo/)).getAllByRole('button')).toHaveLength(1);
  expect(await solved()).toEqual(['"Bo",0', '"Min (1)",1', '"Min (2)",0']);
  await press('Merge with Min (2)');
  await shows('Graded 2 students.');
  expect(await solved()).toEqual(['"Bo",0', '"Min",1']);
  await press('Split into separate rows');
  expect(await solved()).toEqual(['"Bo",0', '"Min (1)",1', '"Min (2)",0']);
});
