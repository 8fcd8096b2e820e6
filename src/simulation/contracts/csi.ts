/** A kubelet's call to the node side of a CSI driver. Source: container-storage-interface v1 csi.proto, in shape. */
export type CsiNodeCall =
  /** Lists the drivers on the node. Returns CsiNodeInfo[]. */
  | { readonly method: 'NodeGetInfo'; readonly node: string }
  /** Stages and publishes a volume. Returns a CsiVolume or a CsiError. */
  | { readonly method: 'NodePublishVolume'; readonly driver: string; readonly handle: string; readonly node: string }
  | { readonly method: 'NodeUnpublishVolume'; readonly driver: string; readonly handle: string; readonly node: string };

/** One driver on one node: what goes into the node's CSINode. */
export interface CsiNodeInfo {
  readonly driver: string;
  readonly topologyKeys: readonly string[];
  /** The maximum number of this driver's volumes on the node. Unlimited if absent. */
  readonly maxVolumes?: number;
}

/** A published volume's files by path, shared by all its mounts. */
export interface CsiVolume {
  readonly files: Map<string, string>;
}

export interface CsiError {
  /** The message, formatted like a gRPC error. */
  readonly error: string;
}

export const isCsiError = (reply: object): reply is CsiError => 'error' in reply;
