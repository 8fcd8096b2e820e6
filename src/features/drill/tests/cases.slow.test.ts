// Runs the command on small applications that a drill can get wrong.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import type { JobWorker } from '../../../session/jobs/runner.ts';
import { command } from '../command/drill.command.ts';
import { answerDrill } from '../logic/answer.ts';
import type { DrillRequest, Finding } from '../logic/types.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-cases-'));
afterAll(() => rmSync(folder, { recursive: true }));

const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';
const selecting = (app: string) => ({ matchLabels: { app } });
const object = (apiVersion: string, kind: string, name: string, spec: object) => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});
const service = (name: string, spec: object) => object('v1', 'Service', name, { ports: [{ port: 80 }], ...spec });

/** Pods leave a dead node after 10 s, which keeps the runs short. */
function workload(name: string, replicas: number, pod: object = {}, kind = 'Deployment') {
  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }];
  const spec = { containers: [{ name: 'main', image: `registry.example/${name}:1` }], tolerations, ...pod };
  const template = { metadata: { labels: { app: name } }, spec };
  return object('apps/v1', kind, name, { replicas, selector: selecting(name), template });
}

interface Json {
  readonly failures: readonly {
    readonly kind: string;
    readonly outages: readonly string[];
    readonly workloads: Record<string, object>;
    readonly services: Record<string, object>;
    readonly findings: readonly (Finding & { readonly fix?: { readonly command: string } })[];
  }[];
  readonly notTested: readonly object[];
}

/** The drill's steps run in this thread. `steps` lists them. */
async function drill(items: readonly object[], flags: string) {
  const path = join(folder, 'app.json');
  writeFileSync(path, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const steps: string[] = [];
  const openThread = (): JobWorker => ({
    onmessage: null,
    onerror: null,
    terminate: () => undefined,
    postMessage({ input }) {
      if (!input) return;
      steps.push((input as DrillRequest).step);
      setTimeout(() =>
        this.onmessage!({ data: { type: 'job-done', result: answerDrill(input as DrillRequest) } } as never),
      );
    },
  });
  const [log, error] = (['log', 'error'] as const).map((name) =>
    vi.spyOn(console, name).mockImplementation(() => undefined),
  );
  const status = await command([path, ...flags.split(' ')], { openThread });
  const [out, errors] = [log, error].map((spy) => spy!.mock.calls.join('\n')) as [string, string];
  vi.restoreAllMocks();
  return { status, steps, errors, text: out.replace(/\s+/g, ' '), json: () => JSON.parse(out) as Json };
}

test('workloads are judged whatever their Services select or publish, and the rest is listed as not tested', async () => {
  const { status, steps, json } = await drill(
    [
      workload('queue', 3, {}, 'StatefulSet'),
      service('queue', { selector: { app: 'queue' }, publishNotReadyAddresses: true }),
      service('queue-0', { selector: { 'statefulset.kubernetes.io/pod-name': 'queue-0' } }),
      workload('idle', 0),
      object('postgresql.cnpg.io/v1', 'Cluster', 'pg', {}),
      object('monitoring.coreos.com/v1', 'ServiceMonitor', 'queue', {}),
    ],
    '--fail-on degraded --json',
  );
  const { failures, notTested } = json();
  expect(status).toBe(0);
  expect(failures[0]!.workloads).toEqual({ 'default/StatefulSet/queue': { before: 3, least: 2, after: 2 } });
  expect(failures[0]!.services['default/queue']).toMatchObject({ before: 3, least: 2, after: 2, deadEndpoints: 1 });
  expect(notTested).toEqual([
    { object: 'default/Deployment/idle', reason: 'scaled-to-zero' },
    { object: '/Cluster/pg', reason: 'custom' },
  ]);
  // Without findings, no change is tried.
  expect(steps).toEqual(failures.map(() => 'failure'));
});

test("a pod-level request counts, so a replacement that doesn't fit stays Pending", async () => {
  const render = workload('render', 3, { resources: { requests: { cpu: '3' } } });
  const { json } = await drill(
    [render, service('3d-render', { selector: { app: 'render' } })],
    '--nodes 3 --zones 1 --no-advice --json',
  );
  const [{ workloads, services }] = json().failures as [Json['failures'][0]];
  expect(workloads).toEqual({ 'default/Deployment/render': { before: 3, least: 2, after: 2 } });
  expect(services['default/3d-render']).toMatchObject({ before: 3, after: 2 });
});

test('a worker without a Service has an outage, and only the change that helps is offered', async () => {
  const beside = [{ topologyKey: HOSTNAME, labelSelector: selecting('mailer') }];
  const affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: beside } };
  const items = [workload('mailer', 1), workload('site', 2, { affinity }), workload('postgres', 1)];
  const { status, errors, json } = await drill(items, '--nodes 2 --fail-on outage --json');
  expect(status).toBe(1);
  expect(errors).toContain('Deployment default/mailer has an outage');
  const findings = json().failures.flatMap((failure) => failure.findings);
  const findingOf = (name: string) => findings.find(({ object }) => object.endsWith(name));
  expect(findingOf('mailer')!.fix!.command).toMatch(/^kubectl patch deployment mailer -n default -p '.*"replicas":2/);
  expect(findingOf('site')!.obstacle).toEqual({ kind: 'pod-affinity', detail: 'app=mailer' });
  expect(findingOf('postgres')!.obstacle!.kind).toBe('database');
  expect(new Set(findings.filter(({ fix }) => fix).map(({ object }) => object)).size).toBe(1);
});

