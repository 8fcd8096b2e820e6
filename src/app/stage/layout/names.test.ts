import { expect, test } from 'vitest';
import { nodeLabels, serviceLabels } from './names.ts';

test('nodes lose their domains only if their host names tell them apart', () => {
  const labels = (...names: string[]) => [...nodeLabels(names, 30).values()];
  expect(labels('ip-10-0-1-7.ec2.internal', '10.0.0.4')).toEqual(['ip-10-0-1-7', '10.0.0.4']);
  expect(labels('web.east.example', 'web.west.example')).toEqual(['web.east.example', 'web.west.example']);
});

test('a Service shows its namespace only if another one has its name', () => {
  const keys = ['tickets/acme-storefront', 'tickets/search', 'default/search'].map((key) => `services/${key}`);
  expect([...serviceLabels(keys, 120, 'acme-').values()]).toEqual(['storefront', 'search.tickets', 'search.default']);
});
