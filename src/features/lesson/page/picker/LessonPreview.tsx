import { useEffect, useState } from 'react';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { pageAddress } from '../../../../app/ui/page-address.ts';
import { plainText } from '../../logic/lesson.ts';
import type { CatalogEntry } from '../course/catalog.ts';
import { loadLesson, textIn, type LoadedLesson } from '../course/load.ts';

/** A value that only a running lesson knows, such as a pod's name. */
const PLACEHOLDER = /\{\{.*?\}\}/g;

/** A lesson's summary and the titles of its steps. */
export function LessonPreview({ entry, chapter }: { readonly entry: CatalogEntry; readonly chapter: string }) {
  const [{ t }, { t: tLesson }] = [useTexts('lessonPicker'), useTexts('lesson')];
  const language = useLanguage();
  const [lesson, setLesson] = useState<LoadedLesson | 'failed'>();
  useEffect(() => {
    let isShown = true;
    void loadLesson(entry.id)
      .catch(() => 'failed' as const)
      .then((loaded) => isShown && setLesson(loaded));
    return () => void (isShown = false);
  }, [entry]);
  const steps = typeof lesson === 'object' ? textIn(lesson, language).steps : [];
  return (
    <section className="lesson-picker__preview" aria-label={t('preview')}>
      <h3>{entry.title[language]}</h3>
      <p className="soft">
        {`${chapter} · ${tLesson('course.minutes', { count: entry.minutes })} · `}
        <a className="link" href={`${pageAddress()}#lesson=${entry.id}`} target="_blank" rel="noreferrer">
          {t('try')}
        </a>
      </p>
      <p>{entry.summary[language]}</p>
      {lesson === 'failed' && <p role="alert">{t('failed')}</p>}
      <ul>
        {steps.map(
          ({ title }, at) => title.length > 0 && <li key={at}>{plainText(title).replace(PLACEHOLDER, '…')}</li>,
        )}
      </ul>
    </section>
  );
}
