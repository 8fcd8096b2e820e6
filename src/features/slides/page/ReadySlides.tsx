import { useState } from 'react';
import { useStore } from 'zustand';
import { loadLesson } from '../../lesson/page/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { pickLesson } from '../../lesson/page/editor/index.ts';
import { store } from '../../../app/state/index.ts';
import { Button, Icon, Menu, type MenuItem } from '../../../app/ui/index.ts';
import { readyStories } from '../../story/page/ready.ts';
import { LessonDialog } from './LessonDialog.tsx';
import { slidesOfStory } from './of-story.ts';
import { insertFrom, lessonSource, making } from './present-lesson.ts';

const insertFile = (key: string): void =>
  void loadLesson(key).then((lesson) => lesson && insertFrom(lessonSource(lesson)));

/** Inserts the steps of a lesson or story into the deck, with their own cluster. */
export function ReadySlides() {
  const { t } = useTexts('slides');
  const { t: tStories } = useTexts('stories');
  const { t: tTeach } = useTexts('teachSlides');
  const [isChoosing, setChoosing] = useState(false);
  const insert = { label: tTeach('insert'), run: (id: string) => insertFrom(lessonSource(id)) };
  const progress = useStore(making);
  const items: MenuItem[] = [
    { id: 'lesson', label: `${tTeach('choose')}…`, onSelect: () => setChoosing(true) },
    { id: 'file', label: t('fromFile'), onSelect: () => pickLesson(insertFile) },
    { kind: 'label', id: 'stories', label: t('stories') },
    ...readyStories.map((story) => {
      const title = tStories(`titles.${story.id}`);
      const onSelect = () => void insertFrom({ title, make: (options) => slidesOfStory(store(), story, options) });
      return { id: story.id, label: title, onSelect };
    }),
  ];
  if (progress)
    return (
      <div className="slides__making">
        <p className="rail__hint" role="status">
          {t('making', { title: progress.title })}
        </p>
        <progress value={progress.fraction} aria-label={t('making', { title: progress.title })} />
        <Button onClick={progress.cancel}>{t('cancel')}</Button>
      </div>
    );
  return (
    <>
      <Menu items={items}>
        <Button look="quiet" className="slides__ready">
          {t('from')}
          <Icon name="chevronDown" size={12} />
        </Button>
      </Menu>
      {isChoosing && <LessonDialog actions={[insert]} onClose={() => setChoosing(false)} />}
    </>
  );
}
