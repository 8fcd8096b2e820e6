import { describe, expect, it } from 'vitest';
import { createCluster } from '../../src/library/index.ts';
import { parseScenario } from '../../src/protocol/index.ts';
import { openRun } from '../harness/session-run.ts';

const app = (name: string, container: object = {}, port = 80) => [
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: { containers: [{ name, image: `acme/${name}:2`, ...container }] },
      },
    },
  },
  { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector: { app: name }, ports: [{ port }] } },
];
const manifestOf = (objects: object[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects.flat() });
const client = app('client', { image: 'curlimages/curl', command: ['sleep', '9999'] });
const api = { image: 'acme/api' };
const cart = { image: 'acme/cart' };

function start(behaviors: object[], objects: object[], nodes = 1) {
  const manifests = manifestOf([...objects, client]);
  const parsed = parseScenario({ nodes, dns: true, metrics: true, networkPlugin: 'policy', behaviors, manifests });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.refusal));
  const run = openRun(parsed.value);
  const wait = (seconds: number) => run.cluster.advance(seconds * 1e6);
  const pod = (name = 'api') => run.cluster.objects('pods').find((one) => one.metadata.name!.startsWith(name))!;
  wait(18);
  return {
    ...run,
    wait,
    pod,
    status: (name = 'api') => pod(name).status.containerStatuses[0],
    get: (url = 'api') => run.shell(`kubectl exec deploy/client -- curl -s -w '%{http_code}' ${url}`).trim(),
    logs: (name = 'api') => run.shell(`kubectl logs ${pod(name).metadata.name}`),
    top: () => run.shell('kubectl top pod -l app=api --no-headers').split(/\s+/).slice(1, 3).map(parseFloat),
  };
}

