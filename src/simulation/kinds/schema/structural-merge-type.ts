import { compareStrings } from '../../apimachinery/equality.ts';
import {
  anyType,
  type ListType,
  type MapType,
  type MergeField,
  type MergeType,
  type ScalarType,
} from '../../apimachinery/managed-fields/merge-type.ts';
import { mergeTypeOfCustom, objectMetaType } from './merge-types.ts';
import type { JsonSchema } from '../apiextensions/structural/schema.ts';

/** How objects of a custom kind merge, for Kind.mergeType; `schema` is the `openAPIV3Schema` of its version. */
export function structuralMergeType(schema: JsonSchema | undefined): MapType {
  return mergeTypeOfCustom(schema === undefined ? anyType : mergeTypeOf(schema));
}

/** Source: kube-openapi pkg/schemaconv. */
function mergeTypeOf(schema: JsonSchema): MergeType {
  if (schema['x-kubernetes-int-or-string']) return scalar('untyped');
  switch (schema.type) {
    case 'object':
      return mapType(schema);
    case 'array':
      return listType(schema);
    case 'string':
      return scalar('string');
    case 'boolean':
      return scalar('boolean');
    case 'integer':
    case 'number':
      return scalar('numeric');
    default:
      return schema.properties === undefined ? anyType : mapType(schema);
  }
}

const scalar = (kind: ScalarType['scalar']): ScalarType => ({ kind: 'scalar', scalar: kind });

function mapType(schema: JsonSchema): MapType {
  const { properties = {}, additionalProperties: rest } = schema;
  const fields = new Map<string, MergeField>(
    Object.entries(properties).map(([name, property]) => [name, { type: mergeTypeOf(property) }]),
  );
  if (schema['x-kubernetes-embedded-resource']) {
    fields
      .set('apiVersion', { type: scalar('string') })
      .set('kind', { type: scalar('string') })
      .set('metadata', { type: objectMetaType() });
  }
  return {
    kind: 'map',
    atomic: schema['x-kubernetes-map-type'] === 'atomic',
    fields,
    item: itemOf(schema, rest, fields.size),
  };
}

function itemOf(schema: JsonSchema, rest: JsonSchema['additionalProperties'], named: number): MergeType | undefined {
  if (typeof rest === 'object') return mergeTypeOf(rest);
  return rest === true || schema['x-kubernetes-preserve-unknown-fields'] || named === 0 ? anyType : undefined;
}

function listType({
  items,
  'x-kubernetes-list-type': kind,
  'x-kubernetes-list-map-keys': keys = [],
}: JsonSchema): ListType {
  const item = items === undefined ? anyType : mergeTypeOf(items);
  const named = kind === 'map' ? [...keys].sort(compareStrings).map((name) => keyOf(name, items)) : undefined;
  return { kind: 'list', atomic: kind !== 'map' && kind !== 'set', item, keys: named };
}

function keyOf(name: string, items: JsonSchema | undefined): { name: string; default?: unknown } {
  const standard = items?.properties?.[name]?.default;
  return standard === undefined ? { name } : { name, default: standard };
}
