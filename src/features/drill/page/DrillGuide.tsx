import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { IMPORT_LIMITS } from '../../import/logic/types.ts';
import { markdownOf } from '../logic/markdown.ts';
import { isHarmless, worstFailures } from '../logic/problems.ts';
import { headlineOf, untestedOf } from '../logic/sentences.ts';
import type { DrillResults } from '../logic/types.ts';
import { exportFile } from '../../../app/export/exports.ts';
import { DocumentView } from '../../../app/guide/document/DocumentView.tsx';
import { type Action, type Block, compact, type GuideDocument, paragraphs } from '../../../app/guide/document/model.ts';
import { formatNumber, type Translate, useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { useCurrentActivity } from '../../../app/state/index.ts';
import { emptyReason, type Report, resultsOf } from './drill.ts';
import { failureDocument } from './failure-document.tsx';
import { say } from './labels.ts';
import { drillPanel } from './open.ts';
import { Overview } from './Overview.tsx';
import { closeDrill, drill, drillView, enterDrill, openFailure, runAgain } from './page-drill.ts';
import { RunStatus } from './RunStatus.tsx';
import './drill.css';

type T = Translate<'drill'>;
type Content = Pick<GuideDocument, 'step' | 'next'> & Partial<GuideDocument>;

/** Runs the failure drill and shows its report beside the stage. */
export function DrillGuide() {
  const { t } = useTexts('drill');
  const language = useLanguage();
  const requests = useStore(drillPanel, (panel) => panel.requests);
  const { report } = useStore(drill.state);
  const { isChecking, isOutdated, refusal } = useStore(drillView);
  const activity = useCurrentActivity();
  const root = useRef<HTMLElement>(null);
  useEffect(() => {
    // The button that asked for the drill is gone.
    if (requests > 0) root.current!.querySelector<HTMLElement>('.guide__body')!.focus({ preventScroll: true });
    return enterDrill(requests > 0);
  }, [requests]);
  const results = report && resultsOf(report);
  const reason = refusal ?? (results && emptyReason(results.plan));
  const content = (): Content => {
    if (results && activity.kind === 'drill')
      return failureDocument({
        t,
        language,
        results,
        outcome: activity.outcome,
        workload: activity.workload,
        isOutdated,
      });
    if (reason && !isChecking) return refusalContent(t, reason, results);
    if (report && !isChecking) return reportContent(t, report, isOutdated);
    return { step: { id: 'report', title: t('running'), blocks: paragraphs(t('run.loading')) } };
  };
  const leave = { label: t('close'), run: () => void closeDrill() };
  return (
    <DocumentView
      ref={root}
      document={{ source: 'drill', label: say('title'), eyebrow: say('title'), leave, ...content() }}
    />
  );
}

type Reason = NonNullable<ReturnType<typeof drillView.getState>['refusal'] | ReturnType<typeof emptyReason>>;

function refusalContent(t: T, reason: Reason, results: DrillResults | undefined): Content {
  const limits = { nodes: IMPORT_LIMITS.nodes, pods: formatNumber(IMPORT_LIMITS.pods) };
  const untested = results ? untestedOf(say, results.plan) : [];
  const blocks: Block[] = [
    ...paragraphs(t(`cannot.${reason}`, limits)),
    ...(untested.length > 0
      ? ([
          { kind: 'heading', text: say('untested.title') },
          { kind: 'list', items: untested },
        ] as const)
      : []),
  ];
  return {
    step: { id: 'refusal', title: t('cannot.title'), blocks },
    next: { label: t('run.again'), run: () => void runAgain() },
  };
}

function reportContent(t: T, report: Report, isOutdated: boolean): Content {
  const { session, rows, isRunning } = report;
  const results = resultsOf(report);
  const isComplete = results !== undefined && results.outcomes.length === rows.length;
  // Nothing is claimed about failures that weren't tried.
  const { title, totals } = isComplete
    ? headlineOf(say, results)
    : { title: t(isRunning ? 'running' : 'stopped'), totals: t('intro') };
  const worst = results && worstFailures(results.outcomes).find((outcome) => !isHarmless(outcome));
  const again = { label: t('run.again'), run: () => void runAgain() };
  const save = isComplete && {
    label: t('save'),
    run: () => void exportFile('failure-drill.md', markdownOf(say, session, results)),
  };
  const blocks = compact<Block>(
    { kind: 'paragraph', text: totals },
    isOutdated && { kind: 'feedback', tone: 'warn', text: t('outdated') },
    { kind: 'figure', content: <RunStatus report={report} /> },
    results &&
      results.outcomes.length > 0 && { kind: 'figure', content: <Overview {...{ session, results, isOutdated }} /> },
    !isRunning && { kind: 'actions', actions: compact<Action>(save, !isOutdated && again) },
  );
  const next = isOutdated ? again : worst && { label: t('worst'), run: () => void openFailure(worst) };
  return { step: { id: isOutdated ? 'outdated' : 'report', title, blocks }, next };
}
