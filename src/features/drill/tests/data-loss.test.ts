import { expect, test } from 'vitest';
import { startTrial } from '../logic/attempt.ts';
import { dataPlaceOf } from '../logic/data-loss.ts';
import { sayInEnglish as say } from '../logic/english.ts';
import { problemsIn } from '../logic/problems.ts';
import { effectOf } from '../logic/sentences.ts';
import { app, claim, failUnder, imported } from './imported-apps.ts';

const PG = '/var/lib/postgresql/data';
const empty = { emptyDir: {} };
const running = (line: string) => ({ container: { command: ['sh', '-c', line] } });
const withArgs = (...args: string[]) => ({ container: { args } });

/** An image, its pod, and where it has data that it can lose. */
const CASES: readonly (readonly [string, Parameters<typeof app>[2], string?])[] = [
  ['postgres:16', { volumes: { [`${PG}/`]: empty } }, `emptyDir ${PG}`],
  ['postgres:16', { volumes: { '/tmp': empty, '/backup': claim('backup') } }, `container ${PG}`],
  [
    'postgres:16',
    { container: { env: [{ name: 'PGDATA', value: '/pg/16' }] }, volumes: { [PG]: claim('unused'), '/pg': empty } },
    'emptyDir /pg',
  ],
  ['bitnami/mariadb:11', {}, 'container /bitnami/mariadb'],
  ['mysql:8', { ...withArgs('--user', 'mysql', '--datadir=/srv/mysql'), volumes: { '/srv': empty } }, 'emptyDir /srv'],
  ['mongo:7', { volumes: { '/data/db': { ephemeral: { volumeClaimTemplate: {} } } } }, 'ephemeral /data/db'],
  ['shop/catalog-db', { volumes: { '/var/lib/mysql': empty } }, 'emptyDir /var/lib/mysql'],
  ['redis:7', { ...withArgs('--appendonly', 'yes'), volumes: { '/data': empty } }, 'emptyDir /data'],
  ['redis:7', { volumes: { '/data': empty } }],
  ['redis:7', withArgs('--save', '', '--appendonly', 'no')],
  ['memcached:1', {}],
  ['nginx', { volumes: { '/data': empty } }],
  ['shop/django-postgres', {}],
  ['shop/orders-postgres', { container: { ports: [{ containerPort: 5432 }] } }, 'container /'],
  ['acme/members-db:1.0', { volumes: { '/tmp': empty } }, 'container /'],
  ['acme/members-db:1.0', { volumes: { '/srv': claim('members') } }],
  ['postgres:16', running('until pg_isready; do sleep 1; done; sleep infinity')],
  ['mongo:7', withArgs('mongos', '--configdb', 'config')],
  ['postgres:16', { volumes: { [PG]: claim('data'), '/dev/shm': empty, '/var/lib/postgresql': empty } }],
  ['postgres:16', { volumes: { [PG]: { nfs: { server: 'files', path: '/' } } } }],
  ['mysql:8', { volumes: { '/srv': claim('elsewhere') } }],
];

test('only a database whose data directory is on no persistent volume can lose data', () => {
  const { cluster } = startTrial(imported(CASES.map(([image, parts], index) => app(`app-${index}`, image, parts))));
  const places = CASES.map(([image], index) => {
    const place = dataPlaceOf(
      cluster,
      cluster.pods().find(({ metadata }) => metadata.labels?.app === `app-${index}`)!,
    );
    return [image, place && `${place.storage} ${place.path}`];
  });
  expect(places).toEqual(CASES.map(([image, , place]) => [image, place]));
});

test.each(['drain', 'node', 'zone'] as const)('a %s failure loses the data of the pod that it replaces', (kind) => {
  const session = imported([app('db', 'postgres:16', { volumes: { [PG]: empty } }), app('other', 'mysql:8')]);
  const outcome = failUnder(session, 'db', kind);
  expect(outcome.dataLoss).toMatchObject([{ workload: 'default/Deployment/db', storage: 'emptyDir', pods: 1 }]);
  expect(effectOf(say, problemsIn(outcome)[0]!)).toMatch(/^Its data is lost\. No working pod for/);
});

test('data is lost only if this run replaced the pod', () => {
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'kept' },
    spec: { selector: { matchLabels: { app: 'kept' } }, minAvailable: 1 },
  };
  const session = imported([app('set', 'mongo:7', { kind: 'StatefulSet' }), app('kept', 'mysql:8'), budget]);
  expect(failUnder(session, 'set', 'drain').dataLoss).toMatchObject([{ storage: 'container' }]);
  expect(failUnder(session, 'set', 'node').dataLoss).toBeUndefined();
  expect(failUnder(session, 'kept', 'drain').dataLoss).toBeUndefined();
});

test('a hostPath is lost only if the replacement runs on another node', () => {
  const volumes = { [PG]: { hostPath: { path: '/srv/db' } } };
  const pinned = { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } };
  const lossWith = (pod: object) =>
    failUnder(imported([app('db', 'postgres', { volumes, pod })]), 'db', 'drain').dataLoss;
  expect(lossWith({})).toMatchObject([{ storage: 'hostPath' }]);
  expect(lossWith(pinned)).toBeUndefined();
});

test.each([
  ['acme/thumbnails', 'own-disks', 'replicas'],
  ['postgres:16', 'database', undefined],
])('one replica of %s with a claim template: %s', (image, obstacle, fix) => {
  const set = app('a', image, { kind: 'StatefulSet', container: { volumeMounts: [{ name: 'disk', mountPath: PG }] } });
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  Object.assign((set as { spec: object }).spec, { volumeClaimTemplates: [{ metadata: { name: 'disk' }, spec }] });
  const finding = failUnder(imported([set]), 'a', 'node').findings.find(({ cause }) => cause === 'one-replica')!;
  expect([finding.obstacle?.kind, finding.candidate?.kind]).toEqual([obstacle, fix]);
});
