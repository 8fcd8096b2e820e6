import { useEffect, useMemo, useRef, type MouseEvent, type ReactNode } from 'react';
import { SECOND_US } from '../../../protocol/time.ts';
import { tasksOf } from '../../lesson/logic/index.ts';
import { dateText, totalIn } from '../logic/report.ts';
import { type Grade, isUnconfirmed, type Score } from '../logic/result.ts';
import type { SetScore } from '../logic/set-report.ts';
import { countedRows } from '../logic/students.ts';
import type { LoadedLesson } from '../../lesson/page/index.ts';
import { formatSpan, useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { Glyph } from '../../../app/ui/index.ts';
import type { Entry } from './grader.ts';
import { Regroup } from './Regroup.tsx';
import { remarksOf, type Remark } from './remarks.ts';
import { lastReplayedId, openReplay } from './replay.ts';

/** The columns between the name and the result. */
export type Column = 'tasks' | 'answers' | 'lessons' | 'points' | 'byTask' | 'hints' | 'time';

const COLUMNS: readonly Column[] = ['tasks', 'answers', 'hints', 'time'];
const GRADED_COLUMNS: readonly Column[] = ['points', 'byTask', 'hints', 'time'];
const collator = new Intl.Collator(undefined, { numeric: true });

/** Rows without a name come last. */
export const byName = <E extends Entry>(entries: readonly E[]): E[] =>
  entries.toSorted((a, b) => Number(a.name === '') - Number(b.name === '') || collator.compare(a.name, b.name));

/** The whole row acts as its name's button, unless the user is selecting text. */
function openRow({ currentTarget, target }: MouseEvent): void {
  const button = currentTarget.querySelector<HTMLElement>('th > button');
  if (!(target as Element).closest('button') && getSelection()?.isCollapsed) button?.click();
}

interface ResultsProps {
  readonly entries: readonly Entry[];
  readonly lesson: LoadedLesson | undefined;
}

/** The teacher's table for one lesson. A name opens that student's replay. */
export function Results({ entries, lesson }: ResultsProps) {
  const language = useLanguage();
  // Without an original, nothing tells the lessons of a set apart.
  const rows = useMemo(
    () => byName(countedRows(entries.filter(({ set }, at) => lesson || !set || set !== entries[at - 1]?.set))),
    [entries, lesson],
  );
  const remarks = useMemo(() => (lesson ? remarksOf(lesson, rows, language) : []), [lesson, rows, language]);
  const columns = lesson?.graded ? GRADED_COLUMNS : COLUMNS;
  return (
    <Table columns={columns}>
      {rows.map((entry, index) => (
        <EntryRow key={entry.id} remarks={remarks[index]} {...{ entry, lesson, columns }}>
          {entry.studentId && <small>{entry.studentId}</small>}
          <Source source={entry.source} date={entry.date} />
          {entry.student && <Regroup student={entry.student} />}
        </EntryRow>
      ))}
    </Table>
  );
}

export function Table({ columns, children }: { readonly columns: readonly Column[]; readonly children: ReactNode }) {
  const { t } = useTexts('homework');
  return (
    <table className="homework__table" aria-label={t('table.label')}>
      <thead>
        <tr>
          {(['name', ...columns, 'result'] as const).map((column) => (
            <th key={column} scope="col">
              {t(`table.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}

export const Source = ({ source, date }: Pick<Entry, 'source' | 'date'>) => (
  <>
    <small className="homework__source" title={source}>
      {source}
    </small>
    {date && <small>{dateText(date)}</small>}
  </>
);

interface RowProps {
  readonly columns: readonly Column[];
  readonly lesson?: LoadedLesson | undefined;
  /** Undefined while the row waits for its grade. */
  readonly remarks: readonly Remark[] | undefined;
  /** What a lesson's row in a set shows instead of the student's name. */
  readonly label?: string;
  readonly children?: ReactNode;
}

/** `children` are the row's heading. */
export function ResultRow({
  columns,
  score,
  lesson,
  remarks,
  label,
  children,
}: RowProps & { readonly score: Grade | SetScore | undefined }) {
  const { t } = useTexts('homework');
  return (
    <tr className={label && 'homework__part'} onClick={openRow}>
      <th scope="row">{children}</th>
      {columns.map((column) => (
        <td
          key={column}
          className={column === 'byTask' ? 'homework__tasks' : 'homework__number'}
          data-label={score && t(`table.${column}`)}
        >
          {score && <Value {...{ column, score, lesson }} />}
          {column === columns[0] && !!score?.solutions && (
            <small className="homework__solutions">{t('table.solutions', { count: score.solutions })}</small>
          )}
        </td>
      ))}
      <td>
        <Remarks remarks={remarks ?? [{ tone: 'done', text: t('table.waiting') }]} />
      </td>
    </tr>
  );
}

/** The row of one hand-in, which opens its replay. `children` go below the name. */
export function EntryRow({ entry, children, ...row }: RowProps & { readonly entry: Entry }) {
  const { t } = useTexts('homework');
  const { lesson, label = entry.name } = row;
  const button = useRef<HTMLButtonElement>(null);
  // Coming back from a replay, continue at its row. The dialog sets the focus first.
  useEffect(() => {
    if (lastReplayedId !== entry.id) return;
    const timer = setTimeout(() => button.current?.focus());
    return () => clearTimeout(timer);
  }, [entry.id]);
  return (
    <ResultRow score={entry.grade} {...row}>
      {entry.grade && lesson ? (
        <button ref={button} className="link" title={t('table.replay')} onClick={() => openReplay(lesson, entry)}>
          <bdi>{label}</bdi>
        </button>
      ) : (
        <bdi>{label}</bdi>
      )}
      {children}
    </ResultRow>
  );
}

interface ValueProps {
  readonly column: Column;
  readonly score: Grade | SetScore;
  readonly lesson: LoadedLesson | undefined;
}

function Value({ column, score, lesson }: ValueProps) {
  const { t } = useTexts('homework');
  const outOf = ({ passed, total }: Score): string => (total === 0 ? '–' : t('table.score', { passed, total }));
  if (column === 'time') return formatSpan(score.seconds * SECOND_US);
  if (column === 'hints') return score.hints;
  if ('lessons' in score) return outOf(score[column as 'tasks' | 'answers' | 'lessons']);
  if (column === 'lessons') return null;
  if (isUnconfirmed(score)) return column !== 'byTask' && t('table.unconfirmed');
  if (column === 'tasks' || column === 'answers') return outOf(score[column]);
  const { points, possible } = totalIn(lesson!, { grade: score })!;
  if (column === 'points') return outOf({ passed: points, total: possible });
  return tasksOf(lesson!)
    .map(({ step }) => score.scores?.[step.id]?.points)
    .join(' · ');
}

export function Remarks({ remarks }: { readonly remarks: readonly Remark[] }) {
  return remarks.map(({ tone, text }, index) => (
    <p key={index} className={`homework__result tone--${tone}`}>
      <Glyph tone={tone} />
      {text}
    </p>
  ));
}
