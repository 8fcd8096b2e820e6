import { useStore } from 'zustand';
import { course, loadLesson } from '../../lesson/page/index.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { pickLesson } from '../../lesson/page/editor/index.ts';
import { store } from '../../../app/state/index.ts';
import { Button, Icon, Menu, type MenuItem } from '../../../app/ui/index.ts';
import { readyStories } from '../../story/page/ready.ts';
import { slidesOfStory } from './of-story.ts';
import { insertFrom, lessonSource, making } from './present-lesson.ts';

const insertFile = (key: string): void =>
  void loadLesson(key).then((lesson) => lesson && insertFrom(lessonSource(lesson)));

/** Inserts the steps of a lesson or story into the deck, with their own cluster. */
export function ReadySlides() {
  const { t } = useTexts('slides');
  const { t: tStories } = useTexts('stories');
  const language = useLanguage();
  const progress = useStore(making);
  const items: MenuItem[] = [
    { id: 'file', label: t('fromFile'), onSelect: () => pickLesson(insertFile) },
    { kind: 'label', id: 'stories', label: t('stories') },
    ...readyStories.map((story) => {
      const title = tStories(`titles.${story.id}`);
      const onSelect = () => void insertFrom({ title, make: (options) => slidesOfStory(store(), story, options) });
      return { id: story.id, label: title, onSelect };
    }),
    { kind: 'label', id: 'lessons', label: t('lessons') },
    ...course.map(({ id, title }) => ({
      id,
      label: title[language],
      onSelect: () => void insertFrom(lessonSource(id)),
    })),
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
    <Menu items={items}>
      <Button look="quiet" className="slides__ready">
        {t('from')}
        <Icon name="chevronDown" size={12} />
      </Button>
    </Menu>
  );
}
