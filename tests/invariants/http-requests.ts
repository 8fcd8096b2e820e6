import * as fc from 'fast-check';

/** A raw HTTP request, which may be invalid. */
export interface WireRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

const JSON_TYPE = { 'content-type': 'application/json' };
const pod = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: 'fuzz' } },
  spec: {
    containers: [
      {
        name: 'c',
        image: 'nginx',
        ports: [{ containerPort: 80 }],
        env: [{ name: 'A', value: 'b' }],
        resources: { requests: { cpu: '10m', memory: '1Mi' } },
      },
    ],
  },
});
const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    replicas: 2,
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } },
  },
};
const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }] },
};
const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'map' }, data: { a: '1' } };
const NS = '/api/v1/namespaces/default';

const get = (path: string, headers: Record<string, string> = {}): WireRequest => ({
  method: 'GET',
  path,
  headers,
  body: '',
});
const send = (method: string, path: string, body: unknown, type = 'application/json'): WireRequest => ({
  method,
  path,
  headers: { ...JSON_TYPE, 'content-type': type },
  body: (JSON.stringify(body) as string | undefined) ?? '',
});

/** Requests that real clients send. */
const valid: readonly WireRequest[] = [
  get('/api'),
  get('/apis'),
  get('/version'),
  get('/openapi/v3'),
  get('/readyz'),
  get('/api/v1/pods'),
  get(`${NS}/pods?limit=2`),
  get(`${NS}/pods?labelSelector=app%3Dfuzz&fieldSelector=status.phase%3DRunning`),
  get('/api/v1/nodes', { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json' }),
  get(`${NS}/pods?watch=1&timeoutSeconds=1&allowWatchBookmarks=true`),
  get(`${NS}/pods/fuzz/log?tailLines=3&timestamps=true`),
  get('/apis/apps/v1/deployments?resourceVersion=1&resourceVersionMatch=NotOlderThan'),
  get('/kubeglass/v1/state'),
  get('/kubeglass/v1/trace?from=0&to=100'),
  send('POST', `${NS}/pods`, pod('fuzz')),
  send('POST', `${NS}/pods?dryRun=All&fieldManager=me`, { ...pod('x'), metadata: { generateName: 'x-' } }),
  send('POST', '/apis/apps/v1/namespaces/default/deployments?fieldValidation=Strict', deployment),
  send('POST', `${NS}/services`, service),
  send('POST', `${NS}/configmaps`, configMap),
  send('PUT', `${NS}/configmaps/map`, { ...configMap, data: { a: '2' } }),
  send('PATCH', `${NS}/configmaps/map`, { data: { b: '3' } }, 'application/merge-patch+json'),
  send('PATCH', `${NS}/configmaps/map`, [{ op: 'add', path: '/data/c', value: '4' }], 'application/json-patch+json'),
  send(
    'PATCH',
    '/apis/apps/v1/namespaces/default/deployments/web',
    { spec: { replicas: 3, template: { spec: { containers: [{ name: 'c', image: 'nginx:1' }] } } } },
    'application/strategic-merge-patch+json',
  ),
  send(
    'PATCH',
    `${NS}/configmaps/applied?fieldManager=fuzz&force=true`,
    { ...configMap, metadata: { name: 'applied' } },
    'application/apply-patch+yaml',
  ),
  send(
    'PATCH',
    '/apis/apps/v1/namespaces/default/deployments/web/scale',
    { spec: { replicas: 1 } },
    'application/merge-patch+json',
  ),
  send('POST', `${NS}/pods/fuzz/eviction`, {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name: 'fuzz', namespace: 'default' },
  }),
  send('POST', `${NS}/pods/fuzz/binding`, {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name: 'fuzz' },
    target: { kind: 'Node', name: 'node-0' },
  }),
  send('DELETE', `${NS}/pods/fuzz`, {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    gracePeriodSeconds: 0,
    propagationPolicy: 'Background',
  }),
  send('DELETE', `${NS}/configmaps?labelSelector=none%3Dsuch`, undefined),
  send('POST', '/kubeglass/v1/clock', { advanceMs: 100 }),
  send('POST', '/kubeglass/v1/faults', { type: 'restart', target: 'kube-scheduler' }),
];

