import { expect, test } from 'vitest';
import { type Anything, Bench } from '../../../../../tests/harness/controller-bench.ts';

const set = (replicas: number, spec: object = {}): Anything => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'db', namespace: 'default' },
  spec: {
    replicas,
    serviceName: 'db',
    podManagementPolicy: 'OrderedReady',
    selector: { matchLabels: { app: 'db' } },
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
    template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'c', image: 'db:1' }] } },
    ...spec,
  },
});

function start(replicas: number, spec: object = {}): Bench {
  const bench = new Bench(['statefulset']);
  bench.api.put('statefulsets', set(replicas, spec));
  bench.run(1);
  return bench;
}

const names = (bench: Bench): string[] => bench.api.all('pods').map((pod) => pod.metadata.name);
const round = (bench: Bench): void => {
  bench.runPods();
  bench.run(1);
  bench.killPods();
  bench.run(1);
};
const scale = (bench: Bench, replicas: number): void => {
  bench.api.change('statefulsets', 'default/db', (old) => ({ ...old, spec: { ...old.spec, replicas } }));
  bench.run(1);
};

test('pods come one after another, each when the one before is ready', () => {
  const bench = start(3);
  expect(names(bench)).toEqual(['db-0']);
  round(bench);
  expect(names(bench)).toEqual(['db-0', 'db-1']);
  round(bench);
  round(bench);
  expect(names(bench)).toEqual(['db-0', 'db-1', 'db-2']);
  expect(bench.events().slice(0, 2)).toEqual([
    'Normal SuccessfulCreate: create Pod db-0 in StatefulSet db successful',
    'Normal SuccessfulCreate: create Pod db-1 in StatefulSet db successful',
  ]);
  const { status } = bench.api.get('statefulsets', 'default/db');
  expect(status).toMatchObject({
    replicas: 3,
    readyReplicas: 3,
    availableReplicas: 3,
    currentReplicas: 3,
    updatedReplicas: 3,
    observedGeneration: 1,
  });
  expect(bench.api.get('pods', 'default/db-1')).toMatchObject({
    metadata: { labels: { 'apps.kubernetes.io/pod-index': '1', 'statefulset.kubernetes.io/pod-name': 'db-1' } },
    spec: { hostname: 'db-1', subdomain: 'db' },
  });
});

test('scaling down takes the highest, waiting until each is gone', () => {
  const bench = start(3);
  for (let i = 0; i < 4; i++) round(bench);
  scale(bench, 1);
  const dying = (): string[] =>
    bench.api
      .all('pods')
      .filter((pod) => pod.metadata.deletionTimestamp)
      .map((pod) => pod.metadata.name);
  expect(dying()).toEqual(['db-2']);
  bench.killPods();
  bench.run(1);
  expect(dying()).toEqual(['db-1']);
  bench.killPods();
  bench.run(1);
  expect(names(bench)).toEqual(['db-0']);
});

test('a pod that is ready a little after a look at it counts as available only at the look after the next', () => {
  const bench = start(2, { minReadySeconds: 5 });
  bench.runPods();
  // Syncs are minReadySeconds apart, and the one at the fifth second is too early.
  bench.run(8.5);
  expect(names(bench)).toEqual(['db-0']);
  bench.run(1);
  expect(names(bench)).toEqual(['db-0', 'db-1']);
});

test('parallel: all at once', () => {
  expect(names(start(4, { podManagementPolicy: 'Parallel' }))).toEqual(['db-0', 'db-1', 'db-2', 'db-3']);
});

test('parallel: an update does not wait for the pods that scaling down takes', () => {
  const bench = start(4, { podManagementPolicy: 'Parallel' });
  round(bench);
  bench.api.change('statefulsets', 'default/db', (old) => ({
    ...old,
    spec: {
      ...old.spec,
      replicas: 2,
      template: { ...old.spec.template, spec: { containers: [{ name: 'c', image: 'db:2' }] } },
    },
  }));
  bench.run(1);
  const dying = bench.api
    .all('pods')
    .filter((pod) => pod.metadata.deletionTimestamp)
    .map((pod) => pod.metadata.name);
  expect(dying.sort()).toEqual(['db-1', 'db-2', 'db-3']);
});

