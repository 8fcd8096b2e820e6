import { useCallback, useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Student } from '../../../../protocol/index.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { keep, kept } from '../../../../app/state/index.ts';
import type { ServerFeed } from '../../../../app/state/activities/server-feed.ts';
import { labelMask } from '../../../../app/kit/names/label-mask.ts';
import { Button } from '../../../../app/ui/index.ts';
import { PageMask } from './mask-page.ts';
import { MASK, namesPattern, STUDENT_ID } from './without-names.ts';

/** Holds each student's number, as `id=7&id=12`, and exists only while names are hidden. */
const KEY = 'kubeglass.hidden-names';
const NUMBERS = 99;

const stored = kept(KEY);
const aliases = createStore(() => ({ numbers: stored === undefined ? undefined : new URLSearchParams(stored) }));

/** Draws a free number the first time, so that it says nothing about the student or when they joined. */
function numberOf(numbers: URLSearchParams, id: string): string {
  if (!numbers.has(id)) {
    const taken = new Set(numbers.values());
    const length = NUMBERS * (1 + Math.floor(taken.size / NUMBERS));
    const free = Array.from({ length }, (_, index) => String(index + 1)).filter((one) => !taken.has(one));
    numbers.set(id, free[Math.floor(Math.random() * free.length)]!);
    keep(KEY, String(numbers));
  }
  return numbers.get(id)!;
}

/** Showing the names gives the aliases away, so hiding them again draws new ones. */
function setHidden(isHidden: boolean): void {
  keep(KEY, isHidden ? '' : undefined);
  aliases.setState({ numbers: isHidden ? new URLSearchParams() : undefined });
}

/**
 * While names are hidden, shows `student-ana` as `student-#47` on the whole page, and as `#47` in labels. Other uses of
 * a student's name become bullets.
 */
export function followHiddenNames(feed: ServerFeed): void {
  let pageMask: PageMask | undefined;
  let names: readonly string[] = [];
  // Only the teacher has the switch. It stays on if their page is signed out for a while.
  let isTeacher = true;
  const update = (): void => {
    const numbers = isTeacher ? aliases.getState().numbers : undefined;
    const aliasOf = (id: string): string => (id.endsWith('…') ? '…' : `#${numberOf(numbers!, id)}`);
    const replace = (name: string): string => (name.startsWith('student-') ? `student-${aliasOf(name)}` : MASK);
    const text = numbers && { pattern: namesPattern(names), replace };
    const mask = text && ((name: string) => name.replace(STUDENT_ID, aliasOf).replace(text.pattern, MASK));
    labelMask.setState({ mask, text });
    pageMask?.remove();
    pageMask = text && new PageMask(text);
  };
  const followClass = (): void => {
    const view = feed.getState().class;
    // A removed student's name stays, because it's still in the history.
    const students = view?.role === 'teacher' ? view.students : [];
    const added = students.map(({ name }) => name).filter((name) => !names.includes(name));
    if (!view || (added.length === 0 && isTeacher === (view.role === 'teacher'))) return;
    isTeacher = view.role === 'teacher';
    names = [...names, ...added];
    update();
  };
  aliases.subscribe(update);
  feed.subscribe(followClass);
  update();
  followClass();
}

export const useAreNamesHidden = (): boolean => useStore(aliases).numbers !== undefined;

/** Gives a student's name, or their alias while names are hidden. */
export function useNames(): (student: Student) => string {
  const { t } = useTexts('classroom');
  const { numbers } = useStore(aliases);
  return useCallback(
    ({ id, name }) => (numbers ? t('names.alias', { number: numberOf(numbers, id) }) : name),
    [numbers, t],
  );
}

const { compare } = new Intl.Collator(undefined, { numeric: true });

/** Sorts by the name that is shown, so that a tile's position doesn't give a hidden name away. */
export function useWallOrder<S extends Student>(students: readonly S[]): readonly S[] {
  const nameOf = useNames();
  return useMemo(
    () =>
      students
        .map((student) => ({ student, name: nameOf(student) }))
        .sort((a, b) => compare(a.name, b.name))
        .map(({ student }) => student),
    [students, nameOf],
  );
}

export function HideNames() {
  const { t } = useTexts('classroom');
  const isHidden = useAreNamesHidden();
  return (
    <Button title={t('names.hint')} onClick={() => setHidden(!isHidden)}>
      {t(isHidden ? 'names.show' : 'names.hide')}
    </Button>
  );
}
