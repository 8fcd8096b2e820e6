import { useTexts, type Translate } from '../../../app/i18n/index.ts';
import { Button, Glyph } from '../../../app/ui/index.ts';
import type { Report } from './drill.ts';
import { outcomesOf } from './impact.ts';
import { verdictOf } from './labels.ts';
import { drill } from './page-drill.ts';
import type { Crash } from '../../../session/jobs/runner.ts';

export const crashText = (t: Translate<'drill'>, { reason, detail }: Crash): string =>
  `${t(`crash.${reason}`)} ${detail}`.trim();

/** The progress of a running drill, or why a stopped one is incomplete. Shows nothing for a complete one. */
export function RunStatus({ report, preparing }: { readonly report: Report; readonly preparing: string }) {
  const { t } = useTexts('drill');
  const { isRunning, rows, crash } = report;
  const values = { done: outcomesOf(report).length, total: rows.length };
  if (!isRunning && values.done === values.total && report.plan) return null;
  const hasCrash = crash !== undefined || rows.some((row) => row.crash);
  const text = isRunning
    ? report.plan
      ? t('run.progress', values)
      : preparing
    : crash
      ? crashText(t, crash)
      : t(report.plan ? 'run.partial' : 'run.canceled', values);
  // One button changes its label, so that it keeps the focus.
  return (
    <div className={`drill__banner ${isRunning ? '' : 'tone--wait'}`}>
      <p role={crash ? 'alert' : undefined}>{text}</p>
      {isRunning && <progress aria-label={t('run.label')} value={values.done} max={values.total || 1} />}
      <Button onClick={() => (isRunning ? drill.cancel() : drill.resume())}>
        {t(isRunning ? 'run.cancel' : hasCrash ? 'run.retry' : 'run.resume')}
      </Button>
    </div>
  );
}

/** The answer to the drill's question. Screen readers hear it when the drill ends, not after every failure. */
export function Verdict({ report }: { readonly report: Report }) {
  const { t } = useTexts('drill');
  const { tone, title, details } = verdictOf(t, report);
  return (
    <div className={`drill__verdict tone--${tone}`} aria-live="polite" aria-atomic aria-busy={report.isRunning}>
      <h3>
        <Glyph tone={tone} />
        {title}
      </h3>
      <p>{details.join(' ')}</p>
    </div>
  );
}
