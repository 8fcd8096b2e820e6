import { expect, test } from 'vitest';
import { emptyTables, type ObjectRecord, type Tables } from '../../../protocol/index.ts';
import { differencesOf } from './facts.ts';

const nothing = { cpuMillicores: 0, memoryBytes: 0 };
const pod = (status: string, nodeName: string, resourceVersion: string): ObjectRecord => ({
  resource: 'pods',
  cells: {},
  object: {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', resourceVersion, uid: resourceVersion },
    spec: { nodeName },
  },
  pod: { status, ready: 0, total: 1, restarts: 0, requests: nothing, limits: {} },
});

function world(objects: Readonly<Record<string, ObjectRecord>>, powered = true): Tables {
  const tables = emptyTables();
  for (const [key, record] of Object.entries(objects)) tables.objects.set(key, record);
  tables.machines.set('node-1', { name: 'node-1', role: 'worker', zone: 'a', powered });
  return tables as unknown as Tables;
}

test('worlds that differ only in versions and uids are the same', () => {
  expect(
    differencesOf(
      world({ 'pods/default/web': pod('Running', 'node-1', '5') }),
      world({ 'pods/default/web': pod('Running', 'node-1', '9') }),
    ),
  ).toEqual([]);
});

test('names what differs, what is only in one of them, and machines first', () => {
  const here = world(
    { 'pods/default/web': pod('Running', 'node-1', '1'), 'pods/default/old': pod('Running', 'node-1', '2') },
    false,
  );
  const there = world({
    'pods/default/web': pod('Pending', 'node-2', '1'),
    'pods/default/new': pod('Running', 'node-1', '3'),
  });
  expect(differencesOf(here, there)).toEqual([
    { target: 'object nodes/node-1', facts: [{ name: 'power', here: 'off', there: 'on' }] },
    { target: 'object pods/default/new', facts: [], only: 'there' },
    { target: 'object pods/default/old', facts: [], only: 'here' },
    {
      target: 'object pods/default/web',
      facts: [
        { name: 'place', here: 'node-1', there: 'node-2' },
        { name: 'phase', here: 'Running', there: 'Pending' },
      ],
    },
  ]);
});
