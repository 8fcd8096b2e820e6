import { EditorView } from '@codemirror/view';
import { fireEvent, screen, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { click, find, press, region, shows } from '../harness/app/find.ts';
import { openTerminal, pressKey, prompted, terminalShows, terminalText, typeKeys } from '../harness/app/terminal.ts';

async function openAtPrompt(): Promise<App> {
  const app = await openApp();
  await openTerminal(app);
  return app;
}

test('the terminal runs pipes and reports unknown commands, and output without a final newline stays', async () => {
  await openAtPrompt();
  await typeKeys('kubectl get nodes | grep -c Ready; ls; foo\n');
  await terminalShows(/\n4\s*\n\s*examples[^]*bash: foo: command not found/);
  await prompted();
  await typeKeys("kubectl get node node-1 -o jsonpath='{.kind}'\n");
  await terminalShows(/\nNode\s*\n~ \$ ?\s*$/);
  expect(terminalText()).not.toMatch(/\$ +~ \$/);
  await typeKeys('clear\n');
  await terminalShows(/^\s*~ \$\s*$/);
});

test('without storage, the terminal works and takes Korean text and emoji that arrive without a key press', async () => {
  const app = await openApp();
  const spies = (['getItem', 'setItem'] as const).map((method) =>
    vi.spyOn(Storage.prototype, method).mockImplementation(() => {
      throw new DOMException('Access is denied.', 'SecurityError');
    }),
  );
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const insert = (data: string) =>
    fireEvent.input(document.querySelector('.xterm textarea')!, { inputType: 'insertText', data });
  await openTerminal(app);
  await typeKeys('echo ');
  insert('안녕😀🎉');
  pressKey('Backspace');
  await typeKeys('!; cat\n');
  await terminalShows(/\n안녕😀!\s*\n/);
  // A running command gets its input without the line editor.
  insert('한글🎉');
  pressKey('Backspace');
  pressKey('Backspace');
  await typeKeys('.\n');
  await terminalShows(/\n한\.\s*\n한\.\s*\n/);
});

test('a here-document is typed ahead, and the history is browsed and searched', async () => {
  await openAtPrompt();
  await typeKeys('echo status $?; foo\n');
  await terminalShows(/command not found\s*~ \$\s*$/);
  await typeKeys('cat > ns.yaml <<EOF\n');
  await terminalShows(/<<EOF\s*\n> ?\s*$/);
  await typeKeys('apiVersion: v1\nkind: Namespace\nmetadata: {name: blue}\nEOF\nkubectl apply -f ns.yaml\n');
  await terminalShows(/> apiVersion[^]*namespace\/blue created/);
  await prompted();
  pressKey('ArrowUp');
  await terminalShows(/\$ kubectl apply -f ns\.yaml\s*$/);
  pressKey('Enter');
  await terminalShows(/namespace\/blue unchanged/);
  await prompted();
  pressKey('r', true);
  await typeKeys('echo st');
  await terminalShows(/\$ echo status \$\?; foo\s*$/);
});

test('lines that are typed before their prompt appears run one after another', async () => {
  await openAtPrompt();
  for (let word = 0; word < 9; word++) await typeKeys(`echo w${word}\n`);
  await terminalShows(/\nw8\s*\n\s*~ \$\s*$/);
  pressKey('ArrowUp');
  await terminalShows(/\$ echo w8\s*$/);
  pressKey('ArrowUp');
  await terminalShows(/\$ echo w7\s*$/);
});

test('Tab completes verbs, kinds and names, and lists the candidates when there are several', async () => {
  await openAtPrompt();
  const complete = (text: string): Promise<void> => typeKeys(text).then(() => pressKey('Tab'));
  await complete('kubectl desc');
  await terminalShows(/kubectl describe +$/m);
  await complete('no');
  await terminalShows(/kubectl describe nodes/);
  await complete('n');
  const list = await find('list', 'Completions');
  expect(
    within(list)
      .getAllByRole('listitem')
      .map((item) => item.textContent),
  ).toEqual(['node-1', 'node-2', 'node-3']);
  await terminalShows(/nodes node-\s*$/);
  pressKey('Tab');
  await terminalShows(/nodes node-1\s*$/);
  pressKey('Tab');
  await terminalShows(/nodes node-2\s*$/);
  pressKey('Enter');
  await terminalShows(/Name: +|Allocated resources|Events:/);
  expect(list).not.toBeInTheDocument();
});

/** Changes the replicas in the open editor, and saves. */
async function saveReplicas(replicas: string): Promise<void> {
  const dialog = await find('dialog', /Edit/);
  const view = EditorView.findFromDOM(await find('textbox', 'Text', dialog))!;
  const text = view.state.doc.toString();
  expect(text).toMatch(/Please edit the object below/);
  view.dispatch({
    changes: { from: 0, to: text.length, insert: text.replace(/^(\s+replicas:).*/m, `$1 ${replicas}`) },
  });
  await press('Save and close', dialog);
}

test('kubectl edit applies what is saved, and reopens an invalid object with the reason', async () => {
  const app = await openAtPrompt();
  await typeKeys('kubectl create deployment web --image=nginx:1.27\nkubectl edit deployment web\n');
  await saveReplicas('1x');
  await shows(/was not valid|Invalid value|cannot be handled|unable to decode/);
  await saveReplicas('3');
  await terminalShows(/deployment.apps\/web edited/);
  expect(screen.queryByRole('dialog')).toBeNull();
  await app.advanceBy(20_000);
  expect(within(await region('Stage')).getAllByRole('button', { name: /^web-/ })).toHaveLength(3);
});

test('the terminal rewinds with the timeline, and a reload restores it', async () => {
  const app = await openAtPrompt();
  await typeKeys('echo before\n');
  await terminalShows(/^before\s*\n/m);
  const { nowMs } = await app.state();
  await app.advanceTo(nowMs + 30_000);
  await typeKeys('echo after\n');
  await terminalShows(/after\s*\n[^]*\$\s*$/);
  await app.command({ type: 'seek', virtualTimeMs: nowMs + 10_000 });
  await shows(/the terminal at an earlier time/);
  await terminalShows(/^(?![^]*after)[^]*before/);
  await press('Back to now');
  await terminalShows(/after/);
  await app.reload();
  await terminalShows(/\$ echo before\s*\n\s*before\s*\n\s*~ \$ echo after\s*\n\s*after/);
});

test("a notice's command can be put at the prompt, where it waits for Enter", async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 20 });
  await app.command({ type: 'kubectl', line: 'create deployment web --image=nginx:1.27' });
  // While the guide is hidden, a notice confirms the command.
  await press('More');
  await click('menuitem', 'Hide the guide');
  (await find('button', /^web-/, await find('region', 'Stage'))).focus();
  await app.user.keyboard('{Delete}');
  await press(/^kubectl delete pod web-/, await region(/^Notices/));
  await terminalShows(/~ \$ kubectl delete pod web-\S+ --wait=false\s*$/);
  await shows('Press Enter to run this command.');
});

test('while the clock is paused, the terminal says why a command gets no answer', async () => {
  const app = await openAtPrompt();
  await app.command({ type: 'pause' });
  await typeKeys('echo local; kubectl get nodes\n');
  await terminalShows(/^local/m);
  await shows(/clock is paused/);
  await press(/^Resume/);
  await terminalShows(/node-1 +Ready/);
});

test('the terminal says why it reaches a ClusterIP, but not a node port', async () => {
  await openTerminal(await openApp({ hash: '#start=demo' }));
  await typeKeys('curl -I node-1:$(kubectl get service shop -o jsonpath={..nodePort})\n');
  await terminalShows(/200 OK/);
  await shows('Follow this request');
  expect(document.body).not.toHaveTextContent('through a tunnel');
  await prompted();
  await typeKeys('curl -I $(kubectl get service shop -o jsonpath={.spec.clusterIP})\n');
  await shows('through a tunnel');
});
