import { createStore } from 'zustand/vanilla';

/** Something that can be selected: an API object by its key, or a process by its actor ID. */
export interface Target {
  readonly kind: 'object' | 'actor';
  readonly key: string;
}

/** The inspector's tabs. */
export type InspectorTab = 'overview' | 'why' | 'yaml' | 'events' | 'requests' | 'inside';

export interface SelectionState {
  readonly selected: Target | null;
  readonly view: InspectorTab;
  /** Without `view`, keeps the current tab unless it would be empty for the new target. */
  select(target: Target | null, view?: InspectorTab): void;
  showTab(view: InspectorTab): void;
}

const sameTarget = (a: Target | null, b: Target | null): boolean => a?.kind === b?.kind && a?.key === b?.key;

/** `isEmpty` returns whether a tab has nothing to show for a target. */
export const createSelection = (isEmpty: (target: Target, view: InspectorTab) => boolean = () => false) =>
  createStore<SelectionState>()((set, get) => ({
    selected: null,
    view: 'overview',
    select: (target, wanted) => {
      const { selected, view: last } = get();
      const same = sameTarget(selected, target);
      const view = wanted ?? (target && !same && isEmpty(target, last) ? 'overview' : last);
      // Selecting the same target again also notifies subscribers, because the inspector may be covered.
      if (target || !same || view !== last) set({ selected: same ? selected : target, view });
    },
    showTab: (view) => set({ view }),
  }));
export type SelectionStore = ReturnType<typeof createSelection>;
