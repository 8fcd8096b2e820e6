import { World } from '../../src/world/world.ts';
import { defaultTopology, type SimulationCommand } from '../../src/protocol/index.ts';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';
import { nginxDeployment } from '../harness/manifests.ts';
import { cpuSeconds } from './cpu.ts';
import type { Figure } from './table.ts';

const SECOND_US = 1_000_000;
const HOUR_US = 3_600 * SECOND_US;
/** A frame every 16 ms of virtual time: as many as a page can get at 1×, and more than at any higher speed. */
const FRAME_US = 16_000;

const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line });
const orders: readonly (readonly [number, SimulationCommand])[] = [
  [30, { type: 'apply', manifest: nginxDeployment(30, 'web') }],
  [600, { type: 'fault', fault: 'power-off', target: 'node-1' }],
  [1_500, { type: 'fault', fault: 'power-on', target: 'node-1' }],
  [2_000, kubectl('set image deployment/web nginx=nginx:1.27')],
  [2_500, kubectl('scale deployment/web --replicas=200')],
  [3_000, kubectl('scale deployment/web --replicas=3')],
];

/** Builds the page's history of one hour of the default cluster. */
function hour(): World {
  const run = new RunningSession({ seed: 'bench', topology: defaultTopology });
  const world = new World();
  const due = [...orders];
  for (let us = 0; us <= HOUR_US; us += FRAME_US) {
    run.cluster.runUntil(us);
    while (due[0] && us >= due[0][0] * SECOND_US) run.execute(due.shift()![1]);
    world.append(run.observer.take().changes, true);
  }
  return world;
}

/** Measures the slowest seek in an hour of history, both from end to end and between points in the middle. */
export function scrub(): Figure {
  const world = hour();
  let slowest = 0;
  for (const minute of [0, 60, 30, 59, 6, 60, 0, 60, 18, 0])
    slowest = Math.max(
      slowest,
      cpuSeconds(() => world.seekTo(minute * 60 * SECOND_US)),
    );
  return {
    name: 'looking back: any instant of an hour of the default cluster, the slowest of ten',
    value: slowest * 1_000,
    unit: 'CPU ms',
    target: '≤ 150',
  };
}
