import { getOrInsert } from '../../protocol/collections.ts';
import { compareStrings } from './equality.ts';
import { requirementText, satisfies } from './label-requirement.ts';
import type { LabelOperator, Labels, Requirement } from './label-requirement.ts';
import type { LabelSelector } from './meta.ts';

export type { LabelOperator, Labels, Requirement };

/** Selects objects by label. Undefined labels are treated as empty. */
export interface Selector {
  readonly requirements: readonly Requirement[];
  /** Whether it selects everything. */
  readonly empty: boolean;
  matches(labels: Labels | undefined): boolean;
  toString(): string;
}

const noLabels: Labels = Object.freeze({});

class RequirementSelector implements Selector {
  readonly requirements: readonly Requirement[];

  constructor(requirements: readonly Requirement[]) {
    this.requirements = requirements.toSorted((a, b) => compareStrings(a.key, b.key));
  }

  get empty(): boolean {
    return this.requirements.length === 0;
  }

  matches(labels: Labels | undefined): boolean {
    const given = labels ?? noLabels;
    for (const requirement of this.requirements) if (!satisfies(requirement, given)) return false;
    return true;
  }

  toString(): string {
    return this.requirements.map(requirementText).join(',');
  }
}

export const everything: Selector = new RequirementSelector([]);
export const nothing: Selector = { requirements: [], empty: false, matches: () => false, toString: () => '' };

export function selector(requirements: readonly Requirement[]): Selector {
  return requirements.length === 0 ? everything : new RequirementSelector(requirements);
}

/**
 * Returns a selector that requires all of these labels. An undefined or empty set selects everything. Source:
 * apimachinery labels, SelectorFromSet.
 */
export function selectorFromSet(labels: Labels | undefined): Selector {
  if (labels === undefined) return everything;
  return getOrInsert(setSelectors, labels, () =>
    selector(Object.entries(labels).map(([key, value]) => ({ key, operator: '=', values: [value] }))),
  );
}

// Selectors in API objects are frozen and shared, so conversions can be cached by identity.
const setSelectors = new WeakMap<object, Selector>();
const objectSelectors = new WeakMap<object, Selector>();

const objectOperators: ReadonlyMap<string, LabelOperator> = new Map([
  ['In', 'in'],
  ['NotIn', 'notin'],
  ['Exists', 'exists'],
  ['DoesNotExist', '!'],
]);

/**
 * Converts a validated LabelSelector. An undefined selector matches nothing, an empty one matches everything, and one
 * with an unknown operator matches nothing. Source: apimachinery meta/v1, LabelSelectorAsSelector.
 */
export function selectorFromLabelSelector(object: LabelSelector | undefined | null): Selector {
  if (object === undefined || object === null) return nothing;
  return getOrInsert(objectSelectors, object, convertLabelSelector);
}

function convertLabelSelector({ matchLabels, matchExpressions }: LabelSelector): Selector {
  const requirements: Requirement[] = Object.entries(matchLabels ?? {}).map(([key, value]) => ({
    key,
    operator: '=',
    values: [value],
  }));
  for (const { key, operator, values = [] } of matchExpressions ?? []) {
    const known = objectOperators.get(operator);
    if (known === undefined) return nothing;
    requirements.push({ key, operator: known, values: [...new Set(values)].sort(compareStrings) });
  }
  return selector(requirements);
}
