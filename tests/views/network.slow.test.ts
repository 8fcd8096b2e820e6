import { afterAll, expect, test } from 'vitest';
import { changeLanguage, loadTexts } from '../../src/app/i18n/index.ts';
import { detailsOf } from '../../src/app/state/index.ts';
import type { Drawing, Figure } from '../../src/app/views/drawing/model.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { modesFigure } from '../../src/app/views/network/draw-modes.ts';
import { routesFigure } from '../../src/app/views/network/draw-routes.ts';
import { serviceFigure } from '../../src/app/views/network/draw-service.ts';
import { journeyOf } from '../../src/app/views/network/journey.ts';
import { commandFor, OUTSIDE, type Program } from '../../src/app/views/network/send.ts';
import { subjectService, suggestionsFor } from '../../src/app/views/network/services.ts';
import { networkTexts } from '../../src/app/views/network/text/index.ts';
import { workers } from '../../src/protocol/index.ts';
import { itemsOf, rooms, textsOf } from '../harness/drawing.ts';
import { fitAndOpen } from '../harness/fit-and-open.ts';
import { followedFigure, followNow } from '../harness/network-view.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await Promise.all([loadTexts(), networkTexts.load()]);
const topology = workers({ count: 3, dns: true, cloud: true, ingress: true, gateway: true });
const cluster = await startCluster({ ...topology, networkPlugin: 'policy' });
afterAll(() => cluster.close());
const { store } = cluster;
const { world } = store;
const HELLO = '--image=gcr.io/google-samples/hello-app:1.0';
const BLOG = 'pods/default/blog';
for (const line of [
  `run cart ${HELLO} --labels=app=cart --overrides='{"spec":{"nodeName":"node-3"}}'`,
  'expose pod cart --port=80 --target-port=8080',
  `create deployment shop ${HELLO} --replicas=2`,
  'expose deployment shop --port=80 --target-port=8080',
  'create service clusterip empty --tcp=80',
  'create ingress store --class=nginx --rule=shop.example/cart*=cart:80 --rule=shop.example/empty*=empty:80',
  'create ingress typos --class=nginx --rule=typo.example/name=lost:80 --rule=typo.example/port=cart:81 --rule=typo.example/ok=cart:80',
  ...['blog', 'till'].map(
    (name) =>
      `run ${name} --image=busybox:1.36 --labels=app=${name} --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep 9999`,
  ),
])
  await cluster.kubectl(`kubectl ${line}`);
await cluster.wait(60);

/** Checks the followed request's picture in every room and language, and returns its steps and text. */
async function look() {
  const following = await followNow(cluster);
  for (const language of ['ko', 'en'] as const) {
    await changeLanguage(language);
    for (const step of [undefined, 0]) fitAndOpen(followedFigure(cluster, following, step));
  }
  const drawing = fitAndOpen(followedFigure(cluster, following), rooms.desktop);
  const steps = itemsOf(drawing, 'thing').filter(({ name }) => name.startsWith('Step '));
  const pods = itemsOf(drawing, 'pod').map(({ name }) => name.split('-')[0]);
  return { steps: steps.map(({ description }) => description), texts: textsOf(drawing), pods, drawing };
}

async function send(from: string, address: string, program: Program = 'wget') {
  await cluster.run({ type: 'terminal', terminal: 'network', input: `${commandFor(world, from, program, address)}\n` });
  return look();
}

test('suggests the addresses that exist, and rejects what is not an address', () => {
  expect(suggestionsFor(world, undefined)[0]).toEqual({ address: 'shop.example/cart', label: 'Ingress store' });
  expect(suggestionsFor(world, 'default').map(({ address }) => address)).toEqual(['cart', 'empty', 'shop']);
  expect(commandFor(world, BLOG, 'wget', 'cart/a?b&c')).toBe("kubectl exec blog -- wget -qO- -T 5 'cart/a?b&c'");
  for (const address of ['', 'a b', '-o', "a/'"]) expect(commandFor(world, OUTSIDE, 'curl', address)).toBeUndefined();
});

/** Checks a picture in every room and language, and returns it in English on a laptop. */
async function inEveryRoom(figure: () => Figure): Promise<Drawing> {
  for (const language of ['ko', 'en'] as const) {
    await changeLanguage(language);
    fitAndOpen(figure());
  }
  return fitAndOpen(figure(), rooms.laptopWithTerminal);
}

