// Decides which actor is marked. There is never more than one.
import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { leadOf } from '../../../protocol/index.ts';
import type { Store } from '../../state/index.ts';
import { shownTrips } from '../../kit/steps/travelers.ts';
import { idOf, listsWait } from '../../kit/steps/steps.ts';
import { waiterOf } from '../../kit/steps/under-way.ts';
import { shownAction } from '../../kit/steps/useShownAction.ts';

/** The ID of the actor that is acting or waiting. */
export const MarkedContext = createContext(createStore<string | undefined>()(() => undefined));

export const useIsMarked = (actor: string): boolean =>
  useStore(useContext(MarkedContext), (marked) => marked === actor);

/** The author of what is traveling, the actor of the selected step, or the one that the action waits for. */
export function actingIn(store: Store): string | undefined {
  const { selectedStep, moment } = store.highlight.getState();
  if (moment) return moment.action.steps.find((step) => idOf(step) === moment.id)!.actors[0];
  const trips = shownTrips(store);
  const lead = leadOf(trips.filter(({ isFollower }) => !isFollower)) ?? leadOf(trips);
  const action = shownAction(store, 'steps');
  if (lead || !action) return lead?.legs[0]!.from;
  const selected = selectedStep?.action === action.id && action.steps.find((step) => idOf(step) === selectedStep.id);
  if (selected) return selected.actors[0];
  const waiter = waiterOf(action, store.world);
  // Between a rollout's rounds, the controller has nothing to say. A kubelet always has.
  return listsWait(action) || waiter?.endsWith('/kubelet') ? waiter : undefined;
}
