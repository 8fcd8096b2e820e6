import type {
  ApplyCommand,
  CommandResult,
  FaultCommand,
  SimulationCommand,
  StandInCommand,
  TrafficCommand,
} from '../../../protocol/commands/commands.ts';
import { Client } from '../../client-go/index.ts';
import { splitLine } from '../../components/kubectl/split-line.ts';
import { isMessage, type Process } from '../../engine/index.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { runKubectl } from '../kubectl/run-kubectl.ts';
import type { Terminals } from '../terminal/terminals.ts';
import type { ApiCalls } from './api-calls.ts';
import { FaultRefused, planFault } from './faults.ts';
import { importModule, standInsModule } from './lazy.ts';
import { planTraffic, serviceOf } from './traffic.ts';

export type ResultListener = (result: CommandResult) => void;

export interface CommandTarget extends ClusterControl {
  readonly calls: ApiCalls;
  readonly terminals: Terminals;
}

/**
 * Executes one command. Its mark in the trace is the cause of everything that follows, and `actor` is shown as its
 * author.
 */
export function perform(
  cluster: CommandTarget,
  command: SimulationCommand,
  onResult: ResultListener,
  actor = 'users/you',
): void {
  if (command.type === 'api') return cluster.calls.place(command);
  if (command.type === 'input') return cluster.calls.sendInput(command.call, command.data);
  if (command.type === 'hang-up') return cluster.calls.hangUp(command.call);
  if (command.type === 'terminal') return cluster.terminals.of(command.as).type(command, onResult);
  if (command.type === 'editor') return onResult(cluster.terminals.of(command.as).edited(command));
  if (command.type === 'write-files') return onResult(cluster.terminals.of(command.as).writeFiles(command));
  if (command.type === 'fetched') return onResult(cluster.terminals.of(command.as).fetched(command));
  const { engine } = cluster;
  const outer = engine.span;
  try {
    // This throws before the mark is recorded, so a refused command leaves no mark.
    const act = planOf(cluster, command, onResult);
    const kind = command.type === 'fault' ? 'fault' : 'command';
    const withImport = command.type === 'traffic' && command.withImport;
    const student = 'as' in command && command.as;
    const params: Record<string, string | boolean> | undefined =
      'isSetup' in command
        ? { isSetup: true, byServer: true }
        : withImport
          ? { withImport }
          : student
            ? { student }
            : undefined;
    engine.span = engine.trace.mark(
      0,
      kind,
      actor,
      nameOf(command),
      aboutOf(cluster, command),
      engine.nowUs,
      params,
    ).id;
    act();
  } catch (error) {
    if (!(error instanceof FaultRefused)) throw error;
    onResult({ ...DONE, exitCode: 1, stderr: error.message });
  } finally {
    engine.span = outer;
  }
}

/** Validates a command and returns a function that executes it. Throws `FaultRefused`. */
function planOf(cluster: CommandTarget, command: Visible, onResult: ResultListener): () => void {
  if (command.type === 'import') return () => spawnImport(cluster, command.manifest, onResult);
  if (command.type === 'stand-in' || command.type === 'behavior')
    return () => {
      standInsModule.get().setStandIns(cluster, command);
      onResult(DONE);
    };
  if (command.type !== 'fault' && command.type !== 'traffic') return () => spawnKubectl(cluster, command, onResult);
  const act = command.type === 'fault' ? planFault(cluster, command) : planTraffic(cluster, command);
  return () => {
    act();
    cluster.onFault?.();
    onResult(DONE);
  };
}

const DONE: CommandResult = { exitCode: 0, stdout: '', stderr: '', problems: [] };

type KubectlLike = Extract<SimulationCommand, { type: 'apply' | 'delete-manifest' | 'kubectl' }>;
type Visible =
  | KubectlLike
  | FaultCommand
  | TrafficCommand
  | StandInCommand
  | Extract<SimulationCommand, { type: 'import' | 'behavior' }>;

function spawnKubectl(cluster: CommandTarget, command: KubectlLike, onResult: ResultListener): void {
  const { kubectl, connect } = cluster.assembly;
  kubectl.start();
  const { argv, stdin } = argumentsOf(command);
  const client = new Client(kubectl, connect(), {
    user: command.as ?? 'kubernetes-admin',
    userAgent: 'kubectl',
    qps: 50,
    burst: 300,
  });
  kubectl.spawn(run({ client, student: command.as }, argv, stdin, onResult));
}

function spawnImport({ assembly }: CommandTarget, manifest: string, onResult: ResultListener): void {
  const { kubectl, connect } = assembly;
  kubectl.start();
  const client = new Client(kubectl, connect(), { user: 'kubernetes-admin', userAgent: 'kubectl', qps: -1 });
  function* create(): Process<void> {
    const { createObjects } = yield* importModule.load();
    onResult(yield* createObjects(client, assembly, manifest));
  }
  kubectl.spawn(create());
}

function* run(
  context: Parameters<typeof runKubectl>[0],
  argv: readonly string[],
  stdin: string | undefined,
  onResult: ResultListener,
): Process<void> {
  onResult(yield* runKubectl(context, argv, stdin));
}

function argumentsOf(command: KubectlLike): { argv: readonly string[]; stdin: string | undefined } {
  if (command.type === 'kubectl') {
    const words = splitLine(command.line);
    return { argv: words[0] === 'kubectl' ? words.slice(1) : words, stdin: command.stdin };
  }
  const namespace = command.namespace ? ['-n', command.namespace] : [];
  if (command.type === 'apply')
    return { argv: ['apply', '-f', '-', ...namespace, ...dryRun(command)], stdin: command.manifest };
  return { argv: ['delete', '-f', '-', '--wait=false', ...namespace], stdin: command.manifest };
}

const dryRun = (command: ApplyCommand): string[] => (command.dryRun ? [`--dry-run=${command.dryRun}`] : []);

function nameOf(command: Visible): string {
  if (command.type === 'fault') return command.fault;
  if (command.type === 'traffic') return `traffic ${command.requestsPerSecond}/s`;
  if (command.type === 'import') return 'import';
  if (command.type === 'stand-in' || command.type === 'behavior') return standInsModule.get().standInMark(command);
  if (command.type === 'apply') return 'kubectl apply -f -';
  if (command.type === 'delete-manifest') return 'kubectl delete -f -';
  return command.line.startsWith('kubectl') ? command.line : `kubectl ${command.line}`;
}

function aboutOf({ engine }: CommandTarget, command: Visible): string {
  if (command.type === 'traffic') return `services/${serviceOf(command)}`;
  if (command.type === 'stand-in' || command.type === 'behavior') return standInsModule.get().standInSubject(command);
  if (command.type !== 'fault') return '';
  const message = command.fault === 'drop' ? engine.trace.get(Number(command.target)) : undefined;
  if (message && isMessage(message)) return message.about || message.to;
  return typeof command.target === 'string' ? command.target : command.target.join(',');
}
