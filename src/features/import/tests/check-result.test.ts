import { expect, test, vi } from 'vitest';
import * as logic from '../logic/index.ts';
import { core, deployment, job, joined, service } from './manifests.ts';
import { checkFolder, folderOf } from './run-check.ts';

const check = (text: string, ...flags: string[]) => checkFolder(folderOf({ 'app.yaml': text }), ...flags);
const ownImage = deployment('ports: [{containerPort: 80}]');
const nginx = deployment('ports: [{containerPort: 80}]', '', 'nginx:1.27');
const wrongPort = service.replace('port: 80', 'port: 80, targetPort: 8080');
const huge = deployment('resources: {requests: {memory: 64Gi}}').replaceAll('web', 'big');
const custom = (kind: string, spec: string) => core(kind, 'web', `spec: ${spec}`).replace('v1', 'example.com/v1');
const cronJob = (schedule: string, container = '') => `apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "${schedule}"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: acme/a:1${container}}]}}}}
`;

test.each([
  ['only a custom resource', custom('Rollout', '{replicas: 1}'), ['nothingRan'], 'built-in workloads'],
  ['only configuration', core('ConfigMap', 'a'), ['nothingRan'], 'No pod ran'],
  [
    'a custom workload beside one that runs',
    joined(nginx, custom('Rollout', '{template: {spec: {containers: [{name: a, image: a}]}}}')),
    ['notSimulated'],
    'Rollout web',
  ],
  [
    "a Service for an operator's pods",
    joined(
      nginx,
      custom('Cluster', '{}').replace('web', 'pg'),
      core('Service', 'console', 'spec: {selector: {example.com/cluster: pg}, ports: [{port: 80}]}'),
    ),
    ['noResponse'],
    'real cluster',
  ],
  ['no response', joined(ownImage, wrongPort), ['noResponse'], 'declare it as a containerPort'],
  ['a workload that fits no node', joined(nginx, service, huge), ['notReady'], '--memory'],
  [
    'a workload with one pod too many for the nodes',
    deployment('resources: {requests: {cpu: 3}}').replace('spec:', '$&\n  replicas: 4'),
    ['notReady'],
    '--nodes',
  ],
  ['a limit of Kubeglass', deployment('args: [/missing.conf]', '', 'redis'), ['notReady'], 'real cluster'],
  [
    'a CronJob whose pod fits no node',
    cronJob('* * * * *', ', resources: {requests: {cpu: 64}}'),
    ['notReady'],
    'CronJob',
  ],
])("%s: couldn't tell", async (_, text, reasons, advice) => {
  const { code, out } = await check(text, '--json');
  const { result, failures, doubts } = JSON.parse(out);
  expect([code, result, failures]).toEqual([3, 'couldNotTell', 0]);
  expect(doubts).toMatchObject(reasons.map((reason) => ({ reason, message: expect.stringContaining(advice) })));
});

