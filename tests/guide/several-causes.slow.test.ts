import { expect, onTestFinished, test } from 'vitest';
import { statusOf } from '../harness/status.ts';
import { networkTexts } from '../../src/app/views/network/text/index.ts';
import { workers, type FaultType } from '../../src/protocol/index.ts';
import { followNow } from '../harness/network-view.ts';
import { startCluster } from '../harness/random-cluster.ts';

const NODES = ['node-1', 'node-2', 'node-3', 'node-4'];

/** A Service with traffic, and one pod on each of four nodes in two zones. */
async function open(type = 'NodePort') {
  const cloud = type === 'LoadBalancer';
  const cluster = await startCluster(workers({ count: 4, zones: ['zone-a', 'zone-b'], cloud }));
  onTestFinished(() => cluster.close());
  await cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=4');
  await cluster.kubectl(`expose deployment web --port=80 --type=${type}`);
  await cluster.wait(cloud ? 90 : 10);
  await cluster.run({ type: 'traffic', service: 'default/web', requestsPerSecond: 12 });
  const inject = async (fault: FaultType, targets: readonly string[], more: object = {}): Promise<void> => {
    for (const target of targets)
      expect((await cluster.run({ type: 'fault', fault, target, ...more })).stderr).toBe('');
  };
  /** Each different list of problems that the guide gives during that time. */
  const watch = async (seconds: number, field: 'cause' | 'summary' = 'cause'): Promise<string[]> => {
    const said = new Set<string>();
    for (let second = 0; second < seconds; second++) {
      await cluster.wait(1);
      said.add((await statusOf(cluster.store)).problems.map((problem) => problem[field]).join(' '));
    }
    return [...said];
  };
  return { ...cluster, inject, watch };
}

test('a wrong targetPort stays ahead of a hung container, until it is fixed', async () => {
  const { kubectl, wait, inject, watch } = await open();
  const sendTo = (port: number) =>
    kubectl(`patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":${port}}]}}'`);
  await inject('hang-container', [`default/${await kubectl('get pods -o jsonpath={.items[0].metadata.name}')}/nginx`]);
  await wait(12);
  await sendTo(81);
  await wait(3);
  expect(await watch(20)).toEqual(['targetPort hung']);
  await sendTo(80);
  await wait(12);
  expect(await watch(10)).toEqual(['hung']);
});

test('two failed nodes keep their order', async () => {
  const { inject, watch } = await open();
  await inject('power-off', ['node-1', 'node-2']);
  expect(await watch(25, 'summary')).toEqual([expect.stringMatching(/^(node-\d has no power. ?){2}$/)]);
});

test.each(['NodePort', 'LoadBalancer'])('a zone outage behind a %s is one problem', async (type) => {
  const { inject, watch } = await open(type);
  await inject('power-off', ['node-1', 'node-3']);
  expect(await watch(60, 'summary')).toEqual(['There is a zone outage in zone-a.']);
});

test.each([
  ['partition', 'cut', 'heal', { peer: 'kube-apiserver' }],
  ['powerOff', 'power-off', 'power-on', {}],
] as const)('Pending pods are an effect of a %s of all nodes', async (cause, fault, repair, more) => {
  const { kubectl, inject, watch } = await open();
  await inject(fault, NODES, more);
  expect(await watch(60)).toEqual([cause]);
  await kubectl('scale deployment web --replicas=5');
  expect(await watch(3)).toEqual([`${cause} unhealthyNodes`]);
  await inject(repair, NODES, more);
  const said = (await watch(25)).join();
  expect(said).toContain('returning');
  expect(said).not.toMatch(/taint|unknown/);
});

test('nodes that are all cut off stay the cause after their pods are evicted', async () => {
  const { wait, inject, watch } = await open();
  await inject('cut', NODES, { peer: 'kube-apiserver' });
  await wait(420);
  expect(await watch(1)).toEqual(['partition unhealthyNodes']);
});

test("pods that a shutdown terminates haven't failed, and without nodes they're Pending", async () => {
  const { kubectl, wait, inject, watch } = await open();
  await inject('shutdown', ['node-1']);
  expect((await watch(4)).join()).not.toContain('failed');
  await kubectl(`delete nodes ${NODES.join(' ')}`);
  await wait(80);
  expect(await watch(1)).toEqual(['noNodes']);
});

test("the Network view opens on the users' failing request, not on an earlier command that worked", async () => {
  await networkTexts.load();
  const cluster = await open();
  const ip = await cluster.kubectl('get service web -o jsonpath={.spec.clusterIP}');
  await cluster.run({ type: 'terminal', terminal: 'network', input: `curl ${ip}\n` });
  await cluster.wait(2);
  expect((await followNow(cluster)).request).toMatchObject({ isCommand: true, packet: { status: 200 } });
  await cluster.kubectl('set selector service web app=wep');
  await cluster.wait(2);
  expect((await followNow(cluster)).request).toMatchObject({ by: 'users', packet: { outcome: 'refused' } });
});
