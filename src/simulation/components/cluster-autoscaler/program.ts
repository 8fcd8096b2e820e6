import type { InspectionOf } from '../../../protocol/insides/index.ts';
import { Client, EventRecorder, install, LeaderElector, SharedInformerFactory } from '../../client-go/index.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import { Autoscaler } from './autoscaler.ts';
import { manifestsFor } from './manifests.ts';
import type { ClusterAutoscalerOptions } from './options.ts';

const NAME = 'cluster-autoscaler';

/**
 * The cluster-autoscaler process, which sizes the node group to fit the pods. Source: kubernetes autoscaler v1.32
 * cluster-autoscaler/main.go. Differs: cluster-autoscaler is a supervised process on the control plane machine, not a
 * Deployment.
 */
export function clusterAutoscalerProgram(options: ClusterAutoscalerOptions): Program {
  return function* (self: Actor): Process<void> {
    const user = `system:serviceaccount:kube-system:${NAME}`;
    const client = new Client(self, options.server, { user, userAgent: NAME, qps: 5, burst: 10 });
    const identity = `${self.machine.name}_${self.starts}`;
    const elector = new LeaderElector(client, { namespace: 'kube-system', name: NAME, identity, ...options.election });
    const running: Autoscaler[] = [];
    const { min, max } = options.group;
    self.inspect = (): InspectionOf<'cluster-autoscaler'> => ({
      identity,
      leader: elector.isLeader,
      waitsUntilUs: elector.waitsUntilUs,
      ...(running[0]?.inspect() ?? { size: 0, min, max, coming: [], problem: '', retryAtUs: 0, nodes: [] }),
    });
    yield* install(self, options.server, NAME, manifestsFor(NAME));
    yield* elector.acquire();
    const informers = new SharedInformerFactory(client);
    const autoscaler = new Autoscaler(client, new EventRecorder(client, NAME), informers, options);
    running.push(autoscaler);
    informers.start();
    yield* informers.waitForSync();
    self.spawn(autoscaler.run(), 0);
    yield* elector.keep();
    self.why('cluster-autoscaler.lost-lease', 'leases/kube-system/cluster-autoscaler');
    self.crash();
  };
}
