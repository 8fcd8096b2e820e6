import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { download } from '../../../../tests/harness/app/download.ts';
import { click, find, press, region, shows } from '../../../../tests/harness/app/find.ts';
import { lessonFrom } from '../../../../tests/harness/lessons.ts';
import { lessonFor } from '../../lesson/logic/student.ts';
import { filesInLink } from '../../lesson/page/editor/link.ts';
import example from '../../lesson/tests/graded-example.md?raw';
import { askedDeployment, enter, finish } from '../../lesson/tests/graded-page.ts';
import type { HandIn } from '../logic/hand-in.ts';

async function drop(texts: Readonly<Record<string, string>>): Promise<void> {
  const files = Object.entries(texts).map(([name, text]) => new File([text], name));
  fireEvent.drop(await screen.findByRole('dialog'), { dataTransfer: { files, types: ['Files'] } });
}

const fill = async (name: string, value: string) =>
  fireEvent.change(await find('textbox', name), { target: { value } });

const rowOf = (source: string): string =>
  [...screen.getByText(source).closest('tr')!.cells].map((cell) => cell.textContent).join('|');

test('graded homework goes from hand-out to CSV, with an honest, a partial and a cheating hand-in', async () => {
  const app = await openApp();
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  await drop({ 'quiz.md': example });
  const { hash } = new URL(((await find('textbox', 'Homework link')) as HTMLInputElement).value);
  expect(filesInLink(hash.slice('#homework='.length))!.source).not.toMatch(/solution|printenv|correct/);

  await app.reload(hash);
  await fill('Your name', 'Ada');
  await press('Next');
  await shows('Enter your student ID.');
  for (const [id, rule] of [
    ['@S-0003', 'must start with a letter'],
    ['S 3', "can't contain spaces"],
    ['S/3', "can't contain “/”"],
    ['3'.repeat(81), 'at most 80 characters'],
  ] as const) {
    await fill('Student ID', id);
    await press('Next');
    await shows(rule);
  }
  await fill('Student ID', '007');
  await press('Next');
  await press('Start');
  const { name, create } = await askedDeployment();
  await enter(app, create);
  await find('group', 'node-1', await region('Stage'));
  await press('Check');
  await shows('Your teacher may run more tests.');
  await find('img', 'Passed');
  await finish();
  await shows('Ada (007): 1 of 3 tasks started.');
  const partial = await download('Download file');
  await press('Keep working');
  await askedDeployment();
  await enter(app, `kubectl set env deployment/${name} MODE=live && kubectl rollout status deployment/${name}`);
  await finish();
  const honest = await download('Download file');

  // The copied commands have Ada's names in them.
  const { seed } = lessonFor(lessonFrom(example), 'Cy').session;
  const copied = JSON.stringify({ ...(JSON.parse(honest) as HandIn), name: 'Cy', studentId: '009', seed });
  await press('Leave');
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  await drop({ 'honest.json': honest, 'partial.json': partial.replace('"007"', '"008"'), 'copied.json': copied });
  await shows('Graded 3 of 3');
  expect(rowOf('honest.json')).toMatch(/^Ada007honest.json[-\d: ]{16}\|6 of 10\|6 · 0 · 0\|/);
  expect(rowOf('partial.json')).toContain('|2 of 10|2 · 0 · 0|');
  expect(rowOf('partial.json')).toContain('Task 1 failed: “The containers get the variable”.');
  expect(rowOf('copied.json')).toMatch(/\|0 of 10\|.*Same commands as Ada/);
  expect(await download('Download CSV')).toContain('"honest.json","=""007""",6,10,60,6,0,0,"Skipped tasks 2, 3."\r\n');
  fireEvent.change(await find('combobox', 'CSV format'), { target: { value: 'moodle' } });
  expect(await download('Download CSV')).toContain('"007","Ada",6\r\n');

  await press('Cy');
  await shows(/Cy.*0 of 6 points.*kubectl set env/s, await region('Task review'));
  screen.getByText('Back to the table').click();
  await shows('Graded 3 of 3');

  const older = { ...(JSON.parse(honest.replace('set env', 'set removed')) as HandIn), engine: '0.4.9' };
  await drop({ 'older.json': JSON.stringify(older) });
  await shows('Graded 3 of 4');
  expect(rowOf('older.json')).toMatch(/\|Unconfirmed\|\|.*Not graded: .*kubectl set removed.*was 0 and is now 1/);

  await drop({ 'same-id.json': copied.replace('"009"', '"007"') });
  await shows('Gradebook files leave out Ada (honest.json), Cy (same-id.json), who share the student ID 007.');
  fireEvent.change(await find('combobox', 'CSV format'), { target: { value: 'moodle' } });
  expect(await download('Download CSV')).not.toContain('"007"');
  await press('Merge with Cy');
  expect(await download('Download CSV')).toMatch(/^"007",.*,6\r$/m);
  expect(screen.queryByText(/share the student ID/)).toBeNull();
});

test('exam tasks become homework, whose original is kept when the next one replaces it', async () => {
  const app = await openApp();
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  await press('Choose exam tasks');
  expect(await find('button', 'Create homework')).toBeDisabled();
  await fill('Title', 'Week 5');
  fireEvent.click(screen.getByLabelText(/^Grant limited access with RBAC \d+ points$/));
  // Its made-up Secret must not hide the link behind a warning.
  fireEvent.click(screen.getByLabelText(/^Use a ConfigMap and a Secret/));
  await press('Create homework');
  const { hash } = new URL(((await find('textbox', 'Homework link')) as HTMLInputElement).value);
  await shows('The solutions to these tasks are public');
  const source = await download('Download the original');
  expect(await download('Download the Korean translation')).toContain('id: cka-rbac');

  await press('Choose exam tasks');
  await fill('Title', 'Week 6');
  await press('Create homework');
  expect(Object.values(localStorage)).toContain(source);

  await app.reload(hash);
  await shows('Homework: Week 5');
  await fill('Your name', 'Ada');
  await fill('Student ID', '007');
  await press('Next');
  await press('Start');
  await shows('A release tool needs access to the cluster.');
});
