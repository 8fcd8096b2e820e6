import { useEffect, useState } from 'react';
import { VerdictView } from '../../../../app/guide/document/Blocks.tsx';
import { translate, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button, Glyph } from '../../../../app/ui/index.ts';
import { entryOf, totalOf } from '../../logic/graded/attempt.ts';
import type { GradedTask } from '../../logic/graded/tasks.ts';
import { textIn } from '../course/load.ts';
import { titleOf } from './blocks.tsx';
import { CurriculumLink } from './CurriculumLink.tsx';
import { practice, resumeAttempt, show, startOver } from './open.ts';
import { openReview, timeOn } from './review.ts';
import type { AttemptController } from './attempt-controller.ts';
import { Scores } from './Scores.tsx';
import { Sheet } from './Sheet.tsx';
import { latestKey } from './stored-attempt.ts';

const pointsIn = ({ now }: AttemptController, id: string): number | undefined => entryOf(now.scores, id)?.points;

/** Scores a finished attempt, and shows its points in all, by domain and by task. */
export function Result({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const [error, setError] = useState<string>();
  useEffect(() => void (error === undefined && run.scoreAll().then(setError)), [run, error]);
  const { lesson, tasks, now } = run;
  const done = tasks.filter(({ step }) => pointsIn(run, step.id) !== undefined).length;
  const isScored = done === tasks.length;
  const { points, possible, percent } = totalOf(lesson, (id) => pointsIn(run, id));
  const { passPercent } = lesson.graded!;
  const hasPassed = percent >= (passPercent ?? 0);
  const latest = latestKey(run.key);
  return (
    <Sheet title={t(run.key === latest ? 'result.title' : 'result.earlier')}>
      {now.finishedAtMs === run.deadlineAtMs && <p>{t('timeUp')}</p>}
      <p role="status" className={isScored ? 'graded__score' : undefined}>
        {isScored
          ? `${percent}% · ${t('pointsOf', { points, count: possible })}`
          : error === undefined
            ? t('result.scoring', { done, total: tasks.length })
            : `${t('notScored')} ${error}`}
      </p>
      {!isScored && error === undefined && (
        <progress max={tasks.length} value={done} aria-label={t('result.progress')} />
      )}
      {isScored && passPercent !== undefined && (
        <VerdictView
          correct={hasPassed}
          text={t(hasPassed ? 'result.passed' : 'result.failed', { percent: passPercent })}
        />
      )}
      {isScored && <Domains run={run} />}
      <Tasks run={run} />
      <div className="guide__actions">
        {error !== undefined && <Button onClick={() => setError(undefined)}>{t('tryAgain')}</Button>}
        {run.key === latest ? (
          <Button onClick={() => startOver(run)}>{t('result.again')}</Button>
        ) : (
          <Button onClick={() => void resumeAttempt(latest)}>{t('result.latest')}</Button>
        )}
        <CurriculumLink run={run} />
      </div>
      <Scores run={run} />
      {typeof now.lesson === 'string' && <p className="guide__note">{t('notAffiliated')}</p>}
    </Sheet>
  );
}

function Domains({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const rows = Object.entries(textIn(run.lesson, useLanguage()).domains ?? {})
    .map(([domain, title]) => ({ title, ...totalOf(run.lesson, (id) => pointsIn(run, id), domain) }))
    .filter(({ possible }) => possible > 0);
  if (rows.length === 0) return null;
  return (
    <table className="guide__table graded__table">
      <caption>{t('result.domains')}</caption>
      <tbody>
        {rows.map(({ title, points, possible, percent }) => (
          <tr key={title}>
            <th scope="row">{title}</th>
            <td className="graded__meter" aria-hidden="true">
              <i>
                <i style={{ width: `${percent}%` }} />
              </i>
            </td>
            <td>{percent}%</td>
            <td>{t('outOf', { points, possible })}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function review(run: AttemptController, task: GradedTask): void {
  const { key, lesson, now } = run;
  const back = { label: () => translate('graded')('review.back'), run: () => void resumeAttempt(key) };
  void openReview({ ...now, lesson, back }, task, () => show(undefined));
}

function Tasks({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const isScored = run.tasks.every(({ step }) => pointsIn(run, step.id) !== undefined);
  return (
    <table className="guide__table graded__table">
      <caption>
        {t('result.tasks')} <small>{t('result.select')}</small>
      </caption>
      <tbody>
        {run.tasks.map((task, index) => {
          const [points, possible] = [pointsIn(run, task.step.id), task.step.points];
          const [isTouched, time] = [run.isTouched(task), timeOn(task, run.now)];
          const tone =
            points === undefined || !isTouched ? 'done' : points === possible ? 'ok' : points > 0 ? 'wait' : 'bad';
          const title = titleOf(run.lesson, task, language);
          return (
            <tr key={task.at} className={`tone--${tone}`}>
              <th scope="row">
                <button type="button" className="link" disabled={!isScored} onClick={() => review(run, task)}>
                  {index + 1}. {title}
                </button>
              </th>
              <td className="graded__facts" title={time && t('timeSpent', { time })}>
                {time}
              </td>
              <td>
                <Glyph tone={tone} /> {isTouched ? t('outOf', { points: points ?? '…', possible }) : t('skipped')}
              </td>
              <td>
                <Button look="quiet" aria-description={title} onClick={() => void practice(run, task.step.id)}>
                  {t('practice')}
                </Button>
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
