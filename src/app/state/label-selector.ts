import { selectorFromLabelSelector, selectorFromSet, type Labels } from '../../simulation/apimachinery/labels.ts';
import type { LabelSelector } from '../../simulation/apimachinery/meta.ts';

export type Selector = LabelSelector;

/** Conversions are cached by identity, and callers wrap a Service's labels in a new `{ matchLabels }` each time. */
export const matches = (selector: Selector, labels: Labels): boolean =>
  (selector.matchExpressions ? selectorFromLabelSelector(selector) : selectorFromSet(selector.matchLabels)).matches(
    labels,
  );
