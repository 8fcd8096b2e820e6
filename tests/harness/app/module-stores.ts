import type * as Zustand from 'zustand/vanilla';

/** Kept on `globalThis` because the stores outlive this module when Vitest reloads the setup files. */
const resets = ((globalThis as { moduleStoreResets?: (() => void)[] }).moduleStoreResets ??= []);

/** A stack frame without a function name, which is how the top level of a module appears. */
const TOP_LEVEL_FRAME = /^\s*at [^\s(]+:\d+:\d+$/;

/** Wraps zustand so that it remembers the stores that modules create at their top level, also through `new`. */
export function trackModuleStores(zustand: typeof Zustand): object {
  const create = (initializer: Zustand.StateCreator<unknown>) => {
    const store = zustand.createStore(initializer);
    const callers = new Error('callers').stack!.split('\n').slice(2);
    if (TOP_LEVEL_FRAME.test(callers.find((frame) => !/at (new |(\S+\.)?createStore )/.test(frame)) ?? ''))
      resets.push(() => store.setState(initializer(store.setState, store.getState, store), true));
    return store;
  };
  const createStore = (initializer?: Zustand.StateCreator<unknown>) => (initializer ? create(initializer) : create);
  return { ...zustand, createStore };
}

/** Gives those stores the state that they would have after a page load. */
export function resetModuleStores(): void {
  for (const reset of resets) reset();
}
