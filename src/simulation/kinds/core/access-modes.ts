import { forbidden } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import { oneOf } from '../values.ts';

/** The ways a volume can be mounted, sorted. */
const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];

const short: readonly (readonly [string, string])[] = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
];

/**
 * Abbreviates access modes in a fixed order: 'RWO,ROX'. Source: kubernetes v1.32 pkg/apis/core/v1/helper,
 * GetAccessModesAsString.
 */
export function accessModeText(modes: readonly string[] | undefined | null): string {
  return short
    .filter(([mode]) => modes?.includes(mode))
    .map(([, text]) => text)
    .join(',');
}

/**
 * Checks that the modes are known and that ReadWriteOncePod isn't combined with others. Source: kubernetes v1.32
 * pkg/apis/core/validation, ValidatePersistentVolumeSpec.
 */
export function accessModeErrors(modes: readonly string[] | undefined | null, at: Path): FieldError[] {
  const errors = (modes ?? []).flatMap((mode) => oneOf(mode, accessModes, at));
  const others = modes?.some((mode) => mode !== 'ReadWriteOncePod' && accessModes.includes(mode));
  if (modes?.includes('ReadWriteOncePod') && others)
    errors.push(forbidden(at, 'may not use ReadWriteOncePod with other access modes'));
  return errors;
}
