import { useCallback, useEffect } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';
import { selectStep } from './select-step.ts';
import type { ListedStep } from './steps.ts';

/**
 * The ID of an action's selected step, and a function that selects or deselects one. The guide and the stage share the
 * selection, which highlights the step's actors and objects. It ends when the step is no longer listed.
 */
export function useStepSelection(
  action: number,
  steps: readonly ListedStep[],
): readonly [string | undefined, (id: string) => void] {
  const store = useAppStore();
  const { highlight } = store;
  const selected = useStore(highlight, ({ selectedStep }) =>
    selectedStep?.action === action ? selectedStep.id : undefined,
  );
  const isMoment = useStore(highlight, ({ moment }) => moment !== undefined);
  const step = steps.find(({ id }) => id === selected);
  // Its moment marks only its actor. Naming one of the control plane opens that, if it's folded.
  const keys = (isMoment ? step?.step?.actors.filter((id) => id.includes('/kube-')) : step?.keys)?.join();
  useEffect(() => {
    if (keys === undefined) return undefined;
    highlight.setState({ step: keys.split(',') });
    return () => highlight.setState({ step: [] });
  }, [highlight, keys]);
  const toggle = useCallback(
    (id: string): void => selectStep(store, action, id === selected ? undefined : id),
    [store, selected, action],
  );
  return [keys === undefined ? undefined : selected, toggle];
}
