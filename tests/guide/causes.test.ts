import { afterAll, expect, test, vi } from 'vitest';
import type { CauseId } from '../../src/diagnosis/model.ts';
import { CAUSE_CASES, object, probe, shell, web } from '../harness/cause-cases.ts';
import { statusOf } from '../harness/status.ts';
import { workers, type SimulationCommand } from '../../src/protocol/index.ts';
import { startCluster } from '../harness/random-cluster.ts';

const topology = workers({ count: 3, dns: true, ingress: true, storage: true, metrics: true });
const cluster = await startCluster({ ...topology, networkPlugin: 'policy' });
afterAll(() => cluster.close());
const { store } = cluster;

/** A kubectl line, a command, an object to apply, seconds to wait, or a step that depends on the cluster. */
type Step = string | number | SimulationCommand | { readonly kind: string } | (() => Step);

/** Each case has a namespace of its own. */
let namespace = '';

async function perform(step: Step): Promise<void> {
  if (typeof step === 'function') return perform(step());
  if (typeof step === 'number') return cluster.wait(step);
  if (typeof step === 'string') return perform({ type: 'kubectl', line: `-n ${namespace} ${step}` });
  if ('kind' in step)
    return perform({ type: 'kubectl', line: `-n ${namespace} apply -f -`, stdin: JSON.stringify(step) });
  const { exitCode, stderr } = await cluster.run(step);
  expect(exitCode, stderr).toBe(0);
}

const firstPod = () =>
  store.world.object(store.world.byResource.keys('pods').find((key) => key.startsWith(`pods/${namespace}/`))!)!.object;
const fault = (name: string, target: string, more: object = {}) =>
  ({ type: 'fault', fault: name, target, ...more }) as SimulationCommand;
const onPod = (name: string) => () => fault(name, `${namespace}/${firstPod().metadata.name}/main`);
const traffic =
  (requestsPerSecond: number, more: object = {}) =>
  (): SimulationCommand => ({ type: 'traffic', service: `${namespace}/web`, requestsPerSecond, ...more });
const served = (deployment = web(), flags = '', more: object = {}): Step[] => [
  deployment,
  `expose deployment web --port=80 ${flags}`,
  9,
  traffic(6, more),
  2,
];
const onNode1 = web({}, { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } });
const patch = (spec: object) => `patch service web --type=merge -p '${JSON.stringify({ spec })}'`;
const policy = (type: string) =>
  object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', { podSelector: {}, policyTypes: [type] });
const client = (url: string) => web(shell(`while true; do wget -T 2 -qO- ${url}; sleep 2; done`));
const viaIngress = (requestsPerSecond: number, host: string): SimulationCommand => ({
  type: 'traffic',
  service: 'ingress-nginx/ingress-nginx-controller',
  requestsPerSecond,
  host,
});
const ingress = 'create ingress web --class=nginx --rule=web.example/*=web:80';
const stopped = (cause: CauseId, says: RegExp): Case => [
  cause,
  says,
  [fault('stop', `control-plane/${cause}`), 3],
  [fault('start', `control-plane/${cause}`), 45],
];

type Case = readonly [cause: CauseId, says: RegExp, steps: readonly Step[], undo?: readonly Step[]];

