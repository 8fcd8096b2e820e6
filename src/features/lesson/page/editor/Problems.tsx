import { translate, useTexts } from '../../../../app/i18n/index.ts';
import type { EditorProblem } from '../../../../app/panels/YamlEditor.tsx';
import { Glyph } from '../../../../app/ui/index.ts';
import type { FileProblem } from './reading.ts';

/** A file can have thousands, and the first ones often cause the rest. */
const MAX_LISTED = 50;

/** A problem in the page's language, without its line. */
function messageOf({ field, reason, detail = '' }: FileProblem): string {
  const message =
    typeof reason === 'string'
      ? translate('lessonEditor')(`problem.${reason}`, { detail: reason === 'unknownValue' ? `{{${detail}}}` : detail })
      : translate('notices')(`problem.${reason.code}`, { limit: reason.limit ?? '' });
  return field === '' ? message : `${field}: ${message}`;
}

/** Underlines the line of each problem. */
export function marksOf(text: string, problems: readonly FileProblem[]): EditorProblem[] {
  const lines = text.split('\n');
  return problems.slice(0, MAX_LISTED).map((problem) => {
    const index = Math.min(problem.line, lines.length) - 1;
    const start = lines.slice(0, index).reduce((sum, line) => sum + line.length + 1, 0);
    const to = start + lines[index]!.length;
    return { from: to - lines[index]!.trimStart().length, to, message: messageOf(problem) };
  });
}

interface ProblemsProps {
  readonly problems: readonly FileProblem[];
  readonly onSelect: (problem: FileProblem) => void;
}

export function Problems({ problems, onSelect }: ProblemsProps) {
  const { t } = useTexts('lessonEditor');
  const tone = problems.length === 0 ? 'ok' : 'bad';
  return (
    <section className="lesson-editor__problems" aria-label={t('problems.label')}>
      <p className={`tone--${tone}`} role="status">
        <Glyph tone={tone} />
        {problems.length === 0 ? t('problems.none') : t('problems.count', { count: problems.length })}
      </p>
      <ul>
        {problems.slice(0, MAX_LISTED).map((problem, index) => (
          <li key={index}>
            <button type="button" className="link" onClick={() => onSelect(problem)}>
              {t(`problems.${problem.file}`, { line: problem.line })}
            </button>{' '}
            {messageOf(problem)}
          </li>
        ))}
      </ul>
    </section>
  );
}
