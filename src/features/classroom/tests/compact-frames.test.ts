import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { createServerFeed, withServerFeed } from '../../../app/state/activities/server-feed.ts';
import { createAppStore } from '../../../app/state/index.ts';
import { type Connect, memorySessions, socketPort } from '../../../app/state/session/index.ts';
import { CompactFrames } from '../../../hosts/node/viewers/compact-frames.ts';
import { followShops, showShops } from '../page/shops/show.ts';
import { eventually, type Person, ServedClass } from './served-class.ts';
import { step } from './shop-class.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

let served: ServedClass;
/** Ana's page is an old client. */
let teacher: Person, ana: Person;

beforeAll(async () => {
  served = await ServedClass.start(['--class']);
  teacher = await served.teacher.connect();
  ana = await served.join('Ana');
  await step(teacher, 'start', { round: 'load' });
  await advance(1);
});
afterAll(() => served.server.close());

const advance = (ms: number) => teacher.request('POST', 'clock', { paused: true, advanceMs: ms });

const framesOfBranch = (page: Person) =>
  page.all('frame').filter(({ branch }) => branch === page.all('reset').at(-1)!.branch);

/** The page's records by table and key. */
function stateOf(page: Person): Record<string, unknown> {
  const state: Record<string, unknown> = {};
  for (const { table, key, after } of framesOfBranch(page).flatMap(({ changes }) => changes))
    if (after === null) delete state[`${table}/${key}`];
    else state[`${table}/${key}`] = after;
  return state;
}

async function caughtUp(...pages: Person[]): Promise<void> {
  const { virtualTimeMs } = (await teacher.request('GET', 'state')).body;
  for (const page of pages)
    await eventually(() => {
      const { nowUs, isPartial } = framesOfBranch(page).at(-1)!;
      expect([Math.round(nowUs / 1000), isPartial]).toEqual([Math.round(virtualTimeMs), undefined]);
    });
}

test('the page gets no frame during the activity, until it shows the stage', async () => {
  vi.stubGlobal(
    'WebSocket',
    class extends WebSocket {
      constructor(url: string) {
        super(url, { headers: ana.headers });
      }
    },
  );
  const url = `${served.server.url.replace('http', 'ws')}/kubeglass/v1/viewer?compact`;
  const feed = createServerFeed(true);
  const attach: Connect = withServerFeed((listener) => socketPort(url, listener), feed);
  const store = createAppStore({ connect: attach, attach, feed, saved: memorySessions(), nextFrame: setTimeout });
  onTestFinished(() => (store.session.close(), void vi.unstubAllGlobals()));
  await store.open('');
  followShops(store, feed);
  await step(teacher, 'start', { round: 'load' });
  expect((await store.session.command({ type: 'kubectl', line: 'get deployments' })).stdout).toContain('shop');
  expect(store.playback.getState().ready).toBe(false);
  await advance(1);
  showShops(false);
  await caughtUp(ana);
  const shop = 'deployments/student-ana/shop';
  await eventually(() => expect(store.world.object(shop)).toBeDefined());
  expect(store.world.object(shop)).toEqual(stateOf(ana)[`objects/${shop}`]);
});

test('pages that stay, pause or come late reach the state that the whole history leads to', async () => {
  const [stays, pauses] = [await ana.newPage().watch(), await ana.newPage().watch()];
  await caughtUp(stays, pauses);
  pauses.send({ type: 'frames', on: false });
  await pauses.ask({ about: 'kinds' });
  await teacher.request('DELETE', '/apis/apps/v1/namespaces/student-ana/deployments/cart');
  for (let round = 0; round < 4; round++) await advance(150_000);
  pauses.send({ type: 'frames', on: true });
  const late = await ana.newPage().watch();
  await caughtUp(ana, stays, pauses, late);
  for (const page of [stays, pauses, late]) expect(stateOf(page)).toEqual(stateOf(ana));
  expect(late.all('frame')[0]!.sinceUs).toBeGreaterThan(0);
  expect(pauses.all('reset')).toHaveLength(1);
});

test("an old client and the teacher get the whole history as text, and needn't ask", async () => {
  for (const page of [await ana.newPage().connect(), await teacher.newPage().connect('?compact')]) {
    await caughtUp(page);
    const times = page.all('frame').flatMap(({ changes }) => changes.map(({ atUs }) => atUs));
    expect(times).toEqual(framesOfBranch(ana).flatMap(({ changes }) => changes.map(({ atUs }) => atUs)));
    expect(page.compressed).toBe(0);
  }
});

test("a terminal's output comes between steps, and only once", async () => {
  const page = await ana.newPage().watch();
  await caughtUp(page);
  const linesOf = (frames = page.all('frame')) =>
    frames.flatMap(({ output }) => output.filter(({ text }) => text === 'between\n'));
  const turn = vi.spyOn(CompactFrames.prototype, 'turn').mockReturnValue();
  onTestFinished(() => turn.mockRestore());
  await teacher.request('POST', 'clock', { paused: false });
  await page.type('echo between');
  await eventually(() =>
    expect(linesOf(page.all('frame').filter(({ changes }) => changes.length === 0))).toHaveLength(1),
  );
  turn.mockRestore();
  await advance(1_000);
  await caughtUp(page);
  expect(linesOf()).toHaveLength(1);
});

test("a page starts over when the teacher branches before its history's start", async () => {
  const late = await ana.newPage().watch();
  await caughtUp(late);
  teacher.send({ type: 'branch', atUs: late.all('frame')[0]!.sinceUs! - 1_000_000 });
  await eventually(() => expect(late.all('reset').map(({ keepsPast }) => keepsPast)).toEqual([false, false]));
  await caughtUp(late, ana);
  expect(ana.all('reset').at(-1)!.keepsPast).toBe(true);
  expect(stateOf(late)['objects/nodes/node-1']).toBeDefined();
});
