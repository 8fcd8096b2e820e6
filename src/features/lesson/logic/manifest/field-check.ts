// Compares a manifest's text with the API's schema.
import type { SchemaField } from '../../../../protocol/index.ts';
import {
  lineStart,
  parseYaml,
  type Range,
  splitDocuments,
  valueOf,
  YamlError,
  type YamlNode,
} from '../../../../yaml/index.ts';

export interface FieldPath {
  readonly apiVersion: string;
  readonly kind: string;
  /** Field names from the root, without list indexes. */
  readonly path: readonly string[];
}

/** The fields that may be under a path. None if any key is allowed there, or the kind is unknown. */
export type FieldsAt = (place: FieldPath) => Promise<readonly SchemaField[]>;

export type Flaw =
  | 'unknown'
  | 'duplicate'
  | 'list'
  | 'notList'
  | 'fields'
  | 'value'
  | 'integer'
  | 'boolean'
  | 'quotes'
  | 'quantity'
  | 'milli';

/** A key in the text. */
export interface Key extends Range {
  readonly name: string;
  readonly parent: FieldPath;
  /** The schema names it, unlike the key of a label. */
  readonly isField: boolean;
  readonly flaw: Flaw | undefined;
}

const QUANTITY = /^[+-]?(\d+\.?\d*|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/;
const SCALAR_TYPES = /^(string|integer|number|boolean|Quantity|IntOrString)$/;

/** `type` is as `kubectl explain` names it. */
function typeFlaw(node: YamlNode, type: string, hasFields: boolean): Flaw | undefined {
  const value = node.kind === 'scalar' ? valueOf(node) : undefined;
  if (value === null || node.kind === 'alias') return undefined;
  if (type.startsWith('[]'))
    return node.kind === 'sequence'
      ? node.items.map((item) => typeFlaw(item, type.slice(2), hasFields)).find(Boolean)
      : 'list';
  const isMap = hasFields || type.startsWith('map[');
  if (!isMap && !SCALAR_TYPES.test(type)) return undefined;
  if (node.kind === 'sequence') return 'notList';
  if (node.kind === 'mapping') return isMap ? undefined : 'value';
  if (isMap) return 'fields';
  if (type === 'integer' && !Number.isInteger(value)) return 'integer';
  if (type === 'boolean' && typeof value !== 'boolean') return 'boolean';
  if (type === 'Quantity' && !QUANTITY.test(String(value))) return 'quantity';
  return type === 'string' && typeof value !== 'string' ? 'quotes' : undefined;
}

/** Whether a key among labels is an outer field that was indented too far. A label would have a plain value. */
async function isStrayField(name: string, value: YamlNode, parent: FieldPath, fieldsAt: FieldsAt): Promise<boolean> {
  if (value.kind === 'scalar' && valueOf(value) !== null) return false;
  const outer = await Promise.all(parent.path.map((_, at) => fieldsAt({ ...parent, path: parent.path.slice(0, at) })));
  return outer.flat().some((field) => field.name === name);
}

async function keysUnder(node: YamlNode, parent: FieldPath, parentType: string, fieldsAt: FieldsAt): Promise<Key[]> {
  if (node.kind === 'sequence')
    return (await Promise.all(node.items.map((item) => keysUnder(item, parent, parentType, fieldsAt)))).flat();
  if (node.kind !== 'mapping') return [];
  const valueType = /^map\[string\](.*)/.exec(parentType)?.[1];
  const fields = valueType ? [] : await fieldsAt(parent);
  const [keys, names] = [[] as Key[], new Set<string>()];
  for (const [key, value] of node.pairs) {
    if (key.kind !== 'scalar' || key.text === '<<') continue;
    const name = key.text;
    const field = fields.find((one) => one.name === name);
    const [place, type] = [{ ...parent, path: [...parent.path, name] }, field?.type ?? valueType ?? ''];
    const hasFields = field !== undefined && !SCALAR_TYPES.test(type) && (await fieldsAt(place)).length > 0;
    // A custom resource's schema needn't list the fields that every object has.
    const isUnknown = !field && fields.length > 0 && !/^(apiVersion|kind|metadata)$/.test(place.path.join('.'));
    const isStray = valueType !== undefined && (await isStrayField(name, value, parent, fieldsAt));
    const isMilli =
      /^(memory|storage)$/.test(name) && type === 'Quantity' && value.kind === 'scalar' && value.text.endsWith('m');
    const flaw =
      isUnknown || isStray
        ? 'unknown'
        : names.has(name)
          ? 'duplicate'
          : isMilli
            ? 'milli'
            : typeFlaw(value, type, hasFields);
    names.add(name);
    keys.push({ from: key.start, to: key.end, name, parent, isField: field !== undefined, flaw });
    if (!flaw) keys.push(...(await keysUnder(value, place, type, fieldsAt)));
  }
  return keys;
}

/** The keys of a manifest in order, without those under a flawed one. For invalid YAML, the offset of the error. */
export async function keysIn(text: string, fieldsAt: FieldsAt): Promise<Key[] | number> {
  const keys: Key[] = [];
  for (const document of splitDocuments(text)) {
    const start = lineStart(text, document.firstLine);
    const top = (name: string): string => new RegExp(`^${name}: *["']?([\\w./-]+)`, 'm').exec(document.text)?.[1] ?? '';
    try {
      const root = parseYaml(document.text);
      const place = { apiVersion: top('apiVersion'), kind: top('kind'), path: [] };
      for (const key of root ? await keysUnder(root, place, '', fieldsAt) : [])
        keys.push({ ...key, from: start + key.from, to: start + key.to });
    } catch (error) {
      if (error instanceof YamlError) return start + error.offset;
      throw error;
    }
  }
  return keys;
}
