import { expect, test } from 'vitest';
import '../../../../session/preload.ts';
import { core, deployment, joined, service } from '../../tests/manifests.ts';
import { runImport } from '../index.ts';
import { type ImportPlan, planImport } from '../plan.ts';
import type { ImportResult, ImportOptions } from '../types.ts';
import { imageMeantBy } from './misspelled-images.ts';

function plan(text: string, options: ImportOptions = {}) {
  const { summary, session } = planImport([{ path: 'a.yaml', text }], { runsApp: true, ...options }) as ImportPlan;
  const [manifest] = session.commands.flatMap(({ command }) => (command.type === 'import' ? command.manifest : []));
  const objects = JSON.parse(manifest) as { kind: string }[];
  return { ...summary, session, manifest, kinds: objects.map(({ kind }) => kind) };
}

test.each([
  [
    deployment('resources:\nrequests: {cpu: 1}'),
    18,
    'deeper resources',
    'unknown field "spec.template.spec.containers[0].requests"',
  ],
  [deployment('volumes: []'), 17, 'shallower containers', 'unknown field'],
  [deployment('', 'ports: []'), 17, 'elsewhere spec.template.spec.containers[0]', 'unknown field'],
  [deployment('imagePullpolicy: Never'), 17, 'spelling imagePullPolicy', 'unknown field'],
  [deployment().replace('matchLabels:\n      ', ''), 7, 'deeper matchLabels', 'unknown field "spec.selector.app"'],
  [deployment('env:\n- {name: A, value: a}\n- {name: B, value: 1}'), 19, 'quote', 'cannot unmarshal number'],
  [deployment('ports:\n  containerPort: 80'), 17, 'list', 'cannot unmarshal object'],
  [deployment('resources:\n  limits:\n    memory: 1GB'), 19, 'quantity', 'quantities must match'],
  [deployment().replace('apps/v1', 'extensions/v1beta1'), 1, 'version apps/v1', 'no matches for kind'],
  [deployment().replace('Deployment', 'deployment'), 2, 'spelling Deployment', 'no matches for kind'],
  [core('Ingres', 'a').replace('v1', 'networking.k8s.io/v1'), 2, 'spelling Ingress', 'no matches for kind'],
  [deployment().replace('app: web', 'app: x'), 11, '', 'does not match template'],
  [core('Service', 'db', 'spec:\n  ports: [{port: 1}]\n  clusterIP: none'), 6, '', 'valid IP address'],
  [core('Secret', 's', 'data:\n  a: YQ==\n  b: admin'), 6, 'base64', 'illegal base64 data at input byte 4'],
])('mistake %# is rejected on its line, and the rest runs', (text, line, hint, message) => {
  const { problems, kinds } = plan(joined(text, service));
  expect(problems).toMatchObject([{ line, message: expect.stringContaining(message) }]);
  expect(Object.values(problems[0].hint ?? {}).join(' ')).toBe(hint);
  expect(kinds).toEqual(['Service']);
});

test('of two objects without a separator, only the last is created', () => {
  expect(plan(deployment() + service)).toMatchObject({
    kinds: ['Service'],
    problems: [{ line: 17, hint: { code: 'separator' } }],
    written: { orphans: ['default/web'] },
  });
});

test.each([
  'type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]',
  'clusterIP: None',
  'clusterIP: 10.0.0.9, ports: [{port: 80}]',
  'ipFamilyPolicy: PreferDualStack, ports: [{port: 80}]',
  'type: ExternalName, externalName: a.example',
])('a Service with {%s} is valid', (spec) =>
  expect(plan(core('Service', 'a', `spec: {${spec}}`)).problems).toEqual([]),
);

test('the drill and a dump still drop an unknown field, and get no annotation', () => {
  const text = deployment('requests: {}');
  for (const result of [
    plan(text, { runsApp: false }),
    plan(joined(text, core('Node', 'a', 'status: {capacity: {cpu: 4, memory: 8Gi}}'))),
  ]) {
    expect(result).toMatchObject({ problems: [], limitations: [{ code: 'unknown-field' }] });
    expect(result.manifest).not.toContain('last-applied');
  }
});

