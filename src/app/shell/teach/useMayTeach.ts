import { useSyncExternalStore } from 'react';
import type { ClassView } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';

const subscribe = (onChange: () => void): (() => void) => store().options.feed?.subscribe(onChange) ?? (() => {});

function mayTeach(): boolean {
  const { embedded, feed } = store().options;
  const view = feed?.getState().class;
  return !embedded && (!view || view.role === 'teacher');
}

/** False in an embedded page, and for everyone in a class but its teacher. */
export const useMayTeach = (): boolean => useSyncExternalStore(subscribe, mayTeach, mayTeach);

function teacherView(): Extract<ClassView, { role: 'teacher' }> | undefined {
  const view = store().options.feed?.getState().class;
  return view?.role === 'teacher' ? view : undefined;
}

/** The class that the user teaches, if any. */
export const useTeacherView = () => useSyncExternalStore(subscribe, teacherView, teacherView);
