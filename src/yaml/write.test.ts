import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { oddValue } from '../../tests/harness/yaml-values.ts';
import { readYaml, toYaml } from './index.ts';

describe('toYaml', () => {
  it('prints as kubectl does: sorted keys, lists under their key, quotes only where needed', () => {
    const object = {
      kind: 'Pod',
      apiVersion: 'v1',
      metadata: { name: 'web', labels: {}, creationTimestamp: null },
      spec: {
        containers: [{ name: 'c', image: 'nginx:1', args: ['-x', '80', 'yes'], ports: [{ containerPort: 80 }] }],
        nodeName: '',
      },
    };
    expect(toYaml(object)).toBe(`apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: null
  labels: {}
  name: web
spec:
  containers:
  - args:
    - -x
    - "80"
    - "yes"
    image: nginx:1
    name: c
    ports:
    - containerPort: 80
  nodeName: ""
`);
  });

  it.each([
    ['a: b', "'a: b'"],
    ['- a', "'- a'"],
    ["it's", "it's"],
    ['# no', "'# no'"],
    ['true', '"true"'],
    ['on', '"on"'],
    ['1_000', '"1_000"'],
    ['1.5', '"1.5"'],
    ['0x1F', '"0x1F"'],
    ['2024-01-01', '"2024-01-01"'],
    ['2025-01-01T00:00:00Z', '"2025-01-01T00:00:00Z"'],
    ['a #b', "'a #b'"],
    ['tab\tin', '"tab\\tin"'],
    [' lead', "' lead'"],
    ['*', "'*'"],
    ['null', '"null"'],
    ['~', '"~"'],
    ['a:b', 'a:b'],
    ['1:30', '"1:30"'],
    ['서울', '서울'],
    ['😀', '"\\U0001F600"'],
  ])('quotes %j as %s', (text, printed) => {
    expect(toYaml({ k: text })).toBe(`k: ${printed}\n`);
  });

  it('prints many lines as a block', () => {
    expect(toYaml({ k: 'a\nb\n' })).toBe('k: |\n  a\n  b\n');
    expect(toYaml({ k: 'a\nb' })).toBe('k: |-\n  a\n  b\n');
    expect(toYaml({ k: 'a\n\n' })).toBe('k: |+\n  a\n\n');
  });

  it('folds long text at a space behind column 80', () => {
    const text = `${'word '.repeat(30)}end`;
    const written = toYaml({ message: text });
    expect(written.trimEnd().split('\n').length).toBeGreaterThan(1);
    expect(readYaml(written)).toEqual({ message: text });
  });

  it('puts numbers in names in their order', () => {
    expect(toYaml({ a10: 1, a2: 1, aB: 1, a_b: 1 })).toBe('a_b: 1\na2: 1\na10: 1\naB: 1\n');
  });

  it('is read back as what it was, whatever that is', async () => {
    await fc.assert(
      fc.property(oddValue, (value) => {
        expect(readYaml(toYaml(value))).toEqual(value);
      }),
      { numRuns: 2000, seed: 1 },
    );
  });
});
