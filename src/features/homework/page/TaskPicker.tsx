import { useEffect, useState, type FormEvent } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { cleanName, tasksOf } from '../../lesson/logic/index.ts';
import { choiceOf, examHomework, helpLevels, type TaskChoice, taskIdOf } from '../logic/exam-homework.ts';
import { loadExams } from './built-in.ts';
import { ExamTasks } from './ExamTasks.tsx';
import { Frame } from './Frame.tsx';
import { openHomework } from './open.ts';
import type { Original } from './assigned.ts';
import { original } from './original.ts';
import { handOut } from './teacher.ts';
import './task-picker.css';

/** Makes graded homework of the practice exams' tasks. It starts with the current original's, if that has any. */
export function TaskPicker({ opener }: { readonly opener: Element | null }) {
  const { t } = useTexts('homework');
  const [exams, setExams] = useState<readonly Original[] | 'failed'>();
  useEffect(() => void loadExams().then(setExams, () => setExams('failed')), []);
  return (
    <Frame title={t('tasks.title')} className="homework--teacher task-picker" opener={opener}>
      <p>{t('tasks.public')}</p>
      {exams === undefined && <p role="status">{t('tasks.loading')}</p>}
      {exams === 'failed' && (
        <p className="homework__error" role="alert">
          {t('tasks.failed')}
        </p>
      )}
      {typeof exams === 'object' && <Form exams={exams} />}
    </Frame>
  );
}

function Form({ exams }: { readonly exams: readonly Original[] }) {
  const { t } = useTexts('homework');
  const { t: tGraded } = useTexts('graded');
  const [choice, setChoice] = useState((): TaskChoice => {
    const current = original.getState()?.lessons[0];
    return (current && choiceOf(current)) ?? { title: '', tasks: [], help: 'hints', limitMinutes: undefined };
  });
  const change = (changes: Partial<TaskChoice>): void => setChoice({ ...choice, ...changes });
  const chosen = exams.flatMap((exam) =>
    tasksOf(exam.lesson).filter((task) => choice.tasks.includes(taskIdOf(exam, task))),
  );
  const points = chosen.reduce((sum, { step }) => sum + step.points, 0);
  const total = `${tGraded('tasks', { count: chosen.length })} · ${tGraded('points', { count: points })}`;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    handOut(examHomework(exams, { ...choice, title: cleanName(choice.title) || t('tasks.untitled') }));
  };
  return (
    <form className="homework__stack" onSubmit={submit}>
      <Settings choice={choice} onChange={change} />
      <div className="task-picker__exams">
        {exams.map((exam) => (
          <ExamTasks key={exam.lesson.id} exam={exam} chosen={choice.tasks} onChange={(tasks) => change({ tasks })} />
        ))}
      </div>
      <div className="homework__row task-picker__actions">
        <p role="status">
          <b>{chosen.length > 0 ? total : t('tasks.none')}</b>
        </p>
        {chosen.length > 0 && <Button onClick={() => change({ tasks: [] })}>{t('tasks.clear')}</Button>}
        <Button onClick={() => openHomework({ view: 'handOut' })}>{t('tasks.cancel')}</Button>
        <Button type="submit" look="primary" disabled={chosen.length === 0}>
          {t('tasks.create')}
        </Button>
      </div>
    </form>
  );
}

interface SettingsProps {
  readonly choice: TaskChoice;
  readonly onChange: (changes: Partial<TaskChoice>) => void;
}

function Settings({ choice: { title, help, limitMinutes }, onChange }: SettingsProps) {
  const { t } = useTexts('homework');
  return (
    <div className="task-picker__settings">
      <label className="field">
        <span className="field__label">{t('tasks.name')}</span>
        <input
          value={title}
          maxLength={80}
          placeholder={t('tasks.untitled')}
          onChange={({ target }) => onChange({ title: target.value })}
        />
      </label>
      <label className="field">
        <span className="field__label">{t('tasks.help.label')}</span>
        <select value={help} onChange={({ target }) => onChange({ help: target.value as typeof help })}>
          {helpLevels.map((level) => (
            <option key={level} value={level}>
              {t(`tasks.help.${level}`)}
            </option>
          ))}
        </select>
      </label>
      <label className="field">
        <span className="field__label">{t('tasks.limit')}</span>
        <input
          type="number"
          min={1}
          max={600}
          defaultValue={limitMinutes}
          placeholder={t('tasks.noLimit')}
          onChange={({ target }) => onChange({ limitMinutes: target.valueAsNumber || undefined })}
        />
      </label>
    </div>
  );
}
