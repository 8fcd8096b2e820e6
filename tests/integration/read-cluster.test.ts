import { describe, expect, test } from 'vitest';
import { World } from '../../src/world/world.ts';
import { endpointsOf, slicesOf } from '../../src/read-cluster/endpoints.ts';
import { hasPower, isPoweredOff, nodeHealthOf } from '../../src/read-cluster/nodes.ts';
import { keyOf } from '../../src/read-cluster/objects.ts';
import { ownersOf, templateOwnerOf, topOwnerKeyOf, workloadKeyOf } from '../../src/read-cluster/owners.ts';
import { podStateOf, statusTone } from '../../src/read-cluster/pod-status.ts';
import { isActive } from '../../src/read-cluster/pods.ts';
import { selects } from '../../src/read-cluster/selectors.ts';
import { podsOf, templateOf } from '../../src/read-cluster/workloads.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';

/** An object in the namespace `a`. Its ID, such as `Pod/web`, is also its UID. */
function made(id: string, owner?: string, fields: Partial<KubeObject> = {}) {
  const referenceTo = (uid: string) => ({ apiVersion: 'v1', kind: uid.split('/')[0], name: uid.split('/')[1], uid });
  const { apiVersion, kind, name } = referenceTo(id);
  const ownerReferences = owner ? [{ ...referenceTo(owner), controller: true }] : [];
  const metadata = { name, namespace: 'a', uid: id, ownerReferences, ...fields.metadata };
  return {
    resource: `${kind.toLowerCase().replace(/y$/, 'ie')}s`,
    cells: {},
    object: { apiVersion, kind, ...fields, metadata },
  };
}

function put(world: World, table: string, key: string, after: object) {
  world.append([{ atUs: 0, span: 0, table, key, after } as never], true);
}

function worldOf(...records: ReturnType<typeof made>[]) {
  const world = new World();
  for (const record of records) put(world, 'objects', keyOf(record), record);
  return world;
}

const readiness = (status: string) => ({ phase: 'Running', conditions: [{ type: 'Ready', status }] });

describe('owners and pods', () => {
  const world = worldOf(
    made('Deployment/web'),
    made('ReplicaSet/web-1', 'Deployment/web'),
    made('ReplicaSet/web-2', 'Deployment/web'),
    made('Pod/new', 'ReplicaSet/web-2'),
    made('Pod/old', 'ReplicaSet/web-1', { metadata: { deletionTimestamp: '2025-01-01T00:00:30Z' } }),
    made('CronJob/report'),
    made('Job/report-1', 'CronJob/report'),
    made('Pod/report', 'Job/report-1', { status: { phase: 'Succeeded' } }),
    made('Database/db'),
    made('StatefulSet/db', 'Database/db'),
    made('ControllerRevision/db-1', 'StatefulSet/db'),
    made('Pod/db-0', 'StatefulSet/db'),
    made('Pod/orphan', 'ReplicaSet/gone'),
    made('Pod/bare'),
    made('Deployment/loop', 'ReplicaSet/loop'),
    made('ReplicaSet/loop', 'Deployment/loop'),
    made('Pod/loop', 'ReplicaSet/loop'),
  );

  test.each([
    ['new', 'deployments/a/web', 'deployments/a/web', 'deployments/a/web'],
    ['report', 'cronjobs/a/report', 'cronjobs/a/report', 'jobs/a/report-1'],
    ['db-0', 'statefulsets/a/db', 'databases/a/db', 'statefulsets/a/db'],
    ['orphan', 'pods/a/orphan', 'replicasets/a/gone', 'replicasets/a/gone'],
    ['bare', 'pods/a/bare', 'pods/a/bare', undefined],
    ['loop', 'deployments/a/loop', 'deployments/a/loop', 'deployments/a/loop'],
  ])('the pod %s belongs to %s, is grouped under %s and follows the template of %s', (name, ...expected) => {
    const pod = world.object(`pods/a/${name}`)!;
    expect([workloadKeyOf(world, pod), topOwnerKeyOf(world, pod), templateOwnerOf(world, pod)?.key]).toEqual(expected);
  });

  test.each([
    ['deployments/a/web', ['old', 'new'], 1],
    ['replicasets/a/web-2', ['new'], 1],
    ['cronjobs/a/report', ['report'], 0],
    ['statefulsets/a/db', ['db-0'], 1],
    ['pods/a/bare', ['bare'], 1],
    ['deployments/a/loop', ['loop'], 1],
  ])('%s has the pods %j, of which %i count as replicas', (key, names, active) => {
    const pods = podsOf(world, world.object(key)!);
    expect(pods.map(({ object }) => object.metadata.name)).toEqual(names);
    expect(pods.filter(isActive)).toHaveLength(active);
  });

  test('a cluster of bare objects has the same owners', () => {
    const bare = { object: (key: string) => world.object(key)?.object };
    const owners = ownersOf(bare, bare.object('pods/a/new')!);
    expect(owners.map(({ key }) => key)).toEqual(['replicasets/a/web-2', 'deployments/a/web']);
  });
});

