import { expect, test } from 'vitest';
import { diskOf } from '../../../linux/index.ts';
import { type Loose, NodeWorld } from '../../../../../tests/harness/node-world.ts';

const stress = (bytes: string, more: object = {}) => ({
  restartPolicy: 'Always',
  containers: [
    {
      name: 'c',
      image: 'polinux/stress',
      imagePullPolicy: 'IfNotPresent',
      command: ['stress'],
      args: ['--vm', '1', '--vm-bytes', bytes],
      ...more,
    },
  ],
});
const nodeCondition = (world: NodeWorld): Loose =>
  world.api
    .get<Loose>('nodes', '', 'node-1')
    .status.conditions.find((condition: Loose) => condition.type === 'MemoryPressure');

test('a node that runs out of memory evicts who uses more than he asked for', () => {
  const world = new NodeWorld();
  world.run(3);
  world.pod('modest', stress('3G', { resources: { requests: { memory: '3Gi' } } }));
  world.pod('greedy', stress('4650M', { resources: { requests: { memory: '1Gi' } } }));
  world.run(40);
  expect(world.status('modest').phase).toBe('Running');
  expect(world.status('greedy')).toMatchObject({
    phase: 'Failed',
    reason: 'Evicted',
    message: expect.stringMatching(
      /^The node was low on resource: memory\. Threshold quantity: 100Mi, available: [\dKMi]+\. Container c was using 4651Mi, request is 1Gi, has larger consumption of memory\. $/,
    ),
  });
  expect(world.condition('greedy', 'DisruptionTarget')).toMatchObject({
    status: 'True',
    reason: 'TerminationByKubelet',
  });
  expect(nodeCondition(world)).toMatchObject({ status: 'True', reason: 'KubeletHasInsufficientMemory' });
  expect(world.api.events()).toContainEqual(
    expect.stringMatching(/^Warning EvictionThresholdMet: Attempting to reclaim memory/),
  );
  expect(world.inspect('containerd').running).toBe(1);
});

test('while it is short it takes no pod that promises nothing, and after five minutes it does again', () => {
  const world = new NodeWorld();
  world.run(3);
  world.pod('greedy', stress('7720M'));
  world.run(40);
  world.pod('late', { containers: [{ name: 'c', image: 'nginx' }] });
  world.run(2);
  expect(world.status('late')).toMatchObject({
    phase: 'Failed',
    reason: 'Evicted',
    message: 'Pod was rejected: The node had condition: [MemoryPressure]. ',
  });
  world.run(320);
  expect(nodeCondition(world)).toMatchObject({ status: 'False', reason: 'KubeletHasSufficientMemory' });
});

const busybox = (script: string, more: object = {}, volumes: object[] = []) => ({
  volumes,
  containers: [
    {
      name: 'c',
      image: 'busybox',
      imagePullPolicy: 'IfNotPresent',
      command: ['sh', '-c', `${script}; sleep 3600`],
      volumeMounts: volumes.map((volume) => ({ name: (volume as { name: string }).name, mountPath: '/data' })),
      ...more,
    },
  ],
});
const storage = (limit: string) => ({ resources: { limits: { 'ephemeral-storage': limit } } });

test.each([
  [
    'a volume beyond its sizeLimit',
    busybox('fallocate -l 20M /data/a', {}, [{ name: 'v', emptyDir: { sizeLimit: '10Mi' } }]),
    'Usage of EmptyDir volume "v" exceeds the limit "10Mi". ',
  ],
  [
    'layer and volume together',
    busybox('fallocate -l 6M /data/a; fallocate -l 6M /tmp/a', storage('10Mi'), [{ name: 'v', emptyDir: {} }]),
    'Pod ephemeral local storage usage exceeds the total limit of containers 10Mi. ',
  ],
  [
    'a log',
    busybox(
      'i=0; while [ $i -lt 40 ]; do echo 0123456789012345678901234567890123456789; i=$((i+1)); done',
      storage('1Ki'),
    ),
    'Pod ephemeral local storage usage exceeds the total limit of containers 1Ki. ',
  ],
])('who writes more than he may is evicted: %s', (_name, spec, message) => {
  const world = new NodeWorld();
  world.run(3);
  world.pod('a', spec);
  world.run(160);
  expect(world.status('a')).toMatchObject({ phase: 'Failed', reason: 'Evicted', message });
  expect(world.condition('a', 'DisruptionTarget')).toBeUndefined();
});

