import type { Credential } from '../../apimachinery/request.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import type { Process } from '../../engine/index.ts';
import { clientExpiryUs } from '../../kinds/certificates/expiry.ts';
import { parseGoDuration, quote } from '../../apimachinery/go-format.ts';
import { refuses } from '../../contracts/leniency.ts';
import type { Release } from '../../versions/index.ts';
import { globalFlags } from './arguments/flags.ts';
import { parseArguments, type ParsedLine } from './arguments/parse.ts';
import type { Command } from './command.ts';
import { contextNamed, readKubeconfig } from './commands/config/kubeconfig.ts';
import { commands } from './commands.ts';
import { fail, KubectlError } from './errors.ts';
import { flagVerdict } from './flag-support.ts';
import { causeOf } from './record.ts';
import { type KubectlContext, type Problem, Session } from './session.ts';
import { rareCommandsModule } from './lazy.ts';
import { suggestions } from './suggestions.ts';

/** A command's output and exit code. */
export interface KubectlResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly problems: readonly Problem[];
}

/**
 * Runs one kubectl command line (without the word `kubectl`), as the process's release of kubectl would: same text, same exit code, same
 * requests. `stdin` is what `-f -` reads.
 */
export function* runKubectl(context: KubectlContext, argv: readonly string[], stdin?: string): Process<KubectlResult> {
  let session = new Session(context, undefined, undefined, stdin);
  try {
    const { command, path, rest } = yield* find(argv, session.release);
    const line = parseArguments(
      rest,
      [
        ...(command.flags ?? []),
        ...globalFlags.filter((flag) => !command.flags?.some((own) => own.name === flag.name)),
      ],
      path,
    );
    session = sessionFor(context, command, line, stdin);
    session.err(line.flags.complaints());
    session.cause = causeOf(path, line);
    if (line.flags.bool('help')) yield* printHelp(session, command, path);
    else if (!command.run) yield* withoutSubcommand(session, command, path, line.args);
    else {
      checkRequired(command, line);
      if (readsSettings(context)) checkSimulated(session, command, path, line);
      const args = command.takesDashed || !line.dashed ? line.args : [...line.args, ...line.dashed];
      yield* command.run(session, { args, dashed: line.dashed, flags: line.flags, path });
    }
    return resultOf(session, 0);
  } catch (error) {
    if (!(error instanceof KubectlError)) return panicked(session, error);
    const text = session.release.has('LowerCaseUsageErrors')
      ? error.message.replace(/^Error:/, 'error:')
      : error.message;
    if (text !== '') session.err(text.endsWith('\n') ? text : `${text}\n`);
    return resultOf(session, error.exitCode);
  }
}

function sessionFor(context: KubectlContext, command: Command, line: ParsedLine, stdin?: string): Session {
  checkEntries(context, command, line);
  const credential = credentialOf(line, configuredCredential(context, command, line));
  if (context.tokenRefusal && credential?.token !== undefined && !command.offline) fail(context.tokenRefusal);
  const inChosenContext = inContext(context, command, line.flags.text('context'));
  const timeoutUs = requestTimeoutUs(line);
  return new Session(
    { ...inChosenContext, requestTimeoutUs: readsSettings(context) ? timeoutUs : undefined },
    credential,
    line.flags.changed('namespace') ? line.flags.text('namespace') : undefined,
    stdin,
  );
}

/** Connects another program as kubectl would with these global flags. Throws KubectlError. */
export const openSession = (context: KubectlContext, flags: readonly string[]): Session =>
  sessionFor(context, { name: '' }, parseArguments(flags, globalFlags, 'kubectl'));

/** Reports an exception as a kubectl panic, so that a bug in kubectl doesn't crash the simulation. */
function panicked(session: Session, error: unknown): KubectlResult {
  session.err(`panic: ${error instanceof Error ? error.message : String(error)}\n`);
  return resultOf(session, 2);
}

const resultOf = (session: Session, exitCode: number): KubectlResult => ({
  exitCode,
  stdout: session.stdout,
  stderr: session.stderr,
  problems: session.problems,
});

function* printHelp(session: Session, command: Command, path: string): Process<void> {
  session.line((yield* rareCommandsModule.load()).helpOf(command, path));
}

