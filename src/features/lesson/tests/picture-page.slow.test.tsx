import { act, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { webLesson } from '../../../../tests/harness/lessons.ts';
import { store } from '../../../app/state/index.ts';
import { packText } from '../../../protocol/text/packed-text.ts';
import { lesson, lessonShows, pressInLesson, says, skipTo } from './lesson-page.ts';

const CHOICES = `choices:
- {text: A node, object: node/node-1, why: Too early.}
- {text: The scheduler, object: kube-scheduler, correct: true, why: It picks one.}`;

const open = (...steps: [string, string?][]) => openApp({ hash: `#md=${packText(webLesson(...steps))}` });
const stage = () => screen.getByRole('region', { name: 'Stage' });
const card = (name: string) => within(stage()).getByRole('group', { name });
const marks = () =>
  [...stage().querySelectorAll('.stage-choices__target')]
    .map((one) => one.textContent)
    .sort()
    .join('');

test('a click or a key on the picture answers, and the feedback is there too', async () => {
  const { user } = await open(['Who?', CHOICES], ['End']);
  await waitFor(() => expect(marks()).toBe('AB'));
  await user.click(card('etcd'));
  expect(stage()).toHaveTextContent("This isn't one of the answers.");
  await user.click(card('node-1'));
  expect(stage()).toHaveTextContent('✕ Too early.');
  expect(within(lesson()).queryByRole('button', { name: 'Next' })).toBeNull();
  card('kube-scheduler').focus();
  await user.keyboard('{Enter}');
  expect(stage()).toHaveTextContent('✓ It picks one.');
  expect([store().selection.getState().selected, store().view.getState().name]).toEqual([null, 'cluster']);
  await pressInLesson('Next');
  await says('End');
  expect(marks()).toBe('');
});

test('the way on from a wrong answer or prediction shows the right one', async () => {
  const { user } = await open(
    ['Who?', CHOICES],
    ['Guess', `id: guess\npredict: true\n${CHOICES}`],
    ['End', 'reveal: guess\nverify: [{get: pods}]'],
  );
  await waitFor(() => expect(marks()).toBe('AB'));
  await user.click(card('node-1'));
  await user.keyboard('{PageDown}');
  await lessonShows(/Who\?.*It picks one\./);
  expect(marks()).toBe('✓✕');
  await pressInLesson('Next');
  await waitFor(() => expect(marks()).toBe('AB'));
  await user.click(card('node-1'));
  expect(within(lesson()).getByRole('radio', { name: 'A node' })).toBeChecked();
  await pressInLesson('Check');
  await lessonShows('Too early.Correct answer: The scheduler. It picks one.');
});

test('the step after a deletion keeps its evidence, without the terminal or the inspector', async () => {
  const { user } = await open(
    [
      'Delete\n```sh run\nkubectl delete pod {{pod}}\n```',
      'values: {pod: {get: pods}}\ncheck: [{decision: replicaset.created-pod}]',
    ],
    [
      'Replaced',
      "show: [replicaset, selector]\nwait: [{get: 'pod/{{pod}}', exists: false}, {get: pods, ready: true, count: 2}]",
    ],
    ['Pods', 'show: [deployment/web, pod]'],
    ['End'],
  );
  const trace = () => within(stage()).queryByRole('img', { name: /^web-\w+: replaced by/ });
  await says('Delete');
  await user.click(card('node-1'));
  await pressInLesson('Run');
  await skipTo('Replaced');
  await waitFor(() => expect(stage()).toHaveTextContent('found 1 → finds 2 of 2'));
  expect(trace()).not.toBeNull();
  expect([store().settings.getState().drawerOpen, store().selection.getState().selected]).toEqual([false, null]);
  await pressInLesson('Next');
  await says('Pods');
  expect(trace()).toBeNull();
  expect(within(stage()).getByRole('button', { name: 'Control plane' })).toHaveAttribute('aria-expanded', 'false');
});

test("a link to a question's step can be answered on the picture too", async () => {
  const { user } = await openApp({ hash: `#md=${packText(webLesson(['Start'], ['Who?', CHOICES], ['End']))}&step=2` });
  await waitFor(() => expect(marks()).toBe('AB'));
  await user.click(card('kube-scheduler'));
  expect(stage()).toHaveTextContent('✓ It picks one.');
});

test("a command during a replayed message stays in its step, and the step's picture can be brought back", async () => {
  await open(
    ['Create\n```sh run\nkubectl run one --image=nginx\n```', 'check: [{get: pod/one}]'],
    ['Sent', 'view: creation\nshow: [pod/one]\nmessage: {method: create pods, from: kubectl}'],
    ['End'],
  );
  await pressInLesson('Run');
  await screen.findByRole('group', { name: 'Arrow 1' });
  let exitCode: number | undefined;
  void store()
    .act({ type: 'kubectl', line: 'create configmap late' })
    .then((result) => (exitCode = result.exitCode));
  await screen.findByRole('group', { name: 'Arrow 2' });
  await waitFor(() => expect(exitCode).toBe(0));
  await says('Sent');
  await pressInLesson("Show this step's picture");
  await waitFor(() => expect(screen.queryByRole('group', { name: 'Arrow 2' })).toBeNull());
  expect(card('Arrow 1')).toBeVisible();
});

test("a goal's menus offer only its kind of fault, and its result follows later changes", async () => {
  const goal =
    'solved: Yes.\ncheck: [{process: kube-scheduler, state: stopped}]\nsolution: {fault: stop, target: kube-scheduler}';
  const app = await open(['Stop one', goal], ['End']);
  await says('Stop one');
  await app.user.pointer({ target: card('kube-scheduler'), keys: '[MouseRight]' });
  const stop = await screen.findByRole('menuitem', { name: /^Stop/ });
  expect(screen.getByRole('menu')).not.toHaveTextContent(/Freeze|Crash|Cut/);
  await app.user.click(stop);
  await says('Solved');
  await app.command({ type: 'kubectl', line: 'scale deployment web --replicas=5' });
  await lessonShows('replicas: 5');
});

test('a step that looks back shows the earlier cluster, but a command and the next step are in the present', async () => {
  await open(
    ['Before', 'id: before'],
    ['Again', 'looksBack: before\nsetup: kubectl create cm later\nwait: [{get: cm/later}]'],
    ['End'],
  );
  const isPresent = () => store().world.object('configmaps/default/later') !== undefined;
  await says('Before');
  await pressInLesson('Next');
  await lessonShows('For reference, the picture is from step 1.');
  expect(isPresent()).toBe(false);
  act(() => void store().actAndNotify({ type: 'kubectl', line: 'create cm mine' }, ''));
  await waitFor(() => expect(store().world.object('configmaps/default/mine')).toBeDefined());
  expect(isPresent()).toBe(true);
  expect(lesson()).not.toHaveTextContent('looks back');
  await pressInLesson("Show this step's picture");
  await waitFor(() => expect(isPresent()).toBe(false));
  await pressInLesson('Next');
  await says('End');
  expect(isPresent()).toBe(true);
});
