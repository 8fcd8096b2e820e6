import type { InspectionOf } from '../../../protocol/insides/index.ts';
import { Client, type ElectionTimings, install, LeaderElector, SharedInformerFactory } from '../../client-go/index.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import { Cloud } from './cloud.ts';
import { CloudControllerContext } from './context.ts';
import { manifests } from './manifests.ts';
import { CloudNodeController } from './node/controller.ts';
import { CloudNodeLifecycleController } from './nodelifecycle/controller.ts';
import { RouteController } from './route/controller.ts';
import { ServiceController } from './service/controller.ts';

interface CloudControllerManagerOptions {
  readonly server: () => Actor;
  /** The provider's API. */
  readonly provider: () => Actor;
  readonly election?: ElectionTimings;
  /** --cluster-cidr. */
  readonly clusterCidr: string;
  /** --configure-cloud-routes: the provider's network routes traffic between pods. */
  readonly configureCloudRoutes: boolean;
}

const NAME = 'cloud-controller-manager';

/**
 * The controllers, in the order that the real binary starts them. Source: kubernetes v1.32 cloud-provider
 * app/controllermanager.go, DefaultInitFuncConstructors.
 */
const controllers = [
  ['cloud-node-controller', CloudNodeController],
  ['cloud-node-lifecycle-controller', CloudNodeLifecycleController],
  ['service-lb-controller', ServiceController],
  ['node-route-controller', RouteController],
] as const;

/**
 * The cloud-controller-manager process, which runs the controllers that call the cloud provider. Source: kubernetes
 * v1.32 cloud-provider app/controllermanager.go.
 */
export function cloudControllerManagerProgram(options: CloudControllerManagerOptions): Program {
  const { server, provider, election, clusterCidr, configureCloudRoutes } = options;
  const wanted = controllers.filter(([name]) => configureCloudRoutes || name !== 'node-route-controller');
  return function* (self: Actor): Process<void> {
    const user = `system:serviceaccount:kube-system:${NAME}`;
    const client = new Client(self, server, { user, userAgent: NAME, qps: 20, burst: 30 });
    const identity = `${self.machine.name}_${self.starts}`;
    const elector = new LeaderElector(client, { namespace: 'kube-system', name: NAME, identity, ...election });
    const running: CloudControllerContext[] = [];
    self.inspect = (): InspectionOf<'cloud-controller-manager'> => ({
      identity,
      leader: elector.isLeader,
      waitsUntilUs: elector.waitsUntilUs,
      controllers: running.map(({ log }) => log.inspect()),
    });
    yield* install(self, server, NAME, manifests);
    yield* elector.acquire();
    const informers = new SharedInformerFactory(client);
    const cloud = new Cloud(self, provider);
    const started = wanted.map(([name, Controller]) => {
      const context = new CloudControllerContext(name, self, { server, informers, cloud, clusterCidr });
      running.push(context);
      return new Controller(context);
    });
    informers.start();
    yield* informers.waitForSync();
    for (const controller of started) controller.start();
    yield* elector.keep();
    self.why('cloud-controller-manager.lost-lease', 'leases/kube-system/cloud-controller-manager');
    self.crash();
  };
}
