import { useStore } from 'zustand';
import { usePullableNode } from '../guide/status/usePullableNode.ts';
import { useTexts } from '../i18n/index.ts';
import { PullHintContext } from '../stage/nodes/PullHint.tsx';
import { navigate, pageState, store, useConcealed } from '../state/index.ts';
import { Button, ErrorBoundary } from '../ui/index.ts';
import { lazy } from '../ui/lazy.tsx';
import { Stage } from '../view-frame/Stage.tsx';
import { HiddenInChallenge } from './HiddenInChallenge.tsx';
import { Progress } from './Progress.tsx';
import { RailClose } from './rail/RailClose.tsx';
import { StepBar } from './timeline/StepBar.tsx';
import { ToPresent } from './timeline/Timeline.tsx';
import { useFileDrop } from './useFileDrop.ts';
import { useIsRewound } from './useIsRewound.ts';
import { useScreen } from './useScreen.ts';
import { Slot } from '../feature-api/Slot.tsx';

const Explore = lazy(() => import('../views/explore/Explore.tsx').then((module) => module.Explore));
const BranchComparison = lazy(() =>
  import('../view-frame/branches/BranchComparison.tsx').then((module) => module.BranchComparison),
);
const PlatformComparison = lazy(() =>
  import('../views/platforms/PlatformComparison.tsx').then((module) => module.PlatformComparison),
);
const StageText = lazy(() => import('../views/text/StageText.tsx').then((module) => module.StageText));

const showStage = (): void => navigate({ mode: 'stage' });

/** The way out of a view that failed. A drawn view takes its tabs with it, and would fail as text too. */
function leaveFailedView(isDrawn: boolean): void {
  navigate({ view: 'cluster', mode: pageState.getState().mode === 'stage' && !isDrawn ? 'text' : 'stage' });
}

/** The main area of the page: the stage, or the view that replaces it. Manifests can be dropped on it. */
export function MainView({ isNarrow, isPhone }: { readonly isNarrow: boolean; readonly isPhone: boolean }) {
  const { t } = useTexts('shell');
  const files = useFileDrop();
  const mode = useStore(pageState, (state) => state.mode);
  const view = useStore(store().view, ({ name }) => name);
  const hasStory = useStore(store().storyPlayer.state, ({ story }) => story !== null);
  const hasStepBar = useStore(store().highlight, ({ moment }) => moment !== undefined) && mode === 'stage' && !isPhone;
  const isRewound = useIsRewound() && !hasStepBar;
  return (
    <main className="shell__stage" {...files.handlers}>
      <Slot name="aboveStage" />
      <div className={`shell__view ${isRewound ? 'shell__view--past' : ''}`}>
        <ErrorBoundary
          part="stage"
          resetKey={`${mode} ${view}`}
          actions={
            <Button onClick={() => leaveFailedView(view !== 'cluster')}>
              {t(mode === 'stage' && view === 'cluster' ? 'asText' : 'failedPart.toStage')}
            </Button>
          }
        >
          <View needsStage={hasStory} isNarrow={isNarrow} hasStepBar={hasStepBar} />
          <Slot name="overStage" />
        </ErrorBoundary>
        <Progress />
        {files.over && <p className="shell__drop">{t('dropFiles')}</p>}
      </div>
      {isRewound && !isPhone && <ToPresent />}
    </main>
  );
}

function CloseExplore() {
  const name = useTexts('shell').t('rail.tabs.explore');
  const { isStacked } = useScreen();
  // In a sheet, Escape closes the inspector first.
  const passesEscape = (): boolean => isStacked && store().selection.getState().selected !== null;
  return <RailClose tab="explore" name={name} onClose={showStage} passesEscape={passesEscape} />;
}

function View({
  needsStage,
  isNarrow,
  hasStepBar,
}: Readonly<Record<'needsStage' | 'isNarrow' | 'hasStepBar', boolean>>) {
  const mode = useStore(pageState, (state) => state.mode);
  const presenting = useStore(pageState, (state) => state.presenting);
  const isConcealed = useConcealed();
  const isComparing = useStore(store().playback, ({ comparedId }) => comparedId !== null) && !needsStage;
  const hint = usePullableNode();
  if (isConcealed && (mode === 'explore' || mode === 'platforms')) return <HiddenInChallenge />;
  switch (needsStage ? 'stage' : mode) {
    case 'text':
      return <StageText onClose={showStage} />;
    case 'platforms':
      return <PlatformComparison onClose={showStage} />;
    case 'explore':
      return isComparing ? <BranchComparison narrow={isNarrow} /> : <Explore close={<CloseExplore />} />;
    case 'stage':
      if (isComparing) return <BranchComparison narrow={isNarrow} />;
      return (
        <PullHintContext value={hint}>
          <Stage large={presenting} timeNote={hasStepBar && <StepBar />} />
        </PullHintContext>
      );
  }
}
