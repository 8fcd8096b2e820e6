import { describe, expect, test } from 'vitest';
import { ApiWorld, type Loose, pod, words } from './api-world.ts';

const object = (apiVersion: string, kind: string, name: string, body: object = {}, metadata: object = {}): object => ({
  apiVersion,
  kind,
  metadata: { name, ...metadata },
  ...body,
});

/** Creates a ResourceQuota with its status filled in, as if the controller had synced it once. */
function quota(
  world: ApiWorld,
  hard: Record<string, string>,
  used: Record<string, string> = {},
  spec: object = {},
): Loose {
  const made = world.made(object('v1', 'ResourceQuota', 'q', { spec: { hard, ...spec } }));
  const zeros = Object.fromEntries(Object.keys(hard).map((name) => [name, '0']));
  return world.ask({
    verb: 'update',
    resource: 'resourcequotas',
    subresource: 'status',
    name: 'q',
    body: { ...made, status: { hard, used: { ...zeros, ...used } } },
  }).body;
}

const used = (world: ApiWorld): Record<string, string> => world.get('resourcequotas', 'q').status.used;
const requests = (cpu: string): object => ({ resources: { requests: { cpu } } });

describe('ResourceQuota', () => {
  test('what is made is charged; what does not fit is refused with the sums', () => {
    const world = new ApiWorld();
    quota(world, { pods: '2', 'requests.cpu': '500m' });
    world.made(pod('a', {}, requests('400m')));
    expect(used(world)).toEqual({ pods: '1', 'requests.cpu': '400m' });
    expect(words(world.create(pod('b', {}, requests('200m'))))).toBe(
      '403 Forbidden: pods "b" is forbidden: exceeded quota: q, requested: requests.cpu=200m, used: requests.cpu=400m, limited: requests.cpu=500m',
    );
    world.made(pod('c', {}, requests('50m')));
    expect(words(world.create(pod('d', {}, requests('1'))))).toBe(
      '403 Forbidden: pods "d" is forbidden: exceeded quota: q, requested: pods=1,requests.cpu=1, used: pods=2,requests.cpu=450m, limited: pods=2,requests.cpu=500m',
    );
    expect(used(world)).toEqual({ pods: '2', 'requests.cpu': '450m' });
  });

  test('containers must say what the quota limits, init containers too', () => {
    const world = new ApiWorld();
    quota(world, { 'requests.cpu': '1', 'limits.memory': '1Gi', pods: '5' });
    expect(words(world.create(pod('a', { initContainers: [{ name: 'init', image: 'x' }] }, requests('1m'))))).toBe(
      '403 Forbidden: pods "a" is forbidden: failed quota: q: must specify limits.memory for: c,init; requests.cpu for: init',
    );
  });

  test('a quota that nobody has counted yet lets nothing in that it limits', () => {
    const world = new ApiWorld();
    const made = world.made(object('v1', 'ResourceQuota', 'q', { spec: { hard: { configmaps: '1' } } }));
    world.made(object('v1', 'ConfigMap', 'before'));
    world.ask({
      verb: 'update',
      resource: 'resourcequotas',
      subresource: 'status',
      name: 'q',
      body: { ...made, status: { hard: { configmaps: '1' } } },
    });
    expect(words(world.create(object('v1', 'ConfigMap', 'a')))).toBe(
      '403 Forbidden: configmaps "a" is forbidden: status unknown for quota: q, resources: configmaps',
    );
    world.made(object('v1', 'Secret', 'free'));
  });

  test('objects of any kind are counted', () => {
    const world = new ApiWorld();
    quota(world, { 'count/deployments.apps': '1', 'count/secrets': '1', secrets: '3' });
    const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'x' }] } };
    const deployment = (name: string): object =>
      object('apps/v1', 'Deployment', name, { spec: { selector: { matchLabels: { a: 'b' } }, template } });
    world.made(deployment('one'));
    expect(words(world.create(deployment('two')))).toBe(
      '403 Forbidden: deployments.apps "two" is forbidden: exceeded quota: q, requested: count/deployments.apps=1, used: count/deployments.apps=1, limited: count/deployments.apps=1',
    );
    world.made(object('v1', 'Secret', 'one'));
    expect(used(world)).toEqual({ 'count/deployments.apps': '1', 'count/secrets': '1', secrets: '1' });
  });

  test('services: node ports and load balancers; an update pays for what it adds', () => {
    const world = new ApiWorld();
    quota(world, { services: '3', 'services.nodeports': '1', 'services.loadbalancers': '0' });
    const service = (name: string, type: string, ports = 1): object =>
      object('v1', 'Service', name, {
        spec: {
          type,
          selector: { a: 'b' },
          ports: Array.from({ length: ports }, (_, i) => ({ name: `p${i}`, port: 80 + i })),
        },
      });
    world.made(service('plain', 'ClusterIP'));
    expect(words(world.create(service('wide', 'NodePort', 2)))).toMatch(
      /exceeded quota: q, requested: services.nodeports=2, used: services.nodeports=0, limited: services.nodeports=1$/,
    );
    expect(words(world.create(service('lb', 'LoadBalancer')))).toMatch(
      /exceeded quota: q, requested: services.loadbalancers=1, used: services.loadbalancers=0, limited: services.loadbalancers=0$/,
    );
    expect(world.patch('services', 'plain', { spec: { type: 'NodePort' } }).code).toBe(200);
    expect(used(world)).toMatchObject({ services: '1', 'services.nodeports': '1' });
    world.made(service('second', 'ClusterIP'));
    expect(words(world.patch('services', 'second', { spec: { type: 'NodePort' } }))).toBe(
      '403 Forbidden: services "second" is forbidden: exceeded quota: q, requested: services.nodeports=1, used: services.nodeports=1, limited: services.nodeports=1',
    );
    expect(world.patch('services', 'second', { metadata: { labels: { x: 'y' } } }).code).toBe(200);
    expect(used(world)).toMatchObject({ services: '2', 'services.nodeports': '1' });
  });

  test('claims by class', () => {
    const world = new ApiWorld();
    quota(world, {
      'requests.storage': '5Gi',
      persistentvolumeclaims: '9',
      'fast.storageclass.storage.k8s.io/requests.storage': '2Gi',
    });
    const claim = (name: string, storage: string, storageClassName = ''): object =>
      object('v1', 'PersistentVolumeClaim', name, {
        spec: { storageClassName, accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
      });
    world.made(claim('a', '1Gi', 'fast'));
    expect(words(world.create(claim('b', '2Gi', 'fast')))).toMatch(
      /requested: fast.storageclass.storage.k8s.io\/requests.storage=2Gi, used: fast.storageclass.storage.k8s.io\/requests.storage=1Gi, limited: fast.storageclass.storage.k8s.io\/requests.storage=2Gi$/,
    );
    world.made(claim('c', '4Gi', 'slow'));
    expect(used(world)).toEqual({
      'requests.storage': '5Gi',
      persistentvolumeclaims: '2',
      'fast.storageclass.storage.k8s.io/requests.storage': '1Gi',
    });
  });

  test.each<[string, object, object, boolean]>([
    ['Terminating', { scopes: ['Terminating'] }, { activeDeadlineSeconds: 5 }, true],
    ['Terminating', { scopes: ['Terminating'] }, {}, false],
    ['NotTerminating', { scopes: ['NotTerminating'] }, { activeDeadlineSeconds: 5 }, false],
    ['BestEffort', { scopes: ['BestEffort'] }, {}, true],
    ['NotBestEffort', { scopes: ['NotBestEffort'] }, {}, false],
    [
      'a class',
      { scopeSelector: { matchExpressions: [{ scopeName: 'PriorityClass', operator: 'In', values: ['high'] }] } },
      { priorityClassName: 'high' },
      true,
    ],
    [
      'no such class',
      { scopeSelector: { matchExpressions: [{ scopeName: 'PriorityClass', operator: 'In', values: ['high'] }] } },
      {},
      false,
    ],
    [
      'any class',
      { scopeSelector: { matchExpressions: [{ scopeName: 'PriorityClass', operator: 'Exists' }] } },
      { priorityClassName: 'high' },
      true,
    ],
    [
      'affinity abroad',
      { scopeSelector: { matchExpressions: [{ scopeName: 'CrossNamespacePodAffinity', operator: 'Exists' }] } },
      {
        affinity: {
          podAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { topologyKey: 'zone', namespaces: ['other'], labelSelector: {} },
            ],
          },
        },
      },
      true,
    ],
    [
      'affinity at home',
      { scopeSelector: { matchExpressions: [{ scopeName: 'CrossNamespacePodAffinity', operator: 'Exists' }] } },
      {
        affinity: {
          podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone', labelSelector: {} }] },
        },
      },
      false,
    ],
  ])('the scope %s counts the pods it means', (_what, spec, podSpec, counted) => {
    const world = new ApiWorld();
    world.made(object('scheduling.k8s.io/v1', 'PriorityClass', 'high', { value: 5 }));
    quota(world, { pods: '5' }, {}, spec);
    world.made(pod('a', podSpec));
    expect(used(world)).toEqual({ pods: counted ? '1' : '0' });
  });

  test('sidecars, the dearest init container and the overhead are charged', () => {
    const world = new ApiWorld();
    quota(world, { 'requests.cpu': '10' });
    const init = (name: string, cpu: string, more: object = {}): object => ({
      name,
      image: 'x',
      resources: { requests: { cpu } },
      ...more,
    });
    world.made(
      pod(
        'a',
        { initContainers: [init('sidecar', '100m', { restartPolicy: 'Always' }), init('heavy', '2')] },
        requests('300m'),
      ),
    );
    expect(used(world)).toEqual({ 'requests.cpu': '2100m' });
  });

  test('requests that come at once never overdraw, and are written down together', () => {
    const world = new ApiWorld();
    quota(world, { configmaps: '7' });
    const before = Number(world.get('resourcequotas', 'q').metadata.resourceVersion);
    const answers = world.together(
      Array.from({ length: 20 }, (_, i) => ({
        verb: 'create' as const,
        resource: 'configmaps',
        body: object('v1', 'ConfigMap', `c${i}`),
      })),
    );
    expect(answers.filter(({ code }) => code === 201)).toHaveLength(7);
    expect(answers.filter(({ code }) => code === 403)).toHaveLength(13);
    expect(used(world)).toEqual({ configmaps: '7' });
    expect(Number(world.get('resourcequotas', 'q').metadata.resourceVersion) - before).toBeLessThan(20);
  });

  test('somebody else’s write to the quota in between is noticed', () => {
    const world = new ApiWorld();
    const made = quota(world, { configmaps: '3' });
    const [, create] = world.together([
      {
        verb: 'update',
        resource: 'resourcequotas',
        subresource: 'status',
        name: 'q',
        body: { ...made, status: { hard: { configmaps: '3' }, used: { configmaps: '2' } } },
      },
      { verb: 'create', resource: 'configmaps', body: object('v1', 'ConfigMap', 'a') },
    ]);
    expect(create.code).toBe(201);
    expect(used(world)).toEqual({ configmaps: '3' });
  });

  test('a dry run is checked and not charged', () => {
    const world = new ApiWorld();
    quota(world, { configmaps: '1' });
    const query = { dryRun: true };
    expect(world.create(object('v1', 'ConfigMap', 'a'), { query }).code).toBe(201);
    expect(used(world)).toEqual({ configmaps: '0' });
    world.made(object('v1', 'ConfigMap', 'a'));
    expect(world.create(object('v1', 'ConfigMap', 'b'), { query }).code).toBe(403);
  });
});

