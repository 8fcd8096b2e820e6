import { act, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import type { Tab } from '../../../../../tests/harness/tab.ts';
import example from '../../tests/example.md?raw';
import { readLesson } from '../../logic/read.ts';
import { shop, type SimulationCommand } from '../../../../protocol/index.ts';
import { type Language } from '../../../../app/i18n/index.ts';
import { pageState, setPage, store, TERMINAL } from '../../../../app/state/index.ts';
import { BackToEditor } from './BackToEditor.tsx';
import { currentCluster, withCluster } from './current-cluster.ts';
import { drafts } from './drafts.ts';
import { LessonEditor } from './LessonEditor.tsx';
import { cursor, jumpTo } from './Source.tsx';
import { editorTexts } from '../../text/index.ts';
import { enterLesson } from '../activity.ts';

vi.setConfig({ testTimeout: 60_000 });

beforeAll(() => {
  // CodeMirror measures text, and jsdom has no layout.
  Range.prototype.getClientRects = () => [] as unknown as DOMRectList;
  return editorTexts.load();
});
afterEach(() => setPage({ dialog: null }));

async function openEditor(source: string, language: Language = 'en'): Promise<void> {
  await openStore({ language });
  drafts.source.edit(source);
  drafts.translation.edit('');
  jumpTo('source', 1);
  render(<LessonEditor narrow={false} onClose={() => {}} />);
}

const region = (name: string): HTMLElement => screen.getByRole('region', { name });

test.each([
  ['en', 'Problems', 'No problems'],
  ['ko', '오류', '오류 없음'],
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
