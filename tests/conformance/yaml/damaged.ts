import * as fc from 'fast-check';

const signs = [
  ...' \n\t:-?#&*!|>\'"%@`[]{},0aé가\\~=.',
  ...['  ', '\n  ', '\n- ', ': ', '- ', '[a, b]', '{a: b}', '|\n', '"x"', "'y'", '\n\n', '# c\n', '&a ', '*a '],
  ...['!!str ', '<<: ', 'key: ', '? ', 'yes', '0644', '>-\n  '],
];

interface Damage {
  readonly at: number;
  readonly removed: number;
  readonly added: string;
}

/** Generates texts with a few characters removed or inserted, like typing mistakes. */
export const damaged = (texts: readonly string[]): fc.Arbitrary<string> =>
  fc
    .tuple(
      fc.constantFrom(...texts),
      fc.array(
        fc.record({
          at: fc.nat(1000),
          removed: fc.constantFrom(0, 0, 1, 3),
          added: fc.constantFrom('', ...signs),
        }),
        { minLength: 1, maxLength: 3 },
      ),
    )
    .map(([text, damages]) => damages.reduce(damage, text))
    .filter(isOneDocument);

function damage(text: string, { at, removed, added }: Damage): string {
  const from = at % (text.length + 1);
  return text.slice(0, from) + added + text.slice(from + removed);
}

/** Multi-document input and JSON are detected before the YAML parser runs. */
const isOneDocument = (text: string): boolean => !/^---/m.test(text) && !/^\s*\{/.test(text) && !text.includes('kind');
