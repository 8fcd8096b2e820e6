import { Trophy } from 'lucide-react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { pageState, store } from '../../../../app/state/index.ts';
import { usePageClass } from '../../../../app/ui/index.ts';
import type { Milestone } from '../course/chapters.ts';
import { activePlayer } from '../player/active-player.ts';
import { progress } from '../progress/progress.ts';
import { ChapterPicture } from './ChapterPicture.tsx';
import { HourPicture } from './HourPicture.tsx';
import { partTitle } from './useCourse.ts';
import './course-list.css';
import './milestone.css';

/** Covers the stage after a lesson, unless the learner opens something that needs the cluster. */
export function MilestoneStage() {
  const { milestone } = useStore(activePlayer);
  const isAtWork = useStore(store().settings, ({ railTab, drawerOpen }) => railTab !== '' || drawerOpen);
  const isStage = useStore(pageState, ({ mode }) => mode === 'stage');
  return milestone && isStage && !isAtWork ? <Reached {...milestone} /> : null;
}

/** The picture of the hour or the chapter, and how far the learner has come in it. */
function Reached({ entry, part, next }: Milestone) {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  const { finished } = useStore(progress());
  usePageClass('shows-milestone');
  const title = partTitle(part, language);
  return (
    <section className={`milestone ${next ? '' : 'milestone--complete'}`} aria-label={title}>
      <h2>
        {!next && <Trophy aria-hidden="true" />}
        {title}
      </h2>
      {part.id === 'hour' ? (
        <HourPicture isShown={(id) => id in finished} added={entry.id} />
      ) : (
        <ChapterPicture chapter={part.id} />
      )}
      <ol>
        {part.entries.map((one) => (
          <li key={one.id} className={finished[one.id] ? 'is-done' : one === next ? 'is-next' : ''}>
            <i
              className="course__mark"
              role="img"
              aria-label={t(finished[one.id] ? 'course.completed' : 'course.toDo')}
            />
            {one === entry ? <b>{one.title[language]}</b> : <span>{one.title[language]}</span>}
          </li>
        ))}
      </ol>
    </section>
  );
}
