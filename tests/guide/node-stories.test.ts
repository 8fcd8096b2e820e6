// What the guide tells about a dead node under each kind of workload.
import { expect, test } from 'vitest';
import { openOwnApp, type Tier } from '../harness/own-app.ts';
import { statusOf } from '../harness/status.ts';

const web: Tier = { name: 'web', replicas: 2 };
const db: Tier = { name: 'db', kind: 'StatefulSet', disk: 'standard' };
const EVICTED_S = 400;

async function open(...options: Parameters<typeof openOwnApp>) {
  const app = await openOwnApp(...options);
  /** What the guide shows after this many seconds. */
  async function after(seconds: number) {
    await app.wait(seconds);
    const { document, footer, facts } = await statusOf(app.store);
    const { cause, headline, sentences, body } = document;
    const steps = body && 'steps' in body ? body.steps.map(({ text }) => text.replace(/[*`]/g, '')) : [];
    const main = footer.primary?.label;
    return { cause: cause.text, headline, text: sentences.join(' '), steps, main, footer, users: facts.users };
  }
  const fault = (type: string, target: string | string[]) => app.run({ type: 'fault', fault: type, target });
  async function lose(pod: string) {
    const node = app.nodeOf(pod);
    await fault('power-off', node);
    return { node, ...(await after(EVICTED_S)) };
  }
  /** Selects the main button. */
  async function follow(seconds: number) {
    (await statusOf(app.store)).footer.primary!.run!();
    await app.wait(1);
    return after(seconds);
  }
  return { ...app, after, fault, lose, follow };
}

test("a StatefulSet's pod waits until the node is confirmed off, and its disk then follows it", async () => {
  const { lose, follow, fault, after, nodeOf, store, kubectl } = await open([web, { name: 'api', replicas: 2 }, db]);
  const { node, ...stuck } = await lose('db');
  expect(stuck).toMatchObject({
    cause: `You powered off ${node}`,
    headline: "`db-0` can't be replaced yet.",
    main: `Confirm that ${node} is off`,
    footer: { sign: undefined },
  });
  expect(stuck.steps).toEqual([
    `${node} loses power`,
    'Node controller marks it NotReady',
    'EndpointSlice controller takes 3 pods out of the Services',
    'Taint eviction controller evicts 3 pods',
    'ReplicaSet controller replaces 2 pods',
    'StatefulSet controller waits for db-0 to stop',
  ]);
  const details = await statusOf(store, 'en', { showsDetails: true });
  expect(JSON.stringify(details.document.body)).toContain(
    `kubectl taint node ${node} node.kubernetes.io/out-of-service=`,
  );
  const moved = await follow(90);
  expect(nodeOf('db')).not.toBe(node);
  expect(moved).toMatchObject({
    users: 'served',
    text: expect.stringMatching(/^`db-0` got the old pod's disk, with its data\. \d+ requests failed in all\.$/),
  });
  expect(moved.steps).toContain(`Attach/detach controller attaches the disk to ${nodeOf('db')}`);
  await fault('power-on', node);
  expect(await after(60)).toMatchObject({
    main: `Remove the taint from ${node}`,
    text: expect.stringContaining('no pods until'),
  });
  expect((await follow(20)).headline).toBe(`${node} was back in service.`);
  expect(await kubectl(`describe node ${node}`)).toMatch(/Taints: +<none>/);
});

test("a node that still has power isn't offered the out-of-service taint", async () => {
  const { fault, after, nodeOf, store, follow } = await open([web, db], { count: 3, zones: ['a', 'b', 'c'] });
  await fault('stop', `${nodeOf('db')}/kubelet`);
  const stuck = await after(EVICTED_S);
  expect(stuck).toMatchObject({
    headline: "`db-0` can't be replaced yet.",
    main: expect.stringMatching(/^Start kubelet/),
  });
  expect(JSON.stringify((await statusOf(store, 'en', { showsDetails: true })).document)).not.toMatch(
    /out-of-service|Confirm/,
  );
  expect(await follow(90)).toMatchObject({
    users: 'served',
    steps: expect.arrayContaining(['StatefulSet controller creates db-0']),
  });
});

const ZONES = { count: 3, zones: ['zone-a', 'zone-b', 'zone-c'] };

test('a disk stays in a zone that has no node left, until the zone gets a new one', async () => {
  const { lose, follow } = await open([web, db], ZONES);
  const { node, headline, main } = await lose('db');
  const [zone] = /zone-\w/.exec(headline)!;
  expect([headline, main]).toEqual([`\`db-0\` can only run in ${zone}.`, `Add a node in ${zone}`]);
  expect(await follow(90)).toMatchObject({
    cause: 'You added node-4',
    text: expect.stringContaining("**Still stuck:** `db-0` can't be replaced yet."),
    main: `Confirm that ${node} is off`,
  });
  expect((await follow(120)).users).toBe('served');
});

test('a pod that can only run in its zone waits there until the taint of the returned node is removed', async () => {
  const { lose, follow, after, fault } = await open([web, db], ZONES);
  const { node, headline, footer } = await lose('db');
  footer.more!.flatMap(({ actions }) => actions).find(({ label }) => label.startsWith('Confirm'))!.run!();
  const confirmed = await after(1).then(() => after(60));
  expect([confirmed.headline, confirmed.steps.at(-1)]).toEqual([
    headline,
    expect.stringMatching(/^Scheduler waits for a node in zone-/),
  ]);
  await fault('power-on', node);
  const back = await after(60);
  expect(back.headline).toBe(`${node} is back, but still out of service.`);
  expect(back.steps.filter((step) => step.includes('taint'))).toHaveLength(1);
  expect(await follow(90)).toMatchObject({ cause: `You put ${node} back in service`, users: 'served' });
});

test("a drain that kubectl refuses isn't told as a cordon", async () => {
  const { kubectl, after, nodeOf } = await open([{ name: 'web', kind: 'Pod' }]);
  await kubectl(`drain ${nodeOf('web')} --ignore-daemonsets`);
  expect(await after(20)).toMatchObject({
    headline: "The drain didn't finish.",
    text: expect.stringContaining('no controller'),
  });
});

test("a Deployment's replacement waits for a network disk, and can't leave a local one", async () => {
  const first = await open([web, { name: 'db', disk: 'standard' }]);
  const { node, headline, steps } = await first.lose('db');
  expect(headline).toMatch(/^`db-\w+` can't get its disk yet\.$/);
  expect(steps.at(-1)).toBe(`Attach/detach controller waits for ${node} to release the disk`);
  expect((await first.after(900)).headline).toBe(headline);
  expect((await first.follow(90)).users).toBe('served');
  const local = await (await open([web, { name: 'db', disk: 'local' }])).lose('db');
  expect(local).toMatchObject({
    headline: expect.stringContaining(`can only run on ${local.node}`),
    main: `Power on ${local.node}`,
  });
});

test('a pod that was deleted by force gets its disk after six minutes', async () => {
  const { lose, after, kubectl } = await open([web, db]);
  await lose('db');
  await kubectl('delete pod db-0 --force --grace-period=0');
  expect((await after(340)).text).toContain('only after 6 minutes');
  expect((await after(30)).headline).not.toMatch(/disk|fails/);
  expect((await after(120)).users).toBe('served');
});

test.each([
  [{ name: 'db', disk: 'emptyDir' }, /`db-\w+` started without the old data/],
  [{ name: 'db', disk: 'hostPath' }, /`db-\w+` started without the old data/],
  [{ name: 'db', kind: 'DaemonSet' }, /`db-\w+` wasn't replaced, because a DaemonSet's pod belongs to its node/],
  [{ name: 'db', kind: 'Job' }, /The Job's new pod, `db-\w+`, started the work from the beginning/],
] as const)('the result says what became of %o', async (tier, sentence) => {
  expect((await (await open([web, tier])).lose('db')).text).toMatch(sentence);
});

test('a database without a volume loses its data even if its node returns before the eviction', async () => {
  const containers = [{ name: 'db', image: 'postgres:17', env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }] }];
  const { fault, after, nodeOf } = await open([{ name: 'db', spec: { containers } }], {}, 0);
  await fault('power-off', nodeOf('db'));
  await after(90);
  await fault('power-on', nodeOf('db'));
  expect((await after(90)).text).toMatch(/^`db-\w+` started without the old data/);
});

test('the return of the control plane has no result until kube-proxy finds CoreDNS again', async () => {
  const { fault, after } = await open([web, { name: 'api' }]);
  await fault('power-off', 'control-plane');
  await after(60);
  await fault('power-on', 'control-plane');
  expect(await after(35)).toMatchObject({ headline: "kube-proxy still has CoreDNS's old addresses.", users: 'down' });
  const { headline, steps, users } = await after(60);
  expect([steps.at(-1), users]).toEqual(['kube-proxy updates its routing rules', 'served']);
  expect(headline).toMatch(/working again after (5\d seconds|1 minute)/);
});

test('nothing replaces a pod without a controller, until it gets a Deployment', async () => {
  const { lose, follow } = await open([{ name: 'web', kind: 'Pod' }]);
  const { steps, main } = await lose('web');
  expect([steps.at(-1), main]).toEqual(['No controller replaces web', 'Run web in a Deployment']);
  expect((await follow(60)).users).toBe('served');
});

test('nodes that are dragged away in turn have one list, and a later one names the earlier', async () => {
  const { fault, after } = await open([{ ...web, replicas: 4 }], { count: 4, zones: ['a', 'b'] });
  await fault('power-off', 'node-1');
  await after(20);
  await fault('power-off', 'node-2');
  const half = await after(38);
  expect(half.headline).toBe("Kubernetes hasn't noticed every lost node yet.");
  expect(half.text).not.toContain('leader');
  const both = await after(EVICTED_S);
  expect(both).toMatchObject({
    cause: 'You powered off node-1 and node-2',
    headline: expect.stringMatching(/^\d+ requests failed\.$/),
  });
  expect(both.steps).toContain('Node controller marks node-1 and node-2 NotReady');
  await fault('power-off', 'node-3');
  expect((await after(5)).steps[0]).toBe('node-3 loses power, after node-1 and node-2');
});

test.each([
  ['There is no room for 2 pods.', { name: 'web', replicas: 4, cpu: '1500m' }, 2, ['node-1']],
  ['No working node is left for 2 pods.', web, 2, ['node-1', 'node-2']],
  ['Kubernetes has stopped evicting pods.', { ...web, replicas: 4 }, 4, ['node-1', 'node-2', 'node-3']],
  [
    "2 pods won't be replaced.",
    { ...web, replicas: 4, spec: { tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] } },
    2,
    ['node-1'],
  ],
])('%s', async (headline, tier, count, nodes) => {
  const { fault, after, follow, kubectl } = await open([tier], { count });
  await fault('power-off', nodes);
  expect(await after(900)).toMatchObject({
    headline,
    main: expect.stringMatching(/room|left/.test(headline) ? /^Add a node$/ : /^Power on/),
  });
  expect(/Terminating/.test(await kubectl('get pods'))).toBe(/room|left/.test(headline));
  expect((await follow(90)).users).toBe('served');
});
