import { beforeAll, describe, expect, test } from 'vitest';
import { signToken, readToken } from '../../src/simulation/apimachinery/jwt.ts';
import type { ApiResponse } from '../../src/simulation/apimachinery/request.ts';
import { AuditLog } from '../../src/simulation/components/kube-apiserver/program.ts';
import { AccessWorld } from './access-world.ts';

const world = new AccessWorld();

const role = (name: string, rules: object[], kind = 'Role'): object => ({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind,
  metadata: { name, ...(kind === 'Role' ? { namespace: 'default' } : {}) },
  rules,
});
const binding = (
  name: string,
  roleRef: readonly [string, string],
  subjects: readonly (readonly [string, string])[],
  kind = 'RoleBinding',
  namespace = 'default',
): object => ({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind,
  metadata: { name, ...(kind === 'RoleBinding' ? { namespace } : {}) },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: roleRef[0], name: roleRef[1] },
  subjects: subjects.map(([subject, who]) =>
    subject === 'ServiceAccount'
      ? { kind: subject, name: who.split('/')[1], namespace: who.split('/')[0] }
      : { kind: subject, name: who },
  ),
});

beforeAll(() => {
  for (const name of ['view', 'edit', 'admin', 'cluster-admin'])
    world.apply(binding(`${name}s`, ['ClusterRole', name], [['User', `${name}er`]]));
  world.apply(
    role('named', [
      { apiGroups: [''], resources: ['configmaps'], resourceNames: ['mine'], verbs: ['get', 'update', 'list'] },
    ]),
  );
  world.apply(binding('named', ['Role', 'named'], [['User', 'namer']]));
  world.apply(
    role('logs', [
      { apiGroups: [''], resources: ['pods/log'], verbs: ['get'] },
      { apiGroups: ['*'], resources: ['*/scale'], verbs: ['*'] },
    ]),
  );
  world.apply(
    binding(
      'logs',
      ['Role', 'logs'],
      [
        ['Group', 'loggers'],
        ['ServiceAccount', 'default/bot'],
      ],
    ),
  );
  world.apply(role('urls', [{ nonResourceURLs: ['/metrics', '/logs/*'], verbs: ['get'] }], 'ClusterRole'));
  world.apply(binding('urls', ['ClusterRole', 'urls'], [['User', 'urler']], 'ClusterRoleBinding'));
  world.apply({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'bot', namespace: 'default' } });
});

describe('what the user-facing roles allow in their namespace', () => {
  test.each([
    ['viewer', 'list', 'pods', true],
    ['viewer', 'get', 'pods/log', true],
    ['viewer', 'get', 'secrets', false],
    ['viewer', 'create', 'pods', false],
    ['viewer', 'get', 'deployments.apps', true],
    ['viewer', 'list', 'roles.rbac.authorization.k8s.io', false],
    ['viewer', 'list', 'endpointslices.discovery.k8s.io', true],
    ['viewer', 'create', 'pods/exec', false],
    ['editer', 'create', 'pods', true],
    ['editer', 'get', 'secrets', true],
    ['editer', 'create', 'pods/exec', true],
    ['editer', 'patch', 'deployments.apps/scale', true],
    ['editer', 'create', 'pods/eviction', true],
    ['editer', 'list', 'pods', true],
    ['editer', 'create', 'rolebindings.rbac.authorization.k8s.io', false],
    ['editer', 'update', 'resourcequotas', false],
    ['editer', 'impersonate', 'serviceaccounts', true],
    ['adminer', 'create', 'rolebindings.rbac.authorization.k8s.io', true],
    ['adminer', 'delete', 'roles.rbac.authorization.k8s.io', true],
    ['adminer', 'delete', 'pods', true],
    ['adminer', 'get', 'pods', true],
    ['adminer', 'create', 'resourcequotas', false],
    ['adminer', 'list', 'nodes', false],
    ['adminer', 'create', 'localsubjectaccessreviews.authorization.k8s.io', true],
    ['adminer', 'update', 'pods/status', false],
    ['cluster-adminer', '*', '*', true],
    ['cluster-adminer', 'create', 'resourcequotas', true],
    ['cluster-adminer', 'list', 'things.example.com', true],
  ])('%s: %s %s: %s', (user, verb, what, allowed) => {
    expect(world.may(user, verb, what, 'default')).toBe(allowed);
  });

  test('and nothing of it in another namespace or everywhere', () => {
    expect(world.may('editer', 'list', 'pods', 'kube-system')).toBe(false);
    expect(world.may('cluster-adminer', 'list', 'pods', '')).toBe(false);
    expect(world.may('nobody', 'list', 'pods', 'default')).toBe(false);
  });
});

