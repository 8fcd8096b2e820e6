import { spawnSync } from 'node:child_process';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';
import { freshSession, workers } from '../../src/protocol/index.ts';
import type { Figure } from './table.ts';

/** Measures the HTTP API over loopback. See http-run.ts. */
export function http(): Figure[] {
  const { stdout, stderr, status } = spawnSync(process.execPath, ['tests/bench/http-run.ts'], {
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`the HTTP door could not be measured: ${stderr}`);
  const { getsPerSecond, watchP50, watchP99, tableFirst, tableBest } = JSON.parse(
    stdout.trim().split('\n').at(-1)!,
  ) as Record<string, number>;
  return [
    { name: 'HTTP: GETs of one pod, 16 connections, loopback', value: getsPerSecond, unit: '/s', target: '≥ 3,000' },
    {
      name: "… a change, from its writer's answer to the last of 100 watchers, p50",
      value: watchP50,
      unit: 'ms',
      target: '',
    },
    { name: '… p99', value: watchP99, unit: 'ms', target: '≤ 10' },
    { name: '… list of 10,000 pods as Table, the first', value: tableFirst, unit: 'ms', target: '≤ 1,000' },
    { name: '… the best of five', value: tableBest, unit: 'ms', target: '' },
  ];
}

const PODS = 1_000;

/** Measures how much of the worker's time the built-in `kubectl get pods -A` takes. */
export function terminal(): Figure {
  const run = new RunningSession(freshSession('bench', workers({ count: 20, hollow: true })));
  const { cluster } = run;
  const execute = (line: string, stdin?: string): number => {
    let done = false;
    const start = performance.now();
    run.execute({ type: 'kubectl', line, ...(stdin === undefined ? {} : { stdin }) }, () => (done = true));
    cluster.runUntil(cluster.nowUs + 60_000_000, Infinity, () => done);
    return performance.now() - start;
  };
  cluster.runUntil(30_000_000);
  execute('create deployment many --image=nginx --replicas=1000');
  cluster.runUntil(cluster.nowUs + 60_000_000);
  if (cluster.objects('pods').length < PODS) throw new Error('there are too few pods');
  const times = Array.from({ length: 10 }, () => execute('get pods -A')).sort((a, b) => a - b);
  return { name: 'in-page kubectl get pods -A of 1,000 pods, median', value: times[5], unit: 'ms', target: '≤ 50' };
}
