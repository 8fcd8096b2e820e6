// Tests what fails the gate apart from outages. The failures themselves don't run, except where data is lost.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import type { JobWorker } from '../../../session/jobs/runner.ts';
import { command } from '../command/drill.command.ts';
import { answerDrill } from '../logic/answer.ts';
import type { DrillRequest } from '../logic/types.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-gate-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, content: object | string): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content, null, 1));
  return path;
}

const object = (apiVersion: string, kind: string, name: string, spec: object) => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});
const service = (name: string, selector: object, targetPort = 80) =>
  object('v1', 'Service', name, { selector, ports: [{ port: 80, targetPort }] });
const templateOf = (app: string, container: object = {}, pod: object = {}) => ({
  metadata: { labels: { app } },
  spec: { containers: [{ name: 'main', image: 'nginx:1.27', ...container }], ...pod },
});
const workload = (app: string, replicas = 2, container: object = {}, kind = 'Deployment') =>
  object('apps/v1', kind, app, { replicas, selector: { matchLabels: { app } }, template: templateOf(app, container) });
const appOf = (...items: object[]): string => write('app.json', { apiVersion: 'v1', kind: 'List', items });

const node = (name: string) => ({ ...object('v1', 'Node', name, {}), status: { capacity: { cpu: 4, memory: '8Gi' } } });
const web = workload('web');
const typo = service('web', { app: 'wbe' });
const operator = object('postgresql.cnpg.io/v1', 'Cluster', 'pg', {});
const database = workload('db', 2, { image: 'postgres:17', env: [{ name: 'POSTGRES_PASSWORD', value: 'made-up' }] });
const harmless = { workloads: {}, services: {}, pending: [], findings: [], runs: [], startUs: 0, atUs: 0 };

/** Only a drain of the first node runs, and only if `drains` is set. */
async function drill(argv: readonly string[], drains = false) {
  const answer = (request: DrillRequest & { step: 'failure' }) =>
    drains && request.failure.kind === 'drain' && request.failure.target === 'node-1'
      ? answerDrill(request)
      : { outcome: { ...request.failure, ...harmless } };
  const openThread = (): JobWorker => ({
    onmessage: null,
    onerror: null,
    terminate: () => undefined,
    postMessage({ input }) {
      if (input)
        setTimeout(() => this.onmessage!({ data: { type: 'job-done', result: answer(input as never) } } as never));
    },
  });
  const spies = (['log', 'error'] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => undefined));
  const status = await command([...argv, '--no-advice', '--nodes', '2'], { openThread });
  const [out, errors] = spies.map((spy) => spy.mock.calls.join('\n')) as [string, string];
  vi.restoreAllMocks();
  return { status, out, errors };
}

const GATE = ['--fail-on', 'outage'];

test.each([
  ['a misspelled selector', [web, typo], 'Service/web selector'],
  ['a misspelled selector beside a custom resource', [web, typo, operator], 'Service/web selector'],
  [
    'a Service for nothing',
    [web, service('web', { app: 'web' }), service('old', { app: 'x' })],
    'Service/old selector',
  ],
  ['a wrong targetPort', [web, service('web', { app: 'web' }, 8080)], 'Service/web targetPort'],
  [
    'a suspected targetPort that fails every request',
    [workload('web', 2, { image: 'acme/web:1', ports: [{ containerPort: 80 }] }), service('web', { app: 'web' }, 8080)],
    'Service/web targetPort',
  ],
  ['a missing selector', [web, object('v1', 'Service', 'web', { ports: [{ port: 80 }] })], 'Service/web selector'],
  ['a misspelled selector in a dump', [node('a'), node('b'), web, typo], 'Service/web selector'],
  ['a misspelled field', [workload('web', 2, { imagePulPolicy: 'Always' })], 'Deployment/web rejected'],
  ['a crash loop', [workload('web', 2, { image: 'busybox:1.36', command: ['false'] })], 'Deployment/web unexplained'],
  [
    "a pod that doesn't fit",
    [workload('web', 3, { resources: { requests: { cpu: '3' } } })],
    'Deployment/web not-ready',
  ],
])('%s fails the gate once, and passes with its baseline', async (_, items, expected) => {
  const { status, out, errors } = await drill([appOf(...items), ...GATE, '--json']);
  const [id, rule] = expected.split(' ');
  expect(JSON.parse(out).broken).toMatchObject([{ object: `default/${id}`, rule }]);
  expect([status, errors]).toEqual([1, expect.stringContaining(': 1 problem.')]);
  expect((await drill([appOf(...items.toReversed()), '--baseline', write('drill.json', out)])).status).toBe(0);
});

