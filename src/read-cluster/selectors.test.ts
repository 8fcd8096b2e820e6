import { expect, test } from 'vitest';
import { indexBySelector } from './selectors.ts';

test('the index lists each Service that may match once, in order', () => {
  const selectors = [{ tier: 'front' }, { app: 'api' }, undefined, {}, { app: 'web', tier: 'front' }];
  const services = selectors.map((selector) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {},
    spec: { selector },
  }));
  const servicesFor = indexBySelector(services);
  expect(servicesFor({ app: 'web' }, { app: 'web', tier: 'front' })).toEqual([services[0], services[4]]);
  expect(servicesFor(undefined, {})).toEqual([]);
});
