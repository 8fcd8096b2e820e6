/** Identifies a slot in CycleState. Each plugin creates its keys once, with its framework's `stateKey`. */
export interface StateKey<T> {
  readonly name: string;
  readonly index: number;
  /** Used only for typing and never set. */
  readonly valueType?: T;
}

/** State that is changed by AddPod and RemovePod and hence copied before a dry run. */
interface Clonable {
  clone(): unknown;
}

/**
 * The state that plugins keep between the extension points of one scheduling cycle. It's indexed by number instead of
 * name, because it's read for every node and plugin. Source: kubernetes v1.32 pkg/scheduler/framework/cycle_state.go.
 */
export class CycleState {
  private readonly values: unknown[];
  /** A bit set of the plugins whose PreFilter returned Skip, by index in the profile. */
  skippedFilters = 0;
  skippedScores = 0;

  constructor(values: unknown[] = []) {
    this.values = values;
  }

  read<T>(key: StateKey<T>): T | undefined {
    return this.values[key.index] as T | undefined;
  }

  write<T>(key: StateKey<T>, value: T): void {
    this.values[key.index] = value;
  }

  /** A copy for a dry run: what can be cloned is cloned, the rest is shared. */
  clone(): CycleState {
    const copy = new CycleState(this.values.map((value) => (isClonable(value) ? value.clone() : value)));
    copy.skippedFilters = this.skippedFilters;
    copy.skippedScores = this.skippedScores;
    return copy;
  }
}

const isClonable = (value: unknown): value is Clonable => typeof (value as Clonable | undefined)?.clone === 'function';
