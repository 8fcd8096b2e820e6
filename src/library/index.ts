// The entry of `import … from 'kubeglass'`. It runs in Node.js and in browsers. api.ts documents it.
import { holdsCredential } from '../protocol/commands/credentials.ts';
import { mayContainSecret } from '../protocol/commands/secret-commands.ts';
import { differenceLines } from '../protocol/sessions/differences.ts';
import {
  type FaultCommand,
  type FaultType,
  parseCommand,
  parseFaultCommand,
  type SessionFile,
  unknownFields,
} from '../protocol/index.ts';
import { packText } from '../protocol/text/packed-text.ts';
import { MAX_US } from '../protocol/validation/schema.ts';
import { SECOND_US } from '../protocol/time.ts';
import { HeadlessCluster } from '../session/index.ts';
import '../session/preload.ts';
import type * as api from './api.ts';
import { durationUs, readSource, rejectUnknown, valueOf } from './input.ts';

const TERMINAL = 'library';
/** The terminal would take these for keystrokes. */
const CONTROL_KEYS = ['\u0003', '\u0004', '\u001c'];
/** As in timeout(1). */
const TIMED_OUT = 124;
const APPLY_LIMIT_US = 600 * SECOND_US;
/** The longest fragment that Firefox opens, in characters. */
const MAX_LINK_LENGTH = 1_000_000;

/** Waits for a scenario's manifests to be applied, so that the first command finds their objects. */
function startWithManifests(session: SessionFile): HeadlessCluster {
  const [first] = session.commands;
  const cluster = new HeadlessCluster({ ...session, commands: [], playheadUs: first!.atUs });
  const calls = session.commands.map(({ atUs, command }) => (cluster.advanceTo(atUs), cluster.execute(command)));
  const result = cluster.finish(
    calls[session.commands.findIndex(({ command }) => command.type === 'apply')]!,
    APPLY_LIMIT_US,
  );
  if (result?.exitCode !== 0) throw new Error(`manifests: ${result?.stderr.trim() ?? "the API server didn't answer"}`);
  return cluster;
}

const remainingUs = (cluster: HeadlessCluster): number => MAX_US - cluster.nowUs;

function run(cluster: HeadlessCluster, script: unknown, options: api.RunOptions = {}): api.RunResult {
  if (typeof script !== 'string' || script.trim() === '') throw new Error("command: must be text that isn't empty");
  if (CONTROL_KEYS.some((key) => script.includes(key))) throw new Error("command: can't contain Ctrl+C or Ctrl+D");
  const { timeout = '10m' } = options;
  rejectUnknown(unknownFields(options, { timeout }, ''));
  const limitUs = durationUs('timeout', timeout, remainingUs(cluster));
  // An interactive shell would wait for the rest of an unfinished line instead of reporting a syntax error.
  const input = `bash -c '${script.replaceAll("'", "'\\''")}' </dev/null\n`;
  const call = cluster.execute(valueOf(parseCommand({ type: 'terminal', terminal: TERMINAL, input })));
  const result = cluster.finish(call, limitUs);
  // This ends whatever is still running, and keeps a login such as `ssh node-1` from affecting the next command.
  cluster.execute({ type: 'terminal', terminal: TERMINAL, input: '', close: true });
  if (result) return { stdout: result.stdout, stderr: result.stderr, exitCode: result.exitCode };
  const { stdout = '', stderr = '' } = cluster.finish(call, SECOND_US) ?? {};
  return { stdout, stderr: `${stderr}kubeglass: interrupted after ${timeout} of virtual time\n`, exitCode: TIMED_OUT };
}

type Difference<A, B> = Exclude<A, B> | Exclude<B, A>;
type None<Names extends never> = Names;
/** A type error here names a fault or an option that only one of api.ts and the protocol has. */
export type FaultDifferences = [
  None<Difference<api.Fault, FaultType>>,
  None<Difference<keyof api.FaultOptions | 'type' | 'fault' | 'target', keyof FaultCommand>>,
];

function inject(cluster: HeadlessCluster, fault: api.Fault, target: unknown, options: api.FaultOptions = {}): void {
  const parsed = parseFaultCommand({ ...options, type: fault, target });
  const isType = !parsed.ok && parsed.refusal.field === 'type';
  const command = valueOf(isType ? { ok: false, refusal: { ...parsed.refusal, field: 'fault' } } : parsed);
  rejectUnknown(unknownFields(options, command, ''));
  const { exitCode, stderr } = cluster.finish(cluster.execute(command), 0)!;
  if (exitCode !== 0) throw new Error(`${fault}: ${stderr.trim()}`);
}

function linkTo(cluster: HeadlessCluster, page: unknown, includeSecrets: unknown): string {
  if (typeof page !== 'string' || !/^((https?|file):\/\/\S+)?$/.test(page))
    throw new Error('page: must be a URL, such as https://example.com/kubeglass/');
  const session = cluster.signedSession();
  // A script can create a Secret without naming the kind. Those in kube-system are the cluster's own.
  const isStored = cluster.objects('secrets').some(({ metadata }) => metadata.namespace !== 'kube-system');
  const hasSecret = isStored || session.commands.some(({ command }) => mayContainSecret(command));
  if (includeSecrets !== true && (hasSecret || holdsCredential(session.commands)))
    throw new Error('the link would reveal a Secret or a password; allow that with { includeSecrets: true }');
  const code = packText(JSON.stringify(session));
  if (code.length > MAX_LINK_LENGTH) throw new Error('the session is too large for a link; save session() as a file');
  return `${page.replace(/#.*/, '')}#s=${code}`;
}

function differencesOf({ divergence }: HeadlessCluster): string[] {
  if (!divergence) return [];
  const lines = differenceLines(divergence);
  return lines.length > 0 ? lines : ['details such as times, addresses or stored data differ'];
}

export const createCluster: typeof api.createCluster = async (source = {}) => {
  const { session, hasManifests } = readSource(source);
  const cluster = hasManifests ? startWithManifests(session) : new HeadlessCluster(session);
  const { bookmarks, futures } = session;
  return {
    differences: differencesOf(cluster),
    run: async (command, options) => run(cluster, command, options),
    fault: async (fault, target, options) => inject(cluster, fault, target, options),
    advance: async (duration) => cluster.advance(durationUs('duration', duration, remainingUs(cluster))),
    session: () => JSON.parse(JSON.stringify({ ...cluster.signedSession(), bookmarks, futures })) as SessionFile,
    link: (page = 'http://127.0.0.1:8001/', options) => linkTo(cluster, page, options?.includeSecrets),
  };
};
