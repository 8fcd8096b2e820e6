import { expect, test } from 'vitest';
import { differenceLines, MAX_SUMMARIZED } from '../../protocol/sessions/differences.ts';
import type { KubeObject } from '../apimachinery/meta.ts';
import { divergenceFrom, summaryOf } from './summary.ts';

const object = (name: string, fields: object = {}, metadata: object = {}) =>
  ({ metadata: { name, namespace: 'default', ...metadata }, ...fields }) as KubeObject;
const deployment = (name: string, readyReplicas: number, replicas = 1) =>
  object(name, { spec: { replicas }, status: { readyReplicas } });
const reading = (objects: Record<string, KubeObject[]>) => (resource: string) => objects[resource] ?? [];

const saved = reading({
  deployments: [deployment('db', 1), deployment('web', 11, 11)],
  pods: [object('db-1', {}, { ownerReferences: [{}] })],
  configmaps: [object('settings', { data: { password: 'x' } }), object('coredns', {}, { namespace: 'kube-system' })],
});
const replayed = reading({ deployments: [deployment('db', 0), deployment('web', 11, 11)], services: [object('web')] });

test("a summary has the status of the user's own objects, and none of their content", () => {
  expect(summaryOf(saved)).toEqual({
    'deployments/default/db': '1/1',
    'deployments/default/web': '11/11',
    'configmaps/default/settings': '',
  });
});

test('changed, missing and new objects are named', () => {
  expect(differenceLines(divergenceFrom(summaryOf(saved), replayed))).toEqual([
    'deployments/default/db: 1/1 -> 0/1',
    'configmaps/default/settings: present -> absent',
    'services/default/web: absent -> present',
  ]);
});

test("without a summary, the objects that aren't healthy are named", () => {
  expect(differenceLines(divergenceFrom(undefined, replayed))).toEqual(['deployments/default/db: 0/1']);
});

test("objects that didn't fit in the summary aren't called new", () => {
  const many = reading({ services: Array.from({ length: 100 }, (_, index) => object(`s-${index}`)) });
  expect(Object.keys(summaryOf(many))).toHaveLength(MAX_SUMMARIZED);
  expect(divergenceFrom(summaryOf(many), many).differences).toEqual([]);
});
