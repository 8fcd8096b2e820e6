import { matches, requirementsOf, type Selector } from '../../../read-cluster/selectors.ts';

export interface ReadLabel {
  readonly key: string;
  /** Undefined if the pod doesn't have the label. */
  readonly value: string | undefined;
  readonly isMatch: boolean;
}

/** The labels that any of the selectors reads. */
export const keysReadBy = (selectors: readonly Selector[]): string[] => [
  ...new Set(selectors.flatMap((selector) => requirementsOf(selector).map(({ key }) => key))),
];

/** A pod's value for each label that the selectors read, and whether one of them accepts it. */
export const readLabels = (
  selectors: readonly Selector[],
  labels: Readonly<Record<string, string>> = {},
): ReadLabel[] =>
  keysReadBy(selectors).map((key) => ({
    key,
    value: labels[key],
    isMatch: selectors.some((selector) => {
      const own = requirementsOf(selector).filter((one) => one.key === key);
      return own.length > 0 && own.every((one) => matches(one.selector, labels));
    }),
  }));

/** The last word of a long key, such as `…hash` for `pod-template-hash`. */
export const shortKey = (key: string): string => (key.length > 10 ? key.replace(/^.*[-/.]/, '…') : key);
