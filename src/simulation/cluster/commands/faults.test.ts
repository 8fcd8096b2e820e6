import { describe, expect, it } from 'vitest';
import { type CommandResult, type FaultCommand, workers } from '../../../protocol/index.ts';
import { Cluster } from '../cluster.ts';

const SECOND_US = 1_000_000;

function world(topology = workers({ count: 2 })) {
  const cluster = Cluster.create({ seed: 'faults', topology, freeze: true });
  cluster.runUntil(20 * SECOND_US);
  const results: CommandResult[] = [];
  const fault = (
    fault: FaultCommand['fault'],
    target: string | string[],
    rest: Partial<FaultCommand> = {},
  ): CommandResult => {
    cluster.execute({ type: 'fault', fault, target, ...rest }, (result) => results.push(result));
    return results.at(-1)!;
  };
  const actor = (id: string) => cluster.findActor(id)!;
  return { cluster, fault, actor };
}

describe('faults', () => {
  it('finds a process by its id, or by its name when there is only one', () => {
    const { fault, actor } = world();
    expect(fault('freeze', 'kube-scheduler').exitCode).toBe(0);
    expect(actor('control-plane/kube-scheduler').state).toBe('frozen');
    expect(fault('thaw', 'control-plane/kube-scheduler').exitCode).toBe(0);
    expect(actor('kube-scheduler').state).toBe('running');
    expect(fault('freeze', 'kubelet')).toMatchObject({
      exitCode: 1,
      stderr: 'target: there is no process named "kubelet"',
    });
  });

  it('leaves no mark of what it refuses: the page would tell it as done', () => {
    const { cluster, fault } = world(workers({ count: 2, cloud: true }));
    const marks = () =>
      cluster.engine.trace.range(1, cluster.engine.trace.next).filter(({ kind }) => kind === 'fault').length;
    expect(fault('set-quota', 'machines', { limit: 3 }).exitCode).toBe(0);
    expect(marks()).toBe(1);
    expect(fault('add-node', 'node-3').stderr).toBe(
      "target: quotaExceeded: Quota 'INSTANCES' exceeded. Limit: 3 in region region-1.",
    );
    expect(marks()).toBe(1);
  });

  it('does all of a list or nothing', () => {
    const { cluster, fault } = world();
    expect(fault('power-off', ['node-1', 'node-9'])).toMatchObject({
      exitCode: 1,
      stderr: 'target: there is no machine named "node-9"',
    });
    expect(cluster.assembly.hosts.get('node-1')!.machine.powered).toBe(true);
    expect(fault('power-off', ['node-1', 'node-2']).exitCode).toBe(0);
    expect(['node-1', 'node-2'].map((name) => cluster.assembly.hosts.get(name)!.machine.powered)).toEqual([
      false,
      false,
    ]);
  });

  it('gives a machine back also when somebody cuts its power while it shuts down, and brings it back', () => {
    const { cluster, fault } = world(workers({ count: 2, cloud: true }));
    const { machine } = cluster.assembly.hosts.get('node-1')!;
    for (const what of ['delete-machine', 'power-off', 'power-on'] as const)
      expect(fault(what, 'node-1').exitCode).toBe(0);
    expect(cluster.assembly.hosts.has('node-1')).toBe(true);
    cluster.runUntil(cluster.nowUs + 40 * SECOND_US);
    expect(cluster.assembly.hosts.has('node-1')).toBe(false);
    expect(machine.powered).toBe(false);
    expect(cluster.object('nodes/node-1')).toBeUndefined();
  });

  it('deletes a machine without a cloud only after its Node', () => {
    const { cluster, fault } = world();
    expect(fault('delete-machine', 'node-1').exitCode).toBe(1);
    cluster.execute({ type: 'kubectl', line: 'delete node node-1' });
    cluster.runUntil(cluster.nowUs + SECOND_US);
    expect(fault('delete-machine', 'node-1').exitCode).toBe(0);
    cluster.runUntil(cluster.nowUs + 40 * SECOND_US);
    expect(cluster.assembly.hosts.has('node-1')).toBe(false);
    expect(cluster.object('nodes/node-1')).toBeUndefined();
  });

  it('adds a machine like the others to the emptiest zone, once, and pods come to it', () => {
    const { cluster, fault } = world();
    expect(fault('add-node', 'node-3').exitCode).toBe(0);
    expect(fault('add-node', 'node-3').stderr).toBe('target: there is a machine named "node-3" already');
    expect(fault('add-node', 'Node 4').stderr).toBe('target: "Node 4" cannot be the name of a node');
    cluster.runUntil(cluster.nowUs + 30 * SECOND_US);
    expect(
      cluster.object('nodes/node-3')!.status.conditions.find(({ type }: { type: string }) => type === 'Ready').status,
    ).toBe('True');
    cluster.execute({ type: 'kubectl', line: 'create deployment web --image=nginx:1.14.2 --replicas=3' });
    cluster.runUntil(cluster.nowUs + 20 * SECOND_US);
    expect(
      cluster
        .objects('pods')
        .map(({ spec }) => spec.nodeName)
        .sort(),
    ).toEqual(['node-1', 'node-2', 'node-3']);
  });

  it('has no power over what is outside the cluster', () => {
    const { fault } = world();
    expect(fault('power-off', 'outside').stderr).toBe('target: there is no machine named "outside"');
  });

  it('cuts, slows and heals links to kube-apiserver unless another end is named', () => {
    const { cluster, fault, actor } = world();
    const { network } = cluster.engine;
    fault('cut', 'node-1');
    expect(network.isCut(actor('node-1/kubelet'), actor('kube-apiserver'))).toBe(true);
    expect(network.isCut(actor('node-2/kubelet'), actor('kube-apiserver'))).toBe(false);
    fault('heal', 'node-1');
    expect(network.isCut(actor('node-1/kubelet'), actor('kube-apiserver'))).toBe(false);
    fault('slow', 'node-1', { peer: '*', extraMs: 250 });
    expect(network.linkFaults).toEqual([{ a: 'node-1', b: '*', cut: false, extraUs: 250_000 }]);
    expect(fault('slow', 'node-1', { extraMs: -1 })).toMatchObject({
      exitCode: 1,
      stderr: 'extraMs: must be between 0 and 3600000',
    });
    expect(fault('cut', 'node-1', { peer: 'nowhere' }).stderr).toBe(
      'target: there is no machine or process named "nowhere"',
    );
  });

  it('crashes a container, and says when there is none', () => {
    const { cluster, fault } = world();
    cluster.execute({ type: 'kubectl', line: 'run web --image=nginx:1.14.2' });
    cluster.runUntil(cluster.nowUs + 20 * SECOND_US);
    const status = () => cluster.object('pods/default/web')!.status.containerStatuses[0];
    expect(status()).toMatchObject({ ready: true, restartCount: 0 });
    expect(fault('crash-container', 'default/web', { exitCode: 3 }).exitCode).toBe(0);
    cluster.runUntil(cluster.nowUs + 20 * SECOND_US);
    expect(status()).toMatchObject({ ready: true, restartCount: 1, lastState: { terminated: { exitCode: 3 } } });
    expect(fault('crash-container', 'default/none').stderr).toBe(
      'target: there is no running pod named "default/none"',
    );
  });

  it('crashes a container of a Pod that came from a file', () => {
    const { cluster, fault } = world();
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } };
    const manifest = JSON.stringify({ ...pod, spec: { containers: [{ name: 'web', image: 'nginx:1.14.2' }] } });
    expect(fault('write-manifest', 'node-1', { file: 'web.yaml', manifest }).exitCode).toBe(0);
    cluster.runUntil(cluster.nowUs + 40 * SECOND_US);
    const status = () => cluster.object('pods/default/web-node-1')!.status.containerStatuses[0];
    expect(status()).toMatchObject({ ready: true, restartCount: 0 });
    expect(fault('crash-container', 'default/web-node-1').exitCode).toBe(0);
    cluster.runUntil(cluster.nowUs + 20 * SECOND_US);
    expect(status()).toMatchObject({ ready: true, restartCount: 1 });
  });

  it('hangs a container: its probe fails, and its kubelet starts it anew', () => {
    const { cluster, fault } = world();
    const containers = [
      { name: 'web', image: 'nginx:1.14.2', livenessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 } },
    ];
    cluster.execute({
      type: 'apply',
      manifest: JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers } }),
    });
    cluster.runUntil(cluster.nowUs + 20 * SECOND_US);
    const restarts = (): number => cluster.object('pods/default/web')!.status.containerStatuses[0].restartCount;
    expect(restarts()).toBe(0);
    expect(fault('hang-container', 'default/web/web').exitCode).toBe(0);
    cluster.runUntil(cluster.nowUs + 60 * SECOND_US);
    expect(restarts()).toBe(1);
    expect(cluster.objects('events').map(({ reason }) => reason)).toContain('Unhealthy');
  });

  it('brings a crashed component back, and the cluster with it', () => {
    const { cluster, fault, actor } = world();
    fault('crash', ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager']);
    expect(actor('etcd').state).toBe('stopped');
    cluster.runUntil(cluster.nowUs + 60 * SECOND_US);
    cluster.execute({ type: 'kubectl', line: 'run web --image=nginx:1.14.2' });
    cluster.runUntil(cluster.nowUs + 60 * SECOND_US);
    expect(cluster.object('pods/default/web')?.status?.phase).toBe('Running');
  });
});
