import { freshSession, MAX_NODES, MAX_PODS, workers } from '../../src/protocol/index.ts';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';
import { cpuSeconds, heapMegabytes } from './cpu.ts';
import type { Figure } from './table.ts';

const SECOND_US = 1_000_000;
const REPLICAS = 1_000;
/** The virtual time between a page's frames at 1×. */
const FRAME_US = 100_000;

/** Measures the largest cluster that Kubernetes supports, with all pods running, set up as in a page's worker. */
export function running(): Figure[] {
  const workloads = Array.from({ length: MAX_PODS / REPLICAS }, (_, i) => ({
    name: `web-${i}`,
    replicas: REPLICAS,
    image: 'nginx:1.27',
    cpu: '100m',
  }));
  const session = freshSession(
    'bench',
    workers({ count: MAX_NODES, cpu: '32', memory: '128Gi', hollow: true, running: workloads }),
  );
  const { run, seconds, longestMs } = begun(session);
  const size = `${MAX_NODES.toLocaleString('en-US')} nodes, ${MAX_PODS.toLocaleString('en-US')} Pods`;
  const heap = heapMegabytes();
  const idle = play(run, 60);
  const [lost, back] = [powerMs(run, 'power-off'), powerMs(run, 'power-on')];
  run.execute({ type: 'kubectl', line: 'set image deployment web-7 nginx=nginx:1.28' });
  let virtual = 0;
  const rollout = cpuSeconds(() => {
    for (; !isRolledOut(run) && virtual < 3_600; virtual += 5) play(run, 5);
  });
  return [
    { name: `${size}: begin with everything running`, value: seconds, unit: 'CPU s', target: '≤ 60' },
    { name: '… the longest step without a look at the inbox', value: longestMs, unit: 'CPU ms', target: '' },
    { name: '… heap', value: heap, unit: 'MB', target: '≤ 2,000 with the page' },
    { name: '… idle', value: 60 / idle, unit: '× real time', target: '≥ 10' },
    { name: '… from the loss of a node to the frame that shows it', value: lost, unit: 'CPU ms', target: '≤ 100' },
    { name: '… from its return', value: back, unit: 'CPU ms', target: '≤ 100' },
    { name: `… rolling update of ${REPLICAS} Pods`, value: virtual / rollout, unit: '× real time', target: '≥ 1' },
  ];
}

function begun(session: ReturnType<typeof freshSession>): { run: RunningSession; seconds: number; longestMs: number } {
  const longest = { seconds: 0 };
  const made: { run?: RunningSession } = {};
  const seconds = cpuSeconds(() => {
    const run = (made.run = new RunningSession(session));
    const steps = run.replay([], session.playheadUs);
    for (let done = false; !done;) {
      const step = cpuSeconds(() => (done = steps.next().done === true));
      if (step > longest.seconds) longest.seconds = step;
    }
    run.observer.take();
  });
  return { run: made.run!, seconds, longestMs: longest.seconds * 1000 };
}

/** Returns the CPU seconds for `seconds` of virtual time, taking frames as often as a page does. */
function play(run: RunningSession, seconds: number): number {
  const { cluster, observer } = run;
  const endUs = cluster.nowUs + seconds * SECOND_US;
  return cpuSeconds(() => {
    while (cluster.nowUs < endUs) {
      cluster.runUntil(cluster.nowUs + FRAME_US);
      observer.take();
    }
  });
}

/** Returns the worker's CPU ms between a power command and the frame that reports it. */
function powerMs(run: RunningSession, fault: 'power-off' | 'power-on'): number {
  let told = false;
  const seconds = cpuSeconds(() => {
    run.execute({ type: 'fault', fault, target: 'node-77' });
    told = run.observer.take().changes.some(({ table, key }) => table === 'machines' && key === 'node-77');
  });
  if (!told) throw new Error(`${fault}: the next frame says nothing of it`);
  return seconds * 1000;
}

function isRolledOut({ cluster }: RunningSession): boolean {
  const { metadata, status } = cluster.object('deployments/default/web-7')!;
  return (
    metadata.generation! > 1 &&
    status.observedGeneration === metadata.generation &&
    [status.replicas, status.updatedReplicas, status.availableReplicas].every((count) => count === REPLICAS)
  );
}
