import type { Process } from '../../engine/index.ts';
import { TextInput } from '../shell/streams.ts';
import type { ToolCall } from './call.ts';
import { dateLine } from './date.ts';
import { durationOf } from './sleep.ts';

const SECOND_US = 1_000_000;

/** `timeout [-s SIGNAL] [-k SECONDS] SECONDS COMMAND`. On a timeout, it exits with 124, or 143 in BusyBox. */
export function* timeout(call: ToolCall): Process<number> {
  const { words, err, world, shell } = call;
  let at = 1;
  while (/^-/.test(words[at] ?? '')) at += /^-[ks]$/.test(words[at]) ? 2 : 1;
  const us = durationOf(words[at] ?? '');
  if (us === undefined || words[at + 1] === undefined)
    return (err('Usage: timeout [-s SIG] [-k KILL_SECS] SECS PROG ARGS\n'), 125);
  const job = world.spawn(words.slice(at + 1).join(' '), call.call(words.slice(at + 1)));
  const { groupLeader } = shell;
  // GNU's timeout signals a process group, and BusyBox's only the command.
  if (world.isGnu) shell.groupLeader = job;
  const stop = (exitCode: number): void => {
    if (job.done.ready) return;
    job.stop(exitCode);
    shell.forks.stopGroup(job, exitCode);
  };
  const watch = world.spawn(
    '',
    (function* (): Process<number> {
      yield us;
      stop(world.isGnu ? 124 : 143);
      return 0;
    })(),
  );
  try {
    return yield* job.done.wait();
  } finally {
    watch.stop(0);
    stop(143);
    shell.groupLeader = groupLeader;
  }
}

/** `nohup`, `nice` and `setsid` just run the command. */
export function* asItIs(call: ToolCall): Process<number> {
  const at = call.words.findIndex((word, i) => i > 0 && !word.startsWith('-') && call.words[i - 1] !== '-n');
  return yield* call.call(at < 0 ? [] : call.words.slice(at));
}

/** `kill PID` as a program, for `kubectl exec`; shells have their own. */
export function* kill(call: ToolCall): Process<number> {
  return yield* call.call(['sh', '-c', 'kill "$@"', 'kill', ...call.words.slice(1)]);
}

/** `time COMMAND`. */
export function* time(call: ToolCall): Process<number> {
  const beganUs = call.world.nowUs();
  const code = yield* call.call(call.words.slice(1));
  const seconds = (call.world.nowUs() - beganUs) / SECOND_US;
  call.err(`real\t${Math.trunc(seconds / 60)}m ${(seconds % 60).toFixed(2)}s\nuser\t0m 0.00s\nsys\t0m 0.00s\n`);
  return code;
}

/** `watch [-n SECONDS] [-t] COMMAND` clears the screen and reruns the command until Ctrl-C. */
export function* watch(call: ToolCall): Process<number> {
  const { words, out, err, world, variables } = call;
  let at = 1;
  let everyUs = 2 * SECOND_US;
  let titled = true;
  for (; (words[at] ?? '').startsWith('-'); at++) {
    if (words[at] === '-t' || words[at] === '--no-title') titled = false;
    const [, attached] = /^(?:-n|--interval=?)(.*)$/.exec(words[at]) ?? [];
    if (attached !== undefined) everyUs = durationOf(attached === '' ? (words[++at] ?? '') : attached) ?? -1;
  }
  const line = words.slice(at).join(' ');
  if (line === '' || everyUs < 0) return (err('Usage: watch [-t] [-n SECONDS] COMMAND\n'), 1);
  for (;;) {
    let text = '';
    const collect = (more: string): void => void (text += more);
    const streams = { input: new TextInput(''), out: collect, err: collect, toTerminal: false };
    // The words are already expanded. A single word is run as a shell script, as the real `watch` does.
    yield* call.call(words.length - at === 1 ? ['sh', '-c', line] : words.slice(at), streams);
    world.clear?.();
    const title = `Every ${everyUs / SECOND_US}.0s: ${line}`.replace(/\.(\d+)\.0s/, '.$1s');
    const when = `${world.hostname}: ${dateLine(world.nowUs())}`;
    const width = Math.max(title.length + 1, Number(variables.get('COLUMNS') ?? '80') - when.length);
    out(`${titled ? `${title.padEnd(width)}${when}\n\n` : ''}${text}`);
    yield everyUs < 100_000 ? 100_000 : everyUs;
  }
}
