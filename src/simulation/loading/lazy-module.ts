/**
 * Code that a browser downloads when the simulation first needs it. Instances are declared in files named `lazy.ts`
 * and listed in `cluster/preload.ts`. A module stays loaded for all runs in its worker or process.
 */
export class LazyModule<T = unknown> {
  /** Identifies the module in error messages. */
  readonly name: string;
  /** Only a host calls this, and then passes the result to `provide`. */
  readonly download: () => PromiseLike<T>;
  value: T | undefined;

  constructor(name: string, download: () => PromiseLike<T>) {
    this.name = name;
    this.download = download;
  }

  get ready(): boolean {
    return this.value !== undefined;
  }

  provide(value: T): void {
    this.value = value;
  }

  /**
   * Returns the module inside a process: `const { runKubeadm } = yield* kubeadmModule.load()`. If it isn't loaded, the
   * engine stops in the middle of the current event and later continues from there, so the run can't tell.
   */
  *load(): Generator<this, T, unknown> {
    if (!this.ready) yield this;
    return this.get();
  }

  /** Loads the module, and then runs the process that `start` makes from it. */
  *run<Yield, Result>(start: (module: T) => Generator<Yield, Result>): Generator<this | Yield, Result> {
    return yield* start(yield* this.load());
  }

  /** Returns the module in synchronous code. Every path to the caller must have loaded it. */
  get(): T {
    if (this.value === undefined) throw new Error(`the module "${this.name}" was used before it was loaded`);
    return this.value;
  }

  /** Called by the task that yielded this module. */
  subscribe(task: { holdFor(module: LazyModule): void }): void {
    task.holdFor(this);
  }

  unsubscribe(): void {}
}
