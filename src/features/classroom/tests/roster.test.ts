import { once } from 'node:events';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { pollIdOf } from '../logic/polls.ts';
import { ClassStore } from '../server/state.ts';
import { eventually, type Person, ServedClass } from './served-class.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const store = new ClassStore();
const flags = ['--class', '--nodes', '2', '--speed', '10'];
let served: ServedClass;
let teacher: Person, ana: Person;

beforeAll(async () => {
  served = await ServedClass.start(flags, store);
  teacher = await served.teacher.connect();
  ana = await served.join('Ána');
});
afterAll(() => served.server.close());

const tryJoin = async (name: unknown, code = store.state.code, person = served.guest()) =>
  (await person.request('POST', 'class/join', { code, name })).body;

test('joining checks the code and the name', async () => {
  expect(await tryJoin('Ben', 'AAAAAA')).toMatchObject({ reason: 'wrong-code' });
  expect(await tryJoin(' ÁNA\u200b')).toMatchObject({ reason: 'name-taken' });
  for (const name of ['', '\u3164', 'x'.repeat(61)]) expect((await tryJoin(name)).reason).toBe('invalid-name');
  expect(await tryJoin(7)).toEqual({ error: 'body.name: must be text' });
  const typed = store.state.code.toLowerCase().replace(/^.../, '$& ');
  expect((await tryJoin('김민준', typed)).student).toEqual({ id: 'student-1', name: '김민준' });
  expect((await tryJoin('Ana')).student.id).toBe('student-ana-2');
  expect((await tryJoin('Someone else', undefined, ana)).student).toEqual({ id: 'student-ana', name: 'Ána' });
});

test('the teacher sees who is connected, what they did and how far they are', async () => {
  const progress = { lesson: 'pods', title: 'Pods', step: 2, steps: 5, done: false };
  await ana.type('kubectl get pods');
  await ana.request('PUT', 'class/progress', progress);
  await eventually(() =>
    expect(teacher.all('class').at(-1)!.view).toMatchObject({
      students: [{ name: 'Ána', connected: true, actions: 1, progress }, { connected: false }, { connected: false }],
      actions: [{ student: 'student-ana', via: 'page', text: 'kubectl get pods' }],
    }),
  );
  expect(teacher.text).not.toContain(store.state.students[0]!.key);
  expect(ana.text).not.toContain(store.state.code);
});

test('the class view hides secret values, and marks what was refused', async () => {
  const before = store.state.actions.length;
  await ana.type('kubectl create secret generic db --from-literal=p=hunter2');
  for (const line of ['cat > file <<EOF', 'hunter2', 'EOF', 'kubectl delete node node-1']) await ana.type(line);
  await ana.run({ type: 'fault', fault: 'power-off', target: 'node-1' });
  await ana.request('DELETE', '/api/v1/namespaces/default');
  const shown = () => teacher.all('class').flatMap(({ view }) => (view.role === 'teacher' ? [view.actions] : []));
  await eventually(() =>
    expect(
      shown()
        .at(-1)!
        .slice(before)
        .map(({ text, refused }) => (refused ? `refused: ${text}` : text)),
    ).toEqual([
      'kubectl create secret generic db --from-literal=p=•••',
      'cat > file <<EOF',
      '•••',
      '•••',
      'refused: kubectl delete node node-1',
      'refused: fault power-off node-1',
      'refused: delete namespaces/default',
    ]),
  );
  expect(JSON.stringify(shown())).not.toContain('hunter2');
  // The stage and the timeline show commands too.
  const onStage = () => JSON.stringify(teacher.all('frame').map(({ marks, bookmarks }) => [marks, bookmarks]));
  await eventually(() => expect(onStage()).toContain('delete node node-1'));
  expect(onStage()).toContain('create secret generic db');
  expect(onStage()).not.toContain('hunter2');
});

test.each([
  ['deletes', () => ana.type('kubectl delete rolebinding student')],
  ['empties', () => ana.type('kubectl patch rolebinding student -p \'{"subjects": []}\' --type=merge')],
  [
    'uses the API to delete',
    () => ana.request('DELETE', '/apis/rbac.authorization.k8s.io/v1/namespaces/student-ana/rolebindings/student'),
  ],
])('a student who %s their RoleBinding gets it back', async (_, lockOut) => {
  const path = '/apis/rbac.authorization.k8s.io/v1/namespaces/student-ana/rolebindings/student';
  const version = async () => (await ana.request('GET', path)).body.metadata?.resourceVersion;
  const before = await version();
  await lockOut();
  await eventually(async () => expect(Number(await version())).toBeGreaterThan(Number(before)));
});

test('poll results are hidden until revealed, and a student has one vote', async () => {
  await teacher.request('PUT', 'polls/q', { choices: 2 });
  for (const voter of ['a', 'b']) await ana.request('PUT', `polls/q/answers/${voter}`, { choice: 1 });
  expect((await served.guest().request('PUT', 'polls/q/answers/c', { choice: 0 })).status).toBe(403);
  expect((await ana.request('GET', 'polls/q')).body).toEqual({ answers: 1, choice: 1 });
  expect((await served.guest().request('GET', 'polls/q')).status).toBe(403);
  expect((await teacher.request('GET', 'polls/q')).body.counts).toEqual([0, 1]);
  await teacher.request('PUT', 'polls/q', { choices: 2, revealed: true });
  expect((await ana.request('PUT', 'polls/q/answers/a', { choice: 0 })).status).toBe(403);
  expect((await ana.request('GET', 'polls/q')).body.counts).toEqual([0, 1]);
});

