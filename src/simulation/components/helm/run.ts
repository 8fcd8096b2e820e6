import { splitNames } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import { bool, text } from '../kubectl/arguments/flags.ts';
import { KubectlError } from '../kubectl/errors.ts';
import { openSession } from '../kubectl/run.ts';
import { HELM_VERSION } from './chart/objects.ts';
import type { Command, Helm, HelmContext } from './command.ts';
import { chartCommands } from './commands/charts.ts';
import { dependencyCommands } from './commands/dependencies.ts';
import { installCommands } from './commands/install.ts';
import { releaseCommands } from './commands/releases.ts';
import { repositoryCommands } from './commands/repositories.ts';
import { templateCommands } from './commands/template.ts';
import { fail, HelmError, messageOf } from './error.ts';
import { commonFlags, parseLine } from './flags.ts';
import { helmFlags, helmSupport } from './support.ts';

const version: Command = {
  name: 'version',
  usage: '',
  summary: 'Print the version of Helm that is simulated',
  flags: [bool('short'), text('template')],
  offline: true,
  *run({ session, flags }) {
    session.line(
      flags.bool('short') ? `${HELM_VERSION}+kubeglass` : `version.BuildInfo{Version:"${HELM_VERSION}+kubeglass"}`,
    );
  },
};

export const commands = [
  ...installCommands,
  ...releaseCommands,
  ...templateCommands,
  ...chartCommands,
  ...dependencyCommands,
  ...repositoryCommands,
  version,
];

/** The flags that choose the connection, and kubectl's names for them. */
const connectionFlags = {
  namespace: 'namespace',
  'kube-context': 'context',
  'kube-as-user': 'as',
  'kube-as-group': 'as-group',
  'kube-token': 'token',
};

const pathOf = ({ name }: Command): string => `helm ${name.replace(/\|\S*/g, '')}`;
const usageOf = (command: Command): string =>
  `Usage:  ${[pathOf(command), command.usage, '[flags]'].filter(Boolean).join(' ')}`;

/** The commands that start with the line's words, and the rest of the line. */
function match(argv: readonly string[]): { readonly found: readonly Command[]; readonly rest: readonly string[] } {
  const rest = argv[0] === 'help' ? [...argv.slice(1), '--help'] : [...argv];
  const takesValue = (word = ''): boolean =>
    word === '-n' || commonFlags.some(({ name, kind }) => word === `--${name}` && kind !== 'bool');
  let found: readonly Command[] = commands;
  for (let level = 0; found.length > 1; level++) {
    const at = rest.findIndex((word, i) => !word.startsWith('-') && !takesValue(rest[i - 1]));
    if (at < 0) break;
    const [[word], parent] = [
      rest.splice(at, 1),
      pathOf(found[0])
        .split(' ')
        .slice(0, level + 1)
        .join(' '),
    ];
    found = found.filter(({ name }) => name.split(' ')[level].split('|').includes(word));
    if (found.length === 0)
      fail(
        helmSupport.check(word, `${parent} ${word}`).note ??
          `unknown command "${word}" for "${parent}"\nRun '${parent} --help' for usage.`,
      );
  }
  return { found, rest };
}

function helpOf(found: readonly Command[]): string {
  if (found.length > 1)
    return `${found.map((one) => `  ${pathOf(one).padEnd(24)}${one.summary}\n`).join('')}\nAdd --help to a command to see its flags.\n`;
  const flags = [...(found[0].flags ?? []), ...commonFlags].filter(
    ({ name, deprecated }) => !deprecated && helmFlags.check(`--${name}`).status === 'implemented',
  );
  const lines = flags.map(
    ({ name, short, kind }) =>
      `  ${short ? `-${short},` : '   '} --${name}${kind === 'bool' || kind === 'optional' ? '' : ' VALUE'}\n`,
  );
  return `${found[0].summary}.\n\n${usageOf(found[0])}\n\nFlags:\n${lines.join('')}`;
}

function checkArguments(command: Command, args: readonly string[]): void {
  const names = splitNames(command.usage);
  const [min, max] = [
    names.filter((name) => !name.startsWith('[')).length,
    command.usage.includes('...') ? Infinity : names.length,
  ];
  const [bound, count] = args.length < min ? ['at least ', min] : ['at most ', max];
  const extra = args.length > max ? `; unexpected arguments: ${args.slice(max).join(', ')}` : '';
  if (args.length < min || args.length > max)
    fail(
      `"${pathOf(command)}" requires ${min === max ? '' : bound}${count || 'no'} argument${count === 1 ? '' : 's'}${extra}\n\n${usageOf(command)}`,
    );
}

function* execute(context: HelmContext, argv: readonly string[]): Process<void> {
  const { found, rest } = match(argv);
  if (found.length > 1 || rest.includes('--help') || rest.includes('-h'))
    return context.onOutput?.('stdout', helpOf(found));
  const [command] = found;
  const { args, flags } = parseLine(context, command, rest);
  checkArguments(command, args);
  if (context.connectionError !== undefined && !command.offline)
    fail(`kubernetes cluster unreachable: ${context.connectionError}`);
  const namespace = context.variables.get('HELM_NAMESPACE');
  const settings = Object.entries(connectionFlags).flatMap(([own, name]) =>
    flags
      .list(own)
      .filter(Boolean)
      .map((value) => `--${name}=${value}`),
  );
  const session = openSession(context, [...(namespace ? [`--namespace=${namespace}`] : []), ...settings]);
  session.err(flags.complaints());
  const helm: Helm = { context, session, flags, args };
  try {
    yield* command.run(helm);
  } catch (error) {
    helm.onInterrupt = undefined;
    fail([command.failure, messageOf(error)].filter(Boolean).join(': '));
  } finally {
    if (helm.onInterrupt) session.client.actor.spawn(quietly(helm.onInterrupt));
  }
}

function* quietly(process: Process<void>): Process<void> {
  try {
    yield* process;
  } catch (error) {
    messageOf(error);
  }
}

/** Runs one command line, without the word `helm`, as Helm 4 would. Returns the exit code. */
export function* runHelm(context: HelmContext, argv: readonly string[]): Process<number> {
  try {
    yield* execute(context, argv);
    return 0;
  } catch (error) {
    // A bug in Helm ends only the command, as one in kubectl does.
    const isExpected = error instanceof HelmError || error instanceof KubectlError;
    const message = (error as Error).message.replace(/^error: /i, '');
    context.onOutput?.('stderr', `${isExpected ? 'Error' : 'panic'}: ${message}\n`);
    return isExpected ? 1 : 2;
  }
}