function checkSimulated({ context, leniency }: Session, command: Command, path: string, { flags }: ParsedLine): void {
  for (const [name, flag] of new Map([...globalFlags, ...(command.flags ?? [])].map((one) => [one.name, one]))) {
    if (!flags.changed(name) || flags.text(name) === flag.fallback) continue;
    if (!refuses(leniency, 9) && /^(overwrite|prune|resource-version)$/.test(name)) continue;
    const { status, note } = flagVerdict(path, flag);
    if (status === 'unsupported') fail(`--${name} is not simulated. Run the command without it.`);
    if (note) context.onNote?.(note);
  }
}

function* withoutSubcommand(session: Session, command: Command, path: string, args: readonly string[]): Process<void> {
  if (args.length > 0) fail(`unknown command "${args.join(' ')}"\nSee '${path} -h' for help and examples`);
  yield* printHelp(session, command, path);
  if (!command.helpIsAnswer) throw new KubectlError('', 1);
}

/** Source: spf13/cobra, ValidateRequiredFlags. */
function checkRequired(command: Command, line: ParsedLine): void {
  const missing = (command.flags ?? [])
    .filter((flag) => flag.required && !line.flags.changed(flag.name))
    .map((flag) => `"${flag.name}"`);
  if (missing.length > 0) fail(`required flag(s) ${missing.sort(compareStrings).join(', ')} not set`);
}

/** Applies the namespace of the kubeconfig's context. Commands that edit the kubeconfig tolerate a missing context. */
function inContext(context: KubectlContext, command: Command, chosen: string): KubectlContext {
  if (chosen === '' && context.namespace !== undefined && context.kubeconfig === undefined) return context;
  const config = readKubeconfig(context);
  const found = contextNamed(config, chosen || config['current-context']);
  if (!found && chosen !== '' && !command.offline)
    throw new KubectlError(`Error in configuration: context was not found for specified context: ${chosen}`);
  return { ...context, namespace: found?.context.namespace };
}

/** Whether the flags that aren't simulated, `--server`, `--request-timeout` and the kubeconfig's token can fail a command. */
const readsSettings = ({ client }: KubectlContext): boolean => refuses(client.actor.engine.leniency, 3);

/**
 * Validates `--user` and `--cluster`, which select kubeconfig entries, unless the command defines its own such flags.
 */
function checkEntries(context: KubectlContext, command: Command, { flags }: ParsedLine): void {
  const asked = (name: string): string =>
    command.offline || command.flags?.some((own) => own.name === name) ? '' : flags.text(name);
  const [user, cluster, server] = [asked('user'), asked('cluster'), readsSettings(context) ? asked('server') : ''];
  if (user === '' && cluster === '' && server === '') return;
  const config = readKubeconfig(context);
  if (server !== '' && !config.clusters.some((entry) => entry.cluster['server'] === server))
    fail("--server with an address that isn't in the kubeconfig is not simulated. Run the command without it.");
  if (user !== '' && !config.users.some(({ name }) => name === user)) fail(`auth info ${quote(user)} does not exist`);
  if (cluster !== '' && !config.clusters.some(({ name }) => name === cluster))
    fail(`no server found for cluster ${quote(cluster)}`);
}

/** `--request-timeout`, or undefined for 0. */
function requestTimeoutUs({ flags }: ParsedLine): number | undefined {
  const timeout = flags.text('request-timeout');
  const us = parseGoDuration(/^\d+$/.test(timeout) ? `${timeout}s` : timeout);
  if (us === undefined)
    fail(
      'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
    );
  return us > 0 ? Math.ceil(us) : undefined;
}

/** The credential of the kubeconfig's user. A client certificate takes precedence over a token. */
function configuredCredential(context: KubectlContext, command: Command, { flags }: ParsedLine): Credential {
  if (context.kubeconfig === undefined || command.offline || !readsSettings(context)) return {};
  const config = readKubeconfig(context);
  const chosen = command.flags?.some(({ name }) => name === 'user') ? '' : flags.text('user');
  const wanted = chosen || contextNamed(config, flags.text('context') || config['current-context'])?.context.user;
  const user = config.users.find(({ name }) => name === wanted)?.user ?? {};
  if (!user['client-certificate-data'] && !user['client-certificate']) return { token: user.token };
  return context.client.actor.engine.leniency.ignoresCertificateExpiry
    ? {}
    : { expiresUs: clientExpiryUs(user, (path) => context.readFile?.(path)) };
}

