import { useState } from 'react';
import { compact, type Block } from '../../../../app/guide/document/model.ts';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { beforeReplacing } from '../../../../app/state/session/index.ts';
import { Button, Icon } from '../../../../app/ui/index.ts';
import { entryOf, type TaskScore, type TaskWork } from '../../logic/graded/attempt.ts';
import { isTask } from '../../logic/lesson.ts';
import type { Values } from '../../logic/values.ts';
import { textIn } from '../course/load.ts';
import { FilledText } from '../guide/text.ts';
import { Blocks, modelAnswer } from './blocks.tsx';
import { Criteria, Revisit } from './Criteria.tsx';
import { Diagnosis } from './Details.tsx';
import { startOver, tell } from './open.ts';
import type { AttemptController } from './attempt-controller.ts';
import { shownRun } from './shown.ts';
import type { TaskSession } from './task-session.ts';

interface TaskTextProps {
  readonly run: AttemptController;
  readonly session: TaskSession;
  readonly values: Values;
  /** Whether the task's cluster is open. */
  readonly isOpen: boolean;
}

/** What the current task asks for, with the help that the lesson's rules offer. */
export function TaskText(props: TaskTextProps) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const { run, values } = props;
  const { lesson, task, now } = run;
  const { step } = task;
  const text = new FilledText(lesson, task.at, language, values);
  const domain = step.domain === undefined ? [] : textIn(lesson, language).domains![step.domain]!;
  const forbidden = now.student
    ? (step.forbid ?? []).concat(lesson.forbid?.filter((one) => !step.allow?.includes(one)) ?? [])
    : [];
  return (
    <div className="guide guide__step">
      <h2 className="guide__title">
        <Text text={text.title} />
      </h2>
      <p className="graded__facts">{[t('points', { count: step.points }), domain].flat().join(' · ')}</p>
      <Blocks blocks={text.step.blocks.map((block) => text.block(block))} />
      {forbidden.length > 0 && <p className="guide__note">{t('forbidden', { means: forbidden.join(', ') })}</p>}
      {step.choices && <Choices run={run} text={text} />}
      {run.offers.check && (isTask(step) || now.practiced !== undefined) && <Check {...props} />}
      <Help run={run} text={text} values={values} />
      <TaskActions {...props} />
    </div>
  );
}

function Choices({ run, text }: { readonly run: AttemptController; readonly text: FilledText }) {
  const { id } = run.task.step;
  const { answers } = run.now;
  return (
    <div role="radiogroup" aria-label={text.plain(text.step.title)} className="guide__choices">
      {text.step.choices.map((choice, index) => (
        <label key={index}>
          <input
            type="radio"
            name={id}
            checked={entryOf(answers, id) === index}
            onChange={() => run.change({ answers: { ...answers, [id]: index } })}
          />
          <span className="guide__choice">
            <Text text={text.inline(choice.text)} />
          </span>
        </label>
      ))}
    </div>
  );
}

/** Scores a copy of the work so far. The result is shown until the work changes. */
function Check({ run, values, isOpen }: TaskTextProps) {
  const { t } = useTexts('graded');
  const { lesson, task } = run;
  const versionOf = (): string => `${run.workOn(task)?.commands.length} ${entryOf(run.now.answers, task.step.id)}`;
  const [checked, setChecked] = useState<{ version: string; score?: TaskScore; error?: string }>();
  const shown = checked?.version === versionOf() ? checked : undefined;
  const { score, error } = shown ?? {};
  const isBusy = shown !== undefined && !score && error === undefined;
  const check = (): void => {
    run.record();
    const version = versionOf();
    setChecked({ version });
    const show = (outcome: object): void =>
      setChecked((now) => (now?.version === version ? { version, ...outcome } : now));
    run.score(task).then(
      (result) => show({ score: result }),
      ({ message }: Error) => show({ error: message }),
    );
  };
  const points = score && t('pointsOf', { points: score.points, count: task.step.points });
  // A hand-out lacks the hidden tests, so its points would be wrong.
  const outcome = !run.isTouched(task) ? t('check.untouched') : lesson.graded!.handedOut ? t('check.partial') : points;
  return (
    <>
      <Criteria {...{ lesson, task, values, score }} />
      <div className="guide__actions">
        <Button look="primary" aria-disabled={!isOpen || isBusy} onClick={() => isOpen && !isBusy && check()}>
          {t('check.label')}
        </Button>
        <p role="status">{isBusy ? t('check.busy') : score ? outcome : shown && `${t('notScored')} ${error}`}</p>
      </div>
    </>
  );
}

function Help({
  run,
  text,
  values,
}: {
  readonly run: AttemptController;
  readonly text: FilledText;
  readonly values: Values;
}) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const { lesson, task, offers, now } = run;
  const hints = offers.hints ? text.step.hints : [];
  const opened = entryOf(now.hints, task.step.id) ?? 0;
  const hasAnswer =
    offers.solutions && (task.step.solution.length > 0 || !!task.step.choices?.some((one) => one.correct));
  const openNext = (): void => run.change({ hints: { ...now.hints, [task.step.id]: opened + 1 } });
  const label = t(opened < hints.length ? 'hint' : 'showAnswer');
  const showsAnswer = hasAnswer && opened > hints.length;
  const blocks = compact<Block>(
    ...hints.slice(0, opened).map((hint): Block => ({ kind: 'hint', text: text.inline(hint) })),
    opened < hints.length + Number(hasAnswer) && { kind: 'actions', actions: [{ label, run: openNext }] },
    showsAnswer && task.step.diagnosis && { kind: 'figure', content: <Diagnosis lesson={lesson} task={task} /> },
    ...(showsAnswer ? modelAnswer(lesson, task, language, values) : []),
    showsAnswer && !now.student && { kind: 'figure', content: <Revisit task={task} /> },
  );
  return <Blocks blocks={blocks} />;
}

function TaskActions({ run, session }: TaskTextProps) {
  const { t } = useTexts('graded');
  const { task, tasks, now } = run;
  const { id } = task.step;
  const isFlagged = now.flagged.includes(id);
  const flag = (): void =>
    run.change({ flagged: isFlagged ? now.flagged.filter((one) => one !== id) : [...now.flagged, id] });
  const replaceWork = (work: TaskWork | undefined): void => {
    const { [id]: _, ...others } = run.now.work;
    run.change({ work: work ? { ...others, [id]: work } : others });
    if (run.task === task) void session.open();
  };
  const reset = (): void => {
    run.record();
    beforeReplacing(run.workOn(task), {
      isWork: ({ commands }) => commands.length > 0,
      keep: (work) => {
        const undo = (): void => void (shownRun.getState() === run && run.phase === 'work' && replaceWork(work));
        tell(t('wasReset'), { action: { label: 'undo', run: undo } });
      },
    });
    replaceWork(undefined);
  };
  return (
    <div className="guide__actions graded__actions">
      {tasks.length > 1 && (
        <Button aria-pressed={isFlagged} onClick={flag}>
          <Icon name="flag" />
          {t('flag')}
        </Button>
      )}
      {run.workOn(task) && <Button onClick={reset}>{t('reset')}</Button>}
      {now.practiced !== undefined && <Button onClick={() => startOver(run)}>{t('newValues')}</Button>}
    </div>
  );
}
