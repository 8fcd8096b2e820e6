import { useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { loadBundle } from '../i18n/index.ts';
import { pageState, store, useCurrentActivity } from '../state/index.ts';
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
const FollowedSlide = lazy(() =>
  import('../../features/classroom/page/FollowedSlide.tsx').then((module) => module.FollowedSlide),
);
const Storm = lazy(() => import('../../features/storm/page/Storm.tsx').then((module) => module.Storm));

/** The text beside the stage, from one source at a time. It fills the box that it is given and scrolls inside it. */
export function Guide(props: StatusProps) {
  const { presenting, onLesson, onLearn } = props;
  const activity = useCurrentActivity();
  const { kind, lesson = null } = activity;
  const story = useStore(store().storyPlayer.state, (state) => state.story);
  const slide = useSlide();
  useLayoutEffect(() => void (lesson !== null && requestFocus()), [lesson]);
  const isReplay = kind === 'hand-in';
  const follows = useStore(pageState, ({ followsSlide }) => followsSlide);
  const Idle = follows ? FollowedSlide : kind === 'storm' ? Storm : Status;
  const idle = slide ? <Slide presenting={presenting} /> : <Idle {...props} />;
  return (
    <div className={presenting ? 'guide guide--large' : 'guide'}>
      {activity.kind === 'lesson' && activity.isOwn && <BackToEditor lesson={activity.lesson} />}
      <ObjectNamesContext value>
        {(isReplay || kind === 'homework') && <Homework isReplay={isReplay} hidden={story !== null} />}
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
