import { toYaml } from '../../../yaml/index.ts';
import type { Process } from '../../engine/index.ts';
import { certs } from './certs.ts';
import { type Given, readFlags } from './command-line.ts';
import { config } from './config.ts';
import { KubeadmError, type KubeadmContext } from './context.ts';
import { kubeadmCommands, kubeadmFlags } from './flag-support.ts';
import { init } from './init.ts';
import { join } from './join.ts';
import { reset } from './reset.ts';
import { token } from './token.ts';
import { upgrade } from './upgrade/run.ts';
import { NotSimulated, report } from './usual-settings.ts';

/** `verb` is the rest of the command's name, such as `images/list`. */
type Command = (context: KubeadmContext, given: Given, verb: string) => Process<void>;

function* version({ out, self: { release } }: KubeadmContext, { flags }: Given): Process<void> {
  const format = flags.get('--output');
  const clientVersion = {
    major: '1',
    minor: release.version.slice(2),
    gitVersion: release.gitVersion,
    gitTreeState: 'clean',
    compiler: 'gc',
    platform: 'linux/amd64',
  };
  const fields = Object.entries(clientVersion).map(
    ([key, value]) => `${key[0].toUpperCase()}${key.slice(1)}:"${value}"`,
  );
  if (!format) return out(`kubeadm version: &version.Info{${fields.join(', ')}}\n`);
  if (format === 'short') return out(`${release.gitVersion}\n`);
  if (format !== 'json' && format !== 'yaml') throw new KubeadmError(`invalid output format: ${format}`);
  out(format === 'json' ? `${JSON.stringify({ clientVersion }, null, 2)}\n` : toYaml({ clientVersion }));
}

const commands: Readonly<Record<string, Command>> = { init, join, token, certs, upgrade, reset, config, version };

const usage = `kubeadm makes a cluster out of machines.

On the first machine:   kubeadm init --pod-network-cidr=10.244.0.0/16
On each other machine:  kubeadm join, with what init has printed

Available commands: ${Object.keys(commands).join(', ')}
`;

const isHelp = (word: string): boolean => word === '-h' || word === '--help';

/** Lists the simulated subcommands and flags of a command. */
function helpFor(command: string): string {
  const lines = [kubeadmCommands, kubeadmFlags].flatMap((support) =>
    support.names
      .filter((name) => name.startsWith(`${command}/`) && support.check(name).status === 'implemented')
      .map((name) => `  kubeadm ${name.replaceAll('/', ' ')}\n`),
  );
  return `Usage:\n  kubeadm ${command.replaceAll('/', ' ')} [flags]\n${lines.length > 0 ? `\nKubeglass simulates:\n${lines.join('')}` : ''}`;
}

/** Runs the command with the longest name that the words outside flags start with. */
function* dispatch(context: KubeadmContext, argv: readonly string[]): Process<void> {
  const words = argv.filter((word, at) => !word.startsWith('-') && !/^--?v$/.test(argv[at - 1] ?? ''));
  const command = [3, 2, 1]
    .map((length) => words.slice(0, length).join('/'))
    .find((name) => kubeadmCommands.check(name).status !== 'unknown');
  if (command === undefined) {
    if (!Object.hasOwn(commands, words[0])) throw new KubeadmError(`unknown command "${words[0]}" for "kubeadm"`);
    if (argv.some(isHelp)) return context.out(helpFor(words.join('/')));
    if (words.length === 1)
      throw new KubeadmError(`missing subcommand; "${words[0]}" is not meant to be run on its own`);
    throw new KubeadmError(`invalid subcommand: "${words.slice(1).join(' ')}"`);
  }
  report(context, kubeadmCommands.check(command), command);
  const [name, ...verb] = command.split('/');
  const { words: all, flags } = readFlags(context, command, argv);
  if (flags.has('--help')) return context.out(helpFor(command));
  yield* commands[name](context, { words: all.slice(verb.length + 1), flags }, verb.join('/'));
}

/** Runs kubeadm on its machine and returns the exit code. */
export function* runKubeadm(context: KubeadmContext, argv: readonly string[]): Process<number> {
  if (argv[0] === 'help' || argv.every((word) => word.startsWith('-'))) return (context.out(usage), 0);
  try {
    yield* dispatch(context, argv);
    return 0;
  } catch (error) {
    if (!(error instanceof KubeadmError)) throw error;
    if (error instanceof NotSimulated) return (context.err(`${error.message}\n`), 1);
    const prefix = context.self.release.has('KubeadmErrorPrefix') ? 'error: ' : '';
    context.err(`${prefix}${error.message}\nTo see the stack trace of this error execute with --v=5 or higher\n`);
    return 1;
  }
}
