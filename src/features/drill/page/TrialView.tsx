import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { differencesOf, type Difference } from './differences.ts';
import { isComplete, type Report, type Trial } from './drill.ts';
import { Changes } from './Findings.tsx';
import { failureId } from './impact.ts';
import { failureLabel } from './labels.ts';
import { applyTrial, drill, drillView } from './page-drill.ts';
import { Result } from './Result.tsx';
import { RunStatus, Verdict } from './RunStatus.tsx';

/** The drill before and after a change, and the button that makes the change in the user's cluster. */
export function TrialView({ report, trial }: { readonly report: Report; readonly trial: Trial }) {
  const { t } = useTexts('drill');
  const { isOutdated, isApplying } = useStore(drillView);
  const back = useRef<HTMLButtonElement>(null);
  useEffect(() => back.current!.focus(), []);
  const differences = differencesOf(t, report, trial);
  const better = differences.filter(({ trend }) => trend === 'better').length;
  const isDone = isComplete(trial);
  const count = trial.fixes.length;
  return (
    <>
      <div className="drill__row">
        <Button ref={back} disabled={isApplying} onClick={() => drill.endTrial()}>
          <Icon name="chevronLeft" size={14} />
          {t('toReport')}
        </Button>
        <p className="drill__note">{t('trial.text', { count })}</p>
        <Button look="primary" disabled={!isDone || isOutdated || isApplying} onClick={() => void applyTrial(trial)}>
          {t(isApplying ? 'trial.applying' : 'trial.apply')}
        </Button>
      </div>
      <RunStatus report={trial} preparing={t('trial.preparing')} />
      {trial.errors.length > 0 && (
        <p className="drill__banner tone--bad" role="alert">
          {t('trial.errors', { errors: trial.errors.join('; ') })}
        </p>
      )}
      <div className="drill__pair">
        <section aria-label={t('before')}>
          <p className="drill__caption">{t('before')}</p>
          <Verdict report={report} />
        </section>
        <section aria-label={t('after')}>
          <p className="drill__caption">{t('after')}</p>
          {isDone ? <Verdict report={trial} /> : <p className="drill__verdict tone--done">{t('trial.waiting')}</p>}
        </section>
      </div>
      <Changes fixes={trial.fixes} />
      {isDone && (
        <p>
          {differences.length > 0 ? t('trial.totals', { better, worse: differences.length - better }) : t('trial.same')}
        </p>
      )}
      {differences.length > 0 && <Differences differences={differences} />}
    </>
  );
}

function Differences({ differences }: { readonly differences: readonly Difference[] }) {
  const { t } = useTexts('drill');
  return (
    <table className="drill-differences" aria-label={t('trial.table')}>
      <thead>
        <tr>
          <th scope="col">{t('trial.subject')}</th>
          <th scope="col">{t('before')}</th>
          <th scope="col">{t('after')}</th>
        </tr>
      </thead>
      <tbody>
        {differences.map(({ failure, subject, trend, before, after }) => (
          <tr key={`${failureId(failure)} ${subject}`}>
            <th scope="row">
              <b>{subject}</b>{' '}
              <span className={`badge tone--${trend === 'better' ? 'ok' : 'bad'}`}>{t(`trial.${trend}`)}</span>{' '}
              <span>{failureLabel(t, failure)}</span>
            </th>
            <td>
              <Result label={before} />
            </td>
            <td>
              <Result label={after} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
