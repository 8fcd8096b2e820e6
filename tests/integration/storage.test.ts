import { expect, test } from 'vitest';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import type { StorageInspection } from '../../src/protocol/insides/storage.ts';
import { World } from '../harness/world.ts';

const SECOND = 1_000_000;
const listOf = (items: readonly object[]): string => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });

/** A cluster with storage, whose nodes alternate between zone-a and zone-b. */
class StorageWorld extends World {
  constructor(seed: string, count = 3) {
    super('');
    this.create(workers({ count, zones: ['zone-a', 'zone-b'], storage: true }), seed);
  }

  kubectl(line: string, manifest?: object | readonly object[]): string {
    const stdin = manifest === undefined ? undefined : listOf([manifest].flat());
    const { stdout, stderr } = this.execute({ type: 'kubectl', line: `kubectl ${line}`, stdin });
    return (stdout + stderr).trim();
  }

  apply(...manifests: readonly object[]): void {
    this.kubectl('apply -f -', manifests);
  }

  seconds(count: number): void {
    this.advance(count * SECOND);
  }

  one(key: string): KubeObject {
    return this.cluster.object(key)!;
  }

  node(pod: string): string {
    return this.one(`pods/default/${pod}`)?.spec?.nodeName ?? '';
  }

  ready(pod: string): boolean {
    return (
      this.one(`pods/default/${pod}`)?.status?.conditions?.some(
        (condition: { type: string; status: string }) => condition.type === 'Ready' && condition.status === 'True',
      ) ?? false
    );
  }

  fault(fault: 'power-off' | 'cut' | 'crash', target: string, peer?: string): void {
    this.execute({ type: 'fault', fault, target: [target], ...(peer === undefined ? {} : { peer }) });
  }

  disks(): StorageInspection['list'] {
    return (this.cluster.findActor('outside/storage')!.inspect!() as StorageInspection).list;
  }

  messages(name: string): string[] {
    return this.cluster
      .objects('events')
      .filter((event) => event.involvedObject?.name === name || event.regarding?.name === name)
      .map((event) => `${event.reason}: ${event.message ?? event.note}`);
  }
}

const claim = (name: string, storageClassName: string, storage = '1Gi', modes = ['ReadWriteOnce']): object => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name },
  spec: { accessModes: modes, storageClassName, resources: { requests: { storage } } },
});
const pod = (
  name: string,
  spec: object,
  volume: object = { persistentVolumeClaim: { claimName: 'data' } },
): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: {
    terminationGracePeriodSeconds: 1,
    containers: [
      { name: 'c', image: 'busybox', command: ['sleep', 'infinity'], volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    ],
    volumes: [{ name: 'v', ...volume }],
    ...spec,
  },
});
const onNode = (name: string): object => ({ nodeSelector: { 'kubernetes.io/hostname': name } });

test('a late claim gets its disk in the zone of the pod’s node; the pod can go nowhere else afterwards', () => {
  const world = new StorageWorld('zones');
  world.apply(claim('data', 'standard'), pod('first', onNode('node-2')));
  world.seconds(40);
  expect(world.ready('first')).toBe(true);
  expect(world.disks()).toMatchObject([
    { driver: 'disk.csi.kubeglass.dev', place: 'zone-b', attachedTo: 'node-2', mountedOn: ['node-2'] },
  ]);
  expect(world.one('csinodes/node-2').spec.drivers.map(({ name }: { name: string }) => name)).toEqual([
    'disk.csi.kubeglass.dev',
    'local.csi.kubeglass.dev',
    'nfs.csi.kubeglass.dev',
  ]);
  world.kubectl('delete pod first');
  world.apply(pod('second', onNode('node-1')));
  world.seconds(20);
  expect(world.messages('second')[0]).toContain('1 node(s) had volume node affinity conflict');
});

