import { WebSocket } from 'ws';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { applyRole } from '../../src/features/classroom/page/membership.ts';
import { publishSlides } from '../../src/features/classroom/page/publish.ts';
import { leaveActivity } from '../../src/app/state/activities/activity-switch.ts';
import { Player } from '../../src/features/lesson/page/player/player.ts';
import { type Connect, memorySessions } from '../../src/app/state/session/index.ts';
import { Store } from '../../src/app/state/index.ts';
import { markLent, textOf } from '../../src/features/classroom/page/served-deck.ts';
import { keepServedWork } from '../../src/features/classroom/page/served-work.ts';
import { createServerFeed, withServerFeed } from '../../src/app/state/activities/server-feed.ts';
import { requestsTo, type ServerRequest } from '../../src/features/classroom/page/server-request.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';
import { plugins } from '../harness/server-plugins.ts';
import { freshSession, type HostMessage, type SessionFile } from '../../src/protocol/index.ts';
import { builtInLesson } from '../harness/lessons.ts';
import { openTab, type Tab } from '../harness/tab.ts';
import { replayed } from '../harness/wait.ts';

const TOKEN = 'chalkboard';
const teacher = { authorization: `Bearer ${TOKEN}` };
const options = parseServeOptions(['--headless', '--port', '0', '--nodes', '1', '--token', TOKEN, '--seed', 'class']);
const lesson = builtInLesson('pod-dies');
const slide = { atUs: 1_000_000, name: 'My talk', notes: 'Speak slowly' };
const otherSlide = { atUs: 0, name: 'Another talk' };
const BROWSER_COPY = 'kubeglass.served-slides';

let server: RunningServer;
beforeAll(async () => {
  server = await startServer(options, { plugins, onCrash: (error) => expect.fail(String(error)) });
});
afterAll(async () => {
  vi.unstubAllGlobals();
  await server.close();
});

beforeEach(async () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
    removeItem: stored.delete.bind(stored),
  });
  await control('PUT', 'deck', { slides: [] });
  await post('/kubeglass/v1/start', { nodes: 1, seed: 'class' });
  await post('/kubeglass/v1/clock', { paused: false });
  await post('/api/v1/namespaces', { metadata: { name: 'class-work' } });
});

