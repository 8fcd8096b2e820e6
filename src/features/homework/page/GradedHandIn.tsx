import { useMemo } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { type AttemptController, Sheet } from '../../lesson/page/graded/index.ts';
import { handInOf } from '../logic/hand-in.ts';
import { Send } from './HandIn.tsx';
import './homework.css';

/** What a student sees after finishing graded homework. The score needs the teacher's original. */
export function GradedHandIn({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('homework');
  const { t: tGraded } = useTexts('graded');
  const { lesson, tasks, now } = run;
  const { name, id: studentId } = now.student!;
  const handIn = useMemo(
    () => ({ ...handInOf(lesson, { ...now, name, commands: [], nowUs: 0, visits: [] }), studentId, tasks: now.work }),
    [lesson, now, name, studentId],
  );
  const started = tasks.filter((task) => run.isTouched(task)).length;
  const isOver = now.finishedAtMs === run.deadlineAtMs;
  // Once the deadline has passed, the attempt is finished again at once.
  const resume = (): void => (
    run.change({ finishedAtMs: undefined }),
    void (Date.now() >= run.deadlineAtMs && run.finish())
  );
  return (
    <Sheet title={t('handIn.title')}>
      <div className="homework homework__stack">
        {isOver && <p>{tGraded('timeUp')}</p>}
        <p>
          <b>{t('handIn.started', { name, studentId, started, total: tasks.length })}</b>
        </p>
        <Send handIn={handIn} title={lesson.text.title} name={name} />
        {!isOver && (
          <div className="homework__row">
            <Button onClick={resume}>{tGraded('keepWorking')}</Button>
          </div>
        )}
      </div>
    </Sheet>
  );
}
