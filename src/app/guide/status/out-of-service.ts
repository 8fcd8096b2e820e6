import type { Taint } from 'kubernetes-types/core/v1.d.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { isReady, objectsOf } from '../../../read-cluster/objects.ts';
import { OUT_OF_SERVICE_TAINT } from '../../../read-cluster/obstacles.ts';
import { mayChange, store } from '../../state/index.ts';
import type { Block } from '../document/model.ts';

/**
 * Offers the taint that releases a failed node's pods and volumes, if the node is powered off. On a node that still
 * runs, the taint could give a StatefulSet two pods with the same identity.
 */
export function outOfServiceOffer(node: string): Extract<Block, { kind: 'command' }> | false {
  const line = `kubectl taint node ${node} ${OUT_OF_SERVICE_TAINT}=nodeshutdown:NoExecute`;
  const isOff = isPoweredOff(store().world, node);
  return isOff && mayChange(`nodes/${node}`) && { kind: 'command', line, run: () => store().offerLine(line, true) };
}

/** A node that is Ready again, but still has the taint. */
export function returnedNode(): string | undefined {
  const hasTaint = (taints: readonly Taint[] = []): boolean => taints.some(({ key }) => key === OUT_OF_SERVICE_TAINT);
  const node = objectsOf(store().world, 'nodes').find((one) => isReady(one) && hasTaint(one.object['spec']?.taints));
  return node?.object.metadata.name;
}
