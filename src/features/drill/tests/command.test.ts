import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { ManualWorker } from '../../../../tests/harness/manual-worker.ts';
import { command } from '../command/drill.command.ts';
import { readInputs } from '../../import/command/inputs.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-drill-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

function write(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, content);
  return path;
}

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: registry.example/web:1, readinessProbe: {tcpSocket: {port: 80}}}]}
`;
const service = (name: string, port: number): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\nspec: {selector: {app: web}, ports: [{port: ${port}}]}\n`;

test('--json reads a folder and standard input, and prints nothing but the result', () => {
  write('app/web.yaml.gz', gzipSync(deployment));
  const bin = join(import.meta.dirname, '../../../../bin/kubeglass.mjs');
  const argv = [
    bin,
    'drill',
    'app',
    '-',
    '--json',
    '--no-advice',
    '--nodes',
    '2',
    '--zones',
    '1',
    '--startup-seconds',
    '20',
  ];
  const input = `${service('web', 80)}---\n${service('bad', 99_999)}`;
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, { cwd: folder, input, encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
  const result = JSON.parse(stdout);
  const rows = result.failures.map(({ kind, services }: { kind: string; services: Record<string, object> }) => {
    const { before, least, after } = services['default/web'] as Record<string, number>;
    return `${kind} ${before} ${least} ${after}`;
  });
  expect(rows.toSorted()).toEqual(['drain 1 0 1', 'drain 1 1 1', 'node 1 0 1', 'node 1 1 1', 'zone 1 0 0']);
  const drained = result.failures.find(
    (one: { kind: string; findings: [] }) => one.kind === 'drain' && one.findings.length,
  );
  expect(drained.services['default/web'].secondsWithout).toBeGreaterThanOrEqual(20);
  expect(result.import.problems).toMatchObject([{ object: { name: 'bad' }, path: 'stdin' }]);
});

test('a folder gives its manifests, and other files only to a kustomization', async () => {
  for (const name of ['a.yaml', 'README.md', '.git/b.yaml', 'sub/c.json']) write(`plain/${name}`, '');
  for (const name of ['kustomization.yaml', 'app.env']) write(`built/${name}`, '');
  const files = await readInputs([join(folder, 'plain'), join(folder, 'built'), join(folder, 'plain/a.yaml')]);
  expect(files.map(({ path }) => path.slice(folder.length + 1))).toEqual([
    'plain/a.yaml',
    'plain/sub/c.json',
    'built/app.env',
    'built/kustomization.yaml',
  ]);
});

test('an overlay brings its base along', async () => {
  write('kust/base/kustomization.yaml', 'resources: [web.yaml]');
  write('kust/base/web.yaml', deployment);
  write('kust/other/kustomization.yaml', '');
  const overlay = write('kust/overlays/prod/kustomization.yaml', 'resources:\n# - ../../other\n- ../../base\n');
  const files = await readInputs([join(overlay, '..')]);
  expect(files.map(({ path }) => path.slice(folder.length + 6))).toEqual([
    'overlays/prod/kustomization.yaml',
    'base/kustomization.yaml',
    'base/web.yaml',
  ]);
});

test('choosing an overlay leaves out the rest of its folder, but not files that were named', async () => {
  write('repo/prod/kustomization.yaml', '');
  write('repo/examples/demo.yaml', deployment);
  const words = [join(folder, 'repo'), write('nodes.yaml', '')];
  const chosen = async (onlyOverlay: boolean) => (await readInputs(words, onlyOverlay)).map(({ isChosen }) => isChosen);
  expect(await chosen(true)).toEqual([false, false, true]);
  expect(await chosen(false)).toEqual([true, true, true]);
});

const web = write('web.yaml', deployment);

test.each([
  [[], 'no files given'],
  [[join(folder, 'gone.yaml')], "gone.yaml doesn't exist"],
  [[web, '--node', '3'], "Unknown option '--node'"],
  [[web, '--nodes', '0'], '--nodes must be a whole number from 1 to 100'],
  [[web, '--nodes', '2', '--zones', '3'], "--zones can't be more than --nodes"],
  [[web, '--memory', '8'], '--memory must be an amount with a unit'],
  [[web, '--cpu', 'many'], '--cpu must be a number'],
  [[web, '--kustomization', 'prod'], '--kustomization must be one of'],
  [[web, '--fail-on', 'any'], '--fail-on must be outage or degraded'],
  [[web, '--json', '--markdown'], "can't be combined"],
  [[web, '--only', 'wbe'], '--only wbe matches no workload; the input has default/Deployment/web'],
  [[web, '--ignore', 'web,'], '--ignore needs workloads'],
  [[web, '--baseline', join(folder, 'gone.json')], "can't read the baseline"],
  [[web, '--baseline', write('other.json', '{"failures": [null]}')], "isn't the JSON of a drill"],
  [[write('notes.yaml', 'a: [\u001b[2J')], 'no Kubernetes objects could be read'],
  [[write('only.yaml', service('web', 80))], 'no workload'],
  [[write('cut.yaml.gz', gzipSync(deployment).subarray(0, 30))], 'damaged gzip file'],
  [[write('huge.yaml.gz', gzipSync(Buffer.alloc(41_000_000)))], 'larger than 40 MB'],
  [[join(write('chart/Chart.yaml', 'name: web'), '..')], 'helm template CHART | kubeglass drill -'],
  [[write('config', 'apiVersion: v1\nkind: Config\n')], 'never connects to a cluster'],
])('invalid input %# exits with 2 and says why', async (argv, message) => {
  const [out, error] = [vi.spyOn(console, 'log'), vi.spyOn(console, 'error').mockImplementation(() => undefined)];
  expect(await command(argv, { openThread: () => new ManualWorker() })).toBe(2);
  expect(out).not.toHaveBeenCalled();
  expect(error.mock.calls.join()).toContain(message);
  expect(error.mock.calls.join()).not.toContain('\u001b');
});
