import { useStore } from 'zustand';
import { translate, type Language, type Translate } from '../../../../app/i18n/index.ts';
import { closePane, openRail } from '../../../../app/shell/column/panes.ts';
import { store, useCurrentActivity } from '../../../../app/state/index.ts';
import { unsavedWork } from '../../../../app/state/storage/stored-work.ts';
import { showLesson } from '../open/activity.ts';
import { catalog, findEntry, type CatalogEntry } from '../course/catalog.ts';
import { countFinished, entryToContinue, hour, type CoursePart } from '../course/chapters.ts';
import { releasedLesson } from '../course/released-places.ts';
import { progress, type Progress } from '../progress/progress.ts';
import { allUnfinished } from '../progress/stored-unfinished.ts';

/** Where the learner left a lesson, counted from 1. Early releases' places have no total. */
interface Position {
  readonly step: number;
  readonly total: number | undefined;
}

export interface Course extends Pick<Progress, 'finished'> {
  /** The lesson that is open and unfinished, or else one that was begun, or else the one to take next. */
  readonly next: CatalogEntry | undefined;
  /** The lessons that were begun and never finished: the hour's first, and then in the catalog's order. */
  readonly started: ReadonlyMap<CatalogEntry, Position>;
}

function startedLessons(finished: Course['finished']): Course['started'] {
  const places = allUnfinished();
  const started = new Map<CatalogEntry, Position>();
  for (const entry of new Set([...hour.entries, ...catalog])) {
    const place = places.find(({ lesson }) => lesson === entry.id);
    if (!place || finished[entry.id]) continue;
    const released = releasedLesson(entry.id);
    const total = place.total ?? (released?.revision === place.revision ? released.steps.length : undefined);
    started.set(entry, { step: Math.max(1, place.visits.length), total });
  }
  return started;
}

function courseOf(finished: Course['finished']): Course {
  const [started, following] = [startedLessons(finished), entryToContinue(finished)];
  const begun = following && started.has(following) ? following : [...started.keys()][0];
  return { finished, started, next: begun ?? following };
}

export function useCourse(): Course {
  const { finished } = useStore(progress());
  // Restoring a backup adds places, and so does the open lesson.
  useStore(unsavedWork);
  const open = findEntry(useCurrentActivity().lesson ?? '');
  const isUnderway = open && open.chapter !== 'tour' && !finished[open.id];
  return { ...courseOf(finished), ...(isUnderway ? { next: open } : {}) };
}

/** Opens the next lesson, or Learn if the course is finished. */
export function continueCourse(): void {
  const { next } = courseOf(progress().getState().finished);
  if (next) goToLesson(next.id);
  else openRail('learn');
}

/** Closes the course, and starts a lesson or returns to it. */
export function goToLesson(id: string): void {
  closePane('rail');
  if (store().activity.current.lesson !== id) showLesson(id);
}

/** How far the learner is in a lesson, or how long it takes if they haven't begun it. */
export function statusOf(entry: CatalogEntry, { finished, started }: Course, t: Translate<'lesson'>): string {
  const position = started.get(entry);
  if (!position) return finished[entry.id] ? t('course.completed') : t('course.minutes', { count: entry.minutes });
  const { step, total } = position;
  return total ? t('course.stepOf', { step, total }) : t('course.step', { step });
}

export const partTitle = ({ id }: CoursePart, language: Language): string =>
  id === 'hour' ? translate('hour', language)('title') : translate('lesson', language)(`course.chapters.${id}`);

export function partStatus({ entries }: CoursePart, { finished }: Course, t: Translate<'lesson'>): string {
  const [done, total] = [countFinished(entries, finished), entries.length];
  const minutes = entries.reduce((sum, entry) => sum + (finished[entry.id] ? 0 : entry.minutes), 0);
  if (done === total) return t('course.completed');
  return done === 0 ? t('course.about', { count: minutes }) : t('course.partLeft', { done, total, minutes });
}