describe('rules', () => {
  test.each([
    ['one object by name', 'namer', 'get', 'configmaps', 'mine', true],
    ['another object', 'namer', 'get', 'configmaps', 'yours', false],
    ['no name', 'namer', 'list', 'configmaps', '', false],
    ['a verb that is not in the rule', 'namer', 'delete', 'configmaps', 'mine', false],
    [
      'a wildcard before a subresource',
      'system:serviceaccount:default:bot',
      'update',
      'deployments.apps/scale',
      'web',
      true,
    ],
    ['the resource of a subresource', 'system:serviceaccount:default:bot', 'get', 'pods', 'web', false],
  ])('%s', (_name, user, verb, what, name, allowed) => {
    expect(world.may(user, verb, what, 'default', name)).toBe(allowed);
  });

  test.each([
    ['urler', '/metrics', true],
    ['urler', '/logs/a/b', true],
    ['urler', '/logs', false],
    ['nobody', '/metrics', false],
    ['nobody', '/healthz', false],
  ])('%s gets %s: %s', (user, path, allowed) => {
    expect(world.mayGet(user, path)).toBe(allowed);
  });

  test('a list of one object by field counts as that object', () => {
    const asNamer = { impersonate: { user: 'namer' } };
    expect(
      world.ask({
        verb: 'list',
        resource: 'configmaps',
        query: { fieldSelector: 'metadata.name=mine' },
        credential: asNamer,
      }).code,
    ).toBe(200);
    expect(world.ask({ verb: 'list', resource: 'configmaps', credential: asNamer }).code).toBe(403);
  });
});

const message = (response: ApiResponse<unknown>): string => (response.body as { message?: string }).message ?? '';

describe('the words of a refusal', () => {
  const as = (user: string, groups?: readonly string[]) => ({ impersonate: { user, ...(groups ? { groups } : {}) } });

  test.each([
    [
      'in a namespace',
      { verb: 'list', resource: 'pods' },
      'pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the namespace "default"',
    ],
    [
      'one object of a group',
      { verb: 'delete', group: 'apps', resource: 'deployments', name: 'web' },
      'deployments.apps "web" is forbidden: User "jane" cannot delete resource "deployments" in API group "apps" in the namespace "default"',
    ],
    [
      'at the cluster scope',
      { verb: 'list', resource: 'nodes', namespace: undefined },
      'nodes is forbidden: User "jane" cannot list resource "nodes" in API group "" at the cluster scope',
    ],
    [
      'a subresource',
      { verb: 'patch', resource: 'pods', name: 'web', subresource: 'status', body: {} },
      'pods "web" is forbidden: User "jane" cannot patch resource "pods/status" in API group "" in the namespace "default"',
    ],
    [
      'exec',
      { verb: 'connect', resource: 'pods', name: 'web', subresource: 'exec' },
      'pods "web" is forbidden: User "jane" cannot create resource "pods/exec" in API group "" in the namespace "default"',
    ],
    [
      'a namespace is in itself',
      { verb: 'get', resource: 'namespaces', name: 'default', namespace: undefined },
      'namespaces "default" is forbidden: User "jane" cannot get resource "namespaces" in API group "" in the namespace "default"',
    ],
    [
      'what is not served at all',
      { verb: 'list', group: 'example.com', resource: 'things' },
      'things.example.com is forbidden: User "jane" cannot list resource "things" in API group "example.com" in the namespace "default"',
    ],
  ] as const)('%s', (_name, request, words) => {
    expect(world.ask({ ...request, credential: as('jane') })).toMatchObject({
      code: 403,
      body: { reason: 'Forbidden', message: words },
    });
  });

  test('a path', () => {
    expect(world.fetch('/metrics', { impersonate: { user: 'jane' } })).toMatchObject({
      code: 403,
      body: { message: 'forbidden: User "jane" cannot get path "/metrics"' },
    });
    expect(world.fetch('/healthz', undefined, '')).toMatchObject({ code: 200 });
    expect(world.fetch('/api', undefined, '')).toMatchObject({
      code: 403,
      body: { message: 'forbidden: User "system:anonymous" cannot get path "/api"' },
    });
  });

  test('a role that is not there is named', () => {
    world.apply(binding('lost', ['Role', 'nowhere'], [['User', 'loser']]));
    expect(message(world.ask({ verb: 'list', resource: 'pods', credential: as('loser') }))).toBe(
      'pods is forbidden: User "loser" cannot list resource "pods" in API group "" in the namespace "default": RBAC: role.rbac.authorization.k8s.io "nowhere" not found',
    );
  });

  test('who is nobody is system:anonymous', () => {
    expect(message(world.ask({ verb: 'list', resource: 'pods', user: '' }))).toContain(
      'User "system:anonymous" cannot list',
    );
  });
});

