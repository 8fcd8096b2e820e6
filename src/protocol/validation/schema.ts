import * as z from 'zod/mini';
import { pathOf, unknownFields } from './unknown-fields.ts';

/** Why a field was rejected. `code` selects a translated message, and `limit` fills its placeholder. */
export interface Refusal {
  readonly field: string;
  readonly code:
    | 'object'
    | 'list'
    | 'text'
    | 'number'
    | 'flag'
    | 'choice'
    | 'conflict'
    | 'requires'
    | 'format'
    | 'needs'
    | 'positive'
    | 'unit'
    | 'range'
    | 'between'
    | 'long'
    | 'version'
    | 'newer'
    | 'order'
    | 'twice'
    | 'unreadable';
  readonly limit?: string;
  /** The field's name is wrong, not its value. `limit` lists the valid names. */
  readonly isUnknownField?: true;
}

export type Checked<T> =
  | {
      readonly ok: true;
      readonly value: T;
      /** Unknown fields, which were dropped from `value`. Absent if there are none. */
      readonly unknown?: readonly string[];
    }
  | { readonly ok: false; readonly refusal: Refusal };

/** The deeply read-only type of a value that a schema has parsed. */
export type Taken<Schema extends z.ZodMiniType> = Unchanging<z.output<Schema>>;
type Unchanging<T> = T extends readonly (infer Item)[]
  ? readonly Unchanging<Item>[]
  : T extends object
    ? { readonly [Name in keyof T]: Unchanging<T[Name]> }
    : T;

/**
 * Validates an untrusted value. Reports the first invalid field, with a path starting at `field`, and any fields that
 * `schema` doesn't know.
 */
export function take<Schema extends z.ZodMiniType>(
  schema: Schema,
  value: unknown,
  field: string,
): Checked<Taken<Schema>> {
  const found = z.safeParse(schema, value);
  if (!found.success) return { ok: false, refusal: refusalOf(first(found.error.issues), field) };
  const unknown = unknownFields(value, found.data, field);
  return { ok: true, value: found.data as Taken<Schema>, ...(unknown.length > 0 ? { unknown } : {}) };
}

/** Prefers an unknown key, because a misspelled name is more helpful than the missing field that it causes. */
const first = (issues: readonly z.core.$ZodIssue[]): z.core.$ZodIssue =>
  issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0]!;

type Complaint = Omit<Refusal, 'field'>;

const types: Readonly<Record<string, Refusal['code']>> = {
  object: 'object',
  record: 'object',
  array: 'list',
  string: 'text',
  number: 'number',
  boolean: 'flag',
};

function refusalOf(issue: z.core.$ZodIssue, around: string): Refusal {
  const field = pathOf(around, issue.path);
  switch (issue.code) {
    case 'invalid_type':
      return { field, code: types[issue.expected] ?? 'unreadable' };
    case 'invalid_value':
      return { field, code: 'choice', limit: issue.values.join(', ') };
    case 'too_big':
      return { field, code: 'long', limit: String(issue.maximum) };
    // The message from `only` lists the valid names.
    case 'unrecognized_keys':
      return { field: pathOf(field, [issue.keys[0]!]), code: 'choice', limit: issue.message, isUnknownField: true };
    // The message of a `z.regex` check is an example.
    case 'invalid_format':
      return { field, code: 'format', limit: issue.message };
    case 'invalid_key':
      return refusalOf(issue.issues[0]!, field);
    case 'invalid_union':
      if (issue.errors.length > 0) return refusalOf(nearest(issue.errors), field);
      return { field, code: 'choice', limit: 'options' in issue ? issue.options!.join(', ') : '' };
    case 'custom':
      return { field, ...(issue.params as Complaint) };
    default:
      return { field, code: 'unreadable' };
  }
}

/**
 * Picks the error of the union branch that was most likely intended: the one with the right type and fields, the
 * deepest path and the fewest issues.
 */
