import {
  Client,
  EventRecorder,
  type RateLimiterOptions,
  runWorkers,
  type SharedInformerFactory,
  SyncLog,
  Workqueue,
} from '../../client-go/index.ts';
import type { Actor, Process } from '../../engine/index.ts';
import type { Cloud } from './cloud.ts';

/** The dependencies that all controllers share. */
interface CloudSurroundings {
  readonly server: () => Actor;
  readonly informers: SharedInformerFactory;
  readonly cloud: Cloud;
  readonly clusterCidr: string;
}

/** One controller's dependencies and its log of recent syncs. */
export class CloudControllerContext {
  readonly self: Actor;
  readonly cloud: Cloud;
  readonly client: Client;
  readonly informers: SharedInformerFactory;
  readonly log: SyncLog;
  /** The CIDR that pod IP addresses come from. */
  readonly clusterCidr: string;

  constructor(name: string, self: Actor, { server, informers, cloud, clusterCidr }: CloudSurroundings) {
    this.log = new SyncLog(name);
    this.self = self;
    this.cloud = cloud;
    this.informers = informers;
    this.clusterCidr = clusterCidr;
    this.client = new Client(self, server, {
      user: 'system:serviceaccount:kube-system:cloud-controller-manager',
      userAgent: `cloud-controller-manager/${name}`,
      qps: 20,
      burst: 30,
    });
  }

  recorder(component: string): EventRecorder {
    return new EventRecorder(this.client, component);
  }

  queue(name: string, options?: RateLimiterOptions): Workqueue {
    const queue = new Workqueue(this.self, name, options);
    this.log.queues.push(queue);
    return queue;
  }

  /** Starts workers on a queue. `sync` returns undefined on success, or an error message to requeue the key. */
  work(queue: Workqueue, workers: number, sync: (key: string) => Process<string | undefined>): void {
    const { self } = this;
    const logged = function* (this: CloudControllerContext, key: string): Process<string | undefined> {
      const error = yield* sync(key);
      this.note(key, error ?? '', error !== undefined);
      return error;
    };
    runWorkers(self, queue, workers, (key) => logged.call(this, key));
  }

  note(key: string, what: string, error = false): void {
    this.log.record(key, this.self.engine.nowUs, what, error);
    this.self.touch();
  }
}

/** Stores the context first, so that a controller's field initializers can use it. */
export abstract class CloudController {
  protected readonly context: CloudControllerContext;

  constructor(context: CloudControllerContext) {
    this.context = context;
  }
}
