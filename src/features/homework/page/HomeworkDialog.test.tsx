import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { webLesson } from '../../../../tests/harness/lessons.ts';
import { ManualWorker } from '../../../../tests/harness/manual-worker.ts';
import { job } from '../../lesson/logic/check-lesson.job.ts';
import type { CheckRequest, Finding } from '../../lesson/logic/review/finding.ts';
import { drafts } from '../../lesson/page/editor/drafts.ts';
import { editorTexts } from '../../lesson/text/index.ts';
import { openHomework } from './open.ts';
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

async function openDialog() {
  const workers: ManualWorker<CheckRequest, readonly Finding[], number>[] = [];
  const openWorker = () => workers[workers.push(new ManualWorker()) - 1] as unknown as Worker;
  const { store } = await openStore({ openWorker });
  await Promise.all([homeworkTexts.load(), editorTexts.load()]);
  openHomework({ view: 'handOut' });
  original.setState(undefined, true);
  render(<HomeworkDialog />);
  /** Runs the check that the dialog asks for. */
  const play = async (): Promise<void> => {
    const worker = await vi.waitUntil(() => workers.find(({ input, isEnded }) => input && !isEnded), 30_000);
    expect(screen.queryByRole('textbox', { name: 'Homework link' })).toBeNull();
    act(() => worker.finish(job(worker.input!, () => {})));
  };
  return { store, play };
}

test("a lesson that can't be solved isn't handed out, and one that can't be tested only on request", async () => {
  const { play } = await openDialog();
  const task = 'check: [{get: pods, count: 3}]\ntimeout: 2s';
  const unsolvable = webLesson(['A', `${task}\nsolution: kubectl get pods`]);
  drop({ 'web.md': unsolvable });
  await play();
  expect(screen.getByRole('tabpanel')).toHaveTextContent(/can't be handed out.*Line 10 check\[0\]: is false after/);
  expect(screen.queryByRole('textbox', { name: 'Homework link' })).toBeNull();
  expect(screen.queryByRole('button', { name: 'Hand out anyway' })).toBeNull();
  fireEvent.click(screen.getByRole('button', { name: 'Open in the editor' }));
  expect([pageState.getState().dialog, drafts.source.text]).toEqual(['lessonEditor', unsolvable]);

  drop({ 'web.md': webLesson(['A', task]) });
  await play();
  fireEvent.click(screen.getByRole('button', { name: 'Hand out anyway' }));
  expect(await screen.findByRole('textbox', { name: 'Homework link' })).toBeVisible();
});

test("only a valid lesson that the teacher chose becomes the original, and a student's doesn't", async () => {
  const { store, play } = await openDialog();
  drop({ 'web.md': source.replace('startAtMs', 'startAt') });
  await alerts('web.md has a mistake on line 6.');
  drop({ 'web.md': source });
  await play();
  const link = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Homework link' });
  expect(link.value).toContain('#homework=');

  const edited = source.replace('replicas: 2', 'replicas: 1');
  drop({ 'easy.md': edited, 'notes.txt': 'Hello', '.DS_Store': 'x' });
  await alerts("easy.md differs from the homework above, so it wasn't used.");
  expect(screen.getAllByRole('row').slice(1)).toEqual([
    screen.getByRole('row', { name: /notes.txt.*isn't a hand-in/ }),
  ]);

  const hash = lessonLink({ source: edited, translation: '' }, '#homework=');
  await openHomeworkLink(hash.slice(0, -20));
  expect(store.notices.getState().notices.at(-1)!.params['message']).toMatch(/incomplete or damaged/);
  await act(() => openHomeworkLink(hash));
  expect(pageState.getState().dialog).toBe('homework');
  fireEvent.change(await screen.findByLabelText('Your name'), { target: { value: ' \u202e ' } });
  fireEvent.click(screen.getByRole('button', { name: 'Start' }));
  await alerts('Enter your name to start.');
  expect(original.getState()!.lessons[0]!.files.source).toBe(source);
});
