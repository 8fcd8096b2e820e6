import { createStore } from 'zustand/vanilla';
import type { SimulationCommand } from '../../../protocol/index.ts';
import { Interrupted, type Ending } from '../session/index.ts';
import type { Store } from '../store.ts';
import { when } from '../time/waiting.ts';

/** An action's place in the queue. It isn't a promise, so that nobody can wait for it without handling each ending. */
export interface Turn {
  /** Calls one handler before the next action starts, and resolves to its result. */
  ended<T>(handlers: Readonly<Record<Ending, () => T | Promise<T>>>): Promise<T>;
}

interface Action {
  /** Replays the log, if the action needs that. Unless it's done, it leaves everything as it was. */
  readonly run: () => Promise<Ending>;
  /** The command that follows. Unlike a replay, it doesn't wait for the page's copy of the cluster. */
  readonly command?: SimulationCommand | undefined;
  /** An action that repeats the key of the last one, as a double click does, shares its turn. */
  readonly key?: string | undefined;
}

interface Entry extends Action {
  /** The `Session.destination` at the time it was entered. */
  readonly host: object;
  readonly turn: Turn;
  readonly end: (ending: Ending) => Promise<unknown>;
}

/**
 * Runs commands and replays one at a time, in the order they were entered. They wait while a cluster starts or the
 * log is replayed. If that is canceled or fails, the actions that waited for it end the same way, without running.
 */
export class ActionQueue {
  /** The first entry is the one that runs next, or is running. */
  readonly entries = createStore<readonly Entry[]>()(() => []);
  private readonly store: Store;
  private isRunning = false;

  constructor(store: Store) {
    this.store = store;
  }

  /** The commands that haven't been sent yet, in order. */
  get commands(): SimulationCommand[] {
    return this.entries.getState().flatMap(({ command }) => command ?? []);
  }

  add(action: Action): Turn {
    const entries = this.entries.getState();
    if (action.key !== undefined && action.key === entries.at(-1)?.key) return entries.at(-1)!.turn;
    let resolve: (ending: Ending) => void;
    const ending = new Promise<Ending>((settle) => (resolve = settle));
    const turn: Turn = { ended: (handlers) => ending.then((how) => handlers[how]()) };
    const end = (how: Ending): Promise<Ending> => (resolve(how), ending);
    this.entries.setState([...entries, { ...action, host: this.store.session.destination, turn, end }], true);
    if (!this.isRunning) void this.runAll();
    return turn;
  }

  private async runAll(): Promise<void> {
    this.isRunning = true;
    for (let entry; (entry = this.entries.getState()[0]);) {
      const ending = await this.run(entry).catch((error: unknown) => {
        if (!(error instanceof Interrupted)) reportError(error);
        return 'failed' as const;
      });
      const entries = this.entries.getState();
      const ended = ending === 'done' ? [entry] : entries.filter(({ host }) => host === entry.host);
      const rest = entries.filter((one) => !ended.includes(one));
      this.entries.setState(rest, true);
      await Promise.all(ended.map(({ end }) => end(ending)));
    }
    this.isRunning = false;
  }

  private async run({ run, command, host }: Entry): Promise<Ending> {
    const { session, playback } = this.store;
    // A replay is planned from the log and the page's history, so both must be complete.
    const isComplete = (): boolean => session.given.length === 0 && !playback.getState().loading;
    const isFree = (): boolean =>
      session.hasWorld && !(session.expected ?? session.next) && (command !== undefined || isComplete());
    while (!isFree()) await when(this.store, isFree);
    return host !== session.destination ? 'canceled' : run();
  }
}