const post = (path: string, body: object): Promise<Response> =>
  fetch(server.url + path, {
    method: 'POST',
    headers: { ...teacher, 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
const control: ServerRequest = (...request) => requestsTo(`${server.url}/kubeglass/v1`, teacher)(...request);
const serverDeck = () => expect.poll(async () => (await control('GET', 'deck')).body, { timeout: 10_000 });
const classClock = async (): Promise<unknown> => (await fetch(`${server.url}/kubeglass/v1/state`)).json();
const hasClassWork = async (): Promise<boolean> => (await fetch(`${server.url}/api/v1/namespaces/class-work`)).ok;

/** Cuts the connection of the page that connected last. */
let disconnect: () => void;

/** A page that the server provides. It can also run a cluster of its own. */
async function visit(headers: Record<string, string>, { url } = server): Promise<Tab> {
  const attach: Connect = (listener) => {
    const socket = new WebSocket(`${url.replace('http', 'ws')}/kubeglass/v1/viewer`, { headers });
    socket.on('message', (data: Buffer) => listener.message(JSON.parse(data.toString()) as HostMessage));
    disconnect = () => listener.failed('the connection was lost');
    return { post: (message) => socket.send(JSON.stringify(message)), close: () => socket.terminate() };
  };
  const feed = createServerFeed();
  const tab = await openTab({ attach: withServerFeed(attach, feed), feed, saved: memorySessions() }, (all) => {
    const store = new Store(all);
    keepServedWork(store, feed, requestsTo(`${url}/kubeglass/v1`, headers));
    publishSlides(store, feed, requestsTo(`${url}/kubeglass/v1`, headers));
    applyRole(store, feed);
    return store;
  });
  onTestFinished(() => tab.close());
  await tab.until(() => feed.getState().deck !== undefined);
  return tab;
}

const shows = ({ store, until }: Tab, seed: string): Promise<void> =>
  until(() => store.playback.getState().seed === seed);
const noticeOf = ({ store }: Tab, key: string) => store.notices.getState().notices.find((notice) => notice.key === key);

async function backedUpSlides(tab: Tab): Promise<unknown> {
  await tab.until(() => noticeOf(tab, 'slides-kept') !== undefined);
  const { saved } = tab.store.session;
  return ((await saved.peek((await saved.list())[0]!.id)) as SessionFile).bookmarks;
}

test('a command that loses its connection comes back, and the next one waits for the new connection', async () => {
  const tab = await visit(teacher);
  await post('/kubeglass/v1/clock', { paused: true });
  tab.store.type('sleep 1000\n');
  await tab.until(() => tab.store.queue.commands.length === 0);
  disconnect();
  await tab.until(() => noticeOf(tab, 'not-run.unanswered') !== undefined);
  expect(noticeOf(tab, 'not-run.unanswered')!.code).toBe('sleep 1000');
  const result = tab.store.act({ type: 'kubectl', line: 'get ns class-work -o name' });
  await post('/kubeglass/v1/clock', { paused: false });
  expect((await result).stdout).toBe('namespace/class-work\n');
});

test("Cancel ends a server's replay, and gives back the command that waited for it", async () => {
  const tab = await visit(teacher);
  const { store } = tab;
  store.clock({ type: 'advance', toUs: 1_800_000_000 });
  await tab.until(() => store.playback.getState().nowUs >= 1_800_000_000);
  const { branch } = store.playback.getState();
  const stop = store.playback.subscribe(({ progress }) => void (progress && (stop(), store.session.cancel())));
  store.seek(1_799_000_000);
  store.type('kubectl create ns late\n');
  await tab.until(() => noticeOf(tab, 'not-run.canceled') !== undefined);
  expect(store.playback.getState()).toMatchObject({ branch, playheadUs: 1_799_000_000 });
  expect(JSON.stringify(await store.session.whole())).not.toContain('ns late');
});

test('a viewer who may only read gets back a command in the past, instead of waiting for its replay', async () => {
  const tab = await visit({});
  tab.store.seek(0);
  tab.store.type('kubectl get pods\n');
  await tab.until(() => noticeOf(tab, 'not-run.failed') !== undefined);
  expect(tab.store.queue.commands).toEqual([]);
});

test('slides are in the downloaded session, and reach another browser through the server', async () => {
  const { store } = await visit(teacher);
  store.deck.add(slide);
  expect((await store.session.signed()).bookmarks).toEqual([slide]);
  await serverDeck().toMatchObject({ slides: [slide] });
  localStorage.setItem(BROWSER_COPY, '[]');
  expect((await visit(teacher)).store.deck.slides).toEqual([slide]);
});

test("the browser's slides go to a server that has none", async () => {
  localStorage.setItem(BROWSER_COPY, JSON.stringify([slide]));
  await visit(teacher);
  await serverDeck().toMatchObject({ slides: [slide] });
});

test("the browser's slides are backed up if the server has others", async () => {
  localStorage.setItem(BROWSER_COPY, JSON.stringify([slide]));
  await control('PUT', 'deck', { slides: [otherSlide] });
  const tab = await visit(teacher);
  expect([await backedUpSlides(tab), tab.store.deck.slides]).toEqual([[slide], [otherSlide]]);
});

test("a deck that was lent to the class gives way to the teacher's own", async () => {
  localStorage.setItem(BROWSER_COPY, JSON.stringify([slide]));
  markLent(textOf([otherSlide]));
  await control('PUT', 'deck', { slides: [otherSlide] });
  expect((await visit(teacher)).store.deck.slides).toEqual([slide]);
  await serverDeck().toMatchObject({ slides: [slide] });
});

test("slides that another tab stored are backed up before they're overwritten", async () => {
  const [one, other] = [await visit(teacher), await visit(teacher)];
  one.store.deck.add(slide);
  other.store.deck.add(otherSlide);
  expect(await backedUpSlides(other)).toEqual([slide]);
});

test("a viewer's own slides stay in their browser, and the presenter's position goes to the server", async () => {
  const { store } = await visit(teacher);
  store.deck.add(otherSlide);
  await store.deck.show(0);
  await serverDeck().toMatchObject({ slides: [otherSlide], at: 0 });
  const viewer = await visit({});
  viewer.store.deck.add(slide);
  store.deck.leave();
  await serverDeck().toMatchObject({ slides: [otherSlide], at: -1 });
  expect(viewer.store.deck.slides).toContainEqual(slide);
});

test('a session file brings its slides, and the replaced cluster and slides can be brought back', async () => {
  const tab = await visit(teacher);
  tab.store.deck.add(slide);
  const deck: SessionFile = { ...options.session, seed: 'home', bookmarks: [{ atUs: 0, name: 'Made at home' }] };
  tab.store.start(deck);
  await shows(tab, 'home');
  expect([tab.store.session.isServed, tab.store.deck.slides, await hasClassWork()]).toEqual([
    true,
    deck.bookmarks,
    false,
  ]);
  expect((await visit(teacher)).store.deck.slides).toEqual(deck.bookmarks);

  noticeOf(tab, 'shared-kept')!.action!.run();
  await shows(tab, 'class');
  expect([tab.store.deck.slides, await hasClassWork()]).toEqual([[slide], true]);
});

test.each([
  ['the teacher', teacher],
  ['a viewer', {}],
])('a lesson that %s starts runs privately, and leaving it returns to the class', async (_, headers) => {
  const tab = await visit(headers);
  const { store } = tab;
  store.deck.add(slide);
  const player = new Player(store, lesson);
  const stopLesson = player.begin();
  await shows(tab, lesson.session.seed);
  expect([store.session.isServed, store.deck.slides, await hasClassWork()]).toEqual([false, [], true]);
  expect(noticeOf(tab, 'opened-privately')).toBeDefined();

  expect(await classClock()).toMatchObject({ paused: false, speed: 1 });
  await tab.until(() => player.state.getState().at >= 0);
  // Ending a lesson restarts its paused clock. That must not reach the class.
  await post('/kubeglass/v1/clock', { paused: true });
  store.clock({ type: 'pause' });
  await tab.until(() => store.playback.getState().clock.paused);
  await leaveActivity(store);
  stopLesson();
  await shows(tab, 'class');
  await store.session.ask({ about: 'arrival' });
  expect(await classClock()).toMatchObject({ paused: true, speed: 1 });
  expect([store.session.isServed, store.deck.slides]).toEqual([true, [slide]]);
});

test('any cluster that a viewer starts runs privately', async () => {
  const tab = await visit({});
  tab.store.start(freshSession('mine', options.session.topology));
  await shows(tab, 'mine');
  expect([tab.store.session.isServed, await hasClassWork()]).toEqual([false, true]);
});

test('slides that are inserted with a cluster of their own stay in the deck of the server', async () => {
  const tab = await visit(teacher);
  const { store } = tab;
  store.deck.add(slide);
  const cluster = store.deck.cluster([]);
  const bookmarks = [{ ...slide, cluster }, otherSlide];
  store.start({ ...options.session, seed: 'inserted', bookmarks }, 'lesson');
  await shows(tab, 'inserted');
  await serverDeck().toMatchObject({ count: 2 });
  await store.open('');
  await shows(tab, 'class');
  expect(store.deck.slides.map(({ name }) => name)).toEqual([slide.name, otherSlide.name]);
});

test("in a class, a student's controls are off, and the teacher's command in the past starts no branch", async () => {
  const flags = ['--headless', '--port', '0', '--nodes', '1', '--token', TOKEN, '--class'];
  const room = await startServer(parseServeOptions(flags), { plugins, onCrash: (error) => expect.fail(String(error)) });
  onTestFinished(() => room.close());
  const { code } = (await requestsTo(`${room.url}/kubeglass/v1`, teacher)('GET', 'class')).body;
  const joined = await fetch(`${room.url}/kubeglass/v1/class/join`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ code, name: 'Ada' }),
  });
  const ada = await visit({ cookie: joined.headers.get('set-cookie')!.split(';')[0]! }, room);
  ada.store.clock({ type: 'pause' });
  await replayed(ada.store.branches.undo());
  await ada.store.actAndNotify({ type: 'fault', fault: 'power-off', target: 'node-0' }, 'fault');
  const told = ada.store.notices.getState().notices.map(({ key }) => key);
  expect(told).toEqual(['teacher.clock', 'teacher.history', 'teacher.faults']);
  ada.store.start(freshSession('mine', options.session.topology));
  await shows(ada, 'mine');
  expect(ada.store.playback.getState().isLocked).toBe(false);

  const { store } = await visit(teacher, room);
  const { branch } = store.playback.getState();
  store.seek(0);
  await store.act({ type: 'kubectl', line: 'get nodes' });
  expect(store.playback.getState()).toMatchObject({ branch, playheadUs: null, isLocked: false });
});

test("the lecture doesn't become the shared cluster's deck, where it would be a second copy", async () => {
  const tab = await visit(teacher);
  const { store } = tab;
  const bookmarks = [{ ...slide, cluster: { ...store.deck.cluster([]), seed: 'lecture-1' } }, otherSlide];
  store.start({ ...options.session, seed: 'lecture-1', bookmarks }, 'lesson');
  await shows(tab, 'lecture-1');
  await store.open('');
  await shows(tab, 'class');
  expect(store.deck.slides).toEqual([]);
});
