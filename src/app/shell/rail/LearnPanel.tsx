import { useTexts } from '../../i18n/index.ts';
import { CourseMap } from '../../../features/lesson/page/CourseMap.tsx';
import { store, isStill } from '../../state/index.ts';
import { Button, Icon, whenNear } from '../../ui/index.ts';
import { openTeacherDialog } from '../../../features/homework/page/open.ts';
import type { RailPanelProps } from './Rail.tsx';
import { StormCard } from '../../../features/storm/page/StormCard.tsx';
import { readyStories } from '../../../features/story/page/ready.ts';
import { startReadyStory } from '../../../features/story/page/start-ready.ts';

/** Lists the lessons, stories and tours. */
export function LearnPanel({ onLesson, sheet }: RailPanelProps & { readonly onLesson: (id: string) => void }) {
  return (
    <>
      <Contents />
      <CourseMap onLesson={onLesson} />
      <StormCard onBegin={sheet?.close} />
      <Stories onTold={sheet?.close} />
    </>
  );
}

const parts = ['lessons', 'challenges', 'storm', 'stories'] as const;

/** Links to the panel's sections, since the lesson list pushes the others out of view. */
function Contents() {
  const { t } = useTexts('rail');
  const { t: tLesson } = useTexts('lesson');
  const go = (part: string): void => {
    const place = document.getElementById(`learn-${part}`);
    place?.scrollIntoView({ behavior: isStill() ? 'instant' : 'smooth' });
    place?.focus({ preventScroll: true });
  };
  return (
    <div className="rail__contents">
      {parts.map((part) => (
        <Button key={part} onClick={() => go(part)}>
          {t(`contents.${part}`)}
        </Button>
      ))}
      <Button aria-haspopup="dialog" onClick={() => openTeacherDialog()}>
        {tLesson('course.homework')}
      </Button>
    </div>
  );
}

function Stories({ onTold }: { readonly onTold: (() => void) | undefined }) {
  const { t } = useTexts('stories');
  return (
    <>
      <h2 id="learn-stories" className="rail__heading" tabIndex={-1}>
        {t('watch')}
      </h2>
      {readyStories.map((story) => (
        <section key={story.id} aria-label={t(`titles.${story.id}`)}>
          <button
            type="button"
            className="rail__item rail__item--story"
            onClick={() => {
              startReadyStory(story);
              onTold?.();
            }}
            {...whenNear(() => store().prefetch(story.session))}
          >
            <Icon name="play" />
            <span className="rail__words">
              {t(`titles.${story.id}`)}
              <small>{t(`ready.${story.id}`)}</small>
            </span>
          </button>
        </section>
      ))}
    </>
  );
}
