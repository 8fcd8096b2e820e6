import { enforcesPolicies, type Topology } from '../../../protocol/scenarios/topology.ts';
import { Client } from '../../client-go/index.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import { createAddOn } from './create-add-on.ts';
import { kubectlModule } from './lazy.ts';
import { runKubectl } from './run-kubectl.ts';

const RETRY_US = 1_000_000;

/** An add-on that is applied once, when a cluster is created. */
export type AddOn = 'dns' | 'network-policy' | 'ingress' | 'ingress-with-cloud' | 'gateway';

/** Returns a topology's add-ons in the order in which they are applied. */
const addOnsOf = (topology: Topology): readonly AddOn[] => [
  ...(topology.dns ? (['dns'] as const) : []),
  ...(enforcesPolicies(topology) && !topology.minikube ? (['network-policy'] as const) : []),
  ...(topology.ingress ? ([topology.cloud ? 'ingress-with-cloud' : 'ingress'] as const) : []),
  ...(topology.gateway ? (['gateway'] as const) : []),
];

/**
 * The program on the user's machine that applies the add-ons once the API server responds. Each is applied only once,
 * so objects that the user deletes later stay deleted.
 */
export function usersProgram(server: () => Actor, topology: Topology): Program {
  return function* (self: Actor): Process<void> {
    for (const addOn of addOnsOf(topology)) {
      const installed = `add-ons/${addOn}`;
      if (self.machine.disk.get(installed)) continue;
      const client = new Client(self, server, { user: 'kubernetes-admin', userAgent: 'kubectl', qps: 50, burst: 300 });
      const isCreated = topology.dns === 'control-plane' && (addOn === 'dns' || addOn === 'network-policy');
      while (!(yield* isCreated ? createAddOn(client, addOn, topology) : applyAddOn(client, addOn))) yield RETRY_US;
      self.machine.disk.set(installed, true);
    }
  };
}

function* applyAddOn(client: Client, addOn: AddOn): Process<boolean> {
  const { manifestOf } = yield* kubectlModule.load();
  return (yield* runKubectl({ client }, ['apply', '-f', '-'], manifestOf(addOn))).exitCode === 0;
}
