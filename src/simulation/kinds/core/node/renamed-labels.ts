import type { NodeSelectorTerm } from 'kubernetes-types/core/v1.d.ts';
import type { Path } from '../../../apimachinery/field.ts';

/** Deprecated node labels and their warnings. Source: kubernetes v1.32 pkg/api/node/util.go. */
export const renamedLabels: readonly (readonly [string, string])[] = [
  ['beta.kubernetes.io/arch', 'deprecated since v1.14; use "kubernetes.io/arch" instead'],
  ['beta.kubernetes.io/os', 'deprecated since v1.14; use "kubernetes.io/os" instead'],
  ['failure-domain.beta.kubernetes.io/region', 'deprecated since v1.17; use "topology.kubernetes.io/region" instead'],
  ['failure-domain.beta.kubernetes.io/zone', 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead'],
  ['beta.kubernetes.io/instance-type', 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead'],
];

/** Source: kubernetes v1.32 pkg/api/node/util.go, GetWarningsForNodeSelectorTerm. */
export function nodeLabelWarnings(term: NodeSelectorTerm, at: Path): string[] {
  return (term.matchExpressions ?? []).flatMap(({ key }, i) => {
    const renamed = renamedLabels.find(([label]) => label === key);
    return renamed ? [`${at.child('matchExpressions').index(i).child('key')}: ${key} is ${renamed[1]}`] : [];
  });
}
