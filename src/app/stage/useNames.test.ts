import { expect, test } from 'vitest';
import type { ObjectRecord } from '../../protocol/index.ts';
import { nameParts } from '../../read-cluster/pod-names.ts';
import { namesOf } from './useNames.ts';

test.each([
  ['etcd', 'etcd'],
  ['kube-apiserver', 'apiserver'],
  ['kube-scheduler', 'scheduler'],
  ['kube-controller-manager', 'controller…'],
])('a narrow card of the static pod %s says %s', (component, label) => {
  const ownerReferences = [{ kind: 'Node', name: 'control-plane', controller: true }];
  const pod = { object: { metadata: { name: `${component}-control-plane`, ownerReferences } } };
  const { workload, suffix } = nameParts(pod as unknown as ObjectRecord);
  expect([workload, suffix, namesOf([]).labelOf(workload, 72)]).toEqual([component, '', label]);
});
