import type { CloudInstance } from './cloud.ts';

/**
 * Returns the Node labels for a cloud instance. Source: kubernetes v1.32 cloud-provider
 * controllers/node/node_controller.go, getNodeModifiersFromCloudProvider.
 */
export const cloudLabels = ({ type, zone, region }: CloudInstance): Record<string, string> => ({
  'beta.kubernetes.io/instance-type': type,
  'failure-domain.beta.kubernetes.io/region': region,
  'failure-domain.beta.kubernetes.io/zone': zone,
  'node.kubernetes.io/instance-type': type,
  'topology.kubernetes.io/region': region,
  'topology.kubernetes.io/zone': zone,
});
