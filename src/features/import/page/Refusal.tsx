import { type Translate, useTexts } from '../../../app/i18n/index.ts';
import { MAX_ENTRIES } from '../../../app/panels/files/read-files.ts';
import { Finding, problemRow, skippedRow } from './Finding.tsx';
import type { Skipped } from './read-input.ts';
import { Command, DUMP_COMMAND, HELM_COMMAND, LIMITS } from './Command.tsx';
import type { Failure } from './useTrial.ts';

export function refusalText(failure: Failure, t: Translate<'importing'>): string {
  if (failure.code === 'too-large')
    return t(`tooLarge.${failure.limit}`, { ...LIMITS, entries: MAX_ENTRIES.toLocaleString('en-US') });
  return `${t(`refusals.${failure.code}`)} ${failure.code === 'crashed' ? failure.message : ''}`;
}

/** Says why nothing can be imported, and what to do instead. */
export function Refusal({ failure, skipped }: { readonly failure: Failure; readonly skipped: readonly Skipped[] }) {
  const { t } = useTexts('importing');
  const problems = failure.code === 'empty' || failure.code === 'helm-chart' ? failure.problems : [];
  const files = failure.code === 'empty' ? skipped : [];
  return (
    <>
      <p className="card--well tone--bad" role="alert">
        {refusalText(failure, t)}
      </p>
      {failure.code === 'helm-chart' && <Command label={t('helm')} line={HELM_COMMAND} />}
      {failure.code === 'kubeconfig' && <Command label={t('dump')} line={DUMP_COMMAND} />}
      {problems.length + files.length > 0 && (
        <div className="card">
          <Finding
            isOpen
            tone="bad"
            title={t('problems', { count: problems.length })}
            rows={problems.map((problem) => problemRow(problem, t))}
          />
          <Finding
            isOpen={problems.length === 0}
            tone="done"
            title={t('skipped', { count: files.length })}
            rows={files.map((file) => skippedRow(file, t))}
          />
        </div>
      )}
    </>
  );
}
