import { Fragment, useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { type LoadedLesson, textIn } from '../../lesson/page/index.ts';
import { isFull } from '../logic/score.ts';
import { type StudentResult, studentsOf } from '../logic/set-report.ts';
import { type Entry, isWaiting } from './grader.ts';
import { type Remark, remarksOf } from './remarks.ts';
import { byName, type Column, EntryRow, ResultRow, Source, Table } from './Results.tsx';

const COLUMNS: readonly Column[] = ['tasks', 'answers', 'lessons', 'hints', 'time'];

/** The student whose lessons are shown. They are still shown after a replay. */
const opened = createStore<string | undefined>()(() => undefined);

interface SetResultsProps {
  readonly entries: readonly Entry[];
  readonly lessons: readonly LoadedLesson[];
}

/** The teacher's table for a set. It has one row for each student, whose name shows their lessons. */
export function SetResults({ entries, lessons }: SetResultsProps) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const openName = useStore(opened);
  const students = useMemo(() => studentsOf(lessons, byName(entries), language), [lessons, entries, language]);
  const summaryOf = ({ score, remarks }: StudentResult): Remark[] => [
    ...(score && isFull(score.tasks) && isFull(score.answers)
      ? [{ tone: 'ok' as const, text: t('table.complete') }]
      : []),
    ...remarks.map((text) => ({ tone: score ? ('done' as const) : ('bad' as const), text })),
  ];
  return (
    <Table columns={COLUMNS}>
      {students.map((student) => {
        const { name, rows, sources, date, score } = student;
        const [isOpen, isDone] = [name === openName, !rows.some(isWaiting)];
        return (
          <Fragment key={rows[0]!.id}>
            <ResultRow
              columns={COLUMNS}
              score={isDone ? score : undefined}
              remarks={isDone ? summaryOf(student) : undefined}
            >
              {rows.some(({ grade }) => grade) ? (
                <button
                  className="link"
                  aria-expanded={isOpen}
                  onClick={() => opened.setState(isOpen ? undefined : name, true)}
                >
                  <bdi>{name}</bdi>
                </button>
              ) : (
                <bdi>{name}</bdi>
              )}
              <Source source={sources.join(', ')} date={date} />
            </ResultRow>
            {isOpen &&
              lessons.map((lesson, at) => <LessonRows key={lesson.id} number={at + 1} {...{ lesson, rows }} />)}
          </Fragment>
        );
      })}
    </Table>
  );
}

interface LessonRowsProps {
  readonly lesson: LoadedLesson;
  readonly number: number;
  readonly rows: readonly Entry[];
}

/** One student's hand-ins for one lesson. Each opens its replay. */
function LessonRows({ lesson, number, rows }: LessonRowsProps) {
  const language = useLanguage();
  const own = rows.filter((row) => row.lesson === lesson.id);
  const label = `${number}. ${textIn(lesson, language).title}`;
  return remarksOf(lesson, own, language).map((remarks, at) => (
    <EntryRow key={own[at]!.id} entry={own[at]!} columns={COLUMNS} {...{ lesson, remarks, label }}>
      {own.length > 1 && <Source {...own[at]!} />}
    </EntryRow>
  ));
}
