import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { webLesson } from '../../../../tests/harness/lessons.ts';
import { pageState } from '../../../app/state/index.ts';
import { lessonLink } from '../../lesson/page/editor/link.ts';
import { HomeworkDialog } from './HomeworkDialog.tsx';
import { openHomeworkLink } from './link.ts';
import { original } from './original.ts';
import { homeworkTexts } from '../text/index.ts';

const source = webLesson(['A'], ['B']);

function drop(files: Readonly<Record<string, string>>): void {
  const dataTransfer = { files: Object.entries(files).map(([name, text]) => new File([text], name)) };
  fireEvent.drop(screen.getByRole('dialog'), { dataTransfer });
}

const alerts = (text: string): Promise<unknown> =>
  waitFor(() => expect(screen.getByRole('alert')).toHaveTextContent(text));

test("only a valid lesson that the teacher chose becomes the original, and a student's doesn't", async () => {
  const { store } = await openStore();
  await homeworkTexts.load();
  render(<HomeworkDialog />);
  drop({ 'web.md': source.replace('startAtMs', 'startAt') });
  await alerts('web.md has a mistake on line 6.');
  drop({ 'web.md': source });
  const link = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Homework link' });
  expect(link.value).toContain('#homework=');

  const edited = source.replace('replicas: 2', 'replicas: 1');
  drop({ 'easy.md': edited, 'notes.txt': 'Hello', '.DS_Store': 'x' });
  await alerts("easy.md differs from the lesson above, so it wasn't used.");
  expect(screen.getAllByRole('row').slice(1)).toEqual([
    screen.getByRole('row', { name: /notes.txt.*isn't a hand-in/ }),
  ]);

  const hash = lessonLink({ source: edited, translation: '' }, '#homework=');
  openHomeworkLink(hash.slice(0, -20));
  expect(store.notices.getState().notices.at(-1)!.params['message']).toMatch(/incomplete or damaged/);
  act(() => openHomeworkLink(hash));
  expect(pageState.getState().dialog).toBe('homework');
  fireEvent.change(await screen.findByLabelText('Your name'), { target: { value: ' \u202e ' } });
  fireEvent.click(screen.getByRole('button', { name: 'Start' }));
  await alerts('Enter your name to start.');
  expect(original.getState()!.files.source).toBe(source);
});
