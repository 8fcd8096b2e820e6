import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sixNodes } from '../../../../tests/harness/dumps.ts';
import { starterChart } from '../../../simulation/components/helm/built-in/starter.ts';
import { IMPORT_LIMITS, type ImportFile, type ImportOptions, type ObjectName } from './types.ts';
import { topology } from '../../../protocol/scenarios/topology-file.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { type ImportPlan, planImport } from './plan.ts';

const file = (text: string, path = 'app.yaml') => ({ path, text });
const names = (objects: readonly ObjectName[]) => objects.map(({ kind, name }) => `${kind}/${name}`);

function plan(files: string | ImportFile | ImportFile[], options?: ImportOptions) {
  const result = planImport(
    [files].flat().map((one) => (typeof one === 'string' ? file(one) : one)),
    options,
  );
  if ('code' in result) throw new Error(`Refused: ${JSON.stringify(result)}`);
  const { manifest } = result.session.commands.at(-1)!.command as { manifest: string };
  const objects: KubeObject[] = JSON.parse(manifest);
  const get = (kind: string, name: string) => objects.find((one) => one.kind === kind && one.metadata.name === name)!;
  return { ...result, ...result.summary, topology: result.session.topology, manifest, objects, get };
}

const configMap = (name: string) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`;
const deployment = (podSpec = '', replicas: number | string = 1) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "acme/web:1", env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: password}}}]}], ${podSpec}}
`;

