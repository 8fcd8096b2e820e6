import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { command } from '../command/check.command.ts';
import { core, deployment, job, joined, service } from './manifests.ts';
import { caseOf } from './mistake-cases.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-check-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
  const path = join(folder, name);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, text);
  return path;
}

async function check(...argv: string[]) {
  const spies = (['log', 'error'] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => {}));
  const code = await command(argv, {} as never);
  const [out, error] = spies.map(({ mock }) => mock.calls.join('\n').replaceAll(`${folder}/`, ''));
  vi.restoreAllMocks();
  return { code, out, error };
}

test('a failure has both sides with their files, and a tested fix for each', async () => {
  const [app, claim, volume] = caseOf('claim.size').split('---\n');
  const paths = [write('app.yaml', `\ufeff${joined(app, claim).replaceAll('\n', '\r\n')}`), write('disk.yaml', volume)];
  const { code, out } = await check(...paths);
  expect(out.split('\n').slice(0, 3)).toEqual([
    'app.yaml:26: A pod stays Pending: the claim is larger than its volume. The claim asks for 5Gi, and the only volume has 3900Mi (disk.yaml:4).',
    '    Fix: Change 5Gi to 3900Mi (app.yaml:26). Tested on a copy: the pod is Ready. If the PersistentVolumeClaim data is already deployed, it must be recreated.',
    '    Or: Change 3900Mi to 5Gi (disk.yaml:4). Tested on a copy: the pod is Ready.',
  ]);
  expect([code, readFileSync(paths[1], 'utf8')]).toEqual([1, volume]);
});

test('a suspected mistake states its assumption, and fails only with --strict', async () => {
  const path = write('rbac.yaml', caseOf('account?'));
  const { code, out } = await check(path, '--json');
  expect(JSON.parse(out)).toMatchObject({
    failures: 0,
    findings: [
      {
        file: 'rbac.yaml',
        line: 13,
        severity: 'suspected',
        assumption: expect.stringContaining('Kubernetes API'),
        fixes: [{ outcome: 'untested' }],
      },
    ],
  });
  expect([code, (await check(path, '--strict', '--no-fixes')).code]).toEqual([0, 1]);
  expect(await check(write('fine.yaml', joined(deployment(), service)), '--strict')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/No mistakes found\.$/),
  });
});

test("a fix that would break another workload isn't offered, and no Secret value is printed", async () => {
  const uses = (name: string): string => deployment(`envFrom: [{secretRef: {name: ${name}}}]`);
  write('k/kustomization.yaml', 'resources: [a.yaml]');
  write(
    'k/a.yaml',
    joined(
      uses('logni'),
      uses('login').replaceAll('web', 'api'),
      core('Secret', 'login', 'stringData: {DB_URL: "mysql://hunter2"}'),
    ),
  );
  const { out } = await check(join(folder, 'k'), '--json');
  expect(JSON.parse(out).findings[0].fixes).toMatchObject([{ description: 'Change logni to login', outcome: 'works' }]);
  expect(out).not.toContain('hunter2');
});

test.each([true, false])('only a terminal shows progress, and --json stays one document (TTY: %s)', async (isTTY) => {
  const path = write('progress.yaml', caseOf('claim.size'));
  const written: string[] = [];
  vi.spyOn(process, 'stderr', 'get').mockReturnValue({ isTTY, write: (text: string) => written.push(text) } as never);
  const stdout = vi.spyOn(process.stdout, 'write');
  const { out } = await check(path, '--json');
  const steps = ['Running…', 'Testing fixes: 0 of 2 done…', 'Testing fixes: 1 of 2 done…', ''];
  expect(written).toEqual(isTTY ? steps.map((step) => `\r\u001b[K${step}`) : []);
  expect([JSON.parse(out).failures, stdout.mock.calls]).toEqual([1, []]);
});

test('unreadable input exits with 2, even beside readable input', async () => {
  const broken = write('broken.yaml', 'kind: [');
  for (const argv of [[], ['--nodes=0', broken], [join(folder, 'none.yaml')], [broken]])
    expect(await check(...argv)).toMatchObject({ code: 2, out: '', error: expect.stringMatching(/^kubeglass: /) });
  expect(await check(broken, write('web.yaml', deployment()))).toMatchObject({
    code: 2,
    out: expect.stringMatching(/^broken\.yaml:1: /),
  });
});

const systemPod = core(
  'Pod',
  'proxy, namespace: kube-system',
  'spec: {containers: [{name: a, image: a}]}\nstatus: {phase: Running, conditions: [{type: Ready, status: "True"}]}',
);
const node = core('Node', 'node-a', 'status: {capacity: {cpu: 4, memory: 8Gi, pods: 110}}');

