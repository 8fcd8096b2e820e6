import { expect, onTestFinished, test } from 'vitest';
import type { FaultType, SessionFile } from '../../src/protocol/index.ts';
import { livePresets } from '../../src/protocol/presets/live-presets.ts';
import { openShop, statusOf } from '../harness/status.ts';

const MACHINE = 'control-plane';

async function open(file: SessionFile = livePresets['live-tiers']) {
  const cluster = await openShop(file);
  onTestFinished(() => cluster.close());
  /** What the guide shows after a fault and some seconds. Its Korean is checked too. */
  const after = async (fault: FaultType, target: string | string[], seconds: number) => {
    await cluster.run({ type: 'fault', fault, target });
    await cluster.wait(seconds);
    const [status, korean] = [await statusOf(cluster.store), await statusOf(cluster.store, 'ko')];
    for (const text of [korean.headline.title, ...korean.steps]) expect(text).toMatch(/^[^{]*[가-힣][^{]*$/);
    expect(status.document.body).toHaveProperty('steps');
    return { ...status, sentences: status.document.sentences.join(' '), button: status.footer.primary?.label };
  };
  const lookUpEachCall = async (): Promise<void> => {
    const behaviors = [{ workload: 'default/web', image: 'nginx', calls: ['http://api'] }];
    expect(await cluster.run({ type: 'behavior', behaviors })).toMatchObject({ exitCode: 0 });
    await cluster.kubectl('rollout restart deployment/web');
    await cluster.wait(30);
  };
  return { ...cluster, after, lookUpEachCall };
}

test('requests that fail without the control plane are blamed on the DNS server that ran there', async () => {
  const { after, lookUpEachCall } = await open();
  await lookUpEachCall();
  const off = await after('power-off', MACHINE, 30);
  expect(off.facts.users).toBe('down');
  expect(off.headline).toMatchObject({
    eyebrow: 'You powered off control-plane',
    title: 'Requests fail because DNS is down too.',
  });
  expect(off.sentences).toContain('CoreDNS ran on control-plane');
  expect(off.steps).toEqual([
    'control-plane loses power',
    'API server stops, so kubectl fails',
    'Scheduler and controllers stop: no new pods, no endpoint updates',
    'kubelets still restart containers, and kube-proxy keeps its rules',
    'CoreDNS stops too, so name lookups fail',
    'The cluster waits for control-plane to be powered on',
  ]);
  expect(off.button).toBe('Power on control-plane');
  const booting = await after('power-on', MACHINE, 3);
  expect([booting.headline.eyebrow, booting.button]).toEqual(['You powered on control-plane', undefined]);
  // The machine is on already, so this only waits.
  for (let seconds = 0; seconds < 40; seconds += 2)
    expect((await after('power-on', MACHINE, 2)).headline.eyebrow).toBe('You powered on control-plane');
  const on = await after('power-on', MACHINE, 20);
  expect(on.headline.title).toMatch(/^control-plane was working again/);
  expect(on.steps).toContain('kubelet starts CoreDNS again');
  expect(on.sentences).not.toContain('registered');
  expect(on.facts.users).toBe('served');
});

test('an app that needs no lookup is not said to fail, until a worker dies too', async () => {
  const { after } = await open();
  const off = await after('power-off', MACHINE, 30);
  expect([off.facts.users, off.headline.title]).toEqual(['served', 'The control plane is off, but pods keep running.']);
  expect(off.sentences).toContain('reuse a connection');
  const worse = await after('power-off', 'node-1', 30);
  expect(worse.headline.title).toBe("Kubernetes can't react to the loss of node-1.");
  expect(worse.sentences).toMatch(/Until the API server is back.*CoreDNS ran on control-plane/);
});

test('DNS on the workers keeps answering', async () => {
  const tiers = livePresets['live-tiers'];
  const { after, kubectl, lookUpEachCall } = await open({ ...tiers, topology: { ...tiers.topology, dns: true } });
  await kubectl(`cordon ${MACHINE}`);
  await kubectl('rollout restart deployment/coredns -n kube-system');
  await lookUpEachCall();
  const off = await after('power-off', MACHINE, 30);
  expect(off.facts.users).toBe('served');
  expect(off.steps).toContain('CoreDNS keeps answering on node-1 and node-2');
  expect(off.sentences).not.toContain('DNS');
});

test('the other control plane machines carry on, as long as etcd has a quorum', async () => {
  const { after } = await open(livePresets['live-ha']);
  const one = await after('power-off', MACHINE, 70);
  expect([one.headline.title, one.button]).toEqual([
    'The other instances carried on without it.',
    'Power on control-plane',
  ]);
  expect((await after('power-off', ['etcd-1', 'etcd-2'], 30)).sentences).toContain('for a quorum');
});

test.each(['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'])(
  'stopping %s keeps its steps, and so does a node that dies meanwhile',
  async (name) => {
    const { after } = await open();
    const stopped = await after('stop', `${MACHINE}/${name}`, 30);
    expect([stopped.headline.eyebrow, stopped.button]).toEqual([`You stopped ${name}`, `Start ${name}`]);
    expect((await after('power-off', 'node-2', 30)).headline.eyebrow).toBe('You powered off node-2');
  },
);

test.each(['etcd', 'kube-apiserver'])('nothing that needs kubectl is offered without %s', async (name) => {
  const { store, kubectl, wait, run } = await open();
  await kubectl('set image deployment/web web=nginx:oops');
  await kubectl(`patch service api -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`);
  await wait(40);
  /** All that the guide offers, also with each problem selected. */
  const offered = async (): Promise<string> => {
    const picks = [{}, ...(await statusOf(store)).problems.map(({ id }) => ({ problem: id }))];
    const statuses = await Promise.all(picks.map((one) => statusOf(store, 'en', { ...one, showsDetails: true })));
    const offers = statuses.map(({ document: { body, footer } }) => [body && 'notice' in body && body.notice, footer]);
    return JSON.stringify(offers, (key, value) => (key === 'content' ? undefined : value));
  };
  const needsApi = [/"line":"kubectl/, /"label":"Roll back/, /"label":"Edit/];
  for (const offer of needsApi) expect(await offered()).toMatch(offer);
  await run({ type: 'fault', fault: 'stop', target: `${MACHINE}/${name}` });
  await wait(20);
  for (const offer of [...needsApi, /Try next/]) expect(await offered()).not.toMatch(offer);
  expect((await statusOf(store)).footer.primary?.label).toBe(`Start ${name}`);
});
