import { expect, test } from 'vitest';
import { outputFits } from './output-fits.ts';

const typed = { kind: 'typed', text: 'ls\n' } as const;
const printed = (text: string) => ({ kind: 'stdout', text }) as const;

test.each([
  ['nothing', [], true],
  ['lines that leave a row for the prompt', [typed, printed('a\n'), printed('b\n')], true],
  ['one line more', [typed, printed('a\nb\n'), printed('c\n')], false],
  ['a line that wraps', [typed, printed(`${'a'.repeat(21)}\n`)], false],
  ['a short output after a long one', [typed, printed('a\n'.repeat(9)), typed, printed('b\n')], true],
  ['a cleared screen', [typed, printed('a\n'.repeat(9)), { kind: 'clear', text: '' }], true],
] as const)('%s', (_, records, fits) => {
  expect(outputFits(records, { cols: 10, rows: 3 })).toBe(fits);
});