test('who may update may not create by it', () => {
  world.apply(
    role('updater', [{ apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['update', 'get'] }]),
  );
  world.apply(binding('updater', ['Role', 'updater'], [['User', 'updater']]));
  const body = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'new', namespace: 'default' } };
  expect(
    world.ask({
      verb: 'update',
      group: 'coordination.k8s.io',
      resource: 'leases',
      name: 'new',
      body,
      credential: { impersonate: { user: 'updater' } },
    }),
  ).toMatchObject({
    code: 403,
    body: {
      message:
        'leases.coordination.k8s.io "new" is forbidden: User "updater" cannot create resource "leases" in API group "coordination.k8s.io" in the namespace "default"',
    },
  });
});

describe('impersonation', () => {
  const bob = (impersonate: object) => ({
    user: 'bob',
    credential: { groups: ['devs'], impersonate: impersonate as { user: string } },
  });

  test('the admin is taken for whom he names, with groups of an account and of a person', () => {
    expect(world.whoAmI({ impersonate: { user: 'system:serviceaccount:default:bot' } })).toMatchObject({
      username: 'system:serviceaccount:default:bot',
      groups: ['system:serviceaccounts', 'system:serviceaccounts:default', 'system:authenticated'],
    });
    expect(
      world.whoAmI({ impersonate: { user: 'jane', groups: ['loggers'], uid: 'u1', extra: { scopes: ['a', 'b'] } } }),
    ).toEqual({
      username: 'jane',
      uid: 'u1',
      groups: ['loggers', 'system:authenticated'],
      extra: { scopes: ['a', 'b'] },
    });
    expect(
      world.ask({
        verb: 'get',
        resource: 'pods',
        name: 'none',
        subresource: 'log',
        credential: { impersonate: { user: 'jane', groups: ['loggers'] } },
      }).code,
    ).not.toBe(403);
  });

  test.each([
    [
      'a user',
      { user: 'jane' },
      'users "jane" is forbidden: User "bob" cannot impersonate resource "users" in API group "" at the cluster scope',
    ],
    [
      'an account',
      { user: 'system:serviceaccount:default:bot' },
      'serviceaccounts "bot" is forbidden: User "bob" cannot impersonate resource "serviceaccounts" in API group "" in the namespace "default"',
    ],
  ])('%s is refused to who may not', (_name, whom, words) => {
    expect(world.ask({ verb: 'list', resource: 'pods', ...bob(whom) })).toMatchObject({
      code: 403,
      body: { message: words },
    });
  });

  test('each part is asked for by itself', () => {
    world.apply(
      role(
        'actor',
        [{ apiGroups: [''], resources: ['users'], resourceNames: ['jane'], verbs: ['impersonate'] }],
        'ClusterRole',
      ),
    );
    world.apply(binding('actor', ['ClusterRole', 'actor'], [['Group', 'devs']], 'ClusterRoleBinding'));
    expect(message(world.ask({ verb: 'list', resource: 'pods', ...bob({ user: 'jane' }) }))).toContain(
      'User "jane" cannot list',
    );
    expect(
      message(world.ask({ verb: 'list', resource: 'pods', ...bob({ user: 'jane', groups: ['system:masters'] }) })),
    ).toBe(
      'groups "system:masters" is forbidden: User "bob" cannot impersonate resource "groups" in API group "" at the cluster scope',
    );
  });
});