test("an Ingress's rules lead to their Services and pods, and a broken rule says what users see", async () => {
  const drawing = await inEveryRoom(() => routesFigure(world, 'ingresses/default/store'));
  expect(drawing.sentences).toEqual([
    'Ingress store: A controller of the class “nginx” handles it.',
    'Ingress store: shop.example/cart → cart:80. 1 pod is ready.',
    'Ingress store: shop.example/empty → empty:80. The Service has no Ready pods: users see 503.',
  ]);
  expect(itemsOf(drawing, 'pod').map(({ name }) => name)).toEqual(['cart']);
  expect(itemsOf(drawing, 'line').map(({ stroke }) => stroke)).toEqual(['accent', 'bad']);
});

test("kube-proxy's modes are side by side, and only the cluster's own is marked as in use", async () => {
  const drawing = await inEveryRoom(() => modesFigure(world, 'services/default/shop'));
  const titles = itemsOf(drawing, 'text').filter(({ text }) => /^(iptables|IPVS|nftables|userspace)$/.test(text));
  expect(titles.map(({ y }) => y)).toEqual(Array(4).fill(titles[0]!.y));
  expect(drawing.omitted).toEqual({});
  expect(drawing.sentences.filter((one) => one.startsWith('In use:'))).toEqual([expect.stringContaining('iptables')]);
  const address = await cluster.kubectl('kubectl get service shop -o jsonpath={.spec.clusterIP}');
  expect(textsOf(drawing).filter((text) => text === address)).toHaveLength(4);
  await inEveryRoom(() => modesFigure(world, 'services/default/empty'));
});

test('on a phone, an exposed Service keeps its load balancer and node ports', async () => {
  const figure = (): Figure => serviceFigure(snapshotOf(store), 'services/ingress-nginx/ingress-nginx-controller');
  await inEveryRoom(figure);
  const texts = textsOf(fitAndOpen(figure(), { ...rooms.phone, height: 280 }));
  expect(texts).toEqual(expect.arrayContaining(['Load balancer', 'Node port']));
});

test('on a phone, the DNS answer and the matching Ingress rule are in sight', async () => {
  const inSight = async (from: string, address: string): Promise<string> => {
    await send(from, address);
    const texts = itemsOf(fitAndOpen(followedFigure(cluster, await followNow(cluster)), rooms.phone), 'text');
    return texts.flatMap(({ text, y, height }) => (y + height <= rooms.phone.height ? text : [])).join(' ');
  };
  expect(await inSight(BLOG, 'shop')).toContain('blog asks DNS for shop and gets 10.');
  expect(await inSight(OUTSIDE, 'shop.example/cart')).toContain('The controller matches the rule shop.example/cart');
});

test('a request through an Ingress shows every hop', async () => {
  const { steps, pods, texts } = await send(OUTSIDE, 'shop.example/cart');
  expect(steps).toEqual([
    expect.stringMatching(/^The load balancer picks node-/),
    expect.stringContaining('on the node port of the Service ingress-nginx-controller'),
    expect.stringContaining('rewrite the destination to the only endpoint'),
    'The controller matches the rule shop.example/cart and opens a new connection to a pod of cart.',
    expect.stringMatching(/^cart responds with 200/),
  ]);
  expect(pods).toEqual(['ingress', 'cart']);
  expect(texts).toContain(`${await cluster.kubectl('kubectl get pod cart -o jsonpath={.status.podIP}')}:8080`);
});

test.for([
  [
    OUTSIDE,
    'shop.example/missing',
    'No Ingress rule matches shop.example/missing, so the controller itself responds with 404.',
  ],
  [
    OUTSIDE,
    'shop.example/empty',
    'but empty has no ready endpoints for the rule’s port. The controller responds with 503.',
  ],
  [OUTSIDE, 'typo.example/name', 'but the Service lost doesn’t exist. The controller responds with 503.'],
  [OUTSIDE, 'typo.example/port', 'but names a port that cart doesn’t have. The controller responds with 503.'],
  [OUTSIDE, 'node-2:31999', 'Nothing in node-2 is listening on port 31999'],
  [BLOG, 'empty', 'The rules on node-1 reject it, because the Service empty has no ready endpoints.'],
  [BLOG, 'cart:81', 'because the Service cart has no port 81.'],
  [BLOG, 'nowhere', 'The DNS server has no address for any of these names.'],
  [BLOG, 'example.com', 'responds with 200'],
] as const)('from %s to %s, the last step says where it ends', async ([from, address, ending]) => {
  expect((await send(from, address)).steps.at(-1)).toContain(ending);
});

