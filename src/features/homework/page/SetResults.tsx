import { Fragment, useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { type LoadedLesson, textIn } from '../../lesson/page/index.ts';
import { isFull } from '../logic/score.ts';
import { type StudentResult, studentsOf } from '../logic/set-report.ts';
import { type Entry, isWaiting } from './grader.ts';
import { Regroup } from './Regroup.tsx';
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
        const { name, rows, counted, sources, date, score } = student;
        const [isOpen, isDone] = [name === openName, !rows.some(isWaiting)];
        return (
          <Fragment key={rows[0]!.id}>
            <ResultRow
              columns={COLUMNS}
              score={isDone ? score : undefined}
              remarks={isDone ? summaryOf(student) : undefined}
            >
              {counted.some((entry) => entry?.grade) ? (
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
              {isDone && <Regroup student={student} />}
            </ResultRow>
            {isOpen &&
              counted.map(
                (entry, at) =>
                  entry && <LessonRow key={entry.id} number={at + 1} lesson={lessons[at]!} entry={entry} />,
              )}
          </Fragment>
        );
      })}
    </Table>
  );
}

interface LessonRowProps {
  readonly lesson: LoadedLesson;
  readonly number: number;
  readonly entry: Entry;
}

/** The hand-in that counts for one of a student's lessons. It opens its replay. */
function LessonRow({ lesson, number, entry }: LessonRowProps) {
  const language = useLanguage();
  const label = `${number}. ${textIn(lesson, language).title}`;
  return <EntryRow columns={COLUMNS} remarks={remarksOf(lesson, [entry], language)[0]} {...{ entry, lesson, label }} />;
}
