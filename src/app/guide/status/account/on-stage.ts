// Connects the action that a guide lists with its numbers and travelers on the stage.
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { ActionRecord } from '../../../../protocol/index.ts';
import { translate, type Language } from '../../../i18n/index.ts';
import { store } from '../../../state/index.ts';
import type { Action } from '../../document/model.ts';
import type { StatusFacts, Wait } from '../facts.ts';

/** Makes the stage show the numbers and traces of the action with this ID, or none. */
export function useListedAction(id: number | undefined): void {
  const { highlight } = store();
  useEffect(() => {
    highlight.setState({ listedAction: id ?? null });
    return () => highlight.setState({ listedAction: undefined, selectedStep: undefined });
  }, [highlight, id]);
}

/** The button that ends a command's slow motion, while there is any. A fault has "Skip the wait" instead. */
export function useHurry(facts: StatusFacts, action: ActionRecord | undefined, language: Language): Action | undefined {
  const { playback, motion } = store();
  const showsTrips = useStore(playback, ({ clock }) => clock.showsTrips === true);
  const isUnderWay = facts.isSending === true || (action && !action.result && action.params['fault'] === undefined);
  if (!showsTrips || !isUnderWay || facts.isPast) return undefined;
  const run = (): void => {
    motion.hurry();
    store().clock({ type: 'play' });
  };
  return { label: translate('account', language)('hurry'), shortcut: 'w', run };
}

export const skipAction = (wait: Wait | undefined, language: Language): Action | undefined =>
  wait && { label: translate('status', language)('skip'), shortcut: 'w', run: () => store().skip(wait) };
