import { setTimeout as delay } from 'node:timers/promises';
import { type Context, Hono } from 'hono';
import { parseJoinRequest, parseProgress } from './requests.ts';
import { type JoinProblem, MAX_STUDENT_NAME } from '../../../protocol/index.ts';
import { keyPath, studentCookie } from '../../../hosts/node/auth/authenticator.ts';
import type { Pki } from '../../../hosts/node/auth/certificates.ts';
import { studentKubeconfig } from '../../../hosts/node/kubeconfig.ts';
import { type Classroom, MAX_STUDENTS } from './classroom.ts';
import { problemText } from '../../../hosts/node/scenario.ts';
import { type Env, senderOf } from './member.ts';

/** Joining waits this long for the namespace, which isn't created while the clock is paused. */
const SETUP_WAIT_MS = 1_500;

const problems: Readonly<Record<JoinProblem, readonly [400 | 403 | 409 | 429, string]>> = {
  'wrong-code': [403, "code: this isn't the code of this class; ask your teacher for it"],
  'invalid-name': [400, `name: must have a letter or digit, and at most ${MAX_STUDENT_NAME} characters`],
  'name-taken': [409, 'name: another student has this name; add an initial, or send a ticket if it was you'],
  waiting: [409, 'show this number to your teacher, and repeat the request'],
  declined: [403, "your teacher didn't let you in"],
  full: [403, `the class already has ${MAX_STUDENTS} students`],
  'too-fast': [429, 'too many attempts from this address; try again in a few seconds'],
};

const bodyOf = (c: Context): Promise<unknown> => c.req.json().catch(() => undefined);

/** The routes below /class. `classRefusal` has already checked who may use each one. */
export function classRoutes(classroom: Classroom, pki: Pki | undefined): Hono<Env> {
  const app = new Hono<Env>();
  app.use(async (c, next) => (await next(), c.header('cache-control', 'no-store')));
  const asStudent = (handle: (c: Context<Env>, id: string) => Response | Promise<Response>) => (c: Context<Env>) => {
    const sender = senderOf(c);
    return sender.role === 'student'
      ? handle(c, sender.id)
      : c.json({ error: 'only students can use this route' }, 403);
  };
  const kubeconfig = asStudent((c, id) => {
    const server = `${pki ? 'https' : 'http'}://${new URL(c.req.url).host}${keyPath(classroom.find(id)!.key)}`;
    return c.body(studentKubeconfig(server, id, pki), 200, {
      'content-type': 'application/yaml',
      'content-disposition': `attachment; filename="${id}.kubeconfig"`,
    });
  });
  const setProgress = asStudent(async (c, id) => {
    const progress = c.req.method === 'PUT' ? parseProgress(await bodyOf(c)) : undefined;
    if (progress?.ok === false) return c.json({ error: problemText(progress.refusal) }, 400);
    classroom.setProgress(id, progress?.value);
    return c.json({});
  });
  app.get('/', (c) => c.json(classroom.viewOf(senderOf(c))));
  app.post('/join', (c) => join(classroom, c));
  app.get('/kubeconfig', kubeconfig);
  app.on(['PUT', 'DELETE'], '/progress', setProgress);
  app.post('/code', (c) => (classroom.changeCode(), c.json(classroom.viewOf(senderOf(c)))));
  app.on(['PUT', 'DELETE'], '/returns/:number', (c) =>
    classroom.returns.decide(Number(c.req.param('number')), c.req.method === 'PUT')
      ? c.json(classroom.viewOf(senderOf(c)))
      : c.json({ error: 'number: no request with this number is waiting' }, 404),
  );
  app.delete('/students/:id', (c) => {
    if (!classroom.find(c.req.param('id'))) return c.json({ error: 'student: there is none with this ID' }, 404);
    classroom.remove(c.req.param('id'));
    return c.json(classroom.viewOf(senderOf(c)));
  });
  return app;
}

/** The teacher, and a student who has already joined, stay who they are. */
async function join(classroom: Classroom, c: Context<Env>): Promise<Response> {
  const sender = senderOf(c);
  if (sender.role !== 'guest') return c.json(classroom.viewOf(sender));
  const request = parseJoinRequest(await bodyOf(c));
  if (!request.ok) return c.json({ error: problemText(request.refusal) }, 400);
  const student = classroom.join(request.value, sender.address);
  if (typeof student === 'string' || 'number' in student) {
    const [reason, number] = typeof student === 'string' ? [student] : (['waiting', student.number] as const);
    const [status, error] = problems[reason];
    if (status === 429) c.header('retry-after', '1');
    return c.json({ error, reason, number }, status);
  }
  c.header('set-cookie', studentCookie(c.env.incoming, student.key));
  await Promise.race([classroom.setUp(student.id), delay(SETUP_WAIT_MS, undefined, { ref: false })]);
  return c.json(classroom.viewOf({ role: 'student', id: student.id }));
}
