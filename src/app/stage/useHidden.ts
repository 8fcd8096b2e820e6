import { useCallback } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { hiddenComponents } from '../../protocol/teaching/stage-names.ts';
import { refersTo, useAppStore } from '../state/index.ts';

/** Returns whether the guide's step hides an actor. The layout keeps its place, so nothing moves when it appears. */
export function useHidden(): (actor: string) => boolean {
  const names = useStore(
    useAppStore().highlight,
    useShallow(({ shown }) => hiddenComponents(shown)),
  );
  return useCallback((actor) => names.some((name) => refersTo(name, actor)), [names]);
}

/** While a lesson builds up the diagram, the pods have the daemons' room, and then the daemons are introduced at full size. */
export function useDaemonSize(): 'hidden' | 'large' | undefined {
  return useStore(useAppStore().highlight, ({ shown }) => {
    const [daemons, hidden] = [['kubelet', 'containerd'], hiddenComponents(shown)];
    if (!hidden.includes('kube-proxy')) return undefined;
    if (daemons.every((name) => hidden.includes(name))) return 'hidden';
    return daemons.some((name) => shown.includes(name)) ? 'large' : undefined;
  });
}
