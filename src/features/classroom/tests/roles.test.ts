import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { RunningSession } from '../../../simulation/cluster/running-session.ts';
import { eventually, type Person, ServedClass } from './served-class.ts';
import { hasKubectl } from '../../../../tests/integration/served-kubectl.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

let served: ServedClass;
let teacher: Person, ana: Person, ben: Person;

beforeAll(async () => {
  served = await ServedClass.start(['--class', '--speed', '10']);
  teacher = await served.teacher.connect();
  [ana, ben] = [await served.join('Ana'), await served.join('Ben')];
});
afterAll(() => served.server.close());

const pod = (name: string, spec: object, container: object = {}): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [{ name: 'main', image: 'nginx', ...container }], ...spec },
  });

test("a student's commands run as that student, in their namespace", async () => {
  expect(await ana.type('kubectl auth whoami')).toContain('student-ana');
  expect(await ana.type('kubectl config current-context')).toBe('student-ana@kubernetes\n');
  expect(await ana.run({ type: 'apply', manifest: pod('web', {}), as: 'kubernetes-admin' })).toBe('pod/web created\n');
  expect(await teacher.type('kubectl get pods -n student-ana')).toContain('web');
  expect(await ana.ask({ about: 'completions', terminal: 'page', line: 'kubectl logs w', cursor: 14 })).toContain(
    'web',
  );
  expect(await ben.type('kubectl get nodes')).toContain('node-0');
  expect(await ben.run({ type: 'kubectl', line: 'delete pod web -n student-ana' })).toContain(
    'User "student-ben" cannot delete resource "pods"',
  );
});

test('terminals, files and Secrets are private', async () => {
  const [ownCompact, liveCompact] = [await ana.newPage().watch(), await ben.newPage().watch()];
  await eventually(() => expect(liveCompact.compressed).toBeGreaterThan(0));
  await ana.type('echo made-up-pass > note.txt; kubectl create secret generic mine --from-file=note.txt');
  await teacher.type('echo teacher-only');
  expect(await ana.ask({ about: 'files' })).toContain('made-up-pass');
  const manifest = 'apiVersion: v1\nkind: Secret\nmetadata: {name: mine, namespace: student-ana}\ndata: {note.txt: ""}';
  expect(await ana.ask({ about: 'live', manifest })).toContain(btoa('made-up-pass'));
  const compact = [liveCompact, await ben.newPage().watch()];
  for (const other of [ben, ...compact]) {
    for (const about of ['files', 'session'] as const) await other.ask({ about });
    await other.ask({ about: 'live', manifest });
    await other.type('cat note.txt; kubectl get secret mine -n student-ana -o yaml');
    await eventually(() => expect(other.text).toContain('secrets/student-ana/mine'));
    expect(other.text).not.toMatch(new RegExp(`made-up-pass|${btoa('made-up-pass')}|teacher-only`));
  }
  const terminals = ana.all('frame').flatMap(({ output }) => output.map(({ terminal }) => terminal));
  expect(new Set(terminals)).toEqual(new Set(['page']));
  await eventually(() => expect(ownCompact.text).toContain('echo made-up-pass'));
  for (const { socket } of [ownCompact, ...compact]) socket!.close();
});

test.each([
  ['ssh node-0 true', 'only the teacher'],
  ['etcdctl get /registry --prefix', 'only the teacher'],
  ['docker push nginx', 'only the teacher'],
  ['kubectl get pods -A --as kubernetes-admin', 'cannot impersonate'],
  ['kubectl get pods --token abc', "students can't use tokens"],
  ['kubectl cordon node-0', 'forbidden'],
  ['kubectl delete quota student', 'forbidden'],
  ['kubectl label namespace student-ben pod-security.kubernetes.io/enforce-', 'forbidden'],
  [`echo '${pod('p', {}, { securityContext: { privileged: true } })}' | kubectl apply -f -`, 'PodSecurity'],
  [`echo '${pod('p', { priorityClassName: 'system-node-critical' })}' | kubectl apply -f -`, "a pod's priority"],
  [
    `echo '${pod('p', {}, { resources: { requests: { cpu: '3' }, limits: { cpu: '3' } } })}' | kubectl apply -f -`,
    'maximum cpu',
  ],
  [
    `echo '{"apiVersion":"v1","kind":"Service","metadata":{"name":"s"},"spec":{"ports":[{"port":53}],"externalIPs":["10.96.0.10"]}}' | kubectl apply -f -`,
    "can't set externalIPs",
  ],
])('a student is refused: %s', async (line, refusal) => {
  expect(await ben.type(line)).toContain(refusal);
});

