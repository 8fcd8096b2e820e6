import { EditorView } from '@codemirror/view';
import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import { ManualWorker } from '../../../../../tests/harness/manual-worker.ts';
import type { Tab } from '../../../../../tests/harness/tab.ts';
import example from '../../tests/example.md?raw';
import { readLesson } from '../../logic/read.ts';
import type { CheckRequest, Finding } from '../../logic/review/finding.ts';
import { shop, type SimulationCommand } from '../../../../protocol/index.ts';
import { type Language } from '../../../../app/i18n/index.ts';
import { navigate, pageState, store, TERMINAL } from '../../../../app/state/index.ts';
import { BackToEditor } from './BackToEditor.tsx';
import { currentCluster, withCluster } from './current-cluster.ts';
import { draftFiles, drafts } from './drafts.ts';
import { LessonEditor } from './LessonEditor.tsx';
import { cursor, jumpTo } from './Source.tsx';
import { editorTexts } from '../../text/index.ts';
import { enterLesson } from '../open/activity.ts';

vi.setConfig({ testTimeout: 60_000 });

beforeAll(() => {
  // CodeMirror measures text, and jsdom has no layout.
  Range.prototype.getClientRects = () => [] as unknown as DOMRectList;
  return editorTexts.load();
});
afterEach(() => navigate({ dialog: null }));

type CheckWorker = ManualWorker<CheckRequest, readonly Finding[], number>;

async function openEditor(source: string, language: Language = 'en'): Promise<CheckWorker[]> {
  const workers: CheckWorker[] = [];
  const openWorker = () => workers[workers.push(new ManualWorker()) - 1] as unknown as Worker;
  await openStore({ language, openWorker });
  drafts.source.edit(source);
  drafts.translation.edit('');
  jumpTo('source', 1);
  render(<LessonEditor narrow={false} onClose={() => {}} />);
  return workers;
}

const region = (name: string): HTMLElement => screen.getByRole('region', { name });

test.each([
  ['en', 'Problems', 'Playing the lesson'],
  ['ko', '오류', '검사하는 중'],
] as const)('an empty editor starts with a valid template (%s)', async (language, name, text) => {
  await openEditor('', language);
  expect(region(name)).toHaveTextContent(text);
  expect(drafts.source.text).toContain(`language: ${language}`);
});

test.each([
  ['en', 'Problems', 'Line 5', 'minutes: must be a number', 'Play'],
  ['ko', '오류', '5번째 줄', 'minutes: 숫자여야 합니다', '레슨 실행'],
] as const)('a problem names its line and field, and leads there (%s)', async (language, name, line, text, play) => {
  await openEditor(example.replace('minutes: 10', 'minutes: ten'), language);
  expect(region(name)).toHaveTextContent(`${line} ${text}`);
  expect(document.querySelector('.cm-lintRange-error')).toHaveTextContent('minutes');
  expect(screen.getByRole('button', { name: play })).toBeDisabled();
  await userEvent.click(screen.getByRole('button', { name: line }));
  expect(cursor.getState().line).toBe(5);
});

test('there are no problems only once the latest text has been played', async () => {
  const workers = await openEditor(example);
  await waitFor(() => expect(workers[0]?.input).toEqual({ source: example }));
  act(() => workers[0]!.report(1));
  expect(screen.getByRole('progressbar', { name: 'Step 2 of 4' })).toBeVisible();
  act(() => drafts.source.edit(`${example}\n`));
  expect(workers[0]!.isEnded).toBe(true);

  await waitFor(() => expect(workers).toHaveLength(2));
  act(() => workers[1]!.finish([{ line: 5, message: 'It failed' }]));
  expect(region('Problems')).toHaveTextContent('1 problemLine 5 It failed');
  expect(document.querySelector('.cm-lintRange-error')).toHaveTextContent('minutes');
  act(() => drafts.source.edit(example));
  expect(region('Problems')).toHaveTextContent(/^Playing the lesson to check it…$/);

  await waitFor(() => expect(workers).toHaveLength(3));
  act(() => workers[2]!.crash('out of memory'));
  await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
  await waitFor(() => expect(workers).toHaveLength(4));
  act(() => workers[3]!.finish([]));
  expect(region('Problems')).toHaveTextContent(/^No problems$/);
});

