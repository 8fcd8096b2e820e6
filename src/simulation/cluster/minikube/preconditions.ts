import type { Process } from '../../engine/index.ts';
import { silentKubectl } from '../kubectl/silent-kubectl.ts';
import { type Command, type Invocation, isEarlier, profileOf } from './command.ts';
import { minikubeOf } from './lifecycle.ts';
import { mainNode } from './nodes.ts';

export const isOff = ({ cluster }: Invocation): boolean =>
  cluster.topology.minikube === true && !mainNode(cluster)!.machine.powered;

/** Whether the cluster was deleted, or `--profile` names one that was never started. */
export const isMissing = (invocation: Invocation): boolean =>
  !isEarlier(invocation) && minikubeOf(invocation.cluster)?.profiles.has(profileOf(invocation)) === false;

export function* isServing(invocation: Invocation): Process<boolean> {
  if (isOff(invocation)) return false;
  return (yield* silentKubectl(invocation.cluster.assembly, ['get', '--raw', '/readyz'])).exitCode === 0;
}

/**
 * Runs a command only if the cluster exists (`profile`), and its first node (`host`) and `apiserver` are running.
 * Otherwise, the exit code is 85, 83 or 103. Source: minikube pkg/minikube/mustload.
 */
export const needs = (what: 'profile' | 'host' | 'apiserver', run: Command): Command =>
  function* (invocation) {
    const { call, cluster } = invocation;
    if (!cluster.topology.minikube || isEarlier(invocation)) return yield* run(invocation);
    const profile = profileOf(invocation);
    const line = profile === 'minikube' ? 'minikube start' : `minikube start -p ${profile}`;
    const refuse = (exitCode: number, reason: string): number => {
      call.out(`* ${reason}\n  To start a cluster, run: "${line}"\n`);
      return exitCode;
    };
    const node = `The control-plane node ${mainNode(cluster)!.machine.name}`;
    if (isMissing(invocation))
      return refuse(85, `Profile "${profile}" not found. Run "minikube profile list" to view all profiles.`);
    if (what !== 'profile' && isOff(invocation)) return refuse(83, `${node} host is not running: state=Stopped`);
    if (what === 'apiserver' && !(yield* isServing(invocation)))
      return refuse(103, `${node} apiserver is not running: (state=Stopped)`);
    return yield* run(invocation);
  };
