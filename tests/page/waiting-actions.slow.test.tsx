// What a person enters while the page starts, rewinds or replays.
import { EditorView } from '@codemirror/view';
import { act, fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { lessonShows, pressInLesson, says } from '../../src/features/lesson/tests/lesson-page.ts';
import { freshSession } from '../../src/protocol/index.ts';
import { packText } from '../../src/protocol/text/packed-text.ts';
import { openApp, type App } from '../harness/app.tsx';
import { captionShows, click, find, press, shows } from '../harness/app/find.ts';
import { openTerminal, pressKey, prompted, terminalShows, typeKeys } from '../harness/app/terminal.ts';
import { crashReplay, runWorkers, stallReplays } from '../harness/app/worker.ts';
import { RUN_LESSON } from '../harness/run-lesson.ts';

const log = (): string[] =>
  store().session.file.commands.map(({ command }) => {
    if (command.type === 'terminal') return command.input.trim();
    return command.type === 'fault'
      ? `${command.fault} ${String(command.target)}`
      : command.type === 'kubectl'
        ? command.line
        : command.type;
  });
const logIs = (...lines: string[]): Promise<void> => waitFor(() => expect(log()).toEqual(lines));
const powerOff = (target: string): void =>
  void store().actAndNotify({ type: 'fault', fault: 'power-off', target }, '', true);

/** Opens the terminal, and starts an undo of `create ns first` that doesn't end until `finish` is called. */
async function duringUndo(): Promise<{ app: App; finish: () => void }> {
  const app = await openApp();
  await openTerminal(app);
  await app.command({ type: 'kubectl', line: 'create ns first' });
  const finish = stallReplays();
  await press('Undo');
  await find('button', 'Cancel');
  return { app, finish };
}

test("a Run button's command doesn't depend on the terminal's panel", async () => {
  await openApp({ hash: `#md=${packText(RUN_LESSON)}` });
  const run = await find('button', /^Run/);
  act(() => {
    fireEvent.click(run);
    store().settings.getState().change({ drawerOpen: false });
  });
  await logIs('kubectl create ns first');
  // Nothing is waiting to take the keys either.
  expect(fireEvent.keyDown(await find('button', 'Undo'), { key: 'Enter' })).toBe(true);
});

test('a Run button leaves a half-typed line at the prompt, and waits for a running command', async () => {
  const app = await openApp();
  await openTerminal(app);
  await typeKeys('echo ha');
  await terminalShows(/echo ha/);
  act(() => store().offerLine('kubectl get ns -w', true));
  await terminalShows(/kube-system/);
  act(() => store().offerLine('echo next', true));
  await shows("This runs when the terminal's current command ends.");
  pressKey('c', true);
  await terminalShows(/^next\s+~ \$ echo ha/m);
});

test('a line that is entered while a lesson rewinds runs in the step that it rewinds to', async () => {
  const app = await openApp({ hash: `#md=${packText(RUN_LESSON)}` });
  await pressInLesson(/^Run/);
  await says('Keep it');
  await app.wait(500);
  await openTerminal(app);
  await typeKeys('kubectl delete ns first --wait=false\n');
  await lessonShows('Rewind to the start of this step');
  await prompted();
  const finish = stallReplays();
  await pressInLesson('Rewind to the start of this step');
  // The host hasn't reported any progress yet.
  await typeKeys('kubectl label ns first kept=yes\n');
  await app.wait(500);
  finish();
  await logIs('kubectl create ns first', 'kubectl label ns first kept=yes');
  await says('Well done');
});

test('actions wait for a replay and run in order, and a half-typed line stays', async () => {
  const { finish } = await duringUndo();
  await typeKeys('echo one\n');
  powerOff('node-1');
  void store().branches.undo();
  powerOff('node-2');
  await typeKeys('echo thr');
  await shows('Waiting to run: echo one, Power off: node-1, Power off: node-2');
  finish();
  await logIs('echo one', 'power-off node-2');
  await terminalShows(/^one\s+~ \$ echo thr/m);
});

test('Cancel gives back what was waiting, and changes nothing', async () => {
  const { app } = await duringUndo();
  const { branch } = store().playback.getState();
  await typeKeys('kubectl create ns second\n');
  powerOff('node-1');
  await press('Cancel');
  await shows("This didn't run, because the rewind that it was waiting for was canceled.kubectl create ns second");
  await shows('Power off: node-1');
  await app.wait(500);
  expect(store().playback.getState()).toMatchObject({ branch, ghosts: [], undone: [], clock: { paused: false } });
  expect(log()).toEqual(['create ns first']);
  await typeKeys('\n');
  await logIs('create ns first', 'kubectl create ns second');
});

test('Cancel of a command in the past stays at that moment', async () => {
  const app = await openApp();
  await app.advanceTo(60_000);
  await app.command({ type: 'seek', virtualTimeMs: 40_000 });
  stallReplays();
  powerOff('node-1');
  await press('Cancel');
  await shows('Power off: node-1');
  expect(await app.state()).toMatchObject({ playheadMs: 40_000, nowMs: 60_000, paused: true });
  expect(log()).toEqual([]);
});

test('Cancel during "Rewind and get it to zero" keeps the result, and later actions get their steps', async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Power off node-2');
  await app.advanceBy(400_000);
  await captionShows('its pod was replaced');
  await app.command({ type: 'play' });
  const finish = stallReplays();
  await press('Rewind and get it to zero');
  await press('Cancel');
  await app.wait(1_000);
  finish();
  expect(screen.getByLabelText('Caption')).toHaveTextContent('its pod was replaced');
  expect((await app.state()).paused).toBe(false);
  await press('Scale shop up');
  await shows('You scaled shop');
  await find('list', 'What happened');
});

