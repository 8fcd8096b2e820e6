import { useEffect, useRef, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { navigate, store } from '../../../../app/state/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { goToSlide } from './controls.ts';
import { outlineOf } from './outline.ts';
import { playerOf } from '../deck-player.ts';
import './overview.css';

const close = (): void => navigate({ dialog: null });
const MOVES: Readonly<Record<string, number>> = { ArrowDown: 1, PageDown: 1, ArrowUp: -1, PageUp: -1 };

/** Up and Down move the focus by one slide, and Left and Right by one column. */
function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const buttons = [...event.currentTarget.closest('ol')!.querySelectorAll('button')];
  const rows = buttons.filter(({ offsetLeft }) => offsetLeft === buttons[0]!.offsetLeft).length;
  const by = { ...MOVES, ArrowRight: rows, ArrowLeft: -rows }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  buttons[buttons.indexOf(event.currentTarget) + by]?.focus();
}

/** Lists every slide, to jump to one. */
export function Overview() {
  const { t } = useTexts('present');
  return (
    <Dialog
      open
      wide
      title={t('overview')}
      text={t('overviewHint')}
      closeLabel={t('close')}
      className="overview"
      onClose={close}
    >
      <SlideList />
    </Dialog>
  );
}

function SlideList() {
  const { t } = useTexts('guide');
  const slides = useStore(store().playback, (state) => state.ownBookmarks);
  const at = useStore(store().deck.state, (state) => state.at);
  const current = useRef<HTMLButtonElement>(null);
  useEffect(() => current.current?.focus(), []);
  return (
    <ol className="overview__list">
      {outlineOf(slides, playerOf(store()).seen).map((title, index) => (
        <li key={index}>
          <Button
            look="quiet"
            {...(index === at && { ref: current, 'aria-current': 'step' })}
            onClick={() => (close(), goToSlide(store(), index + 1))}
            onKeyDown={moveFocus}
          >
            <b>{index + 1}</b> <span>{title}</span> {slides[index]!.choices && <small>{t('question')}</small>}
          </Button>
        </li>
      ))}
    </ol>
  );
}
