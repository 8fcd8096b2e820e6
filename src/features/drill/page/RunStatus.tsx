import { useTexts } from '../../../app/i18n/index.ts';
import { Button } from '../../../app/ui/index.ts';
import type { Report } from './drill.ts';
import { drill } from './page-drill.ts';

/** The progress of a running drill, or why a stopped one is incomplete. Shows nothing for a complete one. */
export function RunStatus({ report }: { readonly report: Report }) {
  const { t } = useTexts('drill');
  const { isRunning, plan, rows, advice } = report;
  if (advice) return null;
  const values = { done: rows.filter(({ outcome }) => outcome).length, total: rows.length };
  const crash = report.crash ?? rows.find((row) => row.crash)?.crash;
  const hasAll = plan !== undefined && values.done === values.total;
  const running = !plan ? 'planning' : hasAll ? 'advising' : 'progress';
  const stopped = !plan ? 'canceled' : hasAll ? 'noAdvice' : 'partial';
  // One button changes its label, so that it keeps the focus.
  return (
    <div className={`card--well drill__banner ${isRunning ? 'tone--accent' : 'tone--wait'}`}>
      {!report.crash && <p>{t(`run.${isRunning ? running : stopped}`, values)}</p>}
      {crash && <p role="alert">{`${t(`crash.${crash.reason}`)} ${crash.detail}`.trim()}</p>}
      {isRunning && (
        <progress
          aria-label={t('run.label')}
          {...(running === 'progress' && { value: values.done, max: values.total })}
        />
      )}
      <Button onClick={() => (isRunning ? drill.cancel() : drill.resume())}>
        {t(isRunning ? 'run.cancel' : crash ? 'run.retry' : 'run.resume')}
      </Button>
    </div>
  );
}
