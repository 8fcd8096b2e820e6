import { describe, expect, it } from 'vitest';
import { LargeCluster } from '../../src/app/state/large-cluster/large-cluster.ts';
import { World } from '../../src/world/world.ts';
import { type FleetBlock, plainColumns, podCodes, workers } from '../../src/protocol/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { Observer } from '../../src/simulation/cluster/observe/observer.ts';

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 150
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: "nginx:1.14.2", resources: {requests: {cpu: 100m, memory: 64Mi}}}]}
`;

function watched() {
  const cluster = Cluster.create({ seed: 'fleet', topology: workers({ count: 70, hollow: true }) });
  const observer = new Observer(cluster);
  const [fleet, world] = [new LargeCluster(), new World()];
  const run = (seconds: number): void => {
    for (const endUs = cluster.nowUs + seconds * 1_000_000; cluster.nowUs < endUs;) {
      cluster.runUntil(Math.min(endUs, cluster.nowUs + 400_000));
      const { changes, fleet: blocks } = observer.take();
      world.append(changes, true);
      // Serialize the blocks as a server does when it sends them to a page.
      if (blocks) fleet.take(JSON.parse(JSON.stringify(blocks, plainColumns)) as FleetBlock[], true);
    }
  };
  return { cluster, observer, fleet, world, run };
}

/** Returns each pod's node according to etcd. */
const stored = (cluster: Cluster): Record<string, string> =>
  Object.fromEntries(
    cluster
      .objects('pods')
      .map(({ metadata, spec }) => [`pods/${metadata.namespace}/${metadata.name}`, spec.nodeName ?? '']),
  );
const shown = (fleet: LargeCluster): Record<string, string> =>
  Object.fromEntries(
    fleet
      .findPods(() => true, Infinity)
      .map((slot) => [fleet.podKey(slot), fleet.nodes[fleet.seatOf(slot).node]!.name]),
  );

describe('a cluster of seventy nodes', () => {
  it('is told in columns that say what etcd has, and whole where somebody looks', () => {
    const { cluster, observer, fleet, world, run } = watched();
    run(30);
    expect(fleet.nodeCount).toBe(71);
    cluster.execute({ type: 'apply', manifest });
    run(30);
    expect(shown(fleet)).toEqual(stored(cluster));
    expect(fleet.seats.tally[podCodes.ready]).toBeGreaterThanOrEqual(150);
    expect(world.byResource.count('deployments')).toBe(1);
    expect(world.byResource.count('pods') + world.byResource.count('nodes')).toBe(0);
    expect(world.actorsByMachine.keys('node-7')).toEqual([]);

    observer.look(['nodes/node-7']);
    run(1);
    const onSeven = cluster.objects('pods').filter(({ spec }) => spec.nodeName === 'node-7').length;
    expect([
      world.byResource.count('nodes'),
      world.byResource.count('pods'),
      world.actorsByMachine.keys('node-7').length,
    ]).toEqual([1, onSeven, 4]);
    expect(fleet.seats.podsOn[fleet.indexOf('node-7')!]).toBe(onSeven);

    const beforeUs = cluster.nowUs;
    const before = shown(fleet);
    observer.look(['nodes/node-8']);
    run(1);
    cluster.execute({ type: 'fault', fault: 'power-off', target: 'node-7' });
    cluster.execute({ type: 'kubectl', line: 'kubectl scale deployment web --replicas=40' });
    run(60);
    expect(shown(fleet)).toEqual(stored(cluster));
    expect(fleet.nodeNow(fleet.indexOf('node-7')!)).toMatchObject({ off: true, readiness: 3 });
    expect(world.object('nodes/node-7')).toBeUndefined();
    expect(world.object('nodes/node-8')).toBeDefined();

    fleet.seekTo(beforeUs);
    expect(shown(fleet)).toEqual(before);
    expect(fleet.nodeNow(fleet.indexOf('node-7')!)).toMatchObject({ off: false, readiness: 1 });
  });

  it('keeps a Deployment on the page after it was inspected', () => {
    const { cluster, observer, world, run } = watched();
    run(30);
    cluster.execute({ type: 'apply', manifest });
    for (const keys of [[], ['deployments/default/web'], []]) {
      observer.look(keys);
      run(1);
      expect(world.byResource.keys('deployments')).toEqual(['deployments/default/web']);
    }
  });

  it('is told whole to who comes late', () => {
    const { cluster, observer, run } = watched();
    run(30);
    cluster.execute({ type: 'apply', manifest });
    run(20);
    const late = new LargeCluster();
    late.take(observer.wholeFleet()!, true);
    expect(shown(late)).toEqual(stored(cluster));
    expect(late.nodeCount).toBe(71);
  });
});
