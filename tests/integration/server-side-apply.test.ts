import { describe, expect, it } from 'vitest';
import type { KubeObject, ManagedFieldsEntry } from '../../src/simulation/apimachinery/meta.ts';
import type {
  ApiQuery,
  ApiRequest,
  ApiResponse,
  PatchType,
  WatchEvent,
} from '../../src/simulation/apimachinery/request.ts';
import type { Status } from '../../src/simulation/apimachinery/status.ts';
import {
  Actor,
  Engine,
  isNetworkFailure,
  Machine,
  type Process,
  type Stream,
} from '../../src/simulation/engine/index.ts';
import { etcdProgram } from '../../src/simulation/components/etcd/index.ts';
import {
  kubeApiserverProgram,
  type KubeApiserverOptions,
  sealObject,
} from '../../src/simulation/components/kube-apiserver/program.ts';
import { declareKind } from '../../src/simulation/kinds/declare.ts';
import { kinds } from '../../src/simulation/kinds/registry.ts';
import { structuralMergeType } from '../../src/simulation/kinds/schema/structural-merge-type.ts';
import { specAndStatus } from '../../src/simulation/kinds/strategies.ts';

const groups: Readonly<Record<string, string>> = {
  deployments: 'apps',
  backends: 'example.com',
  roles: 'rbac.authorization.k8s.io',
  rolebindings: 'rbac.authorization.k8s.io',
};
const resourceOf: Readonly<Record<string, string>> = {
  ConfigMap: 'configmaps',
  Deployment: 'deployments',
  Service: 'services',
  ServiceAccount: 'serviceaccounts',
  Pod: 'pods',
  Backend: 'backends',
};
const clusterWide: readonly string[] = ['nodes', 'namespaces'];

/** A custom kind like one that a CustomResourceDefinition would declare. */
const backend = declareKind({
  group: 'example.com',
  version: 'v1',
  kind: 'Backend',
  resource: 'backends',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: ['status'],
  etcdPrefix: 'example.com/backends',
  strategy: specAndStatus(),
  mergeType: structuralMergeType({
    type: 'object',
    properties: {
      spec: {
        type: 'object',
        properties: {
          size: { type: 'integer' },
          mode: { type: 'string' },
          routes: {
            type: 'array',
            'x-kubernetes-list-type': 'map',
            'x-kubernetes-list-map-keys': ['path'],
            items: { type: 'object', properties: { path: { type: 'string', default: '/' }, to: { type: 'string' } } },
          },
          hosts: { type: 'array', 'x-kubernetes-list-type': 'set', items: { type: 'string' } },
          weights: { type: 'object', 'x-kubernetes-map-type': 'atomic', additionalProperties: { type: 'integer' } },
          free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
        },
      },
      status: { type: 'object', properties: { ready: { type: 'boolean' } } },
    },
  }),
});

