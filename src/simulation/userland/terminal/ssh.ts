import type { ProgramIo } from '../../contracts/programs.ts';
import type { Engine, Machine, Process } from '../../engine/index.ts';
import { hostAddress, kernelOf } from '../../linux/index.ts';
import type { Tool, ToolCall } from '../tools/call.ts';
import type { MachineDisk } from './machine-place.ts';
import type { TerminalWorld } from './terminal-world.ts';
import type { Terminal } from './terminal.ts';

const PORT = 22;
const PATIENCE_US = 30_000_000;
/** ssh's exit code for its own errors. */
const FAILED = 255;

/** The machines that a terminal can ssh into. */
export interface SshOptions {
  readonly engine: Engine;
  readonly machine: (name: string) => Machine | undefined;
  readonly request: ProgramIo['request'];
  /** The programs that cluster machines have in addition to the standard tools. */
  readonly tools: (machine: Machine, terminal: Terminal) => readonly (readonly [string, Tool])[];
  readonly system: (machine: Machine) => TerminalWorld['system'];
  /** Returns undefined to show only the machine's own files. */
  readonly files: (machine: Machine) => MachineDisk | undefined;
}

const problems: Readonly<Record<string, string>> = {
  refused: 'Connection refused',
  'no-route': 'No route to host',
  timeout: 'Connection timed out',
};

/**
 * `ssh [USER@]MACHINE [COMMAND]`. Input then runs on that machine as root, until `exit`. Differs: every machine already
 * trusts the terminal user's SSH key.
 */
export const sshTool =
  (options: SshOptions, terminal: Terminal): Tool =>
  (call) =>
    ssh(options, terminal, call);

function* ssh(options: SshOptions, terminal: Terminal, call: ToolCall): Process<number> {
  const { engine, request } = options;
  const { err } = call;
  const [target, ...command] = afterFlags(call.words.slice(1));
  if (target === undefined) return (err('usage: ssh [user@]machine [command ...]\n'), FAILED);
  const name = target.slice(target.indexOf('@') + 1);
  const machine = options.machine(name);
  if (!machine) return (err(`ssh: Could not resolve hostname ${name}: Name or service not known\n`), FAILED);
  if (machine.powered) listen(engine, machine);
  const asked = request(hostAddress(name), PORT, 'TCP', '', PATIENCE_US) as Process<{ readonly outcome: string }>;
  const { outcome } = yield* asked;
  if (outcome !== 'open') return (err(`ssh: connect to host ${name} port ${PORT}: ${problems[outcome]}\n`), FAILED);
  const shell = terminal.shellOn(machine, options.tools(machine, terminal), options.files(machine));
  (shell.world as TerminalWorld).system = options.system(machine);
  // A remote terminal has only one output. `-t` asks for one if the input is a terminal, and `-tt` in any case.
  const asks =
    call.words
      .slice(1, -command.length - 1)
      .join(' ')
      .match(/(?<=(^| )-[qAt]*)t/g)?.length ?? 0;
  const hasTty = asks > (call.input.isTerminal ? 0 : 1) && !call.world.leniency?.misroutesStderr;
  const streams = { err: hasTty ? call.out : err };
  if (command.length > 0) return yield* call.callIn(shell, ['bash', '-c', command.join(' ')], streams);
  terminal.enter(shell);
  return 0;
}

/** Runs in place of a machine setup program on the user's own machine, and tells them to ssh to a cluster machine. */
export function* onlyThere({ words, err }: ToolCall): Process<number> {
  err(`${words[0]}: run this on a cluster machine, not on your own. Log in to one first: ssh control-plane\n`);
  return 1;
}

/** Returns the words after ssh's own flags, leaving the remote command's flags intact. */
function afterFlags(words: readonly string[]): readonly string[] {
  let at = 0;
  while (words[at]?.startsWith('-')) at += /^-[ilop]$/.test(words[at]) ? 2 : 1;
  return words.slice(at);
}

/** Every machine has sshd preinstalled. */
function listen(engine: Engine, machine: Machine): void {
  kernelOf(engine, machine).host.daemons.set(PORT, {
    isRunning: () => true,
    answer: () => ({ outcome: 'open' }),
  });
}
