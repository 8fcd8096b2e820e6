import type { Answer, SchemaField } from '../../../protocol/host/frames.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { parseApiVersion } from '../../apimachinery/group.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { laterKindsOf } from '../../kinds/later-kind-names.ts';
import { kinds } from '../../kinds/registry.ts';
import { describeField, isRequired } from '../../kinds/schema/descriptions.ts';
import { enumOf } from '../../kinds/schema/enums.ts';
import { rootStructs } from '../../kinds/schema/generated/structures.ts';
import { explainType, fieldAt, innermost, kindSchema, structOf } from '../../kinds/schema/structure.ts';
import type { ObjectReader } from '../assembly/cluster-parts.ts';

type SchemaAnswer = Extract<Answer, { about: 'schema' }>;

const NOTHING: SchemaAnswer = { about: 'schema', description: '', type: '', fields: [] };

/**
 * Returns the description of the field at a path, and the fields below it. The path skips list indexes and map keys.
 */
export function schemaOf(
  cluster: ObjectReader,
  apiVersion: string,
  kind: string,
  path: readonly string[],
): SchemaAnswer {
  const root = kindSchema(apiVersion, kind, cluster.release);
  if (!root) return customSchemaOf(cluster, apiVersion, kind, path);
  const field = path.length === 0 ? undefined : fieldAt(root, path);
  if (path.length > 0 && !field) return NOTHING;
  const inner = field && innermost(field.type);
  const struct = inner ? (inner.struct === undefined ? undefined : structOf(inner)) : root;
  const parent = path.length > 1 ? structOf(innermost(fieldAt(root, path.slice(0, -1))!.type)) : root;
  const description = (field && describeField(parent, field.name)) ?? (struct && describeField(struct, '')) ?? '';
  const fields = [...(struct?.fields.values() ?? [])];
  return {
    about: 'schema',
    description,
    type: field ? explainType(field.type) : root.goName,
    fields: fields.map((one): SchemaField => {
      const { name, type } = one;
      const text = describeField(struct!, name) ?? '';
      return {
        name,
        type: explainType(type),
        required: isRequired(struct!, one),
        description: text,
        values: type.kind === 'boolean' ? ['true', 'false'] : [...(enumOf(struct!.name, name) ?? valuesIn(text))],
      };
    }),
  };
}

/**
 * Extracts a field's allowed values from its description, such as `One of Always, Never, IfNotPresent.` or `Can be
 * "Delete" or "Retain"`.
 */
function valuesIn(description: string): string[] {
  const [, list] =
    /(?:[Oo]ne of|[Cc]an be|Must be|Valid options are|Valid values are:?|Supports) ((?:"?[A-Z]\w+"?(?: \([^)]*\))?(?:, or |, and |, | or | and )?){2,})/.exec(
      description,
    ) ?? [];
  return list === undefined ? [] : [...new Set(list.replace(/\([^)]*\)/g, '').match(/[A-Z]\w+/g))].sort(compareStrings);
}

interface JsonSchema {
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly items?: JsonSchema;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
}

function customSchemaOf(
  cluster: ObjectReader,
  apiVersion: string,
  kind: string,
  path: readonly string[],
): SchemaAnswer {
  const { group, version } = parseApiVersion(apiVersion);
  const definition = cluster
    .objects('customresourcedefinitions')
    .find(({ spec }) => spec.group === group && spec.names.kind === kind);
  let schema = definition && versionOf(definition, version);
  for (const step of path) schema = passed(schema)?.properties?.[step];
  if (!schema) return NOTHING;
  const inner = passed(schema)!;
  const fields = Object.entries(inner.properties ?? {}).map(([name, one]): SchemaField => ({
    name,
    type: typeOf(one),
    required: inner.required?.includes(name) ?? false,
    description: one.description ?? '',
    values: (one.enum ?? []).map(String),
  }));
  return { about: 'schema', description: schema.description ?? '', type: typeOf(schema), fields };
}

const versionOf = ({ spec }: KubeObject, version: string): JsonSchema | undefined =>
  (spec.versions as { name: string; schema?: { openAPIV3Schema?: JsonSchema } }[]).find(({ name }) => name === version)
    ?.schema?.openAPIV3Schema;

function passed(schema: JsonSchema | undefined): JsonSchema | undefined {
  return schema?.items ? passed(schema.items) : schema;
}

const typeOf = (schema: JsonSchema): string => (schema.items ? `[]${typeOf(schema.items)}` : (schema.type ?? 'Object'));

/** Returns every kind that a manifest can use. */
export function kindsOf(cluster: ObjectReader): Extract<Answer, { about: 'kinds' }> {
  const builtIn = kinds
    .map(({ group, version, kind }) => ({ apiVersion: group === '' ? version : `${group}/${version}`, kind }))
    .filter(({ apiVersion, kind }) => rootStructs[`${apiVersion}/${kind}`] !== undefined);
  const custom = cluster
    .objects('customresourcedefinitions')
    .flatMap(({ spec }) =>
      (spec.versions as { name: string; served: boolean }[])
        .filter(({ served }) => served)
        .map(({ name }) => ({ apiVersion: `${spec.group}/${name}`, kind: String(spec.names.kind) })),
    );
  const later = laterKindsOf(cluster.release).map(({ group, version, kind }) => ({
    apiVersion: `${group}/${version}`,
    kind,
  }));
  return { about: 'kinds', kinds: [...builtIn, ...later, ...custom] };
}
