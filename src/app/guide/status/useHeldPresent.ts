import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useLanguage } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import type { StatusFacts } from './facts.ts';
import type { StatusDocument } from './model.ts';

/** The status as it was when the stage left the present. */
export interface HeldPresent {
  readonly facts: StatusFacts;
  readonly document: StatusDocument;
  readonly action: number;
}

type Read = (action: number) => HeldPresent;

/**
 * The present's status, for as long as the stage shows a step's moment. Give the second result a function that reads
 * it, on every render. The moment ends with the status, and when the language changes.
 */
export function useHeldPresent(): readonly [HeldPresent | undefined, (read: Read) => void] {
  const { stepView, highlight } = store();
  const language = useLanguage();
  const [held, setHeld] = useState<HeldPresent>();
  const read = useRef<Read>(undefined);
  useEffect(() => {
    stepView.holdGuide = (action) => setHeld(read.current!(action));
    return () => {
      stepView.holdGuide = undefined;
      stepView.leave();
    };
  }, [stepView, language]);
  const isShown = useStore(highlight, ({ moment }) => moment !== undefined);
  return [isShown ? held : undefined, (latest) => void (read.current = latest)];
}
