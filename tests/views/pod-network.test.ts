import { afterAll, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { podNetworkFigure } from '../../src/app/views/network/draw-pod-network.ts';
import { networkTexts } from '../../src/app/views/network/text/index.ts';
import { workers } from '../../src/protocol/index.ts';
import { fitEverywhere, itemsOf, textsOf } from '../harness/drawing.ts';
import { followedFigure, followNow } from '../harness/network-view.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await networkTexts.load();
const cluster = await startCluster(workers({ count: 2 }));
const { store, apply, kubectl, run, wait } = cluster;
afterAll(cluster.close);

const pod = (name: string, node: string, container: string) =>
  `---\n{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {nodeName: ${node}, containers: [{name: app, ${container}}]}}\n`;
await apply(
  pod('client', 'node-1', 'image: nicolaka/netshoot, command: [sleep, infinity]') +
    pod('shop', 'node-2', 'image: nginx'),
);
await kubectl('kubectl expose pod shop --port=80 --cluster-ip=10.96.0.80');
await wait(60);
const shopIp = await kubectl('kubectl get pod shop -o jsonpath={.status.podIP}');

/** Runs a command in the pod `client`, and returns the picture's title and the pod at which its path ends. */
async function send(command: string) {
  await run({ type: 'terminal', terminal: 'network', input: `kubectl exec client -- ${command}\n` });
  await wait(4);
  const { recent } = await followNow(cluster);
  const snapshot = { ...snapshotOf(store), subjects: ['services/default/shop'] };
  const drawing = fitEverywhere(podNetworkFigure(snapshot, recent)!);
  const end = itemsOf(drawing, 'line')
    .find(({ arrow }) => arrow)
    ?.points.at(-1);
  const reached = itemsOf(drawing, 'pod').find(({ x }) => x === end?.x)?.name;
  return { title: drawing.sentences[0], reached, sentences: drawing.sentences, texts: textsOf(drawing) };
}

test("the routes follow from the nodes' pod ranges", async () => {
  const { sentences } = await send('true');
  const [own, other] = (await kubectl('kubectl get nodes node-1 node-2 -o jsonpath={.items[*].spec.podCIDR}')).split(
    ' ',
  );
  expect(sentences).toContain(`Routes on node-1 (CNI plugin): ${own} → bridge, ${other} → node-2, default → outside.`);
});

test("a pod answers a ping, and the request's own picture doesn't call that a refusal", async () => {
  expect(await send(`ping -c 1 ${shopIp}`)).toMatchObject({
    title: `ping ${shopIp} from client: Reply.`,
    reached: 'shop',
  });
  const { sentences } = fitEverywhere(followedFigure(cluster, await followNow(cluster)));
  expect(sentences.join(' ')).toContain('replies to the ping');
});

test('a ping to a Service matches no rule, and a request to its port reaches the pod', async () => {
  const ping = await send('ping -c 1 10.96.0.80');
  expect(ping).toMatchObject({ title: 'ping 10.96.0.80 from client: No reply.', reached: undefined });
  expect(ping.texts).toContain('No rule for ICMP');
  expect(await send('curl 10.96.0.80')).toMatchObject({
    title: 'GET 10.96.0.80/ from client: HTTP 200.',
    reached: 'shop',
  });
});

test("the bridge's own address says that it isn't simulated", async () => {
  expect((await send(`ping -c 1 ${shopIp.replace(/\d+$/, '1')}`)).title).toContain('Not simulated');
});

test('a Service without pods rejects a request at its rule', async () => {
  await kubectl('kubectl delete pod shop');
  await wait(2);
  const { title, sentences } = await send('curl 10.96.0.80');
  expect(title).toContain('Connection refused');
  expect(sentences).toContain('Rules on node-1 (kube-proxy): TCP 10.96.0.80:80, No endpoints.');
});
