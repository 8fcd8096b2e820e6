import { expect, test } from 'vitest';
import { statusOf } from '../../../../tests/harness/status.ts';
import type { Mistake } from '../../../diagnosis/model.ts';
import { bothDiagnoses, checked } from './both-diagnoses.ts';
import { core, deployment, job, joined } from './manifests.ts';

const named = (name: string, text: string) => text.replace(/\bweb\b/g, name);
const script = (line: string) => `command: [sh, -c, "${line}"]`;
const runs = (name: string, line: string, more = '') =>
  named(name, deployment(`${script(line)}\n${more}`, '', 'busybox'));
const until = (line: string) => `until ${line}; do sleep 2; done`;
const waits = (name: string, line: string) =>
  named(name, deployment('', `initContainers: [{name: wait, image: busybox, ${script(until(line))}}]`, 'nginx'));
const service = (name: string, more = '') =>
  core('Service', name, `spec: {selector: {app: ${name}}, ports: [{port: 80}], ${more}}`);
const crashing = joined(runs('db', 'echo boom; exit 3'), service('db'));
const pending = named('db', deployment('resources: {requests: {memory: 900Gi}}', '', 'nginx'));

/** The workload, that of its root cause, and the cause. A question mark means that it's only suspected. */
const brief = ({ sides, problem, assumes }: Mistake) =>
  `${sides.map(({ object }) => object!.name).join('<')} ${problem?.cause}${assumes ? '?' : ''}`;

test.each([
  ['a client that exits', [runs('app', 'wget -T 2 db'), crashing], 'db crashLoop, app<db dependency'],
  [
    'a client with an error of its own',
    [runs('app', 'wget -T 2 db; echo oops; exit 2'), crashing],
    'app crashLoop, db crashLoop',
  ],
  [
    'a client that its probe kills',
    [runs('app', until('nc -z db 80'), 'livenessProbe: {tcpSocket: {port: 80}}'), crashing],
    'db crashLoop, app<db dependency',
  ],
  [
    'a client whose readiness probe connects to the Service',
    [runs('app', 'sleep 9999', 'readinessProbe: {exec: {command: [nc, -z, db, "80"]}}'), crashing],
    'db crashLoop, app<db dependency',
  ],
  [
    'a client whose readiness probe requests a URL',
    [runs('app', 'sleep 9999', 'readinessProbe: {exec: {command: [wget, -qO-, "http://db/"]}}'), crashing],
    'db crashLoop, app<db dependency',
  ],
  ['a Job', [job('[wget, -T, "2", db]'), crashing], 'db crashLoop, count<db jobFailed'],
  [
    'a lookup of a headless Service',
    [waits('app', 'nslookup db.default.svc.cluster.local'), pending, service('db', 'clusterIP: None')],
    'db resources?, app<db dependency?',
  ],
  [
    'two pods that wait for each other',
    [waits('app', 'nc -z db 80'), service('app'), waits('db', 'nc -z app 80'), service('db')],
    'app dependency, db dependency',
  ],
])('%s', async (_, documents, expected) => {
  const { findings, guide } = await bothDiagnoses(joined(...documents));
  expect(findings.map(brief).join(', ')).toBe(expected);
  const roots = findings.flatMap(({ sides, problem }) => (sides.length === 1 ? problem!.cause : []));
  expect(guide.problems.map(({ cause }) => cause)).toEqual(roots);
});

test.each([
  ['selector', service('db').replace('app: db', 'app: dbb')],
  ['targetPort', service('db').replace('port: 80', 'port: 80, targetPort: 81')],
])('a pod that waits for a Service with a wrong %s is no finding of its own', async (rule, wrong) => {
  const server = named('db', deployment('', '', 'nginx'));
  const { findings, guide } = await bothDiagnoses(joined(waits('app', 'nc -z db 80'), server, wrong));
  expect(findings).toMatchObject([{ rule }]);
  expect(new Set(guide.problems.map(({ mistake }) => mistake?.rule))).toEqual(new Set([rule]));
});

test.each([
  [1, 'no database'],
  [137, expect.stringMatching(/^back-off/)],
])('an import quotes the log of a pod only if it exited by itself (code %i)', (code, message) => {
  const { notReady } = checked(runs('app', `echo no database; exit ${code}`));
  expect(notReady).toMatchObject([{ message }]);
});

test('failing requests lead past each pod that waits, until the root cause is fixed', async () => {
  const front = joined(waits('front', 'nc -z api 80'), service('front', 'type: NodePort'));
  const { findings, guide, tab } = await bothDiagnoses(
    joined(front, waits('api', 'nc -z db 80'), service('api'), crashing),
  );
  expect(findings.map(brief)).toEqual(['db crashLoop', 'api<db dependency', 'front<db dependency']);
  expect(guide.document.sentences.join(' ')).toMatch(
    /^front-\w+ can't reach the Service api\. db-\w+ keeps crashing\.$/,
  );
  expect(guide.problems).toMatchObject([
    { logLine: 'boom', command: expect.stringMatching(/^kubectl logs db-/), effects: [expect.stringMatching(/^api-/)] },
  ]);
  await tab.run({ type: 'apply', manifest: runs('db', 'httpd -f -p 80') });
  await tab.wait(40);
  expect((await statusOf(tab.store)).problems).toEqual([]);
});