test('a Gateway shows the HTTPRoute that matched', async () => {
  const apiVersion = 'gateway.networking.k8s.io/v1';
  const listeners = [{ name: 'http', port: 80, protocol: 'HTTP' }];
  const rule = (value: string, name: string, port: number) => ({
    matches: [{ path: { value } }],
    backendRefs: [{ name, port }],
  });
  const rules = [rule('/', 'shop', 80), rule('/name', 'lost', 80), rule('/port', 'shop', 81)];
  const items = [
    { apiVersion, kind: 'Gateway', metadata: { name: 'public' }, spec: { gatewayClassName: 'nginx', listeners } },
    {
      apiVersion,
      kind: 'HTTPRoute',
      metadata: { name: 'shop' },
      spec: { parentRefs: [{ name: 'public' }], hostnames: ['new.example'], rules },
    },
  ];
  await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await cluster.wait(10);
  const { texts, pods } = await send(OUTSIDE, 'new.example/');
  expect(texts).toEqual(expect.arrayContaining(['HTTPRoute shop', '→ shop', 'HTTP 200']));
  expect(pods.at(-1)).toBe('shop');
  expect((await send(OUTSIDE, 'new.example/port')).steps.at(-1)).toContain('names a port that shop doesn’t have');
  expect((await send(OUTSIDE, 'new.example/name')).steps.at(-1)).toContain('the Service lost doesn’t exist');
  // A repair doesn't change why an earlier request failed.
  await cluster.kubectl('kubectl create service clusterip lost --tcp=80');
  expect((await look()).steps.at(-1)).toContain('the Service lost doesn’t exist');
  await inEveryRoom(() => routesFigure(world, 'gateways/default/public'));
  for (const key of ['httproutes/default/shop', 'gateways/default/public'])
    expect(subjectService({ ...snapshotOf(store), subjects: [key] })).toBe('services/default/shop');
});

test('a lookup shows each search name and the answer', async () => {
  const { texts, pods } = await send(BLOG, 'cart', 'nslookup');
  const ip = await cluster.kubectl('kubectl get service cart -o jsonpath={.spec.clusterIP}');
  expect(texts).toEqual(expect.arrayContaining(['cart.default.svc.cluster.local', `→ ${ip}`, 'cart.cluster.local']));
  expect(pods).toEqual(['blog', 'coredns']);
});

test('CoreDNS forwards a name that is not in the cluster', async () => {
  const { steps, texts } = await send(BLOG, 'nowhere');
  expect(steps.at(-2)).toContain('has no record for nowhere, so it forwards the query');
  expect(texts).toContain('Upstream DNS');
});

test('a NetworkPolicy blocks one pod and allows another, and the past still shows the open connection', async () => {
  await send(BLOG, 'cart');
  const beforeUs = snapshotOf(store).atUs;
  const spec = {
    podSelector: { matchLabels: { app: 'cart' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { app: 'till' } } }] }],
  };
  await cluster.apply(
    JSON.stringify({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'till-only' },
      spec,
    }),
  );
  await cluster.wait(2);
  expect((await send('pods/default/till', 'cart')).steps).toContain(
    'The NetworkPolicy till-only allows connections from till.',
  );
  const { steps, texts, drawing } = await send(BLOG, 'cart');
  expect(steps.at(-1)).toContain('till-only doesn’t allow blog to connect to cart');
  expect(texts).toContain('Allows from app=till');
  expect(drawing.sentences).toContain('till → cart: Allowed.');
  const laptop = rooms.laptopWithTerminal;
  expect(fitAndOpen(followedFigure(cluster, await followNow(cluster)), laptop).omitted).toEqual({});
  store.seek(beforeUs);
  expect((await look()).steps.at(-1)).toMatch(/^cart responds with 200/);
  store.toPresent();
  store.clock({ type: 'pause' });
});

