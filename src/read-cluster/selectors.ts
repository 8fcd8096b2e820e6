import { groupBy } from '../protocol/collections.ts';
import type { ObjectRecord } from '../protocol/index.ts';
import { selectorFromLabelSelector, selectorFromSet, type Labels } from '../simulation/apimachinery/labels.ts';
import type { KubeObject, LabelSelector } from '../simulation/apimachinery/meta.ts';
import { type AnyObject, objectOf } from './objects.ts';
import type { PodLike } from './workloads.ts';

export type Selector = LabelSelector;

/** Conversions are cached by identity, and callers wrap a Service's labels in a new `{ matchLabels }` each time. */
export const matches = (selector: Selector, labels: Labels): boolean =>
  (selector.matchExpressions ? selectorFromLabelSelector(selector) : selectorFromSet(selector.matchLabels)).matches(
    labels,
  );

/** A selector's requirements, each as a selector of its own, and as kubectl writes it. */
export const requirementsOf = ({
  matchLabels = {},
  matchExpressions = [],
}: Selector): { readonly key: string; readonly selector: Selector; readonly text: string }[] =>
  [
    ...Object.entries(matchLabels).map(([key, value]) => ({ key, selector: { matchLabels: { [key]: value } } })),
    ...matchExpressions.map((one) => ({ key: one.key, selector: { matchExpressions: [one] } })),
  ].map((one) => ({ ...one, text: selectorFromLabelSelector(one.selector).toString() }));

/** The pod selector of a Service, a NetworkPolicy, a PodDisruptionBudget or a workload. Undefined selects nothing. */
export function selectorOf(one: AnyObject | undefined): Selector | undefined {
  if (!one) return undefined;
  const { spec } = objectOf(one);
  const type = 'metadata' in one ? one.kind : one.resource;
  if (type === 'NetworkPolicy' || type === 'networkpolicies') return spec?.podSelector ?? {};
  if (type !== 'Service' && type !== 'services') return spec?.selector ?? undefined;
  // A Service has only labels, and selects nothing without them.
  return Object.keys(spec?.selector ?? {}).length > 0 ? { matchLabels: spec.selector } : undefined;
}

/** Whether an object's selector matches these labels, whatever their namespace. */
export function selectsLabels(one: AnyObject | undefined, labels: Labels | undefined): boolean {
  const selector = selectorOf(one);
  return selector !== undefined && matches(selector, labels ?? {});
}

/** Indexes Services by the first label of their selectors. The lookup lists, in order, those that may match some labels. */
export function indexBySelector(services: readonly KubeObject[]): (...sets: (Labels | undefined)[]) => KubeObject[] {
  const byLabel = groupBy(services.keys(), (index) => String(Object.entries(services[index].spec?.selector ?? {})[0]));
  return (...sets) => {
    const labels = new Set(sets.flatMap((one) => Object.entries(one ?? {}).map(String)));
    const indexes = [...labels].flatMap((label) => byLabel.get(label) ?? []);
    return indexes.sort((a, b) => a - b).map((index) => services[index]);
  };
}

/** Whether an object selects a pod, or the pods of a template, in its own namespace. */
export function selects(one: AnyObject | undefined, pod: PodLike | ObjectRecord): boolean {
  const { namespace, labels } = ('metadata' in pod ? pod : pod.object).metadata;
  return one !== undefined && objectOf(one).metadata.namespace === namespace && selectsLabels(one, labels);
}

export const labelsText = (labels: object = {}): string =>
  Object.entries(labels)
    .map((pair) => pair.join('='))
    .join(', ');
