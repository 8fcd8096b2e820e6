import {
  type FieldError,
  forbidden,
  goText,
  invalid as invalidField,
  notSupported,
  path,
} from '../../../apimachinery/field.ts';
import { goStrings } from '../../../apimachinery/go-format.ts';
import type { ApiQuery } from '../../../apimachinery/request.ts';
import { invalid, type Status } from '../../../apimachinery/status.ts';

// Source: kubernetes v1.32 staging apimachinery pkg/apis/meta/internalversion/validation and pkg/apis/meta/v1/validation.

const at = (name: string): ReturnType<typeof path> => path(name);
const refusal = (kind: string, errors: readonly FieldError[]): Status | undefined =>
  errors.length === 0 ? undefined : invalid('meta.k8s.io', kind, '', errors);

/** Validates list options. */
export function checkListOptions(query: ApiQuery): Status | undefined {
  const { resourceVersion = '', resourceVersionMatch: match, sendInitialEvents } = query;
  const errors: FieldError[] = [];
  if (match) {
    if (resourceVersion === '')
      errors.push(
        forbidden(at('resourceVersionMatch'), 'resourceVersionMatch is forbidden unless resourceVersion is provided'),
      );
    if (query.continue)
      errors.push(forbidden(at('resourceVersionMatch'), 'resourceVersionMatch is forbidden when continue is provided'));
    if (match !== 'Exact' && match !== 'NotOlderThan')
      errors.push(notSupported(at('resourceVersionMatch'), match, ['Exact', 'NotOlderThan', '']));
    if (match === 'Exact' && resourceVersion === '0')
      errors.push(
        forbidden(at('resourceVersionMatch'), 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'),
      );
  }
  if (sendInitialEvents !== undefined)
    errors.push(forbidden(at('sendInitialEvents'), 'sendInitialEvents is forbidden for list'));
  return refusal('ListOptions', errors);
}

/** Validates watch options. */
export function checkWatchOptions(query: ApiQuery): Status | undefined {
  const { resourceVersionMatch: match, sendInitialEvents } = query;
  const errors: FieldError[] = [];
  if (sendInitialEvents !== undefined && match !== 'NotOlderThan')
    errors.push(
      forbidden(at('resourceVersionMatch'), 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'),
    );
  if (match) {
    if (sendInitialEvents === undefined)
      errors.push(
        forbidden(
          at('resourceVersionMatch'),
          'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided',
        ),
      );
    if (match !== 'NotOlderThan') errors.push(notSupported(at('resourceVersionMatch'), match, ['NotOlderThan']));
    if (query.continue)
      errors.push(forbidden(at('resourceVersionMatch'), 'resourceVersionMatch is forbidden when continue is provided'));
  }
  return refusal('ListOptions', errors);
}

/** Validates delete options. */
export function checkDeleteOptions(query: ApiQuery): Status | undefined {
  const { propagationPolicy: policy, orphanDependents } = query;
  const errors: FieldError[] = [];
  if (orphanDependents !== undefined && policy !== undefined)
    errors.push(
      invalidField(at('propagationPolicy'), policy, 'orphanDependents and deletionPropagation cannot be both set'),
    );
  if (policy !== undefined && !['Foreground', 'Background', 'Orphan'].includes(policy))
    errors.push(notSupported(at('propagationPolicy'), policy, ['Foreground', 'Background', 'Orphan', 'nil']));
  return refusal('DeleteOptions', [...errors, ...dryRunErrors(query)]);
}

/** Validates create, update or patch options. */
export function checkWriteOptions(
  kind: 'CreateOptions' | 'UpdateOptions' | 'PatchOptions',
  query: ApiQuery,
): Status | undefined {
  if (query.dryRun === undefined && query.fieldValidation === undefined) return undefined;
  const { fieldValidation: directive } = query;
  const unknown = directive !== undefined && !['Strict', 'Warn', 'Ignore'].includes(directive);
  return refusal(kind, [
    ...dryRunErrors(query),
    ...(unknown ? [notSupported(at('fieldValidation'), directive, ['', 'Ignore', 'Strict', 'Warn'])] : []),
  ]);
}

function dryRunErrors({ dryRun }: ApiQuery): FieldError[] {
  if (!Array.isArray(dryRun) || (dryRun as readonly string[]).every((one) => one === 'All')) return [];
  return [notSupported(at('dryRun'), goText(goStrings(dryRun as string[])), ['All'])];
}
