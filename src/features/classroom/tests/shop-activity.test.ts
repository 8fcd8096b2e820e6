import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually, type Person, ServedClass } from './served-class.ts';
import { playFailure, shopsOf, step, tap } from './shop-class.ts';

// The tests follow one class, in order.
describe('Keep your shop alive', { timeout: 60_000 }, () => {
  let served: ServedClass;
  let teacher: Person, ana: Person, ben: Person;

  beforeAll(async () => {
    served = await ServedClass.start(['--class']);
    ({ teacher } = served);
    [ana, ben] = [await served.join('Ana'), await served.join('Ben')];
    await ana.type('kubectl create configmap earlier; echo one > notes.txt');
    await step(teacher, 'start');
  }, 60_000);
  afterAll(() => served.server.close());

  it('takes steps only from the teacher, and only in their phase', async () => {
    expect((await ana.request('POST', 'class/shops/fail', {})).status).toBe(403);
    expect((await served.guest().request('GET', 'class/shops/history')).status).toBe(403);
    expect((await teacher.request('POST', 'class/shops/again', {})).status).toBe(409);
    expect((await teacher.request('POST', 'class/shops/fail', { node: 'node-9' })).body.error).toMatch(/node.*node-3/);
  });

  it("shows a student their own shop and its YAML, and keeps classmates' requests out", async () => {
    await tap(ana, { shop: 2, cart: 2 });
    const { entries, moment, yaml } = await shopsOf(ana);
    expect([entries.map(({ id }) => id), Object.keys(moment.shops)]).toEqual([['student-ana'], ['student-ana']]);
    expect(yaml).toContain('name: cart\nspec:\n  replicas: 2');
    const address = await ana.type('kubectl get service shop -o jsonpath={.spec.clusterIP}');
    expect(await ben.type(`curl -m 1 ${address}`)).toContain('timed out');
  });

  it('sends no frames to a page that draws none, until it asks again', async () => {
    ben.send({ type: 'frames', on: false });
    await ben.type('true');
    const { length } = ben.all('frame');
    await ben.type('sleep 0.3; kubectl create configmap unseen');
    expect(ben.all('frame')).toHaveLength(length);
    ben.send({ type: 'frames', on: true });
    await eventually(() => expect(JSON.stringify(ben.all('frame').slice(length))).toContain('student-ben/unseen'));
  });

  it("records a student's command without its quota, and the server's set-up as nobody's action", async () => {
    await ana.type('kubectl create configmap counted; sleep 0.5');
    const changes = ana.all('frame').flatMap((frame) => frame.changes);
    const actions = JSON.stringify(changes.filter(({ table }) => table === 'actions'));
    expect(actions).toContain('configmaps/student-ana/counted');
    expect(actions).not.toMatch(/resourcequotas|rolebindings|networkpolicies/);
  });

  it('reads a toleration and a probe of the wrong port from the Deployment', async () => {
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 }];
    const containers = [{ name: 'shop', readinessProbe: { httpGet: { port: 80 } } }];
    await ben.type(
      `kubectl patch deploy shop -p '${JSON.stringify({ spec: { template: { spec: { tolerations, containers } } } })}'`,
    );
    expect((await shopsOf(ben)).entries[0]!.setup).toMatchObject({ problem: 'probe', tolerations: { shop: 5 } });
  });

  it('names the Service that is missing or selects no pod', async () => {
    const culprit = { kind: 'Service', app: 'cart' };
    await ben.type('kubectl set selector service cart app=kart');
    expect((await shopsOf(ben)).entries[0]!.setup).toMatchObject({ problem: 'selector', culprit });
    await ben.type('kubectl delete service cart');
    expect((await shopsOf(ben)).entries[0]!.setup).toMatchObject({ problem: 'missing', culprit });
    expect(await ben.type('kubectl expose deployment cart')).toContain('exposed');
  });

  it('keeps the predictions when a failure is undone', async () => {
    const vote = async (choice: number) =>
      ana.request('PUT', `polls/${(await shopsOf(ana)).poll}/answers/me`, { choice });
    await vote(0);
    await step(teacher, 'fail');
    expect(await step(teacher, 'again')).toMatchObject({ attempt: 1, tries: [], entries: [{ predictsUp: true }, {}] });
    expect((await vote(1)).status).toBe(200);
  });

  it('refuses changes and predictions once the failure has begun, and says why', async () => {
    await ben.type('kubectl set image deployment/shop shop=nginx');
    const { poll, entries } = await playFailure(teacher);
    expect(entries.map(({ result }) => result!.reason)).toEqual(['spread', 'otherApp']);
    const reason = 'You can change it again when your teacher starts the next try';
    expect(await ana.type('kubectl scale deployment shop --replicas=1')).toContain(reason);
    expect((await ana.request('DELETE', '/api/v1/namespaces/student-ana/services/cart')).text).toContain(reason);
    expect(await ana.type('kubectl get deployments')).toContain('cart');
    expect((await ana.request('PUT', `polls/${poll}/answers/me`, { choice: 0 })).status).toBe(403);
    expect((await ana.request('GET', 'class/shops/history')).text).not.toContain('student-ben');
  });

  it('gives a late joiner a shop for the next try', async () => {
    const late = await served.join('Late');
    expect((await shopsOf(late)).entries[0]!.result).toEqual({ outcome: 'untested', reason: 'late' });
    await ana.type('echo two >> notes.txt');
    expect((await step(teacher, 'again')).tries).toEqual([{ round: 'power', shops: 1, up: 1 }]);
    await eventually(async () => expect((await shopsOf(late)).moment.shops['student-late']!.health).toBe('up'));
    expect((await shopsOf(late)).moment.shops['student-late']!.failed).toBe(0);
  });

  it('brings the earlier work back, also after the teacher has opened another cluster', async () => {
    await teacher.request('DELETE', 'class/students/student-ben');
    await step(teacher, 'end');
    await step(teacher, 'start');
    await teacher.request('POST', 'start', { nodes: 1 });
    expect([(await shopsOf(teacher)).phase, await shopsOf(ana)]).toEqual(['interrupted', undefined]);
    await step(teacher, 'end');
    expect(await shopsOf(teacher)).toBeUndefined();
    expect(await ana.type('kubectl get configmap/earlier -o name; cat notes.txt')).toBe(
      'configmap/earlier\none\ntwo\n',
    );
    expect(await ana.type('kubectl get nodes')).toContain('node-0');
    expect(await ana.type('kubectl get namespace student-ben')).toMatch(/Terminating|NotFound/);
  });
});
