import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { errorText } from '../../../apimachinery/field.ts';
import { addDefaults } from './default.ts';
import { withoutNulls } from './nulls.ts';
import { compileGoRegExp, type SafeRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';
import { validateLists } from './lists.ts';
import { prune } from './prune.ts';
import type { JsonSchema } from './schema.ts';
import { validateValue } from './validate.ts';

const texts = (value: unknown, schema: JsonSchema, old?: unknown): string[] =>
  validateValue(
    { spec: value },
    { type: 'object', properties: { spec: schema } },
    '',
    old === undefined ? undefined : { spec: old },
  ).map(errorText);

describe('validateValue speaks as kube-apiserver', () => {
  it.each<[string, JsonSchema, unknown, readonly string[]]>([
    [
      'a text for an integer',
      { type: 'integer' },
      'x',
      ['spec: Invalid value: "string": spec in body must be of type integer: "string"'],
    ],
    [
      'a fraction for an integer',
      { type: 'integer' },
      1.5,
      ['spec: Invalid value: "number": spec in body must be of type integer: "number"'],
    ],
    ['an integer for a number', { type: 'number' }, 1, []],
    ['a null', { type: 'string' }, null, ['spec: Invalid value: "null": spec in body must be of type string: "null"']],
    ['a null that may be', { type: 'string', nullable: true }, null, []],
    [
      'a list for a map',
      { type: 'object' },
      [],
      ['spec: Invalid value: "array": spec in body must be of type object: "array"'],
    ],
    [
      'a map for a list',
      { type: 'array' },
      {},
      ['spec: Invalid value: "object": spec in body must be of type array: "object"'],
    ],
    [
      'a boolean for int-or-string',
      { 'x-kubernetes-int-or-string': true },
      true,
      ['spec: Invalid value: "boolean": spec in body must be of type integer,string: "boolean"'],
    ],
    [
      'too many',
      { type: 'integer', maximum: 4 },
      5,
      ['spec: Invalid value: 5: spec in body should be less than or equal to 4'],
    ],
    [
      'as many as must not be',
      { type: 'integer', maximum: 4, exclusiveMaximum: true },
      4,
      ['spec: Invalid value: 4: spec in body should be less than 4'],
    ],
    [
      'too few',
      { type: 'number', minimum: 0.5 },
      0.25,
      ['spec: Invalid value: 0.25: spec in body should be greater than or equal to 0.5'],
    ],
    [
      'no multiple',
      { type: 'integer', multipleOf: 3 },
      4,
      ['spec: Invalid value: 4: spec in body should be a multiple of 3'],
    ],
    ['too long', { type: 'string', maxLength: 2 }, 'abc', ['spec: Too long: may not be more than 2 bytes']],
    ['long in bytes only', { type: 'string', maxLength: 2 }, '파드', []],
    [
      'too short',
      { type: 'string', minLength: 2 },
      'a',
      ['spec: Invalid value: "a": spec in body should be at least 2 chars long'],
    ],
    [
      'another pattern',
      { type: 'string', pattern: '^a+$' },
      'b',
      [`spec: Invalid value: "b": spec in body should match '^a+$'`],
    ],
    [
      'no such value',
      { type: 'string', enum: ['a', 'b'] },
      'c',
      ['spec: Unsupported value: "c": supported values: "a", "b"'],
    ],
    [
      'no such number',
      { type: 'integer', enum: [1, 2] },
      3,
      ['spec: Unsupported value: 3: supported values: "1", "2"'],
    ],
    ['a missing field', { type: 'object', required: ['a'] }, {}, ['spec.a: Required value']],
    [
      'too many items',
      { type: 'array', maxItems: 1, items: { type: 'integer' } },
      [1, 2],
      ['spec: Too many: 2: must have at most 1 item'],
    ],
    [
      'too few items',
      { type: 'array', minItems: 2 },
      [1],
      ['spec: Invalid value: 1: spec in body should have at least 2 items'],
    ],
    [
      'too many properties',
      { type: 'object', maxProperties: 1 },
      { a: 1, b: 2 },
      ['spec: Too many: 2: must have at most 1 item'],
    ],
    [
      'no time',
      { type: 'string', format: 'date-time' },
      'today',
      ['spec: Invalid value: "today": spec in body must be of type date-time: "today"'],
    ],
    ['a format that nobody checks', { type: 'string', format: 'colour' }, 'today', []],
    [
      'an item of a nested list',
      { type: 'array', items: { type: 'array', items: { type: 'integer' } } },
      [[1], [2, 'x']],
      ['spec[1][1]: Invalid value: "string": spec[1][1] in body must be of type integer: "string"'],
    ],
    [
      'a value of a map',
      { type: 'object', additionalProperties: { type: 'object', required: ['a'] } },
      { k: {} },
      ['spec.k.a: Required value'],
    ],
    [
      'none of any',
      { anyOf: [{ required: ['a'] }, { required: ['b'] }], type: 'object' },
      {},
      ['<nil>: Invalid value: "": "spec" must validate at least one schema (anyOf)', 'spec.a: Required value'],
    ],
    [
      'two of one',
      { oneOf: [{ required: ['a'] }, { required: ['b'] }], type: 'object' },
      { a: 1, b: 1 },
      ['<nil>: Invalid value: "": "spec" must validate one and only one schema (oneOf). Found 2 valid alternatives'],
    ],
    [
      'what must not be',
      { not: { required: ['a'] }, type: 'object' },
      { a: 1 },
      ['<nil>: Invalid value: "": "spec" must not validate the schema (not)'],
    ],
    [
      'not all',
      { allOf: [{ required: ['a'] }, { required: ['b'] }], type: 'object' },
      { a: 1 },
      ['spec.b: Required value', '<nil>: Invalid value: "": "spec" must validate all the schemas (allOf)'],
    ],
  ])('%s', (_, schema, value, expected) => {
    expect(texts(value, schema)).toEqual(expected);
  });

  it('does not hold against an update what it leaves as it was', () => {
    const schema: JsonSchema = {
      type: 'object',
      properties: { a: { type: 'integer', maximum: 1 }, b: { type: 'integer', maximum: 1 } },
    };
    expect(texts({ a: 5, b: 5 }, schema, { a: 5, b: 1 })).toEqual([
      'spec.b: Invalid value: 5: spec.b in body should be less than or equal to 1',
    ]);
  });
});

const schema: JsonSchema = {
  type: 'object',
  properties: {
    spec: {
      type: 'object',
      properties: {
        known: { type: 'string' },
        free: {
          type: 'object',
          'x-kubernetes-preserve-unknown-fields': true,
          properties: { inner: { type: 'object', properties: { a: { type: 'integer' } } } },
        },
        list: {
          type: 'array',
          items: { type: 'object', properties: { a: { type: 'integer', default: 3 }, b: { type: 'string' } } },
        },
        map: {
          type: 'object',
          additionalProperties: { type: 'object', properties: { a: { type: 'integer', default: 1 } } },
        },
        any: { type: 'object', additionalProperties: true },
        template: { type: 'object', 'x-kubernetes-embedded-resource': true, properties: { spec: { type: 'object' } } },
        maybe: { type: 'string', nullable: true, default: 'x' },
        never: { type: 'string', default: 'y' },
      },
    },
  },
};

describe('prune', () => {
  it('takes away what nobody specified, and says what', () => {
    const object = {
      apiVersion: 'v',
      kind: 'K',
      metadata: { any: 1 },
      extra: 1,
      spec: {
        known: 'a',
        unknown: 1,
        free: { x: 1, inner: { a: 1, z: 2 } },
        list: [{ a: 1, c: 2 }, { b: 'x' }],
        map: { k: { a: 1, z: 1 } },
        any: { x: 1 },
        template: { apiVersion: 'v1', kind: 'P', metadata: {}, spec: {}, more: 1 },
      },
    };
    const { object: pruned, unknown } = prune(object, schema);
    expect(unknown).toEqual([
      'extra',
      'spec.free.inner.z',
      'spec.list[0].c',
      'spec.map.k.z',
      'spec.template.more',
      'spec.unknown',
    ]);
    expect(pruned).toEqual({
      apiVersion: 'v',
      kind: 'K',
      metadata: { any: 1 },
      spec: {
        known: 'a',
        free: { x: 1, inner: { a: 1 } },
        list: [{ a: 1 }, { b: 'x' }],
        map: { k: { a: 1 } },
        any: { x: 1 },
        template: { apiVersion: 'v1', kind: 'P', metadata: {}, spec: {} },
      },
    });
  });

  it('answers the very same object when it knows all', () => {
    const object = { spec: { known: 'a', list: [{ a: 1 }] } };
    expect(prune(object, schema).object).toBe(object);
  });
});

describe('addDefaults', () => {
  it('fills lists, maps and fields, and takes a null that must not be for nothing', () => {
    expect(addDefaults({ spec: { list: [{}, { a: 1 }], map: { k: {} }, never: null, maybe: null } }, schema)).toEqual({
      spec: { list: [{ a: 3 }, { a: 1 }], map: { k: { a: 1 } }, never: 'y', maybe: null },
    });
  });

  it('does not make what holds a default, and shares what is whole', () => {
    const object = { other: 1 };
    expect(addDefaults(object, schema)).toBe(object);
    const whole = { spec: { maybe: 'a', never: 'b', list: [{ a: 1 }] } };
    expect(addDefaults(whole, schema)).toBe(whole);
  });
});

describe('withoutNulls', () => {
  const time: JsonSchema = { type: 'string', format: 'date-time' };
  const condition: JsonSchema = {
    type: 'object',
    properties: { lastTransitionTime: time, seenAt: { ...time, nullable: true } },
  };
  const conditions: JsonSchema = { properties: { conditions: { type: 'array', items: condition } } };

  it('leaves out what Go writes for an instant that nobody set, and keeps a null that may be', () => {
    expect(withoutNulls({ conditions: [{ lastTransitionTime: null, seenAt: null }], other: null }, conditions)).toEqual(
      { conditions: [{ seenAt: null }], other: null },
    );
    const whole = { conditions: [{ lastTransitionTime: 'x' }] };
    expect(withoutNulls(whole, conditions)).toBe(whole);
  });
});

describe('lists that are sets and maps', () => {
  const set: JsonSchema = { type: 'array', 'x-kubernetes-list-type': 'set', items: { type: 'string' } };
  const map: JsonSchema = {
    type: 'array',
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['name', 'port'],
    items: { type: 'object', properties: { name: { type: 'string' }, port: { type: 'integer', default: 80 } } },
  };

  it('hold nothing twice', () => {
    expect(validateLists({ s: ['a', 'b', 'a', 'a'] }, { properties: { s: set } }, '').map(errorText)).toEqual([
      's[2]: Duplicate value: "a"',
    ]);
    expect(
      validateLists(
        { m: [{ name: 'a' }, { name: 'a', port: 80 }, { name: 'a', port: 81 }] },
        { properties: { m: map } },
        '',
      ).map(errorText),
    ).toEqual(['m[1]: Duplicate value: map[string]interface {}{"name":"a", "port":80}']);
  });
});

describe('patterns of Go', () => {
  it.each([
    ['^[[:alpha:]]+$', 'abc', true],
    ['(?i)^a$', 'A', true],
    ['\\Aab\\z', 'ab', true],
    ['^(?P<x>a)$', 'b', false],
  ])('%s', (pattern, text, matches) => {
    expect((compileGoRegExp(pattern) as SafeRegExp).test(text)).toBe(matches);
  });

  it.each([
    ['[a', 'error parsing regexp: missing closing ]: `[a`'],
    ['(a', 'error parsing regexp: missing closing ): `(a`'],
    ['a)', 'error parsing regexp: unexpected ): `a)`'],
    ['*a', 'error parsing regexp: missing argument to repetition operator: `*`'],
    ['(?=a)', 'error parsing regexp: invalid or unsupported Perl syntax: `(?=`'],
    ['(a)\\1', 'error parsing regexp: invalid escape sequence: `\\1`'],
  ])('%s is none', (pattern, problem) => {
    expect(compileGoRegExp(pattern)).toBe(problem);
  });
});

const anySchema: fc.Arbitrary<JsonSchema> = fc.letrec<{ schema: JsonSchema }>((tie) => ({
  schema: fc.oneof(
    { depthSize: 'small' },
    fc.constantFrom<JsonSchema>(
      { type: 'string' },
      { type: 'integer', default: 1 },
      { type: 'boolean' },
      { 'x-kubernetes-int-or-string': true },
      { type: 'string', nullable: true, default: 'd' },
    ),
    fc
      .dictionary(fc.constantFrom('a', 'b', 'c'), tie('schema'), { maxKeys: 3 })
      .map((properties): JsonSchema => ({ type: 'object', properties })),
    tie('schema').map((additionalProperties): JsonSchema => ({ type: 'object', additionalProperties })),
    tie('schema').map((items): JsonSchema => ({ type: 'array', items })),
  ),
})).schema;

describe('any schema and any value', () => {
  const root = anySchema.map((property): JsonSchema => ({ type: 'object', properties: { spec: property } }));
  const anything = fc.record({ spec: fc.jsonValue({ maxDepth: 4 }) });

  it('pruning and defaulting are done once, and after them nothing is unknown', async () => {
    await fc.assert(
      fc.property(root, anything, (one, value) => {
        const pruned = prune(value, one);
        expect(prune(pruned.object, one)).toEqual({ object: pruned.object, unknown: [] });
        const filled = addDefaults(pruned.object, one);
        expect(addDefaults(filled, one)).toBe(filled);
        expect(Array.isArray(validateValue(filled, one, ''))).toBe(true);
      }),
      { numRuns: 300, seed: 7 },
    );
  });
});
