import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { plainText, tasksOf } from '../../lesson/logic/index.ts';
import { textIn } from '../../lesson/page/index.ts';
import { taskIdOf } from '../logic/exam-homework.ts';
import type { Original } from './assigned.ts';

interface ExamTasksProps {
  readonly exam: Original;
  readonly chosen: readonly string[];
  readonly onChange: (chosen: readonly string[]) => void;
}

/** One exam's tasks by topic, each with a checkbox, its points and a link to try it. */
export function ExamTasks({ exam, chosen, onChange }: ExamTasksProps) {
  const { t } = useTexts('homework');
  const { t: tGraded } = useTexts('graded');
  const text = textIn(exam.lesson, useLanguage());
  const tasks = tasksOf(exam.lesson).map((task) => ({
    ...task.step,
    id: taskIdOf(exam, task),
    title: plainText(text.steps[task.at]!.title),
    link: `#${exam.lesson.id.replace('exam-', 'exam=')}/${task.step.id}`,
  }));
  const toggle = (id: string): void =>
    onChange(chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id]);
  return (
    <section aria-label={text.title}>
      <h3>{text.title}</h3>
      {Object.entries(text.domains!).map(([domain, topic]) => (
        <fieldset key={domain}>
          <legend className="homework__note">{topic}</legend>
          {tasks
            .filter((task) => task.domain === domain)
            .map(({ id, title, points, link }) => (
              <div key={id} className="task-picker__task">
                <label className="check">
                  <input type="checkbox" checked={chosen.includes(id)} onChange={() => toggle(id)} />
                  <span>{title}</span> <small>{tGraded('points', { count: points })}</small>
                </label>
                <a
                  className="link"
                  href={link}
                  target="_blank"
                  rel="noreferrer"
                  aria-label={t('tasks.tryTask', { title })}
                >
                  {t('tasks.try')}
                </a>
              </div>
            ))}
        </fieldset>
      ))}
    </section>
  );
}