describe('the fields of a behavior', () => {
  it('image and workload: the most specific value of each field wins', () => {
    const { get, status } = start(
      [
        { workload: 'c', response: 'workload' },
        { image: 'acme/api:2', response: 'tag' },
        { image: 'docker.io/acme/api', response: 'any', port: 80 },
        { workload: 'other/d' },
        { workload: 'e' },
      ],
      [
        app('a', { image: 'acme/api:1' }),
        ...['b', 'c'].map((name) => app(name, { image: 'acme/api:2' })),
        ...['d', 'e'].map((name) => app(name, { image: 'local-build', securityContext: { runAsNonRoot: true } })),
      ],
    );
    expect(['a', 'b', 'c'].map(get)).toEqual(['any\n200', 'tag\n200', 'workload\n200']);
    expect([status('d-').ready, status('e-').ready]).toEqual([false, true]);
  });

  it('port and response: answers only there, with variables filled in', () => {
    const { get, pod } = start([{ ...api, port: 8080, response: 'Hello from $(HOSTNAME)' }], [app('api')]);
    expect(get()).toBe('000');
    expect(get(`${pod().status.podIP}:8080`)).toBe(`Hello from ${pod().metadata.name}\n200`);
  });

  it('startupSeconds: takes longer under a CPU limit, and loses to a liveness probe', () => {
    const readinessProbe = { exec: { command: ['check'] }, periodSeconds: 1 };
    const { status, wait } = start(
      [{ ...api, startupSeconds: 20 }],
      [
        app('whole', { ...api, readinessProbe }),
        app('half', { ...api, readinessProbe, resources: { limits: { cpu: '500m' } } }),
        app('killed', { ...api, livenessProbe: { tcpSocket: { port: 80 }, periodSeconds: 2 } }),
      ],
    );
    const ready = (seconds: number) => (wait(seconds), [status('whole').ready, status('half').ready].join());
    expect([0, 10, 20].map(ready)).toEqual(['false,false', 'true,false', 'true,true']);
    expect(status('killed').restartCount).toBeGreaterThan(1);
  });

  it.each(['acme/api', 'nginx'])('cpuMsPerRequest: %s pays for each request, also behind a caller', (image) => {
    const { answer, wait, top } = start(
      [
        { image, cpuMsPerRequest: 8 },
        { workload: 'front', calls: ['http://api'] },
      ],
      [app('api', { image }), app('front')],
    );
    answer({ type: 'traffic', service: 'front', requestsPerSecond: 100 });
    wait(60);
    expect(top()[0]! / 800).toBeCloseTo(1, 1);
  });

  it('memory: shows in kubectl top', () => {
    const { wait, top } = start([{ ...api, memory: '120Mi' }], [app('api')]);
    wait(40);
    expect(top()[1]).toBe(120);
  });

  it('memoryGrowthPerMinute: reaches the limit on time, and starts over', () => {
    const { wait, status } = start(
      [{ ...api, memory: '120Mi', memoryGrowthPerMinute: '10Mi' }],
      [app('api', { resources: { limits: { memory: '140Mi' } } })],
    );
    wait(95);
    expect(status().restartCount).toBe(0);
    wait(60);
    expect(status()).toMatchObject({
      ready: true,
      restartCount: 1,
      lastState: { terminated: { reason: 'OOMKilled' } },
    });
  });

  it('requiresEnv: logs the name and exits with 1 until it is set', () => {
    const { status, logs, shell, wait } = start([{ ...api, requiresEnv: ['DB_PASSWORD'] }], [app('api')]);
    expect(status().lastState.terminated.exitCode).toBe(1);
    expect(logs()).toContain('DB_PASSWORD');
    shell('kubectl set env deploy/api DB_PASSWORD=x');
    wait(15);
    expect(status()).toMatchObject({ ready: true, restartCount: 0 });
  });

  it('errorRate: fails that share of requests', () => {
    const { answer, wait, logs } = start([{ ...api, errorRate: 0.2 }], [app('api')]);
    answer({ type: 'traffic', service: 'api', requestsPerSecond: 25 });
    wait(40);
    expect(logs().match(/ 500: /g)!.length / 1_000).toBeCloseTo(0.2, 1);
  });

  it.each([
    [{ port: 80 }, ''],
    [{ ...api, cpuPerRequest: 1 }, '.cpuPerRequest'],
    [{ ...api, errorRate: 20 }, '.errorRate'],
    [{ ...api, memory: 120 }, '.memory'],
    [{ ...api, calls: ['http://a', 'db'] }, '.calls[1]'],
    [{ ...api, calls: [{ adress: 'db:1' }] }, '.calls[0].adress'],
    [{ workload: 'default/deploy/api' }, '.workload'],
  ])('names the wrong field of %j', (behavior, field) => {
    expect(parseScenario({ behaviors: [behavior] })).toMatchObject({ refusal: { field: `behaviors[0]${field}` } });
    expect(parseScenario({ commands: [{ type: 'behavior', behaviors: [behavior] }] })).toMatchObject({
      refusal: { field: `commands[0].behaviors[0]${field}` },
    });
  });
});

const deny = (name: string, direction: string) =>
  `echo '${JSON.stringify({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'deny' },
    spec: { podSelector: { matchLabels: { app: name } }, policyTypes: [direction] },
  })}' | kubectl apply -f -`;

