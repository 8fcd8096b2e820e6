import { expect, test } from 'vitest';
import { globalFlags } from '../arguments/flags.ts';
import { parseArguments } from '../arguments/parse.ts';
import type { Command } from '../command.ts';
import { commands } from '../commands.ts';
import { flagVerdict } from '../flag-support.ts';
import { rareCommands } from '../rare-commands.ts';
import { manuals } from './commands.ts';
import { flagSummaries } from './flags.ts';

const withPaths = (list: readonly Command[], prefix = ''): (readonly [string, Command])[] =>
  list.flatMap((one) => [
    [prefix + one.name, one] as const,
    ...withPaths(one.subcommands ?? [], `${prefix}${one.name} `),
  ]);
const all = new Map(withPaths([...commands, ...rareCommands]));

test('every command has a manual, and every manual has a command', () => {
  expect(Object.keys(manuals).sort()).toEqual([...all.keys()].sort());
});

test('examples use only flags that their command has', () => {
  for (const [path, [, , ...examples]] of Object.entries(manuals))
    for (const example of examples) {
      const flags = [...(all.get(path)!.flags ?? []), ...globalFlags];
      expect(() => parseArguments(example.split(' '), flags, path), `${path} ${example}`).not.toThrow();
    }
});

test('create, run and expose describe every flag and have examples', () => {
  for (const [path, { flags = [], run }] of all) {
    if (!/^(create|run|expose)\b/.test(path) || !run) continue;
    const missing = flags.filter(
      (flag) => !flagVerdict(path, flag).note && !(flagSummaries[`${path} --${flag.name}`] ?? flagSummaries[flag.name]),
    );
    expect(missing, path).toEqual([]);
    expect(manuals[path].length, path).toBeGreaterThan(2);
  }
});

test('every described flag exists', () => {
  const known = new Set(globalFlags.map(({ name }) => name));
  for (const [path, { flags = [] }] of all) for (const { name } of flags) known.add(name).add(`${path} --${name}`);
  expect(Object.keys(flagSummaries).filter((key) => !known.has(key))).toEqual([]);
});
