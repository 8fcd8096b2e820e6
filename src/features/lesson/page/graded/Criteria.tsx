import { Text } from '../../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button, Glyph } from '../../../../app/ui/index.ts';
import type { Criterion, TaskScore } from '../../logic/graded/attempt.ts';
import type { GradedTask } from '../../logic/graded/tasks.ts';
import type { Values } from '../../logic/values.ts';
import { findEntry } from '../course/catalog.ts';
import type { LoadedLesson } from '../course/load.ts';
import { explain } from '../task-tests/explain.ts';
import { FailureView, TestFailureView } from '../task-tests/FailedTest.tsx';
import { FilledText } from '../guide/text.ts';

interface CriteriaProps {
  readonly lesson: LoadedLesson;
  readonly task: GradedTask;
  readonly values: Values;
  /** Without it, nothing has been judged yet. */
  readonly score: TaskScore | undefined;
  /** Lists only the failed parts, or only the others. */
  readonly only?: 'failed' | 'others';
  /** Gets the index of a failed test. */
  readonly onWatch?: ((index: number) => void) | undefined;
}

/** What a task is judged by, and why each part failed. */
export function Criteria({ lesson, task: { at, step }, values, score, only, onWatch }: CriteriaProps) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const text = new FilledText(lesson, at, language, values);
  const { labels, tests } = text.step;
  const row = (field: Criterion['field'], index: number) => {
    const label = field === 'tests' ? tests[index]!.name : labels[index + (field === 'keep' ? step.check.length : 0)]!;
    const result = score?.criteria.find((one) => one.field === field && one.index === index);
    const [tone, state] = !result
      ? (['done', 'open'] as const)
      : result.passed
        ? (['ok', 'passed'] as const)
        : (['bad', 'failed'] as const);
    if (only && (only === 'failed') !== (state === 'failed')) return [];
    const otherwise = field === 'tests' ? undefined : text.step[field][index];
    const mismatch = result?.evidence;
    return (
      <li key={`${field} ${index}`} className={`tone--${tone}`}>
        <span role="img" aria-label={t(`criterion.${state}`)}>
          <Glyph tone={tone} />
        </span>
        <div>
          <Text text={text.inline(label)} />
          {field === 'keep' && <small> {t('criterion.required')}</small>}
          {mismatch && (
            <FailureView
              otherwise={otherwise && text.inline(otherwise)}
              explanation={explain({ mismatch, values }, { expect: mismatch.condition }, language)}
            />
          )}
          {result?.failure && <TestFailureView {...{ lesson, at, index }} failure={result.failure} />}
          {result?.failure && onWatch && (
            <Button aria-description={text.plain(label)} onClick={() => onWatch(index)}>
              {t('review.watch')}
            </Button>
          )}
        </div>
      </li>
    );
  };
  // A failed `keep` costs all of the points.
  const fields: Criterion['field'][] = only === 'failed' ? ['keep', 'check', 'tests'] : ['check', 'tests', 'keep'];
  const rows = fields.flatMap((field) => step[field].flatMap((_, index) => row(field, index)));
  return (
    rows.length > 0 && (
      <ul className="graded-criteria" aria-label={t(only === 'failed' ? 'criterion.unmet' : 'criterion.label')}>
        {rows}
      </ul>
    )
  );
}

/** Links to the built-in lessons that teach a task. */
export function Revisit({ task }: { readonly task: GradedTask }) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const entries = (task.step.revisit ?? []).flatMap((id) => findEntry(id) ?? []);
  if (entries.length === 0) return null;
  return (
    <>
      <h3 className="guide__heading">{t('revisit', { count: entries.length })}</h3>
      <ul className="guide__list">
        {entries.map(({ id, title }) => (
          <li key={id}>
            <a href={`#lesson=${id}`}>{title[language]}</a>
          </li>
        ))}
      </ul>
    </>
  );
}
