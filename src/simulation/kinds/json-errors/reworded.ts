import { errorText, type FieldError } from '../../apimachinery/field.ts';
import type { Feature, Release } from '../../versions/index.ts';

/** Each row has v1.32's words, found in `FIELD: BODY`, and a later release's. Source: responses of a real v1.37. */
const rewordings: readonly (readonly [Feature, RegExp, string])[] = [
  ['JsonErrorValues', /(?<=Required value): (name|kind) is required$/, ''],
  ['JsonErrorValues', /not a valid CIDR$/, 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'],
  ['EnvFiles', /(?<=`configMapKeyRef`) or `secretKeyRef`$/, ', `secretKeyRef` or `fileKeyRef`'],
  ['RewordedLabelErrors', /a qualified name must/, 'a valid label key must'],
  ['RewordedLabelErrors', /(?<=(([lL]abels|[sS]elector): .*|name part) must be no more than 63 )characters$/, 'bytes'],
  [
    'RewordedClassErrors',
    /Forbidden: updates to (parameters|provisioner|reclaimPolicy) are forbidden\.$/,
    'Invalid value: null: field is immutable',
  ],
  ['RewordedRoleErrors', /cannot change roleRef$/, 'field is immutable'],
  ['RewordedRoleErrors', /: verbs must contain at least one value$/, ''],
];

/** Words a validation error as the release does. Differs: from v1.33 on, rarer errors still have v1.32's words. */
export function reworded(error: FieldError, release: Release): FieldError {
  const text = rewordings
    .filter(([feature]) => release.has(feature))
    .reduce((all, [, old, later]) => all.replace(old, later), errorText(error));
  return { ...error, body: text.slice(`${error.field}: `.length) };
}