describe('defaults of classes', () => {
  const claim = (name: string, spec: object = {}): object =>
    object('v1', 'PersistentVolumeClaim', name, {
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
    });
  const storageClass = (name: string, isDefault: boolean, more: object = {}): object =>
    object(
      'storage.k8s.io/v1',
      'StorageClass',
      name,
      { provisioner: 'example.com/x', ...more },
      isDefault ? { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } } : {},
    );

  test('a claim that names no class gets the newest default one; the empty name is a name', () => {
    const world = new ApiWorld();
    expect(world.made(claim('before')).spec.storageClassName).toBeUndefined();
    world.made(storageClass('older', true));
    world.settle(2_000_000);
    world.made(storageClass('newer', true));
    world.made(storageClass('other', false));
    expect(world.made(claim('none')).spec.storageClassName).toBe('newer');
    expect(world.made(claim('empty', { storageClassName: '' })).spec.storageClassName).toBe('');
    expect(world.made(claim('named', { storageClassName: 'other' })).spec.storageClassName).toBe('other');
  });

  test('claims and volumes are born with their protection', () => {
    const world = new ApiWorld();
    expect(world.made(claim('a')).metadata.finalizers).toEqual(['kubernetes.io/pvc-protection']);
    const volume = object(
      'v1',
      'PersistentVolume',
      'v',
      { spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/d' } } },
      { finalizers: ['example.com/mine'] },
    );
    expect(world.made(volume).metadata.finalizers).toEqual(['example.com/mine', 'kubernetes.io/pv-protection']);
  });

  test('claims grow only where their class allows it', () => {
    const world = new ApiWorld();
    world.made(storageClass('grows', false, { allowVolumeExpansion: true }));
    world.made(storageClass('stays', false));
    const grow = (name: string) =>
      world.patch('persistentvolumeclaims', name, { spec: { resources: { requests: { storage: '2Gi' } } } });
    for (const name of ['grows', 'stays']) {
      const made = world.made(claim(name, { storageClassName: name, volumeName: 'v' }));
      world.ask({
        verb: 'update',
        resource: 'persistentvolumeclaims',
        subresource: 'status',
        name,
        body: { ...made, status: { phase: 'Bound', capacity: { storage: '1Gi' } } },
      });
    }
    expect(words(grow('stays'))).toBe(
      '403 Forbidden: persistentvolumeclaims "stays" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
    );
    expect(grow('grows').body.spec.resources.requests.storage).toBe('2Gi');
  });

  test('an Ingress without a class gets the default one', () => {
    const world = new ApiWorld();
    const ingress = (name: string, spec: object = {}, metadata: object = {}): object =>
      object(
        'networking.k8s.io/v1',
        'Ingress',
        name,
        { spec: { defaultBackend: { service: { name: 's', port: { number: 80 } } }, ...spec } },
        metadata,
      );
    expect(world.made(ingress('before')).spec.ingressClassName).toBeUndefined();
    world.made(
      object(
        'networking.k8s.io/v1',
        'IngressClass',
        'nginx',
        { spec: { controller: 'k8s.io/nginx' } },
        { annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
      ),
    );
    expect(world.made(ingress('after')).spec.ingressClassName).toBe('nginx');
    expect(
      world.made(ingress('old', {}, { annotations: { 'kubernetes.io/ingress.class': 'own' } })).spec.ingressClassName,
    ).toBeUndefined();
  });

  test('only one priority class is the default', () => {
    const world = new ApiWorld();
    const priorityClass = (name: string): object =>
      object('scheduling.k8s.io/v1', 'PriorityClass', name, { value: 7, globalDefault: true });
    world.made(priorityClass('one'));
    expect(words(world.create(priorityClass('two')))).toBe(
      '403 Forbidden: priorityclasses.scheduling.k8s.io "two" is forbidden: PriorityClass one is already marked as default. Only one default can exist',
    );
    expect(world.made(pod('a')).spec).toMatchObject({
      priorityClassName: 'one',
      priority: 7,
      preemptionPolicy: 'PreemptLowerPriority',
    });
  });

  test("the system's priority classes stay", () => {
    const world = new ApiWorld();
    const answer = world.ask({
      verb: 'delete',
      group: 'scheduling.k8s.io',
      resource: 'priorityclasses',
      name: 'system-node-critical',
    });
    expect(words(answer)).toBe(
      '403 Forbidden: priorityclasses.scheduling.k8s.io "system-node-critical" is forbidden: this is a system priority class and cannot be deleted',
    );
  });
});

describe('RuntimeClass', () => {
  const kata = object('node.k8s.io/v1', 'RuntimeClass', 'kata', {
    handler: 'kata',
    overhead: { podFixed: { cpu: '100m' } },
    scheduling: { nodeSelector: { kind: 'big' }, tolerations: [{ key: 'kata', operator: 'Exists' }] },
  });

  test('gives its pods their overhead, nodes and tolerations', () => {
    const world = new ApiWorld();
    world.made(kata);
    const { spec } = world.made(pod('a', { runtimeClassName: 'kata', nodeSelector: { disk: 'ssd' } }));
    expect(spec).toMatchObject({ overhead: { cpu: '100m' }, nodeSelector: { disk: 'ssd', kind: 'big' } });
    expect(spec.tolerations).toContainEqual({ key: 'kata', operator: 'Exists' });
  });

  test.each<[string, object, string]>([
    ['none of that name', { runtimeClassName: 'none' }, 'pod rejected: RuntimeClass "none" not found'],
    [
      'another overhead',
      { runtimeClassName: 'kata', overhead: { cpu: '5m' } },
      "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead",
    ],
    [
      'an overhead without a class',
      { overhead: { cpu: '5m' } },
      'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
    ],
    [
      'another node',
      { runtimeClassName: 'kata', nodeSelector: { kind: 'small' } },
      'conflict: runtimeClass.scheduling.nodeSelector[kind] = big; pod.spec.nodeSelector[kind] = small',
    ],
  ])('refuses %s', (_what, spec, why) => {
    const world = new ApiWorld();
    world.made(kata);
    expect(words(world.create(pod('a', spec)))).toBe(`403 Forbidden: pods "a" is forbidden: ${why}`);
  });
});
