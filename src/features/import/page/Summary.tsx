import type { ImportResult, ImportSummary, LimitationCode } from '../logic/types.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Glyph } from '../../../app/ui/index.ts';
import { Finding, labelOf, limitationText, problemRow, skippedRow } from './Finding.tsx';
import type { Skipped } from './read-input.ts';

interface SummaryProps {
  readonly summary: ImportSummary;
  readonly result: ImportResult | undefined;
  readonly skipped: readonly Skipped[];
}

const distinct = <T,>(values: readonly T[]): T[] => [...new Set(values)];

function Version({ summary: { kubernetesVersion, dumpVersion } }: Pick<SummaryProps, 'summary'>) {
  const { t } = useTexts('importing');
  const source = dumpVersion === undefined ? 'latest' : dumpVersion === kubernetesVersion ? 'own' : 'nearest';
  const tone = source === 'nearest' ? 'wait' : 'ok';
  return (
    <p className={`import__finding import__fact tone--${tone}`}>
      <Glyph tone={tone} />
      <strong>{t(`version.${source}`, { version: kubernetesVersion, own: dumpVersion ?? '' })}</strong>
    </p>
  );
}

function Failures({ summary: { problems }, notReady }: Pick<ImportResult, 'summary' | 'notReady'>) {
  const { t } = useTexts('importing');
  return (
    <>
      {' '}
      <Finding
        tone="bad"
        title={t('problems', { count: problems.length })}
        preview={distinct(problems.map(({ object, path }) => (object ? labelOf(object) : path))).join(', ')}
        rows={problems.map((problem) => problemRow(problem, t))}
      />
      <Finding
        tone="bad"
        title={t('notReady', { count: notReady.length })}
        preview={notReady.map(({ pod }) => pod.name).join(', ')}
        rows={notReady.map(({ pod, message }) => ({ name: labelOf(pod), text: message }))}
      />
    </>
  );
}

/** What an import would do, one line per subject, failures first. */
export function Summary({ summary, result, skipped }: SummaryProps) {
  const { t } = useTexts('importing');
  const { found, added, limitations, secretsReplaced } = summary;
  const total = found.reduce((sum, { count }) => sum + count, 0);
  const leftOut = (summary.otherFiles ?? []).filter(({ isImported }) => !isImported);
  const topic = (code: LimitationCode): string => t(`limitations.${code}.topic`);
  return (
    <section className="card" aria-label={t('summary')}>
      <Failures summary={summary} notReady={result?.notReady ?? []} />
      <Finding
        tone="ok"
        title={t('found', { count: total })}
        preview={found.map(({ kind, count }) => `${kind} (${count})`).join(', ')}
        rows={found.map(({ kind, count }) => ({ name: kind, text: String(count) }))}
      />
      <Version summary={summary} />
      <Finding
        tone="ok"
        title={t('added', { count: added.length })}
        preview={distinct(added.map(({ kind }) => kind)).join(', ')}
        rows={added.map((object) => ({ name: labelOf(object) }))}
      />
      {secretsReplaced > 0 && (
        <p className="import__finding import__fact tone--ok">
          <Glyph tone="ok" />
          <strong>{t('secrets', { count: secretsReplaced })}</strong>
        </p>
      )}
      <Finding
        tone="wait"
        title={t('limited', { count: distinct(limitations.map(({ object }) => labelOf(object))).length })}
        preview={distinct(limitations.map(({ code }) => topic(code))).join(', ')}
        rows={limitations.map((one) => ({ name: labelOf(one.object), text: limitationText(one, summary, t) }))}
      />
      <Finding
        tone="done"
        title={t('leftOut', { count: leftOut.length })}
        preview={leftOut.map(({ path }) => path.split('/').at(-1)).join(', ')}
        rows={leftOut.map(({ path }) => ({ name: path }))}
      />
      <Finding
        tone="done"
        title={t('skipped', { count: skipped.length })}
        preview={skipped.map(({ path }) => path.split('/').at(-1)).join(', ')}
        rows={skipped.map((file) => skippedRow(file, t))}
      />
    </section>
  );
}
