import { expect, test } from 'vitest';
import { type Anything, Bench } from '../../../../../tests/harness/controller-bench.ts';

const claim = (name: string, storage: string, spec: object = {}): Anything => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name, namespace: 'default' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } }, storageClassName: '', ...spec },
});
const volume = (name: string, storage: string, spec: object = {}): Anything => ({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name },
  spec: { capacity: { storage }, accessModes: ['ReadWriteOnce'], persistentVolumeReclaimPolicy: 'Retain', ...spec },
});
const phases = (bench: Bench): string[] =>
  [...bench.api.all('persistentvolumes'), ...bench.api.all('persistentvolumeclaims')].map(
    (one) => `${one.metadata.name} ${one.status?.phase}`,
  );

test('a claim takes the smallest volume that is large enough; when it goes the volume is released', () => {
  const bench = new Bench(['persistentvolume-binder']);
  for (const [name, size] of [
    ['small', '1Gi'],
    ['large', '10Gi'],
    ['right', '5Gi'],
  ])
    bench.api.put('persistentvolumes', volume(name, size));
  bench.api.put('persistentvolumeclaims', claim('data', '3Gi'));
  bench.run(2);
  expect(phases(bench)).toEqual(['small Available', 'large Available', 'right Bound', 'data Bound']);
  expect(bench.api.get('persistentvolumeclaims', 'default/data')).toMatchObject({
    spec: { volumeName: 'right' },
    status: { capacity: { storage: '5Gi' } },
  });
  bench.api.remove('persistentvolumeclaims', 'default/data');
  bench.run(2);
  expect(phases(bench)).toEqual(['small Available', 'large Available', 'right Released']);
});

test('a claim that nothing fits waits, until a volume comes', () => {
  const bench = new Bench(['persistentvolume-binder']);
  bench.api.put('persistentvolumeclaims', claim('data', '3Gi'));
  bench.run(2);
  expect(bench.events()[0]).toBe(
    'Normal FailedBinding: no persistent volumes available for this claim and no storage class is set',
  );
  bench.api.put('persistentvolumes', volume('late', '3Gi'));
  bench.run(2);
  expect(phases(bench)).toEqual(['late Bound', 'data Bound']);
});

/** Simulates an external provisioner that sees its name in the claim's annotations. */
function provision(bench: Bench, name: string): void {
  const asked = bench.api.get('persistentvolumeclaims', `default/${name}`);
  expect(asked.metadata.annotations['volume.kubernetes.io/storage-provisioner']).toBe('disk.csi.example.com');
  const { uid } = asked.metadata;
  bench.api.put(
    'persistentvolumes',
    volume(`pvc-${uid}`, '3Gi', {
      storageClassName: asked.spec.storageClassName,
      persistentVolumeReclaimPolicy: 'Delete',
      csi: { driver: 'disk.csi.example.com', volumeHandle: 'one' },
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace: 'default', name, uid },
    }),
  );
}

test('a class has its provisioner asked; what that made is bound, and released with the claim', () => {
  const bench = new Bench(['persistentvolume-binder']);
  bench.api.put('storageclasses', {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'fast' },
    provisioner: 'disk.csi.example.com',
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'Immediate',
  });
  bench.api.put('persistentvolumeclaims', claim('data', '3Gi', { storageClassName: 'fast' }));
  bench.run(3);
  expect(phases(bench)).toEqual(['data Pending']);
  provision(bench, 'data');
  bench.run(3);
  expect(phases(bench)[1]).toBe('data Bound');
  bench.api.remove('persistentvolumeclaims', 'default/data');
  bench.run(3);
  expect(phases(bench)[0]).toMatch(/^pvc-uid-\d+ Released$/);
});

test('a class that waits for the first consumer waits', () => {
  const bench = new Bench(['persistentvolume-binder']);
  bench.api.put('storageclasses', {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'local' },
    provisioner: 'disk.csi.example.com',
    volumeBindingMode: 'WaitForFirstConsumer',
  });
  bench.api.put('persistentvolumeclaims', claim('data', '3Gi', { storageClassName: 'local' }));
  bench.run(3);
  expect(bench.api.get('persistentvolumeclaims', 'default/data').metadata.annotations).toBeUndefined();
  bench.api.change('persistentvolumeclaims', 'default/data', (old) => ({
    ...old,
    metadata: { ...old.metadata, annotations: { 'volume.kubernetes.io/selected-node': 'node-0' } },
  }));
  bench.run(3);
  provision(bench, 'data');
  bench.run(3);
  expect(phases(bench)[1]).toBe('data Bound');
});

test('a claim that a pod uses outlives its deletion', () => {
  const bench = new Bench(['pvc-protection']);
  bench.api.put('persistentvolumeclaims', claim('data', '1Gi'));
  bench.api.put('pods', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'default' },
    spec: { nodeName: 'node-0', volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] },
  });
  bench.run(1);
  bench.api.remove('persistentvolumeclaims', 'default/data');
  bench.run(1);
  expect(bench.api.all('persistentvolumeclaims')).toHaveLength(1);
  bench.api.remove('pods', 'default/web');
  bench.run(1);
  expect(bench.api.all('persistentvolumeclaims')).toEqual([]);
});