test('a double click on a rewind replays once', async () => {
  const app = await openApp({ first: true, hash: '' });
  await press('Power off node-2');
  await app.advanceBy(400_000);
  await app.user.dblClick(await find('button', 'Rewind and get it to zero'));
  await captionShows('Can you power off a node');
  await app.wait(1_000);
  expect(store().playback.getState().ghosts).toHaveLength(1);
});

test('a replay whose host crashes gives back what was waiting, and later actions run', async () => {
  const { finish } = await duringUndo();
  void store().actAndNotify({ type: 'apply', manifest: 'kind: Mine' }, '');
  finish();
  crashReplay();
  await shows("This didn't run, because the rewind that it was waiting for failed.");
  expect(store().notices.getState().notices.at(-1)!.download!.content).toBe('kind: Mine');
  powerOff('node-1');
  await logIs('create ns first', 'power-off node-1');
});

test.each([
  ['opens', ['echo new']],
  ['is canceled', ['create ns first']],
])('a line that is entered while another cluster starts runs only there, when that %s', async (end, expected) => {
  const app = await openApp();
  await app.command({ type: 'kubectl', line: 'create ns first' });
  const finish = stallReplays();
  act(() => store().start({ ...freshSession('other'), playheadUs: 60_000_000 }));
  store().type('echo new\n');
  await find('button', 'Cancel');
  if (end === 'opens') finish();
  else await press('Cancel').then(() => shows("the cluster that it was meant for isn't open.echo new"));
  await logIs(...expected);
});

test("what is typed while the terminal's code loads goes to the terminal, and not to shortcuts", async () => {
  await openApp();
  act(() => {
    for (const key of [...'`echo bt', 'Enter', ...'echo b']) fireEvent.keyDown(document.body, { key });
  });
  await logIs('echo bt');
  await terminalShows(/^~ \$ echo b\s*$/m);
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('what is typed while the YAML editor loads goes into it', async () => {
  await openApp({ first: true, hash: '' });
  const button = await find('button', 'Try your own YAML');
  act(() => {
    fireEvent.click(button);
    for (const key of '# my app') fireEvent.keyDown(document.body, { key });
  });
  await shows('# my app', await find('textbox', 'Your YAML'));
  expect(store().playback.getState().clock.paused).toBe(false);
});

test("a second press of Run does nothing while the first one's command is waiting", async () => {
  const app = await openApp({ hash: `#md=${packText(RUN_LESSON)}` });
  const run = await find('button', /^Run/);
  await act(async () => {
    fireEvent.click(run);
    // The page is busy, and hears nothing from its host.
    vi.advanceTimersByTime(2_000);
    fireEvent.click(run);
  });
  await app.wait(1_000);
  expect(log()).toEqual(['kubectl create ns first']);
});

test('Cancel still works when the host has finished, and the page has yet to hear of that', async () => {
  const { app, finish } = await duringUndo();
  finish();
  runWorkers({ delivers: false });
  fireEvent.click(screen.getByRole('button', { name: 'Cancel' }));
  await app.wait(500);
  expect(log()).toEqual(['create ns first']);
});

test('a line that is entered during a restore runs nowhere after Start fresh', async () => {
  const app = await openApp();
  await app.command({ type: 'kubectl', line: 'create ns first' });
  await app.advanceTo(60_000);
  const { session } = store();
  const { present } = session.saved;
  await app.finish(session.saveNow());
  const finish = stallReplays();
  act(() => session.start(session.file, { immediate: true, place: present }));
  store().type('echo mine\n');
  await shows('Waiting to run: echo mine');
  await press('Start fresh');
  finish();
  await shows("the cluster that it was meant for isn't open.echo mine");
  await app.wait(500);
  expect(JSON.stringify([log(), await app.finish(session.saved.peek(present))])).not.toContain('echo mine');
});

test('a line that is entered right after Run in the YAML editor runs in the new cluster', async () => {
  await openApp({ first: true, hash: '' });
  await press('Try your own YAML');
  const editor = EditorView.findFromDOM(await find('textbox', 'Your YAML'))!;
  act(() =>
    editor.dispatch({ changes: { from: 0, insert: 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n' } }),
  );
  const run = await find('button', 'Run');
  act(() => {
    fireEvent.click(run);
    store().type('echo mine\n');
  });
  await logIs('import', 'echo mine');
});

test("Apply in the Manifest panel isn't said to be interrupted when its replay is canceled", async () => {
  await duringUndo();
  await click('tab', 'Manifest');
  await press('Apply');
  await press('Cancel');
  await shows("This didn't run");
  expect(document.body).not.toHaveTextContent('The timeline changed');
});

test('a reload gives back what was waiting, once', async () => {
  const { app, finish } = await duringUndo();
  await typeKeys('echo mine\n');
  finish();
  await app.reload();
  await shows('the page was reloaded while it was waiting.echo mine');
  await app.reload();
  expect(document.body).not.toHaveTextContent('echo mine');
});
