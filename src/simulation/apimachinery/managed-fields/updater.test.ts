import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyConflict } from './conflict.ts';
import { compareValues } from './compare.ts';
import { FieldSet } from './field-set.ts';
import { fieldSetOf } from './field-set-of.ts';
import { decodeFieldsV1, encodeFieldsV1 } from './fields-v1.ts';
import { encodeManaged, identityOf, type Managed, type Manager, nobody } from './managers.ts';
import type { ListType, MapType, MergeType, ScalarType } from './merge-type.ts';
import { mergeValues } from './merge.ts';
import { type Applied, apply, isConflicts } from './apply.ts';
import { type Rules, update } from './updater.ts';
import { schemaErrors } from './validate.ts';

const scalar = (kind: ScalarType['scalar']): ScalarType => ({ kind: 'scalar', scalar: kind });
const text = scalar('string');
const count = scalar('numeric');
const struct = (fields: Readonly<Record<string, MergeType>>, atomic = false): MapType => ({
  kind: 'map',
  atomic,
  fields: new Map(Object.entries(fields).map(([name, type]) => [name, { type }])),
  item: undefined,
});
const mapOf = (item: MergeType, atomic = false): MapType => ({ kind: 'map', atomic, fields: new Map(), item });
const set: ListType = { kind: 'list', atomic: false, item: text, keys: undefined };
const atomicList: ListType = { kind: 'list', atomic: true, item: text, keys: undefined };

const port = struct({ port: count, protocol: text, name: text });
const item = struct({
  name: text,
  image: text,
  args: atomicList,
  ports: { kind: 'list', atomic: false, item: port, keys: [{ name: 'port' }, { name: 'protocol', default: 'TCP' }] },
});
const type = struct({
  data: mapOf(text),
  count,
  tags: set,
  order: atomicList,
  selector: mapOf(text, true),
  whole: struct({ a: text, b: text }, true),
  inner: struct({ a: text, b: text }),
  items: { kind: 'list', atomic: false, item, keys: [{ name: 'name' }] },
  status: struct({ seen: count }),
});

const rules: Rules = { type, ignored: FieldSet.empty };
const TIME = '2025-01-01T00:00:00Z';
const applier = (manager: string): Manager => ({ manager, operation: 'Apply', apiVersion: 'v1', subresource: '' });
const updater = (manager: string): Manager => ({ manager, operation: 'Update', apiVersion: 'v1', subresource: '' });

function applied(live: unknown, config: unknown, managed: Managed, manager: string, force = false): Applied {
  const outcome = apply(rules, live, config, managed, applier(manager), TIME, force);
  if (isConflicts(outcome)) throw new Error(applyConflict(outcome).message);
  return outcome;
}

const messageOf = (live: unknown, config: unknown, managed: Managed, manager: string): string => {
  const outcome = apply(rules, live, config, managed, applier(manager), TIME, false);
  return isConflicts(outcome) ? (applyConflict(outcome).message ?? '') : 'no conflict';
};

const owned = (managed: Managed, who: Manager): unknown => {
  const entry = managed.get(identityOf(who));
  return entry && encodeFieldsV1(entry.set);
};

describe('managed fields: sets', () => {
  it('writes what an object says, as the server does', () => {
    const object = {
      data: { a: '1' },
      count: 1,
      tags: ['x'],
      order: ['p'],
      selector: { app: 'web' },
      inner: { a: '1' },
      items: [{ name: 'web', ports: [{ port: 80 }, { port: 80, protocol: 'UDP' }] }],
    };
    expect(encodeFieldsV1(fieldSetOf(type, object))).toEqual({
      'f:count': {},
      'f:data': { 'f:a': {} },
      'f:inner': { 'f:a': {} },
      'f:items': {
        'k:{"name":"web"}': {
          '.': {},
          'f:name': {},
          'f:ports': {
            'k:{"port":80,"protocol":"TCP"}': { '.': {}, 'f:port': {} },
            'k:{"port":80,"protocol":"UDP"}': { '.': {}, 'f:port': {}, 'f:protocol': {} },
          },
        },
      },
      'f:order': {},
      'f:selector': {},
      'f:tags': { 'v:"x"': {} },
    });
  });

  it('reads back what it wrote', () => {
    const json = { 'f:a': {}, 'f:b': { '.': {}, 'k:{"name":"x"}': { 'f:y': {} } }, 'f:c': { 'v:1': {} } };
    expect(encodeFieldsV1(decodeFieldsV1(json)!)).toEqual(json);
    expect(decodeFieldsV1({ 'x:a': {} })).toBeUndefined();
    expect(decodeFieldsV1('f:a')).toBeUndefined();
  });

  it('orders numbers in keys as numbers', () => {
    const ports = fieldSetOf(type, { items: [{ name: 'a', ports: [{ port: 443 }, { port: 80 }] }] })
      .at('f:items')
      .at('k:{"name":"a"}')
      .at('f:ports');
    expect(ports.elements()).toEqual(['k:{"port":80,"protocol":"TCP"}', 'k:{"port":443,"protocol":"TCP"}']);
  });
});

