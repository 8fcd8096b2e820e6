import { expect, test } from 'vitest';
import { workers } from '../../src/protocol/index.ts';
import { RandomStream } from '../../src/simulation/engine/random.ts';
import { World } from '../harness/world.ts';

const SECOND_US = 1_000_000;
const STEP_US = 20 * SECOND_US;
/** Enough steps for all of the autoscaler's delays to expire, for one node after another. */
const STEPS = 180;
const MIN = 2;
const MAX = 9;

const deployment = (name: string, random: RandomStream) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    replicas: 0,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        containers: [
          {
            name: 'main',
            image: 'nginx',
            resources: { requests: { cpu: `${random.between(1, 30)}00m`, memory: `${random.between(1, 30)}00Mi` } },
          },
        ],
      },
    },
  },
});

test.each(['calm', 'lake'])('an autoscaled cluster never swings (seed %s)', (seed) => {
  const random = new RandomStream(seed);
  const world = new World('');
  world.create(workers({ count: 3, hollow: true, cloud: true, autoscaler: { min: MIN, max: MAX } }), seed);
  const names = ['red', 'green', 'blue'];
  const items = names.map((name) => deployment(name, random));
  world.printed('apply -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const machines = (): readonly string[] => world.cluster.assembly.provider!.group!.nodes;
  let changes = 0;
  for (let phase = 0; phase < 3; phase++) {
    for (const name of names) world.printed(`scale deployment ${name} --replicas=${random.int(12)}`);
    let before = machines();
    let hasShrunk = false;
    for (let step = 0; step < STEPS; step++) {
      world.advance(STEP_US);
      const now = machines();
      const came = now.filter((name) => !before.includes(name));
      const went = before.filter((name) => !now.includes(name));
      changes += came.length + went.length;
      hasShrunk ||= went.length > 0;
      // While the load stays the same, no node is added after one was removed.
      expect(hasShrunk ? came : [], `phase ${phase}, step ${step}`).toEqual([]);
      expect(now.length).toBeGreaterThanOrEqual(MIN);
      expect(now.length).toBeLessThanOrEqual(MAX);
      before = now;
    }
    const waiting = world.printed('get pods --field-selector=status.phase=Pending -o name');
    // No pod stays Pending while another node could be added.
    expect(waiting === '' || before.length === MAX, waiting).toBe(true);
  }
  expect(changes).toBeGreaterThan(0);
});