describe('nobody gives what he has not', () => {
  const asAdmin = { impersonate: { user: 'adminer' } };
  const roles = { group: 'rbac.authorization.k8s.io' };

  test('a role with more than one holds', () => {
    const greedy = role('greedy', [
      { apiGroups: [''], resources: ['pods', 'resourcequotas'], verbs: ['get', 'create'] },
    ]);
    expect(world.ask({ verb: 'create', ...roles, resource: 'roles', body: greedy, credential: asAdmin })).toMatchObject(
      {
        code: 403,
        body: {
          message:
            'roles.rbac.authorization.k8s.io "greedy" is forbidden: user "adminer" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[""], Resources:["resourcequotas"], Verbs:["create"]}',
        },
      },
    );
    const modest = role('modest', [{ apiGroups: [''], resources: ['pods'], verbs: ['get', 'create'] }]);
    expect(world.ask({ verb: 'create', ...roles, resource: 'roles', body: modest, credential: asAdmin }).code).toBe(
      201,
    );
  });

  test('a binding to such a role, unless the verb bind is given for it', () => {
    const body = binding('up', ['ClusterRole', 'cluster-admin'], [['User', 'adminer']]);
    const ask = () => world.ask({ verb: 'create', ...roles, resource: 'rolebindings', body, credential: asAdmin });
    expect(message(ask())).toBe(
      'rolebindings.rbac.authorization.k8s.io "up" is forbidden: user "adminer" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:["*"], Resources:["*"], Verbs:["*"]}\n{NonResourceURLs:["*"], Verbs:["*"]}',
    );
    world.apply(
      role(
        'binder',
        [
          {
            apiGroups: ['rbac.authorization.k8s.io'],
            resources: ['clusterroles'],
            resourceNames: ['cluster-admin'],
            verbs: ['bind'],
          },
        ],
        'ClusterRole',
      ),
    );
    world.apply(binding('binder', ['ClusterRole', 'binder'], [['User', 'adminer']]));
    expect(ask().code).toBe(201);
    world.ask({ verb: 'delete', ...roles, resource: 'rolebindings', name: 'up' });
    world.ask({ verb: 'delete', ...roles, resource: 'rolebindings', name: 'binder' });
  });

  test('a binding to a role that is not there', () => {
    const body = binding('void', ['Role', 'missing'], [['User', 'x']]);
    expect(world.ask({ verb: 'create', ...roles, resource: 'rolebindings', body, credential: asAdmin })).toMatchObject({
      code: 404,
      body: { message: 'role.rbac.authorization.k8s.io "missing" not found' },
    });
  });

  test('what a binding binds to cannot be changed', () => {
    const body = binding('named', ['Role', 'logs'], [['User', 'namer']]);
    expect(message(world.ask({ verb: 'update', ...roles, resource: 'rolebindings', name: 'named', body }))).toContain(
      'roleRef: Invalid value: rbac.RoleRef{APIGroup:"rbac.authorization.k8s.io", Kind:"Role", Name:"logs"}: cannot change roleRef',
    );
  });
});

