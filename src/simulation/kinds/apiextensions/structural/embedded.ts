import { memoized } from '../../../../protocol/collections.ts';
import { sortedEntries } from '../../../apimachinery/equality.ts';
import { type FieldError, path, required } from '../../../apimachinery/field.ts';
import type { ObjectMeta } from '../../../apimachinery/meta.ts';
import { nameIsDNSSubdomain, validateObjectMeta } from '../../../apimachinery/object-meta.ts';
import { childrenOf, isMap, type JsonSchema, valueSchema } from './schema.ts';

const hasEmbedded = memoized((schema: JsonSchema): boolean => {
  return schema['x-kubernetes-embedded-resource'] === true || childrenOf(schema).some(hasEmbedded);
});

/**
 * Reports missing fields in embedded resources (x-kubernetes-embedded-resource). Source: kubernetes v1.32
 * staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta/validation.go, Validate.
 */
export function validateEmbedded(value: unknown, schema: JsonSchema, at = ''): readonly FieldError[] {
  if (!hasEmbedded(schema)) return [];
  if (Array.isArray(value))
    return value.flatMap((item, i) =>
      schema.items === undefined ? [] : validateEmbedded(item, schema.items, `${at}[${i}]`),
    );
  if (!isMap(value)) return [];
  const own = schema['x-kubernetes-embedded-resource'] === true ? ofResource(value, at) : [];
  const inside = sortedEntries(value).flatMap(([key, part]) => {
    const known = valueSchema(schema, key);
    return known === undefined ? [] : validateEmbedded(part, known, at === '' ? key : `${at}.${key}`);
  });
  return [...own, ...inside];
}

function ofResource(value: Readonly<Record<string, unknown>>, at: string): FieldError[] {
  const { metadata } = value;
  const missing = (['apiVersion', 'kind'] as const)
    .filter((name) => !value[name])
    .map((name) => required(`${at}.${name}`, 'must not be empty'));
  if (!isMap(metadata) || metadata.name === undefined) return missing;
  return [
    ...missing,
    ...validateObjectMeta(
      metadata as ObjectMeta,
      metadata.namespace !== undefined,
      nameIsDNSSubdomain,
      path(at, 'metadata'),
    ),
  ];
}