test("the text ends with why it couldn't tell, and never says that no mistake was found", async () => {
  const { out } = await check(core('ConfigMap', 'a'));
  expect(out).toMatch(/Couldn't tell whether the app works\. No pod ran[^]*them\.$/);
  expect(out).not.toContain('No mistakes');
});

test.each([
  ['a worker without users', ownImage],
  ["a CronJob that isn't due", cronJob('0 3 1 1 *')],
  ['a CronJob that is due', cronJob('* * * * *')],
  ['zero replicas', ownImage.replace('spec:', '$&\n  replicas: 0')],
  ['zero replicas with a suspected image', deployment('', '', 'ngnix').replace('spec:', '$&\n  replicas: 0')],
  ['zero replicas behind a Service', joined(ownImage.replace('spec:', '$&\n  replicas: 0'), service)],
  [
    'a Service for one pod of a StatefulSet with zero replicas',
    joined(
      ownImage.replace('Deployment', 'StatefulSet').replace('spec:', '$&\n  replicas: 0'),
      core('Service', 'web-0', 'spec: {selector: {statefulset.kubernetes.io/pod-name: web-0}, ports: [{port: 5432}]}'),
    ),
  ],
  ['a finished Job', job('["true"]')],
  ['a Job that was deleted when it finished', job('["true"]', 'ttlSecondsAfterFinished: 0')],
  [
    'an exported Job',
    job('["true"]', 'selector: {matchLabels: {controller-uid: a1}}')
      .replace('name: count}', 'name: count, uid: a1}')
      .replace('template:', '$&\n    metadata: {labels: {controller-uid: a1}}'),
  ],
  ['a suspended Job', job('["true"]', 'suspend: true')],
  ['a custom resource that only configures', joined(nginx, custom('Certificate', '{}'))],
])('%s passes', async (_, text) => {
  const { code, out } = await check(text, '--json');
  expect([code, JSON.parse(out)]).toMatchObject([0, { result: 'passed', doubts: [] }]);
});

test('a failure outranks a doubt, and so does a suspected mistake with --strict', async () => {
  for (const run of [await check(joined(nginx, wrongPort, huge), '--json'), await check(huge, '--json', '--strict')])
    expect([run.code, JSON.parse(run.out).result]).toEqual([1, 'failed']);
  expect((await check(core('ConfigMap', 'a'), '--strict')).code).toBe(3);
});

test("a crash of Kubeglass isn't the user's failure", async () => {
  vi.spyOn(logic, 'runImport').mockImplementationOnce(() => {
    throw new Error('broken invariant');
  });
  expect(await check(nginx)).toMatchObject({ code: 3, out: '', error: expect.stringContaining('Kubeglass crashed') });
});

test('a pass names what it assumed', async () => {
  const text = joined(deployment('envFrom: [{secretRef: {name: login}}]'), custom('Certificate', '{}'));
  expect((await check(text)).out).toMatch(
    /No mistakes found, assuming .*\(Secret login\), and .*\(Certificate web\)\.$/,
  );
});

test('a pass names a Job that is still running', async () => {
  expect((await check(job('[sleep, "900"]'))).out).toMatch(/No mistakes found, assuming .*\(Job count\)\.$/);
});

test("a number of pods that only Kubeglass can't accept is too large, and no failure", async () => {
  const spec = 'spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 1000000}';
  const text = joined(nginx, core('HorizontalPodAutoscaler', 'web', spec).replace('v1', 'autoscaling/v2'));
  expect(await check(text)).toMatchObject({ code: 2, error: expect.stringContaining('lower their replicas') });
});

const exported = (text: string) => text.replace('name: web', '$&\n  uid: a1\n  resourceVersion: "7"');
const pod = (owner: string) => `apiVersion: v1
kind: Pod
metadata: {name: web-1, uid: b2, labels: {app: web}${owner}}
spec: {nodeName: real-node, containers: [{name: web, image: "nginx:1.27"}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
`;

test.each([
  ['a uid', exported(nginx)],
  ['a status', `${exported(nginx)}status: {replicas: 1, readyReplicas: 1}\n`],
  ['a Ready pod', pod('')],
  [
    "a controller's Ready pod",
    joined(
      exported(nginx),
      pod(', ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-a, uid: c3, controller: true}]'),
    ),
  ],
])('an exported manifest with %s is checked as it is written', async (_, text) => {
  expect(await check(joined(text, wrongPort))).toMatchObject({ code: 1, out: expect.stringContaining('targetPort') });
  expect(await check(joined(text, service))).toMatchObject({ code: 0 });
});

test("a pod that wasn't Ready fails a dump that has no Nodes", async () => {
  const owner = ', ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-a, uid: c3, controller: true}]';
  const run = await check(pod(owner).replace('"True"', '"False"'));
  expect(run).toMatchObject({ code: 1, out: expect.stringContaining("web-1 wasn't Ready in the dump") });
});
