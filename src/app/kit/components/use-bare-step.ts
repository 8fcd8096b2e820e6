import { useMemo } from 'react';
import { hasPower, isPoweredOff } from '../../../read-cluster/nodes.ts';
import { type Store, useAppStore } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';

/** The next step in setting up a cluster on bare machines. */
export interface BareStep {
  /** `third` adds a third control plane. Two are less available than one, because etcd's quorum needs both. */
  readonly step: 'init' | 'network' | 'join' | 'third';
  readonly node: string;
  /** The terminal command for this step. */
  readonly line: string;
  /** The variant of the command for a cluster with several control planes. */
  readonly several?: string;
}

const LOOK_MS = 1_200;
const NETWORK = '--pod-network-cidr=10.244.0.0/16';

type World = Store['world'];

/** The control plane machines that are set up and powered on. */
const controlsIn = (world: World): readonly string[] =>
  world.machinesByRole
    .keys('control-plane')
    .filter(
      (name) => world.object(`nodes/${name}`) && world.get('actors', `${name}/kube-apiserver`) && hasPower(world, name),
    );

/** Whether an etcd member is down, which can keep machines from joining. */
const isStuck = (world: World): boolean =>
  world.machinesByRole.keys('control-plane').some((name) => {
    const etcd = world.get('actors', `${name}/etcd`);
    return etcd !== undefined && (etcd.state !== 'running' || isPoweredOff(world, name));
  });

/** Whether more control planes can join, which requires a `controlPlaneEndpoint`. */
const canGrow = (world: World): boolean =>
  JSON.stringify(world.object('configmaps/kube-system/kubeadm-config')?.object['data'] ?? '').includes(
    'controlPlaneEndpoint',
  );

/**
 * Encodes the step, its machine and a control plane as one string, so that an unchanged step compares equal. Returns ''
 * if the cluster isn't bare, an etcd member is down or setup is complete.
 */
function stepOf({ playback, world }: Pick<Store, 'playback' | 'world'>): string {
  const { topology } = playback.getState();
  if (!topology?.bare || isStuck(world)) return '';
  const controls = controlsIn(world);
  const [control] = controls;
  if (control === undefined) return `init ${topology.controlPlane.name}`;
  if (controls.every((name) => world.object(`nodes/${name}`)?.node?.status.startsWith('NotReady')))
    return `network ${control}`;
  const missing = (['control-plane', 'worker'] as const)
    .flatMap((role) => world.machinesByRole.keys(role))
    .find((name) => !world.object(`nodes/${name}`));
  if (missing === undefined) return '';
  const grows = canGrow(world);
  return `${grows && controls.length === 2 ? 'third' : 'join'} ${missing} ${control}${grows ? ' grows' : ''}`;
}

export function useBareStep(): BareStep | undefined {
  const store = useAppStore();
  const read = useMemo(() => () => stepOf(store), [store]);
  const text = useThrottled(store.playback, read, LOOK_MS);
  return useMemo(() => stepFrom(text), [text]);
}

function stepFrom(text: string): BareStep | undefined {
  const [step, node = '', control = '', grows] = text.split(' ');
  if (step === 'init') {
    const line = `ssh ${node} kubeadm init`;
    const several = `${line} --control-plane-endpoint=load-balancer:6443 --upload-certs ${NETWORK}`;
    return { step, node, line: `${line} ${NETWORK}`, several };
  }
  if (step === 'network') return { step, node, line: 'kubectl apply -f examples/flannel.yaml' };
  if (step !== 'join' && step !== 'third') return undefined;
  const words = `ssh ${control} kubeadm token create --print-join-command`;
  const key = `ssh ${control} kubeadm init phase upload-certs --upload-certs | tail -n 1`;
  const several = `ssh ${node} $(${words} --certificate-key $(${key}))`;
  if (step === 'third') return { step, node, line: several };
  return { step, node, line: `ssh ${node} $(${words})`, ...(grows ? { several } : {}) };
}