test("another namespace's token and a kubeconfig give a student nothing, even inside a pod", async () => {
  await teacher.type(
    'kubectl create clusterrolebinding powerful --clusterrole cluster-admin --serviceaccount default:default',
  );
  const token = (await teacher.type('kubectl create token default')).trim();
  const curl = (bearer: string, url: string): string => `curl -sk -H "Authorization: Bearer ${bearer}" ${url}`;
  expect((await ben.request('GET', '/api/v1/pods', undefined, { authorization: `Bearer ${token}` })).status).toBe(403);
  expect(await ben.type(curl(token, 'https://10.96.0.1/api/v1/secrets'))).toContain('Unauthorized');
  const account = '/var/run/secrets/kubernetes.io/serviceaccount';
  const container = { image: 'bitnami/kubectl', command: ['sleep', '9999'] };
  const mounted = { ...container, volumeMounts: [{ name: 'token', mountPath: account }] };
  const volumes = [{ name: 'token', secret: { secretName: 'copied' } }];
  await ben.type(`kubectl create secret generic copied --from-literal token=${token}`);
  for (const manifest of [pod('copied', { volumes }, mounted), pod('plain', {}, container)])
    await ben.run({ type: 'apply', manifest });
  await ben.run({ type: 'apply', manifest: pod('curl', {}, { ...container, image: 'curlimages/curl' }) });
  await ben.type('kubectl wait --for condition=Ready pod --all --timeout 5m');
  expect(await ben.type('kubectl exec copied -- kubectl get secrets -A')).toContain('system:anonymous');
  expect(
    await ben.type("kubectl exec plain -- sh -c 'touch /tmp/c; KUBECONFIG=/tmp/c kubectl get secrets -A'"),
  ).toContain('User "system:serviceaccount:student-ben:default" cannot list');
  const inPod = (bearer: string) =>
    ben.type(`kubectl exec curl -- sh -c '${curl(bearer, 'https://10.96.0.1/api/v1/secrets')}'`);
  expect(await inPod(token)).toContain('Unauthorized');
  expect(await inPod(`$(cat ${account}/token)`)).toContain('system:serviceaccount:student-ben:default');
});

test("a student's pod can't replace a cluster component", async () => {
  await ben.type('kubectl run fake --restart Never --image registry.k8s.io/metrics-server/metrics-server:v0.7.2');
  await eventually(async () => expect(await ben.type('kubectl logs fake')).toContain('only the teacher'));
});

test("a student can't control the simulation", async () => {
  expect(await ben.run({ type: 'fault', fault: 'power-off', target: 'node-0' })).toContain('only the teacher');
  expect(await ben.run({ type: 'traffic', service: 'web', requestsPerSecond: 9 })).toContain('only the teacher');
  ben.send({ type: 'clock', command: { type: 'pause' } });
  ben.send({ type: 'branch', atUs: 0 });
  ben.send({ type: 'start', session: (await teacher.request('GET', 'share')).body });
  await ben.type('kubectl get pods');
  expect(teacher.all('reset')).toHaveLength(1);
  expect((await teacher.request('GET', 'state')).body.paused).toBe(false);
  const routes = ['POST clock', 'POST faults', 'POST start', 'GET share', 'GET trace', 'PUT deck', 'PUT polls/q'];
  for (const route of [...routes, 'POST class/code', 'DELETE class/students/student-ana', 'GET /%6bubeglass/v1/share'])
    for (const person of [ben, served.guest()])
      expect((await person.request(...(route.split(' ') as [string, string]))).status, route).toBe(403);
  expect((await served.guest().request('GET', '/api/v1/pods')).status).toBe(403);
});