test('an update goes from the highest down to the partition', () => {
  const bench = start(3, { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 1 } } });
  for (let i = 0; i < 4; i++) round(bench);
  bench.api.change('statefulsets', 'default/db', (old) => ({
    ...old,
    spec: { ...old.spec, template: { ...old.spec.template, spec: { containers: [{ name: 'c', image: 'db:2' }] } } },
  }));
  bench.run(1);
  for (let i = 0; i < 8; i++) round(bench);
  expect(bench.whys('statefulset.deleted-pod')).toEqual(
    ['db-2', 'db-1'].map((pod) => `statefulset.deleted-pod {"pod":"${pod}","statefulset":"db","reason":"update"}`),
  );
  expect(
    names(bench)
      .sort()
      .map((name) => bench.api.get('pods', `default/${name}`).spec.containers[0].image),
  ).toEqual(['db:1', 'db:2', 'db:2']);
  const { status } = bench.api.get('statefulsets', 'default/db');
  expect(status.updatedReplicas).toBe(2);
  expect(status.currentRevision).not.toBe(status.updateRevision);
  expect(bench.api.all('controllerrevisions').map((revision) => revision.revision)).toEqual([1, 2]);
});

test('a partition counts replicas, wherever their ordinals start', () => {
  const bench = start(3, {
    ordinals: { start: 5 },
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 2 } },
  });
  for (let i = 0; i < 4; i++) round(bench);
  bench.api.change('statefulsets', 'default/db', (old) => ({
    ...old,
    spec: { ...old.spec, template: { ...old.spec.template, spec: { containers: [{ name: 'c', image: 'db:2' }] } } },
  }));
  bench.run(1);
  for (let i = 0; i < 4; i++) round(bench);
  expect(
    bench.api
      .all('pods')
      .map((pod) => `${pod.metadata.name} ${pod.spec.containers[0].image}`)
      .sort(),
  ).toEqual(['db-5 db:1', 'db-6 db:1', 'db-7 db:2']);
});

test('a pod that ended is deleted and made again', () => {
  const bench = start(1);
  round(bench);
  bench.api.change('pods', 'default/db-0', (pod) => ({ ...pod, status: { phase: 'Failed' } }));
  bench.run(1);
  bench.killPods();
  bench.run(1);
  expect(bench.api.get('pods', 'default/db-0').status.phase).toBe('Pending');
  expect(bench.events()).toEqual([
    'Normal SuccessfulCreate: create Pod db-0 in StatefulSet db successful',
    'Normal SuccessfulDelete: delete Pod db-0 in StatefulSet db successful',
  ]);
});

test('each pod gets its claims', () => {
  const bench = start(1, {
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'] } }],
  });
  expect(bench.api.all('persistentvolumeclaims').map((claim) => claim.metadata.name)).toEqual(['data-db-0']);
  expect(bench.api.get('pods', 'default/db-0').spec.volumes).toEqual([
    { name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } },
  ]);
  expect(bench.events()[0]).toBe('Normal SuccessfulCreate: create Claim data-db-0 Pod db-0 in StatefulSet db success');
});

const claims = {
  volumeClaimTemplates: [
    {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    },
  ],
};
const ownersOf = (bench: Bench): string[][] =>
  bench.api
    .all('persistentvolumeclaims')
    .map(({ metadata }) => (metadata.ownerReferences ?? []).map((owner: Anything) => `${owner.kind}/${owner.name}`));

test('claims that go when scaled down belong to the condemned pod, and to nobody again when the policy says so', () => {
  const bench = start(2, {
    ...claims,
    podManagementPolicy: 'Parallel',
    persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete', whenDeleted: 'Retain' },
  });
  round(bench);
  expect(ownersOf(bench)).toEqual([[], []]);
  scale(bench, 1);
  expect(ownersOf(bench)).toEqual([[], ['Pod/db-1']]);
  scale(bench, 2);
  expect(ownersOf(bench)).toEqual([[], []]);
});

test('a new pod waits until the claim of the one before it is gone', () => {
  const bench = start(1, {
    ...claims,
    persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete', whenDeleted: 'Retain' },
  });
  round(bench);
  scale(bench, 0);
  bench.killPods();
  bench.run(1);
  scale(bench, 1);
  expect(names(bench)).toEqual([]);
  bench.api.remove('persistentvolumeclaims', 'default/data-db-0');
  bench.run(1);
  expect(names(bench)).toEqual(['db-0']);
  expect(ownersOf(bench)).toEqual([[]]);
});

test('claims that go with the set belong to it', () => {
  const bench = start(1, {
    ...claims,
    persistentVolumeClaimRetentionPolicy: { whenScaled: 'Retain', whenDeleted: 'Delete' },
  });
  round(bench);
  expect(ownersOf(bench)).toEqual([['StatefulSet/db']]);
});
