import { describe, expect, test } from 'vitest';
import type { ApiRequest } from '../../src/simulation/apimachinery/request.ts';
import { readToken } from '../../src/simulation/apimachinery/jwt.ts';
import { AccessWorld } from './access-world.ts';

// Generated with openssl for /O=devs/O=ops/CN=jane, /O=system:nodes/CN=system:node:node-0 and /O=system:masters/CN=eve.
const jane =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIbk1JR09BZ0VBTUN3eERUQUxCZ05WQkFvTUJHUmxkbk14RERBS0JnTlZCQW9NQTI5d2N6RU5NQXNHQTFVRQpBd3dFYW1GdVpUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJIZEFiYWxFSjFsZThBUForL0gwCnBEWGdRNUtFdjFORUpYUkVwQ2RlRUh0eWlBWlFKVnArYWlYWFNZMFZHVjdXSHZHOUw2WkFWck1ScmdmWmN2Z2sKcUh1Z0FEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQnFURU5WeUZrR0VLMXpSSVRFSXgzeXVFVEwwKzFuOG92dQpEN3RiR1ZLS3RRSWhBT0w3N3FaSUNLN0NqVFROSFN5eXQ3citlVUdscENRU0Fpc0lmTEQ1dStXdAotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K';
const node =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIdk1JR1dBZ0VBTURReEZUQVRCZ05WQkFvTURITjVjM1JsYlRwdWIyUmxjekViTUJrR0ExVUVBd3dTYzNsegpkR1Z0T201dlpHVTZibTlrWlMwd01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRWU5TXRROTdMCjBnZXdsTVNiaGRWbi9TUDNIVWhTVWhJUG8yNUwzU0pGKzNITkZkS0JXeFI2Kzk1YklMUy9icTlVcHJXaEdVZnUKeDNEM2xab3J0cUN2T0tBQU1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lRQ1BSR1RDOGVHTjQ2TzN0bllCUzBSbApIMmNnSzN2cnpSMk1TU3ZFMUNUUWZBSWdJb2Z0K3htY1ZLSHpoU0I4Zis1MGwwcVN0ZVNIOGRYWXJDU0l5Z3BHCm9Bdz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==';
const eve =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIak1JR0pBZ0VBTUNjeEZ6QVZCZ05WQkFvTURuTjVjM1JsYlRwdFlYTjBaWEp6TVF3d0NnWURWUVFEREFObApkbVV3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVN2ZjFtWnEybDgyYzdOSkxuMXErZUg3eGltCjBVamJZU1JpVWMzdjREMVF5V202TVFxM2d2RkYxVURqeU1IUkF2TDdoTU5kWldzbGF2NU9DZVhvKzJBa29BQXcKQ2dZSUtvWkl6ajBFQXdJRFNRQXdSZ0loQU1vSEFmR0dudmFqWE1SSWJSTnd0YmppMUhXdmlBdDR2d2Q5NkY5VwppQ0NrQWlFQXlSZ0tXKzJtR2RCaFpjVGZsZHdxSjZ3d1RhSGRGdEJCN3JsUy9PSS9pUjQ9Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=';

const world = new AccessWorld();
const CLIENT = 'kubernetes.io/kube-apiserver-client';
const place = { group: 'certificates.k8s.io', resource: 'certificatesigningrequests', namespace: undefined } as const;

const request = (name: string, csr: string, signerName: string, usages: readonly string[]): object => ({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { name },
  spec: { request: csr, signerName, usages },
});
const create = (body: object, more: Partial<ApiRequest> = {}) => world.ask({ verb: 'create', ...place, body, ...more });
const get = (name: string) =>
  world.ask({ verb: 'get', ...place, name }).body as {
    spec: Record<string, unknown>;
    status: { conditions?: { type: string; reason: string; message: string }[]; certificate?: string };
  };
const approve = (name: string, type = 'Approved', more: Partial<ApiRequest> = {}) => {
  const csr = get(name) as unknown as { status?: object };
  return world.ask({
    verb: 'update',
    ...place,
    name,
    subresource: 'approval',
    body: { ...csr, status: { ...csr.status, conditions: [{ type, status: 'True', reason: 'Test' }] } },
    ...more,
  });
};

