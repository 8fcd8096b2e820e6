import { splitNames, type Verdict } from '../../contracts/support.ts';
import { type KubeadmContext, KubeadmError } from './context.ts';
import { earlierFlags, kubeadmFlags, switches } from './flag-support.ts';
import { checkVersion, report } from './usual-settings.ts';

/** A command's parsed arguments, and its flags by their long names. A switch that is off is absent, unless it's on by default. */
export interface Given {
  readonly words: readonly string[];
  readonly flags: ReadonlyMap<string, string>;
}

const longNames: ReadonlyMap<string, string> = new Map(
  Object.entries({ '-f': '--force', '-h': '--help', '-o': '--output', '-v': '--v', '-y': '--yes' }),
);
/** Flags that can be repeated. */
const LISTS = ['--ignore-preflight-errors', '--skip-phases'];
const ON_BY_DEFAULT = ['--certificate-renewal', '--etcd-upgrade'];

function verdictOf({ self }: KubeadmContext, command: string, name: string): Verdict {
  if (self.engine.leniency.ignoresKubeadmSettings) {
    const known = earlierFlags[command.split('/')[0]];
    const isKnown = known === undefined || splitNames(`${known} --v --rootfs --help`).includes(name);
    return { status: isKnown ? 'implemented' : 'unknown' };
  }
  const own = kubeadmFlags.check(`${command}/${name}`);
  return own.status === 'unknown' ? kubeadmFlags.check(`any/${name}`) : own;
}

/** With `ignoresKubeadmSettings`, the only phase that can be skipped is `addon`. */
function withoutIgnored(flags: ReadonlyMap<string, string>): Given['flags'] {
  const read = new Map([...flags].filter(([name]) => !['--config', '--help', '--skip-phases'].includes(name)));
  return flags.get('--skip-phases')?.includes('addon') ? read.set('--skip-phases', 'addon') : read;
}

/** Splits `--flag=value`, `-o=value` and `-ovalue`. */
function splitFlag(word: string): readonly [name: string, value: string | undefined] {
  const [, name, value] = (word.startsWith('--') ? /^([^=]*)(?:=(.*))?$/s : /^(..)(?:=?(.+))?$/s).exec(word)!;
  return [longNames.get(name) ?? name, value];
}

/**
 * Parses the flags of a command such as `token/create`, and prints the notes on those that aren't simulated. Source:
 * spf13/pflag v1.0, FlagSet.Parse.
 */
export function readFlags(context: KubeadmContext, command: string, argv: readonly string[]): Given {
  const words: string[] = [];
  const flags = new Map<string, string>();
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at];
    if (!word.startsWith('-') || word === '-') {
      words.push(word);
      continue;
    }
    const [name, attached] = splitFlag(word);
    if (verdictOf(context, command, name).status === 'unknown')
      throw new KubeadmError(
        word.startsWith('--') ? `unknown flag: ${name}` : `unknown shorthand flag: '${word[1]}' in ${word}`,
      );
    const value = attached ?? (switches.has(name) ? 'true' : argv[++at]);
    if (value === undefined) throw new KubeadmError(`flag needs an argument: ${word}`);
    if (switches.has(name) && value === 'false' && !ON_BY_DEFAULT.includes(name)) flags.delete(name);
    else flags.set(name, LISTS.includes(name) && flags.has(name) ? `${flags.get(name)},${value}` : value);
  }
  if (context.self.engine.leniency.ignoresKubeadmSettings) return { words, flags: withoutIgnored(flags) };
  if (flags.has('--help')) return { words, flags };
  checkMixed(flags);
  checkVersion(context, flags.get('--kubernetes-version'));
  for (const [name, value] of flags) report(context, verdictOf(context, command, name), name, value);
  return { words, flags };
}

const WITH_CONFIG =
  /^--(config|ignore-preflight-errors|dry-run|kubeconfig|node-name|upload-certs|print-join-command|rootfs|v|yes|force|output|allow-.*|skip-.*)$/;

/** Source: kubernetes v1.32 cmd/kubeadm/app/apis/kubeadm/validation/validation.go, ValidateMixedArguments. */
function checkMixed(flags: Given['flags']): void {
  const mixed = flags.has('--config') ? [...flags.keys()].filter((name) => !WITH_CONFIG.test(name)) : [];
  if (mixed.length > 0)
    throw new KubeadmError(`can not mix '--config' with arguments [${mixed.map((name) => name.slice(2)).join(' ')}]`);
}
