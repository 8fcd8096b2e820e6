import { expect, test } from 'vitest';
import { Bench, keyOf } from '../../../../tests/harness/controller-bench.ts';

test('the fake tells a manager what was created', () => {
  const bench = new Bench(['serviceaccount']);
  bench.api.put('namespaces', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: 'demo' },
    spec: {},
    status: { phase: 'Active' },
  });
  bench.run(1);
  expect(bench.api.all('serviceaccounts').map(keyOf)).toEqual(['demo/default']);
});
