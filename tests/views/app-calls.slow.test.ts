import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { callsFigure } from '../../src/app/views/app/calls/figure.ts';
import { callGraph } from '../../src/app/views/app/calls/graph.ts';
import { appFacts } from '../../src/app/views/app/facts.ts';
import { appFigure } from '../../src/app/views/app/figure.ts';
import { defaultMode } from '../../src/app/views/app/mode.ts';
import { appViewTexts } from '../../src/app/views/app/text/index.ts';
import { drawAll, fit } from '../../src/app/views/drawing/fit.ts';
import type { Drawing, Point, Rect } from '../../src/app/views/drawing/model.ts';
import { pointsAlong } from '../../src/app/views/drawing/outlines.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { defectsOf, fitEverywhere, itemsOf, rooms, textsOf } from '../harness/drawing.ts';
import { startCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await appViewTexts.load();

/** The room in a window of 1280×720. */
const laptop = { ...rooms.laptopWithTerminal, height: 540 };

const manifestOf = (name: string): string => `---
apiVersion: apps/v1
kind: ${name.endsWith('-agent') ? 'DaemonSet' : 'Deployment'}
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: a, image: 'acme/${name}:1'}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 80}]}}
`;

/** Starts the workloads with their callees. The users call the first. */
async function startApp(calls: Readonly<Record<string, readonly string[]>>) {
  const cluster = await startCluster({
    ...workers({ count: 2, zones: ['zone-a', 'zone-b'], dns: true }),
    networkPlugin: 'policy',
  });
  onTestFinished(cluster.close);
  const { store, run } = cluster;
  const names = [...new Set([...Object.keys(calls), ...Object.values(calls).flat()])];
  const behave = (name: string, settings: object) =>
    run({ type: 'behavior', behaviors: [{ image: `acme/${name}`, port: 80, ...settings }] });
  for (const name of names) await behave(name, { calls: (calls[name] ?? []).map((to) => `http://${to}`) });
  await cluster.apply(names.map(manifestOf).join(''));
  await cluster.wait(50);
  await run({ type: 'traffic', service: names[0]!, requestsPerSecond: 2 });
  await cluster.wait(8);
  const selected: string[] = [];
  const facts = () => appFacts(snapshotOf(store))!;
  const graph = () => callGraph(snapshotOf(store), facts())!;
  const actions = { scale: () => {}, select: (key: string) => selected.push(key) };
  const figure = (focus = {}) => callsFigure(graph(), store.world, actions, focus);
  const causes = () => graph().causes.map((key) => key.replaceAll('deployments/default/', ''));
  return { ...cluster, behave, facts, graph, figure, causes, selected, draw: () => fitEverywhere(figure(), laptop) };
}
type App = Awaited<ReturnType<typeof startApp>>;

const TIERS = { web: ['api'], api: ['cache', 'db'], report: [] };
const thingsOf = (drawing: Drawing, start: string) =>
  itemsOf(drawing, 'thing').filter(({ name }) => name.startsWith(start));
const placesOf = (drawing: Drawing) => thingsOf(drawing, 'Deployment').map(({ name, x, y }) => [name, x, y]);
const selecting = (name: string) => ({
  selected: `deployments/default/${name}`,
  highlighted: `deployments/default/${name}`,
});
const deny = (app: string, rules: string): string =>
  `---\n{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {app: ${app}}}, ${rules}}}`;

test.for<[string, string, (app: App) => Promise<unknown>]>([
  ['Scaled to 0', 'db', (app) => app.kubectl('scale deployment db --replicas=0')],
  ['Ready, but db fails', 'db', (app) => app.behave('db', { requiresEnv: ['PASSWORD'] })],
  ['Ready, but requests fail', 'db', (app) => app.behave('db', { errorRate: 1 })],
  ['No such Service', 'services/default/db', (app) => app.kubectl('delete service db')],
  ['Service without pods', 'services/default/db', (app) => app.kubectl('delete deployment db')],
  ['refused', 'api db', (app) => app.behave('db', { port: 81 })],
  ['wrong port', 'api db', (app) => app.behave('api', { calls: ['db:81'] })],
  ['blocked by a policy', 'api db', (app) => app.apply(deny('db', 'ingress: []'))],
  [
    'DNS blocked by a policy',
    'api cache',
    (app) => app.apply(deny('api', 'policyTypes: [Egress], egress: [{ports: [{port: 80}]}]')),
  ],
  ['508', 'db web', (app) => app.behave('db', { calls: ['http://web'] })],
])('it shows "%s", and marks %s as the cause', async ([text, cause, breakIt]) => {
  const app = await startApp(TIERS);
  expect(app.causes()).toEqual([]);
  await breakIt(app);
  await app.wait(60);
  expect(app.causes()).toEqual([cause]);
  expect(textsOf(app.draw()).join(' ')).toContain(text);
  expect(app.draw().sentences.join(' ')).toContain('The cause');
  for (const room of Object.values(rooms)) expect(textsOf(fit(app.figure(), room)).join(' ')).toContain('The cause');
});

test("nothing moves and nothing else is blamed while a caller's pods are gone and return", async () => {
  const app = await startApp(TIERS);
  const before = placesOf(app.draw());
  expect(before).toHaveLength(5);
  for (const replicas of [0, 3]) {
    await app.kubectl(`scale deployment api --replicas=${replicas}`);
    for (let second = 0; second < 40; second++) {
      await app.wait(1);
      expect(placesOf(fit(app.figure(), laptop))).toEqual(before);
      expect([[], ['api']]).toContainEqual(app.causes());
    }
  }
});

test('a guess is dashed, names its source, selects a pod of its caller, and can be removed', async () => {
  const app = await startApp(TIERS);
  await app.behave('api', { calls: [{ address: 'db:80', guessedFrom: 'DATABASE_URL' }] });
  await app.wait(6);
  expect(itemsOf(app.draw(), 'line').filter(({ dashed }) => dashed)).toHaveLength(1);
  expect(textsOf(app.draw()).join()).toContain('Dashed: guessed from settings such as DATABASE_URL.');
  const [edge] = thingsOf(app.draw(), 'Calls from api');
  expect(edge!.description).toContain('Guessed from DATABASE_URL');
  edge!.onPress!({} as never);
  expect(app.selected).toEqual([expect.stringMatching(/^pods\/default\/api-/)]);
  await app.behave('api', { calls: [] });
  await app.wait(1);
  expect(thingsOf(app.draw(), 'Calls from api')).toEqual([]);
});

test('a zone failure or a quota gets the grid, with callers first. Both pictures say "No controller"', async () => {
  const app = await startApp(TIERS);
  await app.kubectl('create ingress web --class=nginx --rule=a.example/*=web:80');
  const grid = () => fitEverywhere(appFigure(app.facts(), app.store.world, {}), laptop);
  for (const drawing of [app.draw(), grid()]) expect(textsOf(drawing)).toContain('No controller');
  const mode = (...subjects: string[]) =>
    defaultMode({ ...snapshotOf(app.store), subjects }, app.facts(), { kind: 'sandbox' });
  expect([mode(), mode('resourcequotas/default/small')]).toEqual(['calls', 'zones']);
  await app.run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  for (const seconds of [1, 380]) {
    await app.wait(seconds);
    expect(mode()).toBe('zones');
    expect(app.facts().namespaces[0]!.rows.map(({ name }) => name)).toEqual(['web', 'api', 'cache', 'db', 'report']);
  }
});

test('twelve services with twenty calls are readable at 1280×720', async () => {
  const app = await startApp({
    frontend: ['ads', 'cart', 'catalog', 'checkout', 'currency', 'recommend', 'shipping'],
    checkout: ['cart', 'catalog', 'currency', 'email', 'payment', 'shipping'],
    recommend: ['catalog'],
    ads: ['catalog'],
    cart: ['cache'],
    currency: ['cache'],
    catalog: ['db'],
    payment: ['db'],
    shipping: ['db'],
  });
  const drawing = app.draw();
  expect(app.causes()).toEqual([]);
  expect([defectsOf(drawing, laptop), drawing.omitted]).toEqual([[], {}]);
  expect(thingsOf(drawing, 'Deployment')).toHaveLength(12);
  expect(textsOf(drawing).filter((text) => text.includes('…'))).toEqual([]);
  const latencies = (one: Drawing) => textsOf(one).filter((text) => text.endsWith(' ms'));
  expect(latencies(drawing)).toEqual([]);
  expect(latencies(fit(app.figure(selecting('checkout')), laptop))).toHaveLength(7);
  for (const { points } of itemsOf(drawing, 'line')) expect(points[0]!.x).toBeLessThan(points.at(-1)!.x);
  expect(fit(app.figure(), rooms.laptopWithTerminal).omitted).toEqual({});
});

test('of thirty services, the cause is always in sight and the rest can be opened', async () => {
  const callees = (at: number) => [1, 2, 3].map((step) => `s${Math.min(29, 3 * at + step)}`);
  const app = await startApp(Object.fromEntries(Array.from({ length: 13 }, (_, at) => [`s${at}`, callees(at)])));
  await app.kubectl('scale deployment s22 --replicas=0');
  await app.wait(20);
  for (const language of ['ko', 'en'] as const) {
    await changeLanguage(language);
    for (const room of [laptop, ...Object.values(rooms)]) {
      const [fitted, all] = [fit(app.figure(), room), drawAll(app.figure(), room)];
      expect([defectsOf(fitted, room), defectsOf(all)]).toEqual([[], []]);
      expect(thingsOf(fitted, 'Deployment s22')).toHaveLength(1);
      expect(thingsOf(all, 'Deployment')).toHaveLength(30);
    }
  }
});

test("a request that gave up in a queue is a timeout, as in the users' row, and not a 503", async () => {
  const { behave, kubectl, run, wait, graph } = await startApp({ web: ['api'] });
  await behave('api', { cpuMsPerRequest: 100 });
  await kubectl('set resources deployment api --limits=cpu=100m');
  await wait(20);
  await run({ type: 'traffic', service: 'api', requestsPerSecond: 20 });
  await wait(20);
  const failing = graph().edges.filter(({ to, status }) => to.endsWith('/api') && status === 503);
  expect(failing.map(({ outcome }) => outcome)).toEqual(['timeout', 'timeout']);
});

/** 30 workloads. Most read their flags from one service, and a DaemonSet collects their telemetry. */
const STORE = {
  'edge-proxy': ['storefront', 'image-resizer', 'dashboards', 'help-center', 'feature-flags'],
  storefront: ['basket', 'checkout', 'catalog', 'search', 'reviews', 'recommendations', 'accounts', 'feature-flags'],
  checkout: ['basket', 'catalog', 'payments', 'shipping', 'notifications', 'order-queue', 'feature-flags'],
  basket: ['basket-cache', 'feature-flags'],
  catalog: ['catalog-database', 'feature-flags'],
  search: ['search-index', 'feature-flags', 'telemetry-agent'],
  recommendations: ['catalog', 'feature-flags'],
  accounts: ['accounts-database', 'feature-flags', 'telemetry-agent'],
  payments: ['fraud-detection', 'feature-flags'],
  shipping: ['shipping-quotes', 'feature-flags'],
  notifications: ['mail-relay'],
  bookkeeping: ['order-queue'],
  warehouse: ['order-queue'],
  'load-generator': ['edge-proxy'],
  'telemetry-agent': ['traces', 'metrics'],
};
const isOnEdgeOf = (box: Rect, { x, y }: Point): boolean =>
  x >= box.x - 1 && x <= box.x + box.width + 1 && y >= box.y - 1 && y <= box.y + box.height + 1;
const cardsOf = (drawing: Drawing) => [...thingsOf(drawing, 'Deployment'), ...thingsOf(drawing, 'DaemonSet')];
const arrowsOf = (drawing: Drawing) => itemsOf(drawing, 'line').filter(({ arrow }) => arrow);

/** The drawn calls as "caller callee", found by where each arrow starts and ends. */
function callsIn(drawing: Drawing, stroke?: string): string[] {
  const nameAt = (point: Point) =>
    cardsOf(drawing)
      .find((card) => isOnEdgeOf(card, point))
      ?.name.split(' ')[1] ?? 'users';
  return arrowsOf(drawing)
    .filter((line) => !stroke || line.stroke === stroke)
    .map(({ points }) => `${nameAt(points[0]!)} ${nameAt(points.at(-1)!)}`);
}

const cardsUnderLines = (drawing: Drawing): string[] =>
  cardsOf(drawing).flatMap(({ name, x, y, width, height }) => {
    const inner = { x: x + 3, y: y + 3, width: width - 6, height: height - 6 };
    return arrowsOf(drawing).some((line) => pointsAlong(line).some((point) => isOnEdgeOf(inner, point))) ? name : [];
  });

test('thirty workloads keep their names, and a shared one has lines only if it is highlighted or fails', async () => {
  const app = await startApp(STORE);
  const all = Object.entries(STORE).flatMap(([from, callees]) => callees.map((to) => `${from} ${to}`));
  const toFlags = all.filter((call) => call.endsWith(' feature-flags'));
  const drawing = fit(app.figure(), laptop);
  expect([defectsOf(drawing, laptop), drawing.omitted, cardsOf(drawing).length]).toEqual([[], {}, 30]);
  expect(textsOf(drawing)).toEqual(expect.arrayContaining(all.flatMap((call) => call.split(' '))));
  expect(callsIn(drawing)).toEqual(expect.arrayContaining(['edge-proxy storefront', 'storefront checkout']));
  expect(callsIn(drawing).filter((call) => / (feature-flags|telemetry-agent)$/.test(call))).toEqual([]);
  expect(drawing.sentences.join(' ')).toContain('Calls from basket to feature-flags');
  const ways = {
    'feature-flags': [],
    checkout: ['users edge-proxy', 'edge-proxy storefront'],
    'basket-cache': ['users edge-proxy', 'edge-proxy storefront', 'storefront basket'],
  };
  for (const [name, way] of Object.entries(ways)) {
    const highlighted = fit(app.figure(selecting(name)), laptop);
    const own = all.filter((call) => call.split(' ').includes(name));
    expect(callsIn(highlighted, 'accent').sort()).toEqual([...own, ...way].sort());
    expect(placesOf(highlighted)).toEqual(placesOf(drawing));
    expect([defectsOf(highlighted, laptop), cardsUnderLines(highlighted)]).toEqual([[], []]);
  }
  const onPhone = fit(app.figure(selecting('checkout')), { ...rooms.phone, height: 480 });
  const hidden = all.filter((call) => call.includes('checkout') && !callsIn(onPhone).includes(call));
  expect(textsOf(onPhone).join()).toContain(`${hidden.length} arrows of checkout aren't shown.`);
  await app.kubectl('scale deployment feature-flags --replicas=0');
  await app.wait(20);
  expect(app.causes()).toEqual(['feature-flags']);
  expect(callsIn(fit(app.figure(), laptop), 'bad').some((call) => toFlags.includes(call))).toBe(true);
});

test("a caller's lines cut a gap into the other callers' lines, but not into each other", async () => {
  const lines = itemsOf(fit((await startApp(TIERS)).figure(), laptop), 'line').filter(({ isHalo }) => !isHalo);
  expect(lines.map(({ stroke }) => (stroke === 'ground' ? 'gap' : 'line')).join(' ')).toBe(
    'gap line gap line gap gap line line',
  );
});

test('a node without power is named, and its workloads are not blamed. Their new pods keep their size', async () => {
  const app = await startApp(STORE);
  const sizes = () => [...new Set(itemsOf(fit(app.figure(), laptop), 'pod').map(({ width }) => width))];
  const before = sizes();
  const places = placesOf(fit(app.figure(), laptop));
  await app.run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.wait(60);
  expect([app.graph().edges.some(({ state }) => state === 'failing'), app.causes()]).toEqual([true, []]);
  expect(textsOf(fit(app.figure(), laptop)).join()).toContain('No power in node-2.');
  expect(placesOf(fit(app.figure(), laptop))).toEqual(places);
  await app.wait(340);
  expect(sizes()).toEqual(before);
});

test("a pod that only waits for its init container isn't the cause", async () => {
  const app = await startApp(TIERS);
  const waiter = "{name: wait, image: busybox, command: [sh, -c, 'until nc -z db 80; do sleep 2; done']}";
  await app.kubectl('scale deployment db --replicas=0');
  await app.kubectl('delete deployment api');
  await app.apply(manifestOf('api').replace('containers:', `initContainers: [${waiter}], containers:`));
  await app.wait(60);
  expect(textsOf(app.draw()).join(' ')).toContain('Init:0/1');
  expect(app.causes()).not.toContain('api');
});

test('in any graph, each line joins its two cards and passes behind none', async () => {
  const app = await startApp(STORE);
  const { cards, edges } = app.graph();
  const rows = cards.filter(({ type }) => type === 'row');
  const places = fc.nat(rows.length - 1);
  const calls = fc.uniqueArray(fc.tuple(places, places), { minLength: 1, maxLength: 40, selector: String });
  await fc.assert(
    fc.property(calls, fc.constantFrom(laptop, rooms.desktop, rooms.phone), (pairs, room) => {
      const linked = pairs.filter(([from, to]) => from !== to).map((pair) => pair.map((at) => rows[at]!));
      const links = linked.map(([from, to]) => ({ ...edges.at(-1)!, from: from!.key, to: to!.key }));
      const figure = callsFigure(
        { cards, edges: links, causes: [] },
        app.store.world,
        {},
        { highlighted: rows[0]!.key },
      );
      const drawing = drawAll(figure, room);
      expect([defectsOf(drawing), cardsUnderLines(drawing)]).toEqual([[], []]);
      expect(linked.map(([from, to]) => `${from!.name} ${to!.name}`)).toEqual(expect.arrayContaining(callsIn(drawing)));
    }),
    { seed: 1, numRuns: 40 },
  );
});
