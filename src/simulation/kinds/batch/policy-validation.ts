import type {
  JobSpec,
  PodFailurePolicy,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyOnPodConditionsPattern,
  PodFailurePolicyRule,
  SuccessPolicy,
  SuccessPolicyRule,
} from 'kubernetes-types/batch/v1.d.ts';
import { duplicate, goText, invalid, required, tooLong, tooMany } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import { quote } from '../../apimachinery/go-format.ts';
import { isQualifiedName } from '../../apimachinery/validation.ts';
import { invalidFor, invalidUnshown, nonNegative, oneOf } from '../values.ts';

const maxRules = 20;
const maxConditions = 20;
const maxExitCodes = 255;
const maxIndexesBytes = 65_536;

const actions = ['Count', 'FailIndex', 'FailJob', 'Ignore'];
const operators = ['In', 'NotIn'];
const statuses = ['False', 'True', 'Unknown'];

/** Like oneOf, but the error for a missing value lists the valid ones. */
function chosen(value: string | undefined, supported: readonly string[], at: Path): FieldError[] {
  return value ? oneOf(value, supported, at) : [required(at, `valid values: [${supported.map(quote).join(' ')}]`)];
}

/** Source: kubernetes v1.32 pkg/apis/batch/validation, validatePodFailurePolicy. */
export function validateFailurePolicy(spec: JobSpec, policy: PodFailurePolicy, at: Path): FieldError[] {
  const rules = policy.rules ?? [];
  const pods = spec.template?.spec;
  const names = new Set(
    [...(pods?.containers ?? []), ...(pods?.initContainers ?? [])].map((container) => container.name),
  );
  const errors = rules.length > maxRules ? [tooMany(at, rules.length, maxRules)] : [];
  return [
    ...errors,
    ...rules.flatMap((rule, i) => validateRule(rule, spec.backoffLimitPerIndex != null, names, at.index(i))),
  ];
}

function validateRule(
  rule: PodFailurePolicyRule,
  perIndex: boolean,
  names: ReadonlySet<string>,
  at: Path,
): FieldError[] {
  const conditions = rule.onPodConditions ?? [];
  const errors =
    rule.action === 'FailIndex' && !perIndex
      ? [invalid(at.child('action'), rule.action, 'requires the backoffLimitPerIndex to be set')]
      : chosen(rule.action, actions, at.child('action'));
  if (rule.onExitCodes) errors.push(...validateExitCodes(rule.onExitCodes, names, at.child('onExitCodes')));
  errors.push(...validateConditions(conditions, at.child('onPodConditions')));
  if (rule.onExitCodes && conditions.length > 0)
    errors.push(invalidUnshown(at, 'specifying both OnExitCodes and OnPodConditions is not supported'));
  if (!rule.onExitCodes && conditions.length === 0)
    errors.push(invalidUnshown(at, 'specifying one of OnExitCodes and OnPodConditions is required'));
  return errors;
}

function validateConditions(patterns: readonly PodFailurePolicyOnPodConditionsPattern[], at: Path): FieldError[] {
  const errors = patterns.length > maxConditions ? [tooMany(at, patterns.length, maxConditions)] : [];
  return [
    ...errors,
    ...patterns.flatMap((pattern, i) => [
      ...invalidFor(at.index(i).child('type'), pattern.type ?? '', isQualifiedName(pattern.type)),
      ...chosen(pattern.status, statuses, at.index(i).child('status')),
    ]),
  ];
}

