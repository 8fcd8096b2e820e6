import { useState } from 'react';
import { useStore } from 'zustand';
import { findEntry } from '../../lesson/page/course/catalog.ts';
import { useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { setPage } from '../../../app/state/index.ts';
import { Button, copyText, Icon } from '../../../app/ui/index.ts';
import { isComplete, type Fix, type Report } from './drill.ts';
import { groupByFix, LESSONS, type MergedFinding } from './merged-findings.ts';
import { failureLabel, objectLabel } from './labels.ts';
import { drill, drillView } from './page-drill.ts';
import { showLesson } from '../../lesson/page/activity.ts';

const MAX_NAMES = 3;

interface FindingsProps {
  readonly report: Report;
  readonly findings: readonly MergedFinding[];
}

/** The causes that the drill found, each with its change to the YAML and its lesson. */
export function Findings({ report, findings }: FindingsProps) {
  const { t } = useTexts('drill');
  const isOutdated = useStore(drillView, (view) => view.isOutdated);
  const canTry = isComplete(report) && !isOutdated;
  const groups = groupByFix(findings);
  const fixes = groups.flatMap(([first]) => first!.fix ?? []);
  if (findings.length === 0) return <p>{t(isComplete(report) ? 'findings.none' : 'findings.noneYet')}</p>;
  return (
    <div className="drill__stack">
      {fixes.length > 0 && (
        <div className="drill__row">
          <p className="drill__note">{t(canTry ? 'findings.help' : 'findings.cannotTry')}</p>
          {fixes.length > 1 && (
            <Button disabled={!canTry} onClick={() => drill.tryFixes(fixes)}>
              {t('findings.tryAll', { total: fixes.length })}
            </Button>
          )}
        </div>
      )}
      {groups.map((group) => (
        <FindingCard key={group[0]!.id} findings={group} canTry={canTry} />
      ))}
    </div>
  );
}

/** Findings that share a change, or a single one without any. */
function FindingCard({ findings, canTry }: { readonly findings: readonly MergedFinding[]; readonly canTry: boolean }) {
  const { t } = useTexts('drill');
  const language = useLanguage();
  const { fix } = findings[0]!;
  const lessons = [...new Set(findings.map(({ cause }) => findEntry(LESSONS[cause])!))];
  return (
    <article className="drill-finding">
      {findings.map((finding) => (
        <Explanation key={finding.id} finding={finding} />
      ))}
      {fix && <Change fix={fix} />}
      <div className="drill__row">
        {fix && (
          <Button look="primary" disabled={!canTry} onClick={() => drill.tryFixes([fix])}>
            {t('findings.try')}
          </Button>
        )}
        {lessons.map(({ id, title }) => (
          <button key={id} type="button" className="link" onClick={() => (setPage({ dialog: null }), showLesson(id))}>
            {t('findings.lesson', { title: title[language] })}
          </button>
        ))}
      </div>
    </article>
  );
}

function Explanation({ finding: { cause, objects, services, failures, fix } }: { readonly finding: MergedFinding }) {
  const { t } = useTexts('drill');
  const some = (names: readonly string[]): string =>
    names.length > MAX_NAMES
      ? t('findings.andMore', { names: names.slice(0, MAX_NAMES).join(', '), more: names.length - MAX_NAMES })
      : names.join(', ');
  const object = some(objects.map(objectLabel));
  return (
    <div>
      <h4>{t(`cause.${cause}.title`, { object })}</h4>
      <p>
        {t(`cause.${cause}.text`, { object })} {t(`cause.${cause}.${fix ? 'fix' : 'noFix'}`)}
      </p>
      <p className="drill__note">
        {services.length > 0 && `${t('findings.services', { names: some(services) })} `}
        {t('findings.failures', { names: some(failures.map((failure) => failureLabel(t, failure))) })}
      </p>
    </div>
  );
}

/** The YAML of several changes, collapsed. */
export function Changes({ fixes }: { readonly fixes: readonly Fix[] }) {
  const { t } = useTexts('drill');
  return (
    <details className="drill__details">
      <summary>{t('trial.yaml')}</summary>
      {fixes.map((fix, index) => (
        <Change key={index} fix={fix} />
      ))}
    </details>
  );
}

/** The YAML before and after a change. */
function Change({ fix: { before, after } }: { readonly fix: Fix }) {
  const { t } = useTexts('drill');
  const [isCopied, setCopied] = useState(false);
  return (
    <div className="drill__pair">
      {before !== '' && (
        <div>
          <p className="drill__caption">{t('before')}</p>
          <Yaml text={before} other={after} Mark="del" />
        </div>
      )}
      <div>
        <p className="drill__caption">
          {t(before === '' ? 'findings.added' : 'after')}
          <Button look="quiet" onClick={() => void copyText(after).then(setCopied)} onBlur={() => setCopied(false)}>
            <Icon name="copy" size={14} />
            {t(isCopied ? 'findings.copied' : 'findings.copy')}
          </Button>
        </p>
        <Yaml text={after} other={before} Mark="ins" />
      </div>
    </div>
  );
}

/** Marks the lines that `other` doesn't have. */
function Yaml({ text, other, Mark }: { readonly text: string; readonly other: string; readonly Mark: 'ins' | 'del' }) {
  const common = new Set(other.split('\n'));
  const lines = text.trimEnd().split('\n');
  return (
    <pre className="drill__yaml">
      {lines.map((line, index) => {
        const Line = common.has(line) ? 'span' : Mark;
        return <Line key={index}>{`${line}\n`}</Line>;
      })}
    </pre>
  );
}
