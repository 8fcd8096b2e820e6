import { useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { stormDayOf } from '../../protocol/index.ts';
import { loadBundle } from '../i18n/index.ts';
import { pageState, store } from '../state/index.ts';
import { lazy } from '../ui/lazy.tsx';
import { requestFocus } from '../ui/pending-focus.ts';
import { ObjectNamesContext } from './document/ObjectNames.tsx';
import { useSlide } from '../../features/slides/page/useSlide.ts';
import { Status, type StatusProps } from './status/Status.tsx';

const Lesson = lazy(() => import('../../features/lesson/page/Lesson.tsx').then((module) => module.Lesson));
const BackToEditor = lazy(() =>
  import('../../features/lesson/page/editor/BackToEditor.tsx').then((module) => module.BackToEditor),
);
const Homework = lazy(async () => {
  const [{ HomeworkGuide }] = await Promise.all([
    import('../../features/homework/page/HomeworkGuide.tsx'),
    loadBundle('homework'),
  ]);
  return HomeworkGuide;
});
const Story = lazy(() => import('../../features/story/page/Story.tsx').then((module) => module.Story));
const Slide = lazy(() => import('../../features/slides/page/Slide.tsx').then((module) => module.Slide));
const FollowedSlide = lazy(() => import('../../features/classroom/page/FollowedSlide.tsx').then((module) => module.FollowedSlide));
const Storm = lazy(() => import('../../features/storm/page/Storm.tsx').then((module) => module.Storm));

export interface GuideProps extends StatusProps {
  /** The ID of the open lesson, or null. */
  readonly lesson: string | null;
}

/** The text beside the stage, from one source at a time. It fills the box that it is given and scrolls inside it. */
export function Guide(props: GuideProps) {
  const { lesson, presenting, onLesson, onLearn } = props;
  const story = useStore(store().storyPlayer.state, (state) => state.story);
  const slide = useSlide();
  const isStorm = useStore(store().playback, ({ seed, topology }) =>
    Boolean(topology && stormDayOf({ seed, topology })),
  );
  useLayoutEffect(() => void (lesson !== null && requestFocus()), [lesson]);
  const isReplay = lesson?.startsWith('hand-in:') === true;
  const follows = useStore(pageState, ({ followsSlide }) => followsSlide);
  const Idle = follows ? FollowedSlide : isStorm ? Storm : Status;
  const idle = slide ? <Slide presenting={presenting} /> : <Idle {...props} />;
  return (
    <div className={presenting ? 'guide guide--large' : 'guide'}>
      {lesson?.startsWith('own:') && <BackToEditor lesson={lesson} />}
      <ObjectNamesContext value>
        {(isReplay || lesson?.startsWith('homework:')) && <Homework isReplay={isReplay} hidden={story !== null} />}
        {/* A lesson keeps its place while a story is shown instead. */}
        {lesson !== null && !isReplay && (
          <Lesson key={lesson} id={lesson} hidden={story !== null} onLesson={onLesson} onLearn={onLearn} />
        )}
        {story && (
          <Story key={`${story.id} ${story.about}`} storyRef={story} inLesson={lesson !== null} onLearn={onLearn} />
        )}
        {!story && lesson === null && idle}
      </ObjectNamesContext>
    </div>
  );
}
