// The Cluster view is made of components, so the property test of the drawn views can't read its numbers.
import { cleanup, render } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { Bars } from '../../src/app/stage/nodes/Bars.tsx';
import { randomCluster } from '../harness/random-cluster.ts';

test.each([2, 3])("the nodes' bars agree with kubectl describe and top (seed %i)", async (seed) => {
  const cluster = await randomCluster(seed, 3, 5);
  onTestFinished(() => cluster.close());
  const nodes = cluster.store.world.machinesByRole.keys('worker');
  expect(nodes).toHaveLength(3);
  for (const node of nodes) {
    const described = await cluster.kubectl(`kubectl describe node ${node}`);
    const [cpu, memory] = [...described.matchAll(/^ {2}(?:cpu|memory) +\S+ \((\d+%)\)/gm)].map(([, share]) => share);
    const used = Number(/(\d+)%\s*$/.exec(await cluster.kubectl(`kubectl top node ${node}`))?.[1]);
    const second = used > 90 ? `Mem. used${Math.min(100, used)}%` : `Memory requested${memory}`;
    const { container } = render(<Bars node={node} width={300} count={2} />);
    expect(container.textContent).toBe(`CPU requested${cpu}${second}`);
    cleanup();
  }
});