describe('reading', () => {
  test('a broken document is reported with its line, and the others are imported', () => {
    const { problems, objects } = plan(`${configMap('a')}\n---\nkind: [\n---\nreplicas: 3\n---\n${configMap('b')}`);
    expect(objects.map(({ metadata }) => metadata.name)).toEqual(['a', 'b']);
    expect(problems.map(({ path }) => path)).toEqual(['app.yaml', 'app.yaml']);
    expect(problems[1]).toMatchObject({ line: 5, message: expect.stringContaining('needs apiVersion and kind') });
  });

  test('an object with a wrong type or a removed API version is reported by name', () => {
    const old = '{apiVersion: extensions/v1beta1, kind: Deployment, metadata: {name: old}}';
    const { problems, get } = plan(`${deployment('', '"two"')}---\n${old}\n---\n${configMap('a')}`);
    expect(problems.map(({ object, message }) => `${object?.name}: ${message}`)).toEqual([
      expect.stringMatching(/^web: .*spec\.replicas/),
      'old: no matches for kind "Deployment" in version "extensions/v1beta1". Use apps/v1.',
    ]);
    expect(get('ConfigMap', 'a')).toBeDefined();
  });

  test.each([
    ['', 'is empty'],
    ['\t\n', 'is empty'],
    ['---\n# a\n', 'except for comments'],
    ['---\nkubeglass: 1\n---\n```yaml step\n```', 'is a lesson'],
  ])('the refusal of %j names the cause', (text, cause) =>
    expect(planImport([file(text)])).toMatchObject({ problems: [{ message: expect.stringContaining(cause) }] }),
  );

  test.each([
    ['empty', [file('# nothing')]],
    ['empty', [file('NAME  READY\nweb   1/1')]],
    ['kubeconfig', [file('apiVersion: v1\nkind: Config\nusers: [{name: me, user: {token: abc}}]')]],
    ['helm-chart', [file('name: web', 'web/Chart.yaml'), file('{{ .Values.a }}', 'web/templates/a.yaml')]],
  ])('input without objects is refused as %s', (code, files) => expect(planImport(files)).toMatchObject({ code }));

  test.each([
    ['characters', ' '.repeat(IMPORT_LIMITS.characters + 1)],
    ['nodes', '- apiVersion: v1\n  kind: Node\n'.repeat(IMPORT_LIMITS.nodes + 1)],
    ['pods', deployment('', IMPORT_LIMITS.pods + 1)],
  ])('too many %s are refused', (limit, text) =>
    expect(planImport([file(text)])).toEqual({ code: 'too-large', limit }),
  );

  test('a chart is rendered with its default values, and an error names its line', () => {
    const files = Object.entries(starterChart('web')).map(([path, text]) => file(text, `repo/web/${path}`));
    expect(plan(files).get('Deployment', 'web').spec.template.spec.containers[0].image).toBe('nginx:1.16.0');
    expect(planImport([...files, file('\n{{ shout }}', 'repo/web/templates/a.yaml')])).toMatchObject({
      problems: [{ message: expect.stringContaining('web/templates/a.yaml:2') }],
    });
  });

  test('a folder with overlays builds the chosen one, and skips its other files', () => {
    const overlay = (name: string) =>
      file(`resources: [../../base]\nnamePrefix: ${name}-`, `app/overlays/${name}/kustomization.yaml`);
    const files = [
      file('resources: [map.yaml]', 'app/base/kustomization.yaml'),
      file(`---\n${configMap('a')}`, 'app/base/map.yaml'),
      file('# App', 'app/README.md'),
      overlay('dev'),
      overlay('prod'),
    ];
    expect(plan(files)).toMatchObject({ kustomizations: ['app/overlays/dev', 'app/overlays/prod'], problems: [] });
    expect(plan(files, { kustomization: 'app/overlays/prod' }).objects.map((one) => one.metadata.name)).toEqual([
      'prod-a',
    ]);
  });

  test('files beside an overlay are named, and imported only if they are asked for', () => {
    const overlay = [
      file('resources: [a.yaml]', 'prod/kustomization.yaml'),
      file(`---\n${configMap('a')}`, 'prod/a.yaml'),
    ];
    const stray = file(deployment(), 'examples/demo.yaml');
    const only = plan([...overlay, stray, file('name: web', 'chart/Chart.yaml'), file('MIT', 'LICENSE')]);
    expect(only.found).toEqual([{ kind: 'ConfigMap', count: 1 }]);
    expect(only).toMatchObject({ otherFiles: [{ path: 'examples/demo.yaml', isImported: false }], problems: [] });
    expect(plan([...overlay, stray], { otherFiles: true }).found).toHaveLength(2);
    expect(plan([...overlay, { ...stray, isChosen: true }]).found).toHaveLength(2);
  });

  test("a kustomization field that isn't supported is reported, not ignored", () => {
    const files = [
      file('resources: [map.yaml]\nhelmCharts: [{name: a}]', 'kustomization.yaml'),
      file(`---\n${configMap('a')}`, 'map.yaml'),
    ];
    expect(plan(files).problems).toEqual([
      { path: 'kustomization.yaml', message: expect.stringContaining('`helmCharts`') },
    ]);
  });

  test('a component changes the resources of the overlay that lists it', () => {
    const { get } = plan([
      file('resources: [web.yaml]\ncomponents: [../ha]', 'prod/kustomization.yaml'),
      file(deployment(), 'prod/web.yaml'),
      file('kind: Component\nreplicas: [{name: web, count: 3}]', 'ha/kustomization.yaml'),
    ]);
    expect(get('Deployment', 'web').spec.replicas).toBe(3);
  });

  test('files that were joined without a separator keep all their objects', () => {
    const { found, problems } = plan(
      `${deployment()}apiVersion: v1\nitems: [${configMap('a')}]\nkind: List\n${deployment('', '[')}`,
    );
    expect(found.map(({ kind }) => kind)).toEqual(['ConfigMap', 'Deployment']);
    expect(problems).toMatchObject([{ line: 19, message: expect.stringMatching(/^Invalid YAML: [a-z]/) }]);
  });

  test.each([
    ['-o yaml', 'NAME  READY\nweb   1/1'],
    ['helm template', 'kind: Service\nmetadata:\n  name: {{ include "web.name" . }}\n  {{- if .Values.a }}'],
    ['Docker Compose', 'services:\n  web:\n    image: nginx'],
    ['cut off', sixNodes('short.yaml').text.slice(0, 50_000)],
    ['cut off', '{\n    "apiVersion": "v1",\n    "items": [\n        {'],
  ])("input that isn't a manifest gets the hint %s", (hint, text) => {
    expect(planImport([file(text)])).toMatchObject({ problems: [{ message: expect.stringContaining(hint) }] });
  });

  test('an invalid quantity is reported with its field and value', () => {
    const { problems } = plan(deployment('initContainers: [{name: a, resources: {limits: {memory: 1GB}}}]'));
    expect(problems[0].message).toContain('initContainers.0.resources.limits.memory: 1GB');
  });

  test('a kustomization without its base says what to do', () => {
    expect(planImport([file('resources: [../base]', 'kustomization.yaml')])).toMatchObject({
      problems: [{ message: expect.stringContaining('Include every file it refers to') }],
    });
  });
});

