import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Question } from '../../../protocol/index.ts';
import { eventually, type Person, ServedClass } from './served-class.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

/** Every value that only Ana and the teacher may see starts with "zq". No Secret is involved. */
const PRIVATE = /zq[a-z]+/g;
const MANIFEST = `
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, annotations: {note: zqannotation}}
data: {color: zqdata}
binaryData: {blob: zqbinary}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
  template:
    metadata: {labels: {app: db}}
    spec:
      volumes: [{name: settings, configMap: {name: settings}}]
      containers:
      - name: main
        image: busybox
        command: [sh, -c]
        args: ['echo zqfile > /data/f; nslookup zqlookup; wget -T1 http://web/zqurl; echo zqlog; sleep 9999']
        env: [{name: MODE, value: zqenv}]
        volumeMounts: [{name: data, mountPath: /data}, {name: settings, mountPath: /etc/settings}]
        readinessProbe: {exec: {command: [sh, -c, 'echo zqprobe; false']}, periodSeconds: 2}
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web, data: blue, command: run}}
spec:
  containers:
  - {name: web, image: nginx, readinessProbe: {httpGet: {port: 80, httpHeaders: [{name: X-Key, value: zqheader}]}}}
  - {name: own, image: acme/shop, env: [{name: CART_URL, value: 'http://zqhost:80'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: broken}
spec:
  containers:
  - {name: missing, image: busybox, command: [zqprogram]}
  - {name: exits, image: busybox, command: [sh, -c, 'echo zqexit | tee /dev/termination-log; exit 1']}
  - {name: hook, image: nginx, lifecycle: {postStart: {exec: {command: [sh, -c, 'echo zqhook; exit 1']}}}}
`;

let served: ServedClass;
let teacher: Person, ana: Person, anaCompact: Person, ben: Person, benCompact: Person;

beforeAll(async () => {
  served = await ServedClass.start(['--class', '--speed', '10']);
  const scenario = { kubernetesVersion: '1.37', nodes: 3, storage: true, dns: true };
  await served.teacher.request('POST', 'start', { scenario });
  teacher = await served.teacher.connect();
  [ana, ben] = [await served.join('Ana'), await served.join('Ben')];
  [anaCompact, benCompact] = [await ana.newPage().watch(), await ben.newPage().watch()];
  await ana.run({ type: 'apply', manifest: MANIFEST });
  for (const line of [
    'kubectl create configmap typed --from-literal=color=zqliteral',
    'kubectl create deployment made --image=busybox -- sleep 9999 zqtyped',
    'kubectl create service clusterip web --tcp=80',
    'kubectl wait --for condition=Ready pod/web --timeout 2m',
    'kubectl exec web -c web -- curl -s http://web/zqexec',
    'kubectl label pod web "bad=zqinvalid value"',
    'curl -m 2 http://$(kubectl get service web -o jsonpath={.spec.clusterIP})/zqcurl',
    'curl -m 2 http://zqterminal.example',
    `kubectl patch deployment made -p '{"spec":{"template":{"spec":{"dnsPolicy":"zqrejected"}}}}'`,
    'zqunknown',
    'sleep 30',
  ])
    await ana.type(line);
  await ana.run({ type: 'kubectl', line: 'set env deployment/made LEVEL=zqlevel' });
  await ana.request('GET', '/api/v1/namespaces/student-ana/pods/web/exec?command=zqremote&container=web');
  await ana.type('sleep 10');
  await teacher.request('POST', 'clock', { paused: true });
});
afterAll(() => served.server.close());

const valuesIn = (text: string) => [...new Set(text.match(PRIVATE))].sort();

/** The page's records by table and key. */
const stateOf = (page: Person) =>
  Object.fromEntries(
    page.all('frame').flatMap(({ changes }) => changes.map(({ table, key, after }) => [`${table}/${key}`, after])),
  );

/** Asks everything that could be about Ana's work. */
async function askAll(page: Person): Promise<string> {
  const marks = teacher.all('frame').flatMap((frame) => frame.marks.filter(({ kind }) => kind === 'command'));
  const topics = [
    'recent/0',
    'pods/student-ana/web',
    'services/student-ana/web',
    ...[1, 2, 3, 4, 5].map((id) => `packet/${id}`),
  ];
  const questions: Question[] = [
    { about: 'done', fromUs: 0, toUs: 1e10, whole: ['pods/student-ana/web'] },
    { about: 'said', object: 'pods/student-ana/broken' },
    { about: 'notes', object: 'pods/student-ana/web' },
    { about: 'trace', fromUs: 0, toUs: 1e10 },
    {
      about: 'live',
      manifest: MANIFEST.split('---')[0]!.replace(/zq/g, '').replace('name:', 'namespace: student-ana, name:'),
    },
    { about: 'session' },
    ...topics.map((topic) => ({ about: 'details', actor: 'users/traffic', topic }) as const),
    ...marks.map(({ id }) => ({ about: 'story', span: id }) as const),
  ];
  return (await Promise.all(questions.map((question) => page.ask(question)))).join();
}

