import { refuses } from '../../contracts/leniency.ts';
import type { Shell } from './shell.ts';

/** The names for `set -o`, with their letters. Source: bash(1), SHELL BUILTIN COMMANDS. */
const letters: ReadonlyMap<string, string | undefined> = new Map([
  ['allexport', 'a'],
  ['braceexpand', 'B'],
  ['emacs', undefined],
  ['errexit', 'e'],
  ['errtrace', 'E'],
  ['functrace', 'T'],
  ['hashall', 'h'],
  ['histexpand', 'H'],
  ['history', undefined],
  ['ignoreeof', undefined],
  ['interactive-comments', undefined],
  ['keyword', 'k'],
  ['monitor', 'm'],
  ['noclobber', 'C'],
  ['noexec', 'n'],
  ['noglob', 'f'],
  ['nolog', undefined],
  ['notify', 'b'],
  ['nounset', 'u'],
  ['onecmd', 't'],
  ['physical', 'P'],
  ['pipefail', undefined],
  ['posix', undefined],
  ['privileged', 'p'],
  ['verbose', 'v'],
  ['vi', undefined],
  ['xtrace', 'x'],
]);

/** Changes that would affect a script but aren't implemented. */
const unsupported = /^(-(keyword|noclobber|noexec|onecmd|posix|verbose)|\+braceexpand)$/;

/**
 * Turns an option on (`-`) or off (`+`). Returns an error message if it's unknown or unsupported.
 * @param flag A letter, or `o` followed by a space and a name.
 */
export function changeOption(shell: Shell, sign: string, flag: string): string | undefined {
  const isLong = flag.startsWith('o ');
  const name = isLong ? flag.slice(2) : [...letters].find(([, letter]) => letter === flag)?.[0];
  const isLenient = !refuses(shell.world.leniency, 3);
  if (name === undefined || !letters.has(name)) {
    if (isLenient) return undefined;
    if (!shell.isBash) return `illegal option ${sign}${flag}`;
    return isLong ? `${name}: invalid option name` : `${sign}${flag}: invalid option`;
  }
  if (!isLenient && unsupported.test(sign + name)) return `Kubeglass does not support the option ${sign}${flag}`;
  const key = letters.get(name) ?? name;
  if (sign === '-') shell.options.add(key);
  else shell.options.delete(key);
  shell.variables.exportsAll = shell.options.has('a');
  return undefined;
}

/** The output of `set -o`, or of `set +o`, which prints commands. */
export function listOptions(shell: Shell, sign: string): string {
  const lines = [...letters].map(([name, letter]) => {
    const isOn = shell.options.has(letter ?? name) || (name === 'braceexpand' && shell.isBash);
    return sign === '-' ? `${name.padEnd(15)}\t${isOn ? 'on' : 'off'}\n` : `set ${isOn ? '-' : '+'}o ${name}\n`;
  });
  return lines.join('');
}
