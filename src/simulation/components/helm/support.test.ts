import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { splitNames } from '../../contracts/support.ts';
import type { Flag } from '../kubectl/arguments/flags.ts';
import { commonFlags } from './flags.ts';
import { commands } from './run.ts';
import { helmFlags, helmSupport } from './support.ts';

const real = readFileSync(new URL('../../../../tests/fixtures/helm-flags.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line.startsWith('helm'))
  .map((line) => line.split(':'))
  .map(([path, flags]) => ({ path, words: splitNames(path).slice(1), flags: splitNames(flags) }));
const simulated = real.filter(({ words }) => words.every((word) => helmSupport.check(word).status !== 'unsupported'));
const realNames = simulated.flatMap(({ flags }) => flags.map((flag) => `--${flag.replace(/[/=?].*/, '')}`));
/** Helm accepts these, but its help hides them. */
const DEPRECATED = ['--atomic', '--force', '--validate'];

const spelled = ({ name, short, kind }: Flag): string =>
  `${name}${short ? `/${short}` : ''}${kind === 'bool' ? '' : kind === 'optional' ? '?' : '='}`;

test('every real command and flag is declared', () => {
  expect(helmSupport.undeclared(real.flatMap(({ words }) => words.slice(0, 1)))).toEqual([]);
  expect(helmFlags.undeclared(realNames)).toEqual([]);
});

test('no other flag is declared', () =>
  expect(helmFlags.names.filter((name) => !realNames.includes(name))).toEqual(DEPRECATED));

test.each(simulated)('$path has exactly the real flags, shorthands and kinds of values', ({ words, flags }) => {
  const command = commands.find(({ name }) => name.split(' ').every((part, i) => part.split('|').includes(words[i])));
  const own = words.length === 0 ? commonFlags : (command!.flags ?? []);
  expect(new Set(own.filter(({ deprecated }) => !deprecated).map(spelled))).toEqual(new Set(flags));
});
