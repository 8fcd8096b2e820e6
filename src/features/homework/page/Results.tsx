import { useEffect, useMemo, useRef, type MouseEvent } from 'react';
import { SECOND_US } from '../../../protocol/time.ts';
import { tasksOf } from '../../lesson/logic/index.ts';
import { totalIn } from '../logic/report.ts';
import { type Grade, isUnconfirmed, type Score } from '../logic/result.ts';
import type { LoadedLesson } from '../../lesson/page/index.ts';
import { formatSpan, useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { Glyph } from '../../../app/ui/index.ts';
import type { Entry } from './grader.ts';
import { remarksOf, type Remark } from './remarks.ts';
import { lastReplayedId, openReplay } from './replay.ts';

const COLUMNS = ['name', 'steps', 'answers', 'hints', 'time', 'result'] as const;
const GRADED_COLUMNS = ['name', 'points', 'byTask', 'hints', 'time', 'result'] as const;
const collator = new Intl.Collator(undefined, { numeric: true });

/** Rows without a name come last. */
export const byName = (entries: readonly Entry[]): Entry[] =>
  entries.toSorted((a, b) => Number(a.name === '') - Number(b.name === '') || collator.compare(a.name, b.name));

/** The whole row acts as its name's button, unless the user is selecting text. */
function openRow({ currentTarget, target }: MouseEvent): void {
  const button = currentTarget.querySelector('button');
  if (!button?.contains(target as Node) && getSelection()?.isCollapsed) button?.click();
}

interface ResultsProps {
  readonly entries: readonly Entry[];
  readonly lesson: LoadedLesson | undefined;
}

/** The teacher's table. A name opens that student's replay. */
export function Results({ entries, lesson }: ResultsProps) {
  const { t } = useTexts('homework');
  const language = useLanguage();
  const rows = useMemo(() => byName(entries), [entries]);
  const remarks = useMemo(() => (lesson ? remarksOf(lesson, rows, language) : []), [lesson, rows, language]);
  const columns = lesson?.graded
    ? GRADED_COLUMNS
    : COLUMNS.filter((column) => column !== 'answers' || rows.some(({ grade }) => grade?.answers.total));
  return (
    <table className="homework__table" aria-label={t('table.label')}>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {t(`table.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((entry, index) => (
          <tr key={entry.id} onClick={openRow}>
            <Name entry={entry} lesson={lesson} />
            {columns.slice(1, -1).map((column) => (
              <td
                key={column}
                className={column === 'byTask' ? 'homework__tasks' : 'homework__number'}
                data-label={entry.grade && t(`table.${column}`)}
              >
                {entry.grade && <Value column={column} grade={entry.grade} lesson={lesson!} />}
              </td>
            ))}
            <td>
              <Remarks remarks={remarks[index] ?? [{ tone: 'done', text: t('table.waiting') }]} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Name({ entry, lesson }: { readonly entry: Entry; readonly lesson: LoadedLesson | undefined }) {
  const { t } = useTexts('homework');
  const button = useRef<HTMLButtonElement>(null);
  // Coming back from a replay, continue at its row. The dialog sets the focus first.
  useEffect(() => {
    if (lastReplayedId !== entry.id) return;
    const timer = setTimeout(() => button.current?.focus());
    return () => clearTimeout(timer);
  }, [entry.id]);
  return (
    <th scope="row">
      {entry.grade && lesson ? (
        <button ref={button} className="link" title={t('table.replay')} onClick={() => openReplay(lesson, entry)}>
          <bdi>{entry.name}</bdi>
        </button>
      ) : (
        <bdi>{entry.name}</bdi>
      )}
      {entry.studentId && <small>{entry.studentId}</small>}
      <small>{entry.source}</small>
    </th>
  );
}

interface ValueProps {
  readonly column: (typeof COLUMNS | typeof GRADED_COLUMNS)[number];
  readonly grade: Grade;
  readonly lesson: LoadedLesson;
}

function Value({ column, grade, lesson }: ValueProps) {
  const { t } = useTexts('homework');
  const scoreOf = ({ passed, total }: Score): string => t('table.score', { passed, total });
  if (column === 'steps' || column === 'answers')
    return isUnconfirmed(grade) ? t('table.unconfirmed') : scoreOf(grade[column]);
  const total = totalIn(lesson, { grade });
  if (column === 'points')
    return total ? scoreOf({ passed: total.points, total: total.possible }) : t('table.unconfirmed');
  if (column === 'byTask')
    return (
      total &&
      tasksOf(lesson)
        .map(({ step }) => grade.scores?.[step.id]?.points)
        .join(' · ')
    );
  if (column === 'time') return formatSpan(grade.seconds * SECOND_US);
  return (
    <>
      {grade.hints}
      {grade.solutions > 0 && <small>{t('table.solutions', { number: grade.solutions })}</small>}
    </>
  );
}

export function Remarks({ remarks }: { readonly remarks: readonly Remark[] }) {
  return remarks.map(({ tone, text }, index) => (
    <p key={index} className={`homework__result tone--${tone}`}>
      <Glyph tone={tone} />
      {text}
    </p>
  ));
}
