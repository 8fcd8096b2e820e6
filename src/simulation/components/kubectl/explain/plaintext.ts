import { type DocumentSchema, type OpenApiDocument, propertiesOf, resolve, valuesOf } from './document.ts';
import { indent, wrap } from './wrap.ts';

/** How many values of an enum are shown in a list of fields. */
const SHOWN_VALUES = 4;

/**
 * Renders the body of `kubectl explain`. The result is undefined if the field path doesn't exist. Source: kubectl v0.32
 * pkg/explain/v2/templates/plaintext.tmpl.
 */
export class Plaintext {
  private readonly document: OpenApiDocument;
  private readonly recursive: boolean;

  constructor(document: OpenApiDocument, recursive: boolean) {
    this.document = document;
    this.recursive = recursive;
  }

  output(schema: DocumentSchema, path: readonly string[], seen: readonly string[] = []): string | undefined {
    const { $ref } = schema;
    const resolved = resolve(this.document, schema);
    if (path.length === 0) return this.whole(resolved);
    if ($ref !== undefined && seen.includes($ref)) return undefined;
    const next = $ref === undefined ? seen : [...seen, $ref];
    const [first, ...rest] = path as [string, ...string[]];
    const property = resolved.properties?.[first];
    if (property !== undefined) return this.property(first, property, rest);
    if (resolved.items !== undefined) return this.output(resolved.items, path, next);
    const values = valuesOf(resolved);
    if (values !== undefined) return this.output(values, path, next);
    for (const part of resolved.allOf ?? []) {
      const found = this.output(part, path, next);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  private property(name: string, schema: DocumentSchema, rest: readonly string[]): string | undefined {
    const inner = this.output(schema, rest);
    if (inner === undefined || rest.length > 0) return inner;
    const values = schema.enum?.length
      ? `ENUM:${schema.enum.map((value) => `\n    ${valueText(value)}`).join('')}`
      : '';
    return `FIELD: ${name} <${this.typeOf(schema)}>\n${values}\n\n${inner}`;
  }

  private whole(schema: DocumentSchema): string {
    const description = this.description(schema);
    const fields = this.fields(schema, 1, []);
    const docs = schema.externalDocs === undefined ? '' : `\n${externalDocs(schema.externalDocs, 0)}`;
    return `DESCRIPTION:\n${indent(wrap(description === '' ? '<empty>' : description, 76), 4)}\n${docs}${fields === '' ? '' : `FIELDS:\n${fields}`}`;
  }

  /** Joins the descriptions of the schema and of its allOf, item and value schemas. */
  private description(schema: DocumentSchema): string {
    const resolved = resolve(this.document, schema);
    const values = valuesOf(resolved);
    const parts = [
      ...(resolved.allOf ?? []),
      ...(resolved.items === undefined ? [] : [resolved.items]),
      ...(values === undefined ? [] : [values]),
    ];
    return (
      (resolved.description ? `${resolved.description}\n` : '') + parts.map((part) => this.description(part)).join('')
    );
  }

  private fields(schema: DocumentSchema, level: number, seen: readonly string[]): string {
    const { $ref } = schema;
    if ($ref !== undefined && seen.includes($ref)) return '';
    const next = $ref === undefined ? seen : [...seen, $ref];
    const resolved = resolve(this.document, schema);
    const own = propertiesOf(resolved).map(
      ([name, property]) =>
        this.field(resolved, name, property, level) + (this.recursive ? this.fields(property, level + 1, next) : ''),
    );
    const values = valuesOf(resolved);
    const parts = [
      ...(resolved.allOf ?? []),
      ...(resolved.items === undefined ? [] : [resolved.items]),
      ...(values === undefined ? [] : [values]),
    ];
    return [...own, ...parts.map((part) => this.fields(part, level, next))].join('');
  }

  private field(parent: DocumentSchema, name: string, schema: DocumentSchema, level: number): string {
    const margin = level * 2;
    const required = parent.required?.includes(name) ? ' -required-' : '';
    const line = `${' '.repeat(margin)}${name}\t<${this.typeOf(schema)}>${required}${shortEnum(schema, margin)}\n`;
    if (this.recursive) return line;
    const docs = schema.externalDocs === undefined ? '' : `\n${externalDocs(schema.externalDocs, margin)}`;
    return `${line}${indent(wrap(schema.description || '<no description>', 78 - margin), margin + 2)}\n${docs}\n`;
  }

  private typeOf(schema: DocumentSchema): string {
    const values = valuesOf(schema);
    if (schema.items !== undefined) return `[]${this.typeOf(schema.items)}`;
    if (values !== undefined) return `map[string]${this.typeOf(values)}`;
    if (schema.allOf?.length === 1 && schema.properties === undefined) return this.typeOf(schema.allOf[0]!);
    if (schema.$ref === undefined)
      return schema.type === undefined || schema.type === 'object' ? 'Object' : schema.type;
    const target = resolve(this.document, schema);
    const named = target === schema || target.type === undefined || target.type === 'object';
    return named ? /[^./]*$/.exec(schema.$ref)?.[0] || 'Object' : target.type!;
  }
}

const valueText = (value: unknown): string => (value === '' ? '""' : String(value));

function shortEnum({ enum: values = [] }: DocumentSchema, margin: number): string {
  if (values.length === 0) return '';
  const more = values.length > SHOWN_VALUES ? ', ....' : '';
  return `\n${' '.repeat(margin)}enum: ${values.slice(0, SHOWN_VALUES).map(valueText).join(', ')}${more}`;
}

function externalDocs({ description, url }: NonNullable<DocumentSchema['externalDocs']>, margin: number): string {
  const about = description === undefined ? '' : `${indent(wrap(description, 76 - margin), margin + 4)}\n`;
  return `${' '.repeat(margin + (margin === 0 ? 0 : 2))}EXTERNAL DOCS:\n${about}${url === undefined ? '' : `${' '.repeat(margin + 4)}URL: ${url}\n`}`;
}
