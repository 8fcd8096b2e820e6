import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { IMPORT_LIMITS } from '../../import/logic/types.ts';
import { formatNumber, useTexts } from '../../../app/i18n/index.ts';
import { setPage } from '../../../app/state/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button, Icon, IconButton, Tabs } from '../../../app/ui/index.ts';
import { AlreadyBroken, Assumptions } from './Assumptions.tsx';
import { emptyReason, type Report } from './drill.ts';
import { FailureTable } from './FailureTable.tsx';
import { Changes, Findings } from './Findings.tsx';
import { mergedFindings } from './merged-findings.ts';
import { drill, drillView, enterDrill, runDrill } from './page-drill.ts';
import { RunStatus, Verdict } from './RunStatus.tsx';
import { TrialView } from './TrialView.tsx';
import './drill.css';

/** Runs the failure drill and shows its report. Closing it cancels a running drill and keeps the finished rows. */
export function DrillDialog() {
  const { t } = useTexts('drill');
  const [opener] = useState(document.activeElement);
  useEffect(enterDrill, []);
  const close = (): void => {
    setPage({ dialog: null });
    setTimeout(() => opener instanceof HTMLElement && opener.focus());
  };
  return (
    <Dialog open onClose={close} title={t('title')} className="drill">
      <IconButton label={t('close')} className="drill__close" onClick={close}>
        <Icon name="close" />
      </IconButton>
      <div className="drill__body">
        <Content />
      </div>
    </Dialog>
  );
}

function Content() {
  const { t } = useTexts('drill');
  const { report, trial } = useStore(drill.state);
  const { isChecking, isOutdated, refusal } = useStore(drillView);
  if (isChecking) return <p>{t('run.loading')}</p>;
  const reason = refusal ?? (report?.plan && emptyReason(report.plan));
  if (reason || !report) {
    const limits = { nodes: IMPORT_LIMITS.nodes, pods: formatNumber(IMPORT_LIMITS.pods) };
    return (
      <>
        <p>{t('intro')}</p>
        <p className="drill__banner tone--wait" role="alert">
          {reason && t(`cannot.${reason}`, limits)}
        </p>
      </>
    );
  }
  return (
    <>
      {isOutdated && (
        <div className="drill__banner tone--wait">
          <p role="alert">{t('outdated')}</p>
          <Button look="primary" onClick={() => void runDrill(true)}>
            {t('run.again')}
          </Button>
        </div>
      )}
      {trial ? <TrialView report={report} trial={trial} /> : <ReportView report={report} />}
    </>
  );
}

function ReportView({ report }: { readonly report: Report }) {
  const { t } = useTexts('drill');
  const { tab, isOutdated, applied } = useStore(drillView);
  const hasResults = report.rows.some(({ outcome, crash }) => outcome ?? crash);
  const findings = mergedFindings(report);
  const tabs = (['failures', 'findings', 'assumptions'] as const).map((id) => ({
    id,
    label: t(`tabs.${id}`, { total: findings.length }),
  }));
  return (
    <>
      <RunStatus report={report} preparing={t('run.planning')} />
      {applied.length > 0 && (
        <>
          <p className="drill__banner tone--ok" role="status">
            {t('trial.applied')}
          </p>
          <Changes fixes={applied} />
        </>
      )}
      {hasResults ? <Verdict report={report} /> : <p>{t('intro')}</p>}
      {report.plan && <AlreadyBroken report={report} />}
      {hasResults && (
        <Tabs
          tabs={tabs}
          value={tab}
          onChange={(id) => drillView.setState({ tab: id as typeof tab })}
          label={t('title')}
        >
          {tab === 'failures' && <FailureTable report={report} />}
          {tab === 'findings' && <Findings report={report} findings={findings} />}
          {tab === 'assumptions' && <Assumptions report={report} />}
        </Tabs>
      )}
      {hasResults && !report.isRunning && (
        <div className="drill__row drill__footer">
          <p className="drill__note">{t('caveat')}</p>
          {!isOutdated && <Button onClick={() => void runDrill(true)}>{t('run.again')}</Button>}
        </div>
      )}
    </>
  );
}