test('a pasted image is inserted, previewed and saved, and its data is hidden', async () => {
  await openEditor(example);
  const paste = (content: string) =>
    fireEvent.paste(screen.getByRole('textbox', { name: 'Lesson' }), {
      clipboardData: { types: ['Files'], files: [new File([content], 'oven plan.gif', { type: 'image/gif' })] },
    });
  paste('Text');
  await screen.findByText(/oven plan.gif wasn't added, because it isn't a PNG/);
  paste('GIF89a');
  expect(await screen.findByRole('img', { name: 'oven-plan' })).toHaveAttribute(
    'src',
    'data:image/gif;base64,R0lGODlh',
  );
  expect(draftFiles().source).toContain('\n\n![oven-plan](oven-plan.gif)\n\n');
  expect(draftFiles().source).toMatch(/\n\[oven-plan.gif\]: data:image\/gif;base64,R0lGODlh\n$/);
  const editor = EditorView.findFromDOM(document.querySelector('.cm-editor')!)!;
  expect(editor.state.doc.toString()).not.toContain('base64');
  act(() => editor.dispatch({ changes: { from: 0, to: editor.state.doc.length, insert: example } }));
  expect(draftFiles().source).toBe(example);
});

test('the preview follows the cursor and the text, even while there are problems', async () => {
  await openEditor(example);
  expect(region('Preview')).toHaveTextContent(/Get the pods running.*Hints.*kubectl set image/);
  act(() => jumpTo('source', example.split('\n').indexOf('id: answer') + 1));
  expect(region('Preview')).toHaveTextContent(/Will customers get an answer now\?AYesBNo/);
  act(() => drafts.source.edit(example.replace('an answer now?', '{{what}}?')));
  expect(region('Preview')).toHaveTextContent('Will customers get {{what}}?');
  expect(region('Problems')).toHaveTextContent("{{what}} isn't defined here");
});

test('Play starts the lesson, which then leads back to the editor', async () => {
  await openEditor(example);
  await userEvent.click(screen.getByRole('button', { name: 'Play' }));
  const { lesson } = store().activity.current;
  expect(lesson).toMatch(/^own:bakery@/);
  enterLesson('own:other@1');
  expect(render(<BackToEditor />).container).toBeEmptyDOMElement();
  act(() => enterLesson(lesson!));
  act(() => screen.getByText('Back to the editor').click());
  expect(pageState.getState().dialog).toBe('lessonEditor');
});

async function clusterAfter({ store, until }: Tab, input: string) {
  const command: SimulationCommand = { type: 'terminal', terminal: TERMINAL, input };
  let done = false;
  void store.act(command).then(() => (done = true));
  await until(() => done);
  const { yaml, content } = await currentCluster(store);
  const source = withCluster(example, yaml)!;
  const lesson = readLesson(source);
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.problems));
  return { source, content, lesson: lesson.value };
}

test("the current cluster replaces only the scenario, and keeps its commands out of the learner's terminal", async () => {
  const tab = await openStore();
  const input = 'kubectl create deployment cake --image=nginx\n';
  const { source, content, lesson } = await clusterAfter(tab, input);
  const { seed, topology } = tab.store.session.file;
  expect(content).toBe('history');
  expect(lesson).toMatchObject({ id: 'bakery', minutes: 10, session: { seed, topology } });
  expect(lesson.session.commands.at(-1)?.command).toEqual({ type: 'terminal', terminal: 'author', input });
  expect(source).not.toContain('bakrey');
  expect(source.endsWith(example.slice(example.indexOf('\n---\n\nCustomers')))).toBe(true);
});

test('the demo shop keeps its API requests and its traffic', async () => {
  const tab = await openStore();
  tab.store.start(shop);
  await tab.until(() => tab.store.playback.getState().seed === shop.seed && !tab.store.playback.getState().progress);
  const { content, lesson } = await clusterAfter(tab, 'kubectl scale deployment shop --replicas=1\n');
  expect(content).toBe('history');
  expect(lesson.session.commands.slice(0, -1)).toEqual(shop.commands);
  expect(lesson.session.playheadUs).toBe(tab.store.playback.getState().nowUs + 1);
});

test('a cluster with a Secret is written as its other objects', async () => {
  // Only the cluster can tell that this creates a Secret.
  const input = 'K=secret; kubectl create $K generic db --from-literal=a=hunter2; kubectl create configmap menu\n';
  const { source, content } = await clusterAfter(await openStore(), input);
  expect(content).toBe('secrets');
  expect(source).toContain('name: menu');
  expect(source).not.toMatch(/hunter2|aHVudGVyMg|Secret/);
});