test("a student's request doesn't move a paused clock", async () => {
  const { virtualTimeMs } = (await teacher.request('POST', 'clock', { paused: true })).body;
  expect((await ben.request('GET', '/api/v1/nodes')).body.message).toContain('the teacher has paused');
  expect((await teacher.request('GET', 'state')).body.virtualTimeMs).toBe(virtualTimeMs);
  await teacher.request('POST', 'clock', { paused: false });
});

test.skipIf(!hasKubectl)("real kubectl works with a student's kubeconfig", async () => {
  const home = mkdtempSync(join(tmpdir(), 'kubeglass-class-'));
  const env = { PATH: process.env.PATH, HOME: home, KUBECONFIG: join(home, 'config') };
  const kubectl = (line: string) =>
    new Promise((done) => execFile('kubectl', line.split(' '), { env }, (_, out, err) => done(out + err)));
  try {
    writeFileSync(env.KUBECONFIG, (await ana.request('GET', 'class/kubeconfig')).text);
    expect(await kubectl('create configmap from-laptop')).toBe('configmap/from-laptop created\n');
    expect(await kubectl('get secrets -o name')).toBe('secret/mine\n');
    await kubectl('wait --for condition=Ready pod/web');
    expect(await kubectl('exec web -- hostname')).toBe('web\n');
    expect(await kubectl('exec -n student-ben plain -- hostname')).toContain('User "student-ana" cannot');
    expect(await kubectl('get secrets -A --as kubernetes-admin')).toContain('cannot impersonate');
    const action = { student: 'student-ana', via: 'api', text: 'create configmaps/from-laptop' };
    expect((await teacher.request('GET', 'class')).body.actions).toContainEqual(expect.objectContaining(action));
  } finally {
    rmSync(home, { recursive: true });
  }
});

test('a flood is refused for its sender only', async () => {
  const cat = await served.join('Cat');
  const results = await Promise.all(Array.from({ length: 300 }, () => cat.type('true')));
  expect(results.join()).toContain('too much at once');
  expect(await cat.run({ type: 'apply', manifest: '#'.repeat(300_000) })).toContain('at most 256 KB');
  expect((await cat.request('POST', '/api/v1/namespaces/student-cat/configmaps', 'x'.repeat(300_000))).status).toBe(
    413,
  );
  const stop = new AbortController();
  const watch = `${served.server.url}/api/v1/namespaces/student-cat/pods?watch=1`;
  const watches = await Promise.all(
    Array.from({ length: 55 }, () => fetch(watch, { headers: cat.headers, signal: stop.signal })),
  );
  stop.abort();
  expect(watches.filter(({ status }) => status === 429)).toHaveLength(5);
  expect(await ana.type('echo fine')).toBe('fine\n');
});

test('a loop starts kubectl 5 times per virtual second after its burst', async () => {
  const output = await ana.type('date +%s; for i in $(seq 60); do kubectl version --client >/dev/null; done; date +%s');
  const [from, to] = output.split('\n').map(Number);
  expect(to! - from!).toBeGreaterThanOrEqual(6);
});

test('requests from terminals and pods share 25 per virtual second after their burst', async () => {
  const loop = 'for i in $(seq 125); do curl -s localhost:1; done';
  const output = await ben.type(`date +%s; ${loop}; kubectl exec curl -- sh -c '${loop}'; date +%s`);
  const [from, to] = output.split('\n').map(Number);
  expect(to! - from!).toBeGreaterThanOrEqual(4);
});

test("the session replays with the students' commands", async () => {
  await teacher.request('POST', 'clock', { paused: true, advanceMs: 1 });
  const session = (await teacher.request('GET', 'share')).body;
  const run = new RunningSession(session);
  for (const _ of run.replay(session.commands, session.playheadUs));
  expect(run.cluster.stateHash()).toBe((await teacher.request('GET', 'state')).body.stateHash);
  expect(run.cluster.object('pods/student-ana/web')).toBeDefined();
});
