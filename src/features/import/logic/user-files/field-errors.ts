// The API server reports only the first value of a wrong type, and without its indexes. This finds each one's place.
import { nearest } from '../../../../protocol/validation/nearest.ts';
import { isMap } from '../../../../simulation/apimachinery/managed-fields/merge-type.ts';
import { strictDecode } from '../../../../simulation/kinds/schema/decode.ts';
import { isScalarOk } from '../../../../simulation/kinds/schema/scalar.ts';
import {
  type FieldType,
  innermost,
  itemOf,
  structOf,
  type StructSchema,
} from '../../../../simulation/kinds/schema/structure.ts';
import type { FieldPath, Hint, Rejection } from '../types.ts';
import type { Fields } from './walk.ts';

/** A value with the type that its place has. Without a type, it's an unknown field. */
interface Visit {
  readonly path: FieldPath;
  readonly value: unknown;
  readonly type: FieldType | undefined;
  readonly parent?: Visit;
}

function fits({ kind }: FieldType, value: unknown): boolean {
  if (value === null || value === undefined) return true;
  if (kind === 'struct' || kind === 'map') return isMap(value);
  return kind === 'list' ? Array.isArray(value) : isScalarOk(kind, value);
}

function* visitsFrom(parent: Visit): Generator<Visit> {
  yield parent;
  const { path, value, type } = parent;
  if (!value || !type || !(type.struct ?? type.item) || !fits(type, value)) return;
  for (const [key, child] of Object.entries(value)) {
    const childType = type.kind === 'struct' ? structOf(type).fields.get(key)?.type : itemOf(type);
    yield* visitsFrom({ path: [...path, key], value: child, type: childType, parent });
  }
}

const pathText = (path: FieldPath): string => path.join('.').replace(/\.(\d+)(?=\.|$)/g, '[$1]');

const hasField = (type: FieldType | undefined, name: string): boolean =>
  type !== undefined && innermost(type).kind === 'struct' && structOf(innermost(type)).fields.has(name);

const sharedSteps = (a: FieldPath, b: FieldPath): number =>
  [...a, undefined].findIndex((step, at) => step === undefined || step !== b[at]);

/** Guesses where an unknown field belongs: under an empty field above it, under another name, or in a struct nearby. */
function placeFor({ path, parent }: Visit, all: readonly Visit[]): Hint {
  const [name, { fields }, siblings] = [path.at(-1)!, structOf(parent!.type!), parent!.value as Fields];
  const keys = Object.keys(siblings);
  const above = keys.slice(0, keys.indexOf(name)).findLast((key) => fields.has(key)) ?? '';
  const aboveType = fields.get(above)?.type;
  const isEmpty = siblings[above] === null;
  if (isEmpty && hasField(aboveType, name)) return { code: 'deeper', detail: above };
  const spelled = nearest(
    name,
    [...fields.keys()].filter((key) => !keys.includes(key)),
  );
  if (spelled) return { code: 'spelling', detail: spelled };
  const isLabel = parent!.type!.struct === 'LabelSelector' && typeof siblings[name] === 'string';
  if (isLabel || (isEmpty && aboveType?.kind === 'map'))
    return { code: 'deeper', detail: isLabel ? 'matchLabels' : above };
  const distance = (one: Visit): number => one.path.length - 2 * sharedSteps(path, one.path);
  const [home] = all
    .filter(({ type, value }) => type?.kind === 'struct' && hasField(type, name) && !(isMap(value) && name in value))
    .filter((one) => one.type!.struct !== 'ObjectMeta' || name !== 'name')
    .sort((a, b) => distance(a) - distance(b));
  const children = [...fields.values()].filter(({ type }) => hasField(type, name));
  if (!home) return children.length === 1 ? { code: 'deeper', detail: children[0].name } : { code: 'unknown' };
  if (home.parent === parent) return { code: 'deeper', detail: home.path.at(-1) };
  if (sharedSteps(path, home.path) < home.path.length) return { code: 'elsewhere', detail: pathText(home.path) };
  return { code: 'shallower', detail: path[home.path.length] };
}

function typeHint({ kind }: FieldType, value: unknown): Hint['code'] | undefined {
  if (kind === 'list') return 'list';
  if (kind === 'map' || kind === 'struct') return 'map';
  if (typeof value === 'object') return 'single';
  const codes = {
    bytes: 'base64',
    quantity: 'quantity',
    string: 'quote',
    boolean: 'boolean',
    int32: 'number',
    int64: 'number',
  } as const;
  return codes[kind as keyof typeof codes];
}

/** The object with nothing but the way to one value. */
const onlyPathTo = ({ parent, path }: Visit, value: unknown): unknown =>
  parent ? onlyPathTo(parent, Array.isArray(parent.value) ? [value] : { [path.at(-1)!]: value }) : value;

/** The unknown fields and the values that can't be decoded, in the file's order and in the API server's words. */
export function fieldErrors(schema: StructSchema, object: object, version: string, most: number): Rejection[] {
  const all = [
    ...visitsFrom({ path: [], value: object, type: { kind: 'struct', struct: schema.name, release: schema.release } }),
  ];
  return all
    .filter(({ type, value }) => !type || !fits(type, value))
    .slice(0, most)
    .map((visit) => {
      const { path: field, type, value } = visit;
      if (!type) return { field, message: `unknown field "${pathText(field)}"`, hint: placeFor(visit, all) };
      const code = typeHint(type, value);
      const { error = '' } = strictDecode(schema, onlyPathTo(visit, value) as object, version);
      return { field, message: error, ...(code && { hint: { code } }) };
    });
}