const slides = [
  { atUs: 0, name: 'Question', notes: 'the-notes', choices: ['a', 'b'], right: 1, why: 'first-answer' },
  {
    atUs: 0,
    name: 'Prediction',
    choices: ['a', 'b'],
    right: 1,
    why: 'second-answer',
    whyNot: ['second-answer-wrong', ''],
    predict: 'p',
  },
  { atUs: 0, name: 'last-slide', reveal: 'p' },
];

test('students get no notes, later slides or unrevealed answers', async () => {
  const show = async (change: object, at: number, open: boolean) => {
    await teacher.request('PUT', 'deck', change);
    await eventually(() => expect(ana.all('deck').at(-1)!.view).toMatchObject({ at, open, count: 3 }));
  };
  await show({ slides, at: 0 }, 0, false);
  expect(ana.text).not.toMatch(/first-answer|"right"|Prediction/);
  await show({ open: true }, 0, true);
  expect(ana.text).toContain('first-answer');
  await show({ at: 1, open: true }, 1, true);
  expect(ana.text + (await served.guest().request('GET', 'deck')).text).not.toMatch(/second-answer|last-slide/);
  await show({ at: 2 }, 2, false);
  expect(ana.text).toContain('"second-answer"');
  expect(ana.text).toContain('second-answer-wrong');
  expect(ana.text).not.toContain('the-notes');
  expect((await teacher.request('PUT', 'deck', { at: 3 })).body.error).toBe('at: must be a number from -1 to 2');
});

test('students learn that a vote has closed or started again, and see its counts only while it is closed', async () => {
  const poll = `polls/${pollIdOf({ at: 1, name: 'Prediction', choices: ['a', 'b'] })}`;
  const vote = async (choice: number) => (await ana.request('PUT', `${poll}/answers/me`, { choice })).status;
  const change = async (phase: object) => {
    await teacher.request('PUT', poll, { choices: 2, ...phase });
    await eventually(() => expect(ana.all('deck').at(-1)!.view.poll).toEqual(phase));
    expect(JSON.stringify(ana.all('deck').at(-1))).not.toMatch(/second-answer|"right"/);
    return (await ana.request('GET', poll)).body;
  };
  await teacher.request('PUT', poll, { choices: 2 });
  await teacher.request('PUT', 'deck', { slides, at: 1 });
  await vote(0);
  expect(await change({ closed: true })).toEqual({ answers: 1, closed: true, counts: [1, 0], choice: 0 });
  expect(await vote(1)).toBe(403);
  expect(await change({ round: 2 })).toEqual({ answers: 0, round: 2, firstChoice: 0 });
  expect(await vote(1)).toBe(200);
});

test('without --class, the server keeps the slides and has no class', async () => {
  const plain = await ServedClass.start(['--nodes', '1']);
  try {
    await plain.teacher.request('PUT', 'deck', { slides });
    await plain.teacher.request('POST', 'start', { nodes: 2 });
    const page = await plain.guest().connect();
    await eventually(() => expect(page.all('deck')[0]?.view.slides).toEqual(slides));
    expect((await page.request('GET', 'class')).status).toBe(404);
  } finally {
    await plain.server.close();
  }
});

test('students are set up again after an undo and in a new cluster', async () => {
  const hasQuota = () => eventually(async () => expect(await ana.type('kubectl get quota')).toContain('pods: 0/10'));
  await teacher.request('POST', 'start', { nodes: 2 });
  await eventually(() => expect(ana.all('reset')).toHaveLength(2));
  teacher.send({ type: 'branch', atUs: teacher.all('reset')[1]!.atUs - 1 });
  await eventually(() => expect(ana.all('reset')).toHaveLength(3));
  await hasQuota();
  await teacher.request('POST', 'start', { nodes: 1 });
  await hasQuota();
});

test('a class continues from its saved state', async () => {
  const next = await ServedClass.start(flags, new ClassStore(JSON.parse(JSON.stringify(store.state))));
  try {
    expect([next.token, next.code]).toEqual([served.token, served.code]);
    expect((await next.teacher.request('GET', 'polls/q')).body.counts).toEqual([0, 1]);
    const pods = `/kubeglass/v1/key/${store.state.students[0]!.key}/api/v1/namespaces/student-ana/pods`;
    await eventually(async () => expect((await next.guest().request('GET', pods)).status).toBe(200));
  } finally {
    await next.server.close();
  }
});

test('a removed student loses their page, key and namespace', async () => {
  const closed = once(ana.socket!, 'close');
  await teacher.request('DELETE', 'class/students/student-ana');
  await closed;
  expect(ana.all('class').at(-1)!.view).toEqual({ role: 'guest' });
  expect((await ana.request('GET', '/api/v1/nodes')).status).toBe(403);
  await eventually(async () =>
    expect((await teacher.request('GET', '/api/v1/namespaces/student-ana')).status).toBe(404),
  );
  await teacher.request('POST', 'class/code');
  expect((await tryJoin('Ána', served.code)).reason).toBe('wrong-code');
  expect((await tryJoin('Ána')).student.id).toBe('student-ana-3');
});
