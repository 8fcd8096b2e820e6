import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readYaml } from '../../../yaml/index.ts';
import { editYaml, type Path } from './yaml-edit.ts';

test.each<[string, Path, unknown, string]>([
  ['a: 1   # one\nb: 2\n', ['a'], 'on', 'a: "on"   # one\nb: 2\n'],
  ['a: # none\n', ['a'], 1, 'a: 1 # none\n'],
  ['a: 3 # three\nb: 2', ['a'], [{ c: 1 }], 'a: # three\n  - {c: 1}\nb: 2'],
  ['a: # list\n- 1\n- 2\nb: 2\n', ['a'], [3], 'a: [3] # list\nb: 2\n'],
  ['a: |\n  # text\n\n# end\n', ['b', 'c'], 1, 'a: |\n  # text\nb: {c: 1}\n\n# end\n'],
  ['# only a comment', ['a'], 1, '# only a comment\na: 1\n'],
  ['---\n', ['a'], 1, '---\na: 1\n'],
  ['{"a": [1]}', ['a', 1], 2, '{"a": [1, 2]}'],
  ['a: &x {b: 1}\nc: *x\n', ['c', 'd'], 2, 'a: &x {b: 1}\nc: {b: 1, d: 2}\n'],
  ['a: &x {b: 1}\nc: *x\n', ['a'], undefined, 'a: &x {b: 1}\nc: *x\n'],
  ['a:\n- b: 1\n  c: 2\n', ['a', 0, 'b'], undefined, 'a:\n- c: 2\n'],
  ['a:\n-\n  b: 1\n# next\n- 2\n', ['a', 0], undefined, 'a:\n# next\n- 2\n'],
  ['a:\n- 1\n', ['a', 0], undefined, 'a: []\n'],
  ['a: [', ['a'], 1, 'a: ['],
])('%j with %j set to %j', (text, path, value, expected) => {
  expect(editYaml(text, path, value)).toBe(expected);
});

const documents = [
  `# top
name: x # name
list:
  # first
  - a: 1
    # inner
    b: [1, 2]
  - {a: 2, b: [3]} # second
map:
  a:
  b: >
    folded
# bottom
`,
  '# top\n{list: [{a: 1},\n  {b: 2}, ], map: {a: 1}, name: x}\n# bottom\n',
  '# top\nname: x\nlist:\n- a: 1\n-   b:\n    - 1\n# bottom',
];

type Data = Record<string | number, unknown>;

/** The same change, made to the data. */
function changeData(data: Data, [step, ...rest]: Path, value: unknown): void {
  if (rest.length === 0 && value !== undefined) return void (data[step!] = structuredClone(value));
  if (rest.length > 0) {
    if (value !== undefined) data[step!] ??= typeof rest[0] === 'number' ? [] : {};
    const child = data[step!] as Data | undefined;
    if (
      !child ||
      (value === undefined && rest.reduce<unknown>((at, name) => (at as Data)?.[name], child) === undefined)
    )
      return;
    changeData(child, rest, value);
    if (Array.isArray(child) || Object.keys(child).length > 0) return;
  }
  if (Array.isArray(data)) data.splice(step as number, 1);
  else delete data[step!];
}

test('any series of changes reads back as the changed data, and keeps the comments around it', async () => {
  const paths: Path[] = [['name'], ['map', 'a'], ['map', 'b'], ['new', 'a', 'b'], ['list', 0, 'a'], ['list', 0, 'b']];
  const value = fc.constantFrom<unknown[]>(undefined, 1, 'a: #b', [], ['x'], [{ a: [1] }], { a: { b: 'no' } });
  const changes = fc.array(
    fc.oneof(
      fc.tuple(fc.constantFrom(...paths), value),
      fc.tuple(fc.constant<Path>(['list', 0]), fc.constantFrom<unknown[]>(undefined, { a: 5, b: [6] })),
    ),
    { maxLength: 8 },
  );
  await fc.assert(
    fc.property(fc.constantFrom(...documents), changes, (original, steps) => {
      let text = original;
      const data = readYaml(text) as Data;
      for (const [path, next] of steps) {
        text = editYaml(text, path, next);
        changeData(data, path, next);
        expect(readYaml(text) ?? {}, text).toEqual(data);
      }
      expect(text).toMatch(/# top\n[^]*# bottom/);
    }),
    { numRuns: 200, seed: 1 },
  );
});
