import { goText, invalid, path, required } from '../apimachinery/field.ts';
import type { FieldError, Path } from '../apimachinery/field.ts';
import { goStrings, goValue, quote } from '../apimachinery/go-format.ts';
import type { GoText } from '../apimachinery/go-format.ts';
import { selectorFromLabelSelector } from '../apimachinery/labels.ts';
import { validateLabelSelector } from '../apimachinery/label-selector-validation.ts';
import type { LabelSelector } from '../apimachinery/meta.ts';

/** Go's %#v of a LabelSelector. */
export function goLabelSelector(selector: LabelSelector | undefined | null): GoText {
  if (!selector) return goText('(*v1.LabelSelector)(nil)');
  const labels = selector.matchLabels ? goValue(selector.matchLabels) : 'map[string]string(nil)';
  const expressions = selector.matchExpressions?.map(
    (e) =>
      `v1.LabelSelectorRequirement{Key:${quote(e.key)}, Operator:${quote(e.operator)}, Values:${e.values ? goStrings(e.values) : '[]string(nil)'}}`,
  );
  const list = expressions
    ? `[]v1.LabelSelectorRequirement{${expressions.join(', ')}}`
    : '[]v1.LabelSelectorRequirement(nil)';
  return goText(`v1.LabelSelector{MatchLabels:${labels}, MatchExpressions:${list}}`);
}

/**
 * Checks that a workload's selector is present, not empty, and valid. Source: kubernetes v1.32
 * pkg/apis/apps/validation, ValidateDeploymentSpec and its like.
 */
export function workloadSelectorErrors(
  selector: LabelSelector | undefined | null,
  what: string,
  at: Path,
  unreadable = 'invalid label selector',
): FieldError[] {
  if (!selector) return [required(at, '')];
  const errors = validateLabelSelector(selector, at);
  if (isEmptySelector(selector))
    errors.push(invalid(at, goLabelSelector(selector), `empty selector is invalid for ${what}`));
  if (selectorIsUnreadable(selector)) errors.push(invalid(at, goLabelSelector(selector), unreadable));
  return errors;
}

/** Whether the selector is present but invalid, so that it can't be used for matching. */
export function selectorIsUnreadable(selector: LabelSelector | undefined | null): boolean {
  return !!selector && validateLabelSelector(selector, path('selector')).length > 0;
}

export function isEmptySelector(selector: LabelSelector): boolean {
  return Object.keys(selector.matchLabels ?? {}).length === 0 && !selector.matchExpressions?.length;
}

/** Formats a selector as `-o wide` does. Returns '<none>' for an empty or missing selector. */
export function selectorText(selector: LabelSelector | undefined | null): string {
  return selectorFromLabelSelector(selector ?? undefined).toString() || '<none>';
}