function validateExitCodes(
  rule: PodFailurePolicyOnExitCodesRequirement,
  names: ReadonlySet<string>,
  at: Path,
): FieldError[] {
  const values = rule.values ?? [];
  const place = at.child('values');
  const errors = chosen(rule.operator, operators, at.child('operator'));
  if (rule.containerName != null && !names.has(rule.containerName)) {
    errors.push(
      invalid(
        at.child('containerName'),
        rule.containerName,
        'must be one of the container or initContainer names in the pod template',
      ),
    );
  }
  const shown = goText(`[]int32{${values.join(', ')}}`);
  if (values.length === 0)
    errors.push(invalid(place, rule.values ? shown : goText('[]int32(nil)'), 'at least one value is required'));
  else if (values.length > maxExitCodes) errors.push(tooMany(place, values.length, maxExitCodes));
  for (const [i, value] of values.entries()) {
    if (rule.operator === 'In' && value === 0)
      errors.push(invalid(place.index(i), value, 'must not be 0 for the In operator'));
    if (values.indexOf(value) < i) errors.push(duplicate(place.index(i), value));
  }
  return values.some((value, i) => i > 0 && (values[i - 1] ?? 0) > value)
    ? [...errors, invalid(place, shown, 'must be ordered')]
    : errors;
}

/** Source: kubernetes v1.32 pkg/apis/batch/validation, validateSuccessPolicy. */
export function validateSuccessPolicy(spec: JobSpec, policy: SuccessPolicy, at: Path): FieldError[] {
  const rules = policy.rules ?? [];
  if (spec.completionMode !== 'Indexed') return [invalid(at, policy, 'requires indexed completion mode')];
  const errors =
    rules.length === 0
      ? [required(at.child('rules'), 'at least one rules must be specified when the successPolicy is specified')]
      : [];
  if (rules.length > maxRules) errors.push(tooMany(at.child('rules'), rules.length, maxRules));
  return [
    ...errors,
    ...rules.flatMap((rule, i) => validateSuccessRule(rule, spec.completions ?? 0, at.child('rules').index(i))),
  ];
}

function validateSuccessRule(
  { succeededCount: count, succeededIndexes: indexes }: SuccessPolicyRule,
  completions: number,
  at: Path,
): FieldError[] {
  const errors: FieldError[] = [];
  if (count == null && indexes == null)
    errors.push(required(at, 'at least one of succeededCount or succeededIndexes must be specified'));
  const parsed = parseIndexes(indexes ?? '', completions);
  if (indexes != null && indexes.length > maxIndexesBytes)
    errors.push(tooLong(at.child('succeededIndexes'), maxIndexesBytes));
  if (typeof parsed === 'string')
    errors.push(invalid(at.child('succeededIndexes'), indexes, `error parsing succeededIndexes: ${parsed}`));
  if (count == null) return errors;
  const place = at.child('succeededCount');
  errors.push(...nonNegative(count, place));
  if (count > completions)
    errors.push(
      invalid(place, count, `must be less than or equal to ${completions} (the number of specified completions)`),
    );
  const total = typeof parsed === 'string' ? 0 : parsed;
  if (indexes != null && count > total) {
    errors.push(
      invalid(
        place,
        count,
        `must be less than or equal to ${total} (the number of indexes in the specified succeededIndexes field)`,
      ),
    );
  }
  return errors;
}

/**
 * Returns the number of indexes in a list such as '1,3-5', or an error message. Source: kubernetes v1.32
 * pkg/apis/batch/validation, validateIndexesFormat.
 */
function parseIndexes(text: string, completions: number): number | string {
  if (text === '') return 0;
  let total = 0;
  let last: number | undefined;
  for (const interval of text.split(',')) {
    const ends = parseInterval(interval, completions);
    if (typeof ends === 'string') return ends;
    if (last !== undefined && last >= ends[0]) return `non-increasing order, previous: ${last}, current: ${ends[0]}`;
    total += ends[1] - ends[0] + 1;
    last = ends[1];
  }
  return total;
}

function parseInterval(text: string, completions: number): readonly [number, number] | string {
  const parts = text.split('-');
  if (parts.length > 2)
    return `the fragment ${quote(text)} violates the requirement that an index interval can have at most two parts separated by '-'`;
  for (const part of parts) {
    if (!/^[+-]?\d+$/.test(part)) return `cannot convert string to integer for index: ${quote(part)}`;
    if (Number(part) >= completions) return `too large index: ${quote(part)}`;
  }
  const [low, high] = [Number(parts[0]), Number(parts[1] ?? parts[0])];
  return parts.length === 2 && low >= high ? `non-increasing order, previous: ${low}, current: ${high}` : [low, high];
}
