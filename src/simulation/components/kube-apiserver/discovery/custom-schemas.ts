import { sortedEntries } from '../../../apimachinery/equality.ts';
import type { JsonSchema } from '../../../kinds/apiextensions/structural/schema.ts';

type Json = Record<string, unknown>;

interface CustomNames {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly listKind: string;
}

interface CustomSchemas {
  readonly name: string;
  readonly schema: Json;
  readonly list: string;
  readonly listSchema: Json;
}

const METADATA =
  "Standard object's metadata. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata";
const LIST_METADATA =
  'Standard list metadata. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds';

/**
 * Builds the OpenAPI v3 schemas for a custom resource and its list. `metadata` and `listMetadata` are references, and
 * `describe` returns the descriptions of apiVersion and kind. Source: kubernetes v1.32 apiextensions-apiserver
 * pkg/controller/openapi/builder/builder.go, buildKubeNative.
 */
export function customSchemas(
  { group, version, kind, listKind }: CustomNames,
  schema: JsonSchema,
  metadata: Json,
  listMetadata: Json,
  describe: (field: string) => string | undefined,
): CustomSchemas {
  const prefix = `${group.split('.').reverse().join('.')}.${version}`;
  const text = (field: string): Json => ({
    ...(describe(field) === undefined ? {} : { description: describe(field) }),
    type: 'string',
  });
  const own = (what: string): Json => ({ 'x-kubernetes-group-version-kind': [{ group, version, kind: what }] });
  const { properties, ...rest } = openApiOf(schema);
  const withMeta = {
    ...(properties as Json | undefined),
    apiVersion: text('apiVersion'),
    kind: text('kind'),
    metadata: { description: METADATA, allOf: [metadata] },
  };
  const items = {
    description: `List of ${kind.toLowerCase()}s. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md`,
    type: 'array',
    items: { allOf: [{ $ref: `#/components/schemas/${prefix}.${kind}` }] },
  };
  const listProperties = {
    apiVersion: text('apiVersion'),
    items,
    kind: text('kind'),
    metadata: { description: LIST_METADATA, allOf: [listMetadata] },
  };
  return {
    name: `${prefix}.${kind}`,
    schema: { ...rest, type: 'object', properties: sorted(withMeta), ...own(kind) },
    list: `${prefix}.${listKind}`,
    listSchema: {
      description: `${listKind} is a list of ${kind}`,
      type: 'object',
      required: ['items'],
      properties: listProperties,
      ...own(listKind),
    },
  };
}

const sorted = (map: Json): Json => Object.fromEntries(sortedEntries(map));

/** Converts a definition's schema to OpenAPI, which uses the same keywords. Properties are sorted by name. */
function openApiOf(schema: JsonSchema): Json {
  const { properties, items, additionalProperties, allOf, anyOf, oneOf, not, ...plain } = schema;
  const list = (all: readonly JsonSchema[] | undefined, name: string): Json =>
    all === undefined ? {} : { [name]: all.map(openApiOf) };
  return {
    ...plain,
    ...(properties === undefined
      ? {}
      : {
          properties: Object.fromEntries(
            sortedEntries(properties).map(([name, property]) => [name, openApiOf(property)]),
          ),
        }),
    ...(items === undefined ? {} : { items: openApiOf(items) }),
    ...(additionalProperties === undefined
      ? {}
      : {
          additionalProperties:
            typeof additionalProperties === 'object' ? openApiOf(additionalProperties) : additionalProperties,
        }),
    ...list(allOf, 'allOf'),
    ...list(anyOf, 'anyOf'),
    ...list(oneOf, 'oneOf'),
    ...(not === undefined ? {} : { not: openApiOf(not) }),
  };
}