function world(options: Partial<KubeApiserverOptions> = {}) {
  const engine = new Engine({ seed: 'ssa', freeze: true });
  const machine = new Machine('control-plane', 'zone-a');
  const etcd = new Actor(engine, machine, 'etcd', etcdProgram({ seal: sealObject }));
  const apiserver = new Actor(
    engine,
    machine,
    'kube-apiserver',
    kubeApiserverProgram({ etcd: () => etcd, kinds: [...kinds, backend], ...options }),
  );
  const client = new Actor(engine, machine, 'kubectl', function* () {});
  for (const actor of [etcd, apiserver, client]) actor.start();
  const send = function* (request: ApiRequest): Process<ApiResponse<never>> {
    const reply = yield* engine.network.call<ApiResponse<never>>(client, apiserver, 'api', request.verb, request);
    return isNetworkFailure(reply) ? { code: 0, body: { message: reply.reason } as never } : reply;
  };
  const ask = (request: Partial<ApiRequest> & Pick<ApiRequest, 'verb' | 'resource'>): ApiResponse<never> => {
    const namespace = clusterWide.includes(request.resource) ? undefined : 'default';
    let result: ApiResponse<never> | undefined;
    const full: ApiRequest = {
      group: groups[request.resource] ?? '',
      version: 'v1',
      namespace,
      user: 'kubernetes-admin',
      userAgent: 'kubectl/v1.32.4 (linux/amd64)',
      ...request,
    };
    client.spawn(send(full)).onDone = (value) => (result = value as ApiResponse<never>);
    engine.runUntil(engine.nowUs + 30_000_000, Infinity, () => result !== undefined);
    return result!;
  };
  const patch = (
    contentType: PatchType,
    target: string,
    body: unknown,
    query: ApiQuery = {},
    subresource?: string,
  ): ApiResponse<never> => {
    const [resource, name] = target.split('/');
    return ask({
      verb: 'patch',
      resource,
      name,
      contentType,
      body,
      query,
      ...(subresource === undefined ? {} : { subresource }),
    });
  };
  const apply = (manager: string, config: object, query: ApiQuery = {}, subresource?: string): ApiResponse<never> => {
    const { kind, metadata } = config as KubeObject;
    return patch(
      'application/apply-patch+yaml',
      `${resourceOf[kind]}/${metadata.name}`,
      config,
      { fieldManager: manager, ...query },
      subresource,
    );
  };
  const merge = (manager: string, target: string, body: object, subresource?: string): ApiResponse<never> =>
    patch('application/merge-patch+json', target, body, { fieldManager: manager }, subresource);
  const create = (body: object, query: ApiQuery = {}): ApiResponse<never> =>
    ask({ verb: 'create', resource: resourceOf[(body as KubeObject).kind], body, query });
  const get = (target: string): KubeObject =>
    ask({ verb: 'get', resource: target.split('/')[0], name: target.split('/')[1] }).body;
  const advance = (seconds: number): void => void engine.runUntil(engine.nowUs + seconds * 1_000_000);
  engine.runUntil(1_000_000);
  create({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } });
  ask({
    verb: 'create',
    resource: 'serviceaccounts',
    body: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } },
  });
  return { engine, ask, patch, apply, merge, create, get, advance };
}

const configMap = (data: Record<string, string>, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'doc', ...metadata },
  data,
});
const container = (name: string, more: object = {}) => ({ name, image: 'nginx', ...more });
const deployment = (spec: object, containers: readonly object[] = [container('web')]) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { containers } },
    ...spec,
  },
});
const text = ({ code, body }: ApiResponse<never>): string => `${code} ${(body as Status).message}`;
const entries = (object: KubeObject): readonly ManagedFieldsEntry[] => object.metadata.managedFields ?? [];
const managers = (object: KubeObject): string[] =>
  entries(object).map(
    ({ manager, operation, subresource }) => `${manager} ${operation}${subresource ? ` ${subresource}` : ''}`,
  );
const fieldsOf = (object: KubeObject, manager: string, operation = 'Update'): unknown =>
  entries(object).find((entry) => entry.manager === manager && entry.operation === operation)?.fieldsV1;

