import type { Process } from '../../engine/index.ts';
import { holds } from './condition.ts';
import { Expander } from './expand.ts';
import { Leave } from './leave.ts';
import { matches } from './pattern.ts';
import { runPipe } from './pipe.ts';
import { redirected } from './redirect.ts';
import type { Shell } from './shell.ts';
import { runSimple } from './simple.ts';
import { type Streams, TextInput } from './streams.ts';
import type { Command, List, Pipeline, Step } from './syntax.ts';

const CODES = 'PIPESTATUS';

/** Runs commands in order; the value is the exit code of the last one that ran. */
export function* runList(shell: Shell, list: List, streams: Streams): Process<number> {
  for (let i = 0; i < list.length; i++) {
    const { pipeline, when, background } = list[i];
    if (when === 'success' && shell.status !== 0) continue;
    if (when === 'failure' && shell.status === 0) continue;
    if (background) startInBackground(shell, list[i], streams);
    else {
      const isTested = pipeline.negated || (list[i + 1] !== undefined && list[i + 1].when !== 'always');
      shell.status = yield* runPipeline(shell, pipeline, streams, isTested);
    }
    if (shell.heard.length > 0) yield* shell.answerSignals(streams);
  }
  return shell.status;
}

function startInBackground(shell: Shell, step: Step, streams: Streams): void {
  shell.forks.check(1, shell, streams.err);
  const inner = shell.fork();
  const own = { ...streams, input: streams.input.isTerminal ? new TextInput('') : streams.input };
  const [command] = step.pipeline.commands;
  const words =
    command.kind === 'simple'
      ? command.words.map((word) => word.map((part) => ('text' in part ? part.text : '')).join(''))
      : ['sh'];
  const job = shell.jobs.start(
    words.join(' '),
    inner.guarded(runList(inner, [{ ...step, background: false }], own), own.err),
  );
  shell.forks.add(job, shell.groupLeader);
  // Only an interactive shell gives each job its own process group.
  if (!shell.isScript) inner.groupLeader ??= job;
  inner.pid = job.pid;
  if (streams.toTerminal && !shell.isScript) streams.err(`[${shell.jobs.running().length}] ${job.pid}\n`);
  shell.status = 0;
}

function* runPipeline(
  shell: Shell,
  { commands, negated }: Pipeline,
  streams: Streams,
  isTested: boolean,
): Process<number> {
  if (isTested) shell.lenient++;
  let code: number;
  try {
    code =
      commands.length === 1
        ? yield* runCommand(shell, commands[0], streams)
        : yield* runPipe(shell, commands, streams, runCommand);
  } finally {
    if (isTested) shell.lenient--;
  }
  // PIPESTATUS is tracked only once the shell has run a pipeline.
  if (shell.isBash && (commands.length > 1 || shell.variables.has(CODES))) {
    const codes = commands.length > 1 ? shell.pipeCodes : [code];
    shell.variables.declare(CODES, {}, new Map(codes.map((one, i) => [String(i), String(one)])));
  }
  if (negated) return Number(code === 0);
  if (code === 0 || isTested || shell.lenient > 0 || !isOneToFail(commands)) return code;
  const trap = shell.traps.get('ERR');
  if (trap !== undefined) yield* shell.run(trap, streams);
  if (shell.options.has('e')) throw new Leave('exit', code);
  return code;
}

/** `set -e` applies to the commands inside a compound command, not to the compound command itself. */
const isOneToFail = (commands: Pipeline['commands']): boolean =>
  commands.length > 1 || ['simple', 'condition', 'arithmetic', 'group'].includes(commands[0].kind);

function* runCommand(shell: Shell, command: Command, streams: Streams): Process<number> {
  shell.line = command.line;
  if (command.kind === 'simple') return yield* runSimple(shell, command, streams, runCommand);
  if (command.redirects.length === 0) return yield* compound(shell, command, streams);
  return yield* redirected(shell, command.redirects, streams, (own) => compound(shell, command, own));
}

