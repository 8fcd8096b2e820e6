import type { NodeSelectorRequirement, NodeSelectorTerm, VolumeNodeAffinity } from 'kubernetes-types/core/v1.d.ts';
import { goPointer, goStrings, quote } from '../../../apimachinery/go-format.ts';

/** Go's %#v of core.NodeSelectorTerm. */
export function goTerm(term: NodeSelectorTerm): string {
  return `core.NodeSelectorTerm{MatchExpressions:${goRequirements(term.matchExpressions)}, MatchFields:${goRequirements(term.matchFields)}}`;
}

/** Go's %#v of []core.NodeSelectorTerm. */
export function goTerms(terms: readonly NodeSelectorTerm[]): string {
  return terms.length === 0
    ? '[]core.NodeSelectorTerm(nil)'
    : `[]core.NodeSelectorTerm{${terms.map(goTerm).join(', ')}}`;
}

function goRequirements(list: readonly NodeSelectorRequirement[] | undefined | null): string {
  if (list == null) return '[]core.NodeSelectorRequirement(nil)';
  return `[]core.NodeSelectorRequirement{${list.map(goRequirement).join(', ')}}`;
}

function goRequirement({ key, operator, values }: NodeSelectorRequirement): string {
  return `core.NodeSelectorRequirement{Key:${quote(key)}, Operator:${quote(operator)}, Values:${values ? goStrings(values) : '[]string(nil)'}}`;
}

/** Go's %#v of core.VolumeNodeAffinity, with a placeholder for the selector's address. */
export function goVolumeNodeAffinity(affinity: VolumeNodeAffinity | undefined | null): string {
  if (affinity == null) return '"null"';
  return `core.VolumeNodeAffinity{Required:${goPointer('core.NodeSelector', affinity.required)}}`;
}
