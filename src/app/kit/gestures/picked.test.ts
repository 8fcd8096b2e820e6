import { beforeEach, expect, test } from 'vitest';
import { deletionLines, letGo, picked, togglePicked } from './picked.ts';

beforeEach(letGo);

test('what is chosen twice is let go; what nothing can be done to is never chosen', () => {
  for (const key of ['nodes/a', 'pods/default/x', 'control-plane/etcd', 'nodes/a']) togglePicked(key);
  expect(picked.getState().keys).toEqual(['pods/default/x']);
});

test('pods are deleted with a line per namespace', () => {
  expect(deletionLines(['pods/default/a', 'nodes/n', 'pods/shop/b', 'pods/default/c'])).toEqual([
    'kubectl delete pod a c --wait=false',
    'kubectl delete pod b -n shop --wait=false',
  ]);
});
