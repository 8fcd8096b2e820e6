import type { LimitRange, LimitRangeItem } from 'kubernetes-types/core/v1.d.ts';
import {
  duplicate,
  forbidden,
  goText,
  invalid,
  path,
  required,
  type FieldError,
  type Path,
} from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { isQualifiedName } from '../../apimachinery/validation.ts';
import { invalidFor, sortedKeys } from '../values.ts';
import { isOvercommitAllowed } from './resource-names.ts';
import { validateContainerResourceName, validateResourceName } from './resource-validation.ts';
import { canonical, compareQuantities, goQuantity, milliUnits } from './resources.ts';
import { lists } from './limit-range.ts';

const standardTypes = ['Container', 'PersistentVolumeClaim', 'Pod'];

/** Source: kubernetes v1.32 pkg/apis/core/validation, ValidateLimitRange. */
export function validateLimitRange(range: Typed<LimitRange>): FieldError[] {
  const seen = new Set<string>();
  return (range.spec?.limits ?? []).flatMap((item, i) => {
    const at = path('spec', 'limits').index(i);
    const errors = invalidFor(at.child('type'), item.type, isQualifiedName(item.type));
    if (errors.length === 0 && !item.type.includes('/') && !standardTypes.includes(item.type)) {
      errors.push(invalid(at.child('type'), item.type, 'must be a standard limit type or fully qualified'));
    }
    if (seen.has(item.type)) errors.push(duplicate(at.child('type'), item.type));
    seen.add(item.type);
    return [...errors, ...validateLists(item, at), ...validateOrder(item, at)];
  });
}

function validateLists(item: LimitRangeItem, at: Path): FieldError[] {
  const validateName =
    item.type === 'Pod' || item.type === 'Container' ? validateContainerResourceName : validateResourceName;
  const named = (list: (typeof lists)[number]) =>
    sortedKeys(item[list]).flatMap((name) => validateName(name, at.child(list).key(name)));
  const errors = [...named('max'), ...named('min')];
  for (const list of ['default', 'defaultRequest'] as const) {
    if (item.type !== 'Pod') errors.push(...named(list));
    else if (sortedKeys(item[list]).length > 0)
      errors.push(forbidden(at.child(list), "may not be specified when `type` is 'Pod'"));
  }
  if (item.type === 'PersistentVolumeClaim' && item.min?.storage === undefined && item.max?.storage === undefined) {
    errors.push(
      required(at.child('limits'), 'either minimum or maximum storage value is required, but neither was provided'),
    );
  }
  return [...errors, ...named('maxLimitRequestRatio')];
}

function validateOrder(item: LimitRangeItem, at: Path): FieldError[] {
  const names = new Set(lists.flatMap((list) => sortedKeys(item[list])));
  return [...names]
    .sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
    .flatMap((name) => validateResourceOrder(item, name, at));
}

function validateResourceOrder(item: LimitRangeItem, name: string, at: Path): FieldError[] {
  const [min, max, limit, request] = [
    item.min?.[name],
    item.max?.[name],
    item.default?.[name],
    item.defaultRequest?.[name],
  ];
  const errors: FieldError[] = [];
  const check = (
    low: string | undefined,
    high: string | undefined,
    list: string,
    shown: string | undefined,
    words: [string, string],
  ) => {
    if (low === undefined || high === undefined || compareQuantities(low, high) <= 0) return;
    const detail = `${words[0]} value ${canonical(low)} is greater than ${words[1]} value ${canonical(high)}`;
    errors.push(invalid(at.child(list).key(name), goText(goQuantity(shown ?? '0')), detail));
  };
  check(min, max, 'min', min, ['min', 'max']);
  check(min, request, 'defaultRequest', request, ['min', 'default request']);
  check(request, max, 'defaultRequest', request, ['default request', 'max']);
  check(request, limit, 'defaultRequest', request, ['default request', 'default limit']);
  check(min, limit, 'default', min, ['min', 'default']);
  check(limit, max, 'default', max, ['default', 'max']);
  errors.push(...validateRatio(item, name, at.child('maxLimitRequestRatio').key(name)));
  if (
    isOvercommitAllowed(name) ||
    limit === undefined ||
    request === undefined ||
    compareQuantities(limit, request) === 0
  )
    return errors;
  const detail = `default value ${canonical(limit)} must equal to defaultRequest value ${canonical(request)} in ${name}`;
  return [...errors, invalid(at.child('defaultRequest').key(name), goText(goQuantity(request)), detail)];
}

/** maxLimitRequestRatio must be at least 1 and at most max / min. */
function validateRatio(item: LimitRangeItem, name: string, at: Path): FieldError[] {
  const [ratio, min, max] = [item.maxLimitRequestRatio?.[name], item.min?.[name], item.max?.[name]];
  if (ratio === undefined) return [];
  const shown = goText(goQuantity(ratio));
  const errors =
    compareQuantities(ratio, '1') < 0 ? [invalid(at, shown, `ratio ${canonical(ratio)} is less than 1`)] : [];
  if (min === undefined || max === undefined || milliUnits(min) <= 0n) return errors;
  if (milliUnits(ratio) * milliUnits(min) <= milliUnits(max) * 1000n) return errors;
  return [
    ...errors,
    invalid(
      at,
      shown,
      `ratio ${canonical(ratio)} is greater than max/min = ${sixDecimals(milliUnits(max), milliUnits(min))}`,
    ),
  ];
}

/** The quotient as Go's %f prints it. */
function sixDecimals(dividend: bigint, divisor: bigint): string {
  const millionths = (dividend * 2_000_000n + divisor) / (divisor * 2n);
  return `${millionths / 1_000_000n}.${String(millionths % 1_000_000n).padStart(6, '0')}`;
}
