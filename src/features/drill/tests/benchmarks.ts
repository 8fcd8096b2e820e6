import { spawnSync } from 'node:child_process';
import { tryFailure } from '../logic/answer.ts';
import type { Failure } from '../logic/types.ts';
import type { ImportFile, ImportOptions } from '../../import/logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { runImport } from '../../import/logic/index.ts';
import { HeadlessCluster } from '../../../session/index.ts';
import { sixNodes } from '../../../../tests/harness/dumps.ts';
import { cpuSeconds } from '../../../../tests/bench/cpu.ts';
import { REPORT } from '../../homework/tests/benchmarks.ts';
import type { Figure } from '../../../../tests/bench/table.ts';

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

const generated = (nodes: number, pods: number): SessionFile =>
  imported(manifests(pods), pods, { shape: { nodes, zones: 3, cpu: '4', memory: '8Gi' } });

/** The import's trial run, and then one replay of its session with an observer, as when the page opens it. */
export function importing(): Figure[] {
  const opening = (sessionOf: () => SessionFile): number =>
    cpuSeconds(() => void new HeadlessCluster(sessionOf(), { observe: true }));
  const small = opening(() => imported(sixNodes('full.yaml'), 26));
  const large = opening(() => generated(50, 1_000));
  return [
    { name: 'importing, trying and opening the six-node dump', value: small, unit: 'CPU s', target: '≤ 3' },
    { name: 'the same, 50 nodes and 1,000 pods', value: large, unit: 'CPU s', target: '≤ 10' },
  ];
}

function command(): Figure[] {
  const startMs = performance.now();
  const argv = ['--import', REPORT, 'bin/kubeglass.mjs', 'drill', 'tests/fixtures/six-nodes/full.yaml.gz'];
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' });
  const seconds = (performance.now() - startMs) / 1_000;
  if (status !== 0 || !stdout.includes('of 15 failures')) throw new Error(stdout + stderr);
  const { user, system } = JSON.parse(stdout.trim().split('\n').at(-1)!) as NodeJS.CpuUsage;
  return [
    {
      name: 'kubeglass drill of the six-node dump, with its import',
      value: seconds,
      unit: 's',
      target: '≤ 15',
    },
    { name: 'the same, all threads', value: (user + system) / 1e6, unit: 'CPU s', target: '' },
  ];
}

/** Measures the whole command, and how the cost of each kind of failure grows in a cluster four times as large. */
export function drill(): Figure[] {
  const [small, large] = [generated(12, 250), generated(50, 1_000)];
  const failures: Failure[] = [
    { kind: 'node', target: small.topology.nodes[0]!.name },
    { kind: 'zone', target: small.topology.nodes[0]!.zone },
    { kind: 'drain', target: small.topology.nodes[0]!.name },
  ];
  // The first run also pays for compiling the code.
  tryFailure(small, failures[0]!);
  const growth = failures.flatMap((failure): Figure[] => {
    const [less, more] = [small, large].map((session) => cpuSeconds(() => void tryFailure(session, failure)));
    return [
      { name: `one ${failure.kind} failure, 50 nodes and 1,000 pods`, value: more!, unit: 'CPU s', target: '' },
      { name: 'the same, relative to 12 nodes and 250 pods', value: more! / less!, unit: '×', target: '≤ 4.2' },
    ];
  });
  return [...command(), ...growth];
}
