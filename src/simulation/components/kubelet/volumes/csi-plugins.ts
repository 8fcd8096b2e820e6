import type { CSINode } from 'kubernetes-types/storage/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isAlreadyExists } from '../../../apimachinery/status.ts';
import { isFailure } from '../../../client-go/index.ts';
import { csiDrivers, csiNodes } from '../../../client-go/resources.ts';
import type { CsiError, CsiNodeCall, CsiNodeInfo, CsiVolume } from '../../../contracts/csi.ts';
import { isNetworkFailure, type NetworkFailure, type Process } from '../../../engine/index.ts';
import { KubeletComponent } from '../context.ts';

const RETRY_US = 2_000_000;

/**
 * The kubelet's client for this node's CSI drivers. Source: kubernetes v1.32 pkg/volume/csi, nodeinfomanager. Differs:
 * CSINode objects exist only if the topology enables `storage`.
 */
export class CsiPlugins extends KubeletComponent {
  private registered: ReadonlySet<string> = new Set();

  /** Queries the node's drivers and records them in its CSINode. */
  *register(nodeUid: string): Process<void> {
    if (!this.context.options.storage) return;
    const { nodeName } = this.context.options;
    for (;;) {
      const found = yield* this.call<readonly CsiNodeInfo[]>(
        { method: 'NodeGetInfo', node: nodeName },
        `nodes/${nodeName}`,
      );
      if (!isNetworkFailure(found)) {
        const drivers = found.map(({ driver, topologyKeys, maxVolumes }) => ({
          name: driver,
          nodeID: nodeName,
          topologyKeys,
          ...(maxVolumes === undefined ? {} : { allocatable: { count: maxVolumes } }),
        }));
        const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: nodeName, uid: nodeUid }];
        const reply = yield* this.context.client.resource(csiNodes).create({
          apiVersion: 'storage.k8s.io/v1',
          kind: 'CSINode',
          metadata: { name: nodeName, ownerReferences },
          spec: { drivers },
        } as unknown as Typed<CSINode>);
        this.registered = new Set(found.map(({ driver }) => driver));
        if (!isFailure(reply) || isAlreadyExists(reply)) return;
      }
      yield RETRY_US;
    }
  }

  /**
   * Returns whether a driver's volumes must be attached first. For an unknown driver, they must. Source:
   * pkg/volume/csi/csi_plugin.go, skipAttach.
   */
  *needsAttach(driver: string): Process<boolean> {
    const reply = yield* this.context.client.resource(csiDrivers).get('', driver);
    return isFailure(reply) || reply.spec.attachRequired !== false;
  }

  publish(driver: string, handle: string): Process<CsiVolume | CsiError | NetworkFailure> {
    if (!this.registered.has(driver)) return absent(driver);
    return this.call({ method: 'NodePublishVolume', driver, handle, node: this.context.options.nodeName }, '');
  }

  *unpublish(driver: string, handle: string): Process<void> {
    if (this.registered.has(driver))
      yield* this.call({ method: 'NodeUnpublishVolume', driver, handle, node: this.context.options.nodeName }, '');
  }

  private call<T>(call: CsiNodeCall, about: string): Process<T | NetworkFailure> {
    const { self, options } = this.context;
    return self.engine.network.call<T>(self, options.storage!(), 'csi', call.method, call, { about });
  }
}

function* absent(driver: string): Process<CsiError> {
  return {
    error: `kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name ${driver} not found in the list of registered CSI drivers`,
  };
}