test('a node without power is where the request stops', async () => {
  await cluster.run({ type: 'fault', fault: 'power-off', target: 'node-3' });
  const ip = await cluster.kubectl('kubectl get service cart -o jsonpath={.spec.clusterIP}');
  expect((await send('pods/default/till', ip)).steps.at(-1)).toBe('node-3 has no power, so nothing responds.');
  await cluster.run({ type: 'fault', fault: 'power-on', target: 'node-3' });
  await cluster.wait(30);
});

test('a step about EndpointSlices lists the endpoints instead of following a request', async () => {
  store.highlight.setState({ shown: ['service/shop', 'endpointslice'] });
  const snapshot = snapshotOf(store);
  const { request } = await followNow(cluster);
  store.highlight.setState({ shown: [] });
  expect(request).toBeUndefined();
  const draw = (name: string) => fitAndOpen(serviceFigure(snapshot, `services/default/${name}`));
  const listOf = (name: string) => itemsOf(draw(name), 'thing').find((one) => one.name === 'EndpointSlice')!;
  const ips = await cluster.kubectl('kubectl get pods -l app=shop -o jsonpath={.items[*].status.podIP}');
  expect(
    listOf('shop')
      .description!.match(/\d+(\.\d+){3}/g)!
      .sort(),
  ).toEqual(ips.split(' ').sort());
  expect(listOf('empty').description).toBe('No endpoints.');
  expect(textsOf(draw('shop')).join(' ')).not.toMatch(/kube-proxy|Kernel/);
});

test('the users’ traffic is held steady until it fails on a stale rule', async () => {
  let following = await followNow(cluster);
  await cluster.run({ type: 'traffic', service: 'default/shop', requestsPerSecond: 10 });
  await cluster.wait(2);
  following = await followNow(cluster, following);
  const { request } = following;
  expect(request?.by).toBe('users');
  const things = itemsOf(fitAndOpen(followedFigure(cluster, following)), 'thing');
  expect(things.map(({ name }) => name)).not.toContain('Users');
  await cluster.run({ type: 'fault', fault: 'stop', target: 'node-1/kube-proxy' });
  await cluster.wait(2);
  following = await followNow(cluster, following);
  expect(following.request).toBe(request);
  await cluster.kubectl('kubectl delete pods -l app=shop');
  await cluster.wait(15);
  following = await followNow(cluster, following);
  expect(fitAndOpen(followedFigure(cluster, following), rooms.desktop).sentences.join(' ')).toContain(
    'The rules on node-1 are stale',
  );
  const tables = itemsOf(fitAndOpen(serviceFigure(snapshotOf(store), 'services/default/shop'), rooms.desktop), 'thing');
  expect(tables.filter(({ description }) => description?.includes('stale')).map(({ name }) => name)).toEqual([
    'Rules on node-1',
  ]);
  const textsFor = (...shown: string[]): string =>
    textsOf(fitAndOpen(serviceFigure({ ...snapshotOf(store), shown }, 'services/default/shop'), rooms.desktop)).join(
      '|',
    );
  expect(textsFor('rules')).toMatch(/kube-proxy is \w+\|Kernel.*kube-proxy\|writes rules\|Kernel/);
  expect(textsFor('rules', 'hide/kube-proxy')).not.toMatch(/stale|missing|kube-proxy/);
});

test("only a client inside the cluster, or the terminal's tunnel, is said to reach a ClusterIP", async () => {
  await cluster.run({ type: 'traffic', service: 'cart', requestsPerSecond: 1 });
  const address = String(world.object('services/default/cart')!.object['spec'].clusterIP);
  store.type(`curl -m 1 ${address}\n`);
  await cluster.wait(12);
  const requests = await detailsOf(store.session, 'traffic', 'users/traffic', `recent/${snapshotOf(store).atUs}`);
  const firstStep = (by: string) => {
    const request = requests!.find((one) => one.by === by && one.packet?.asked === `${address}:80`)!;
    return JSON.stringify(journeyOf(request, snapshotOf(store)).steps[0]);
  };
  expect(firstStep('users')).toContain('A client inside the cluster');
  expect(firstStep('terminal')).toContain('tunnel');
});
