import { afterAll, expect, test } from 'vitest';
import { faultTools } from '../../src/app/kit/faults/menus.ts';
import { statusOf } from '../harness/status.ts';
import { possibleFaults } from '../../src/app/kit/faults/index.ts';
import { openRepairs } from '../../src/app/kit/faults/repairs.ts';
import { workers } from '../../src/protocol/index.ts';
import { startCluster } from '../harness/random-cluster.ts';

const cluster = await startCluster(workers({ count: 2, cloud: true, dns: true }));
afterAll(() => cluster.close());
await cluster.kubectl('create deployment web --image=nginx:1.27');
await cluster.kubectl('expose deployment web --port=80');
await cluster.wait(30);

test("the user's containers are offered before the system's", () => {
  const namespaces = possibleFaults('hang-container').map(({ target }) => target.split('/')[0]);
  expect([...new Set(namespaces)]).toEqual(['default', 'kube-system']);
});

test('a hung container answers again after its repair, without a restart', async () => {
  await cluster.run({ type: 'traffic', service: 'default/web', requestsPerSecond: 6 });
  await cluster.run({ type: 'fault', ...possibleFaults('hang-container')[0]! });
  await cluster.wait(15);
  expect((await statusOf(cluster.store)).problems).toMatchObject([{ cause: 'hung' }]);
  await cluster.run({ type: 'fault', ...openRepairs()[0]! });
  await cluster.wait(3);
  expect((await statusOf(cluster.store)).problems).toMatchObject([{ cause: 'recovering' }]);
  await cluster.wait(22);
  expect(await statusOf(cluster.store)).toMatchObject({ problems: [], facts: { users: 'served' } });
  expect(await cluster.kubectl('get pods')).toMatch(/Running +0 /);
});

// What crashes restarts by itself, and a deleted machine is gone for good.
test.each(faultTools().filter((tool) => !/^(crash|delete-machine|repair)/.test(tool)))(
  'the guide can repair %s',
  async (tool) => {
    const all = possibleFaults(tool);
    await cluster.run({ type: 'fault', ...(all.find(({ target }) => target.startsWith('node-')) ?? all[0]!) });
    await cluster.wait(2);
    expect(openRepairs()).toHaveLength(1);
    await cluster.run({ type: 'fault', ...openRepairs()[0]! });
    await cluster.wait(45);
    expect(openRepairs()).toEqual([]);
  },
);
