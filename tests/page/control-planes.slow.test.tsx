import { screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { click, region, shows } from '../harness/app/find.ts';
import { card, select } from '../harness/app/select.ts';
import { openTerminal } from '../harness/app/terminal.ts';

/** The node whose scheduler is marked as the leader. */
const findLeader = (): Promise<string> =>
  waitFor(() => {
    const mark = document.querySelector('[aria-label$="/kube-scheduler"] [role=img][aria-label=leader]');
    expect(mark).not.toBeNull();
    return mark!.closest('[role=group]')!.getAttribute('aria-label')!.split('/')[0];
  });

/** Clicks the button that offers to run a command. */
const runOffered = async (app: App, line: string): Promise<void> => app.user.click(await select('button', line));

async function runGuideCommand(app: App, line: string): Promise<void> {
  await app.user.click(await select('button', '', await select('.guide__command', line)));
}

test('with three control planes, another scheduler takes over, and the load balancer skips a frozen API server', async () => {
  const app = await openApp({ hash: '#start=ha' });
  const first = await findLeader();
  expect((await app.state()).nodes).toBe(9);

  await app.user.pointer({ keys: '[MouseRight]', target: await card(`${first}/kube-scheduler`) });
  await click('menuitem', /^Stop kube-scheduler/);
  await shows('stopped', await card(`${first}/kube-scheduler`));
  await app.advanceBy(20_000);
  const second = await findLeader();
  expect(second).not.toBe(first);
  await app.user.click(await card(`${second}/kube-scheduler`));
  await click('tab', 'Why');
  await shows(
    `The kube-scheduler on ${second} is now the leader. The one on ${first} hadn't renewed the Lease for 15 s.`,
  );

  await app.command({ type: 'fault', fault: 'freeze', target: 'control-plane-2/kube-apiserver' });
  await app.advanceBy(25_000);
  await shows('Uses 2 of 3 API servers', await card('load-balancer'));
  await app.command({ type: 'speed', speed: 10 });
  await app.command({ type: 'play' });
  const nodes = await app.command({ type: 'kubectl', line: 'get nodes --no-headers' });
  expect(nodes!.stdout.match(/ Ready /g)).toHaveLength(9);
});

test("etcd's quorum follows its members, and only the leaders show their work", async () => {
  const app = await openApp({ hash: '#start=ha' });
  const plane = await card('Control plane');
  const leader = await findLeader();
  await shows('No pods waiting', await card(`${leader}/kube-scheduler`));
  for (const machine of ['control-plane', 'control-plane-2', 'control-plane-3'].filter((name) => name !== leader))
    await shows('standby', await card(`${machine}/kube-scheduler`));
  await shows('External etcd', plane);
  await waitFor(() => expect(plane).toHaveTextContent(/Quorum: 3 of 3 (members )?up, 2 needed/));

  await app.command({ type: 'fault', fault: 'power-off', target: 'etcd-1' });
  await waitFor(() => expect(plane).toHaveTextContent(/Quorum: 2 of 3 (members )?up, 2 needed/));
  expect(await card('etcd-1')).not.toHaveTextContent(/leader|follower/);
  await app.command({ type: 'fault', fault: 'power-off', target: 'etcd-2' });
  await waitFor(() => expect(plane).toHaveTextContent(/No quorum: 1 of 3 (members )?up, 2 needed/));
});

test("minikube says that the control plane's components are its static pods", async () => {
  const app = await openApp({ hash: '#start=minikube' });
  await shows('Its components are the static pods below');
  await app.user.click(await screen.findByRole('button', { name: 'etcd-minikube' }));
  await shows('The kubelet starts a static pod from a file on its node');
});

test('the offered kubeadm commands turn bare machines into a cluster', async () => {
  const app = await openApp({ hash: '#start=bare' });
  const stage = await region('Stage');
  await shows('Not registered', stage);
  await app.command({ type: 'speed', speed: 1 });
  await runGuideCommand(app, 'kubeadm init --pod-network-cidr');
  await waitFor(() => expect(document.querySelector('.guide__command')).toBeNull());
  await app.command({ type: 'speed', speed: 100 });
  for (const line of ['kubectl apply -f examples/flannel.yaml', 'ssh node-1 $(', 'ssh node-2 $('])
    await runOffered(app, line);
  for (const node of ['node-1', 'node-2'])
    await screen.findByText('Ready', { selector: `[role=group][aria-label="${node}"] *` });
  expect(stage).not.toHaveTextContent('Not registered');
});

test("during a lesson, the terminal doesn't offer the next kubeadm command", async () => {
  const app = await openApp({ hash: '#lesson=kubeadm' });
  await shows('What will start the first pods?');
  await openTerminal(app);
  expect(screen.queryByText('Click to run the next step:')).toBeNull();
});

test('after a second control plane has joined, the page explains why a third is needed and offers it', async () => {
  const app = await openApp({ hash: '#start=bare' });
  await app.command({ type: 'speed', speed: 100 });
  await runGuideCommand(app, '--control-plane-endpoint');
  await runOffered(app, 'kubectl apply -f examples/flannel.yaml');
  await runOffered(app, 'Join as a control plane node');
  await card('node-1/kube-scheduler');
  await shows("Two etcd members can't survive a failure.");
  const expectHealthy = async (count: string) => shows(`Uses ${count} API servers`, await card('load-balancer'));
  await expectHealthy('2 of 2');

  await app.command({ type: 'fault', fault: 'power-off', target: 'node-1' });
  await shows('etcd needs 2 of its 2 members for a quorum, and has only 1.');
  await app.command({ type: 'fault', fault: 'power-on', target: 'node-1' });

  await runOffered(app, 'ssh node-2 $(');
  await expectHealthy('3 of 3');
  // The third etcd member gets its vote only at the end of the join.
  await app.advanceBy(60_000);
  await app.command({ type: 'play' });
  await app.command({ type: 'fault', fault: 'power-off', target: 'control-plane' });
  await expectHealthy('2 of 3');
  // By then the two remaining etcd members have a leader.
  await app.advanceBy(30_000);
  await app.command({ type: 'play' });
  const created = await app.command({ type: 'kubectl', line: 'create configmap goes-on' });
  expect(created).toMatchObject({ exitCode: 0, stdout: 'configmap/goes-on created\n' });
});
