import { useLayoutEffect, useState } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';

/** Wraps a value for a context whose readers select a part of it, so that a change doesn't render every card. */
export function useAsStore<T>(value: T): StoreApi<T> {
  const [store] = useState(() => createStore<T>()(() => value));
  useLayoutEffect(() => store.setState(value, true), [store, value]);
  return store;
}
