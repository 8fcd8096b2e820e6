// Connects the action that a guide lists with its numbers and travelers on the stage.
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { ActionRecord } from '../../../../protocol/index.ts';
import { nameIn } from '../../../../read-cluster/objects.ts';
import { formatDuration, translate, type Language } from '../../../i18n/index.ts';
import { stepOf } from '../../../kit/steps/names.ts';
import { shortPodName } from '../../../../read-cluster/pod-names.ts';
import { store } from '../../../state/index.ts';
import type { Action } from '../../document/model.ts';
import type { StatusFacts } from '../facts.ts';

/** Makes the stage show the numbers and traces of the action with this ID, or none. */
export function useListedAction(id: number | undefined): void {
  const { highlight } = store();
  useEffect(() => {
    highlight.setState({ listedAction: id ?? null });
    return () => highlight.setState({ listedAction: undefined, selectedStep: undefined });
  }, [highlight, id]);
}

/** The button that ends a command's slow motion, while there is any. A fault first has "Skip the wait". */
export function useHurry(facts: StatusFacts, action: ActionRecord | undefined, language: Language): Action | undefined {
  const { playback, motion } = store();
  const showsTrips = useStore(playback, ({ clock }) => clock.showsTrips === true);
  const isMoving =
    action &&
    !action.result &&
    !action.wait?.obstacle &&
    (action.params['fault'] === undefined || stepOf(action, 'evicted'));
  const isUnderWay = facts.isSending === true || isMoving;
  if (!showsTrips || !isUnderWay || facts.isPast) return undefined;
  const run = (): void => {
    motion.hurry();
    store().clock({ type: 'play' });
  };
  return { label: translate('steps', language)('hurry'), shortcut: 'w', run };
}

/** Skips to the end of the wait. Its description is the countdown. */
export function skipAction({ wait, nowUs, isLocked }: StatusFacts, language: Language): Action | undefined {
  if (!wait || isLocked) return undefined;
  const [t, [untilUs, kind, about]] = [translate('status', language), wait];
  const name = about.startsWith('pods/') ? shortPodName(nameIn(about)) : nameIn(about);
  const description = t(`waits.${kind as 'eviction'}`, { name, time: formatDuration(untilUs - nowUs, language) });
  return { label: t('skip'), description, shortcut: 'w', run: () => store().skip(wait) };
}
