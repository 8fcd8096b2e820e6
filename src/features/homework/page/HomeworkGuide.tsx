import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { findHomework } from './kept-homework.ts';
import { activePlayer, type Player } from '../../lesson/page/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { store, useCurrentActivity } from '../../../app/state/index.ts';
import { Button, Glyph } from '../../../app/ui/index.ts';
import { lazy } from '../../../app/ui/lazy.tsx';
import { openHomework } from './open.ts';
import { isLastCommand, takeBack, useViolation, violationIn, violationText } from './violation.ts';
import { WorkRecorder } from './work.ts';
import './bar.css';

const HandInReplay = lazy(() => import('./HandInReplay.tsx').then((module) => module.HandInReplay));

/** What homework adds to the guide: the student's bar above the lesson, or the teacher's replay of a hand-in. */
export function HomeworkGuide() {
  const isReplay = useCurrentActivity().kind === 'hand-in';
  const hidden = useStore(store().storyPlayer.state, ({ story }) => story !== null);
  const { player } = useStore(activePlayer);
  if (isReplay) return <HandInReplay hidden={hidden} />;
  return player ? <Bar key={player.lesson.key} player={player} /> : null;
}

/** Records the work while it is shown. */
function useRecorder(player: Player): void {
  const recorder = useMemo(() => {
    const homework = findHomework(player.lesson.key);
    return homework && new WorkRecorder(player, homework);
  }, [player]);
  useEffect(() => {
    if (!recorder) return;
    const { lesson } = player;
    const handIn = (): void => {
      store().storyPlayer.over();
      store().toPresent();
      const work = recorder.workToHandIn();
      if (work) openHomework({ view: 'handIn', lesson, work, violation: violationIn(lesson, work.visits) });
    };
    activePlayer.setState({ handIn });
    const stop = recorder.start();
    return () => {
      stop();
      activePlayer.setState({ handIn: undefined });
      if (store().activity.state.getState().lesson !== lesson.key) recorder.offerReturn();
    };
  }, [player, recorder]);
}

function Bar({ player }: { readonly player: Player }) {
  const { t } = useTexts('homework');
  const { handIn } = useStore(activePlayer);
  const isAway = useStore(player.state, ({ at }) => at < 0);
  const violation = useViolation(player);
  const isLast = useStore(store().playback, () => violation && isLastCommand(violation));
  useRecorder(player);
  return (
    <div className="homework-bar">
      <span>{t('work.of', { name: player.lesson.student! })}</span>
      <Button disabled={isAway} onClick={handIn}>
        {t('handIn.title')}
      </Button>
      {violation && (
        <p>
          <Glyph tone="bad" />
          {violationText(violation)}{' '}
          <button type="button" className="link" onClick={() => takeBack(player, violation)}>
            {isLast ? t('means.undo') : t('means.rewind', { step: violation.step + 1 })}
          </button>
        </p>
      )}
    </div>
  );
}