describe('tokens of service accounts', () => {
  const request = (spec: object, name = 'bot') =>
    world.ask({
      verb: 'create',
      resource: 'serviceaccounts',
      name,
      subresource: 'token',
      body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec },
    });
  const tokenOf = (spec: object = {}): string =>
    (request(spec).body as unknown as { status: { token: string } }).status.token;
  const listWith = (token: string) =>
    world.ask({ verb: 'get', resource: 'pods', name: 'none', subresource: 'log', user: '', credential: { token } });

  test('say who they are for, and are believed', () => {
    const token = tokenOf();
    expect(readToken(token)).toMatchObject({
      iss: 'https://kubernetes.default.svc.cluster.local',
      aud: ['https://kubernetes.default.svc.cluster.local'],
      sub: 'system:serviceaccount:default:bot',
      'kubernetes.io': { namespace: 'default', serviceaccount: { name: 'bot' } },
    });
    const { exp, iat } = readToken(token) as { exp: number; iat: number };
    expect(exp - iat).toBe(3600);
    expect(world.whoAmI({ token }, '')).toMatchObject({
      username: 'system:serviceaccount:default:bot',
      groups: ['system:serviceaccounts', 'system:serviceaccounts:default', 'system:authenticated'],
    });
    expect(listWith(token).code).toBe(404);
  });

  test('are refused when forged, for another audience, or too old', () => {
    const claims = readToken(tokenOf())!;
    expect(listWith(signToken({ ...claims, sub: 'system:serviceaccount:kube-system:default' }, 'guess'))).toMatchObject(
      { code: 401, body: { reason: 'Unauthorized', message: 'Unauthorized' } },
    );
    expect(listWith(tokenOf({ audiences: ['vault'] })).code).toBe(401);
    const short = tokenOf({ expirationSeconds: 600 });
    world.pass(599);
    expect(listWith(short).code).toBe(404);
    world.pass(2);
    expect(listWith(short).code).toBe(401);
  });

  test('ask for ten minutes at least, and for an account that is there', () => {
    expect(message(request({ expirationSeconds: 5 }))).toBe(
      'TokenRequest.authentication.k8s.io "bot" is invalid: spec.expirationSeconds: Invalid value: 5: may not specify a duration less than 10 minutes',
    );
    expect(message(request({}, 'nobody'))).toBe('serviceaccounts "nobody" not found');
    expect(message(request({ boundObjectRef: { apiVersion: 'v1', kind: 'ConfigMap', name: 'x' } }))).toBe(
      'cannot bind token to object of type /v1, Kind=ConfigMap',
    );
  });

  test('end with their account, and with the Secret that they are bound to', () => {
    world.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'tie', namespace: 'default' } });
    world.apply({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'short-lived', namespace: 'default' } });
    const [bound, own] = [
      tokenOf({ boundObjectRef: { apiVersion: 'v1', kind: 'Secret', name: 'tie' } }),
      (request({}, 'short-lived').body as unknown as { status: { token: string } }).status.token,
    ];
    expect([listWith(bound).code, listWith(own).code]).toEqual([404, 403]);
    world.ask({ verb: 'delete', resource: 'secrets', name: 'tie' });
    world.ask({ verb: 'delete', resource: 'serviceaccounts', name: 'short-lived' });
    world.pass(1);
    expect([listWith(bound).code, listWith(own).code]).toEqual([401, 401]);
  });

  test('TokenReview tells whose token it is', () => {
    const review = (spec: object) =>
      world.ask({
        verb: 'create',
        group: 'authentication.k8s.io',
        resource: 'tokenreviews',
        namespace: undefined,
        body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec },
      }).body as unknown as { status: object };
    expect(review({ token: tokenOf() }).status).toMatchObject({
      authenticated: true,
      user: { username: 'system:serviceaccount:default:bot' },
      audiences: ['https://kubernetes.default.svc.cluster.local'],
    });
    expect(review({ token: tokenOf({ audiences: ['vault'] }), audiences: ['vault'] }).status).toMatchObject({
      authenticated: true,
      audiences: ['vault'],
    });
    expect(review({ token: 'nonsense' }).status).toMatchObject({ error: 'invalid bearer token' });
  });

  test('of a Secret lasts until the Secret or the account goes', () => {
    world.apply({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'old', namespace: 'default' } });
    world.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      type: 'kubernetes.io/service-account-token',
      metadata: {
        name: 'old-token',
        namespace: 'default',
        annotations: { 'kubernetes.io/service-account.name': 'old' },
      },
    });
    world.pass(2);
    const secret = world.ask({ verb: 'get', resource: 'secrets', name: 'old-token' }).body as unknown as {
      data: Record<string, string>;
    };
    expect(Object.keys(secret.data).sort()).toEqual(['ca.crt', 'namespace', 'token']);
    const token = Buffer.from(secret.data.token, 'base64').toString();
    expect(world.whoAmI({ token }, '')).toMatchObject({ username: 'system:serviceaccount:default:old' });
    world.ask({ verb: 'delete', resource: 'serviceaccounts', name: 'old' });
    world.pass(2);
    expect(world.ask({ verb: 'get', resource: 'secrets', name: 'old-token' }).code).toBe(404);
    expect(listWith(token).code).toBe(401);
  });
});

