import { nodeBits } from '../../../protocol/index.ts';
import type { LargeCluster, NodeNow } from '../../state/index.ts';
import { unequal, type Difference, type Facts } from './facts.ts';

const readiness: Readonly<Record<number, string>> = {
  [nodeBits.joining]: '–',
  [nodeBits.ready]: 'Ready',
  [nodeBits.notReady]: 'NotReady',
  [nodeBits.unknown]: 'Unknown',
};

const factsOf = ({ off, readiness: state, cordoned, pods }: NodeNow): Facts => ({
  power: off ? 'off' : 'on',
  status: readiness[state] ?? '–',
  cordoned: String(cordoned),
  pods: String(pods),
});

/** The differences between two large clusters, by node. There are too many pods to compare individually. */
export function largeClusterDifferencesOf(here: LargeCluster, there: LargeCluster): readonly Difference[] {
  const found: Difference[] = [];
  for (let index = 1; index < here.nodes.length; index++) {
    const node = here.nodeNow(index);
    const other = there.indexOf(node.name);
    if (other === undefined) continue;
    const facts = unequal(factsOf(node), factsOf(there.nodeNow(other)));
    if (facts.length > 0) found.push({ target: `object nodes/${node.name}`, facts });
  }
  // Nodes whose state differs come before those that differ only in their pods.
  return found.sort((a, b) => Number(a.facts[0]!.name === 'pods') - Number(b.facts[0]!.name === 'pods'));
}
