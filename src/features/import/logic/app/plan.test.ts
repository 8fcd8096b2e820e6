import { expect, test } from 'vitest';
import { threeTier } from '../../../../../tests/harness/three-tier.ts';
import type { Behavior } from '../../../../protocol/behaviors/behavior.ts';
import '../../../../session/preload.ts';
import { type ImportPlan, planImport } from '../plan.ts';
import { standInReason } from './images.ts';
import { callsOf } from '../../../../protocol/behaviors/behavior-fields.ts';

const plan = (text: string, runsApp = true): ImportPlan =>
  planImport([{ path: 'a.yaml', text }], { runsApp, asWritten: true }) as ImportPlan;

/** The behavior of one more pod behind the Service `api`, which can mount a file as the volume `v`. */
function behaviorOf(container: object, file = ''): Behavior {
  const metadata = { name: 'extra', namespace: 'notes', labels: { app: 'api' } };
  const spec = {
    containers: [{ name: 'a', image: 'acme/a', ...container }],
    volumes: [{ name: 'v', configMap: { name: 'extra' } }],
  };
  const more = [
    { kind: 'Pod', spec },
    { kind: 'ConfigMap', data: { CONFIG: file } },
  ].map((one) => JSON.stringify({ apiVersion: 'v1', metadata, ...one }));
  const { commands } = plan([threeTier(), ...more].join('\n---\n')).session;
  return commands
    .flatMap(({ command }) => (command.type === 'behavior' ? command.behaviors : []))
    .find(({ workload }) => workload === 'notes/extra')!;
}

const addresses = (behavior: Behavior): string =>
  callsOf(behavior)
    .map(({ address }) => address)
    .join(' ');

test.each([
  [{ DB_HOST: 'db', DB_PORT: '5433' }, '$(DB_HOST):$(DB_PORT)'],
  [{ PGHOST: 'db.notes', PORT: '80' }, '$(PGHOST):5432'],
  [{ A: 'jdbc:postgresql://db-0.db.notes.svc.cluster.local/x' }, '$(A)'],
  [{ A: 'db:1,redis:2' }, '$(A) redis:2'],
  [{ A: 'Host=db;Port=5433;Password=redis' }, 'db:5433'],
  [{ A: 'redis:123@tcp(db:3306)/web' }, 'db:3306'],
  [{ CACHE_HOST: 'rdis', A: 'redis://reids.notes:1' }, '$(CACHE_HOST):6379 $(A)'],
  [{ A_HOST: 'mq', B_HOST: 'redis2', C_HOST: 'rdis.com', APP_SERVER: 'rdis' }, ''],
  [{ VUE_APP_WEB_URL: 'http://web/' }, ''],
  [{ DB_USER: 'db', DB_NAME: 'db', CACHE_DRIVER: 'redis', SERVICE_NAME: 'web', JOB_IMAGE: 'redis:7' }, ''],
  [{ CORS_ORIGINS: 'http://web', SELF_URL: 'http://api:8080', A: 'http://web.example.com', B: 'db.other:1' }, ''],
])('the variables %j give the calls "%s"', (variables, calls) => {
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  expect(addresses(behaviorOf({ env }))).toBe(calls);
});

test('calls are also guessed from arguments, envFrom and mounted files', () => {
  expect(addresses(behaviorOf({ args: ['web', '--db-host', 'db', '--db-port=1', '--cache=redis:2'] }))).toBe(
    'db:1 redis:2',
  );
  expect(addresses(behaviorOf({ envFrom: [{ prefix: 'X_', configMapRef: { name: 'extra' } }] }, 'db:1'))).toBe(
    '$(X_CONFIG)',
  );
  const file = 'port: 80\nstore:\n  host: "db"\n  port: 1\n# url: redis:1\ncors:\n  - http://web';
  expect(addresses(behaviorOf({ volumeMounts: [{ name: 'v', mountPath: '/c' }] }, file))).toBe('db:1');
});

test.each([
  [{ readinessProbe: { tcpSocket: { port: 81 } } }, 81],
  [{ ports: [{ containerPort: 80 }], readinessProbe: { tcpSocket: { port: 81 } } }, undefined],
  [{ ports: [{ containerPort: 80 }], env: [{ name: 'PORT', value: '81' }] }, undefined],
  [{ ports: [{ containerPort: 9090, name: 'metrics' }] }, undefined],
])('the port of %j is %s', (container, port) => expect(behaviorOf(container).port).toBe(port));

test.each([
  ['postgres:16-alpine', undefined],
  ['public.ecr.aws/docker/library/redis:7', undefined],
  ['ghcr.io/acme/nginx:1', 'publisher'],
  ['registry.example.com/postgres:16', 'publisher'],
  ['dashboard:1', 'publisher'],
  ['nginx:lates', 'tag'],
  ['my-app', 'unknown'],
])('the reason to replace %s is %s', (image, reason) => expect(standInReason(image)).toBe(reason));

test('without an Ingress, users go to an exposed Service or to the one that nobody calls, but not to a database', () => {
  const text = threeTier().replace(/apiVersion: networking[^]*/, '');
  const entrances = (given: string) => plan(given).summary.app!.entrances.map(({ service }) => service);
  const exposing = (name: string): string => text.replace(`selector: {app: ${name}}`, '$&\n  type: NodePort');
  expect([text, exposing('api'), exposing('db')].map(entrances)).toEqual([['notes/web'], ['notes/api'], ['notes/web']]);
  const policy =
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a, namespace: notes}\nspec: {podSelector: {}}';
  expect(entrances(text + policy)).toEqual([]);
});

test.each([
  [
    'a dump',
    `${threeTier()}\n---\n{apiVersion: v1, kind: Node, metadata: {name: a}, status: {capacity: {cpu: 4, memory: 8Gi}}}`,
  ],
  ['a large app', threeTier().replace('replicas: 2', 'replicas: 300')],
])("%s doesn't run as an app", (_, text) => expect(plan(text)).toEqual(plan(text, false)));
