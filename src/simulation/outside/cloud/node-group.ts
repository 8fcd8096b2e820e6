import type { CloudError } from '../../contracts/cloud.ts';
import type { Engine } from '../../engine/index.ts';

/** The time from requesting a machine to its power-on. Real providers quote 30 seconds to a few minutes. */
const MAKING_US = 45_000_000;

/** Creates and deletes machines. */
export interface Factory {
  /** Returns the names of the existing machines, including those that are shutting down. */
  machines(): readonly string[];
  /** Returns why no machine can be created, or undefined if one can. */
  refuse(): CloudError | undefined;
  /** Creates a machine and powers it on. */
  make(name: string): void;
  takeBack(name: string): void;
}

/**
 * A group of identical machines that is scaled by count. New machines are named `workers-1` and so on, and names are
 * never reused.
 */
export class NodeGroup {
  private readonly making = new Set<string>();
  private readonly leaving = new Set<string>();
  private ordered = 0;
  private readonly engine: Engine;
  private readonly factory: Factory;

  constructor(engine: Engine, factory: Factory) {
    this.engine = engine;
    this.factory = factory;
  }

  /** The machines that exist or are being created, except those that are being deleted. */
  get nodes(): readonly string[] {
    return [...this.factory.machines().filter((name) => !this.leaving.has(name)), ...this.making];
  }

  get coming(): number {
    return this.making.size;
  }

  /** Requests `by` more machines, one at a time. Returns the error if one can't be created. */
  increase(by: number): CloudError | undefined {
    for (let i = 0; i < by; i++) {
      const refusal = this.factory.refuse();
      if (refusal) return refusal;
      const name = this.nextName();
      this.making.add(name);
      this.engine.after(MAKING_US, () => this.finish(name));
    }
    return undefined;
  }

  delete(name: string): void {
    if (this.making.delete(name) || this.leaving.has(name) || !this.factory.machines().includes(name)) return;
    this.leaving.add(name);
    this.factory.takeBack(name);
  }

  private finish(name: string): void {
    // The user may have created a machine with that name in the meantime.
    if (this.making.delete(name) && !this.factory.machines().includes(name)) this.factory.make(name);
  }

  private nextName(): string {
    const taken = new Set(this.factory.machines());
    do this.ordered++;
    while (taken.has(`workers-${this.ordered}`));
    return `workers-${this.ordered}`;
  }
}
