import { useEffect, useState } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { givenBefore, livePresetOf } from '../../../protocol/index.ts';
import { store, isPast } from '../../state/index.ts';
import { lastRetry, retryIn } from './retry.ts';

/** The node that the opening asks the user to power off. */
export const DEMO_NODE = 'node-2';

/** The node that shows the drag hint: the one that a lesson names, or `DEMO_NODE` in the untouched demo shop. */
export function usePullableNode(): StoreApi<string> {
  const [hint] = useState(() => createStore<string>()(() => ''));
  useEffect(() => {
    const { playback, session, lesson } = store();
    const update = (): void => {
      const state = playback.getState();
      const untouched =
        state.ready && state.done === 0 && !isPast(state) && !state.topology?.storm && givenBefore(session.file) > 0;
      const { id, pulls = '' } = lesson.getState();
      const wanted = id !== '' ? pulls : untouched && !livePresetOf(session.file) && !retryIn(store()) ? DEMO_NODE : '';
      if (hint.getState() !== wanted) hint.setState(wanted, true);
    };
    update();
    const stops = [playback.subscribe(update), lesson.subscribe(update), lastRetry.subscribe(update)];
    return () => stops.forEach((stop) => stop());
  }, [hint]);
  return hint;
}
