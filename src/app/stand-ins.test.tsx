import { act, render, screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { openCluster } from '../../tests/harness/cluster-tab.ts';
import { openStore } from '../../tests/harness/component.ts';
import { givenBefore, shop } from '../protocol/index.ts';
import { describeStandIn } from './kit/stand-ins/describe.ts';
import { ResponseNotes } from './panels/terminal/FollowRequest.tsx';
import { PodStandIns, WorkloadStandIns } from './kit/stand-ins/PodStandIns.tsx';
import { imageProblemsOf } from './kit/stand-ins/problems.ts';
import { PodField } from './stage/nodes/PodField.tsx';
import { StageText } from './views/text/StageText.tsx';
import { Status } from './guide/status/Status.tsx';

vi.setConfig({ testTimeout: 60_000 });

const KEY = 'pods/default/app';
const OFFER = { name: 'Your own image? Use a stand-in' };
const UNKNOWN = 'ghcr.io/acme/worker:1';
const failingProbe = { exec: { command: ['cat', '/tmp/alive'] } };
const ignore = (): void => {};

/** Runs the pod `app` on node-1 for a while. */
async function open(container: object, seconds = 60) {
  const tab = await openStore({ first: { ...shop, commands: [] }, givenBefore });
  tab.store.settings.getState().change({ motion: 'reduced' });
  const cluster = openCluster(tab);
  const spec = { nodeName: 'node-1', containers: [{ name: 'app', ...container }] };
  await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'app' }, spec }));
  await cluster.wait(seconds);
  const lastCommand = () => tab.store.session.file.commands.at(-1)!.command;
  return { ...tab, ...cluster, lastCommand, problems: () => imageProblemsOf(tab.store, [KEY]) };
}

test("the status says that it can't run an unknown image, and its offer makes the pod a stand-in that looks like any pod", async () => {
  const { store, wait } = await open({ image: UNKNOWN, livenessProbe: failingProbe }, 400);
  render(
    <>
      <Status exploring={false} presenting={false} />
      <PodField node="node-1" width={300} height={100} lost={false} />
    </>,
  );
  expect(screen.getByRole('heading', { name: "Kubeglass can't run this image." })).toBeVisible();
  // The diagnosis loads on demand, and then offers the view of the problem.
  await screen.findByRole('button', { name: 'Open the Pod view' });
  await userEvent.click(await screen.findByRole('button', OFFER));
  await wait(10);
  const pod = screen.getByRole('button', { name: 'app' });
  expect(pod).toHaveAttribute('aria-description', 'Running');
  expect(pod.outerHTML).not.toContain('stand-in');
  await waitFor(() => expect(screen.queryByRole('button', OFFER)).toBeNull());
  expect(store.playback.getState().upcoming).toEqual([]);
  const { method, about } = store.marks.lastAct(Infinity)!;
  expect(describeStandIn(method, about, 'en')).toBe(`Using a stand-in for ${UNKNOWN}, with a start-up time of 5 s.`);
  render(<StageText onClose={ignore} />);
  expect(await screen.findByRole('list', { name: 'Pods on node-1' })).toHaveTextContent(/app Running · \d+ restarts$/);
});

test('the inspector offers a stand-in for a failed pull, sets its start-up time and turns it off', async () => {
  const { wait, lastCommand } = await open({ image: 'my-app' });
  render(<PodStandIns podKey={KEY} />);
  await userEvent.click(await screen.findByRole('button', OFFER));
  await wait(10);
  const field = screen.getByRole('textbox', { name: 'Start-up time (seconds)' });
  expect(field).toHaveValue('5');
  await userEvent.type(field, '000{Enter}');
  expect(screen.getByRole('alert')).toHaveTextContent('Enter a whole number from 0 to 3600.');
  await userEvent.type(field, '{Backspace}{Backspace}{Enter}');
  await wait(1);
  expect(lastCommand()).toEqual({ type: 'stand-in', images: ['my-app'], startupSeconds: 50 });
  expect(field).toHaveValue('50');
  await userEvent.click(screen.getByRole('button', { name: 'Turn off this stand-in' }));
  await wait(40);
  expect(screen.getByRole('button', OFFER)).toBeVisible();
  expect(screen.queryByText('This pod runs a stand-in.')).toBeNull();
});

