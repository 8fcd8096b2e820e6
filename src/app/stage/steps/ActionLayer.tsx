import { memo, useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Layout } from '../layout/layout.ts';
import { Routes } from '../layout/route.ts';
import { useHidden } from '../useHidden.ts';
import { afterFirstPicture } from '../../ui/first-picture.ts';
import { lazy } from '../../ui/lazy.tsx';
import { NumbersContext } from './numbers.ts';
import { StepMessages } from './StepMessages.tsx';
import '../travel/travelers.css';

/** Nothing travels on the first screen, so it doesn't wait for the animation library. */
const Travelers = lazy(
  () => afterFirstPicture().then(async () => (await import('../travel/Travelers.tsx')).Travelers),
  { skipsText: true },
);

/** Draws the current action over the cards: the selected step's messages, and what is traveling. */
export const ActionLayer = memo(function ActionLayer({ layout }: { readonly layout: Layout }) {
  const { selected, isMoving } = useStore(useContext(NumbersContext));
  const isHidden = useHidden();
  const routes = useMemo(() => new Routes(layout, isHidden), [layout, isHidden]);
  return (
    <>
      {selected?.step && !isMoving && <StepMessages messages={selected.step.messages} routes={routes} />}
      <Travelers routes={routes} />
    </>
  );
});
