import type { Node, NodeCondition } from 'kubernetes-types/core/v1.d.ts';
import { isInCidr } from '../../../apimachinery/cidr.ts';
import { goDuration } from '../../../apimachinery/go-format.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import { type CloudRoute, isCloudError } from '../../../contracts/cloud.ts';
import { type Process, runAll } from '../../../engine/index.ts';
import { nodeCondition } from '../../../kinds/core/node/conditions.ts';
import { CloudController } from '../context.ts';

type NodeObject = Typed<Node>;

/** --route-reconciliation-period. */
const PERIOD_US = 10_000_000;

/**
 * Creates a provider route to each node's pod CIDR and reports the result in the node's NetworkUnavailable condition.
 * Source: kubernetes v1.32 cloud-provider controllers/route/route_controller.go. Differs: each node has a single IPv4
 * pod CIDR.
 */
export class RouteController extends CloudController {
  private readonly nodes = this.context.informers.informer(resources.nodes);
  private readonly recorder = this.context.recorder('route_controller');

  start(): void {
    this.context.self.spawn(this.run(), 0);
  }

  private *run(): Process<void> {
    const { engine } = this.context.self;
    for (;;) {
      const beganUs = engine.nowUs;
      yield* this.reconcile();
      yield Math.max(0, beganUs + PERIOD_US - engine.nowUs);
    }
  }

  /** If the provider's routes can't be listed, no routes or node conditions are changed. */
  private *reconcile(): Process<void> {
    const { cloud, self } = this.context;
    const routes = yield* cloud.ask<readonly CloudRoute[]>({ method: 'ListRoutes' }, '');
    if (isCloudError(routes)) return this.context.note('routes', `error listing routes: ${routes.error}`, true);
    const there = new Set(routes.map(wayOf));
    const nodes = [...this.nodes.store.values()].filter(({ spec }) => spec?.podCIDR);
    const wanted = new Set(nodes.map(wayTo));
    yield* runAll(self, [
      ...routes.filter((route) => this.isOurs(route) && !wanted.has(wayOf(route))).map((route) => this.delete(route)),
      ...nodes.filter((node) => !there.has(wayTo(node))).map((node) => this.add(node)),
      ...nodes.filter((node) => there.has(wayTo(node)) && !says(node, routed)).map((node) => this.tell(node, routed)),
    ]);
  }

  /** Routes outside the cluster CIDR are left alone. */
  private isOurs({ destinationCidr }: CloudRoute): boolean {
    return isInCidr(destinationCidr.split('/')[0]!, this.context.clusterCidr);
  }

  private *delete({ name, targetNode, destinationCidr }: CloudRoute): Process<void> {
    const deleted = yield* this.context.cloud.ask<null>({ method: 'DeleteRoute', name }, `nodes/${targetNode}`);
    if (isCloudError(deleted))
      return this.context.note(targetNode, `could not delete route ${name} ${destinationCidr}: ${deleted.error}`, true);
    this.context.note(targetNode, `deleted route ${destinationCidr}`);
  }

  private *add(node: NodeObject): Process<void> {
    const condition = (yield* this.create(node)) ? routed : unrouted;
    if (!says(node, condition)) yield* this.tell(node, condition);
  }

  /** Sets the node condition that reports whether its pods have a route. */
  private *tell({ metadata: { name } }: NodeObject, condition: NodeCondition): Process<void> {
    const now = formatTime(this.context.self.engine.nowUs);
    const conditions = [{ ...condition, lastHeartbeatTime: now, lastTransitionTime: now }];
    const reply = yield* this.context.client
      .resource(resources.nodes)
      .patch('', name!, 'application/strategic-merge-patch+json', { status: { conditions } }, 'status');
    if (isFailure(reply)) this.context.note(name!, `failed to update networking condition: ${reply.message}`, true);
  }

  private *create(node: NodeObject): Process<boolean> {
    const { cloud, self } = this.context;
    const { name = '', uid = '' } = node.metadata;
    const destinationCidr = node.spec!.podCIDR!;
    const beganUs = self.engine.nowUs;
    const route = { name: uid, destinationCidr, targetNode: name };
    const created = yield* cloud.ask<null>({ method: 'CreateRoute', route }, `nodes/${name}`);
    if (isCloudError(created)) {
      const message = `Could not create route ${uid} ${destinationCidr} for node ${name} after ${goDuration(self.engine.nowUs - beganUs)}: ${created.error}`;
      this.recorder.event(node, 'Warning', 'FailedToCreateRoute', message);
      self.why('cloud-controller-manager.route-failed', `nodes/${name}`, { message: created.error });
      this.context.note(name, message, true);
      return false;
    }
    self.why('cloud-controller-manager.route-created', `nodes/${name}`, { cidr: destinationCidr });
    this.context.note(name, `created route ${destinationCidr}`);
    return true;
  }
}

const wayOf = ({ targetNode, destinationCidr }: CloudRoute): string => `${targetNode} ${destinationCidr}`;
const wayTo = ({ metadata, spec }: NodeObject): string => `${metadata.name} ${spec?.podCIDR}`;

function says(node: NodeObject, { type, status, reason }: NodeCondition): boolean {
  const known = nodeCondition(node, type);
  return known?.status === status && known.reason === reason;
}

const routed = {
  type: 'NetworkUnavailable',
  status: 'False',
  reason: 'RouteCreated',
  message: 'RouteController created a route',
} as const satisfies NodeCondition;

const unrouted = {
  type: 'NetworkUnavailable',
  status: 'True',
  reason: 'NoRouteCreated',
  message: 'RouteController failed to create a route',
} as const satisfies NodeCondition;