const storageClass = (name: string, more: object = {}): Anything => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name, ...(more as { metadata?: object }).metadata },
  provisioner: 'disk.csi.example.com',
  volumeBindingMode: 'Immediate',
  ...Object.fromEntries(Object.entries(more).filter(([key]) => key !== 'metadata')),
});
const AS_DEFAULT = {
  metadata: { name: 'std', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
};

test('a volume with no more access modes than needed comes before a smaller one', () => {
  const bench = new Bench(['persistentvolume-binder']);
  bench.api.put('persistentvolumes', volume('small', '2Gi', { accessModes: ['ReadWriteOnce', 'ReadOnlyMany'] }));
  bench.api.put('persistentvolumes', volume('middle', '5Gi'));
  bench.api.put('persistentvolumes', volume('large', '10Gi'));
  bench.api.put('persistentvolumeclaims', claim('data', '1Gi'));
  bench.run(2);
  expect(phases(bench)).toEqual(['small Available', 'middle Bound', 'large Available', 'data Bound']);
});

test('a claim without a class gets the default one once there is one; the empty name is a name', () => {
  const bench = new Bench(['persistentvolume-binder']);
  bench.api.put('persistentvolumeclaims', claim('none', '1Gi', { storageClassName: undefined }));
  bench.api.put('persistentvolumeclaims', claim('empty', '1Gi'));
  bench.run(2);
  bench.api.put('storageclasses', storageClass('std', AS_DEFAULT));
  bench.run(20);
  provision(bench, 'none');
  bench.run(2);
  expect(bench.api.get('persistentvolumeclaims', 'default/none')).toMatchObject({
    spec: { storageClassName: 'std' },
    status: { phase: 'Bound' },
  });
  expect(bench.api.get('persistentvolumeclaims', 'default/empty')).toMatchObject({
    spec: { storageClassName: '' },
    status: { phase: 'Pending' },
  });
});

test.each<[string, object, string]>([
  [
    'a provisioner that is not installed',
    { provisioner: 'example.com/nobody' },
    "Normal ExternalProvisioning: Waiting for a volume to be created either by the external provisioner 'example.com/nobody' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.",
  ],
  [
    'a plugin that is no more',
    { provisioner: 'kubernetes.io/aws-ebs' },
    'Warning ProvisioningFailed: no volume plugin matched name: kubernetes.io/aws-ebs',
  ],
  [
    'a consumer',
    { volumeBindingMode: 'WaitForFirstConsumer' },
    'Normal WaitForFirstConsumer: waiting for first consumer to be created before binding',
  ],
])('a claim waits for %s, and says so', (_what, of, event) => {
  const bench = new Bench(['persistentvolume-binder']);
  bench.api.put('storageclasses', storageClass('some', of));
  bench.api.put('persistentvolumeclaims', claim('data', '1Gi', { storageClassName: 'some' }));
  bench.run(10);
  expect(bench.events()[0]).toBe(event);
  expect(phases(bench)).toEqual(['data Pending']);
});

test('a late-binding claim whose pods are there waits for them to be scheduled; one meant by hand is bound at once', () => {
  const bench = new Bench(['persistentvolume-binder']);
  bench.api.put('storageclasses', storageClass('late', { volumeBindingMode: 'WaitForFirstConsumer' }));
  for (const name of ['b', 'a'])
    bench.api.put('pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'default' },
      spec: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] },
    });
  bench.run(1);
  bench.api.put('persistentvolumeclaims', claim('data', '1Gi', { storageClassName: 'late' }));
  bench.run(2);
  expect(bench.events()[0]).toBe('Normal WaitForPodScheduled: waiting for pods a,b to be scheduled');
  bench.api.put(
    'persistentvolumes',
    volume('meant', '1Gi', { storageClassName: 'late', claimRef: { namespace: 'default', name: 'data' } }),
  );
  bench.run(20);
  expect(phases(bench)).toEqual(['meant Bound', 'data Bound']);
});

test.each<[string, object, string, string | undefined]>([
  ['below /tmp', { persistentVolumeReclaimPolicy: 'Delete', hostPath: { path: '/tmp/data' } }, 'gone', undefined],
  [
    'elsewhere',
    { persistentVolumeReclaimPolicy: 'Delete', hostPath: { path: '/data' } },
    'Failed',
    'Warning VolumeFailedDelete: host_path deleter only supports /tmp/.+ but received provided /data',
  ],
  [
    'on a share',
    { persistentVolumeReclaimPolicy: 'Delete', nfs: { server: 's', path: '/' } },
    'Failed',
    'Warning VolumeFailedDelete: error getting deleter volume plugin for volume "disk": no deletable volume plugin matched',
  ],
  [
    'of a node',
    { persistentVolumeReclaimPolicy: 'Delete', local: { path: '/data' } },
    'Failed',
    'Warning VolumeFailedDelete: error getting deleter volume plugin for volume "disk": no volume plugin matched',
  ],
  [
    'to be emptied',
    { persistentVolumeReclaimPolicy: 'Recycle', hostPath: { path: '/data' } },
    'Available',
    'Normal VolumeRecycled: Volume recycled',
  ],
  [
    'that nobody can empty',
    { persistentVolumeReclaimPolicy: 'Recycle', local: { path: '/data' } },
    'Failed',
    'Warning VolumeFailedRecycle: No recycler plugin found for the volume!',
  ],
])('what becomes of a volume %s when its claim is gone', (_what, spec, phase, event) => {
  const bench = new Bench(['persistentvolume-binder']);
  bench.api.put('persistentvolumes', volume('disk', '1Gi', spec));
  bench.api.put('persistentvolumeclaims', claim('data', '1Gi'));
  bench.run(2);
  bench.api.remove('persistentvolumeclaims', 'default/data');
  bench.run(2);
  expect(bench.api.all('persistentvolumes').map(({ status }) => status.phase)).toEqual(phase === 'gone' ? [] : [phase]);
  expect(bench.events().at(-1)).toBe(event);
});