describe('managedFields of every write', () => {
  it("a creation is its client's, with the defaults, without what only the server writes", () => {
    const { create, get } = world();
    create(
      deployment({ replicas: 2 }, [
        container('web', { ports: [{ containerPort: 80 }], env: [{ name: 'A', value: '1' }] }),
      ]),
      { fieldManager: 'kubectl-create' },
    );
    const object = get('deployments/web');
    expect(managers(object)).toEqual(['kubectl-create Update']);
    expect(entries(object)[0]).toMatchObject({
      apiVersion: 'apps/v1',
      fieldsType: 'FieldsV1',
      time: '2025-01-01T00:00:01Z',
    });
    expect(fieldsOf(object, 'kubectl-create')).toEqual({
      'f:spec': {
        'f:progressDeadlineSeconds': {},
        'f:replicas': {},
        'f:revisionHistoryLimit': {},
        'f:selector': {},
        'f:strategy': { 'f:rollingUpdate': { '.': {}, 'f:maxSurge': {}, 'f:maxUnavailable': {} }, 'f:type': {} },
        'f:template': {
          'f:metadata': { 'f:labels': { '.': {}, 'f:app': {} } },
          'f:spec': {
            'f:containers': {
              'k:{"name":"web"}': {
                '.': {},
                'f:env': { '.': {}, 'k:{"name":"A"}': { '.': {}, 'f:name': {}, 'f:value': {} } },
                'f:image': {},
                'f:imagePullPolicy': {},
                'f:name': {},
                'f:ports': {
                  '.': {},
                  'k:{"containerPort":80,"protocol":"TCP"}': { '.': {}, 'f:containerPort': {}, 'f:protocol': {} },
                },
                'f:resources': {},
                'f:terminationMessagePath': {},
                'f:terminationMessagePolicy': {},
              },
            },
            'f:dnsPolicy': {},
            'f:restartPolicy': {},
            'f:schedulerName': {},
            'f:securityContext': {},
            'f:terminationGracePeriodSeconds': {},
          },
        },
      },
    });
  });

  it('nobody owns what admission and the allocators add', () => {
    const { create, get } = world();
    create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p', finalizers: ['example.com/x'] },
      spec: { containers: [container('c')] },
    });
    create({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 's' },
      spec: { selector: { app: 'x' }, ports: [{ port: 80 }] },
    });
    const pod = fieldsOf(get('pods/p'), 'kubectl') as Record<string, Record<string, unknown>>;
    expect(Object.keys(pod)).toEqual(['f:metadata', 'f:spec']);
    expect(pod['f:metadata']).toEqual({ 'f:finalizers': { '.': {}, 'v:"example.com/x"': {} } });
    expect(Object.keys(pod['f:spec'])).not.toContain('f:tolerations');
    expect(Object.keys(pod['f:spec'])).not.toContain('f:serviceAccountName');
    expect(fieldsOf(get('services/s'), 'kubectl')).toEqual({
      'f:spec': {
        'f:internalTrafficPolicy': {},
        'f:ports': {
          '.': {},
          'k:{"port":80,"protocol":"TCP"}': { '.': {}, 'f:port': {}, 'f:protocol': {}, 'f:targetPort': {} },
        },
        'f:selector': {},
        'f:sessionAffinity': {},
        'f:type': {},
      },
    });
  });

  it('goes by the field manager, or the first word of the user agent, and by the subresource', () => {
    const { create, ask, merge, get, advance } = world();
    create(deployment({ replicas: 1 }), { fieldManager: 'creator' });
    advance(2);
    merge('scaler', 'deployments/web', { spec: { replicas: 3 } }, 'scale');
    advance(2);
    const live = get('deployments/web');
    ask({
      verb: 'update',
      resource: 'deployments',
      name: 'web',
      subresource: 'status',
      userAgent: 'kube-controller-manager/v1.32.0 (linux/amd64)',
      body: {
        ...live,
        spec: { replicas: 9 },
        status: { replicas: 3, conditions: [{ type: 'Available', status: 'True' }] },
      },
    });
    const object = get('deployments/web');
    expect(managers(object)).toEqual([
      'creator Update',
      'scaler Update scale',
      'kube-controller-manager Update status',
    ]);
    expect(entries(object).map(({ time }) => time)).toEqual([
      '2025-01-01T00:00:01Z',
      '2025-01-01T00:00:03Z',
      '2025-01-01T00:00:05Z',
    ]);
    expect(fieldsOf(object, 'scaler')).toEqual({ 'f:spec': { 'f:replicas': {} } });
    expect(entries(object)[1].apiVersion).toBe('apps/v1');
    expect((fieldsOf(object, 'creator') as { 'f:spec': object })['f:spec']).not.toHaveProperty('f:replicas');
    expect(fieldsOf(object, 'kube-controller-manager')).toEqual({
      'f:status': {
        'f:conditions': {
          '.': {},
          'k:{"type":"Available"}': {
            '.': {},
            'f:lastTransitionTime': {},
            'f:lastUpdateTime': {},
            'f:status': {},
            'f:type': {},
          },
        },
        'f:replicas': {},
      },
    });
  });

  it('forgets who did nothing any more, and all of them when asked', () => {
    const { create, merge, patch, get } = world();
    create(configMap({ a: '1', b: '1' }), { fieldManager: 'one' });
    merge('two', 'configmaps/doc', { data: { a: '2' } });
    merge('three', 'configmaps/doc', { data: { a: null } });
    expect(managers(get('configmaps/doc'))).toEqual(['one Update']);
    expect(
      patch('application/json-patch+json', 'configmaps/doc', [
        { op: 'replace', path: '/metadata/managedFields', value: [{}] },
      ]).code,
    ).toBe(200);
    expect(get('configmaps/doc').metadata.managedFields).toBeUndefined();
    // From then on, field managers aren't tracked until the next apply.
    merge('two', 'configmaps/doc', { data: { c: '2' } });
    expect(get('configmaps/doc').metadata.managedFields).toBeUndefined();
  });

  it('takes managedFields that are sent along, and those of the object when they are not readable or not there', () => {
    const { create, ask, merge, get } = world();
    create(configMap({ a: '1', b: '1' }), { fieldManager: 'one' });
    const { metadata, ...rest } = get('configmaps/doc');
    const { managedFields: _, ...bare } = metadata;
    ask({
      verb: 'update',
      resource: 'configmaps',
      name: 'doc',
      body: { ...rest, metadata: bare, data: { a: '1', b: '2' } },
      query: { fieldManager: 'two' },
    });
    expect(managers(get('configmaps/doc'))).toEqual(['one Update', 'two Update']);
    merge('three', 'configmaps/doc', {
      metadata: { managedFields: [{ manager: 'x', operation: 'Nonsense' }] },
      data: { b: '3' },
    });
    expect(managers(get('configmaps/doc'))).toEqual(['one Update', 'three Update']);
    const own = [
      {
        manager: 'mine',
        operation: 'Update',
        apiVersion: 'v1',
        fieldsType: 'FieldsV1',
        fieldsV1: { 'f:data': { 'f:a': {} } },
      },
    ];
    merge('four', 'configmaps/doc', { metadata: { managedFields: own } });
    expect(managers(get('configmaps/doc'))).toEqual(['mine Update']);
  });

  it('does not write what changes nothing', () => {
    const { create, merge, apply, ask, get, advance } = world();
    create(configMap({ a: '1' }), { fieldManager: 'one' });
    const before = get('configmaps/doc');
    advance(5);
    merge('two', 'configmaps/doc', { data: { a: '1' } });
    ask({ verb: 'update', resource: 'configmaps', name: 'doc', body: before, query: { fieldManager: 'three' } });
    expect(get('configmaps/doc')).toEqual(before);
    apply('four', configMap({ a: '1' }));
    const applied = get('configmaps/doc');
    expect(applied.metadata.resourceVersion).not.toBe(before.metadata.resourceVersion);
    advance(5);
    apply('four', configMap({ a: '1' }));
    expect(get('configmaps/doc')).toEqual(applied);
  });

  it('is worked out the same however long nobody looked', () => {
    const [silent, watched] = [world(), world()];
    for (const { create, merge, get, advance } of [silent, watched]) {
      create(configMap({ n: '0' }), { fieldManager: 'creator' });
      for (let i = 1; i <= 80; i++) {
        merge(`writer-${i % 13}`, 'configmaps/doc', { data: { n: String(i), [`k${i % 7}`]: String(i) } });
        advance(1);
        if (merge === watched.merge) get('configmaps/doc');
      }
    }
    expect(silent.get('configmaps/doc')).toEqual(watched.get('configmaps/doc'));
    expect(managers(silent.get('configmaps/doc')).length).toBeLessThanOrEqual(10);
  });

  it('takes repeated writes of one client for one, and nothing else', () => {
    const [silent, watched] = [world(), world()];
    for (const { create, merge, apply, get, advance } of [silent, watched]) {
      create(configMap({ beat: '0', other: '0' }), { fieldManager: 'creator' });
      const look = (): void => void (merge === watched.merge && get('configmaps/doc'));
      const steps: [string, object][] = [
        ['beat', { beat: '1' }],
        ['beat', { beat: '2' }],
        ['beat', { beat: '0' }],
        ['beat', { beat: '3' }],
        ['beat', { other: '1' }],
        ['beat', { other: '2', beat: '4' }],
        ['thief', { beat: '5' }],
        ['beat', { beat: '6' }],
        ['beat', { beat: '7' }],
        ['beat', { beat: '8', fresh: '1' }],
        ['beat', { beat: '9', fresh: null }],
        ['beat', { beat: '10' }],
      ];
      for (const [manager, data] of steps) {
        merge(manager, 'configmaps/doc', { data });
        advance(1);
        look();
      }
      apply('applier', configMap({ other: '2' }));
      merge('beat', 'configmaps/doc', { data: { other: '3' } });
      merge('beat', 'configmaps/doc', { data: { other: '4' } });
    }
    expect(silent.get('configmaps/doc')).toEqual(watched.get('configmaps/doc'));
    expect(managers(silent.get('configmaps/doc'))).toEqual(['creator Update', 'beat Update']);
  });

  it('is shown in lists and watches, and left out for who does without', () => {
    const { create, ask, engine } = world();
    create(configMap({ a: '1' }), { fieldManager: 'one' });
    const list = (more: Partial<ApiRequest>): KubeObject[] =>
      (ask({ verb: 'list', resource: 'configmaps', ...more }).body as unknown as { items: KubeObject[] }).items;
    expect(list({}).flatMap(managers)).toContain('one Update');
    expect(list({ withoutManagedFields: true }).flatMap(managers)).toEqual([]);
    const { stream } = ask({ verb: 'watch', resource: 'configmaps' }).body as unknown as { stream: Stream };
    const seen: string[][] = [];
    stream.onMessage = (body) => void seen.push(managers((body as WatchEvent).object));
    engine.runUntil(engine.nowUs + 1_000_000);
    expect(seen).toContainEqual(['one Update']);
  });
});