describe('Secrets', () => {
  test('no value of a dump survives, in any form', () => {
    const { manifest, secretsReplaced, get } = plan(sixNodes('full.yaml'));
    expect(secretsReplaced).toBe(3);
    for (const value of ['made-up-not-a-secret', btoa('made-up-not-a-secret'), 'username', 'last-applied'])
      expect(manifest).not.toContain(value);
    expect(get('Secret', 'db').data).toEqual({ password: btoa('placeholder') });
  });

  test("a copy in another object's annotation is replaced, and a broken Secret isn't quoted", () => {
    const result =
      plan(`{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {b: ${btoa('hunter2-b')}, c: "not base64 hunter2-c"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: b}, stringData: {a: hunter2-a}, Data: {d: hunter2-d}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: c, annotations: {url: "db://me:hunter2-a@db", b: hunter2-b}}}`);
    expect(JSON.stringify([result.manifest, result.summary])).not.toContain('hunter2');
    expect(result.get('ConfigMap', 'c').metadata.annotations?.url).toBe('db://me:placeholder@db');
  });
});

test("a Secret's value is replaced in ConfigMaps, arguments and environments, and isn't quoted by the parser", () => {
  const { manifest, summary } = plan(`{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: hunter2}}
---
{apiVersion: v1, kind: Secret, metadata: {name: b}, stringData: {a: *hunter2}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {ini: "password = hunter2"}}
---
${deployment('initContainers: [{name: a, args: [--password=hunter2], env: [{name: A, value: hunter2}]}]')}`);
  expect(JSON.stringify([manifest, summary])).not.toContain('hunter2');
  expect(manifest).toContain('--password=placeholder');
});