/** Builds the credential from `--as`, `--as-uid`, `--as-group` and `--token`. */
function credentialOf({ flags }: ParsedLine, { token: defaultToken, expiresUs }: Credential): Credential | undefined {
  const [user, token, uid, groups] = [
    flags.text('as'),
    flags.text('token') || defaultToken || '',
    flags.text('as-uid'),
    flags.list('as-group'),
  ];
  if (user === '' && (uid !== '' || groups.length > 0))
    throw new KubectlError(
      'error: requesting uid, groups or user-extra for kubernetes-admin without impersonating a user',
    );
  if (user === '' && token === '' && expiresUs === undefined) return undefined;
  const impersonate =
    user === ''
      ? {}
      : { impersonate: { user, ...(uid === '' ? {} : { uid }), ...(groups.length === 0 ? {} : { groups }) } };
  return { ...(token !== '' ? { token } : expiresUs === undefined ? {} : { expiresUs }), ...impersonate };
}

interface Found {
  readonly command: Command;
  readonly path: string;
  readonly rest: readonly string[];
}

/** Finds the command: the first word that's neither a global flag nor a flag's value. */
function* find(argv: readonly string[], release: Release): Process<Found> {
  const at = verbIndex(argv);
  if (at < 0) {
    const subcommands = [...commands, ...(yield* rareCommandsModule.load()).rareCommands];
    return {
      command: { name: 'kubectl', subcommands, helpIsAnswer: true, offline: true },
      path: 'kubectl',
      rest: argv,
    };
  }
  if (argv[at] === 'help') return yield* find([...argv.slice(0, at), ...argv.slice(at + 1), '--help'], release);
  const command = named(commands, argv[at]) ?? named((yield* rareCommandsModule.load()).rareCommands, argv[at]);
  if (!command) throw unknown(argv[at]);
  const rest = [...argv.slice(0, at), ...argv.slice(at + 1)];
  const found: Found = {
    command: { ...command, ...command.inRelease?.(release) },
    path: `kubectl ${command.name}`,
    rest,
  };
  return command.subcommands ? findSubcommand(found, at) : found;
}

/** Global flags may also come before a subcommand: `kubectl config --kubeconfig=demo view`. */
function findSubcommand(found: Found, from: number): Found {
  const { command, path, rest } = found;
  let at = from;
  while (at < rest.length) {
    const [name] = rest[at].split('=');
    const flag = globalFlags.find((one) => name === `--${one.name}` || name === `-${one.short}`);
    if (!flag) break;
    at += flag.kind === 'bool' || name !== rest[at] ? 1 : 2;
  }
  const word = rest[at];
  const sub = word === undefined ? undefined : named(command.subcommands ?? [], word);
  if (!sub) return found;
  const inner: Found = {
    command: sub,
    path: `${path} ${sub.name}`,
    rest: [...rest.slice(0, at), ...rest.slice(at + 1)],
  };
  return sub.subcommands ? findSubcommand(inner, at) : inner;
}

const named = (list: readonly Command[], name: string): Command | undefined =>
  list.find((command) => command.name === name || command.aliases?.includes(name));

function verbIndex(argv: readonly string[]): number {
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i];
    if (!word.startsWith('-')) return i;
    const flag = globalFlags.find((one) => word === `--${one.name}` || word === `-${one.short}`);
    if (flag && flag.kind !== 'bool') i++;
  }
  return -1;
}

function unknown(word: string): KubectlError {
  const close = suggestions(word, suggestedInOrder);
  const hint = close.length === 0 ? '\n' : `\n\nDid you mean this?\n${close.map((name) => `\t${name}`).join('\n')}\n\n`;
  return new KubectlError(`Error: unknown command "${word}" for "kubectl"${hint}`);
}

/** The commands in the order that kubectl registers them, which follows the groups in its help. */
const suggestedInOrder = [
  'create',
  'expose',
  'run',
  'set',
  'explain',
  'get',
  'edit',
  'delete',
  'rollout',
  'scale',
  'autoscale',
  'certificate',
  'cluster-info',
  'top',
  'cordon',
  'uncordon',
  'drain',
  'taint',
  'describe',
  'logs',
  'attach',
  'exec',
  'port-forward',
  'proxy',
  'cp',
  'auth',
  'debug',
  'events',
  'diff',
  'apply',
  'patch',
  'replace',
  'wait',
  'kustomize',
  'label',
  'annotate',
  'completion',
  'alpha',
  'api-versions',
  'api-resources',
  'config',
  'options',
  'plugin',
  'version',
];
