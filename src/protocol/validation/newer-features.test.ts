import { expect, test } from 'vitest';
import { newerFeatures } from './newer-features.ts';

const object = (apiVersion: string, kind: string, spec: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nspec: ${spec}\n`;
const pod = (spec: string): string => object('v1', 'Pod', spec);
const service = (value: string): string => object('v1', 'Service', `{trafficDistribution: ${value}}`);
const found = (manifest: string): string[] => newerFeatures(manifest).map(({ name, version }) => `${name} ${version}`);

test.each([
  [service('PreferSameZone'), 'spec.trafficDistribution: PreferSameZone v1.34'],
  [pod('{containers: [{}, {resizePolicy: []}]}'), 'spec.containers[].resizePolicy v1.33'],
  [pod('{resources: {limits: {cpu: 1}}}'), 'spec.resources v1.34'],
  [pod('{volumes: [{image: {reference: a}}]}'), 'spec.volumes[].image v1.35'],
  [`${pod('{hostUsers: false}')}---\n${pod('{hostUsers: false}')}---\nimage: [`, 'spec.hostUsers v1.33'],
  [object('apps/v1', 'Deployment', '{template: {spec: {hostUsers: false}}}'), 'spec.template.spec.hostUsers v1.33'],
  [object('resource.k8s.io/v1', 'ResourceClaim', '{}'), 'ResourceClaim v1.34'],
  [
    '{apiVersion: v1, kind: List, items: [null, {apiVersion: networking.k8s.io/v1, kind: ServiceCIDR}]}',
    'ServiceCIDR v1.33',
  ],
])('%j needs a newer version', (manifest, feature) => expect(found(manifest)).toEqual([feature]));

test.each([
  service('PreferClose'),
  pod('{containers: [{image: nginx, resources: {limits: {cpu: 1}}}]}'),
  pod('{containers: image}'),
  object('example.com/v1', 'Pod', '{resources: {}}'),
  object('v1', 'PersistentVolumeClaim', '{resources: {}}'),
  'image',
  '',
])('%j needs nothing newer', (manifest) => expect(found(manifest)).toEqual([]));

test('only what the cluster lacks is newer', () => {
  const manifest = pod('{hostUsers: false, resources: {}, hostnameOverride: a}');
  expect(newerFeatures(manifest, '1.34')).toEqual([{ name: 'spec.hostnameOverride', version: 'v1.35' }]);
  expect(newerFeatures(manifest, '1.37')).toEqual([]);
});
