import { fieldsOf } from './printer.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { valueAt } from './field-path.ts';

/**
 * Returns a function that extracts a CRD's selectableFields from an object. Source: kubernetes v1.32
 * apiextensions-apiserver pkg/registry/customresource/strategy.go, selectableFieldSet.
 */
export function selectableFieldsOf(
  fields: readonly { readonly jsonPath: string }[],
): (object: KubeObject) => Readonly<Record<string, string>> {
  const paths = fields.map(({ jsonPath }) => ({ name: jsonPath.replace(/^\./, ''), names: fieldsOf(jsonPath) }));
  return (object) => Object.fromEntries(paths.map(({ name, names }) => [name, textOf(valueAt(object, names))]));
}

const textOf = (value: unknown): string =>
  value === undefined || value === null || typeof value === 'object' ? '' : String(value);
