import { fatalSignals } from '../../../contracts/signals.ts';
import type { Process } from '../../../engine/index.ts';
import { Leave } from '../leave.ts';
import type { BuiltinCall } from './registry.ts';

const signals: Readonly<Record<string, number>> = { ...fatalSignals, CHLD: 17 };

/** Normalizes `15`, `TERM` and `SIGTERM` to one name, and 0 to `EXIT`. Returns undefined for an unknown signal. */
function signalOf(text: string): string | undefined {
  const name = text.toUpperCase().replace(/^SIG/, '');
  if (name === '0' || name === 'EXIT' || name === 'ERR' || name === 'DEBUG') return name === '0' ? 'EXIT' : name;
  return name in signals ? name : Object.keys(signals).find((one) => String(signals[one]) === name);
}

/** `trap 'exit 0' TERM`, `trap - TERM`, `trap`. The kubelet sends SIGTERM before it stops a container. */
export function trap({ words, streams, shell }: BuiltinCall): number {
  const [action, ...names] = words.slice(words[1] === '--' ? 2 : 1);
  if (action === undefined) {
    for (const [name, text] of shell.traps)
      streams.out(`trap -- '${text}' ${shell.isBash && name !== 'EXIT' ? 'SIG' : ''}${name}\n`);
    return 0;
  }
  const isReset = action === '-' || (names.length === 0 && signalOf(action) !== undefined);
  let code = 0;
  for (const text of names.length > 0 ? names : [action]) {
    const name = signalOf(text);
    if (name === undefined) {
      streams.err(
        `${shell.prefix('trap')}${shell.isBash ? `${text}: invalid signal specification` : `${text}: invalid signal specification`}\n`,
      );
      code = 1;
      continue;
    }
    if (isReset) shell.traps.delete(name);
    else shell.traps.set(name, action);
    if (name === 'TERM' && shell.isTop)
      shell.world.onTerminate(isReset ? undefined : action === '' ? () => {} : () => shell.hear('TERM'));
  }
  return code;
}

/** `wait`, `wait $!`, `wait %1`. */
export function* wait({ words, streams, shell }: BuiltinCall): Process<number> {
  const asked = words.slice(1).filter((word) => word !== '-n');
  if (asked.length === 0) return yield* shell.jobs.wait();
  let code = 0;
  for (const text of asked) {
    const job = shell.jobs.find(text);
    if (job) code = yield* shell.jobs.wait(job);
    else {
      if (shell.isBash) streams.err(`${shell.prefix('wait')}pid ${text} is not a child of this shell\n`);
      code = 127;
    }
  }
  return code;
}

export function jobs({ words, streams, shell }: BuiltinCall): number {
  for (const { number, job, command } of shell.jobs.running())
    streams.out(words[1] === '-p' ? `${job.pid}\n` : `[${number}]+  Running                 ${command} &\n`);
  return 0;
}

/** `kill [-SIGNAL] PID…`, `kill %1`, `kill -l`. */
export function kill({ words, streams, shell }: BuiltinCall): number {
  let rest = words.slice(1);
  let name: string | undefined = 'TERM';
  if (rest[0] === '-l') return (streams.out(`${Object.keys(signals).join('\n')}\n`), 0);
  if (rest[0] === '-s') [name, rest] = [signalOf(rest[1] ?? ''), rest.slice(2)];
  else if (/^-./.test(rest[0] ?? ''))
    [name, rest] = [rest[0] === '-0' ? '' : signalOf(rest[0].slice(1)), rest.slice(1)];
  if (name === undefined || rest.length === 0)
    return (
      streams.err(
        `${shell.prefix()}kill: ${name === undefined ? 'bad signal name' : 'you need to specify whom to kill'}\n`,
      ),
      1
    );
  let code = 0;
  for (const text of rest) {
    const job = shell.jobs.find(text);
    if (Number(text) === shell.pid && name !== '' && (shell.traps.has(name) || !shell.isTop)) {
      if (!shell.traps.has(name)) throw new Leave('exit', 128 + signals[name]);
      shell.hear(name);
      continue;
    }
    const isThere = job ? !job.done.ready : /^\d+$/.test(text) && shell.world.signal(Number(text), name);
    if (job && isThere && name !== '') {
      job.stop(128 + signals[name]);
      if (text.startsWith('%')) shell.forks.stopGroup(job, 128 + signals[name]);
    }
    if (isThere) continue;
    streams.err(
      `${shell.prefix()}${shell.isBash ? `kill: (${text}) - No such process` : `can't kill pid ${text}: No such process`}\n`,
    );
    code = 1;
  }
  return code;
}
