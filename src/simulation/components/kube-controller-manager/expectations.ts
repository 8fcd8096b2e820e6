import type { Engine } from '../../engine/index.ts';

const EXPIRES_US = 300_000_000;

interface Expectation {
  creations: number;
  readonly deletions: Set<string>;
  readonly setAtUs: number;
}

/**
 * Tracks the creations and deletions that a controller hasn't seen in its informers yet. Until it sees them, counting
 * pods would make it repeat those actions. Source: kubernetes v1.32 pkg/controller/controller_utils.go,
 * UIDTrackingControllerExpectations.
 */
export class Expectations {
  private readonly known = new Map<string, Expectation>();
  private readonly engine: Engine;

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /** Returns true if all expectations were observed, there are none, or they expired after five minutes. */
  satisfied(key: string): boolean {
    const expectation = this.known.get(key);
    if (!expectation) return true;
    if (expectation.creations <= 0 && expectation.deletions.size === 0) return true;
    return this.engine.nowUs - expectation.setAtUs > EXPIRES_US;
  }

  expectCreations(key: string, count: number): void {
    this.known.set(key, { creations: count, deletions: new Set(), setAtUs: this.engine.nowUs });
  }

  expectDeletions(key: string, names: readonly string[]): void {
    this.known.set(key, { creations: 0, deletions: new Set(names), setAtUs: this.engine.nowUs });
  }

  /** Sets expected creations and deletions together, for controllers that replace pods. */
  expect(key: string, creations: number, deletions: readonly string[]): void {
    this.known.set(key, { creations, deletions: new Set(deletions), setAtUs: this.engine.nowUs });
  }

  creationObserved(key: string, count = 1): void {
    const expectation = this.known.get(key);
    if (expectation) expectation.creations -= count;
  }

  deletionObserved(key: string, name: string): void {
    this.known.get(key)?.deletions.delete(name);
  }

  forget(key: string): void {
    this.known.delete(key);
  }
}