describe('calls', () => {
  it.each([
    ['kubectl scale deploy cart --replicas=0', 'call to cart:80 failed: connection refused'],
    ['kubectl delete service cart', 'lookup cart: no such host'],
    [deny('cart', 'Ingress'), 'call to cart:80 failed: timed out'],
    [deny('api', 'Egress'), "lookup cart: the DNS server didn't answer"],
    ['kubectl delete deploy cache', 'call to cache:6379 failed: connection refused'],
    ['kubectl set env deploy/api CACHE_URL-', "CACHE_URL isn't set"],
  ])('answers 500 and logs why (%#)', (line, reason) => {
    const env = [{ name: 'CACHE_URL', value: 'redis://user:hunter2@cache/0' }];
    const { get, shell, wait, logs } = start(
      [{ ...api, calls: ['http://cart', '$(CACHE_URL)'] }, cart],
      [app('api', { env }), app('cart'), app('cache', { image: 'redis:7' }, 6379)],
    );
    expect(get()).toMatch(/200$/);
    shell(line);
    wait(40);
    expect(get()).toContain(`${reason}\n500`);
    expect(logs()).toContain(reason);
    expect(logs()).not.toContain('hunter2');
  });

  it('changes a running nginx without a restart, and its probes make no calls', () => {
    const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 1 };
    const livenessProbe = { exec: { command: ['curl', '-f', 'localhost'] }, periodSeconds: 1 };
    const { answer, get, wait, status, logs } = start(
      [],
      [app('api', { image: 'nginx', readinessProbe, livenessProbe })],
    );
    const behaviors = [{ workload: 'api', calls: ['db:5432'] }];
    answer({ type: 'behavior', behaviors });
    wait(10);
    expect(logs()).not.toContain('db:5432');
    expect(get()).toMatch(/500$/);
    answer({ type: 'behavior', behaviors, off: true });
    expect(get()).toContain('Welcome to nginx');
    expect(status()).toMatchObject({ ready: true, restartCount: 0 });
  });

  it.each([1, 3])('ends a cycle, and a call to a hung server, on %i nodes', (nodes) => {
    const { get, logs, answer, pod } = start(
      [
        { ...api, calls: ['http://cart', 'http://cart'] },
        { ...cart, calls: ['http://api'] },
      ],
      [app('api'), app('cart')],
      nodes,
    );
    expect(get()).toMatch(/500$/);
    expect(logs()).toContain('508: the calls form a cycle');
    answer({ type: 'fault', fault: 'hang-container', target: `default/${pod('cart').metadata.name}` });
    expect(get()).toContain('timed out\n500');
  });

  it.each([1, 3])('ends a cycle through a proxy that drops the Via header, on %i nodes', (nodes) => {
    const site = 'server { listen 80; location / { proxy_set_header Via ""; proxy_pass http://api; } }';
    const command = ['sh', '-c', `echo '${site}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`];
    const { get, logs, wait } = start(
      [{ ...api, calls: ['http://proxy'] }],
      [app('api'), app('proxy', { image: 'nginx', command })],
      nodes,
    );
    wait(30);
    expect(get()).toMatch(/Kubeglass limit: 20 levels\)\n508$/);
    expect(logs()).toContain('status 508: the calls are nested too deeply, or form a cycle');
    // A stack overflow would end a connection without a response.
    expect(logs()).not.toContain('502');
  });

  it('only connects for a guess, so guesses may form a cycle', () => {
    const guess = (name: string) => [{ address: `http://${name}`, guessedFrom: 'PEER_URL' }];
    const { get, shell, wait, logs } = start(
      [
        { ...api, calls: guess('cart') },
        { ...cart, calls: guess('api') },
      ],
      [app('api'), app('cart')],
    );
    expect(get()).toMatch(/200$/);
    shell('kubectl delete service api');
    wait(45);
    expect(logs('cart')).toContain('no such host (Kubeglass guessed this call from PEER_URL)');
  });

  it('fails a Job whose call fails', () => {
    const { shell, wait, status } = start([{ workload: 'migrate', calls: ['db:5432'] }], []);
    shell('kubectl create job migrate --image=acme/migrate');
    wait(6);
    expect(status('migrate').state.terminated.exitCode).toBe(1);
  });
});

it('works in the library, and in a session that it saved', async () => {
  const first = await createCluster({
    behaviors: [{ ...api, requiresEnv: ['TOKEN'] }],
    manifests: manifestOf(app('api')),
  });
  await first.advance('20s');
  const second = await createCluster(first.session());
  expect(second.differences).toEqual([]);
  expect((await second.run('kubectl logs deploy/api')).stdout).toContain('TOKEN');
});
