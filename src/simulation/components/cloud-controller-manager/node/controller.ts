import type { Node } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isConflict } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import { type CloudInstance, isCloudError } from '../../../contracts/cloud.ts';
import { cloudLabels } from '../../../contracts/cloud-labels.ts';
import type { Process } from '../../../engine/index.ts';
import { CloudController, type CloudControllerContext } from '../context.ts';

const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized';
const WORKERS = 1;

const isUninitialized = ({ spec }: Typed<Node>): boolean =>
  spec?.taints?.some(({ key }) => key === UNINITIALIZED) === true;

/**
 * Initializes a new Node with the provider's metadata, then removes the taint that kept pods off it. Source: kubernetes
 * v1.32 cloud-provider controllers/node/node_controller.go. Differs: a node's addresses come from the kubelet's
 * `--node-ip` and are never refreshed.
 */
export class CloudNodeController extends CloudController {
  private readonly nodes = this.context.informers.informer(resources.nodes);
  private readonly queue = this.context.queue('Nodes');
  private readonly recorder = this.context.recorder('cloud-node-controller');

  constructor(context: CloudControllerContext) {
    super(context);
    const seen = (node: Typed<Node>): void => {
      if (isUninitialized(node)) this.queue.add(node.metadata.name!);
    };
    this.nodes.addHandler({ onWrite: seen });
  }

  start(): void {
    this.context.work(this.queue, WORKERS, (name) => this.sync(name));
  }

  private *sync(name: string): Process<string | undefined> {
    const known = this.nodes.get('', name);
    if (!known || !isUninitialized(known)) return undefined;
    const found = yield* this.context.cloud.ask<CloudInstance | null>({ method: 'GetInstance', name }, `nodes/${name}`);
    if (isCloudError(found)) return `failed to get instance metadata for node ${name}: ${found.error}`;
    if (found === null) return `failed to get instance metadata for node ${name}: instance not found`;
    const node = this.nodes.get('', name);
    if (!node) return undefined;
    const reply = yield* this.context.client.resource(resources.nodes).update(initialized(node, found));
    // Other components also update a new node, so conflicts are expected. The watch delivers the newer version.
    if (isFailure(reply)) return isConflict(reply) ? 'conflict' : (reply.message ?? '');
    this.recorder.event(node, 'Normal', 'Synced', 'Node synced successfully');
    this.context.self.why('cloud-controller-manager.node-initialized', `nodes/${name}`, {
      zone: found.zone,
      type: found.type,
    });
    return undefined;
  }
}

function initialized(node: Typed<Node>, instance: CloudInstance): Typed<Node> {
  const { metadata, spec } = node;
  const taints = spec!.taints!.filter(({ key }) => key !== UNINITIALIZED);
  return {
    ...node,
    metadata: { ...metadata, labels: { ...metadata.labels, ...cloudLabels(instance) } },
    spec: {
      ...spec,
      providerID: spec!.providerID ?? instance.providerId,
      taints: taints.length > 0 ? taints : undefined,
    },
  } as Typed<Node>;
}