const strange = fc.oneof(
  fc.constantFrom(
    '',
    '..',
    '%2e%2e',
    '..%2f..%2fetc%2fpasswd',
    '%',
    '%zz',
    '%00',
    '\u0000',
    'x'.repeat(300),
    '__proto__',
    'constructor',
    'toString',
    'kube-system',
    '🙂',
    '-1',
    '1e309',
    '9'.repeat(40),
    'null',
    '{}',
    '*',
    '%ff%fe',
  ),
  fc.string({ maxLength: 12 }),
);
const value: fc.Arbitrary<unknown> = fc.oneof(
  strange,
  fc.constantFrom<unknown>(null, true, 0, -1, 1e21, 2 ** 53, [], {}, [[]], { a: { b: null } }),
  fc.jsonValue({ maxDepth: 3 }),
);

type Mutation = (request: WireRequest) => WireRequest;

const inPath: fc.Arbitrary<Mutation> = fc
  .tuple(fc.nat(9), strange, fc.boolean())
  .map(([at, text, inserts]) => (request) => {
    const [path, query] = request.path.split('?');
    const parts = path.split('/');
    parts.splice(1 + (at % parts.length), inserts ? 0 : 1, text);
    return { ...request, path: parts.join('/') + (query === undefined ? '' : `?${query}`) };
  });

const inQuery: fc.Arbitrary<Mutation> = fc
  .tuple(
    fc.constantFrom(
      'limit',
      'continue',
      'watch',
      'resourceVersion',
      'resourceVersionMatch',
      'labelSelector',
      'fieldSelector',
      'dryRun',
      'fieldManager',
      'force',
      'timeoutSeconds',
      'gracePeriodSeconds',
      'sendInitialEvents',
      'tailLines',
      'container',
      'as',
    ),
    strange,
  )
  .map(([name, text]) => (request) => ({
    ...request,
    path: `${request.path}${request.path.includes('?') ? '&' : '?'}${name}=${/^[\w%.-]*$/.test(text) ? text : encodeURIComponent(Buffer.from(text).toString())}`,
  }));

const inHeaders: fc.Arbitrary<Mutation> = fc
  .tuple(
    fc.constantFrom(
      'content-type',
      'accept',
      'impersonate-user',
      'authorization',
      'origin',
      'host',
      'content-encoding',
      'expect',
    ),
    strange,
    fc.constantFrom(
      'application/json',
      'application/yaml',
      'application/vnd.kubernetes.protobuf',
      'text/html',
      'application/json;as=Table',
      'http://evil.example',
      '',
    ),
  )
  .map(([name, text, known]) => (request) => ({ ...request, headers: { ...request.headers, [name]: known || text } }));

/** Replaces or removes the value at a random path in a JSON body. */
const inBody: fc.Arbitrary<Mutation> = fc
  .tuple(fc.array(fc.nat(20), { minLength: 1, maxLength: 6 }), fc.option(value, { nil: undefined }))
  .map(([way, put]) => (request) => {
    if (request.body === '') return request;
    try {
      return { ...request, body: JSON.stringify(changed(JSON.parse(request.body), way, put)) ?? '' };
    } catch {
      return request;
    }
  });

function changed(node: unknown, [at, ...rest]: readonly number[], put: unknown): unknown {
  if (typeof node !== 'object' || node === null || at === undefined) return put;
  const keys = Object.keys(node);
  const key = keys[at % Math.max(1, keys.length)] ?? 'extra';
  const copy: Record<string, unknown> = Array.isArray(node) ? ([...node] as never) : { ...node };
  copy[key] = rest.length === 0 ? put : changed(copy[key], rest, put);
  return copy;
}

const cut: fc.Arbitrary<Mutation> = fc
  .nat(400)
  .map((at) => (request) => ({ ...request, body: request.body.slice(0, at) }));
const noise: fc.Arbitrary<Mutation> = fc
  .oneof(
    fc.string({ maxLength: 60 }),
    fc.string({ maxLength: 60 }).map((text) => `k8s\0${text}`),
    fc.constantFrom('a: &a [*a]\n', '{"a":'.repeat(2_000), '['.repeat(5_000), '!!js/function x', 'a: b: c', '\ufeff{}'),
  )
  .map((body) => (request) => ({ ...request, body }));
const method: fc.Arbitrary<Mutation> = fc
  .constantFrom('GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS')
  .map((name) => (request) => ({ ...request, method: name }));

/** A valid request with up to three things changed. */
export const requests: fc.Arbitrary<WireRequest> = fc
  .tuple(
    fc.constantFrom(...valid),
    fc.array(fc.oneof({ weight: 3, arbitrary: inBody }, inPath, inQuery, inHeaders, cut, noise, method), {
      maxLength: 3,
    }),
  )
  .map(([request, mutations]) => mutations.reduce((now, mutate) => mutate(now), request));
