import { beforeAll, expect, test, vi } from 'vitest';
import { chooseStatus } from '../../../app/guide/status/choose.ts';
import { forClass } from '../../../app/guide/status/class-facts.ts';
import { readFacts } from '../../../app/guide/status/facts.ts';
import { changeLanguage } from '../../../app/i18n/index.ts';
import { eventsAbout } from '../../../app/panels/shown-event.ts';
import { activityAt } from '../../../app/stage/decisions/activity.ts';
import { chooseNamespace, watchNamespaceFilter } from '../../../app/state/world/choose-namespace.ts';
import { createAppStore, mayChange } from '../../../app/state/index.ts';
import { createServerFeed } from '../../../app/state/activities/server-feed.ts';
import { memorySessions, type Connect } from '../../../app/state/session/index.ts';
import { WorkerHost } from '../../../hosts/worker/worker-host.ts';
import { shop, type ActionRecord, type HostMessage } from '../../../protocol/index.ts';
import { applyRole, showOwnNamespace } from '../page/membership.ts';
import { classroomState } from '../page/state.ts';

const ADA = 'student-ada';
const greeting: HostMessage[] = [];

beforeAll(async () => {
  await changeLanguage('en');
  const host = new WorkerHost({
    post: (one) => void greeting.push(one),
    nowMs: () => 0,
    later: (run) => setTimeout(run),
  });
  host.receive({ type: 'start', session: shop });
  await vi.waitFor(() => expect(greeting.at(-1)?.type).toBe('frame'), { timeout: 30_000 });
});

/** Ada's page, in a cluster that has someone else's shop, and doesn't have her namespace yet. */
async function join() {
  let host: Parameters<Connect>[0];
  const attach: Connect = (listener) => ((host = listener), { post: () => {}, close: () => {} });
  const feed = createServerFeed();
  const store = createAppStore({ connect: attach, attach, feed, saved: memorySessions(), nextFrame: () => {} });
  const greet = (seed: string): void =>
    greeting.forEach((one) => host.message(one.type === 'reset' ? { ...one, seed } : one));
  watchNamespaceFilter(store);
  applyRole(store, feed);
  showOwnNamespace(store, feed);
  await store.open('');
  feed.setState({ class: { role: 'student', student: { id: ADA, name: 'Ada' } } });
  greet('first');
  return { store, feed, greet, host: host!, filter: store.world.filter };
}

test('the filter survives a new cluster, and stays wide after reconnecting', async () => {
  const { store, greet, filter } = await join();
  greet('second');
  expect(filter.namespace).toBe(ADA);
  chooseNamespace(store, '');
  greet('second');
  expect(filter.namespace).toBe('');
});

test('a slide and a private cluster have no filter', async () => {
  const { store, greet, filter } = await join();
  classroomState.setState({ followsSlide: true });
  expect(filter.namespace).toBe('');
  classroomState.setState({ followsSlide: false });
  expect(filter.namespace).toBe(ADA);
  store.start(shop);
  greet('private');
  expect([filter.namespace, mayChange('nodes/node-1')]).toEqual(['', true]);
  await store.open('');
  greet('first');
  expect(filter.namespace).toBe(ADA);
});

test("the guide, events and decisions leave out other people's work", async () => {
  const { store, filter } = await join();
  const { world, marks } = store;
  const { nowUs } = store.playback.getState();
  const common = { id: 1e9, cause: 0, actor: 'users/you', about: 'pods/default/web', atUs: nowUs, params: {} };
  marks.take([{ ...common, kind: 'why', method: 'kube-scheduler.bound' }]);
  expect(chooseStatus({ ...readFacts(store), cluster: 'other' }, 'en').title).toBe('Your namespace has no pods.');
  const seen = () => [
    eventsAbout(world, world.byResource.keys('events'), undefined).some(({ about }) => about.includes('/default/')),
    activityAt(marks, nowUs, '', false, { shows: filter.shows }).scheduler !== undefined,
  ];
  expect(seen()).toEqual([false, false]);
  chooseNamespace(store, '');
  expect(seen()).toEqual([true, true]);
});

test("the guide has a student's own commands, and never a classmate's", async () => {
  const { store } = await join();
  const actions = [ADA, 'student-bob'].map((student, id): ActionRecord => {
    const [subjects, line] = [[`pods/${student}/web`], `kubectl run web --image=nginx:${id}`];
    return { id, line, subjects, atUs: 0, kind: 'create', count: 1, params: {}, steps: [], isShared: false };
  });
  const linesFor = (own: string) =>
    forClass({ ...readFacts(store), actions }, own, false).actions.map(({ line }) => line);
  expect([linesFor(ADA), linesFor('default')]).toEqual([['kubectl run web --image=nginx:0'], []]);
});

test('a student is offered changes only in their namespace, and a guest nowhere', async () => {
  const { feed } = await join();
  const keys = [`pods/${ADA}/web`, 'pods/default/web', 'nodes/node-1', 'node-1/kubelet'];
  expect(keys.filter(mayChange)).toEqual([keys[0]]);
  feed.setState({ class: { role: 'guest' } });
  expect(keys.filter(mayChange)).toEqual([]);
});

test('a page that is catching up says that it is loading', async () => {
  const { store, host } = await join();
  const frame = { ...greeting.findLast((one) => one.type === 'frame')!, changes: [] };
  host.message({ ...frame, isPartial: true });
  expect(readFacts(store).cluster).toBe('loading');
  host.message(frame);
  expect(readFacts(store).cluster).not.toBe('loading');
});