test('a StatefulSet finds what it wrote on whatever node of the zone its pod comes up again', () => {
  const world = new StorageWorld('stateful');
  world.apply({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db' },
    spec: {
      serviceName: 'db',
      replicas: 3,
      selector: { matchLabels: { app: 'db' } },
      template: {
        metadata: { labels: { app: 'db' } },
        spec: {
          terminationGracePeriodSeconds: 1,
          containers: [
            {
              name: 'c',
              image: 'busybox',
              command: ['sleep', 'infinity'],
              volumeMounts: [{ name: 'v', mountPath: '/v' }],
            },
          ],
        },
      },
      volumeClaimTemplates: [
        {
          metadata: { name: 'v' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
        },
      ],
    },
  });
  world.seconds(90);
  const names = ['db-0', 'db-1', 'db-2'];
  expect(names.map((name) => world.ready(name))).toEqual([true, true, true]);
  for (const name of names) world.kubectl(`exec ${name} -- sh -c 'echo ${name} > /v/who'`);
  const mover = names.find((name) => ['node-1', 'node-3'].includes(world.node(name)))!;
  const from = world.node(mover);
  world.kubectl(`cordon ${from}`);
  world.kubectl('delete pod db-0 db-1 db-2');
  world.seconds(120);
  expect(world.node(mover)).toBe(from === 'node-1' ? 'node-3' : 'node-1');
  expect(names.map((name) => world.kubectl(`exec ${name} -- cat /v/who`))).toEqual(names);
});

test('a node that was cut off and lost its disk writes into nothing', () => {
  const world = new StorageWorld('stale');
  const late = {
    containers: [
      {
        name: 'c',
        image: 'busybox',
        command: ['sh', '-c', 'echo before > /v/note; sleep 640; echo late > /v/note; sleep 1000'],
        volumeMounts: [{ name: 'v', mountPath: '/v' }],
      },
    ],
  };
  world.apply(claim('data', 'standard'), pod('old', { ...onNode('node-1'), ...late }));
  world.seconds(40);
  const [{ handle }] = world.disks();
  world.fault('cut', 'node-1', '*');
  world.seconds(60);
  world.kubectl('delete pod old --force --grace-period=0');
  world.apply(pod('new', onNode('node-3')));
  world.seconds(300);
  expect(world.disks()[0]!.attachedTo).toBe('node-1');
  expect(world.ready('new')).toBe(false);
  expect(world.messages('new')).toContain(
    `FailedAttachVolume: Multi-Attach error for volume "${world.one('persistentvolumeclaims/default/data').spec.volumeName}" Volume is already exclusively attached to one node and can't be attached to another`,
  );
  world.seconds(180);
  expect(world.ready('new')).toBe(true);
  expect(world.kubectl('exec new -- cat /v/note')).toBe('before');
  expect(world.disks()[0]).toMatchObject({ handle, attachedTo: 'node-3', mountedOn: ['node-3'] });
  // By then the old container, which couldn't be stopped, has written again.
  world.seconds(200);
  expect(world.kubectl('exec new -- cat /v/note')).toBe('before');
});

test('a node without power keeps its disk until somebody vouches that it is off', () => {
  const world = new StorageWorld('off');
  world.apply(claim('data', 'standard'), pod('db', onNode('node-1')));
  world.seconds(40);
  world.kubectl(`exec db -- sh -c 'echo safe > /v/note'`);
  world.fault('power-off', 'node-1');
  world.seconds(60);
  world.kubectl('delete pod db --wait=false');
  world.seconds(60);
  expect(world.one('pods/default/db').metadata.deletionTimestamp).toBeDefined();
  expect(world.disks()[0]!.attachedTo).toBe('node-1');
  world.kubectl('taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute');
  world.seconds(25);
  expect(world.one('pods/default/db')).toBeUndefined();
  expect(world.disks()[0]!.attachedTo).toBe('');
  world.apply(pod('next', onNode('node-3')));
  world.seconds(40);
  expect(world.kubectl('exec next -- cat /v/note')).toBe('safe');
});

test('a directory on a node stays there; where there is no room, the scheduler looks for another node', () => {
  const world = new StorageWorld('local', 2);
  world.apply(
    claim('big', 'local', '80Gi'),
    pod('first', onNode('node-1'), { persistentVolumeClaim: { claimName: 'big' } }),
  );
  world.seconds(30);
  expect(world.disks()).toMatchObject([{ driver: 'local.csi.kubeglass.dev', place: 'node-1', attachedTo: '' }]);
  expect(world.cluster.objects('volumeattachments')).toEqual([]);
  world.kubectl('cordon node-2');
  world.apply(claim('data', 'local', '40Gi'), pod('second', {}));
  world.seconds(20);
  expect(
    world
      .messages('data')
      .some((message) =>
        message.startsWith(
          'ProvisioningFailed: failed to provision volume with StorageClass "local": rpc error: code = ResourceExhausted desc = not enough space in node-1',
        ),
      ),
  ).toBe(true);
  expect(world.messages('second').some((message) => message.includes('provisioning failed for PVC "data"'))).toBe(true);
  world.kubectl('cordon node-1');
  world.kubectl('uncordon node-2');
  world.seconds(400);
  expect(world.node('second')).toBe('node-2');
  expect(world.ready('second')).toBe(true);
});

test('a node takes as many disks as its driver says', () => {
  const world = new StorageWorld('limits', 1);
  const names = Array.from({ length: 26 }, (_, index) => `d${index}`);
  world.apply(
    ...names.flatMap((name) => [
      claim(name, 'standard'),
      pod(name, {}, { persistentVolumeClaim: { claimName: name } }),
    ]),
  );
  world.seconds(120);
  const waiting = names.filter((name) => world.node(name) === '');
  expect(waiting).toHaveLength(1);
  expect(world.messages(waiting[0]!).some((message) => message.includes('1 node(s) exceed max volume count'))).toBe(
    true,
  );
  expect(names.filter((name) => world.ready(name))).toHaveLength(25);
});

test('a generic ephemeral volume gets a claim of its own, and both go with the pod', () => {
  const world = new StorageWorld('ephemeral');
  world.apply(
    pod(
      'web',
      {},
      {
        ephemeral: {
          volumeClaimTemplate: {
            spec: {
              accessModes: ['ReadWriteOnce'],
              storageClassName: 'local',
              resources: { requests: { storage: '1Gi' } },
            },
          },
        },
      },
    ),
  );
  world.seconds(30);
  expect(world.ready('web')).toBe(true);
  expect(world.one('persistentvolumeclaims/default/web-v').metadata.ownerReferences).toMatchObject([
    { kind: 'Pod', name: 'web', controller: true },
  ]);
  world.kubectl('delete pod web');
  world.seconds(30);
  expect(world.cluster.objects('persistentvolumeclaims')).toEqual([]);
  expect([world.cluster.objects('persistentvolumes'), world.disks()]).toEqual([[], []]);
});

test('a volume is not deleted while it is attached, and its disk goes before it does', () => {
  const world = new StorageWorld('delete');
  world.apply(claim('data', 'standard'), pod('db', {}));
  world.seconds(40);
  const volume = world.one('persistentvolumeclaims/default/data').spec.volumeName;
  world.kubectl('delete pod db --wait=false');
  world.kubectl('delete pvc data --wait=false');
  world.seconds(60);
  expect(
    world
      .messages(volume)
      .some((message) =>
        /^VolumeFailedDelete: persistentvolume pvc-\S+ is still attached to node node-\d$/.test(message),
      ),
  ).toBe(true);
  expect([world.one(`persistentvolumes/${volume}`), world.disks()]).toEqual([undefined, []]);
});

test('the drivers’ process may fall: disks, and what people deleted, stay as they are', () => {
  const world = new StorageWorld('crash');
  world.apply(claim('data', 'shared', '1Gi', ['ReadWriteMany']), pod('web', {}));
  world.seconds(30);
  world.kubectl(`exec web -- sh -c 'echo hello > /v/note'`);
  world.kubectl('delete storageclass local');
  world.fault('crash', 'outside/storage');
  world.seconds(60);
  expect(world.cluster.objects('storageclasses').map(({ metadata }) => metadata.name)).toEqual(['shared', 'standard']);
  world.kubectl('delete pod web');
  world.apply(pod('again', {}), claim('more', 'shared'));
  world.seconds(30);
  expect(world.kubectl('exec again -- cat /v/note')).toBe('hello');
  expect(world.one('persistentvolumeclaims/default/more').status.phase).toBe('Bound');
});

test('without storage a volume made by hand is a directory of its machine, and outlives the pod', () => {
  const world = new World('');
  world.create(workers({ count: 1 }), 'by-hand');
  const kubectl = (line: string, stdin?: string): string =>
    world.execute({ type: 'kubectl', line: `kubectl ${line}`, stdin }).stdout.trim();
  const volume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'by-hand' },
    spec: {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'manual',
      hostPath: { path: '/srv/data' },
    },
  };
  kubectl('apply -f -', listOf([volume, claim('data', 'manual'), pod('first', {})]));
  world.advance(20 * SECOND);
  kubectl(`exec first -- sh -c 'echo hello > /v/note'`);
  kubectl('delete pod first');
  kubectl('apply -f -', JSON.stringify(pod('second', {})));
  world.advance(20 * SECOND);
  expect(kubectl('exec second -- cat /v/note')).toBe('hello');
  expect(world.cluster.object('csinodes/node-1')).toBeUndefined();
});
