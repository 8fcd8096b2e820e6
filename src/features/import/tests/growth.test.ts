import { expect, test } from 'vitest';
import '../../../session/preload.ts';
import { planImport } from '../logic/index.ts';
import { DEFAULT_SHAPE } from '../logic/types.ts';
import { core, deployment, job, joined } from './manifests.ts';

type Files = Readonly<Record<string, string>> | string;

function plan(texts: Files, nodes = 3) {
  const files = Object.entries(typeof texts === 'string' ? { 'a.yaml': texts } : texts);
  const options = { asWritten: true, runsApp: true, shape: { ...DEFAULT_SHAPE, nodes } };
  return planImport(
    files.map(([path, text]) => ({ path, text })),
    options,
  );
}

const times = (count: number, make: (index: number) => string): string[] =>
  Array.from({ length: count }, (_, index) => make(index));
const long = 'x'.repeat(100_000);
const aliases = (count: number): string => `{a: &a ${long}, ${times(count, (index) => `k${index}: *a`).join(', ')}}`;
const aliased = (count: number, name = 'a'): string => core('ConfigMap', name, `data: ${aliases(count)}`);
const chart = { 'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0' };
const workload = (kind: string, fields: string, text = deployment()): string =>
  text.replace('Deployment', kind).replace('spec:\n', `spec:\n  ${fields}\n`);
const autoscaled = (min: number, max: number): string =>
  joined(
    deployment(),
    core(
      'HorizontalPodAutoscaler',
      'web',
      `spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: ${min}, maxReplicas: ${max}}`,
    ).replace('v1', 'autoscaling/v2'),
  );
const doubling = times(40, (index) => `{name: A${index + 1}, value: "$(A${index})$(A${index})"}`);

test.each<[string, Files]>([
  ['aliases of a string', aliased(500)],
  ['aliases of a list', core('ConfigMap', 'a', `a: &a [${long}]\nb: [${times(500, () => '*a').join()}]`)],
  ['aliases in several documents', joined(...times(5, (index) => aliased(100, `a${index}`)))],
  ['aliases in several files', { 'a.yaml': aliased(250), 'b.yaml': aliased(250, 'b') }],
  ['aliases in a code fence', `\`\`\`yaml\n${aliased(500)}\`\`\`\n`],
  ["aliases in a kustomization's resource", { 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': aliased(500) }],
  ["aliases in a chart's values", { ...chart, 'values.yaml': aliases(500) }],
  ['variables that double each other', deployment(`env: [${doubling.join()}]`)],
])('%s count toward the size limit', (_, files) =>
  expect(plan(files)).toEqual({ code: 'too-large', limit: 'characters' }),
);

test.each([
  ['aliases', `{{- if true }}\n${aliased(500)}{{- end }}`],
  ['a range', '{{ range until 100000000 }}a{{ end }}'],
  ['a repeated string', '{{ repeat 1000000000 "a" }}'],
])("Helm's own limits refuse a template with %s", (_, text) =>
  expect(plan({ ...chart, 'templates/a.yaml': text })).toMatchObject({
    code: 'helm-chart',
    problems: [{ message: expect.stringContaining('Kubeglass limit') }],
  }),
);

const claim = (index: number): string =>
  `{metadata: {name: v${index}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
const cronJob = `apiVersion: batch/v1
kind: CronJob
metadata: {name: a}
spec:
  schedule: '* * * * *'
  jobTemplate:
    spec: {parallelism: 5000, template: {spec: {restartPolicy: Never, containers: [{name: a, image: alpine}]}}}
`;
const daemonSet = (index: number): string =>
  `${workload('DaemonSet', '').replace('name: web', `name: d${index}`)}status: {desiredNumberScheduled: 1}\n`;

test.each<[string, Files, number?]>([
  ["an autoscaler's minimum", autoscaled(5_000, 5_000)],
  ["a CronJob's parallelism", cronJob],
  ["a Job's parallelism", job('[date]', 'parallelism: 5000')],
  ['DaemonSets that were exported from a smaller cluster', joined(...times(21, daemonSet)), 100],
  ['a large pod template', workload('Deployment', 'replicas: 2000', deployment(`args: [${long.repeat(9)}]`))],
  ['claim templates', workload('StatefulSet', `replicas: 100\n  volumeClaimTemplates: [${times(100, claim).join()}]`)],
  [
    "a kustomization's replicas",
    { 'kustomization.yaml': 'resources: [a.yaml]\nreplicas: [{name: web, count: 5000}]', 'a.yaml': deployment() },
  ],
])('the limit on pods holds for %s', (_, files, nodes) =>
  expect(plan(files, nodes)).toEqual({ code: 'too-large', limit: 'pods' }),
);

test.each([
  ['a large maxReplicas', autoscaled(2, 5_000)],
  ['a Job with few completions', job('[date]', 'parallelism: 5000\n  completions: 2')],
  ['a few aliases', aliased(3)],
  ['empty variables', deployment('env: [null, {name: A, value: null}]')],
  ['empty arguments', deployment('args: [null]')],
  ['an empty list of variables', deployment('env:')],
])('%s still runs as an app', (_, text) => expect(plan(text)).toHaveProperty('summary.app'));

test("an autoscaler's minimum decides whether the files run as an app", () =>
  expect(plan(autoscaled(500, 500))).not.toHaveProperty('summary.app'));

test('overlays that include a base again and again are refused', () => {
  const levels = times(20, String).flatMap((level) => [
    [`${level}a/kustomization.yaml`, `resources: [../${level}]\nnamePrefix: a`],
    [`${level}b/kustomization.yaml`, `resources: [../${level}]\nnamePrefix: b`],
    [`${Number(level) + 1}/kustomization.yaml`, `resources: [../${level}a, ../${level}b]`],
  ]);
  const base = { '0/kustomization.yaml': 'resources: [a.yaml]', '0/a.yaml': aliased(1) };
  expect(plan({ ...base, ...Object.fromEntries(levels) })).toMatchObject({
    code: 'empty',
    problems: [{ message: expect.stringContaining('the kustomization is too large') }],
  });
});