test.each([
  ['Service', { selector: { app: 'web' } }, true],
  ['Service', { selector: { app: 'web', tier: 'front' } }, false],
  ['Service', { selector: {} }, false],
  ['NetworkPolicy', { podSelector: {} }, true],
  ['PodDisruptionBudget', {}, false],
  ['PodDisruptionBudget', { selector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } }, true],
])('a %s with %j selects app=web in its own namespace: %s', (kind, spec, expected) => {
  const [selecting, metadata] = [made(`${kind}/x`, undefined, { spec }), { labels: { app: 'web' } }];
  const cronJob = made('CronJob/x', undefined, { spec: { jobTemplate: { spec: { template: { metadata } } } } });
  expect(selects(selecting, made('Pod/x', undefined, { metadata }))).toBe(expected);
  expect(selects(selecting.object, templateOf(cronJob))).toBe(expected);
  expect(selects(selecting, { metadata: { ...metadata, namespace: 'b' } })).toBe(false);
});

test.each([
  ['Running', true, 'ok'],
  ['Running', false, 'wait'],
  ['Init:CrashLoopBackOff', false, 'bad'],
  ['Completed', false, 'done'],
  ['Unknown', false, 'lost'],
  ['ContainerCreating', false, 'wait'],
])('the status %s (Ready: %s) has the tone %s', (status, isReady, tone) => {
  expect(statusTone(status, isReady)).toBe(tone);
});

test.each([
  [true, 'True', 'Ready', 'ok'],
  [false, 'True', 'Ready', 'dead'],
  [true, 'Unknown', 'Unknown', 'unreachable'],
])('with power %s and Ready=%s, a node is %s and its pod is %s', (powered, ready, health, state) => {
  const pod = made('Pod/web', undefined, { spec: { nodeName: 'n' }, status: readiness('True') });
  const sliceOf = (ip: string) =>
    made(`EndpointSlice/${ip}`, undefined, {
      metadata: { labels: { 'kubernetes.io/service-name': 'web' } },
      endpoints: [{ addresses: [ip], nodeName: 'n', targetRef: { namespace: 'a', name: 'web' } }],
    });
  const world = worldOf(pod, sliceOf('10.0.0.1'), sliceOf('fd00::1'));
  put(world, 'machines', 'n', { name: 'n', role: 'worker', powered });
  put(world, 'objects', 'nodes/n', made('Node/n', undefined, { status: readiness(ready) }));
  expect(nodeHealthOf(world.object('nodes/n')).status).toBe(health);
  expect(podStateOf(world, pod)).toBe(state);
  expect(endpointsOf(world, 'services/a/web')).toMatchObject([{ pod: 'pods/a/web', ready: true, dead: !powered }]);
});

test('the node of an unscheduled pod is neither on nor off', () => {
  expect([hasPower(new World(), ''), isPoweredOff(new World(), '')]).toEqual([false, false]);
});

test('an EndpointSlice belongs to the Service that its label names now', () => {
  const sliceFor = (name: string) =>
    made('EndpointSlice/x', undefined, { metadata: { labels: { 'kubernetes.io/service-name': name } } });
  const world = worldOf(sliceFor('typo'));
  expect(slicesOf(world, 'services/a/web')).toEqual([]);
  put(world, 'objects', 'endpointslices/a/x', sliceFor('web'));
  expect(slicesOf(world, 'services/a/web')).toHaveLength(1);
});
