import { useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { HOUR, inCourseOrder } from '../../lesson/page/index.ts';
import { LessonPicker } from '../../lesson/page/picker/LessonPicker.tsx';
import { sizeText } from './LessonList.tsx';

/** Chooses one or more built-in lessons, which are given in the order of the course. */
export function BuiltInPicker({ onChoose }: { readonly onChoose: (ids: readonly string[]) => void }) {
  const { t } = useTexts('homework');
  const [ids, setIds] = useState<readonly string[]>([]);
  const toggle = (id: string): void => setIds(ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id]);
  const entries = inCourseOrder.filter(({ id }) => ids.includes(id));
  const isEmpty = entries.length === 0;
  const actions = () => (
    <>
      <p className="homework__size" role="status">
        {isEmpty ? t('lesson.tick') : sizeText(entries)}
      </p>
      <Button onClick={() => setIds(isEmpty ? HOUR : [])}>{t(isEmpty ? 'lesson.hour' : 'tasks.clear')}</Button>
      <Button look="primary" disabled={isEmpty} onClick={() => onChoose(entries.map(({ id }) => id))}>
        {t('lesson.use', { count: Math.max(1, entries.length) })}
      </Button>
    </>
  );
  return <LessonPicker actions={actions} ticks={{ ids, toggle }} />;
}
