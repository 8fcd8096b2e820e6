import { fireEvent, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { type App, openApp } from '../../../../tests/harness/app.tsx';
import { download } from '../../../../tests/harness/app/download.ts';
import { click, find, press, shows } from '../../../../tests/harness/app/find.ts';
import { builtInLesson, webLesson } from '../../../../tests/harness/lessons.ts';
import { pressInLesson } from '../../lesson/tests/lesson-page.ts';
import { drop, linkIn, openElsewhere } from './dialog.ts';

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
