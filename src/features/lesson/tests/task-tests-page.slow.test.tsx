import { EditorView } from '@codemirror/view';
import { act, screen, waitFor, within } from '@testing-library/react';
import { vi, expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { store } from '../../../app/state/index.ts';
import { packText } from '../../../protocol/text/packed-text.ts';
import { lesson, lessonShows, pressInLesson, says } from './lesson-page.ts';
import { Interrupted } from '../../../app/state/session/index.ts';
import { replayed } from '../../../../tests/harness/wait.ts';

const source = `---
kubeglass: 1
id: color
title: Color
scenario: {nodes: 1, running: []}
startAtMs: 8000
---
## Make it blue
\`\`\`yaml step
check: [{get: cm/color, label: It exists}]
tests:
- name: It is blue
  steps:
  - kubectl create cm mess
  - {run: 'kubectl get cm color -o jsonpath={.data.sky}', output: ^blue$, otherwise: The sky has another color.}
\`\`\`
## Well done
`;

const states = () =>
  within(within(lesson()).getByRole('list', { name: 'Goal' }))
    .getAllByRole('img')
    .map((icon) => icon.getAttribute('aria-label'));

const runOf = (name: string) => screen.getByRole('group', { name });
const outputOf = (name: string) => runOf(name).querySelector('samp')!.textContent;
const played = () => Number(screen.getByRole('slider', { name: 'Time in the test' }).getAttribute('aria-valuenow'));
const testStage = () => screen.queryByRole('region', { name: 'Test' });
const SLOW = { interval: 100, timeout: 20_000 };

const withManifest = (text = source) =>
  text.replace(
    'check:',
    'setup: kubectl create cm color --from-literal=sky=red\nwait: [{get: cm/color}]\nmanifest: {objects: [cm/color]}\ncheck:',
  );

async function edit(old: string, insert: string): Promise<void> {
  await lessonShows(old);
  const view = EditorView.findFromDOM(screen.getByRole('textbox', { name: 'Goal manifest' }))!;
  const from = view.state.doc.toString().indexOf(old);
  act(() => view.dispatch({ changes: { from, to: from + old.length, insert } }));
}

test("a failed test plays by itself and is then explained, and the learner's cluster stays as it was", async () => {
  const app = await openApp({ hash: `#md=${packText(source)}` });
  const hasMess = (): boolean => store().world.object('configmaps/default/mess') !== undefined;
  await says('Make it blue');
  await waitFor(() => expect(states()).toEqual(['To do', 'To do']));
  await app.command({ type: 'kubectl', line: 'create cm color --from-literal=sky=red' });
  await waitFor(() => expect(played()).toBeGreaterThan(0), SLOW);
  expect(states()).toEqual(['Done', 'Checking']);
  expect(lesson()).not.toHaveTextContent('The sky has another color.');
  await lessonShows('The sky has another color.');
  await lessonShows('Expectedexit code 0, /^blue$/Foundexit code 0, red');
  expect([states(), hasMess()]).toEqual([['Done', 'Failed'], false]);
  const { commands } = store().session.file;
  expect(commands).toHaveLength(1);
  expect([played(), outputOf('With your change')]).toEqual([100, 'red']);

  await pressInLesson('It is blue');
  await waitFor(() => expect(played()).toBeLessThan(100));
  await waitFor(() => expect(played()).toBe(100), SLOW);
  expect([store().session.file.commands, hasMess(), states()]).toEqual([commands, false, ['Done', 'Failed']]);
  await app.user.click(screen.getByRole('button', { name: 'Back to your cluster' }));
  expect(screen.queryByRole('region', { name: 'Test' })).toBeNull();
});

test('a goal is solved in its manifest, and waits for Next with the results before and after', async () => {
  const app = await openApp({ hash: `#md=${packText(withManifest())}` });
  const solve = async (): Promise<void> => {
    await pressInLesson('Apply');
    await says('Solved');
  };
  await edit('sky: red', 'sky: blue');
  await solve();
  await lessonShows('ConfigMap color- sky: red+ sky: blue');
  expect(['Before your change', 'With your change'].map(outputOf)).toEqual(['red', 'blue']);
  await app.finish(replayed(store().branches.undo()));
  await says('Make it blue');
  await solve();
  await pressInLesson('Next');
  await says('Well done');
  expect(screen.queryByRole('region', { name: 'Test' })).toBeNull();
});

test('a test can be paused, scrubbed and skipped, and editing returns to the cluster', async () => {
  const app = await openApp({
    hash: `#md=${packText(withManifest(source.replace('- kubectl create cm mess', '- {sleep: 40s}')))}`,
  });
  await edit('sky: red', 'sky: gray');
  await pressInLesson('Apply');
  await waitFor(() => expect(played()).toBeGreaterThan(0), SLOW);
  const controls = within(document.querySelector<HTMLElement>('.test-controls')!);
  await app.user.click(controls.getByRole('button', { name: 'Pause' }));
  const pausedAt = played();
  act(() => controls.getByRole('slider').focus());
  await app.user.keyboard('{ArrowRight}');
  expect([played(), states()]).toEqual([pausedAt + 1, ['Done', 'Checking']]);
  await pressInLesson('Skip ahead');
  expect([played(), states()]).toEqual([100, ['Done', 'Failed']]);
  await edit('sky: gray', 'sky: green');
  expect(testStage()).toBeNull();
  expect(lesson()).toHaveTextContent('The sky has another color.');
});

test("the tests don't run after an Apply that was refused", async () => {
  await openApp({ hash: `#md=${packText(withManifest())}` });
  await edit('sky: red', 'sky: 1');
  await pressInLesson('Apply');
  await lessonShows('Apply failed.');
  const { nowUs } = store().playback.getState();
  const seen = new Set<string | null | undefined>();
  await waitFor(() => {
    seen.add(states()[1]);
    expect(store().playback.getState().nowUs).toBeGreaterThan(nowUs + 4_000_000);
  }, SLOW);
  expect([[...seen], testStage()]).toEqual([['To do'], null]);
});

test("a goal's file is shown, and follows the terminal", async () => {
  const text = source
    .replace('check:', 'manifest: {file: a.yaml}\ncheck:')
    .replace('startAtMs', "files: {a.yaml: 'sky: red'}\nstartAtMs");
  const app = await openApp({ hash: `#md=${packText(text)}` });
  await lessonShows('sky: red');
  await app.command({ type: 'terminal', terminal: 'page', input: 'sed -i s/red/gray/ a.yaml\n' });
  await lessonShows('sky: gray');
});

test('a link to a goal can be solved after a typo, and Share offers that link', async () => {
  const text = source
    .replace(
      '## Make',
      '## Create\n```yaml step\ncheck: [{get: cm/color}]\nsolution: kubectl create cm color\n```\n## Make',
    )
    .replace(
      'tests:',
      'id: blue\nmanifest: {objects: [cm/color]}\nsolved: Pods now read blue.\nsolvedBy: [{when: {get: cm/other}, text: No.}, {when: {get: cm/color}, text: You edited it.}]\ntests:\n- {name: A guard, steps: [kubectl get cm]}',
    );
  const app = await openApp({ hash: `#step=blue&md=${packText(text)}` });
  await lessonShows('name: color');
  const view = EditorView.findFromDOM(screen.getByRole('textbox', { name: 'Goal manifest' }))!;
  act(() => view.dispatch({ changes: { from: view.state.doc.length, insert: '\ndtaa:\n  sky: blue' } }));
  await pressInLesson('Apply');
  await lessonShows('Apply failed. Unknown field dtaa. Did you mean data?');
  await pressInLesson("kubectl's message");
  expect(screen.getByRole('dialog', { name: "kubectl's message" })).toHaveTextContent('unknown field "dtaa"');
  await pressInLesson('Correct it');
  await pressInLesson('Apply');
  await lessonShows('SolvedYou edited it. Pods now read blue.');
  expect(await screen.findByRole('region', { name: 'Test' })).toHaveTextContent('Test on a copy: It is blue');
  await app.user.click(screen.getByRole('button', { name: 'Share' }));
  expect((await screen.findByRole<HTMLInputElement>('textbox', { name: 'Share' })).value).toContain('#step=blue&md=');
});

test('a wait shows its sentence instead of its commands', async () => {
  const wait =
    '## Start\n## Later\n```yaml step\nsetup: sleep 500\nwait: [{after: 9m}]\nwaiting: Time passes.\n```\n## Make';
  await openApp({ hash: `#md=${packText(source.replace('## Make', wait))}` });
  await says('Start');
  await pressInLesson('Next');
  expect(lesson()).toHaveTextContent('Time passes.');
  expect(lesson()).not.toHaveTextContent('sleep');
});

test('hints outlast a rewind, and the solution is YAML that goes into the editor', async () => {
  const fields = `setup: kubectl create cm color --from-literal=sky=red
wait: [{get: cm/color}]
manifest: {objects: [cm/color]}
hints: [Look up.]
solution:
- kubectl patch cm color -p '{"data":{"sky":"blue"}}'
check:`;
  const app = await openApp({ hash: `#md=${packText(source.replace('check:', fields))}` });
  await lessonShows('sky: red');
  await pressInLesson('Hint');
  await app.command({ type: 'kubectl', line: 'label cm color a=b' });
  await lessonShows('a: b');
  await pressInLesson('Rewind');
  await waitFor(() => expect(lesson()).not.toHaveTextContent('a: b'));
  expect(lesson()).toHaveTextContent('Look up.');
  await pressInLesson('Show the solution');
  const use = await screen.findByRole('button', { name: 'Put it in the editor' });
  expect(screen.getByRole('dialog', { name: 'Solution' })).toHaveTextContent(
    'kind: ConfigMap ⋯ data:- sky: red+ sky: blue',
  );
  expect(lesson()).not.toHaveTextContent('kubectl patch');
  await app.user.click(use);
  await pressInLesson('Apply');
  await says('Solved');
});

test('a task offers to stop a command that never ends, and to rewind after a failed test', async () => {
  const app = await openApp({ hash: `#md=${packText(source)}` });
  await says('Make it blue');
  const check = await within(lesson()).findByRole('button', { name: 'Check' });
  // Check is pressed before the simulation has logged the command.
  act(() => {
    store()
      .session.command({ type: 'terminal', terminal: store().transcript.getState().active, input: 'sleep infinity\n' })
      .catch(() => undefined);
    check.click();
  });
  await pressInLesson('Stop it (Ctrl+C)');
  await waitFor(() => expect(lesson()).not.toHaveTextContent('still running'));
  await app.command({ type: 'kubectl', line: 'create cm color --from-literal=sky=red' });
  await lessonShows('The sky has another color.');
  expect(within(lesson()).getByRole('button', { name: /^Rewind/ })).toBeEnabled();
});

test('Apply works again after a rewind has interrupted it', async () => {
  const fields =
    'setup: kubectl create cm color --from-literal=sky=red\nwait: [{get: cm/color}]\nmanifest: {objects: [cm/color]}\ncheck:';
  await openApp({ hash: `#md=${packText(source.replace('check:', fields))}` });
  await lessonShows('sky: red');
  const editor = EditorView.findFromDOM(screen.getByRole('textbox', { name: 'Goal manifest' }))!;
  const from = editor.state.doc.toString().indexOf('sky: red') + 5;
  act(() => editor.dispatch({ changes: { from, to: from + 3, insert: 'blue' } }));
  vi.spyOn(store(), 'act').mockRejectedValueOnce(new Interrupted());
  store().clock({ type: 'pause' });
  await waitFor(() => expect(store().playback.getState().clock.paused).toBe(true));
  await pressInLesson('Apply');
  await lessonShows('The timeline changed');
  await pressInLesson('Apply');
  await waitFor(() => expect(store().session.file.commands.at(-1)!.command.type).toBe('apply'));
});

test("a task doesn't offer Ctrl+C while an edit is open", async () => {
  await openApp({ hash: `#md=${packText(source)}` });
  await says('Make it blue');
  act(() => store().type('kubectl edit namespace default\n'));
  await waitFor(() => expect(store().transcript.getState().records.at(-1)?.kind).toBe('editor'));
  await pressInLesson('Check');
  await lessonShows('The editor is still open.');
  expect(lesson()).not.toHaveTextContent('Ctrl+C');
});
