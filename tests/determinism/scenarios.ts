import { defaultTopology, type SimulationCommand, type Topology, workers } from '../../src/protocol/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { nginxDeployment, nginxService } from '../harness/manifests.ts';

/** A reference run: its commands with their times, and when it ends. */
export interface Scenario {
  readonly name: string;
  readonly seed: string;
  readonly topology: Topology;
  readonly commands: readonly (readonly [number, SimulationCommand])[];
  readonly untilUs: number;
}

const SECOND = 1_000_000;
const apply = (manifest: string): SimulationCommand => ({ type: 'apply', manifest });
const fault = (
  name: 'power-off' | 'power-on' | 'cut' | 'heal' | 'freeze' | 'thaw' | 'crash',
  target: string,
): SimulationCommand => ({ type: 'fault', fault: name, target });
const type = (line: string): SimulationCommand => ({ type: 'terminal', terminal: 'page', input: `${line}\n` });

export const scenarios: readonly Scenario[] = [
  { name: 'boot', seed: 'one', topology: defaultTopology, commands: [], untilUs: 60 * SECOND },
  {
    name: 'the main job',
    seed: 'one',
    topology: defaultTopology,
    commands: [
      [30 * SECOND, apply(nginxDeployment())],
      [60 * SECOND, fault('power-off', 'node-2')],
      [500 * SECOND, fault('power-on', 'node-2')],
    ],
    untilUs: 600 * SECOND,
  },
  {
    name: 'rolling update behind a service',
    seed: 'two',
    topology: workers({ count: 5 }),
    commands: [
      [30 * SECOND, apply(nginxDeployment(10))],
      [31 * SECOND, apply(nginxService)],
      [90 * SECOND, apply(nginxDeployment(10, 'nginx-deployment', 'nginx:1.16.1'))],
    ],
    untilUs: 200 * SECOND,
  },
  {
    name: 'partition and frozen scheduler',
    seed: 'three',
    topology: workers({ count: 4 }),
    commands: [
      [30 * SECOND, apply(nginxDeployment(8))],
      [60 * SECOND, fault('cut', 'node-3')],
      [80 * SECOND, fault('freeze', 'kube-scheduler')],
      [460 * SECOND, fault('thaw', 'kube-scheduler')],
      [480 * SECOND, fault('heal', 'node-3')],
      [490 * SECOND, fault('crash', 'kube-apiserver')],
    ],
    untilUs: 600 * SECOND,
  },
  {
    name: 'a leader of three control planes is lost',
    seed: 'four',
    topology: workers({ count: 3, replicas: 3 }),
    commands: [
      [40 * SECOND, fault('power-off', 'control-plane-3')],
      [42 * SECOND, apply(nginxDeployment())],
      [80 * SECOND, fault('freeze', 'control-plane/kube-apiserver')],
      [110 * SECOND, fault('thaw', 'control-plane/kube-apiserver')],
      [110 * SECOND, fault('power-on', 'control-plane-3')],
    ],
    untilUs: 150 * SECOND,
  },
  {
    name: 'a cluster made of bare machines',
    seed: 'five',
    topology: { ...workers({ count: 1 }), bare: true },
    commands: [
      [30 * SECOND, type('ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16')],
      [80 * SECOND, type('kubectl apply -f examples/flannel.yaml')],
      [90 * SECOND, type('ssh node-1 $(ssh control-plane kubeadm token create --print-join-command)')],
    ],
    untilUs: 150 * SECOND,
  },
];

/** Runs a scenario and returns its digest: `<trace hash> <state hash> <events>`. */
export function digest(scenario: Scenario): string {
  const cluster = Cluster.create({ seed: scenario.seed, topology: scenario.topology });
  for (const [atUs, command] of scenario.commands) {
    cluster.runUntil(atUs);
    cluster.execute(command);
  }
  cluster.runUntil(scenario.untilUs);
  return digestOf(cluster);
}

export function digestOf(cluster: Cluster): string {
  const { trace, state } = cluster.hash();
  return `${trace} ${state} ${cluster.engine.events}`;
}