const claim = (name: string, more = ''): string =>
  core(
    'PersistentVolumeClaim',
    name,
    `spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, ${more}}`,
  );
const mounts = (...sources: string[]): string =>
  deployment(
    'volumeMounts: [{name: v0, mountPath: /data}]',
    `volumes: [${sources.map((source, i) => `{name: v${i}, ${source}}`).join()}]`,
  );
const readsKey = deployment('env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: pw}}}]');

test.each([
  ['similar', mounts('configMap: {name: web-config}'), core('ConfigMap', 'web')],
  ['similar', mounts('configMap: {name: setings}', 'configMap: {name: settings}'), core('ConfigMap', 'settings')],
  ['unused', mounts('persistentVolumeClaim: {claimName: uploads}'), claim('files')],
  ['unused', readsKey, core('Secret', 'db', 'stringData: {pw: x}')],
  ['namespace', readsKey, core('Secret', 'login, namespace: kube-public')],
  ['rejected', readsKey, core('Secret', 'login', 'data: {pw: x}')],
  ['rejected', readsKey, core('Secret', 'login', 'data: {pw')],
])('a reference that is wrong (%s) gets no placeholder', (variant, ...documents) => {
  const { summary, mistakes } = runImport([{ path: 'a.yaml', text: joined(...documents) }], {
    runsApp: true,
  }) as ImportResult;
  expect(summary.added).toEqual([]);
  expect(mistakes!.at(-1)).toMatchObject({ rule: 'missingObject', variant });
});

test.each([
  [['login'], readsKey, core('Secret', 'db', 'stringData: {other: x}')],
  [['web-tls'], mounts('secret: {secretName: web}', 'secret: {secretName: web-tls}'), core('Secret', 'web')],
  [[], mounts('configMap: {name: web-config, optional: true}'), core('ConfigMap', 'web')],
  [['web-secret'], deployment('', 'imagePullSecrets: [{name: web-secret}]'), core('Secret', 'web')],
])('any other reference is no mistake, and adds %j', (names, ...documents) => {
  expect(plan(joined(...documents))).toMatchObject({
    added: names.map((name) => ({ name })),
    written: { mistakes: [] },
  });
});

test('whatever is added can be left out', () => {
  const pod = 'nodeSelector: {disk: ssd, topology.kubernetes.io/zone: east}';
  const text = joined(
    deployment('envFrom: [{secretRef: {name: s}}]', pod, 'nginx:1.99'),
    claim('a', 'storageClassName: gp3'),
  );
  const { added } = plan(text);
  expect(added.map(({ kind }) => kind)).toEqual(['Image tag', 'Secret', 'Node label', 'Node label', 'StorageClass']);
  const bare = plan(text, { without: added });
  expect(bare).toMatchObject({ added: [], written: { omitted: added }, app: { standIns: [] }, kinds: { length: 2 } });
  expect(JSON.stringify(bare.session.topology)).not.toMatch(/ssd|east/);
});

test('a class that pairs a claim with a volume gets no provisioner', () => {
  const spec =
    'spec: {storageClassName: manual, accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, hostPath: {path: /a}}';
  expect(plan(joined(claim('a', 'storageClassName: manual'), core('PersistentVolume', 'a', spec))).added).toEqual([]);
});

test('misspelled official images are told from images that were built locally', () => {
  const wrong = ['ngnix:1.27', 'docker.io/library/postgress', 'reddis', 'mongodb:7', 'nginx:latst', 'bussybox'];
  expect(wrong.map(imageMeantBy)).toEqual([
    'nginx:1.27',
    'docker.io/library/postgres',
    'redis',
    'mongo:7',
    'nginx:latest',
    'busybox',
  ]);
  const own = ['store', 'cart', 'vote', 'web', 'api', 'backend', 'nginx2', 'my-nginx', 'acme/ngnix', 'nginx:1.99'];
  expect(own.filter(imageMeantBy)).toEqual([]);
  expect(plan(deployment('', '', 'ngnix')).app!.standIns).toEqual([]);
  expect(plan(deployment('imagePullPolicy: Never', '', 'ngnix')).app!.standIns).toHaveLength(1);
});
