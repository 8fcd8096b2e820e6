import { type FieldType, itemOf, kindSchema, structSchema } from './structure.ts';

type Json = Readonly<Record<string, unknown>>;
type Change = (instant: string) => string;

const metadata: FieldType = { kind: 'struct', struct: 'ObjectMeta' };
const ofStructs = new Map<string, boolean>();

/** Returns the type of a kind's objects, or undefined for custom and unknown kinds, where only metadata has a type. */
export function objectType(apiVersion: string, kind: string): FieldType | undefined {
  const schema = kindSchema(apiVersion, kind);
  return schema && { kind: 'struct', struct: schema.name };
}

/**
 * Applies `change` to every field whose Go type is a time, but not to strings that only look like times. Without a
 * type, only metadata is mapped. Unchanged objects and subtrees keep their identity.
 */
export function mapInstants<T>(type: FieldType | undefined, object: T, change: Change): T {
  if (type !== undefined) return mapped(type, object, change) as T;
  const given = (object as Json | undefined)?.metadata;
  const meta = mapped(metadata, given, change);
  return meta === given ? object : ({ ...object, metadata: meta } as T);
}

function mapped(type: FieldType, value: unknown, change: Change): unknown {
  if (type.kind === 'time' || type.kind === 'micro-time') return typeof value === 'string' ? change(value) : value;
  if (typeof value !== 'object' || value === null || !hasInstants(type)) return value;
  if (Array.isArray(value)) {
    const items = value.map((item) => mapped(itemOf(type), item, change));
    return items.some((item, i) => item !== value[i]) ? items : value;
  }
  const fields = type.kind === 'struct' ? structSchema(type.struct!).fields : undefined;
  let result = value as Record<string, unknown>;
  for (const [name, old] of Object.entries(value)) {
    const field = fields === undefined ? itemOf(type) : fields.get(name)?.type;
    const now = field === undefined ? old : mapped(field, old, change);
    if (now === old) continue;
    if (result === value) result = { ...result };
    result[name] = now;
  }
  return result;
}

/** Whether a type can contain a time. Most can't, such as a pod's spec, and don't need to be traversed. */
function hasInstants({ kind, item, struct }: FieldType): boolean {
  if (kind === 'time' || kind === 'micro-time') return true;
  if (item !== undefined) return hasInstants(item);
  if (struct === undefined) return false;
  let known = ofStructs.get(struct);
  if (known === undefined) {
    // Ends the recursion. The only recursive structs are schemas, which contain no times.
    ofStructs.set(struct, false);
    known = [...structSchema(struct).fields.values()].some(({ type }) => hasInstants(type));
    ofStructs.set(struct, known);
  }
  return known;
}

/** Returns the type at a JSON pointer such as `/status/conditions/0/lastTransitionTime`. */
export function typeAtPointer(type: FieldType | undefined, pointer: string): FieldType | undefined {
  let at = type;
  for (const token of pointer.split('/').slice(1)) {
    if (at === undefined) return undefined;
    const name = token.replaceAll('~1', '/').replaceAll('~0', '~');
    at = at.struct === undefined ? at.item : structSchema(at.struct).fields.get(name)?.type;
  }
  return at;
}
