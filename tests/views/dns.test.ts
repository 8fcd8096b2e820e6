import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { dnsFigure } from '../../src/app/views/dns/draw.ts';
import { dnsFacts } from '../../src/app/views/dns/facts.ts';
import { dnsTexts } from '../../src/app/views/dns/text/index.ts';
import { fitEverywhere } from '../harness/drawing.ts';
import { builtInLesson } from '../harness/lessons.ts';
import { startCluster } from '../harness/random-cluster.ts';

await dnsTexts.load();
const { topology, commands } = builtInLesson('outage-dns').session;
const { store, kubectl, run, wait, close } = await startCluster(topology);
afterAll(close);
for (const { command } of commands) {
  if (command.type === 'traffic') await wait(50);
  await run(command);
}
await wait(10);

const send = (requestsPerSecond: number) => run({ type: 'traffic', service: 'default/shop', requestsPerSecond });

async function drawn() {
  const figure = dnsFigure(store.world, dnsFacts(snapshotOf(store))!);
  await changeLanguage('ko');
  fitEverywhere(figure);
  await changeLanguage('en');
  return fitEverywhere(figure);
}

const said = async () => (await drawn()).sentences.join('\n');
const codes = () =>
  dnsFacts(snapshotOf(store))!
    .asker.lookup.tries.map(({ code = '-' }) => code)
    .join(' ');

test("an app's lookups add up to its users' requests, and end at the Service's address", async () => {
  const ip = await kubectl('kubectl get service cart -o jsonpath={.spec.clusterIP}');
  expect(codes()).toBe('NXDOMAIN NXDOMAIN NXDOMAIN NOERROR');
  const text = await said();
  expect(text).toContain(`cart.default.svc.cluster.local. 2 queries (A, AAAA). ${ip}`);
  expect(text).toContain('60 lookups a second × 8 queries');
  expect(text).toContain('CoreDNS: 480 queries a second');
});

test('a rate ends with the requests', async () => {
  await send(0);
  await wait(8);
  expect(await said()).not.toContain('a second');
  await kubectl('kubectl run box --image=busybox:1.36 -- sleep 999');
  await kubectl('kubectl run tools --image=nicolaka/netshoot -- sleep 999');
  await wait(40);
});

test.each([
  ['deploy/shop -- curl -s cart', 'NOERROR - - -', '2 queries'],
  ['deploy/shop -- getent hosts cart.default', 'NXDOMAIN NOERROR - -', '4 queries'],
  ['deploy/shop -- getent hosts cart.default.svc.cluster.local.', 'NOERROR', '2 queries'],
  ['box -- nslookup cart', 'NOERROR NXDOMAIN NXDOMAIN', '6 queries'],
  ['tools -- dig none.cluster.local', 'NXDOMAIN', '1 query'],
])('%s', async (command, tried, total) => {
  await run({ type: 'kubectl', line: `kubectl exec ${command}` });
  expect(codes()).toBe(tried);
  expect(await said()).toContain(`1 lookup = ${total}`);
});

test('the lookup fails while CoreDNS is OOMKilled', async () => {
  await wait(30);
  await send(600);
  await wait(35);
  expect(codes()).toBe('unanswered - - unanswered');
  expect(await said()).toMatch(/DNS didn't answer.*No pod is running.*OOMKilled \(limit 40Mi\)/s);
});

test.each([0, 9])('%i CoreDNS pods fit', async (count) => {
  await send(0);
  await kubectl(`kubectl scale deployment coredns -n kube-system --replicas=${count}`);
  await wait(35);
  const { sentences, omitted } = await drawn();
  expect(sentences.filter((one) => one.startsWith('coredns-')).length + (omitted.pods ?? 0)).toBe(count);
});
