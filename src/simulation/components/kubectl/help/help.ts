import { type Flag, globalFlags } from '../arguments/flags.ts';
import type { Command } from '../command.ts';
import { flagVerdict } from '../flag-support.ts';
import { manuals } from './commands.ts';
import { flagSummaries } from './flags.ts';

const byName = <T extends { readonly name: string }>(list: readonly T[]): T[] =>
  [...list].sort((a, b) => (a.name < b.name ? -1 : 1));

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [`${title}:`, ...lines, ''] : [];

/** The options that every command takes. */
export const helpOfGlobals = (): string => flagLines(globalFlags, '').join('\n');

/**
 * The text of `--help`. `path` is `kubectl` and the command's words.
 * Differs: help has a summary, examples and the meaning of common flags in Kubeglass's own words, instead of kubectl's
 * long descriptions.
 */
export function helpOf(command: Command, path: string): string {
  const words = path.replace(/^kubectl ?/, '');
  const [summary, args = '', ...examples] = manuals[words] ?? ['kubectl controls the Kubernetes cluster manager'];
  const subcommands = byName(command.subcommands ?? []);
  const width = Math.max(...subcommands.map(({ name }) => name.length));
  const listed = subcommands.map(({ name }) => `  ${name.padEnd(width)}  ${manuals[`${words} ${name}`.trim()][0]}`);
  const usages = [...(command.run ? [args] : []), ...(subcommands.length > 0 ? ['COMMAND'] : [])];
  return [
    `${summary}.\n`,
    ...section(
      'Examples',
      examples.map((example) => `  ${path} ${example}`),
    ),
    ...section('Available Commands', listed),
    ...section('Options', flagLines(command.flags ?? [], words)),
    ...section(
      'Usage',
      usages.map((usage) => `  ${path} ${`${usage} [options]`.trim()}`),
    ),
    ...(subcommands.length > 0 ? [`Run "${path} COMMAND --help" to learn about a command.`] : []),
    'Run "kubectl options" for the flags that every command accepts.',
  ].join('\n');
}

function flagLines(flags: readonly Flag[], words: string): string[] {
  return byName(flags).map((flag) => {
    const { name, short } = flag;
    const summary = flagVerdict(words, flag).note
      ? 'Not simulated.'
      : (flagSummaries[`${words} --${name}`] ?? flagSummaries[name]);
    return `    ${short ? `-${short}, ` : ''}--${name}=${fallbackOf(flag)}${summary ? `:\n        ${summary}` : ''}`;
  });
}

function fallbackOf({ kind, fallback = '' }: Flag): string {
  if (kind === 'strings' || kind === 'texts') return '[]';
  return kind === 'text' || kind === 'optional' ? `'${fallback}'` : fallback;
}
