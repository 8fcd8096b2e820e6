import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { formatVirtual, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Icon, IconButton, isPressedIn, Slider, useKeyBindings } from '../../../../app/ui/index.ts';
import { TAKES_SPACE } from '../../../../app/ui/takes-letters.ts';
import { actionText, isScript } from '../guide/interlude.ts';
import type { Watched, WatchedRun } from '../player/player-state.ts';

/** A shorter test shows its time with milliseconds. */
const BRIEF_US = 5_000_000;

/** Pauses and scrubs a test, and says what it did last. Where the page has a time bar, this takes its place. */
export function TestControls({ watched, run }: { readonly watched: Watched; readonly run: WatchedRun }) {
  const { t } = useTexts('taskTests');
  const language = useLanguage();
  const { clock, runs } = watched;
  const { share, elapsedUs, isPlaying } = useStore(clock.state);
  useKeyBindings('page', { ' ': (event) => !isPressedIn(event, TAKES_SPACE) && void clock.toggle() });
  const isBrief = runs.every(({ result }) => result.endUs - result.fromUs < BRIEF_US);
  const time = formatVirtual(elapsedUs).slice(3, isBrief ? undefined : -4);
  const { fromUs, steps } = run.result;
  const { action, isChecked } = steps.findLast((step) => step.action && step.fromUs < fromUs + elapsedUs) ?? {};
  const controls = (
    <div className="time test-controls">
      <IconButton
        className="time__play"
        label={t(`stage.${isPlaying ? 'pause' : share === 1 ? 'again' : 'play'}`)}
        onClick={() => clock.toggle()}
      >
        <Icon name={isPlaying ? 'pause' : 'play'} />
      </IconButton>
      <time>{time}</time>
      <Slider
        label={t('stage.time')}
        min={0}
        max={100}
        value={share === 1 ? 100 : Math.min(99, Math.round(100 * share))}
        valueText={time}
        onChange={(percent) => clock.moveTo(percent / 100)}
      />
      <p>{action && !isChecked && !isScript(action) && <Text text={actionText(action, language)} />}</p>
    </div>
  );
  const bar = document.querySelector('.shell:not(.shell--phone, .shell--present, .shell--embed) > .time-bar');
  return bar ? createPortal(controls, bar) : controls;
}
