import { useLanguage, useTexts, type Language } from '../../../../app/i18n/index.ts';
import type { EditorProblem } from '../../../../app/panels/editor/YamlEditor.tsx';
import { Button, Glyph } from '../../../../app/ui/index.ts';
import { isError, messageIn, type FileFinding } from './findings.ts';
import type { Play } from './usePlay.ts';
import './problems.css';

/** A file can have thousands, and the first ones often cause the rest. */
const MAX_LISTED = 50;

/** Underlines the line of each finding. */
export function marksOf(text: string, findings: readonly FileFinding[], language: Language): EditorProblem[] {
  const lines = text.split('\n');
  return findings.slice(0, MAX_LISTED).map((finding) => {
    const index = Math.min(finding.line, lines.length) - 1;
    const start = lines.slice(0, index).reduce((sum, line) => sum + line.length + 1, 0);
    const to = start + lines[index]!.length;
    const from = to - lines[index]!.trimStart().length;
    return { from, to, message: messageIn(language, finding), isWarning: finding.isWarning };
  });
}

interface ProblemsProps {
  readonly findings: readonly FileFinding[];
  readonly play: Play;
  /** The number of steps in the lesson. */
  readonly steps: number;
  /** Makes the lines buttons. */
  readonly onSelect?: (finding: FileFinding) => void;
}

/** A lesson's findings. Without errors, it says how far the play has come. */
export function Problems({ findings, play, steps, onSelect }: ProblemsProps) {
  const { t } = useTexts('lessonEditor');
  const language = useLanguage();
  const errors = findings.filter(isError);
  const warnings = findings.filter((finding) => !isError(finding));
  const state = errors.length > 0 ? 'failed' : play.state === 'played' && warnings.length > 0 ? 'warned' : play.state;
  const tone = state === 'failed' ? 'bad' : state === 'played' ? 'ok' : 'wait';
  return (
    <section className="lesson-problems" aria-label={t('problems.label')}>
      <div className={`lesson-problems__state tone--${tone}`}>
        <Glyph tone={tone} />
        <p role="status">{t(`problems.${state}`, { count: errors.length || warnings.length })}</p>
        {state === 'playing' && play.state === 'playing' && (
          <progress aria-label={t('problems.step', { step: play.step + 1, steps })} value={play.step} max={steps} />
        )}
        {state !== 'failed' && 'retry' in play && <Button onClick={play.retry}>{t('problems.retry')}</Button>}
      </div>
      <ul>
        {[...errors, ...warnings].slice(0, MAX_LISTED).map((finding, index) => {
          const place = t(`problems.${finding.file}`, { line: finding.line });
          return (
            <li key={index}>
              {onSelect ? (
                <button type="button" className="link" onClick={() => onSelect(finding)}>
                  {place}
                </button>
              ) : (
                <b>{place}</b>
              )}{' '}
              {finding.isWarning && `${t('problems.warning')} `}
              {messageIn(language, finding)}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
