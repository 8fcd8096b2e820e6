import { sortedEntries } from '../../../apimachinery/equality.ts';

/** The parts of an OpenAPI v3 schema that `kubectl explain` uses. */
export interface DocumentSchema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly enum?: readonly unknown[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, DocumentSchema>>;
  readonly items?: DocumentSchema;
  readonly additionalProperties?: DocumentSchema | boolean;
  readonly allOf?: readonly DocumentSchema[];
  readonly externalDocs?: { readonly description?: string; readonly url?: string };
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }[];
}

export interface OpenApiDocument {
  readonly components: { readonly schemas: Readonly<Record<string, DocumentSchema>> };
}

const PREFIX = '#/components/schemas/';

/** The schema itself, or the one that it refers to. */
export function resolve(document: OpenApiDocument, schema: DocumentSchema): DocumentSchema {
  const { $ref } = schema;
  return ($ref === undefined ? undefined : document.components.schemas[$ref.slice(PREFIX.length)]) ?? schema;
}

/** The schema of a kind. */
export function schemaOfKind(
  { components }: OpenApiDocument,
  group: string,
  version: string,
  kind: string,
): DocumentSchema | undefined {
  return Object.values(components.schemas).find((schema) =>
    schema['x-kubernetes-group-version-kind']?.some(
      (one) => one.group === group && one.version === version && one.kind === kind,
    ),
  );
}

/** Returns the schema of a map's values, or undefined if additionalProperties is absent or a boolean. */
export const valuesOf = ({ additionalProperties }: DocumentSchema): DocumentSchema | undefined =>
  typeof additionalProperties === 'object' ? additionalProperties : undefined;

export const propertiesOf = ({ properties }: DocumentSchema): [string, DocumentSchema][] => sortedEntries(properties);
