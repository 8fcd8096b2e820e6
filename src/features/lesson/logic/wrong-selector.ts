// The API server accepts a selector that matches nothing, so a goal's checks see only the consequences.
import type { ObjectRecord, Tables } from '../../../protocol/index.ts';
import { selectorFromLabelSelector, type Labels } from '../../../simulation/apimachinery/labels.ts';
import { isList, isObject, type JsonObject } from '../../../simulation/apimachinery/patch/json-value.ts';
import { findObjects } from './conditions/objects.ts';

export interface WrongSelector {
  /** It matches no pod, no node, or not the pods of the workload that has its object's name. */
  readonly reason: 'noPod' | 'noNode' | 'otherPods';
  readonly kind: string;
  readonly name: string;
  readonly field: string;
  readonly selector: string;
  /** The labels that were probably meant, each in backticks. */
  readonly labels: string;
}

interface Found {
  readonly field: string;
  readonly value: JsonObject;
  /** It's usually about the workload of the same name, unlike an affinity term or a policy's peer. */
  readonly isOwn: boolean;
}

const MAX_LABELS = 4;
const GENERATED = /kubernetes\.io\/|-hash$|controller-uid/;

function selectorsIn(value: unknown, parent: string): Found[] {
  if (isList(value)) return value.flatMap((item) => selectorsIn(item, parent));
  if (!isObject(value) || value['namespaceSelector'] || value['namespaces']) return [];
  return Object.entries(value).flatMap(([field, child]) =>
    /^(s|podS|labelS|nodeS)elector$/.test(field) && isObject(child)
      ? { field, value: child, isOwn: field === 'selector' || parent === 'topologySpreadConstraints' }
      : selectorsIn(child, field),
  );
}

/** Prefers the labels with one of the selector's keys. */
function labelsText(sets: readonly Labels[], keys: readonly string[]): string {
  const all = sets.flatMap((labels) => Object.entries(labels));
  const near = all.filter(([key]) => keys.includes(key));
  const shown = near.length > 0 ? near : all.filter(([key]) => !GENERATED.test(key));
  return [...new Set(shown.map(([key, value]) => `\`${key}=${value}\``))].slice(0, MAX_LABELS).join(', ');
}

function wrongIn(tables: Tables, { kind = '', metadata, spec }: ObjectRecord['object']): WrongSelector[] {
  const { name = '', namespace } = metadata;
  const labelsOf = (reference: string): Labels[] =>
    findObjects(tables, reference, namespace).map(
      ({ object }) => (object.spec?.template ?? object).metadata.labels ?? {},
    );
  const own = ['deployment', 'statefulset', 'daemonset'].flatMap((workload) => labelsOf(`${workload}/${name}`));
  return selectorsIn(spec, 'spec').flatMap(({ field, value, isOwn }) => {
    // The API server checks a workload's own selector, and a claim's is about volumes.
    if (field === 'selector' && kind !== 'Service' && kind !== 'PodDisruptionBudget') return [];
    const isSet = field === 'nodeSelector' || kind === 'Service';
    const selector = selectorFromLabelSelector(isSet ? { matchLabels: value as Labels } : value);
    const reason = field === 'nodeSelector' ? 'noNode' : isOwn && own.length > 0 ? 'otherPods' : 'noPod';
    const sets = reason === 'otherPods' ? own : labelsOf(reason === 'noNode' ? 'nodes' : 'pods');
    const labels = labelsText(
      sets,
      selector.requirements.map(({ key }) => key),
    );
    if (labels === '' || sets.some((set) => selector.matches(set))) return [];
    return { reason, kind, name, field, selector: String(selector), labels };
  });
}

/** The first selector that misses its pods or nodes, in the objects with these keys. */
export const wrongSelector = (tables: Tables, keys: readonly string[]): WrongSelector | undefined =>
  [...new Set(keys)].flatMap((key) => {
    const record = tables.objects.get(key);
    return record ? wrongIn(tables, record.object) : [];
  })[0];
