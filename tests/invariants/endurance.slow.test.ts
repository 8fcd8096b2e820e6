import { expect, test } from 'vitest';
import { workers } from '../../src/protocol/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { Observer } from '../../src/simulation/cluster/observe/observer.ts';
import { heapMegabytes } from '../harness/heap.ts';

const MINUTE_US = 60_000_000;

/**
 * Returns the heap growth, in megabytes, during each period of virtual time. The first period is a warm-up in which
 * bounded buffers fill.
 */
function growth(run: (minutes: number) => void, stretches: readonly number[]): number[] {
  return stretches.map((minutes) => {
    const before = heapMegabytes();
    run(minutes);
    return heapMegabytes() - before;
  });
}

test('a cluster in which nothing happens remembers no more after hours than after one', () => {
  // A small trace fills up quickly. If each heartbeat retained the previous one, it would leak a megabyte in 25
  // minutes.
  const cluster = Cluster.create({ seed: 'endurance', topology: workers({ count: 1 }), traceCapacity: 4_096 });
  const observer = new Observer(cluster);
  const run = (minutes: number): void => {
    for (let i = 0; i < minutes; i++) {
      cluster.runUntil(cluster.nowUs + MINUTE_US);
      observer.take();
    }
  };
  const [, later] = growth(run, [120, 240]);
  expect(later).toBeLessThan(2);
});
