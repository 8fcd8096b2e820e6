import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { mayChange, store } from '../../state/index.ts';
import type { Block } from '../document/model.ts';

/**
 * Offers the taint that releases a failed node's pods and volumes, if the node is powered off. On a node that still
 * runs, the taint could give a StatefulSet two pods with the same identity.
 */
export function outOfServiceOffer(node: string): Extract<Block, { kind: 'command' }> | false {
  const line = `kubectl taint node ${node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`;
  const isOff = isPoweredOff(store().world, node);
  return isOff && mayChange(`nodes/${node}`) && { kind: 'command', line, run: () => store().offerLine(line, true) };
}