describe('managed fields: updates', () => {
  it('gives the writer what it changed, and takes it from others', () => {
    const before = { data: { a: '1', b: '1' }, items: [{ name: 'x', image: 'i' }] };
    const first = update(rules, {}, before, nobody, updater('one'), TIME);
    expect(owned(first, updater('one'))).toEqual({
      'f:data': { '.': {}, 'f:a': {}, 'f:b': {} },
      'f:items': { '.': {}, 'k:{"name":"x"}': { '.': {}, 'f:image': {}, 'f:name': {} } },
    });
    const second = update(
      rules,
      before,
      { data: { a: '2', b: '1' }, items: [{ name: 'x', image: 'j' }] },
      first,
      updater('two'),
      TIME,
    );
    expect(owned(second, updater('two'))).toEqual({
      'f:data': { 'f:a': {} },
      'f:items': { 'k:{"name":"x"}': { 'f:image': {} } },
    });
    expect(owned(second, updater('one'))).toEqual({
      'f:data': { '.': {}, 'f:b': {} },
      'f:items': { '.': {}, 'k:{"name":"x"}': { '.': {}, 'f:name': {} } },
    });
  });

  it('lets nobody own what is gone, and what the rules ignore', () => {
    const first = update(rules, {}, { data: { a: '1' }, count: 1 }, nobody, updater('one'), TIME);
    const second = update(
      rules,
      { data: { a: '1' }, count: 1 },
      { count: 1, status: { seen: 1 } },
      first,
      updater('two'),
      TIME,
    );
    expect(owned(second, updater('one'))).toEqual({ 'f:count': {} });
    const ignoring = update(
      { type, ignored: FieldSet.fields(['status']) },
      {},
      { status: { seen: 1 }, count: 2 },
      nobody,
      updater('one'),
      TIME,
    );
    expect(owned(ignoring, updater('one'))).toEqual({ 'f:count': {} });
  });

  it('keeps appliers and updaters of one name apart, and changes nothing when nothing changed', () => {
    const { object, managed } = applied({}, { data: { a: '1' } }, nobody, 'same');
    const both = update(rules, object, { data: { a: '1', b: '2' } }, managed, updater('same'), TIME);
    expect([...both.values()].map(({ operation }) => operation)).toEqual(['Apply', 'Update']);
    expect(update(rules, object, { data: { a: '1' } }, managed, updater('x'), TIME)).toBe(managed);
  });
});