const cases: readonly Case[] = [
  ...CAUSE_CASES,
  ['cordon', /disabled on 3 nodes/, ['cordon node-1 node-2 node-3', web(), 2], ['uncordon node-1 node-2 node-3']],
  [
    'taint',
    /taint .* 3 nodes/,
    ['taint nodes node-1 node-2 node-3 a=b:NoSchedule', web(), 2],
    ['taint nodes node-1 node-2 node-3 a-'],
  ],
  [
    'unknownImage',
    /can't run this image/,
    [web({ image: 'ghcr.io/acme/worker:1', readinessProbe: { exec: { command: ['false'] }, periodSeconds: 1 } }), 30],
  ],
  ['crashed', /code 137.*restarted/, [web(), 8, onPod('crash-container'), 4]],
  ['failed', /`Error`/, ['run once --image=busybox:1.36 --restart=Never -- false', 12]],
  [
    'readiness',
    /^All user requests to web.*no ready endpoints.*readiness probe/,
    served(web({ readinessProbe: probe(81) })),
  ],
  ['quota', /quota keeps web/, ['create quota few --hard=pods=1', 1, web({}, {}, 2), 8]],
  [
    'webhook',
    /webhook blocks the new pods of web/,
    [
      () => ({
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: 'ValidatingWebhookConfiguration',
        metadata: { name: 'guard' },
        webhooks: [
          {
            name: 'pods.guard.example',
            admissionReviewVersions: ['v1'],
            sideEffects: 'None',
            clientConfig: { service: { name: 'guard', namespace } },
            rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
          },
        ],
      }),
      web(),
      3,
    ],
    ['delete validatingwebhookconfiguration guard'],
  ],
  [
    'finalizer',
    /finalizer/,
    [
      `run held --image=nginx:1.27 --overrides='{"metadata":{"finalizers":["a.b/c"]}}'`,
      5,
      'delete pod held --wait=false',
      15,
    ],
    [`patch pod held --type=merge -p '{"metadata":{"finalizers":null}}'`],
  ],
  ['hung', /^1 in 3 requests to web.*no probes/, [...served(web({}, {}, 3)), onPod('hang-container'), 18]],
  ['targetPort', /port `8080`, but its pods listen on `80`/, served(web(), '--target-port=8080')],
  ['selector', /`app=wep`/, [...served(), patch({ selector: { app: 'wep' } }), 4]],
  ['scaledToZero', /0 replicas/, [...served(), 'scale deployment web --replicas=0', 5]],
  ['noService', /doesn't exist/, [...served(), 'delete service web', 14]],
  ['servicePort', /no such port/, [...served(), patch({ ports: [{ port: 81, targetPort: 80 }] }), 14]],
  ['localPolicy', /`Local`/, [...served(), patch({ internalTrafficPolicy: 'Local' }), 14]],
  ['httpError', /HTTP 404/, served(web(), '', { path: '/missing' })],
  ['overload', /overloaded/, [...served(web({ resources: { limits: { cpu: '100m' } } })), traffic(100_000), 25]],
  ['policy', /deny blocks the users.*no ingress rule allows them to reach `web`/, [...served(), policy('Ingress'), 14]],
  ['recovering', /before the latest change/, [...served(), policy('Ingress'), 14, 'delete networkpolicy deny', 1]],
  ['policy', /blocks DNS/, [policy('Egress'), client('db'), 25]],
  ['unknownName', /no address for `db`/, [client('db'), 12]],
  [
    'dnsDown',
    /doesn't answer/,
    ['scale deployment coredns -n kube-system --replicas=0', client('db'), 25],
    ['scale deployment coredns -n kube-system --replicas=2'],
  ],
  ['noRoute', /other\.example.*404/, [viaIngress(6, 'other.example'), 3], [viaIngress(0, 'other.example')]],
  [
    'noService',
    /`web`, which doesn't exist/,
    [ingress, 3, viaIngress(6, 'web.example'), 3],
    [viaIngress(0, 'web.example')],
  ],
  [
    'targetPort',
    /port `81`/,
    [web(), 'expose deployment web --port=80 --target-port=81', ingress, 10, viaIngress(6, 'web.example'), 3],
    [viaIngress(0, 'web.example')],
  ],
  [
    'proxyDown',
    /kube-proxy on node-2/,
    [fault('stop', 'node-2/kube-proxy'), 25],
    [fault('start', 'node-2/kube-proxy')],
  ],
  [
    'proxyDown',
    /kube-proxy on node-2 can't reach/,
    [fault('cut', 'node-2/kube-proxy', { peer: 'kube-apiserver' }), 25],
    [fault('heal', 'node-2/kube-proxy', { peer: 'kube-apiserver' })],
  ],
  [
    'staleRules',
    /rules on node-2 are out of date/,
    [...served(), fault('freeze', 'node-2/kube-proxy'), 'delete pods --all', 20],
    [fault('thaw', 'node-2/kube-proxy')],
  ],
  [
    'cutOff',
    /from node-2 to web/,
    [...served(onNode1), fault('cut', 'node-1', { peer: 'node-2' }), 14],
    [fault('heal', 'node-1', { peer: 'node-2' })],
  ],
  [
    'powerOff',
    /node-1 has no power/,
    [...served(onNode1), fault('power-off', 'node-1'), 14],
    [fault('power-on', 'node-1'), 30],
  ],
  [
    'kubelet',
    /^All user requests.*kubelet on node-1/,
    [...served(onNode1), fault('freeze', 'node-1/kubelet'), 65],
    [fault('thaw', 'node-1/kubelet'), 15],
  ],
  [
    'partition',
    /node-1 is cut off/,
    [fault('cut', 'node-1', { peer: 'kube-apiserver' }), 5],
    [fault('heal', 'node-1', { peer: 'kube-apiserver' }), 15],
  ],
  [
    'runtime',
    /containerd on node-1/,
    [fault('stop', 'node-1/containerd'), 5],
    [fault('start', 'node-1/containerd'), 15],
  ],
  ['podNetwork', /plugin on node-1/, [fault('stop', 'node-1/cni'), onNode1, 12], [fault('start', 'node-1/cni')]],
  stopped('kube-scheduler', /won't be scheduled/),
  stopped('kube-controller-manager', /won't be replaced/),
  stopped('kube-apiserver', /API is unavailable/),
  stopped('etcd', /can't be stored/),
  [
    'kube-apiserver',
    /^All user requests.*hasn't run since node-1 restarted/,
    [
      ...served(onNode1),
      fault('stop', 'kube-apiserver'),
      fault('power-off', 'node-1'),
      5,
      fault('power-on', 'node-1'),
      45,
    ],
    [fault('start', 'kube-apiserver'), 70],
  ],
  [
    'memoryPressure',
    /node-2 is low on memory/,
    [fault('fill-memory', 'node-2', { percent: 100 }), 25],
    [fault('fill-memory', 'node-2', { percent: 0 })],
  ],
  [
    'diskPressure',
    /node-1 is low on disk space.*evicted/,
    [web({}, {}, 3), 8, fault('fill-disk', 'node-1'), 40],
    [fault('fill-disk', 'node-1', { percent: 0 })],
  ],
  [
    'evicted',
    /were evicted from node-3/,
    [web({}, {}, 3), 8, fault('fill-disk', 'node-3'), 30, fault('fill-disk', 'node-3', { percent: 0 }), 330],
  ],
];

test.each(cases.map((row, index) => [row[0], index, row] as const))('names %s (case %i)', async (_, index, row) => {
  const [cause, says, steps, undo = []] = row;
  namespace = `case-${index}`;
  await cluster.kubectl(`create namespace ${namespace}`);
  try {
    for (const step of steps) await perform(step);
    const { problems, headline } = await statusOf(store);
    const [lead] = problems;
    expect(`${lead?.cause}: ${lead?.title} ${lead?.text}`).toMatch(new RegExp(`^${cause}: `));
    expect(`${lead!.title} ${lead!.text}`).toMatch(says);
    expect(headline.topic).toMatch(
      lead!.isOutage || lead!.isNodeFailure
        ? /outage|action/
        : lead!.isQuiet
          ? /problem|action/
          : cause === 'overload'
            ? /load/
            : /problem/,
    );
    const { subject } = lead!.view;
    expect(subject === undefined || !!(store.world.object(subject) ?? store.world.get('actors', subject))).toBe(true);
    const [korean] = (await statusOf(store, 'ko')).problems;
    expect(korean!.title + korean!.text).toMatch(/[가-힣]/);
    expect(JSON.stringify([lead, korean])).not.toMatch(/\{\{|undefined|``|\(가\)|\(를\)|\(는\)|cause\./);
    const thenUs = store.playback.getState().nowUs;
    // The command is valid. Without the API it fails, and so does describing a missing claim, which is the point.
    if (!/^(kube-apiserver|etcd|claim)$/.test(cause)) await perform({ type: 'kubectl', line: lead!.command });
    // The past is explained as it was.
    for (const step of undo) await perform(step);
    await perform('delete deployments,jobs,ingresses --all --wait=false');
    store.seek(thenUs);
    if (!lead!.title.startsWith('A request')) expect((await statusOf(store)).problems[0]?.cause).toBe(cause);
  } finally {
    store.toPresent();
    await cluster.run(traffic(0)());
    await cluster.kubectl(`delete namespace ${namespace} --wait=false`);
    await cluster.wait(16);
  }
});

test("a sandbox that fails for another reason isn't blamed on the network plugin", async () => {
  namespace = 'sandbox';
  const runtime = { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', metadata: { name: 'kata' }, handler: 'kata' };
  for (const step of ['create namespace sandbox', runtime, 1, web({}, { runtimeClassName: 'kata' }), 30])
    await perform(step);
  const { problems } = await statusOf(store);
  expect(problems.filter(({ keys }) => keys.includes('deployments/sandbox/web'))).toMatchObject([
    { cause: 'notReady', detail: expect.stringContaining('no runtime for "kata"') },
  ]);
  await perform('delete deployment web');
});

test("a class's status leaves out a student's problem", async () => {
  namespace = 'student-ana';
  for (const step of ['create namespace student-ana', 1, 'run rude --image=nginx:no-such-tag', 10]) await perform(step);
  const said = async () => JSON.stringify((await statusOf(store)).problems);
  expect(await said()).toContain('rude');
  const inClass = vi.spyOn(store, 'isInClass', 'get').mockReturnValue(true);
  expect(await said()).not.toContain('rude');
  inClass.mockRestore();
});
