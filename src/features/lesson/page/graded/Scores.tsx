import { useState } from 'react';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button, Glyph, Icon, IconButton } from '../../../../app/ui/index.ts';
import { entryOf, totalOf } from '../../logic/graded/attempt.ts';
import { tasksOf } from '../../logic/graded/tasks.ts';
import type { AttemptController } from './attempt-controller.ts';
import { examOf } from './attempt-tasks.ts';
import { resumeAttempt } from './open.ts';
import { type Attempt, finishedAttempts, latestKey, storedAttempt } from './stored-attempt.ts';

interface Listed {
  readonly key: string;
  readonly time: string;
}

/** The finished attempts at a lesson, if there is any besides the one that is shown. Each opens its result. */
export function Scores({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const format = new Intl.DateTimeFormat(useLanguage(), { dateStyle: 'medium', timeStyle: 'short' });
  const [deleting, setDeleting] = useState<Listed>();
  const rows = finishedAttempts(run.key).map((one) => ({ ...one, time: format.format(one.attempt.finishedAtMs) }));
  if (rows.every(({ key }) => key === run.key)) return null;
  return (
    <>
      <table className="guide__table graded__table">
        <caption>
          {t('scores.title')} <small>{t('scores.select')}</small>
        </caption>
        <tbody>
          {rows.map(({ key, attempt, time }) => (
            <tr key={key}>
              <th scope="row">
                {key === run.key ? (
                  t('scores.shown', { time })
                ) : (
                  <button type="button" className="link" onClick={() => void resumeAttempt(key)}>
                    {time}
                  </button>
                )}
              </th>
              <Score run={run} attempt={key === run.key ? run.now : attempt} />
              <td>
                {key !== run.key && key !== latestKey(key) && (
                  <IconButton label={`${t('scores.delete')}: ${time}`} onClick={() => setDeleting({ key, time })}>
                    <Icon name="trash" />
                  </IconButton>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {deleting && <DeleteDialog listed={deleting} onClose={() => setDeleting(undefined)} />}
    </>
  );
}

function Score({ run, attempt }: { readonly run: AttemptController; readonly attempt: Attempt }) {
  const { t } = useTexts('graded');
  const [{ scores }, exam] = [attempt, examOf(run.original, attempt)];
  const tasks = attempt.practiced === undefined ? tasksOf(exam) : run.tasks;
  if (tasks.some(({ step }) => !entryOf(scores, step.id))) return <td colSpan={2}>{t('scores.pending')}</td>;
  const { points, possible, percent } = totalOf(exam, (id) => entryOf(scores, id)?.points);
  const { passPercent } = run.lesson.graded!;
  const tone = percent >= (passPercent ?? 0) ? 'ok' : 'bad';
  return (
    <>
      <td>{`${percent}% · ${t('outOf', { points, possible })}`}</td>
      <td className={`tone--${tone}`}>
        {passPercent !== undefined && (
          <>
            <Glyph tone={tone} /> {t(tone === 'ok' ? 'scores.passed' : 'scores.failed')}
          </>
        )}
      </td>
    </>
  );
}

function DeleteDialog({ listed: { key, time }, onClose }: { readonly listed: Listed; readonly onClose: () => void }) {
  const { t } = useTexts('graded');
  return (
    <Dialog open title={t('scores.deleteTitle')} text={t('scores.deleteText', { time })} onClose={onClose}>
      <div className="dialog__buttons">
        <Button onClick={onClose}>{t('scores.cancel')}</Button>
        <Button look="danger" onClick={() => (storedAttempt(key).remove(), onClose())}>
          {t('scores.delete')}
        </Button>
      </div>
    </Dialog>
  );
}