test('a dump is checked as a copy of its cluster', async () => {
  const dump = joined(caseOf('selector requests'), node);
  expect(await check(write('dump.yaml', dump))).toMatchObject({
    code: 1,
    out: expect.stringMatching(/matches no pod[^]*is a dump/),
  });
});

test("a fix never selects a Job's pods by the UID that the Job got in this run", async () => {
  const caller = job('[run], env: [{name: WEB_URL, value: "http://web"}]').replace('alpine', 'acme/job:1');
  const policy = core(
    'NetworkPolicy',
    'closed',
    'spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}',
  );
  const text = joined(
    deployment(),
    service.replace('type: NodePort, ', ''),
    caller,
    policy.replace('v1', 'networking.k8s.io/v1'),
  );
  const { out } = await check('--no-fixes', write('job.yaml', text));
  expect(out).toContain('job-name');
  expect(out).not.toContain('controller-uid');
});

test("a failure without a field has its cause and the end of its log, even after the Job's pod is gone", async () => {
  const path = write('job.yaml', job('[sh, -c, "seq 7; exit 4"]'));
  const { code, out } = await check(path, '--json');
  expect([code, JSON.parse(out).findings]).toMatchObject([
    1,
    [{ rule: 'unexplained', cause: 'jobFailed', symptom: 'jobFailed', detail: '7', log: ['3', '4', '5', '6', '7'] }],
  ]);
  expect((await check(path)).out).toMatch(
    /^job.yaml:1: The Job count failed\..* code 4 \(Error\)\.\n( {4}log \| \d\n){5}\n/,
  );
});

test("a server's last log lines have its shutdown once, and the finding names the workload's namespace", async () => {
  const text = deployment('livenessProbe: {exec: {command: ["false"]}}', '', 'nginx');
  const { out } = await check(write('killed.yaml', text.replace('name: web', '$&\n  namespace: ops')));
  expect(out).toMatch(/^killed.yaml:1: Suspected: a pod of Deployment ops\/web failed a liveness probe\./);
  expect(out.match(/SIGQUIT/g)).toHaveLength(1);
});

test.each([
  ['a dump', joined(deployment('resources: {requests: {cpu: 64}}'), systemPod), [], 'resources'],
  ['a large cluster', deployment('command: ["false"]', '', 'busybox'), ['--nodes', '61'], 'crashLoop'],
])('%s gets causes too, although no observer sends its pods', async (_, text, flags, cause) => {
  const { out } = await check(write('large.yaml', text), '--json', ...flags);
  expect(JSON.parse(out).findings).toMatchObject([{ rule: 'unexplained', cause }]);
});

test('a note is outside the findings, passes --strict, and is counted if there are many', async () => {
  const addresses = (count: number) =>
    deployment(`env: [${Array.from({ length: count }, (_, i) => `{name: A${i}_HOST, value: extra${i}}`).join()}]`);
  const one = await check(write('one.yaml', addresses(1)), '--json', '--strict');
  expect([one.code, JSON.parse(one.out)]).toMatchObject([
    0,
    { findings: [], notes: [{ file: 'one.yaml', line: 17, rule: 'host' }] },
  ]);
  const many = write('many.yaml', addresses(4));
  expect((await check(many)).out).toMatch(/Not tested \(for details, use --verbose\):[^]*4 addresses/);
  expect((await check(many, '--verbose')).out).toMatch(/Not tested:[^]*The address extra3 in A3_HOST \(many.yaml:17\)/);
});

test("a project's other files are skipped, unless they were named or nothing else is there", async () => {
  const other = write('project/package.json', '{"name": "web"}');
  write('project/compose.yaml', 'services:\n  web:\n    image: nginx\n');
  expect(await check(join(folder, 'project'))).toMatchObject({ code: 2 });
  write('project/k8s/app.yaml', joined(deployment(), service));
  expect(await check(join(folder, 'project'))).toMatchObject({ code: 0, out: expect.not.stringContaining('package') });
  expect(await check(join(folder, 'project'), other)).toMatchObject({
    code: 2,
    out: expect.stringContaining('project/package.json:1'),
  });
});

test('a fix names every edit that was tested with it', async () => {
  const memory = 'resources: {limits: {memory: 256m}, requests: {memory: 128m}}';
  const { out } = await check(write('units.yaml', deployment(memory)));
  expect(out).toMatch(
    /Fix: Change 256m to 256Mi \(units.yaml:\d+\)\. Change 128m to 128Mi \(units.yaml:\d+\)\. Tested/,
  );
});

test("the manual's CI recipe installs the Node.js version that the package needs", () => {
  const read = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');
  const [, version] = /setup-node@.*\n *with:\n *node-version: (\d+)/.exec(read('docs/CHECK.md'))!;
  expect(JSON.parse(read('package.json')).engines.node).toBe(`>=${version}`);
});
