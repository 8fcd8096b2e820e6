import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LimitError } from '../limit-error.ts';
import { compileBacktracking } from './backtracking.ts';
import { compileGoRegExp, compileRegExp, SafeRegExp } from './safe-regexp.ts';
import { parseRegExp } from './syntax.ts';

const safeMatches = (expression: SafeRegExp, text: string) =>
  Array.from(expression.matchAll(text), ({ index, groups }) => [index, ...groups]);
const nativeMatches = (source: string, flags: string, text: string) =>
  Array.from(text.matchAll(new RegExp(source, `g${flags}`)), (match) => [match.index, ...match]);

describe('matches what the native RegExp matches', () => {
  it.each([
    ['([0-9]{1,3}\\.){3}([0-9]+)', 'at 10.244.1.7:80'],
    ['a[^]b|x[]', 'a\nb x'],
    ['.+', 'one\r\ntwo'],
    ['\\s+|[\\s,]x|\\S', 'a\v\u00a0b,x'],
    ['\\u00e9\\x41\\q\\-\\/\\한', 'éAq-/한'],
    ['[[a]+{x}]', '[a{x}]'],
    ['^a|b$', 'aab\nb'],
    ['(?<year>\\d+)-\\k<year>', '20-21 21-21'],
    ['(?<=\\$)(\\d+)(?!px)', '$12px $3'],
    ['(?<=(\\d+)(\\d+))$', '1053'],
    ['(?=😀)😀a', 'x😀a'],
    ['a{1001}', 'a'.repeat(1002)],
  ])('%s', (source, text) => {
    expect(safeMatches(compileRegExp(source)!, text)).toEqual(nativeMatches(source, '', text));
  });

  const pieces = String.raw`a B . (a) (a|b) [ab] [^a] a* b+ a*? (ab)? (a|ab) ^ $ \b a{2} (b|c){1,2} (.+?) | (?=a) (?!b)
    (?<=ab) (?<!a) (.)\1 (?:a*)+b`.split(/\s+/);

  it('on both engines, for random patterns', async () => {
    const source = fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 5 }).map((all) => all.join(''));
    const text = fc.string({ unit: fc.constantFrom('a', 'b', 'c', 'A', ' '), maxLength: 10 });
    await fc.assert(
      fc.property(source, text, fc.boolean(), (source, text, ignoresCase) => {
        const expected = nativeMatches(source, ignoresCase ? 'i' : '', text);
        const backtracking = new SafeRegExp(source, compileBacktracking(parseRegExp(source), ignoresCase));
        for (const expression of [compileRegExp(source, ignoresCase)!, backtracking]) {
          expect(safeMatches(expression, text)).toEqual(expected);
          expect(expression.test(text)).toBe(expected.length > 0);
        }
      }),
      { seed: 1, numRuns: 400 },
    );
  });

  it('when it replaces and splits', () => {
    expect(compileRegExp('x*')!.replace('axxb', () => '-')).toBe('axxb'.replace(/x*/g, '-'));
    expect(compileRegExp('a')!.replace('aaa', (_, ordinal) => String(ordinal), 2)).toBe('12a');
    expect(compileRegExp(',*')!.split(',a,,bc,')).toEqual(',a,,bc,'.split(/,*/));
  });
});

describe('patterns that backtrack exponentially', () => {
  const text = `${'a'.repeat(5_000)}!`;

  it.each(['^(a+)+$', '^((a+))+$', '^(([a-z]+)( ?))+$', '.*a.*a.*a.*a.*a.*b', '^(a|aa)*$'])('%s ends', (source) => {
    expect(compileRegExp(source)!.exec(text)).toBeUndefined();
    expect((compileGoRegExp(source) as SafeRegExp).test(text)).toBe(false);
  });

  it.each(['^(a+)+\\1$', '^(?=(a|aa)*$)', '(?<=b(a+)+)!'])('%s exceeds the step budget', (source) => {
    expect(() => compileRegExp(source)!.test(text)).toThrow(LimitError);
  });
});

it.each(['(', 'a**', '[z-a]', '(a)\\2', '(?i:a)', '((a{999}){999}){999}', `${'('.repeat(999)}${')'.repeat(999)}`])(
  'rejects invalid or oversized pattern %#',
  (source) => expect(compileRegExp(source)).toBeUndefined(),
);
