import { useStore } from 'zustand';
import type { Block } from '../../../../app/guide/document/model.ts';
import { formatElapsed } from '../../../../app/guide/document/elapsed.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { store, viewUs } from '../../../../app/state/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { failedIn } from '../../logic/request-counts.ts';
import { periodOf } from '../../logic/step-period.ts';
import { durationUs } from '../../logic/values.ts';
import type { Player } from '../player/player.ts';

function Round({ player, at }: { readonly player: Player; readonly at: number }) {
  const { t } = useTexts('goal');
  const { playback, tallies } = store();
  const { lesson, visits } = player;
  const { fromUs, toUs } = periodOf(lesson, visits, at);
  const limitUs = durationUs(lesson.steps[at]!.countdown!);
  const isOver = toUs < Infinity;
  const untilUs = (): number => (isOver ? toUs : Math.min(viewUs(playback.getState()), visits[at]!.us + limitUs));
  const usedUs = useStore(playback, () => SECOND_US * Math.floor(Math.max(0, untilUs() - visits[at]!.us) / SECOND_US));
  const failed = useStore(playback, () => failedIn(tallies.between(fromUs, untilUs())));
  return (
    <div className="goal-round" data-control>
      <p className="card--well" role="timer" aria-label={t(isOver ? 'round.used' : 'round.left')}>
        <b>{formatElapsed(isOver ? toUs - fromUs : limitUs - usedUs, 0)}</b> {t(isOver ? 'round.used' : 'round.left')}
      </p>
      <p className="card--well" data-failing={failed > 0}>
        <b>{failed}</b> {t('round.failed')}
      </p>
    </div>
  );
}

/** A timed task's clock, and how many of the users' requests have failed in it. */
export const roundBlocks = (player: Player): Block[] =>
  player.step!.countdown
    ? [{ kind: 'figure', content: <Round player={player} at={player.state.getState().at} /> }]
    : [];