describe('managed fields: apply', () => {
  it('refuses to change what others own, in the words of the server', () => {
    const live = { data: { a: '1', b: '1' }, count: 1 };
    const managed = update(rules, {}, live, nobody, updater('kubectl-create'), TIME);
    expect(messageOf(live, { count: 2 }, managed, 'me')).toBe(
      'Apply failed with 1 conflict: conflict with "kubectl-create" using v1: .count',
    );
    expect(messageOf(live, { count: 2, data: { a: '3' } }, managed, 'me')).toBe(
      'Apply failed with 2 conflicts: conflicts with "kubectl-create" using v1:\n- .count\n- .data.a',
    );
    const two = applied(live, { data: { c: '1' } }, managed, 'alice');
    expect(messageOf(two.object, { data: { a: '3', c: '3' } }, two.managed, 'me')).toBe(
      'Apply failed with 2 conflicts: conflicts with "alice":\n- .data.c\nconflicts with "kubectl-create" using v1:\n- .data.a',
    );
  });

  it('names items of lists by their keys', () => {
    const live = {
      items: [{ name: 'web', image: 'a', ports: [{ port: 80, protocol: 'TCP', name: 'x' }] }],
      tags: ['t'],
    };
    const managed = update(rules, {}, live, nobody, { ...updater('k'), subresource: 'scale' }, TIME);
    expect(messageOf(live, { items: [{ name: 'web', ports: [{ port: 80, name: 'y' }] }] }, managed, 'me')).toBe(
      'Apply failed with 1 conflict: conflict with "k" with subresource "scale" using v1: .items[name="web"].ports[port=80,protocol="TCP"].name',
    );
  });

  it('takes over when forced', () => {
    const first = applied({}, { data: { a: '1', b: '1' } }, nobody, 'alice');
    const second = applied(first.object, { data: { b: '2' } }, first.managed, 'bob', true);
    expect(second.object).toEqual({ data: { a: '1', b: '2' } });
    expect(owned(second.managed, applier('alice'))).toEqual({ 'f:data': { 'f:a': {} } });
    expect(owned(second.managed, applier('bob'))).toEqual({ 'f:data': { 'f:b': {} } });
  });

  it('takes away what was dropped, unless somebody else owns it', () => {
    const first = applied(
      {},
      {
        data: { a: '1', b: '1' },
        items: [
          { name: 'x', image: 'i' },
          { name: 'y', image: 'i' },
        ],
        tags: ['p', 'q'],
        inner: { a: '1' },
      },
      nobody,
      'alice',
    );
    const shared = applied(
      first.object,
      { data: { b: '1' }, items: [{ name: 'y' }], tags: ['q'] },
      first.managed,
      'bob',
    );
    expect(shared.object).toBe(first.object);
    const { object } = applied(shared.object, { count: 1 }, shared.managed, 'alice');
    expect(object).toEqual({ data: { b: '1' }, items: [{ name: 'y' }], tags: ['q'], count: 1 });
  });

  it('keeps what nobody owns in an item that stays, and takes a struct that nobody else is in', () => {
    const first = applied({}, { inner: { a: '1' }, items: [{ name: 'x', image: 'i' }] }, nobody, 'alice');
    const live = { inner: { a: '1', b: 'default' }, items: [{ name: 'x', image: 'i', args: ['default'] }] };
    expect(applied(live, { items: [{ name: 'x' }] }, first.managed, 'alice').object).toEqual({
      items: [{ name: 'x', args: ['default'] }],
    });
  });

  it('owns and replaces atomic lists, maps and structs as a whole', () => {
    const first = applied({}, { order: ['a', 'b'], selector: { x: '1' }, whole: { a: '1', b: '1' } }, nobody, 'alice');
    expect(owned(first.managed, applier('alice'))).toEqual({ 'f:order': {}, 'f:selector': {}, 'f:whole': {} });
    expect(messageOf(first.object, { order: ['a', 'b', 'c'], selector: { y: '1' } }, first.managed, 'bob')).toContain(
      '- .order\n- .selector',
    );
    expect(applied(first.object, { order: ['c'], whole: { a: '2' } }, first.managed, 'alice').object).toEqual({
      order: ['c'],
      whole: { a: '2' },
    });
  });

  it('has no time for who only agrees, and a new one for who writes', () => {
    const first = applied({}, { data: { a: '1' } }, nobody, 'alice');
    const second = applied(first.object, { data: { a: '1' } }, first.managed, 'carol');
    expect(encodeManaged(second.managed).map(({ manager, time }) => [manager, time])).toEqual([
      ['carol', undefined],
      ['alice', TIME],
    ]);
  });

  it('forgets an applier that says nothing', () => {
    const first = applied({}, { data: { a: '1' } }, nobody, 'alice');
    expect(applied(first.object, {}, first.managed, 'alice')).toEqual({ object: {}, managed: new Map() });
  });

  it('merges lists in the order of the configuration and leaves others where they are', () => {
    const names = (list: string): unknown => ({ items: list.split('').map((name) => ({ name })) });
    expect(mergeValues(type, names('abc'), names('ca'))).toEqual(names('bca'));
    expect(mergeValues(type, names('abc'), names('xb'))).toEqual(names('axbc'));
    expect(mergeValues(type, names('abc'), names('cx'))).toEqual(names('abcx'));
    expect(mergeValues(type, names('ab'), names('cd'))).toEqual(names('abcd'));
  });
});

describe('managed fields: what cannot be merged', () => {
  it('says which field is not declared, of the wrong type, without its key or there twice', () => {
    expect(schemaErrors(type, { foo: 1, count: 'x', data: { a: 1 }, order: 'a', inner: 5 })).toEqual([
      '.count: expected numeric (int or float), got string',
      '.data.a: expected string, got &value.valueUnstructured{Value:1}',
      '.foo: field not declared in schema',
      '.inner: expected map, got &{5}',
      '.order: expected list, got &{a}',
    ]);
    expect(schemaErrors(type, { items: [{ image: 'x' }, { name: 'a' }, { name: 'a' }] })).toEqual([
      '.items: element 0: associative list with keys has an element that omits key field "name" (and doesn\'t have default value)',
      '.items: duplicate entries for key [name="a"]',
    ]);
  });
});

