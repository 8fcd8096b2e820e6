import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import manual from '../../docs/CLASSROOM.md?raw';
import { pageState } from '../../src/app/state/index.ts';
import { builtInLesson } from '../harness/lessons.ts';
import { openApp } from '../harness/app.tsx';
import { download } from '../harness/app/download.ts';
import { click, find, press, region, shows } from '../harness/app/find.ts';

const fill = async (role: string, name: string, value: string): Promise<void> =>
  void fireEvent.change(await find(role, name), { target: { value } });

async function dropOnStage(text: string): Promise<void> {
  const dataTransfer = { files: [new File([text], 'homework.json')], types: ['Files'] };
  fireEvent.drop(await find('figure', 'Cluster view'), { dataTransfer });
}

test("Teach has the manual's command for a class", async () => {
  await openApp();
  await click('tab', 'Teach');
  const command = (await find('group', 'Count votes with a live class')).querySelector('code')!.textContent.trim();
  expect(manual.split(/\r?\n/)).toContain(command);
});

test('a lesson is found by chapter or search, previewed and opened as slides', async () => {
  await openApp();
  await click('tab', 'Teach');
  await press('Choose a lesson');
  await fill('combobox', 'Chapter', 'tour');
  expect(screen.getAllByRole('radio')).toHaveLength(1);
  await fill('searchbox', 'Search lessons', 'rollout');
  await shows('No lesson matches.');
  await fill('combobox', 'Chapter', '');
  await shows(/Rolling updates.*\d min.*A rollout replaces the pods/, await region('Preview'));
  await press('Open as slides');
  await find('tabpanel', 'Slides');
  expect(pageState.getState().presenting).toBe(false);
});

test('homework is a file that a student opens, and its guide counts the steps that are graded', async () => {
  await openApp();
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  await click('checkbox', /^Rolling updates/);
  await press('Use this lesson');
  const file = await download('Download the homework file');
  await press('Close');
  await dropOnStage(file.slice(0, -20));
  await shows('This homework file is damaged');
  await dropOnStage(file);
  await fill('textbox', 'Your name', 'Ada');
  await press('Start');
  await shows('How do the pods get a new version?');
  await shows(`1 of ${builtInLesson('deployment').steps.length - 1}`, await region('Lesson'));
  await press('Hand in');
  await shows('Ada: 0 of 3 tasks solved, 0 of 1 question right');
  expect(JSON.parse(await download('Download file'))).toMatchObject({ lesson: 'deployment', date: expect.any(String) });
});
