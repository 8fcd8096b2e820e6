import type { Node } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import { type CloudInstance, isCloudError } from '../../../contracts/cloud.ts';
import type { Process } from '../../../engine/index.ts';
import { isNodeReady } from '../../../kinds/core/node/conditions.ts';
import { CloudController } from '../context.ts';

/** --node-monitor-period. */
const PERIOD_US = 5_000_000;
const SHUTDOWN = { key: 'node.cloudprovider.kubernetes.io/shutdown', effect: 'NoSchedule' } as const;
const EXCLUDED = 'node.kubernetes.io/exclude-from-lifecycle-management';

const hasShutdownTaint = ({ spec }: Typed<Node>): boolean =>
  spec?.taints?.some(({ key }) => key === SHUTDOWN.key) === true;

/**
 * Checks each NotReady node with the provider. It deletes the node if its machine no longer exists, and taints the node
 * if its machine is shut down. Source: kubernetes v1.32 cloud-provider
 * controllers/nodelifecycle/node_lifecycle_controller.go, MonitorNodes.
 */
export class CloudNodeLifecycleController extends CloudController {
  private readonly nodes = this.context.informers.informer(resources.nodes);
  private readonly recorder = this.context.recorder('cloud-node-lifecycle-controller');

  start(): void {
    this.context.self.spawn(this.monitor(), 0);
  }

  private *monitor(): Process<void> {
    for (;;) {
      for (const node of [...this.nodes.store.values()]) {
        if (node.metadata.labels?.[EXCLUDED] !== undefined) continue;
        if (!isNodeReady(node)) yield* this.ask(node);
        else if (hasShutdownTaint(node)) yield* this.taint(node, false);
      }
      yield PERIOD_US;
    }
  }

  private *ask(node: Typed<Node>): Process<void> {
    const name = node.metadata.name!;
    const call = { method: 'GetInstance', name: node.spec?.providerID ?? name } as const;
    const instance = yield* this.context.cloud.ask<CloudInstance | null>(call, `nodes/${name}`);
    if (isCloudError(instance))
      return this.context.note(name, `error checking if node ${name} exists: ${instance.error}`, true);
    if (instance === null) return yield* this.remove(node);
    if (!instance.running && !hasShutdownTaint(node)) yield* this.taint(node, true);
  }

  private *remove(node: Typed<Node>): Process<void> {
    const name = node.metadata.name!;
    const message = `Deleting node ${name} because it does not exist in the cloud provider`;
    this.recorder.event(node, 'Normal', 'DeletingNode', message);
    this.context.self.why('cloud-controller-manager.node-deleted', `nodes/${name}`);
    const reply = yield* this.context.client.resource(resources.nodes).delete('', name);
    this.context.note(name, 'deleted');
    if (isFailure(reply))
      this.recorder.event(node, 'Warning', 'DeletingNodeFailed', `Failed deleting node ${name}: ${reply.message}`);
  }

  private *taint(node: Typed<Node>, isOff: boolean): Process<void> {
    const { name, resourceVersion } = node.metadata;
    const others = (node.spec?.taints ?? []).filter(({ key }) => key !== SHUTDOWN.key);
    const taints = isOff ? [...others, SHUTDOWN] : others;
    const patch = { metadata: { resourceVersion }, spec: { taints } };
    yield* this.context.client.resource(resources.nodes).patch('', name!, 'application/merge-patch+json', patch);
    this.context.note(name!, isOff ? 'shutdown' : '');
  }
}