describe('server-side apply', () => {
  it('creates, changes and takes away', () => {
    const { apply, get } = world();
    expect(apply('me', configMap({ a: '1', b: '1' })).code).toBe(201);
    expect(apply('me', configMap({ a: '2', c: '1' })).code).toBe(200);
    expect(get('configmaps/doc').data).toEqual({ a: '2', c: '1' });
    expect(managers(get('configmaps/doc'))).toEqual(['me Apply']);
  });

  it('answers conflicts with their causes, and obeys force', () => {
    const { apply, create, get } = world();
    create(deployment({ replicas: 2 }), { fieldManager: 'kubectl-client-side-apply' });
    const refused = apply('me', deployment({ replicas: 3 }, [container('web', { image: 'httpd' })]));
    expect(refused).toMatchObject({
      code: 409,
      body: {
        reason: 'Conflict',
        status: 'Failure',
        details: {
          causes: [
            {
              reason: 'FieldManagerConflict',
              message: 'conflict with "kubectl-client-side-apply" using apps/v1',
              field: '.spec.replicas',
            },
            {
              reason: 'FieldManagerConflict',
              message: 'conflict with "kubectl-client-side-apply" using apps/v1',
              field: '.spec.template.spec.containers[name="web"].image',
            },
          ],
        },
      },
    });
    expect(text(refused)).toBe(
      '409 Apply failed with 2 conflicts: conflicts with "kubectl-client-side-apply" using apps/v1:\n- .spec.replicas\n- .spec.template.spec.containers[name="web"].image',
    );
    expect(text(apply('me', deployment({ replicas: 3 })))).toBe(
      '409 Apply failed with 1 conflict: conflict with "kubectl-client-side-apply" using apps/v1: .spec.replicas',
    );
    expect(apply('me', deployment({ replicas: 3 }), { force: true }).code).toBe(200);
    expect(get('deployments/web').spec.replicas).toBe(3);
    expect(text(apply('other', deployment({ replicas: 4 })))).toBe(
      '409 Apply failed with 1 conflict: conflict with "me": .spec.replicas',
    );
  });

  it('hands replicas over to whoever scales', () => {
    const { apply, merge, get } = world();
    apply('me', deployment({ replicas: 2 }));
    merge('hpa', 'deployments/web', { spec: { replicas: 5 } }, 'scale');
    expect(text(apply('me', deployment({ replicas: 2 })))).toBe(
      '409 Apply failed with 1 conflict: conflict with "hpa" with subresource "scale" using apps/v1: .spec.replicas',
    );
    expect(apply('me', deployment({})).code).toBe(200);
    expect(get('deployments/web').spec.replicas).toBe(5);
  });

  it('applies a Scale', () => {
    const { apply, patch, get } = world();
    apply('me', deployment({ replicas: 2 }));
    const scale = (replicas: number, query: ApiQuery = {}) =>
      patch(
        'application/apply-patch+yaml',
        'deployments/web',
        { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata: { name: 'web' }, spec: { replicas } },
        { fieldManager: 'hpa', ...query },
        'scale',
      );
    expect(text(scale(4))).toBe('409 Apply failed with 1 conflict: conflict with "me": .spec.replicas');
    expect(scale(4, { force: true })).toMatchObject({ code: 200, body: { kind: 'Scale', spec: { replicas: 4 } } });
    expect(managers(get('deployments/web'))).toEqual(['hpa Apply scale', 'me Apply']);
  });

  it('keeps lists of others: containers, ports, env and finalizers', () => {
    const { apply, get } = world();
    apply(
      'me',
      deployment({}, [
        container('web', {
          ports: [{ containerPort: 80 }, { containerPort: 53, protocol: 'UDP' }],
          env: [{ name: 'A', value: '1' }],
        }),
      ]),
    );
    const theirs = {
      ...deployment({}, [
        { name: 'web', ports: [{ containerPort: 53 }], env: [{ name: 'B', value: '2' }] },
        container('side'),
      ]),
    };
    apply('other', { ...theirs, metadata: { name: 'web', finalizers: ['example.com/other'] } });
    apply('me', {
      ...deployment({}, [container('web', { ports: [{ containerPort: 80 }] })]),
      metadata: { name: 'web', finalizers: ['example.com/me'] },
    });
    const { spec, metadata } = get('deployments/web');
    const [web, side] = spec.template.spec.containers as { name: string; ports: object[]; env: object[] }[];
    expect([web.name, side.name]).toEqual(['web', 'side']);
    expect(web.ports).toEqual([
      { containerPort: 80, protocol: 'TCP' },
      { containerPort: 53, protocol: 'TCP' },
    ]);
    expect(web.env).toEqual([{ name: 'B', value: '2' }]);
    expect([...(metadata.finalizers ?? [])].sort()).toEqual(['example.com/me', 'example.com/other']);
  });

  it('writes the status by its subresource and nothing else', () => {
    const { apply, merge, get } = world();
    apply('me', deployment({ replicas: 1 }));
    expect(apply('controller', { ...deployment({ replicas: 7 }), status: { replicas: 1 } }, {}, 'status').code).toBe(
      200,
    );
    const object = get('deployments/web');
    expect([object.spec.replicas, object.status.replicas]).toEqual([1, 1]);
    expect(fieldsOf(object, 'controller', 'Apply')).toEqual({ 'f:status': { 'f:replicas': {} } });
    // A status that is sent to the main resource is ignored, and no manager owns it.
    apply('me', { ...deployment({ replicas: 1 }), status: { replicas: 5 } });
    expect(get('deployments/web').status.replicas).toBe(1);
    expect(JSON.stringify(fieldsOf(get('deployments/web'), 'me', 'Apply'))).not.toContain('f:status');
    expect(merge('x', 'deployments/web', { status: { replicas: 3 } }).code).toBe(200);
    expect(managers(get('deployments/web'))).toEqual(['controller Apply status', 'me Apply']);
  });

  it('says what is wrong with the request', () => {
    const { apply, patch } = world();
    const ssa = 'application/apply-patch+yaml';
    expect(text(patch(ssa, 'configmaps/doc', configMap({})))).toBe(
      '422 PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch',
    );
    expect(text(patch('application/merge-patch+json', 'configmaps/doc', {}, { force: true }))).toBe(
      '422 PatchOptions.meta.k8s.io "" is invalid: force: Forbidden: may not be specified for non-apply patch',
    );
    expect(text(apply('me', configMap({}, { managedFields: [] })))).toBe('400 metadata.managedFields must be nil');
    expect(text(patch(ssa, 'configmaps/doc', { ...configMap({}), apiVersion: 'v2' }, { fieldManager: 'me' }))).toBe(
      '400 invalid object type: /v2, Kind=ConfigMap',
    );
    expect(text(apply('me', { ...configMap({}), dat: {} }))).toBe(
      '500 failed to create typed patch object (/doc; /v1, Kind=ConfigMap): .dat: field not declared in schema',
    );
    expect(text(apply('me', deployment({ replicas: 'two' })))).toBe(
      '500 failed to create typed patch object (/web; apps/v1, Kind=Deployment): .spec.replicas: expected numeric (int or float), got string',
    );
    expect(text(apply('me', deployment({}, [container('a'), container('a')])))).toBe(
      '500 failed to create typed patch object (/web; apps/v1, Kind=Deployment): .spec.template.spec.containers: duplicate entries for key [name="a"]',
    );
    expect(text(patch(ssa, 'configmaps/other', configMap({}), { fieldManager: 'me' }))).toBe(
      '400 the name of the object (doc) does not match the name on the URL (other)',
    );
  });

  it('refuses another resourceVersion than the one it names, and an invalid result', () => {
    const { apply } = world();
    apply('me', configMap({ a: '1' }));
    expect(text(apply('me', configMap({ a: '2' }, { resourceVersion: '1' })))).toBe(
      '409 Operation cannot be fulfilled on configmaps "doc": the object has been modified; please apply your changes to the latest version and try again',
    );
    expect(apply('me', deployment({ replicas: -1 })).code).toBe(422);
  });

  it('creates only for who may create', () => {
    const { ask, apply } = world({ authorizationModes: ['RBAC'] });
    const rbac = 'rbac.authorization.k8s.io';
    const metadata = { name: 'patcher', namespace: 'default' };
    ask({
      verb: 'create',
      resource: 'roles',
      body: {
        apiVersion: `${rbac}/v1`,
        kind: 'Role',
        metadata,
        rules: [{ apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'patch'] }],
      },
    });
    ask({
      verb: 'create',
      resource: 'rolebindings',
      body: {
        apiVersion: `${rbac}/v1`,
        kind: 'RoleBinding',
        metadata,
        roleRef: { apiGroup: rbac, kind: 'Role', name: 'patcher' },
        subjects: [{ apiGroup: rbac, kind: 'User', name: 'jane' }],
      },
    });
    const asJane = (data: Record<string, string>): ApiResponse<never> =>
      ask({
        verb: 'patch',
        resource: 'configmaps',
        name: 'doc',
        contentType: 'application/apply-patch+yaml',
        body: configMap(data),
        query: { fieldManager: 'jane' },
        user: 'jane',
      });
    expect(asJane({ a: '1' })).toMatchObject({
      code: 403,
      body: { reason: 'Forbidden', details: { kind: 'configmaps', name: 'doc' } },
    });
    apply('admin', configMap({ b: '1' }));
    expect(asJane({ a: '1' }).code).toBe(200);
  });

  it('applies to a subresource, and to no version but its own', () => {
    const { apply, create, get } = world();
    expect(apply('x', { ...deployment({}), status: { replicas: 1 } }, {}, 'status').code).toBe(404);
    create(deployment({ replicas: 1 }));
    expect(text(apply('x', { ...deployment({}), apiVersion: 'apps/v2' }))).toBe(
      '400 invalid object type: apps/v2, Kind=Deployment',
    );
    expect(get('deployments/web').spec.replicas).toBe(1);
  });

  it('changes nothing in a dry run', () => {
    const { apply, get } = world();
    apply('me', configMap({ a: '1' }));
    const before = get('configmaps/doc');
    const dry = apply('me', configMap({ a: '2' }), { dryRun: true });
    expect((dry.body as KubeObject).data).toEqual({ a: '2' });
    expect(get('configmaps/doc')).toEqual(before);
    expect(apply('me', { ...configMap({}), metadata: { name: 'new' } }, { dryRun: true }).code).toBe(201);
    expect(get('configmaps/new')).toMatchObject({ reason: 'NotFound' });
  });

  it('takes an object that nobody manages for one of before', () => {
    const { create, patch, apply, get } = world();
    create(configMap({ a: '1' }));
    patch('application/json-patch+json', 'configmaps/doc', [
      { op: 'replace', path: '/metadata/managedFields', value: [{}] },
    ]);
    expect(text(apply('me', configMap({ a: '2' })))).toBe(
      '409 Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .data.a',
    );
    apply('me', configMap({ b: '2' }));
    expect(managers(get('configmaps/doc'))).toEqual(['me Apply', 'before-first-apply Update']);
  });

  it('lets kubectl take over what its client-side apply set, and keeps the annotation up to date', () => {
    const { create, apply, get } = world();
    const last = 'kubectl.kubernetes.io/last-applied-configuration';
    const annotations = { [last]: `${JSON.stringify(configMap({ a: '1' }))}\n` };
    create(
      { ...configMap({ a: '1', b: '1' }), metadata: { name: 'doc', annotations } },
      { fieldManager: 'kubectl-client-side-apply' },
    );
    expect(text(apply('kubectl', configMap({ b: '2' })))).toContain('.data.b');
    expect(text(apply('somebody', configMap({ a: '2' })))).toContain('.data.a');
    expect(apply('kubectl', configMap({ a: '2' })).code).toBe(200);
    expect(get('configmaps/doc').metadata.annotations?.[last]).toBe(
      '{"apiVersion":"v1","data":{"a":"2"},"kind":"ConfigMap","metadata":{"name":"doc"}}\n',
    );
  });

  it('merges custom kinds as their schemas say', () => {
    const { apply, get } = world();
    const custom = (spec: object) => ({ apiVersion: 'example.com/v1', kind: 'Backend', metadata: { name: 'b' }, spec });
    apply(
      'me',
      custom({
        size: 1,
        routes: [{ path: '/a', to: 'x' }, { to: 'root' }],
        hosts: ['h1'],
        weights: { a: 1 },
        free: { deep: { x: 1 }, list: [1] },
      }),
    );
    expect(fieldsOf(get('backends/b'), 'me', 'Apply')).toEqual({
      'f:spec': {
        'f:free': { 'f:deep': { '.': {}, 'f:x': {} }, 'f:list': {} },
        'f:hosts': { 'v:"h1"': {} },
        'f:routes': {
          'k:{"path":"/"}': { '.': {}, 'f:to': {} },
          'k:{"path":"/a"}': { '.': {}, 'f:path': {}, 'f:to': {} },
        },
        'f:size': {},
        'f:weights': {},
      },
    });
    expect(text(apply('other', custom({ routes: [{ path: '/a', to: 'y' }], hosts: ['h2'], weights: { b: 1 } })))).toBe(
      '409 Apply failed with 2 conflicts: conflicts with "me":\n- .spec.weights\n- .spec.routes[path="/a"].to',
    );
    apply('other', custom({ hosts: ['h2'], routes: [{ path: '/b', to: 'z' }] }));
    apply('me', custom({ size: 2 }));
    expect(get('backends/b').spec).toEqual({ size: 2, hosts: ['h2'], routes: [{ path: '/b', to: 'z' }] });
    expect(text(apply('me', custom({ wrong: 1 })))).toBe(
      '500 failed to create typed patch object (/b; example.com/v1, Kind=Backend): .spec.wrong: field not declared in schema',
    );
  });
});