const words = fc.constantFrom('a', 'b', 'c');
const some = { minLength: 1 };
const map = fc.dictionary(words, words, { minKeys: 1 });
// Generates no empty lists, because they're dropped when an object is stored.
const config = fc.record(
  {
    data: map,
    count: fc.integer({ min: 0, max: 2 }),
    tags: fc.uniqueArray(words, some),
    order: fc.array(words, some),
    selector: map,
    inner: fc.record({ a: words, b: words }, { requiredKeys: ['a'] }),
    items: fc.uniqueArray(
      fc.record({ name: words, image: words, args: fc.array(words, some) }, { requiredKeys: ['name'] }),
      { ...some, selector: ({ name }) => name },
    ),
  },
  { requiredKeys: [] },
);
const write = fc.record({
  who: fc.constantFrom('alice', 'bob', 'carol'),
  config,
  kind: fc.constantFrom('apply', 'update'),
});

interface World {
  readonly object: unknown;
  readonly managed: Managed;
}

function after(writes: readonly { who: string; config: unknown; kind: string }[]): World {
  return writes.reduce<World>(
    ({ object, managed }, { who, config: said, kind }) => {
      if (kind === 'update') return { object: said, managed: update(rules, object, said, managed, updater(who), TIME) };
      return applied(object, said, managed, who, true);
    },
    { object: {}, managed: nobody },
  );
}

describe('managed fields: always', () => {
  it('an apply is idempotent', async () => {
    await fc.assert(
      fc.property(fc.array(write, { maxLength: 5 }), config, (writes, said) => {
        const before = after(writes);
        const once = applied(before.object, said, before.managed, 'alice', true);
        const twice = applied(once.object, said, once.managed, 'alice');
        expect(twice.object).toBe(once.object);
        expect(encodeManaged(twice.managed)).toEqual(encodeManaged(once.managed));
      }),
    );
  });

  it('what was applied is so, and the applier owns exactly it', async () => {
    await fc.assert(
      fc.property(fc.array(write, { maxLength: 5 }), config, (writes, said) => {
        const before = after(writes);
        const { object, managed } = applied(before.object, said, before.managed, 'alice', true);
        const { modified, added } = compareValues(type, object, mergeValues(type, object, said));
        expect(modified.union(added).isEmpty).toBe(true);
        expect((managed.get(identityOf(applier('alice')))?.set ?? FieldSet.empty).equals(fieldSetOf(type, said))).toBe(
          true,
        );
      }),
    );
  });

  it('after a forced apply, nobody else owns what it changed', async () => {
    await fc.assert(
      fc.property(fc.array(write, { maxLength: 5 }), config, (writes, said) => {
        const before = after(writes);
        const { object, managed } = applied(before.object, said, before.managed, 'dave', true);
        const { modified, added } = compareValues(type, before.object, object);
        for (const [id, { set: theirs }] of managed)
          if (id !== identityOf(applier('dave'))) expect(theirs.intersect(modified.union(added)).isEmpty).toBe(true);
      }),
    );
  });

  it('every conflict is about a field that its owner owns and the configuration says', async () => {
    await fc.assert(
      fc.property(fc.array(write, { maxLength: 5 }), config, (writes, said) => {
        const { object, managed } = after(writes);
        const outcome = apply(rules, object, said, managed, applier('dave'), TIME, false);
        if (!isConflicts(outcome)) return;
        const saidSet = fieldSetOf(type, said).withNamedFields(type);
        for (const { owner, path } of outcome) {
          expect(owner.set.has(path)).toBe(true);
          expect(saidSet.has(path)).toBe(true);
        }
      }),
    );
  });

  it('the sets of a comparison share nothing, and equal objects have none', async () => {
    await fc.assert(
      fc.property(config, config, (a, b) => {
        const { added, modified, removed } = compareValues(type, a, b);
        for (const [x, y] of [
          [added, modified],
          [added, removed],
          [modified, removed],
        ])
          expect(x.intersect(y).isEmpty).toBe(true);
        const same = compareValues(type, a, structuredClone(a));
        expect([same.added.isEmpty, same.modified.isEmpty, same.removed.isEmpty]).toEqual([true, true, true]);
      }),
    );
  });

  it('sets obey the laws of sets', async () => {
    await fc.assert(
      fc.property(config, config, (a, b) => {
        const [x, y] = [fieldSetOf(type, a), fieldSetOf(type, b)];
        expect(x.minus(y).union(x.intersect(y)).equals(x)).toBe(true);
        expect(x.union(y).minus(y).equals(x.minus(y))).toBe(true);
        expect(x.minus(y).intersect(y).isEmpty).toBe(true);
        expect(decodeFieldsV1(encodeFieldsV1(x))!.equals(x)).toBe(true);
      }),
    );
  });
});
