import { LayoutGrid, LoaderCircle } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { navigate, pageState, store } from '../../../../app/state/index.ts';
import { Button, isPressedIn, takesKey, useKeyBindings, usePageClass } from '../../../../app/ui/index.ts';
import { playerOf } from '../deck-player.ts';
import { goToSlide } from './controls.ts';

/** A number that isn't confirmed within this time is dropped. */
const TYPING_MS = 4_000;

const toggleOverview = (): void =>
  navigate({ dialog: pageState.getState().dialog === 'slideOverview' ? null : 'slideOverview' });
const isForSlides = (event: KeyboardEvent): boolean => !takesKey(event) || isPressedIn(event, '.overview');

/** Collects digits until Enter goes to that slide. Returns those typed so far. */
function useTypedNumber(): string {
  const [shown, setShown] = useState('');
  // Keys can follow each other faster than renders.
  const typed = useRef('');
  const type = (digits: string): true => (setShown((typed.current = digits)), true);
  useEffect(() => {
    const timer = setTimeout(() => setShown((typed.current = '')), TYPING_MS);
    return () => clearTimeout(timer);
  }, [shown]);
  useKeyBindings('overlay', {
    '*': (event) => {
      const [{ key }, digits] = [event, typed.current];
      if (!isForSlides(event)) return false;
      if (/^\d$/.test(key)) return type((digits + key).slice(-3));
      if (digits === '') return false;
      if (key === 'Backspace') return type(digits.slice(0, -1));
      type('');
      if (key !== 'Enter') return key === 'Escape';
      navigate({ dialog: null });
      return goToSlide(store(), Number(digits));
    },
  });
  return shown;
}

/** The current slide's number, which opens the overview. It also binds the keys that jump to a slide. */
export function SlidePlace({ count }: { readonly count: number }) {
  const { t } = useTexts('present');
  const at = useStore(store().deck.state, (state) => state.at);
  const next = useStore(playerOf(store()).target);
  const typed = useTypedNumber();
  useKeyBindings('presenting', { Home: () => goToSlide(store(), 1), End: () => goToSlide(store(), count) });
  useKeyBindings('overlay', { o: (event) => isForSlides(event) && void toggleOverview() });
  usePageClass('loads-slide', next !== undefined);
  const Sign = next === undefined ? LayoutGrid : LoaderCircle;
  return (
    <Button
      look="quiet"
      className="presenter__place"
      title={`${t('overview')} (O)`}
      aria-haspopup="dialog"
      aria-busy={next !== undefined}
      onClick={toggleOverview}
    >
      <Sign size={18} aria-hidden="true" />
      {typed === '' ? `${(next ?? at) + 1 || '–'}/${count}` : <mark>{typed} ↵</mark>}
    </Button>
  );
}
