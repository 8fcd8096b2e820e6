import { expect, test } from 'vitest';
import type { ObjectRecord } from '../../protocol/index.ts';
import { manifestsOf } from './manifests.ts';

const record = (resource: string, object: object): ObjectRecord => ({ resource, object }) as unknown as ObjectRecord;

test('what people made comes out as they could have written it; the rest stays away', () => {
  const server = { uid: 'u', resourceVersion: '7', creationTimestamp: 'now', managedFields: [] };
  const objects = new Map([
    [
      'deployments/shop/web',
      record('deployments', {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: {
          name: 'web',
          namespace: 'shop',
          ...server,
          annotations: { 'deployment.kubernetes.io/revision': '1' },
        },
        spec: { replicas: 2 },
        status: { replicas: 2 },
      }),
    ],
    [
      'services/shop/web',
      record('services', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'web', namespace: 'shop', ...server },
        spec: { clusterIP: '10.96.0.9', clusterIPs: ['10.96.0.9'], ports: [{ port: 80 }] },
      }),
    ],
    [
      'namespaces/shop',
      record('namespaces', {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'shop', ...server },
        spec: { finalizers: ['kubernetes'] },
      }),
    ],
    [
      'namespaces/default',
      record('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } }),
    ],
    [
      'replicasets/shop/web-1',
      record('replicasets', {
        apiVersion: 'apps/v1',
        kind: 'ReplicaSet',
        metadata: { name: 'web-1', namespace: 'shop', ownerReferences: [{ controller: true }] },
      }),
    ],
    [
      'leases/kube-node-lease/a',
      record('leases', {
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: { name: 'a', namespace: 'kube-node-lease' },
      }),
    ],
  ]);
  expect(manifestsOf(objects)).toBe(`apiVersion: v1
kind: Namespace
metadata:
  name: shop
spec: {}
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: shop
spec:
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
spec:
  replicas: 2
`);
});
