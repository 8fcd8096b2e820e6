import { Excess, excess, type CommandResult, type SimulationCommand } from '../../../protocol/index.ts';
import type { Notice } from '../notices/notices.ts';
import { Interrupted } from '../session/index.ts';
import { keep, kept } from '../storage/local-storage.ts';
import type { Store } from '../store.ts';
import { isPast } from '../time/playback.ts';
import { wordsOf } from './command-words.ts';
import { isTerminalBusy } from './transcripts.ts';

type Reason = 'canceled' | 'failed' | 'elsewhere' | 'outdated' | 'reloaded' | 'unanswered';

/** The notice that a command didn't run. It has the command's whole text, to copy or to download. */
function refusalOf(command: SimulationCommand, reason: Reason): Omit<Notice, 'id'> {
  const code = wordsOf(command, Infinity);
  const content = 'manifest' in command ? command.manifest : command.type === 'kubectl' ? command.stdin : undefined;
  const download = typeof content === 'string' ? { name: 'manifest.yaml', content } : undefined;
  return { tone: 'error', key: `not-run.${reason}`, params: {}, code, isRefusal: true, ...(download && { download }) };
}

/**
 * Queues a command, and calls `send` when the page is at the present of the branch that it belongs in. If it no longer
 * `applies` by then, this tells the user why, and rejects with `Interrupted`.
 */
export function inTurn<T>(
  store: Store,
  command: SimulationCommand,
  send: () => Promise<T>,
  applies = (): boolean => true,
): Promise<T> {
  const { session } = store;
  const tooMuch = excess(command, session.file.commands);
  if (tooMuch) return Promise.reject(new Excess(tooMuch));
  const host = session.destination;
  const refuse = (reason: Reason): never => {
    store.tell(refusalOf(command, reason));
    throw new Interrupted(`the command didn't run (${reason})`, true);
  };
  const tellIfCutOff = (error: unknown): never => {
    // A worker's commands are replayed after a crash, but nothing says whether a server got this one.
    if (session.isServed && !session.hasWorld && host === session.destination)
      store.tell(refusalOf(command, 'unanswered'));
    throw error;
  };
  return store.branches.forkHere(command).ended({
    done: () => (applies() ? send().catch(tellIfCutOff) : refuse('outdated')),
    canceled: () => refuse(host === session.destination ? 'canceled' : 'elsewhere'),
    failed: () => refuse('failed'),
  });
}

/** See `Store.type`. */
export async function typeInput(store: Store, input: string, terminal: string, columns?: number): Promise<boolean> {
  const { transcript, playback, session } = store;
  const command = { type: 'terminal', terminal, input, fetches: true, ...(columns ? { columns } : {}) } as const;
  const send = (): Promise<CommandResult> => {
    const { typedHere, epoch } = transcript.getState();
    typedHere.set(input.trim(), epoch);
    return session.command(command);
  };
  const { unfinished } = transcript.getState();
  unfinished.add(input.trim());
  try {
    const { exitCode } = await inTurn(store, command, send);
    // The result can arrive before the frame that brings the page's clock to the command's time.
    const endedUs = Math.max(playback.getState().nowUs, session.file.commands.at(-1)?.atUs ?? 0);
    transcript.setState({ failedUs: exitCode === 0 ? -1 : endedUs });
    return true;
  } catch (error) {
    if (error instanceof Interrupted) return !error.isRefusal;
    if (!(error instanceof Excess)) throw error;
    store.tell({ tone: 'error', key: `excess.${error.reason}`, params: {} });
    return false;
  } finally {
    unfinished.delete(input.trim());
  }
}

/** Runs a button's line in the selected terminal. It waits for a running command, which could take it as its input. */
export function runAtPrompt(store: Store, line: string): void {
  const { transcript, playback, notices, session } = store;
  const [{ active, unfinished }, host] = [transcript.getState(), session.destination];
  const isBusy = (): boolean => isTerminalBusy({ ...transcript.getState(), active });
  if (!isBusy() || isPast(playback.getState())) return store.type(`${line}\n`);
  unfinished.add(line);
  const id = notices.getState().tell({ tone: 'info', key: 'terminal-busy', params: {}, code: line, stays: true });
  const stop = transcript.subscribe(() => {
    if (isBusy()) return;
    stop();
    unfinished.delete(line);
    notices.getState().dismiss(id);
    if (host === session.destination) queueMicrotask(() => store.type(`${line}\n`, undefined, active));
    else store.tell(refusalOf({ type: 'terminal', terminal: active, input: line }, 'elsewhere'));
  });
}

/** Gives back the commands that were still waiting when this tab's previous page closed, and does so for this page. */
export function keepWaitingCommands(store: Store): void {
  const left = JSON.parse(kept('kubeglass.waiting', 'tab') ?? '[]') as SimulationCommand[];
  for (const command of left) store.tell(refusalOf(command, 'reloaded'));
  keep('kubeglass.waiting', undefined, 'tab');
  addEventListener('pagehide', () => {
    const { commands } = store.queue;
    keep('kubeglass.waiting', commands.length > 0 ? JSON.stringify(commands) : undefined, 'tab');
  });
}
