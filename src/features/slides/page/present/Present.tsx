import { useCallback, useEffect, useEffectEvent, useLayoutEffect, useRef, useState, type MouseEvent } from 'react';
import { useStore } from 'zustand';
import { Slot } from '../../../../app/feature-api/Slot.tsx';
import { useTexts } from '../../../../app/i18n/index.ts';
import { presentedTextSize } from '../../../../app/kit/look/viewport.ts';
import { navigate, pageState, store, type Pane } from '../../../../app/state/index.ts';
import {
  useKeyBindings,
  enterFullScreen,
  Icon,
  IconButton,
  isFullScreen,
  keepEscape,
  leaveFullScreen,
} from '../../../../app/ui/index.ts';
import { Blank } from './Blank.tsx';
import { Pointer, type PointerLook } from './Pointer.tsx';
import { usePresenterKeys } from './usePresenterKeys.ts';
import { useStillness } from './useStillness.ts';
import { ColumnToggle } from '../../../../app/shell/column/ColumnToggle.tsx';
import { closePane } from '../../../../app/shell/column/panes.ts';
import { Clock } from '../../../../app/shell/timeline/TimeControls.tsx';
import { findDialog } from '../../../../app/feature-api/index.ts';
import { openNotes } from '../notes.ts';
import { SlidePlace } from './SlidePlace.tsx';
import { PlaybackButtons } from './PlaybackButtons.tsx';
import { hasLeftSlide } from './controls.ts';
import { playerOf } from '../deck-player.ts';
import { keepPlace } from './place.ts';
import './present.css';

/** Space would otherwise press the button that was last clicked. */
const keepFocus = (event: MouseEvent): void => event.preventDefault();
const leave = (): void => navigate({ presenting: false });
const toggleCode = (): void => navigate({ dialog: pageState.getState().dialog === 'classCode' ? null : 'classCode' });

/** The QR code covers the stage, and may be for a question that is over. Returns a function that stops this. */
const closeCodeOnStep = (): (() => void) =>
  store().deck.state.subscribe(({ at, open }, before) => {
    if ((at !== before.at || open !== before.open) && pageState.getState().dialog === 'classCode') toggleCode();
  });

/** Closes a dialog, the drawer or the inspector, or else returns to the slide, or else stops presenting. */
function closeTopmost(panes: readonly Pane[]): void {
  const pane = panes.findLast((shown) => shown !== 'guide');
  if (pageState.getState().dialog !== null) navigate({ dialog: null });
  else if (pane) closePane(pane);
  else if (hasLeftSlide(store()) && store().deck.state.getState().shown) void playerOf(store()).restore();
  else leave();
}

/** The bar below the stage during a presentation: the slide's controls, the clock, the pointers and the way out. */
export function Present({ panes }: { readonly panes: readonly Pane[] }) {
  const { t } = useTexts('present');
  const [look, setLook] = useState<PointerLook | null>(null);
  const count = useStore(store().playback, (state) => state.ownBookmarks.length);
  const toggle = useCallback((wanted: PointerLook) => setLook((now) => (now === wanted ? null : wanted)), []);
  const escape = (): void => closeTopmost(panes);
  const stayOnce = useFullScreen(escape);
  usePresenterKeys(escape, toggle, toggleCode);
  useStillness();
  useMinText();
  // Another window ends the full screen, not the presentation.
  const showNotes = (): void => (stayOnce(), openNotes());
  useKeyBindings('presenting', { n: showNotes });
  useEffect(keepPlace, []);
  useEffect(closeCodeOnStep, []);
  // A command on a slide starts a branch, which the presenter has no use for afterward.
  useEffect(() => () => store().forget(({ key }) => key === 'forked'), []);
  return (
    <>
      <section className="presenter" aria-label={t('region')} onMouseDownCapture={keepFocus}>
        {/* The page's own heading is hidden along with the top bar. */}
        <h1 className="visually-hidden">{t('region')}</h1>
        <ColumnToggle />
        {count > 0 && <SlidePlace count={count} />}
        <PlaybackButtons hasDrawer={panes.includes('drawer')} />
        <Slot name="presenterBar" />
        <Clock />
        <IconButton
          className="presenter__desktop"
          label={`${t('spotlight')} (S)`}
          aria-pressed={look === 'spotlight'}
          onClick={() => toggle('spotlight')}
        >
          <Icon name="spotlight" size={20} />
        </IconButton>
        <IconButton
          className="presenter__desktop"
          label={`${t('laser')} (L)`}
          aria-pressed={look === 'laser'}
          onClick={() => toggle('laser')}
        >
          <Icon name="laser" size={20} />
        </IconButton>
        <Slot name="presenterTools" />
        {findDialog('classCode') && (
          <IconButton label={`${t('code')} (Q)`} onClick={toggleCode}>
            <Icon name="code" size={20} />
          </IconButton>
        )}
        <IconButton className="presenter__desktop" label={t('notes')} title={`${t('notes')} (N)`} onClick={showNotes}>
          <Icon name="notes" size={20} />
        </IconButton>
        <IconButton label={`${t('stop')} (Esc)`} onClick={leave}>
          <Icon name="close" size={20} />
        </IconButton>
      </section>
      <Blank />
      {look !== null && <Pointer look={look} />}
    </>
  );
}

/** Gives the style sheets the minimum text size that the stage uses. */
function useMinText(): void {
  useLayoutEffect(() => {
    const { style } = document.documentElement;
    const apply = (): void =>
      style.setProperty('--min-text', `${Math.ceil(presentedTextSize({ width: innerWidth, height: innerHeight }))}px`);
    apply();
    addEventListener('resize', apply);
    return () => {
      removeEventListener('resize', apply);
      style.removeProperty('--min-text');
    };
  }, []);
}

/**
 * Enters full screen if allowed. Leaving full screen is treated as pressing Escape, except once after the returned
 * function is called. If the browser passes Escape to the page, full screen stays on.
 */
function useFullScreen(onEscape: () => void): () => void {
  const stays = useRef(false);
  const escape = useEffectEvent(onEscape);
  useEffect(() => {
    const change = (): void => {
      if (isFullScreen()) return;
      if (!stays.current) escape();
      stays.current = false;
    };
    void enterFullScreen().then(keepEscape);
    document.addEventListener('fullscreenchange', change);
    return () => {
      document.removeEventListener('fullscreenchange', change);
      void leaveFullScreen();
    };
  }, []);
  // Don't check isFullScreen() here: the request for full screen may still be pending.
  return useCallback(() => void (stays.current = true), []);
}
