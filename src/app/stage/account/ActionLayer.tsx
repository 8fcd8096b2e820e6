import { memo, useMemo } from 'react';
import type { Layout } from '../layout/layout.ts';
import { Routes } from '../layout/route.ts';
import { Travelers } from '../travel/Travelers.tsx';
import { useHidden } from '../useHidden.ts';
import { StepNumbers } from './StepNumbers.tsx';
import './step-numbers.css';
import '../travel/travelers.css';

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