const nearest = (branches: readonly (readonly z.core.$ZodIssue[])[]): z.core.$ZodIssue =>
  branches.toSorted((a, b) => misfit(a) - misfit(b) || depth(b[0]!) - depth(a[0]!) || a.length - b.length)[0]![0]!;
const misfit = (issues: readonly z.core.$ZodIssue[]): number =>
  Number(
    issues.some(({ path, code }) => path.length === 0 && (code === 'invalid_type' || code === 'unrecognized_keys')),
  );
const depth = ({ path, code }: z.core.$ZodIssue): number => path.length + (code === 'invalid_type' ? 0 : 0.5);

export const text = (longest = 256) => z.string().check(z.maxLength(longest));

/** A check that the value as a whole must pass. */
export const meets = <T>(condition: (value: T) => boolean, code: Complaint['code'], limit?: string) =>
  z.refine<T>(condition, { params: limit === undefined ? { code } : { code, limit } });

/** A string that YAML may have parsed as a number: `cpu: 4`. */
export const written = (checked: z.ZodMiniString) =>
  z.pipe(
    z.transform((value: unknown) => (typeof value === 'number' ? String(value) : value)),
    checked,
  );

/** An integer in the given range, inclusive. */
export const whole = (least: number, most: number) =>
  z
    .number()
    .check(meets((value) => Number.isInteger(value) && value >= least && value <= most, 'range', `${least}–${most}`));

/** A number that may have a fraction. */
export const decimal = (least: number, most: number) =>
  z.number().check(meets((value) => value >= least && value <= most, 'between', `${least}–${most}`));

/** The limit on virtual time is one year, which is long enough and keeps sums of microseconds exact. */
const YEAR_MS = 365 * 24 * 3_600 * 1_000;
/** Microseconds since the run began. */
/** The latest virtual time that a session can have. */
export const MAX_US = YEAR_MS * 1_000;
export const instant = whole(0, MAX_US);
export const instantMs = whole(0, YEAR_MS);

/** A string that matches a pattern. `example` is shown in the error. */
export const form = (pattern: RegExp, example: string, longest = 256) =>
  text(longest).check(meets((value) => pattern.test(value), 'format', example));

/** An RFC 1123 subdomain, as used for Kubernetes names. */
export const subdomain = form(/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/, 'RFC 1123: a-z, 0-9, "-", "."', 253);

/** An object that rejects unknown fields, so that no setting is silently ignored. */
export const only = <Shape extends z.core.$ZodShape>(shape: Shape) =>
  z.strictObject(shape, {
    error: ({ code }) => (code === 'unrecognized_keys' ? Object.keys(shape).join(', ') : undefined),
  });

/** A list whose validation stops at the first invalid entry, because it may have a million entries. */
export const list = <Item extends z.ZodMiniType>(item: Item, most: number) =>
  z.pipe(
    z.array(z.unknown()).check(z.maxLength(most)),
    z.transform((entries: unknown[], { issues }): z.output<Item>[] => {
      const taken: z.output<Item>[] = [];
      for (const [index, input] of entries.entries()) {
        const found = z.safeParse(item, input);
        if (found.success) taken.push(found.data);
        else {
          for (const issue of found.error.issues)
            issues.push({ ...issue, input, path: [index, ...issue.path] } as z.core.$ZodRawIssue);
          return z.NEVER;
        }
      }
      return taken;
    }),
  );

/** A map with arbitrary keys. Its size is checked before its entries. */
export const map = <Value extends z.ZodMiniType>(name: z.ZodMiniString, value: Value) =>
  z.pipe(
    z.record(z.string(), z.unknown()).check(meets((found) => Object.keys(found).length <= 1_000, 'long', '1000')),
    z.record(name, value),
  );

/** A check across fields that are each valid by themselves. `at` is the path of the field to fix. */
export const refused =
  <T>(find: (value: T) => (Complaint & { readonly at: readonly PropertyKey[] }) | undefined): z.core.CheckFn<T> =>
  ({ value, issues }) => {
    const { at, ...params } = find(value) ?? {};
    if (at) issues.push({ code: 'custom', path: [...at], params, input: value });
  };
