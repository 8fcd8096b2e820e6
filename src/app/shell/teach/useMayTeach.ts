import { useSyncExternalStore } from 'react';
import { store } from '../../state/index.ts';

const subscribe = (onChange: () => void): (() => void) => store().options.feed?.subscribe(onChange) ?? (() => {});

function mayTeach(): boolean {
  const { embedded, feed } = store().options;
  const view = feed?.getState().class;
  return !embedded && (!view || view.role === 'teacher');
}

/** False in an embedded page, and for everyone in a class but its teacher. */
export const useMayTeach = (): boolean => useSyncExternalStore(subscribe, mayTeach, mayTeach);
