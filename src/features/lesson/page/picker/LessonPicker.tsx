import { useId, useMemo, useState, type KeyboardEvent, type ReactNode } from 'react';
import { translate, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { createSearch } from '../../../../app/search/search.ts';
import { catalog, type CatalogEntry, type Chapter } from '../course/catalog.ts';
import { inCourseOrder } from '../course/chapters.ts';
import { LessonPreview } from './LessonPreview.tsx';
import './picker.css';

const CHAPTERS = [...new Set(catalog.map(({ chapter }) => chapter))];

const chapterName = (chapter: Chapter): string =>
  chapter === 'tour' || chapter === 'challenges'
    ? translate('lessonPicker')(chapter)
    : translate('lesson')(`course.chapters.${chapter}`);

function useMatches(query: string): readonly CatalogEntry[] {
  const language = useLanguage();
  const search = useMemo(
    () =>
      createSearch(
        catalog.map((entry) => ({
          entry,
          label: entry.title.en,
          translation: entry.title.ko,
          words: entry.keywords,
          description: entry.summary[language],
        })),
      ),
    [language],
  );
  return query.trim() === '' ? inCourseOrder : search(query).map(({ entry }) => entry);
}

function goToResults(event: KeyboardEvent): void {
  if (event.nativeEvent.isComposing || (event.key !== 'Enter' && event.key !== 'ArrowDown')) return;
  event.preventDefault();
  event.currentTarget.closest('.lesson-picker')!.querySelector<HTMLElement>('.is-shown input')?.focus();
}

interface LessonPickerProps {
  /** Renders the buttons that use the previewed lesson, or the ticked ones. */
  readonly actions: (id: string) => ReactNode;
  /** Makes it a choice of several lessons. */
  readonly ticks?: { readonly ids: readonly string[]; readonly toggle: (id: string) => void };
}

/** Finds a built-in lesson by search or chapter, and previews it. */
export function LessonPicker({ actions, ticks }: LessonPickerProps) {
  const [{ t }, { t: tLesson }] = [useTexts('lessonPicker'), useTexts('lesson')];
  const language = useLanguage();
  const group = useId();
  const [query, setQuery] = useState('');
  const [chapter, setChapter] = useState('');
  const [chosen, setChosen] = useState<CatalogEntry>();
  const entries = useMatches(query).filter((entry) => chapter === '' || entry.chapter === chapter);
  const selected = entries.find((entry) => entry === chosen) ?? entries[0];
  return (
    <div className="lesson-picker">
      <div className="lesson-picker__filters">
        <input
          type="search"
          aria-label={t('search')}
          placeholder={t('search')}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
          onKeyDown={goToResults}
        />
        <select aria-label={t('chapter')} value={chapter} onChange={({ target }) => setChapter(target.value)}>
          <option value="">{t('all')}</option>
          {CHAPTERS.map((id) => (
            <option key={id} value={id}>
              {chapterName(id)}
            </option>
          ))}
        </select>
      </div>
      {selected ? (
        <>
          <div
            key={`${chapter} ${query}`}
            className="card lesson-picker__list"
            role={ticks ? 'group' : 'radiogroup'}
            aria-label={t('list')}
          >
            {entries.map((entry) => (
              <label key={entry.id} className={entry === selected ? 'check is-shown' : 'check'}>
                <input
                  type={ticks ? 'checkbox' : 'radio'}
                  name={group}
                  checked={ticks?.ids.includes(entry.id) ?? entry === selected}
                  onFocus={() => setChosen(entry)}
                  onChange={() => (setChosen(entry), ticks?.toggle(entry.id))}
                />
                <span>{entry.title[language]}</span>{' '}
                <small>{tLesson('course.minutes', { count: entry.minutes })}</small>
              </label>
            ))}
          </div>
          <LessonPreview key={selected.id} entry={selected} chapter={chapterName(selected.chapter)} />
          <div className="lesson-picker__actions">{actions(selected.id)}</div>
        </>
      ) : (
        <p role="status">{t('none')}</p>
      )}
    </div>
  );
}
