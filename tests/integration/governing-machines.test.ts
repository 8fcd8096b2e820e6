import { expect, it } from 'vitest';
import { World } from '../../src/world/world.ts';
import { type Topology, workers } from '../../src/protocol/index.ts';
import { RunningSession } from '../../src/simulation/cluster/running-session.ts';

/** Machines without Kubernetes installed, and the page's view of them. */
class Machines {
  readonly world = new World();
  readonly run: RunningSession;

  constructor(topology: Topology) {
    this.run = new RunningSession({ seed: 'governing', topology: { ...topology, bare: true } });
    this.advance(10);
  }

  advance(seconds: number): void {
    const { cluster, observer } = this.run;
    cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
    this.world.append(observer.take().changes, true);
  }

  type(line: string, seconds = 30): string {
    let said = 'nothing';
    const input = `${line}\n`;
    this.run.execute({ type: 'terminal', terminal: 'one', input }, ({ stdout, stderr }) => (said = stdout + stderr));
    this.advance(seconds);
    return said;
  }

  govern(machine: string): string {
    const key = 'ssh control-plane kubeadm init phase upload-certs --upload-certs | tail -n 1';
    const words = `ssh control-plane kubeadm token create --print-join-command --certificate-key $(${key})`;
    return this.type(`ssh ${machine} $(${words}) | tail -n 3`, 60);
  }

  get governing(): readonly string[] {
    return this.world.machinesByRole.keys('control-plane');
  }
}

it('a cluster moves to machines that came later, and who looks on misses nothing', () => {
  const machines = new Machines(workers({ count: 1 }));
  machines.type('ssh control-plane kubeadm init --control-plane-endpoint=load-balancer', 90);
  for (const target of ['late', 'later']) {
    machines.run.execute({ type: 'fault', fault: 'add-node', target });
    machines.advance(20);
    expect(machines.govern(target)).toContain('to see this node join the cluster');
  }
  expect(machines.governing).toEqual(['control-plane', 'late', 'later']);
  for (const gone of ['control-plane', 'late']) {
    machines.type(`ssh ${gone} kubeadm reset -f`);
    expect(machines.type(`kubectl delete node ${gone}`)).toContain('deleted');
  }
  expect(machines.type('kubectl create configmap seen')).toContain('created');
  expect(machines.world.object('configmaps/default/seen')).toBeDefined();
  expect(machines.governing).toEqual(['control-plane', 'later']);

  // Resetting the last one removes the cluster. A new cluster can then be created on any machine.
  machines.type('ssh later kubeadm reset -f');
  expect(machines.world.tables.objects.size).toBe(0);
  machines.type('ssh node-1 kubeadm init', 90);
  expect(machines.world.object('nodes/node-1')).toBeDefined();
});

it('of very many machines the first governs alone', () => {
  const machines = new Machines(workers({ count: 61 }));
  const refusal = 'with more than 60 machines, only control-plane can run the control plane';
  expect(machines.type('ssh node-1 kubeadm init')).toContain(refusal);
  const join = 'kubeadm join load-balancer:6443 --token abcdef.0123456789abcdef --control-plane';
  expect(machines.type(`ssh node-1 ${join} --discovery-token-unsafe-skip-ca-verification`)).toContain(refusal);
});
