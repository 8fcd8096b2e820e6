import { useCallback } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { hiddenComponents } from '../../protocol/stage-subjects.ts';
import { useAppStore } from '../registry/components/use-app-store.ts';
import { refersTo } from '../state/index.ts';

/** Returns whether the guide's step hides an actor. The layout keeps its place, so nothing moves when it appears. */
export function useHidden(): (actor: string) => boolean {
  const names = useStore(
    useAppStore().highlight,
    useShallow(({ shown }) => hiddenComponents(shown)),
  );
  return useCallback((actor) => names.some((name) => refersTo(name, actor)), [names]);
}