test('there is no offer during a lesson or for a student in a class', async () => {
  const { store } = await open({ image: 'ngnix' });
  render(<PodStandIns podKey={KEY} />);
  await screen.findByRole('button', OFFER);
  act(() => store.lesson.setState({ id: 'broken-image' }));
  expect(screen.queryByRole('button', OFFER)).toBeNull();
  act(() => store.lesson.setState({ id: '' }));
  expect(screen.getByRole('button', OFFER)).toBeVisible();
  act(() => store.playback.setState({ isLocked: true }));
  expect(screen.queryByRole('button', OFFER)).toBeNull();
});

test.each([
  ['an unknown image that never becomes ready', { image: UNKNOWN, readinessProbe: failingProbe }, true],
  ['an unknown image that a probe just restarted', { image: UNKNOWN, livenessProbe: failingProbe }, true],
  ['an unknown image that crashes', { image: UNKNOWN, command: ['sh', '-c', 'exit 1'] }, true],
  ['an unknown image that works', { image: UNKNOWN }, false],
  [
    'an unknown image with a slow probe',
    { image: UNKNOWN, readinessProbe: { ...failingProbe, initialDelaySeconds: 90 } },
    false,
  ],
  ['a known image that crashes', { image: 'busybox', command: ['sh', '-c', 'exit 1'] }, false],
])('%s', async (_, container, isOffered) => {
  const { problems } = await open(container);
  expect(problems()).toEqual(isOffered ? [{ image: UNKNOWN, cause: 'unknown' }] : []);
});

test("a container that the user made hang isn't blamed on its image", async () => {
  const { store, wait, problems } = await open({ image: UNKNOWN, readinessProbe: { httpGet: { port: 80 } } });
  void store.session.command({ type: 'fault', fault: 'hang-container', target: 'default/app' });
  await wait(60);
  expect(store.world.readyPods.keys('')).toEqual([]);
  expect(problems()).toEqual([]);
});

test.each([
  'curl IP',
  'xdg-open IP',
  'curl localhost:8080',
  'xdg-open localhost:8080',
  'kubectl exec app -- wget -qO- localhost',
])('the response to %s is marked as a placeholder', async (line) => {
  const { store, run, wait } = await open({ image: UNKNOWN }, 20);
  const type = async (text: string) => {
    await run({ type: 'terminal', terminal: 'page', input: `${text}\n` });
    await wait(3);
  };
  await type('kubectl port-forward app 8080:80 &');
  await type(line.replace('IP', store.world.object(KEY)!.object['status'].podIP));
  const { request } = store.transcript.getState().records.findLast(({ kind }) => kind === 'request')!;
  render(<ResponseNotes request={request!} />);
  expect(screen.getByRole('note')).toHaveTextContent(`Kubeglass doesn't run the real program of ${UNKNOWN}`);
  await userEvent.click(screen.getByRole('button', { name: 'Give it a behavior' }));
  expect(store.selection.getState().selected?.key).toBe(KEY);
});

test("the inspector's form names a wrong field, keeps the input, and confirms a guess", async () => {
  const { run, wait, lastCommand, kubectl } = await open({ image: UNKNOWN }, 20);
  expect(await kubectl('logs app')).toContain('a placeholder answers');
  await run({ type: 'behavior', behaviors: [{ image: UNKNOWN, calls: [{ address: 'db:1', guessedFrom: 'DB' }] }] });
  await wait(10);
  render(<PodStandIns podKey={KEY} />);
  expect(screen.getByText(/Guessed from DB/)).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Confirm' }));
  await userEvent.type(screen.getByRole('textbox', { name: 'Memory' }), '120{Enter}');
  expect(screen.getByRole('alert')).toHaveTextContent('Memory: Enter an amount with a unit');
  await userEvent.type(screen.getByRole('textbox', { name: 'Memory' }), 'Mi{Enter}');
  await wait(1);
  expect(lastCommand()).toEqual({
    type: 'behavior',
    behaviors: [{ workload: 'default/app', image: UNKNOWN, memory: '120Mi', calls: [{ address: 'db:1' }] }],
  });
});

test("a workload's inspector says that its pods run a stand-in, and what that means", async () => {
  const { run, wait, kubectl } = await open({ image: 'nginx' }, 20);
  await run({ type: 'stand-in', images: [UNKNOWN] });
  await kubectl(`create deployment worker --image=${UNKNOWN}`);
  await wait(20);
  render(<WorkloadStandIns objectKey="deployments/default/worker" />);
  expect(screen.getByRole('region', { name: 'Stand-in' })).toHaveTextContent(
    "This workload's pods run a stand-in. A stand-in replaces the real program.",
  );
});
