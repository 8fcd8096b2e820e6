import type { ClockCommand, CommandResult, SimulationCommand } from '../protocol/index.ts';
import { viewUs, type Store } from './state/index.ts';
import { keepAwake, wake } from './state/time/rest.ts';
import type { Figure } from './export/figure.ts';
import type { PlayedLesson } from './feature-api/feature.ts';
import { contributions } from './feature-api/index.ts';
import { FrameStatistics, type FrameStats } from './frame-statistics.ts';
import { afterFirstPicture } from './ui/first-picture.ts';
import { wakeFrames, watchFrames } from './ui/frames.ts';

export type ScriptCommand =
  SimulationCommand | ClockCommand | { readonly type: 'seek'; readonly virtualTimeMs: number };

/** The result of `state()`. `virtualTimeMs` is the time being viewed. `playheadMs` is null at the present. */
export interface ScriptState {
  readonly virtualTimeMs: number;
  readonly nowMs: number;
  readonly playheadMs: number | null;
  readonly paused: boolean;
  readonly speed: number;
  readonly mode: 'auto' | 'fixed' | 'max';
  readonly nodes: number;
  readonly pods: number;
  readonly revision: number;
  readonly branch: number;
  readonly seed: string;
  readonly ready: boolean;
  readonly stateHash: string;
}

/** The `window.kubeglass` API, which uses the same store methods as the UI. See docs/SCRIPTING.md. */
export interface Scripting {
  command(command: ScriptCommand): Promise<CommandResult | undefined>;
  state(): Promise<ScriptState>;
  when(
    predicate: (state: Omit<ScriptState, 'stateHash'>) => boolean,
    options?: { readonly timeoutMs?: number },
  ): Promise<ScriptState>;
  frameStats(): FrameStats;
  figure(): Promise<Figure>;
  playLesson(id: string): Promise<PlayedLesson>;
}

const clockTypes = ['play', 'pause', 'speed', 'step', 'next', 'advance'];

function present(store: Store): Omit<ScriptState, 'stateHash'> {
  const { largeCluster, world } = store;
  const state = store.playback.getState();
  return {
    virtualTimeMs: viewUs(state) / 1_000,
    nowMs: state.nowUs / 1_000,
    playheadMs: state.playheadUs === null ? null : state.playheadUs / 1_000,
    paused: state.clock.paused,
    speed: state.clock.speed,
    mode: state.clock.mode,
    nodes: largeCluster.exists ? largeCluster.nodeCount : world.byResource.count('nodes'),
    pods: largeCluster.exists ? largeCluster.podCount : world.byResource.count('pods'),
    revision: state.nowRevision,
    branch: state.branch,
    seed: state.seed,
    ready: state.ready,
  };
}

/** Also waits for the command validator, so that a caller's next command is accepted and saved in the same task. */
async function complete(store: Store, commands: Commands): Promise<ScriptState> {
  const [{ stateHash }] = await Promise.all([
    store.session.ask({ about: 'hash' }),
    commands.load().catch(() => undefined),
  ]);
  return { ...present(store), stateHash };
}

function when(
  store: Store,
  commands: Commands,
  predicate: (state: Omit<ScriptState, 'stateHash'>) => boolean,
  timeoutMs: number,
): Promise<ScriptState> {
  return new Promise((resolve, reject) => {
    const check = (): void => {
      try {
        if (!predicate(present(store))) return;
      } catch (error) {
        end(() => reject(error as Error));
        return;
      }
      end(() => resolve(complete(store, commands)));
    };
    const timer = setTimeout(() => end(() => reject(new Error(`when: not true after ${timeoutMs} ms`))), timeoutMs);
    const unsubscribe = store.playback.subscribe(check);
    const letRest = keepAwake();
    let over = false;
    const end = (finish: () => void): void => {
      if (over) return;
      over = true;
      clearTimeout(timer);
      unsubscribe();
      letRest();
      finish();
    };
    check();
  });
}

/** Runs commands in the order they were given. */
class Commands {
  private readonly store: Store;
  private checks: typeof import('../protocol/commands/commands.ts') | undefined;
  private coming: Promise<void> | undefined;
  constructor(store: Store) {
    this.store = store;
  }

  /** Loads the command validator, which only scripts need. */
  load(): Promise<void> {
    this.coming ??= import('../protocol/commands/commands.ts').then(
      (checks) => void (this.checks = checks),
      (error: unknown) => {
        // Let the next call retry.
        this.coming = undefined;
        throw error;
      },
    );
    return this.coming;
  }

  async carryOut(command: ScriptCommand): Promise<CommandResult | undefined> {
    const movesClock = command.type === 'seek' || clockTypes.includes(command.type);
    if (!this.checks && (this.coming || !movesClock)) await this.load();
    wake();
    return run(this.store, command, this.checks);
  }
}

async function run(
  store: Store,
  command: ScriptCommand,
  checks: typeof import('../protocol/commands/commands.ts') | undefined,
): Promise<CommandResult | undefined> {
  if (command.type === 'seek') {
    if (!Number.isFinite(command.virtualTimeMs)) throw new TypeError('command.virtualTimeMs: must be a number');
    store.seek(command.virtualTimeMs * 1_000);
    return undefined;
  }
  if (clockTypes.includes(command.type)) {
    store.clock(command as ClockCommand);
    return undefined;
  }
  const parsed = checks!.parseCommand(command);
  if (!parsed.ok)
    throw new TypeError(`${parsed.refusal.field}: ${parsed.refusal.code} ${parsed.refusal.limit ?? ''}`.trim());
  if (parsed.unknown) console.warn(`kubeglass.command: unknown fields without effect: ${parsed.unknown.join(', ')}`);
  return store.act(parsed.value);
}

/** Defines `window.kubeglass`. */
export function openScripting(store: Store): void {
  const statistics = new FrameStatistics();
  void afterFirstPicture().then(() => watchFrames(statistics));
  store.onFrame = (workMs) => statistics.worked(workMs);
  const commands = new Commands(store);
  const scripting: Scripting = {
    command: (command) => commands.carryOut(command),
    state: () => complete(store, commands),
    when: (predicate, options = {}) => when(store, commands, predicate, options.timeoutMs ?? 60_000),
    frameStats: () => (wakeFrames(), statistics.take()),
    figure: async () => (await Promise.all([import('./export/figure.ts'), scripting.state()]))[0].figureOfStage(),
    playLesson: async (id) => (await Promise.all([contributions('playLesson')[0]!.load(), scripting.state()]))[0](id),
  };
  Object.assign(window, { kubeglass: scripting });
}
