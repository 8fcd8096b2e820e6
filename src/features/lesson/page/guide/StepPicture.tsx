import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { navigate, SCRIPTED, store, useConcealed, viewUs } from '../../../../app/state/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { isTask, viewOfStep, type Step } from '../../logic/lesson.ts';
import type { Visit } from '../../logic/playthrough.ts';
import { fillAll } from '../../logic/values.ts';
import { sceneOf } from '../player/scene.ts';
import { nextFrame } from '../../../../app/ui/frames.ts';

interface StepPictureProps {
  readonly step: Step;
  readonly visit: Visit;
  /** The moment that the step looks back at. */
  readonly earlierUs: number | undefined;
}

/** The way back to a step's view, its moment and its replayed message, for a learner who has left them. */
export function StepPicture({ step, visit, earlierUs }: StepPictureProps) {
  const { t } = useTexts('lesson');
  const { storyPlayer, marks, playback } = store();
  const [view, message] = [viewOfStep(step), isTask(step) ? undefined : visit.message];
  const isElsewhere = useStore(store().view, ({ name }) => name !== view);
  const isOver = useStore(storyPlayer.state, ({ scene }) => message !== undefined && scene === null);
  const isPlayedOn = useStore(
    playback,
    (state) => message !== undefined && viewUs(state) > (storyPlayer.state.getState().scene?.untilUs ?? Infinity),
  );
  const isMoved = useStore(playback, (state) => earlierUs !== undefined && viewUs(state) !== earlierUs);
  // A new step opens its picture only after it has been rendered.
  const [isOpened, setOpened] = useState(false);
  useEffect(() => nextFrame(() => setOpened(true)), []);
  const show = (): void => {
    navigate({ view, subject: fillAll(step.subject, visit.values) }, SCRIPTED);
    if (earlierUs !== undefined) {
      store().replay.pause();
      store().seek(earlierUs);
    }
    if (!message) return;
    const scene = sceneOf(message, marks);
    store().replay.pause();
    store().seek(Math.min(scene.untilUs, playback.getState().nowUs - 1));
    storyPlayer.show(scene);
  };
  if (useConcealed() || !isOpened || !(isElsewhere || isOver || isPlayedOn || isMoved)) return null;
  return (
    <div className="guide__actions" data-minor>
      <Button onClick={show}>{t('showPicture')}</Button>
    </div>
  );
}
