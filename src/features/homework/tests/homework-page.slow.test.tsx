import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../../../../tests/harness/app.tsx';
import { click, find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { download } from '../../../../tests/harness/app/download.ts';
import { lessonFrom } from '../../../../tests/harness/lessons.ts';
import example from '../../lesson/tests/example.md?raw';
import { clickInLesson, pressInLesson, says } from '../../lesson/tests/lesson-page.ts';
import { lessonLink } from '../../lesson/page/editor/link.ts';
import type { HandIn } from '../logic/hand-in.ts';
import { lessonFor } from '../../lesson/logic/student.ts';
import { drop, linkIn, openElsewhere } from './dialog.ts';

const NAME = '=김민수 <b>';
const WARNING = "“power-off” isn't allowed";

async function handOut(): Promise<{ readonly link: string; readonly original: string }> {
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  await drop({ 'example.md': example });
  return { link: await linkIn('Homework link'), original: await download('Download the original') };
}

async function start(name: string): Promise<void> {
  const dialog = await screen.findByRole('dialog');
  fireEvent.change(await within(dialog).findByRole('textbox'), { target: { value: name } });
  await press('Start', dialog);
  await shows(`Homework: ${name}`);
  await says('Get the pods running');
}

async function fixImage(app: App): Promise<void> {
  await app.command({ type: 'kubectl', line: 'set image deployment/bakery web=nginx:1.27' });
  await app.command({ type: 'speed', speed: 20 });
  await says('Will customers get an answer now?');
}

const warningIsGone = (): Promise<void> => waitFor(() => void expect(document.body).not.toHaveTextContent(WARNING));

/** Two students share a browser. One stops early and sends a link, and the other finishes and sends a file. */
async function doHomework(app: App, link: string): Promise<{ readonly file: string; readonly partial: string }> {
  await openElsewhere(app, link);
  await start(NAME);
  await pressInLesson('Hint');
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-3' });
  await shows(WARNING);
  await press('Undo it');
  await warningIsGone();
  await fixImage(app);

  location.hash = link;
  await start('Bo');
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-1' });
  await app.command({ type: 'kubectl', line: 'get pods' });
  await press('Rewind to step 1');
  await warningIsGone();
  await app.command({ type: 'kubectl', line: 'get pods' });
  await fixImage(app);
  await press('Hand in');
  await shows('Bo: 1 of 2 tasks solved, 0 of 1 question right');
  const partial = await linkIn('Hand-in link');

  location.hash = link;
  await press(`Continue as ${NAME}`);
  await shows(`Homework: ${NAME}`);
  await clickInLesson('radio', 'No');
  await pressInLesson('Check');
  await pressInLesson('Next');
  await says('Connect the Service to the pods');
  await app.command({ type: 'kubectl', line: 'set selector service bakery app=bakery' });
  await app.command({ type: 'speed', speed: 20 });
  await pressInLesson('Hand in');
  return { file: await download('Download file'), partial };
}

/** The cells of the row for a file, separated by tabs. */
const rowOf = (source: string): string =>
  [...screen.getByText(source).closest('tr')!.cells].map((cell) => cell.textContent).join('\t');

async function replay(): Promise<void> {
  await press(NAME);
  const steps = await region('Replay');
  const hasEndpoints = (count: RegExp): Promise<void> =>
    waitFor(() => expect(screen.getByLabelText('Service bakery').getAttribute('aria-description')).toMatch(count));
  await find('button', /kubectl set selector/, steps);
  await hasEndpoints(/^0 of/);
  await press(/End of the lesson/, steps);
  await hasEndpoints(/^2 of 2/);
  await press('Back to the table');
}

test('homework goes from hand-out to CSV, with honest, partial, copied, tampered and damaged hand-ins', async () => {
  const app = await openApp();
  const { link, original } = await handOut();
  const { file, partial } = await doHomework(app, link);
  const honest = JSON.parse(file) as HandIn;
  const forged = (name: string, changes: Partial<HandIn> = {}): string =>
    JSON.stringify({ ...honest, name, seed: lessonFor(lessonFrom(original), name).session.seed, ...changes });

  await openElsewhere(app, partial);
  await shows('Choose the original lesson above');
  await drop({
    'bakery.md': original,
    'honest.json': file,
    'copied.json': forged('Copy'),
    'tampered.json': forged('Tamper', { commands: [] }),
    'damaged.json': file.slice(0, -40),
  });
  await shows('Graded 4 of 5');
  expect(rowOf('honest.json')).toMatch(
    /^=김민수 <b>\s*honest.json[-\d: ]{16}\s+2 of 2\s+1 of 1\s+1\s.*Complete\s*Same commands as Copy\.\s*$/s,
  );
  expect(rowOf('Link')).toMatch(
    /^Bo\s*Link[-\d: ]{16}\s+1 of 2\s+0 of 1.*Stopped at step 2: Will customers get an answer now\?\s*$/s,
  );
  expect(rowOf('copied.json')).toContain(`Same commands as ${NAME}`);
  expect(rowOf('tampered.json')).toMatch(/0 of 2.*The replay doesn't confirm step 1/s);
  expect(rowOf('damaged.json')).toContain('damaged or cut off');
  await replay();

  const csv = await download('Download CSV');
  expect(csv).toMatch(/^\uFEFF/);
  expect(csv.trim().split('\r\n')).toHaveLength(6);
  expect(csv).toMatch(/^"?'=김민수 <b>"?,3,/m);
});

const LINK = lessonLink({ source: example, translation: '' }, '#homework=');

/** Gives a command at the first step, after another tab has saved work that is `further` along. */
async function openStaleTab() {
  const app = await openApp({ hash: LINK });
  await start('Bo');
  const key = Object.keys(localStorage).find((name) => name.startsWith('kubeglass.homework:'))!;
  await fixImage(app);
  const further = localStorage.getItem(key)!;
  await press('Start over');
  await press('Start over', await find('dialog', 'Start this lesson over?'));
  await says('Get the pods running');

  // Another tab saves.
  localStorage.setItem(key, further);
  await app.command({ type: 'kubectl', line: 'get pods' });
  return { app, key, further };
}

test('a stale tab leaves homework that is further along, also after a reload, and offers to open it', async () => {
  const { app, key, further } = await openStaleTab();
  await shows('further along in another tab');
  // Closing the page unmounts the lesson, which forgets its position. A browser's reload doesn't.
  const place = sessionStorage.getItem('kubeglass.lesson')!;
  dispatchEvent(new Event('pagehide'));
  app.close();
  sessionStorage.setItem('kubeglass.lesson', place);
  await app.load('');
  await shows('further along in another tab');
  expect(localStorage.getItem(key)).toBe(further);
  await press('Open', await region('Notices'));
  await says('Will customers get an answer now?');
});

const waysOn: Record<string, (app: App) => Promise<void>> = {
  Continue: async () => {
    location.hash = LINK;
    await press('Continue as Bo');
  },
  'Hand in': () => press('Hand in'),
  'a new tab': async (app) => {
    const place = localStorage.getItem('kubeglass.lesson')!;
    dispatchEvent(new Event('pagehide'));
    app.close();
    sessionStorage.clear();
    localStorage.setItem('kubeglass.lesson', place);
    await app.load('');
  },
};

test.each(Object.keys(waysOn))("after a command in a stale tab, %s leads to the other tab's work", async (way) => {
  const { app } = await openStaleTab();
  await app.advanceBy(120_000);

  await waysOn[way]!(app);
  await says('Will customers get an answer now?');
  await press('Hand in');
  await shows('Bo: 1 of 2 tasks solved, 0 of 1 question right');
  expect(await download('Download file')).toContain('set image');
  expect(document.body).not.toHaveTextContent('further along in another tab');
});

test("Hand out doesn't take a file that isn't a lesson for a hand-in", async () => {
  await openApp();
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  await drop({ 'notes.md': '# Notes' });
  expect(await screen.findByText(/notes.md isn't a lesson/)).toBeVisible();
});