describe('kubelets', () => {
  const kubelet = { user: 'system:node:node-0' };

  test.each([
    ['its own Node', { verb: 'get', resource: 'nodes', name: 'node-0', namespace: undefined }, 200, ''],
    [
      'another Node',
      { verb: 'get', resource: 'nodes', name: 'node-1', namespace: undefined },
      403,
      "node 'node-0' cannot read 'node-1', only its own Node object",
    ],
    ['all pods', { verb: 'list', resource: 'pods' }, 403, 'can only list/watch pods with spec.nodeName field selector'],
    ['its pods', { verb: 'list', resource: 'pods', query: { fieldSelector: 'spec.nodeName=node-0' } }, 200, ''],
    [
      'a Secret of nobody here',
      { verb: 'get', resource: 'secrets', name: 'far' },
      403,
      "no relationship found between node 'node-0' and this object",
    ],
    ['all Secrets', { verb: 'list', resource: 'secrets' }, 403, 'No Object name found'],
    [
      'a lease of another',
      { verb: 'get', group: 'coordination.k8s.io', resource: 'leases', namespace: 'kube-node-lease', name: 'node-1' },
      403,
      'can only access node lease with the same name as the requesting node',
    ],
    [
      'a token for an account without a pod here',
      { verb: 'create', resource: 'serviceaccounts', name: 'bot', subresource: 'token', body: {} },
      403,
      "no relationship found between node 'node-0' and this object",
    ],
    [
      'deployments',
      { verb: 'list', group: 'apps', resource: 'deployments' },
      403,
      'in API group "apps" in the namespace "default"',
    ],
  ] as const)('%s', (_name, request, code, words) => {
    const response = world.ask({ ...request, ...kubelet });
    expect(response.code).toBe(code);
    if (words !== '') expect(message(response).endsWith(words)).toBe(true);
  });

  test('write their own Node only', () => {
    const patch = (name: string, body: object) =>
      world.ask({
        verb: 'patch',
        resource: 'nodes',
        name,
        namespace: undefined,
        contentType: 'application/merge-patch+json',
        body,
        ...kubelet,
      });
    expect(message(patch('node-1', { metadata: { labels: { a: 'b' } } }))).toBe(
      'nodes "node-1" is forbidden: node "node-0" is not allowed to modify node "node-1"',
    );
    expect(message(patch('node-0', { spec: { taints: [{ key: 'a', effect: 'NoSchedule' }] } }))).toBe(
      'nodes "node-0" is forbidden: node "node-0" is not allowed to modify taints',
    );
    expect(message(patch('node-0', { metadata: { labels: { 'node-restriction.kubernetes.io/a': 'b' } } }))).toBe(
      'nodes "node-0" is forbidden: is not allowed to modify labels: node-restriction.kubernetes.io/a',
    );
    expect(patch('node-0', { metadata: { labels: { 'example.com/a': 'b' } } }).code).toBe(200);
  });

  test('read the Secrets that their pods use', () => {
    world.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'used', namespace: 'default' } });
    const spec = {
      nodeName: 'node-0',
      containers: [{ name: 'c', image: 'x', envFrom: [{ secretRef: { name: 'used' } }] }],
    };
    world.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'user', namespace: 'default' }, spec });
    expect(world.ask({ verb: 'get', resource: 'secrets', name: 'used', ...kubelet }).code).toBe(200);
    expect(world.ask({ verb: 'get', resource: 'secrets', name: 'used', user: 'system:node:node-1' }).code).toBe(403);
  });
});

