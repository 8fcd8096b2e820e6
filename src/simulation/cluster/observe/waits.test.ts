import { expect, it } from 'vitest';
import { workers } from '../../../protocol/index.ts';
import { RunningSession } from '../running-session.ts';

const SECOND_US = 1_000_000;

it('foretells that a silent node is given up and when its pods are evicted, and both happen then', () => {
  const run = new RunningSession({ seed: 'waits', topology: workers({ count: 2 }) });
  const { cluster, observer } = run;
  const seen: string[] = [];
  const until = (us: number): void => {
    cluster.runUntil(us);
    seen.push(...observer.take().marks.map(({ method }) => method));
  };
  const soonest = (key: string) => observer.waits.upcoming(cluster.nowUs).find(([, name]) => name === key);
  until(30 * SECOND_US);
  run.execute({ type: 'kubectl', line: 'create deployment web --image=nginx --replicas=2' });
  until(60 * SECOND_US);
  expect(observer.waits.upcoming(cluster.nowUs)).toEqual([]);
  run.execute({ type: 'fault', fault: 'power-off', target: 'node-1' });
  until(90 * SECOND_US);
  const [givenUpUs, , node] = soonest('silence')!;
  expect(node).toBe('nodes/node-1');
  seen.length = 0;
  until(givenUpUs - SECOND_US);
  expect(seen).not.toContain('nodelifecycle.unknown');
  // The controller checks every 5 s.
  until(givenUpUs + 6 * SECOND_US);
  expect(seen).toContain('nodelifecycle.unknown');
  expect(soonest('silence')).toBeUndefined();
  until(cluster.nowUs + 10 * SECOND_US);
  const [evictedUs, , pod] = soonest('eviction')!;
  expect(pod).toMatch(/^pods\/default\/web-/);
  seen.length = 0;
  until(evictedUs - 1);
  expect(seen).not.toContain('tainteviction.evicted');
  until(evictedUs + SECOND_US);
  expect(seen).toContain('tainteviction.evicted');
});

it('foretells when the cloud is asked again for a machine, unless the pod has one by then', () => {
  const run = new RunningSession({
    seed: 'refused',
    topology: workers({ count: 1, cloud: true, autoscaler: { min: 1, max: 5 } }),
  });
  const { cluster, observer } = run;
  const waits = () => {
    observer.take();
    return observer.waits.upcoming(cluster.nowUs).filter(([, name]) => name === 'cloud-refusal');
  };
  cluster.runUntil(30 * SECOND_US);
  run.execute({ type: 'fault', fault: 'set-quota', target: 'machines', limit: 2 });
  const spec = { containers: [{ name: 'web', image: 'nginx', resources: { requests: { cpu: '3' } } }] };
  const items = ['web-1', 'web-2'].map((name) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }));
  run.execute({ type: 'apply', manifest: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
  cluster.runUntil(60 * SECOND_US);
  const [[atUs, , pod]] = waits();
  expect(pod).toMatch(/^pods\/default\/web-/);
  expect(atUs - cluster.nowUs).toBeGreaterThan(250 * SECOND_US);
  run.execute({ type: 'fault', fault: 'set-quota', target: 'machines' });
  run.execute({ type: 'fault', fault: 'add-node', target: 'node-2' });
  cluster.runUntil(100 * SECOND_US);
  expect(waits()).toEqual([]);
});

it("counts a restart's back-off from the container's exit, however often the kubelet reports it", () => {
  const run = new RunningSession({ seed: 'back-off', topology: workers({ count: 1 }) });
  const { cluster, observer } = run;
  cluster.runUntil(30 * SECOND_US);
  run.execute({ type: 'kubectl', line: 'run db --image=postgres:16' });
  const [ends, lengths] = [new Set<number>(), [] as unknown[]];
  while (cluster.nowUs < 400 * SECOND_US) {
    cluster.runUntil(cluster.nowUs + SECOND_US / 10);
    for (const { method, params } of observer.take().marks)
      if (method === 'kubelet.back-off') lengths.push(params['seconds']);
    for (const [atUs, key] of observer.waits.upcoming(cluster.nowUs)) if (key === 'back-off') ends.add(atUs);
  }
  expect(lengths.length).toBeGreaterThan(ends.size);
  expect(ends.size).toBe(new Set(lengths).size);
});
