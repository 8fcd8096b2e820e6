import { Text } from '../../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { canSaveWork } from '../../../../app/state/storage/stored-work.ts';
import { Button } from '../../../../app/ui/index.ts';
import { totalOf } from '../../logic/graded/attempt.ts';
import { textIn } from '../course/load.ts';
import { FilledText } from '../guide/text.ts';
import { Blocks, titleOf } from './blocks.tsx';
import { CurriculumLink } from './CurriculumLink.tsx';
import { practice } from './open.ts';
import type { AttemptController } from './attempt-controller.ts';
import { Scores } from './Scores.tsx';
import { Sheet } from './Sheet.tsx';

/** The rules and the Start button. The time starts to run only here. */
export function Introduction({ run }: { readonly run: AttemptController }) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const { lesson, tasks, limitMs } = run;
  const text = tasks[0]!.at > 0 ? new FilledText(lesson, 0, language) : undefined;
  const { passPercent } = lesson.graded!;
  const facts = [
    t('tasks', { count: tasks.length }),
    t('points', { count: totalOf(lesson, () => 0).possible }),
    limitMs !== undefined && t('minutes', { count: Math.round(limitMs / 600) / 100 }),
    passPercent !== undefined && t('toPass', { percent: passPercent }),
  ];
  return (
    <Sheet title={text ? <Text text={text.title} /> : textIn(lesson, language).title}>
      <p className="graded__facts">{facts.filter(Boolean).join(' · ')}</p>
      {text && <Blocks blocks={text.step.blocks.map((block) => text.block(block))} />}
      <p className="guide__note">
        {t(canSaveWork() ? 'introduction.saved' : 'notSaved')} {limitMs !== undefined && t('introduction.timed')}
      </p>
      <div className="guide__actions">
        <Button look="primary" onClick={() => run.change({ startedAtMs: Date.now() })}>
          {t('introduction.start')}
        </Button>
        <CurriculumLink run={run} />
      </div>
      <Scores run={run} />
      {!run.now.student && (
        <details>
          <summary>{t('introduction.practice')}</summary>
          <ol className="guide__list">
            {tasks.map((task) => (
              <li key={task.at}>
                <button type="button" className="link" onClick={() => void practice(run, task.step.id)}>
                  {titleOf(lesson, task, language)}
                </button>
              </li>
            ))}
          </ol>
        </details>
      )}
    </Sheet>
  );
}
