import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { SlotsReading } from '../../../protocol/index.ts';
import { PodSlots } from './pod-slots.ts';

function openNode(nodeName = 'node-1') {
  const node = { pods: [] as SlotsReading['pods'], room: 0 };
  const slots = new PodSlots((_, { pods, room }) => Object.assign(node, { pods, room }));
  const pod = (metadata: object) => ({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName } });
  return {
    node,
    add: (key: string) => slots.onCommit(key, pod({})),
    terminate: (key: string) => slots.onCommit(key, pod({ deletionTimestamp: 'now' })),
    remove: (key: string) => slots.onCommit(key, null),
  };
}

const keys = [...'abcdefghij'].map((name, at) => `pods/${at % 3 ? 'default' : 'other'}/${name}`);

test('every pod has a slot, and moves only when all gaps close, also if a namespace is hidden', async () => {
  const property = fc.property(fc.array(fc.constantFrom(...keys), { minLength: 30, maxLength: 80 }), (toggled) => {
    const { node, add, remove } = openNode();
    const living = new Set<string>();
    for (const key of toggled) {
      const before = node.pods;
      const isRemoved = living.delete(key);
      const others = [...living];
      if (!isRemoved) living.add(key);
      (isRemoved ? remove : add)(key);
      expect(node.pods.slice(0, node.room)).toEqual(expect.arrayContaining([...living]));
      if (node.pods.length < before.length)
        expect(node.pods.filter((one) => isRemoved || one !== key)).toEqual(
          before.filter((one) => others.includes(one)),
        );
      else
        for (const shown of ['pods/', 'pods/default/', 'pods/other/']) {
          const slotsIn = (pods: readonly string[]) =>
            others.map((other) => pods.filter((one) => one.startsWith(shown)).indexOf(other));
          expect(slotsIn(node.pods)).toEqual(slotsIn(before));
        }
    }
  });
  await fc.assert(property, { seed: 24 });
});

test('gaps close once, after the last terminating pod has gone', () => {
  const { node, add, terminate, remove } = openNode();
  const deleted = keys.slice(0, 8);
  keys.forEach(add);
  deleted.forEach(terminate);
  deleted.slice(1).forEach(remove);
  expect(node).toEqual({ pods: keys, room: 10 });
  remove(deleted[0]!);
  expect(node).toEqual({ pods: keys.slice(8), room: 2 });
});

test('a gap among the first four slots stays, and the next pod fills it', () => {
  const { node, add, remove } = openNode();
  ['pods/default/a', 'pods/default/b'].forEach(add);
  remove('pods/default/a');
  add('pods/default/c');
  expect(node.pods).toEqual(['pods/default/c', 'pods/default/b']);
});
