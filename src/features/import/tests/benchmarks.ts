import { execFileSync, spawnSync } from 'node:child_process';
import { cpuSeconds, REPORT } from '../../../../tests/bench/cpu.ts';
import type { Figure } from '../../../../tests/bench/table.ts';
import { sixNodes } from '../../../../tests/harness/dumps.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { HeadlessCluster } from '../../../session/index.ts';
import type { Finding } from '../command/check-report.ts';
import { runImport } from '../logic/index.ts';
import type { ImportFile, ImportOptions } from '../logic/types.ts';
import { faultyApp } from './faulty-app.ts';

const REPLICAS = 10;

/** Generates Deployments of ten replicas, each with a Service and a PodDisruptionBudget. */
function manifests(pods: number): ImportFile {
  const items = Array.from({ length: pods / REPLICAS }, (_, index) => {
    const [metadata, labels] = [{ name: `app-${index}` }, { app: `app-${index}` }];
    const container = {
      name: 'app',
      image: `registry.example/app-${index}:1`,
      resources: { requests: { cpu: '100m', memory: '128Mi' } },
      readinessProbe: { httpGet: { port: 8080 } },
    };
    const selector = { matchLabels: labels };
    const template = { metadata: { labels }, spec: { containers: [container] } };
    return [
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas: REPLICAS, selector, template } },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 8080 }] } },
      { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector, maxUnavailable: 1 } },
    ];
  });
  return { path: 'apps.json', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: items.flat() }) };
}

function imported(file: ImportFile, pods: number, options: ImportOptions = {}): SessionFile {
  const result = runImport([file], options);
  if ('code' in result || result.readyPods !== pods) throw new Error(`${file.path} didn't start ${pods} pods`);
  return result.session;
}

export const generated = (nodes: number, pods: number): SessionFile =>
  imported(manifests(pods), pods, { shape: { nodes, zones: 3, cpu: '4', memory: '8Gi' } });

/** The import's trial run, and then one replay of its session with an observer, as when the page opens it. */
function importing(): Figure[] {
  const opening = (sessionOf: () => SessionFile): number =>
    cpuSeconds(() => void new HeadlessCluster(sessionOf(), { observe: true }));
  const small = opening(() => imported(sixNodes('full.yaml'), 26));
  const large = opening(() => generated(50, 1_000));
  return [
    { name: 'importing, trying and opening the six-node dump', value: small, unit: 'CPU s', target: '≤ 3' },
    { name: 'the same, 50 nodes and 1,000 pods', value: large, unit: 'CPU s', target: '≤ 10' },
  ];
}

function verdict(): Figure {
  const words = ['src/features/import/tests/bench-verdict.ts'];
  const value = Number(execFileSync(process.execPath, words, { encoding: 'utf8' }).trim().split('\n').at(-1));
  return { name: 'from pasting ten objects to the verdict, median of five', value, unit: 'ms', target: '≤ 3,000' };
}

/** The CPU seconds of the built command in a new process, with its fixes tested. */
function checkSeconds(deployments: number, mistakes: number): number {
  const words = ['--import', REPORT, 'bin/kubeglass.mjs', 'check', '--json', '-'];
  const { stdout } = spawnSync(process.execPath, words, { input: faultyApp(deployments, mistakes), encoding: 'utf8' });
  const lines = stdout.trim().split('\n');
  const { user, system } = JSON.parse(lines.pop()!) as NodeJS.CpuUsage;
  const { findings } = JSON.parse(lines.join('\n')) as { findings: readonly Finding[] };
  // The rejected Deployment hides the mistake in a Service's selector.
  if (findings.length < mistakes - 1 || !findings[0]?.fixes.length)
    throw new Error(`check didn't report the mistakes with their fixes:\n${stdout}`);
  return (user + system) / 1e6;
}

function check(): Figure[] {
  // In a checkout, the first command also bundles the sources.
  checkSeconds(2, 1);
  return [
    { name: 'kubeglass check, 15 Deployments with one mistake', value: checkSeconds(15, 1), unit: 'CPU s', target: '' },
    {
      name: 'the same, 150 Deployments with ten mistakes',
      value: checkSeconds(150, 10),
      unit: 'CPU s',
      target: '≤ 30',
    },
  ];
}

export const benchmarks = { import: importing, verdict, check };
