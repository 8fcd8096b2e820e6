import { memo, useMemo } from 'react';
import type { Layout } from '../layout/layout.ts';
import { Routes } from '../layout/route.ts';
import { useHidden } from '../useHidden.ts';
import { StepNumbers } from './StepNumbers.tsx';
import { afterFirstPicture } from '../../ui/first-picture.ts';
import { lazy } from '../../ui/lazy.tsx';
import './step-numbers.css';
import '../travel/travelers.css';

/** Nothing travels on the first screen, so it doesn't wait for the animation library. */
const Travelers = lazy(
  () => afterFirstPicture().then(async () => (await import('../travel/Travelers.tsx')).Travelers),
  { skipsText: true },
);

/** Draws the current action over the cards: its steps' numbers, and what is traveling. */
export const ActionLayer = memo(function ActionLayer({ layout }: { readonly layout: Layout }) {
  const isHidden = useHidden();
  const routes = useMemo(() => new Routes(layout, isHidden), [layout, isHidden]);
  return (
    <>
      <StepNumbers routes={routes} />
      <Travelers routes={routes} />
    </>
  );
});
