import { useCallback, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { findHomework } from './kept-homework.ts';
import { activePlayer, type Player } from '../../lesson/page/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { store, useCurrentActivity } from '../../../app/state/index.ts';
import { Button, Glyph } from '../../../app/ui/index.ts';
import { lazy } from '../../../app/ui/lazy.tsx';
import type { Violation } from '../logic/means.ts';
import { lessonsOf } from './assigned.ts';
import { openHomework } from './open.ts';
import { findSet } from './assigned-work.ts';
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

/** Records the work while it is shown. Returns its set, if it has one, and a function that opens one of its dialogs. */
function useRecorder(player: Player, violation: Violation | undefined) {
  const { lesson } = player;
  const { recorder, set } = useMemo(() => {
    const homework = findHomework(player.lesson.key);
    return {
      recorder: homework && new WorkRecorder(player, homework),
      set: homework?.set ? findSet(homework.set) : undefined,
    };
  }, [player]);
  const show = useCallback(
    (view: 'set' | 'setHandIn'): void => {
      store().storyPlayer.over();
      store().toPresent();
      const work = recorder?.workToHandIn();
      if (work && set) openHomework({ view, assigned: set, name: work.name });
      else if (work) openHomework({ view: 'handIn', lesson, work, violation: violationIn(lesson, work.visits) });
    },
    [lesson, recorder, set],
  );
  useEffect(() => recorder?.noteViolation(violation), [recorder, violation]);
  useEffect(() => {
    if (!recorder) return;
    // In a set, the ending leads to the list of its lessons.
    activePlayer.setState({ handIn: () => show('set') });
    const stop = recorder.start();
    return () => {
      stop();
      activePlayer.setState({ handIn: undefined });
      if (store().activity.state.getState().lesson !== lesson.key) recorder.offerReturn();
    };
  }, [lesson, recorder, show]);
  return { set, show };
}

function Bar({ player }: { readonly player: Player }) {
  const { t } = useTexts('homework');
  const isAway = useStore(player.state, ({ at }) => at < 0);
  const violation = useViolation(player);
  const isLast = useStore(store().playback, () => violation && isLastCommand(violation));
  const { set, show } = useRecorder(player, violation);
  const number = 1 + lessonsOf(set).findIndex(({ id }) => id === player.lesson.id);
  return (
    <div className="homework-bar">
      <span>{t('work.of', { name: player.lesson.student! })}</span>
      {set && (
        <Button disabled={isAway} aria-haspopup="dialog" onClick={() => show('set')}>
          {t('set.position', { number, total: set.lessons.length })}
        </Button>
      )}
      <Button disabled={isAway} onClick={() => show('setHandIn')}>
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
