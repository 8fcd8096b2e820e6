import { RotateCcw, Terminal } from 'lucide-react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { closePane } from '../../../../app/shell/column/panes.ts';
import { store } from '../../../../app/state/index.ts';
import { Button, Icon, IconButton, isPressedIn, useKeyBindings } from '../../../../app/ui/index.ts';
import { TAKES_SPACE } from '../../../../app/ui/takes-letters.ts';
import { playerOf } from '../deck-player.ts';
import { canWatchAgain, hasLeftSlide, isPlaying, watchAgain } from './controls.ts';
import { useControlValue } from './useControlValue.ts';

const togglePause = (): void => void playerOf(store()).togglePause();

/** A slide that is still loading would close it again. */
const openTerminal = (): void => void playerOf(store()).inTurn(() => Promise.resolve(store().offerLine()));

/** Space pauses and resumes. Where nothing moves, it goes on, as in other slide programs. */
function pressSpace(): void {
  const { deck } = store();
  const { at, shown, live, change } = deck.state.getState();
  if (shown && !live && !change && deck.slides[at]?.tempo === undefined) void deck.walk(1);
  else togglePause();
}

/** Pause, watch again, the terminal, and the way back to the slide. */
export function PlaybackButtons({ hasDrawer }: { readonly hasDrawer: boolean }) {
  const { t } = useTexts('present');
  const { t: tTime } = useTexts('timeline');
  const { at } = useStore(store().deck.state);
  const [plays, hasLeft] = [useControlValue(isPlaying), useControlValue(hasLeftSlide)];
  // The answer takes a search of the history, so it isn't read on every frame.
  const canRepeat = useStore(playerOf(store()).target, () => canWatchAgain(store()));
  const hasTerminal = useStore(store().settings, ({ drawerPanel }) => drawerPanel === 'terminal') && hasDrawer;
  useKeyBindings('presenting', {
    ' ': (event) => !isPressedIn(event, TAKES_SPACE) && void pressSpace(),
    '`': openTerminal,
    k: togglePause,
    r: () => watchAgain(store()),
  });
  const playLabel = tTime(plays ? 'pause' : 'play');
  return (
    <>
      <IconButton label={playLabel} title={`${playLabel} (K)`} onClick={togglePause}>
        <Icon name={plays ? 'pause' : 'play'} size={20} />
      </IconButton>
      {at >= 0 && (
        <Button look="quiet" title={`${t('again')} (R)`} disabled={!canRepeat} onClick={() => watchAgain(store())}>
          <RotateCcw size={18} aria-hidden="true" />
          <span className="presenter__label">{t('again')}</span>
        </Button>
      )}
      <Button
        look="quiet"
        title={`${t('terminal')} (\`)`}
        aria-pressed={hasTerminal}
        onClick={() => (hasTerminal ? closePane('drawer') : openTerminal())}
      >
        <Terminal size={18} aria-hidden="true" />
        <span className="presenter__label">{t('terminal')}</span>
      </Button>
      {hasLeft && (
        <Button look="primary" title={t('returnHint')} onClick={() => void playerOf(store()).restore()}>
          <Icon name="undo" size={18} />
          <span className="presenter__label">{t('return', { number: at + 1 })}</span>
        </Button>
      )}
    </>
  );
}