describe('roles made up of others', () => {
  test('take up a new role, and lose it again', () => {
    world.apply({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: 'monitoring', labels: { 'rbac.authorization.k8s.io/aggregate-to-view': 'true' } },
      rules: [{ apiGroups: ['example.com'], resources: ['probes'], verbs: ['get'] }],
    });
    world.pass(2);
    expect([
      world.may('viewer', 'get', 'probes.example.com', 'default'),
      world.may('editer', 'get', 'probes.example.com', 'default'),
      world.may('adminer', 'get', 'probes.example.com', 'default'),
    ]).toEqual([true, true, true]);
    world.ask({
      verb: 'delete',
      group: 'rbac.authorization.k8s.io',
      resource: 'clusterroles',
      name: 'monitoring',
      namespace: undefined,
    });
    world.pass(2);
    expect(world.may('adminer', 'get', 'probes.example.com', 'default')).toBe(false);
  });

  test('what people write into them is written over', () => {
    world.ask({
      verb: 'patch',
      group: 'rbac.authorization.k8s.io',
      resource: 'clusterroles',
      name: 'view',
      namespace: undefined,
      contentType: 'application/merge-patch+json',
      body: { rules: [] },
    });
    world.pass(2);
    expect(world.may('viewer', 'list', 'pods', 'default')).toBe(true);
  });
});

describe('the books of the server', () => {
  test('a write records who asked and what allowed it', () => {
    world.ask({
      verb: 'create',
      resource: 'configmaps',
      body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'told', namespace: 'default' } },
      credential: { impersonate: { user: 'editer' } },
    });
    const records = AuditLog.of(world.cluster.assembly.apiserver.machine).since(0);
    expect(records.find(({ about }) => about === 'configmaps/default/told')?.stations?.slice(0, 2)).toMatchObject([
      { name: 'authentication', user: 'editer' },
      {
        name: 'authorization',
        decision: 'allow',
        reason: 'RBAC: allowed by RoleBinding "edits/default" of ClusterRole "edit" to User "editer"',
      },
    ]);
  });

  test('a refusal is explained, and nothing of the cluster itself is ever refused', () => {
    const log = AuditLog.of(world.cluster.assembly.apiserver.machine);
    expect(
      log
        .since(0)
        .filter(({ code, user }) => code === 403 && /^system:(kube-|serviceaccount:kube-system:)/.test(user))
        .map(({ user, verb, resource }) => `${user} ${verb} ${resource}`),
    ).toEqual([]);
    world.ask({ verb: 'list', resource: 'pods', credential: { impersonate: { user: 'jane' } } });
    const { trace } = world.cluster.engine;
    expect(
      trace
        .range(0, trace.next)
        .some((span) => !('from' in span) && span.method === 'kube-apiserver.forbidden' && span.params.user === 'jane'),
    ).toBe(true);
  });

  test('a restarted server believes the same tokens and knows the same roles', () => {
    const { body } = world.ask({
      verb: 'create',
      resource: 'serviceaccounts',
      name: 'bot',
      subresource: 'token',
      body: {},
    });
    const { token } = (body as unknown as { status: { token: string } }).status;
    world.cluster.execute({ type: 'fault', fault: 'restart', target: 'kube-apiserver' });
    world.pass(5);
    expect(world.whoAmI({ token }, '')).toMatchObject({ username: 'system:serviceaccount:default:bot' });
    expect(world.may('viewer', 'list', 'pods', 'default')).toBe(true);
    expect(world.cluster.objects('clusterroles').filter(({ metadata }) => metadata.name === 'view')).toHaveLength(1);
  });
});