test("a node without a zone label is named as the cause, and isn't counted as a zone", async () => {
  const allocatable = { cpu: '4', memory: '8Gi', pods: '110' };
  const node = (name: string, labels: object) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { [HOSTNAME]: name, ...labels } },
    status: { allocatable, capacity: allocatable, conditions: [{ type: 'Ready', status: 'True' }] },
  });
  const spread = { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', labelSelector: selecting('web') };
  const items = [
    node('one', { [ZONE]: 'east' }),
    node('two', {}),
    workload('web', 2, { topologySpreadConstraints: [spread] }),
  ];
  const { status, text } = await drill(items, '--only web');
  expect(status).toBe(0);
  expect(text).toContain('2 nodes in 1 zone');
  expect(text).toContain('rules out nodes without a topology.kubernetes.io/zone label: two.');
  expect(text).not.toContain('kubectl patch');
});

test('data loss leads the report, and fails the gate, and an ignored database is left out', async () => {
  const items = [workload('postgres', 2), workload('mongo', 1)];
  const { status, text } = await drill(items, '--ignore mongo --fail-on degraded --markdown');
  expect(status).toBe(1);
  expect(text).toContain('1 problem.** - Deployment default/postgres loses data when');
  expect(text).toMatch(/^# Failure drill: 1 workload loses data .*## Data loss - \*\*Deployment default\/postgres/);
  expect(text).toContain('This affects 1 of 2 pods.');
  expect(text).not.toContain('default/mongo');
});

test("a budget isn't relaxed if the drain would then delete data, and a patch that replaces such pods says so", async () => {
  const budget = object('policy/v1', 'PodDisruptionBudget', 'mysql', { selector: selecting('mysql'), minAvailable: 1 });
  const pinned = workload('mongo', 2, { nodeSelector: { [HOSTNAME]: 'node-1' } });
  const { text } = await drill([workload('mysql', 1), budget, pinned], '--nodes 2 --zones 1');
  expect(text).not.toContain('kubectl patch poddisruptionbudget');
  expect(text).toMatch(/The change replaces the pods, which deletes their data.*kubectl patch deployment mongo/);
});

test('a lost majority is degraded, and an ignored workload neither shows nor fails', async () => {
  const items = [workload('vote', 3, {}, 'StatefulSet'), workload('tool', 1)];
  const { status, text } = await drill(
    items,
    '--nodes 2 --ignore default/*/to* --fail-on degraded --markdown --no-advice',
  );
  expect(status).toBe(1);
  expect(text).toContain('# Failure drill: No outage, but 1 workload is degraded');
  expect(text).toContain("| StatefulSet default/vote | 3 | 1 | 1 | Down to 1 of 3 pods, which isn't a majority.");
  expect(text).not.toContain('default/tool');
});
