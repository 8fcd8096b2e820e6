import { expect, test } from 'vitest';
import type { RequestRecord, WireChange } from '../../../protocol/index.ts';
import { World } from '../../../world/world.ts';
import { podAt, sentencesOf } from './request-story.ts';

const pod = (atUs: number, name: string, podIP: string | null): WireChange => ({
  atUs,
  table: 'objects',
  key: `pods/default/${name}`,
  span: 0,
  after:
    podIP === null
      ? null
      : {
          resource: 'pods',
          cells: {},
          object: {
            apiVersion: 'v1',
            kind: 'Pod',
            metadata: { name, namespace: 'default' },
            spec: { nodeName: 'node-2' },
            status: { podIP },
          } as never,
        },
});

test('an address is that of the pod that had it then, also when it is gone since', () => {
  const world = new World();
  world.append([pod(1, 'old', '10.244.1.2'), pod(50, 'old', null), pod(60, 'new', '10.244.1.2')], true);
  expect(podAt(world, '10.244.1.2', 40, 100)).toEqual({ pod: 'old', node: 'node-2' });
  expect(podAt(world, '10.244.1.2', 70, 100)).toEqual({ pod: 'new', node: 'node-2' });
  expect(podAt(world, '10.244.1.9', 70, 100)).toBeUndefined();
});

const request = (more: Partial<RequestRecord>): RequestRecord => ({
  askedUs: 0,
  tookUs: 3_000_000,
  outcome: 'lost',
  span: 1,
  entered: 'node-1',
  ...more,
});

test.each<[string, Partial<RequestRecord>, readonly string[]]>([
  ['answered', { outcome: 'answered', rule: 'chosen', ip: '10.244.1.2' }, ['entered', 'chosenAddress', 'answered']],
  ['a dead pod', { rule: 'chosen', ip: '10.244.1.2' }, ['entered', 'chosenAddress', 'silent', 'blank']],
  ['a policy', { rule: 'chosen', ip: '1', stopped: true }, ['entered', 'chosenAddress', 'stopped', 'blank']],
  ['no endpoints', { outcome: 'refused', rule: 'reject' }, ['entered', 'reject']],
  ['a wrong port', { outcome: 'refused', rule: 'chosen', ip: '1' }, ['entered', 'chosenAddress', 'refusedThere']],
  ['a deleted Service', { rule: 'none' }, ['entered', 'none', 'blank']],
  ['a machine that dies with it', {}, ['entered', 'stranded', 'blank']],
  ['no machine at all', { entered: '', span: 0 }, ['noGate']],
])('a request is told as what it met: %s', (_name, more, keys) => {
  expect(sentencesOf(request(more), undefined).map(([key]) => key)).toEqual(keys);
});