test("a classmate sees a student's pods, but none of their values", async () => {
  const late = await ben.newPage().watch();
  await askAll(ben);
  for (const page of [ben, benCompact, late]) {
    await eventually(() => expect(page.text).toContain('pods/student-ana/made-'));
    expect(valuesIn(page.text)).toEqual([]);
    expect(stateOf(page)['objects/pods/student-ana/web']).toMatchObject({
      pod: { status: 'Running' },
      object: {
        metadata: { labels: { data: 'blue', command: 'run' } },
        spec: { containers: [{ image: 'nginx' }, { env: [{ name: 'CART_URL', value: 'REDACTED' }] }] },
      },
    });
  }
});

test('the student gets what the teacher gets about their work', async () => {
  const late = await ana.newPage().watch();
  const withoutBen = (page: Person) =>
    Object.fromEntries(Object.entries(stateOf(page)).filter(([key, after]) => after && !/student-(?!ana)/.test(key)));
  await eventually(() => {
    for (const page of [ana, anaCompact, late]) expect(withoutBen(page)).toEqual(withoutBen(teacher));
  });
  expect(valuesIn(JSON.stringify(stateOf(late)))).toEqual(
    expect.arrayContaining(['zqdata', 'zqenv', 'zqexit', 'zqfile', 'zqlookup', 'zqprobe', 'zqtyped']),
  );
  const answered = valuesIn(await askAll(ana));
  expect(answered).toEqual(expect.arrayContaining(['zqcurl', 'zqexec', 'zqliteral', 'zqlookup']));
  expect(JSON.stringify(anaCompact.all('frame').flatMap(({ marks }) => marks))).toContain('sleep 9999 zqtyped');
});

test("the teacher's own example stays visible", async () => {
  await teacher.request('POST', 'clock', { paused: false });
  await teacher.type('kubectl create configmap example --from-literal=color=green');
  await eventually(() =>
    expect(stateOf(ben)['objects/configmaps/default/example']).toMatchObject({ object: { data: { color: 'green' } } }),
  );
});

test('once the teacher uses a password, their values are private too, and a student keeps their own', async () => {
  await teacher.type('kubectl run db --image=busybox --env=DB_PASSWORD=zqteacher -- sh -c "printenv; sleep 999"');
  await teacher.type('kubectl wait --for condition=Ready pod/db; sleep 5');
  await ben.type('kubectl create configmap own --from-literal=color=red');
  await ben.ask({ about: 'done', fromUs: 0, toUs: 1e10 });
  await eventually(() =>
    expect(stateOf(ben)['objects/configmaps/student-ben/own']).toMatchObject({ object: { data: { color: 'red' } } }),
  );
  expect(stateOf(ben)['objects/pods/default/db']).toMatchObject({ pod: { status: 'Running' } });
  expect(await ben.ask({ about: 'problems', manifest: 'kind: Pod' })).toContain('apiVersion not set');
  expect(teacher.text).toContain('zqteacher');
  expect(valuesIn(ben.text)).toEqual([]);
});

test('a student whose namespace was deleted gets a new one with their next command', async () => {
  await teacher.type('kubectl delete namespace student-ben');
  await ben.type('kubectl get pods');
  await eventually(async () =>
    expect(await ben.type('kubectl get quota student -o name')).toBe('resourcequota/student\n'),
  );
});

test('a guest gets only the fact that there is a class', async () => {
  await teacher.request('PUT', 'polls/q', { choices: 2 });
  for (const guest of [await served.guest().connect(), await served.guest().watch()]) {
    guest.send({ type: 'ask', id: 99, question: { about: 'trace', fromUs: 0, toUs: 1e10 } });
    await teacher.request('PUT', 'deck', { slides: [{ atUs: 0, name: 'Welcome' }], at: 0 });
    await ben.type('sleep 5');
    expect(await guest.type('kubectl get pods')).toBe('join the class to run commands');
    expect(guest.text).toMatch(/^\{"type":"class","view":\{"role":"guest"\}\}\{"type":"result"[^}]*\}\}$/);
    for (const route of ['GET deck', 'GET polls/q', 'GET state', 'PUT polls/q/answers/me'])
      expect((await guest.request(...(route.split(' ') as [string, string]))).status, route).toBe(403);
  }
  expect(ben.text).toContain('Welcome');
});
