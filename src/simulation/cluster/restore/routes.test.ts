import { expect, test } from 'vitest';
import { freshSession } from '../../../protocol/sessions/fresh-session.ts';
import { workers } from '../../../protocol/scenarios/topology.ts';
import { RunningSession } from '../running-session.ts';

test('a cloud has routes to the nodes of a cluster that was up before, and makes none anew', () => {
  const running = [{ name: 'web', replicas: 4, image: 'nginx' }];
  const { cluster } = new RunningSession(freshSession('routes', workers({ count: 3, cloud: true, running })));
  cluster.runUntil(1_000_000);
  const before = cluster.assembly.provider!.routes.list;
  expect(before.map(({ targetNode }) => targetNode).sort()).toEqual(['control-plane', 'node-1', 'node-2', 'node-3']);
  for (const { targetNode, destinationCidr } of before)
    expect(cluster.object(`nodes/${targetNode}`)).toMatchObject({
      spec: { podCIDR: destinationCidr },
      status: { conditions: expect.arrayContaining([expect.objectContaining({ reason: 'RouteCreated' })]) as unknown },
    });
  cluster.runUntil(40_000_000);
  expect(cluster.assembly.provider!.routes.list).toEqual(before);
});
