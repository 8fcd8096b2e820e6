import { expect, test } from 'vitest';
import type { NonResourceResponse } from '../../../apimachinery/request.ts';
import { health } from './health.ts';

const ask = (path: string, search = '', hasEtcd = true) =>
  health(path.split('/'), search, function* () {
    return hasEtcd;
  }).next().value as NonResourceResponse;

test('healthy, in a word', () => {
  expect(ask('readyz')).toMatchObject({ code: 200, body: 'ok' });
  expect(ask('livez/poststarthook/rbac/bootstrap-roles')).toMatchObject({ code: 200, body: 'ok' });
  expect(ask('livez/informer-sync')).toMatchObject({ code: 404, body: '404 page not found\n' });
});

test('every check, when asked for', () => {
  const lines = (ask('readyz', 'verbose&exclude=etcd&exclude=luck').body as string).split('\n');
  expect(lines.slice(0, 5)).toEqual([
    '[+]ping ok',
    '[+]log ok',
    '[+]etcd excluded: ok',
    '[+]etcd-readiness ok',
    '[+]informer-sync ok',
  ]);
  expect(lines.slice(-4)).toEqual([
    '[+]shutdown ok',
    'warn: some health checks cannot be excluded: no matches for "luck"',
    'readyz check passed',
    '',
  ]);
});

test.each([
  ['healthz', '', 500],
  ['livez', 'exclude=etcd', 200],
  ['readyz', 'exclude=etcd', 500],
  ['readyz', 'exclude=etcd&exclude=etcd-readiness', 200],
  ['readyz/etcd-readiness', '', 500],
  ['livez/ping', '', 200],
])('without etcd, /%s?%s answers %i', (path, search, code) => expect(ask(path, search, false).code).toBe(code));
