import { expect, test } from 'vitest';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { withImage } from './useSending.ts';

const setOf = (replicas: number, total?: string) =>
  ({
    object: {
      metadata: { annotations: { 'deployment.kubernetes.io/desired-replicas': total } },
      spec: { replicas, template: { spec: { containers: [{ image: 'nginx:1.27' }] } } },
    },
  }) as unknown as ObjectRecord;

test("a ReplicaSet's counts name its image only if they aren't its Deployment's", () => {
  expect(withImage('Desired 2', setOf(2, '3'))).toBe('Desired 2 (nginx:1.27)');
  expect(withImage('Desired 3', setOf(3, '3'))).toBe('Desired 3');
  expect(withImage('Desired 3', setOf(3))).toBe('Desired 3');
});