describe('what is added and left out', () => {
  test('a missing claim that several replicas use is shared', () => {
    const { get } = plan(deployment('volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]', 2));
    expect(get('PersistentVolumeClaim', 'a').spec.accessModes).toEqual(['ReadWriteMany']);
  });

  test('a workload gets its namespace, Secret keys, account, claim and class', () => {
    const { added, get } = plan(
      `${deployment('serviceAccountName: web, volumes: [{name: a, persistentVolumeClaim: {claimName: a}}, {name: b, configMap: {name: b, optional: true}}]')}---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}, spec: {storageClassName: gp3, accessModes: [ReadWriteMany]}}`,
    );
    expect(names(added)).toEqual([
      'Secret/db',
      'ServiceAccount/web',
      'PersistentVolumeClaim/a',
      'Namespace/shop',
      'StorageClass/gp3',
    ]);
    expect(Object.keys(get('Secret', 'db').data)).toEqual(['password']);
    expect(get('StorageClass', 'gp3').provisioner).toBe('nfs.csi.kubeglass.dev');
  });

  test("what can't be simulated is reported once, on the object that the user wrote", () => {
    const { limitations } = plan(sixNodes('full.yaml'));
    expect(
      limitations
        .filter(({ code }) => code !== 'volume')
        .map(({ code, object }) => `${code} ${object.kind}/${object.name}`),
    ).toEqual([
      'webhook ValidatingWebhookConfiguration/cache-operator',
      'operator Cache/sessions',
      'operator Pod/sessions-0',
    ]);
  });

  test("fields that the dump's version doesn't have are removed and reported once", () => {
    const dump = sixNodes('full.yaml');
    const { limitations } = plan({
      ...dump,
      text: dump.text.replaceAll('kubeletVersion: v1.34', 'kubeletVersion: v1.32'),
    });
    const newer = limitations.filter(({ code }) => code === 'newer-field');
    expect(names(newer.map(({ object }) => object))).toEqual(['Service/api', 'Deployment/checkout']);
  });

  test('parts of a pod spec that need something else are removed and reported', () => {
    const { limitations, get } = plan(
      deployment(
        'schedulerName: mine, readinessGates: [{conditionType: lb}], colour: red, volumes: [{name: a, csi: {driver: vault}}]',
      ),
    );
    expect(limitations.map(({ code, detail }) => `${code} ${detail}`)).toEqual([
      'unknown-field spec.template.spec.colour',
      'scheduler mine',
      'readiness-gate lb',
      'volume vault',
    ]);
    expect(Object.keys(get('Deployment', 'web').spec.template.spec)).toEqual(['containers', 'volumes']);
  });

  test("a volume that isn't in the dump is reported as guessed", () => {
    const guessed = (name: string) => plan(sixNodes(name)).limitations.filter(({ code }) => code === 'volume-guessed');
    expect(guessed('short.yaml').map(({ object }) => object.name)).toEqual(['data-db-0', 'data-db-1', 'data-db-2']);
    expect(guessed('full.yaml')).toEqual([]);
  });

  test('a volume is attached only if its CSIDriver says so', () => {
    const { text } = sixNodes('full.yaml');
    const driverIn = (dump: string) =>
      plan(dump).objects.find(({ kind }) => kind === 'PersistentVolume')!.spec.csi.driver;
    expect(driverIn(text)).toBe('local.csi.kubeglass.dev');
    expect(driverIn(text.replace('attachRequired: false', 'attachRequired: true'))).toBe('disk.csi.kubeglass.dev');
  });

  test('a Helm test and an unknown kind are left out', () => {
    const { limitations, objects } =
      plan(`{apiVersion: v1, kind: Pod, metadata: {name: check, annotations: {helm.sh/hook: test}}}
---
{apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: web}}`);
    expect(limitations.map(({ code }) => code).sort()).toEqual(['not-running', 'unknown-kind']);
    expect(objects).toEqual([]);
  });

  test('another shape replaces the nodes of a dump, and its pods and volumes are placed again', () => {
    const result = plan(sixNodes('full.yaml'), { shape: { nodes: 2, zones: 1, cpu: '8', memory: '32Gi' } });
    expect(result.topology.nodes.map(({ name, zone }) => `${name} ${zone}`)).toEqual([
      'node-1 east-1a',
      'node-2 east-1a',
    ]);
    expect(result.objects.filter(({ kind }) => kind === 'Pod' || kind === 'PersistentVolume')).toMatchObject([
      { metadata: { name: 'sessions-0' } },
    ]);
    expect(result.manifest).not.toContain('"nodeName"');
  });
});

test('a dump with any value replaced or missing is planned without an exception', async () => {
  const items = plan(sixNodes('full.yaml')).objects;
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'a', labels: { a: 'b' } },
    spec: { taints: [{ key: 'a', effect: 'NoSchedule' }] },
    status: { capacity: { cpu: '1', memory: '1Gi' } },
  };
  const samples = [node, ...new Map(items.map((one) => [one.kind, one])).values()];
  const paths = (value: KubeObject['spec'], path: string[] = []): string[][] =>
    typeof value === 'object'
      ? Object.keys(value).flatMap((key) => [[...path, key], ...paths(value[key], [...path, key])])
      : [];
  const junk = fc.constantFrom<unknown>(undefined, null, 7, '', 'x', [], [null], [{}], {});
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.constantFrom(...paths(samples)), junk), { minLength: 6, maxLength: 12 }),
      (changes) => {
        const objects = JSON.parse(JSON.stringify(samples));
        for (const [path, value] of changes) {
          const parent = path.slice(0, -1).reduce((at, key) => at?.[key], objects);
          if (typeof parent === 'object' && parent !== null) parent[path.at(-1)!] = structuredClone(value);
        }
        const result = planImport([file(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }))]);
        expect(topology.safeParse((result as ImportPlan).session.topology).error).toBeUndefined();
      },
    ),
    { seed: 30, numRuns: 300 },
  );
});
