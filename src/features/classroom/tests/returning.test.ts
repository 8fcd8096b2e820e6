import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { createServerFeed, withServerFeed } from '../../../app/state/activities/server-feed.ts';
import { createAppStore } from '../../../app/state/index.ts';
import { type Connect, memorySessions, socketPort } from '../../../app/state/session/index.ts';
import { applyRole } from '../page/membership.ts';
import { eventually, type Person, ServedClass } from './served-class.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

let served: ServedClass;
let teacher: Person, ana: Person;

beforeAll(async () => {
  served = await ServedClass.start(['--class', '--speed', '10']);
  teacher = await served.teacher.connect();
  ana = await served.join('Ana');
});
afterAll(() => served.server.close());

const askAs = (device: Person, ticket: string, code = served.code) =>
  device.request('POST', 'class/join', { code, name: 'ana', ticket: ticket.repeat(16) });
const waiting = async () => (await teacher.request('GET', 'class')).body.returns;

test('a student continues on another device once the teacher approves that device', async () => {
  await ana.type('kubectl create configmap mine');
  const [laptop, impostor] = [served.guest(), served.guest()];
  expect((await askAs(impostor, 'i', 'WRONG')).body.reason).toBe('wrong-code');
  const [own, other] = [(await askAs(laptop, 'l')).body, (await askAs(impostor, 'i')).body];
  expect((await askAs(laptop, 'l')).body).toMatchObject({ reason: 'waiting', number: own.number });
  expect(await waiting()).toEqual([own, other].map(({ number }) => ({ student: 'student-ana', number })));
  await eventually(() => expect(teacher.all('class').at(-1)!.view).toMatchObject({ returns: { length: 2 } }));
  for (const person of [laptop, ana])
    expect((await person.request('PUT', `class/returns/${own.number}`)).status).toBe(403);
  expect(laptop.headers).toEqual({});

  await teacher.request('PUT', `class/returns/${own.number}`);
  expect((await askAs(impostor, 'i')).body.reason).toBe('declined');
  expect((await askAs(laptop, 'l')).body).toMatchObject({ role: 'student', student: { id: 'student-ana' } });
  expect(await waiting()).toEqual([]);
  for (const device of [await laptop.connect(), ana]) expect(await device.type('kubectl get cm')).toContain('mine');
  // An approval is for one device.
  const again = (await askAs(impostor, 'l')).body;
  expect(again.reason).toBe('waiting');
  await teacher.request('DELETE', `class/returns/${again.number}`);
  expect((await askAs(impostor, 'l')).body.reason).toBe('declined');
});

test("a flood of requests can't fill the teacher's page", async () => {
  for (const ticket of 'abcdef') await askAs(served.guest(), ticket);
  expect(await waiting()).toHaveLength(3);
});

test("a command that waited for the server doesn't run as whoever joins on that page next", async () => {
  const next = served.guest();
  vi.stubGlobal(
    'WebSocket',
    class extends WebSocket {
      constructor(url: string) {
        super(url, { headers: next.headers });
      }
    },
  );
  const url = `${served.server.url.replace('http', 'ws')}/kubeglass/v1/viewer`;
  const feed = createServerFeed();
  const attach: Connect = withServerFeed((listener) => socketPort(url, listener), feed);
  const store = createAppStore({ connect: attach, attach, feed, saved: memorySessions(), nextFrame: setTimeout });
  onTestFinished(() => (store.session.close(), void vi.unstubAllGlobals()));
  applyRole(store, feed);
  await store.open('');
  store.type('kubectl create configmap waited\n');
  await eventually(() => expect(feed.getState().class).toEqual({ role: 'guest' }));
  await next.request('POST', 'class/join', { code: served.code, name: 'Tom' });
  await store.open('');
  await eventually(() => expect(store.notices.getState().notices).toMatchObject([{ key: 'not-run.elsewhere' }]));
  expect(await teacher.type('kubectl get configmaps -A')).not.toContain('waited');
});

/** Goes back to just before the teacher's command, after `meanwhile`. Resolves to whether the server did. */
async function undoAfter(meanwhile: () => Promise<unknown>): Promise<boolean> {
  await teacher.type('sleep 2');
  const atUs = (await teacher.request('GET', 'state')).body.virtualTimeMs * 1000;
  await teacher.type('sleep 1; kubectl label node node-0 --overwrite step=1');
  await meanwhile();
  const [resets, refusals] = [teacher.all('reset').length, teacher.all('abandoned').length];
  teacher.send({ type: 'branch', atUs: Math.round(atUs) });
  await eventually(() =>
    expect(teacher.all('reset').length + teacher.all('abandoned').length).toBe(resets + refusals + 1),
  );
  return teacher.all('reset').length > resets;
}

test('the teacher can go back only while no student has acted since', async () => {
  const path = '/api/v1/namespaces/student-ana/configmaps';
  expect(await undoAfter(() => ana.type('echo essay > notes.txt'))).toBe(false);
  expect(teacher.all('abandoned').at(-1)).toMatchObject({ isRefused: true });
  expect(await undoAfter(() => ana.request('POST', path, { metadata: { name: 'remote' } }))).toBe(false);
  expect(await undoAfter(() => ana.type('kubectl get pods > pods.txt'))).toBe(false);
  const look = () =>
    Promise.all([ana.request('GET', path), ana.type('clear'), ana.type('kubectl get pods | grep web')]);
  expect(await undoAfter(look)).toBe(true);
  expect(await ana.type('cat notes.txt; kubectl get cm remote -o name')).toBe('essay\nconfigmap/remote\n');
});