const job = { template: templateOf('job', { image: 'busybox:1.36', command: ['true'] }, { restartPolicy: 'Never' }) };
const finished = { conditions: [{ type: 'Complete', status: 'True' }], succeeded: 1 };

test.each([
  ['a workload without replicas', workload('idle', 0), { app: 'idle' }],
  [
    'one pod of such a StatefulSet',
    workload('q', 0, {}, 'StatefulSet'),
    { 'statefulset.kubernetes.io/pod-name': 'q-0' },
  ],
  ['a Job', object('batch/v1', 'Job', 'job', job), { app: 'job' }],
  ['an exported Job that has finished', { ...object('batch/v1', 'Job', 'job', job), status: finished }, { app: 'job' }],
  [
    'a CronJob',
    object('batch/v1', 'CronJob', 'job', { schedule: '0 3 * * *', jobTemplate: { spec: job } }),
    { app: 'job' },
  ],
  ["an operator's pods", operator, { 'cnpg.io/cluster': 'pg' }],
])('a Service for %s passes', async (_, selected, selector) => {
  expect((await drill([appOf(web, selected, service('other', selector)), ...GATE])).status).toBe(0);
});

test.each([
  ['--ignore', 'web', 0],
  ['--only', 'api', 0],
  ['--only', 'Deployment/web', 1],
])('with %s %s, a broken Service of web gives %i', async (flag, name, status) => {
  expect((await drill([appOf(web, typo, workload('api')), ...GATE, flag, name])).status).toBe(status);
});

test('data loss fails unless the baseline has it or it is only guessed', async () => {
  const { status, out } = await drill([appOf(database), ...GATE, '--json'], true);
  const withBaseline = async (changes: object) =>
    (await drill([appOf(database), '--baseline', write('drill.json', { ...JSON.parse(out), ...changes })], true))
      .status;
  expect([status, await withBaseline({}), await withBaseline({ dataLoss: [] })]).toEqual([1, 0, 1]);
  const guessed = await drill([appOf(workload('db', 2, { image: 'acme/orders-db:1' })), ...GATE, '--json'], true);
  expect([guessed.status, JSON.parse(guessed.out).dataLoss]).toMatchObject([0, [{ isGuess: true }]]);
});

test.each([[[]], [['--markdown']], [['--json']]])(
  'an old baseline passes, and asks for a new one: %j',
  async (format) => {
    const [app, old] = [appOf(database, web, typo), write('old drill.json', { failures: [] })];
    const { status, out, errors } = await drill([app, '--baseline', old, ...format], true);
    expect(status).toBe(0);
    for (const text of format[0] === '--json' ? [errors] : [out]) {
      expect(text).toMatch(/too old to record[^]*selector[^]*default\/db loses data/);
      expect(text).toContain(`\nkubeglass drill --json ${app} --no-advice --nodes 2 > '${old}'\n`);
    }
  },
);

test("a document that can't be read fails once, unless the baseline has it", async () => {
  const files = [appOf(web), write('bad.yaml', 'kind: [')];
  const { status, out, errors } = await drill([...files, ...GATE, '--json']);
  expect([status, errors]).toEqual([1, expect.stringContaining(': 1 problem.')]);
  expect((await drill([...files, '--baseline', write('drill.json', out)])).status).toBe(0);
});

test('a gate needs --kustomization if there are several', async () => {
  for (const name of ['dev', 'prod']) {
    write(`overlays/${name}/kustomization.yaml`, 'resources: [web.json]');
    write(`overlays/${name}/web.json`, web);
  }
  const overlays = join(folder, 'overlays');
  expect(await drill([overlays, ...GATE])).toMatchObject({ status: 2, errors: expect.stringMatching(/dev,[^]*prod/) });
  expect((await drill([overlays, ...GATE, '--kustomization', 'prod'])).status).toBe(0);
  expect((await drill([overlays])).status).toBe(0);
});

test("a note about a kustomization isn't a refusal", async () => {
  write('noted/web.json', web);
  const path = write('noted/kustomization.yaml', 'resources: [web.json]\nhelmCharts: [{name: cache}]');
  const { status, out } = await drill([dirname(path), ...GATE]);
  expect([status, out]).toEqual([0, expect.stringMatching(/Kubeglass\s+ignored/)]);
});
