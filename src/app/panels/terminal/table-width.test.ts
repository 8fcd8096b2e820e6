import { expect, test } from 'vitest';
import { tableWidth } from './table-width.ts';

const row = 'web-7f9f4b45c8-4w6gq   1/1     Running   0          12s   10.244.1.2   node-3   <none>           <none>';

test('a table is as wide as its widest row, whatever its colours', () => {
  expect(tableWidth(`NAME   READY   STATUS\n\u001b[31m${row}\u001b[0m   \n`)).toBe(row.length);
});

test('prose may be broken', () => {
  expect(
    tableWidth('Error from server (NotFound): deployments.apps "web" not found, however long the sentence is\n'),
  ).toBe(0);
});

test.each([
  '2s   Warning   FailedCreate   replicaset/web   exceeded quota',
  '  Ready   False   KubeletNotReady   container runtime network not ready',
])('a row that ends with a message may be broken: %s', (line) => {
  expect(tableWidth(line)).toBe(0);
});
