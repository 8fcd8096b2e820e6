import { selectorFromLabelSelector, selectorFromSet, type Labels } from '../simulation/apimachinery/labels.ts';
import type { LabelSelector } from '../simulation/apimachinery/meta.ts';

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
