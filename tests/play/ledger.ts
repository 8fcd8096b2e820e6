// Follows each action from the control that takes it to the host's log, or to the notice that gives it back.
import { onTestFinished, vi } from 'vitest';
import { Store, store, wordsOf } from '../../src/app/state/index.ts';
import type { SimulationCommand } from '../../src/protocol/index.ts';
import { watchLog } from '../harness/app/worker.ts';
import { Finding } from './finding.ts';

const RULE = 'Each action is in the log or was visibly refused';

const textOf = (command: SimulationCommand): string => wordsOf(command, Infinity);

export class Ledger {
  /** The actions that have neither run nor been refused. A Run button's line `isOffered` until it's typed. */
  private open: { readonly text: string; isOffered?: boolean }[] = [];
  /** What a host logged in a branch that it was about to leave. */
  private misplaced: string[] = [];
  private readonly counted = new WeakSet<object>();

  /** Create one for each test. */
  constructor() {
    this.spy('act', (command) => this.open.push({ text: textOf(command) }));
    this.spy('offerLine', (text = '', runs) => runs && this.open.push({ text, isOffered: true }));
    this.spy('type', (input) => {
      const text = textOf({ type: 'terminal', terminal: '', input });
      const offered = this.open.find((one) => one.isOffered && one.text === text);
      if (offered) offered.isOffered = false;
      else this.open.push({ text });
    });
    watchLog(
      (command, isLeaving) => void (this.close(textOf(command)) && isLeaving && this.misplaced.push(textOf(command))),
    );
  }

  private spy<Name extends 'act' | 'type' | 'offerLine'>(
    name: Name,
    hear: (...args: Parameters<Store[Name]>) => unknown,
  ): void {
    const original = Reflect.get(Store.prototype, name) as unknown as (...args: unknown[]) => void;
    const spy = vi.spyOn(Store.prototype, name as 'type').mockImplementation(function (this: Store, ...args) {
      if (this === store()) hear(...(args as Parameters<Store[Name]>));
      return original.apply(this, args);
    });
    onTestFinished(() => spy.mockRestore());
  }

  private close(text: string): boolean {
    const index = this.open.findIndex((one) => one.text === text);
    return index >= 0 && this.open.splice(index, 1).length > 0;
  }

  clear(): void {
    [this.open, this.misplaced] = [[], []];
  }

  /** Throws a `Finding` unless every action so far is accounted for. Call it when no replay is under way. */
  check(): void {
    const { notices } = store().notices.getState();
    for (const notice of notices.filter((one) => one.isRefusal && !this.counted.has(one))) {
      this.counted.add(notice);
      // Equal notices replace each other.
      if (document.querySelector('.notice--error')) while (this.close(notice.code!));
    }
    const waiting = notices.flatMap(({ key, code }) => (key === 'terminal-busy' ? code! : []));
    const lost = this.open.find(({ text }) => !waiting.includes(text));
    if (lost) throw new Finding(RULE, `"${lost.text}" is in neither`);
    if (this.misplaced.length > 0) throw new Finding(RULE, `"${this.misplaced[0]}" ran in the branch that was left`);
  }
}