test('one container beyond its own limit takes the pod with it, though the pod as a whole has room', () => {
  const world = new NodeWorld();
  world.run(3);
  const { containers } = busybox('fallocate -l 12M /tmp/a', storage('10Mi'));
  world.pod('a', {
    containers: [...containers, { ...containers[0], name: 'other', command: ['sleep', '3600'], ...storage('50Mi') }],
  });
  world.run(30);
  expect(world.status('a').message).toBe('Container c exceeded its local ephemeral storage limit "10Mi". ');
});

test('a volume in memory has no more room than its limit, and counts as the memory of who writes', () => {
  const world = new NodeWorld();
  world.run(3);
  const memory = [{ name: 'v', emptyDir: { medium: 'Memory' } }];
  world.pod(
    'small',
    busybox('fallocate -l 20M /data/a', {}, [{ name: 'v', emptyDir: { medium: 'Memory', sizeLimit: '10Mi' } }]),
  );
  world.pod('killed', {
    restartPolicy: 'Never',
    ...busybox('dd if=/dev/zero of=/data/a bs=1M count=30', { resources: { limits: { memory: '30Mi' } } }, memory),
  });
  world.run(100);
  expect(world.status('small').phase).toBe('Running');
  expect(world.status('killed').containerStatuses[0].state.terminated).toMatchObject({
    exitCode: 137,
    reason: 'OOMKilled',
  });
});

test('a disk that is filled by others: unused images go, then pods, and a critical one stays', () => {
  const world = new NodeWorld();
  world.run(3);
  world.pod('plain', { containers: [{ name: 'c', image: 'nginx' }] });
  world.pod('critical', { priority: 2_000_001_000, containers: [{ name: 'c', image: 'nginx' }] });
  world.run(140);
  diskOf(world.machine).fill(92);
  world.run(30);
  expect(world.status('plain')).toMatchObject({
    reason: 'Evicted',
    // The server's log output counts toward its usage.
    message: expect.stringMatching(
      /^The node was low on resource: ephemeral-storage\. Threshold quantity: 10737418400, available: 8Gi\. Container c was using \d+, request is 0, has larger consumption of ephemeral-storage\. $/,
    ),
  });
  expect(world.status('critical').phase).toBe('Running');
  world.pod('late', { containers: [{ name: 'c', image: 'nginx', resources: { requests: { memory: '1Gi' } } }] });
  world.run(2);
  expect(world.status('late').message).toBe('Pod was rejected: The node had condition: [DiskPressure]. ');
});

test('between the two thresholds of the image collector images go in the order of their last use, and no pod does', () => {
  const world = new NodeWorld();
  world.run(3);
  for (const image of ['redis', 'httpd'])
    world.pod(image, { restartPolicy: 'Never', containers: [{ name: 'c', image, command: ['true'] }] });
  world.pod('web', { containers: [{ name: 'c', image: 'nginx' }] });
  world.run(130);
  for (const name of ['redis', 'httpd']) world.api.put('pods', world.api.get('pods', 'default', name)!, 'DELETED');
  world.run(10);
  diskOf(world.machine).fill(85);
  world.run(300);
  expect(world.status('web').phase).toBe('Running');
  expect(world.inspect('containerd').images.map(({ name }: { name: string }) => name)).toEqual([
    'docker.io/library/nginx:latest',
  ]);
  expect(world.api.events()).toContainEqual(
    expect.stringMatching(
      /^Warning FreeDiskSpaceFailed: Failed to garbage collect required amount of images\. Attempted to free \d+ bytes, but only found \d+ bytes eligible to free\.$/,
    ),
  );
});