function* compound(shell: Shell, command: Command, streams: Streams): Process<number> {
  switch (command.kind) {
    case 'while':
      return yield* loop(shell, command, streams);
    case 'for':
      return yield* forLoop(shell, command, streams);
    case 'count':
      return yield* countingLoop(shell, command, streams);
    case 'if':
      for (const { condition, body } of command.branches)
        if (yield* succeeds(shell, condition, streams)) return yield* runList(shell, body, streams);
      shell.status = 0;
      return command.otherwise ? yield* runList(shell, command.otherwise, streams) : 0;
    case 'case':
      return yield* choose(shell, command, streams);
    case 'group': {
      if (!command.subshell) return yield* runList(shell, command.body, streams);
      const inner = shell.fork();
      return yield* inner.guarded(runList(inner, command.body, { ...streams }), streams.err);
    }
    case 'function':
      shell.functions.set(command.name, command.body);
      return 0;
    case 'arithmetic':
      return Number((yield* new Expander(shell, streams).number(command.expression)) === 0n);
    case 'condition':
      return yield* holds(command.condition, shell, streams);
    default:
      return 0;
  }
}

/** A condition's commands may fail under `set -e`. */
function* succeeds(shell: Shell, condition: List, streams: Streams): Process<boolean> {
  shell.lenient++;
  try {
    return (yield* runList(shell, condition, streams)) === 0;
  } finally {
    shell.lenient--;
  }
}

function* loop(
  shell: Shell,
  { condition, body, until }: Command & { kind: 'while' },
  streams: Streams,
): Process<number> {
  let code = 0;
  while ((yield* succeeds(shell, condition, streams)) !== until) {
    const round = yield* runBody(shell, body, streams);
    if (round.leaves) return 0;
    code = round.code;
  }
  return code;
}

function* forLoop(shell: Shell, { name, words, body }: Command & { kind: 'for' }, streams: Streams): Process<number> {
  const values = words ? yield* new Expander(shell, streams).words(words) : shell.arguments;
  let code = 0;
  for (const value of values) {
    shell.variables.set(name, value);
    const round = yield* runBody(shell, body, streams);
    if (round.leaves) return 0;
    code = round.code;
  }
  return code;
}

function* countingLoop(shell: Shell, { steps, body }: Command & { kind: 'count' }, streams: Streams): Process<number> {
  const expander = new Expander(shell, streams);
  const [first, condition, next] = steps;
  yield* expander.number(first);
  let code = 0;
  while (condition.length === 0 || (yield* expander.number(condition)) !== 0n) {
    const round = yield* runBody(shell, body, streams);
    if (round.leaves) return 0;
    code = round.code;
    yield* expander.number(next);
  }
  return code;
}

/** Runs one loop iteration. `leaves` is true after `break`. */
function* runBody(
  shell: Shell,
  body: List,
  streams: Streams,
): Process<{ readonly code: number; readonly leaves: boolean }> {
  yield* shell.tick();
  try {
    return { code: yield* runList(shell, body, streams), leaves: false };
  } catch (leave) {
    if (!(leave instanceof Leave) || (leave.kind !== 'break' && leave.kind !== 'continue')) throw leave;
    if (leave.loops > 1) throw new Leave(leave.kind, leave.code, leave.loops - 1);
    return { code: 0, leaves: leave.kind === 'break' };
  }
}

function* choose(shell: Shell, { subject, choices }: Command & { kind: 'case' }, streams: Streams): Process<number> {
  const expander = new Expander(shell, streams);
  const text = yield* expander.text(subject);
  let code = 0;
  let falls = false;
  for (const { patterns, body, end } of choices) {
    let fits = falls;
    for (const pattern of fits ? [] : patterns) {
      fits = matches(text, yield* expander.pattern(pattern));
      if (fits) break;
    }
    if (!fits) continue;
    shell.status = 0;
    code = yield* runList(shell, body, streams);
    if (end === ';;') return code;
    falls = end === ';&';
  }
  return code;
}
