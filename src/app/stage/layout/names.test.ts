import { expect, test } from 'vitest';
import { shortNodeName } from './names.ts';

test('a node loses its domain only if its host name tells it from the others', () => {
  const nodes = ['ip-10-0-1-7.ec2.internal', 'web.east.example', 'web.west.example', '10.0.0.4'].map((name) => ({
    name,
  }));
  expect(nodes.map(({ name }) => shortNodeName(name, nodes))).toEqual([
    'ip-10-0-1-7',
    'web.east.example',
    'web.west.example',
    '10.0.0.4',
  ]);
});
