import { KubeadmError } from './context.ts';

/** A command's parsed arguments and flags. */
export interface Given {
  readonly words: readonly string[];
  readonly flags: ReadonlyMap<string, string>;
}

/** Flags that every command takes. */
const common = ['--v=', '--rootfs=', '-h', '--help'];

/**
 * Parses `--flag=value`, `--flag value` and boolean flags. `known` lists the command's flags, with a trailing `=` on
 * those that take a value. Source: spf13/pflag v1.0, FlagSet.Parse.
 */
export function readFlags(argv: readonly string[], known: readonly string[]): Given {
  const all = [...known, ...common];
  const words: string[] = [];
  const flags = new Map<string, string>();
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at];
    if (!word.startsWith('-') || word === '-') words.push(word);
    else {
      const equals = word.indexOf('=');
      const name = equals < 0 ? word : word.slice(0, equals);
      if (all.includes(`${name}=`)) {
        const value = equals < 0 ? argv[++at] : word.slice(equals + 1);
        if (value === undefined) throw new KubeadmError(`flag needs an argument: ${name}`);
        flags.set(name, value);
      } else if (all.includes(name)) flags.set(name, equals < 0 ? 'true' : word.slice(equals + 1));
      else
        throw new KubeadmError(
          name.startsWith('--') ? `unknown flag: ${name}` : `unknown shorthand flag: '${name[1]}' in ${name}`,
        );
    }
  }
  return { words, flags };
}