describe('requests for certificates', () => {
  test('hold who asked, whatever he wrote, and wait for a person', () => {
    const body = request('jane', jane, CLIENT, ['client auth']) as { spec: object };
    create({
      ...body,
      spec: { ...body.spec, username: 'somebody else', groups: ['system:masters'] },
      status: { conditions: [{ type: 'Approved', status: 'True' }] },
    });
    world.pass(5);
    expect(get('jane').spec).toMatchObject({
      username: 'kubernetes-admin',
      groups: ['system:masters', 'system:authenticated'],
    });
    expect(get('jane').status).toEqual({});
  });

  test('are signed when they are approved, by somebody who may', () => {
    expect(approve('jane', 'Approved', { credential: { impersonate: { user: 'system:kube-scheduler' } } }).code).toBe(
      403,
    );
    world.apply({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: 'touch' },
      rules: [
        {
          apiGroups: ['certificates.k8s.io'],
          resources: ['certificatesigningrequests', 'certificatesigningrequests/approval'],
          verbs: ['*'],
        },
      ],
    });
    world.apply({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'touch' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'touch' },
      subjects: [{ kind: 'User', name: 'half' }],
    });
    expect(approve('jane', 'Approved', { credential: { impersonate: { user: 'half' } } })).toMatchObject({
      code: 403,
      body: {
        message: `certificatesigningrequests.certificates.k8s.io "jane" is forbidden: user not permitted to approve requests with signerName "${CLIENT}"`,
      },
    });
    expect(approve('jane').code).toBe(200);
    world.pass(2);
    expect(
      Buffer.from(
        Buffer.from(get('jane').status.certificate!, 'base64')
          .toString()
          .replace(/-----[A-Z ]+-----|\s/g, ''),
        'base64',
      ).toString(),
    ).toContain('subject: O=devs, O=ops, CN=jane');
  });

  test('are not signed when denied, and nothing is approved and denied', () => {
    create(request('no', jane, CLIENT, ['client auth']));
    expect(approve('no', 'Denied').code).toBe(200);
    world.pass(2);
    expect(get('no').status.certificate).toBeUndefined();
    const both = world.ask({
      verb: 'patch',
      ...place,
      name: 'no',
      subresource: 'approval',
      contentType: 'application/merge-patch+json',
      body: {
        status: {
          conditions: [
            { type: 'Approved', status: 'True' },
            { type: 'Denied', status: 'True' },
          ],
        },
      },
    });
    expect(both).toMatchObject({
      code: 422,
      body: { message: expect.stringContaining('Approved and Denied conditions are mutually exclusive') },
    });
  });

  test('of kubelets for themselves are approved without a person', () => {
    // kubeadm creates the same binding.
    const role = 'system:certificates.k8s.io:certificatesigningrequests:selfnodeclient';
    world.apply({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'autoapprove' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
      subjects: [{ kind: 'Group', name: 'system:nodes', apiGroup: 'rbac.authorization.k8s.io' }],
    });
    create(request('node', node, 'kubernetes.io/kube-apiserver-client-kubelet', ['digital signature', 'client auth']), {
      user: 'system:node:node-0',
    });
    create(
      request('not-mine', node, 'kubernetes.io/kube-apiserver-client-kubelet', ['digital signature', 'client auth']),
      { user: 'system:node:node-1' },
    );
    world.pass(2);
    expect(get('node').status.conditions).toMatchObject([
      {
        type: 'Approved',
        reason: 'AutoApproved',
        message: 'Auto approving self kubelet client certificate after SubjectAccessReview.',
      },
    ]);
    expect(get('node').status.certificate).toBeDefined();
    expect(get('not-mine').status).toEqual({});
  });

  test('for the masters are refused, and what is no request', () => {
    expect(create(request('eve', eve, CLIENT, ['client auth']))).toMatchObject({
      code: 403,
      body: {
        message: expect.stringContaining(
          'use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed',
        ),
      },
    });
    expect(create(request('bad', 'aGVsbG8=', 'nowhere', []))).toMatchObject({
      code: 422,
      body: {
        details: { causes: [{ field: 'spec.request' }, { field: 'spec.usages' }, { field: 'spec.signerName' }] },
      },
    });
  });
});

test('a container sees a token of its own, renewed before it ends', () => {
  world.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'shell', namespace: 'default' },
    spec: { containers: [{ name: 'c', image: 'busybox', command: ['sleep', '1000000'] }] },
  });
  world.pass(10);
  const read = (file: string): string =>
    (
      world.ask({
        verb: 'connect',
        resource: 'pods',
        name: 'shell',
        subresource: 'exec',
        body: { container: 'c', command: ['cat', `/var/run/secrets/kubernetes.io/serviceaccount/${file}`] },
      }).body as { output: string }
    ).output;
  const token = read('token').trim();
  expect(readToken(token)).toMatchObject({
    sub: 'system:serviceaccount:default:default',
    'kubernetes.io': { pod: { name: 'shell' }, node: { name: expect.stringMatching(/^node-/) as string } },
  });
  expect(read('namespace').trim()).toBe('default');
  expect(read('ca.crt')).toContain('BEGIN CERTIFICATE');
  expect(world.whoAmI({ token }, '')).toMatchObject({
    username: 'system:serviceaccount:default:default',
    extra: { 'authentication.kubernetes.io/pod-name': ['shell'] },
  });
  expect(read('token').trim()).toBe(token);
  world.pass(3_600);
  expect(read('token').trim()).not.toBe(token);
  world.ask({ verb: 'delete', resource: 'pods', name: 'shell', query: { gracePeriodSeconds: 0 } });
  world.pass(90);
  expect(world.ask({ verb: 'get', resource: 'pods', name: 'x', user: '', credential: { token } }).code).toBe(401);
});
