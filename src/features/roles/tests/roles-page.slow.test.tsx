import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { webLesson } from '../../../../tests/harness/lessons.ts';
import { showEarlier } from '../../../../tests/harness/app/offers.ts';
import { packText } from '../../../protocol/text/packed-text.ts';
import { store } from '../../../app/state/index.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { inputsOf } from '../logic/inputs.ts';
import { switchRoles } from '../page/played.ts';

const webPods = () => inputsOf(store().world.tables).sets.find(({ name }) => name === 'web')?.pods ?? [];

test('a role hides what really happened, sends its move, and ends with Hand back', async () => {
  const app = await openApp();
  await app.command({ type: 'fault', fault: 'stop', target: 'kube-scheduler', takeOver: true });
  const stage = within(await screen.findByRole('region', { name: 'Stage' }));
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.command({ type: 'kubectl', line: 'run web --image=nginx:1.27' });
  const isPowered = () => store().world.get('machines', 'node-2')!.powered;
  await stage.findByText(/^web needs\s+0 CPUs/);
  await app.user.click(stage.getByRole('button', { name: 'Bind to node-2' }));
  await stage.findByText('POST /pods/web/binding → 201 Created');
  await screen.findByText('You bound web to node-2.');
  expect(isPowered()).toBe(true);
  await app.user.click(stage.getByRole('button', { name: 'kube-scheduler: You' }));
  await app.user.click(await screen.findByRole('menuitem', { name: 'Hand back' }));
  await waitFor(() => expect([screen.queryByText('Bind to node-2'), isPowered()]).toEqual([null, false]));
  expect(await screen.findByRole('list', { name: 'What really happened' })).toHaveTextContent(
    /node-2 lost power.*You bound web to node-2.*You handed back/,
  );
});

test('quick clicks create a pod each, and a double click binds a pod once', async () => {
  const app = await openApp();
  await app.command({ type: 'kubectl', line: 'create deployment web --image=nginx:1.27' });
  await waitFor(() => expect(webPods().map(nodeNameOf)).toEqual([expect.stringContaining('node-')]));
  await app.finish(switchRoles(['replicaset', 'scheduler'], true));
  const stage = within(await screen.findByRole('region', { name: 'Stage' }));
  const clickTwice = (button: HTMLElement): void => [1, 2].forEach(() => fireEvent.click(button));
  clickTwice(within(await stage.findByRole('group', { name: 'Replicas of web' })).getByText('Create a pod'));
  await stage.findByText('desired 1, actual 3');
  clickTwice(stage.getByRole('button', { name: 'Bind to node-2' }));
  await screen.findByText(/You bound web-.* to node-2/);
  fireEvent.click(stage.getByText('Delete a pod'));
  await stage.findByText('desired 1, actual 2');
  expect(store().session.file.commands.filter(({ command }) => command.type === 'terminal')).toHaveLength(4);
});

test('an eviction right after marking a node uses the pods as the marking left them', async () => {
  const app = await openApp();
  await app.command({ type: 'kubectl', line: 'run web --image=nginx:1.27' });
  await app.command({ type: 'kubectl', line: 'wait --for=condition=Ready pod/web' });
  const node = nodeNameOf(store().world.get('objects', 'pods/default/web')!);
  await app.finish(switchRoles(['node'], true));
  await app.command({ type: 'fault', fault: 'power-off', target: node });
  const stage = within(await screen.findByRole('region', { name: 'Stage' }));
  const row = within(await stage.findByRole('group', { name: `Heartbeats of ${node}` }));
  for (const label of ['Mark NotReady', 'Evict its pods']) fireEvent.click(row.getByText(label));
  await screen.findByText('You evicted web.');
  await app.user.click(screen.getByRole('button', { name: 'Hand back' }));
  await app.user.click(await screen.findByRole('button', { name: 'Done' }));
  await showEarlier(`You powered off ${node}`);
  expect(await screen.findByRole('list', { name: 'What happened' })).toHaveTextContent(`You mark ${node} NotReady`);
});

test('a timed round starts paused, and later steps say and draw what happened in it', async () => {
  const remarks = 'remarks: [{when: {get: pods, count: 9}, text: Nine.}, {when: {get: pods}, text: Fewer.}]';
  const source = webLesson(
    ['Round', 'id: mine\nspeed: 1\ncountdown: 30s\ncheck: [{after: 30s}]'],
    ['Its turn', `id: its\nwait: [{after: 1s}]\n${remarks}`],
    ['Compare', 'runs: [{label: A lost pod, yours: mine, kubernetes: its}]'],
  );
  const app = await openApp({ hash: `#md=${packText(source)}` });
  await screen.findByRole('button', { name: 'Start the round' });
  expect(await screen.findByRole('timer', { name: 'Time left' })).toHaveTextContent('0:30');
  const { nowUs } = store().playback.getState();
  await app.command({ type: 'advance', toUs: nowUs + 10_000_000 });
  await waitFor(() => expect(screen.getByRole('timer', { name: 'Time left' })).toHaveTextContent('0:20'));
  await app.command({ type: 'kubectl', line: 'delete pods --all --wait=false' });
  await app.command({ type: 'advance', toUs: nowUs + 31_000_000 });
  await screen.findByText('Fewer.');
  await app.user.click(screen.getByRole('button', { name: 'Next' }));
  expect(await screen.findByRole('group', { name: 'You' })).toHaveTextContent(/0:10 Evicted0:1\d New web Ready/);
  expect(screen.getByRole('group', { name: 'Kubernetes' })).toHaveTextContent('No node marked');
});

test('the wait after a step that shows a link keeps its picture while the learner still has a role', async () => {
  const source = webLesson(
    ['Revealed', 'show: [link]\nsetup: {fault: stop, target: kube-scheduler, takeOver: true}'],
    ['Hidden again', 'show: [control-plane]\nwait: [{get: cm/go}]'],
  );
  const app = await openApp({ hash: `#md=${packText(source)}` });
  await screen.findByRole('heading', { name: 'Revealed' });
  await screen.findByRole('button', { name: 'kube-scheduler: You' });
  await app.user.click(screen.getByRole('button', { name: 'Next' }));
  expect([store().highlight.getState().shown, store().world.isConcealed]).toEqual([['link'], false]);
  await app.command({ type: 'kubectl', line: 'create configmap go' });
  await screen.findByRole('heading', { name: 'Hidden again' });
  expect(store().world.isConcealed).toBe(true);
});
