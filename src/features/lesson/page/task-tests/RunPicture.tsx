import { useEffect, useState, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { AppStoreContext, store, type Store } from '../../../../app/state/index.ts';
import { Stage } from '../../../../app/view-frame/Stage.tsx';
import { describeAction } from '../../logic/actions.ts';
import { isScript } from '../guide/interlude.ts';
import type { Watched, WatchedRun } from '../player/player-state.ts';
import { hasReached } from './test-clock.ts';

interface RunProps {
  readonly run: WatchedRun;
  readonly watched: Watched;
}

/** The most lines of a command's output that are in sight at once. */
const MAX_LINES = 4;
/** A row of output, where there is the least room. */
const ROW = /.{1,48}/g;

/** The picture's buttons would act on the learner's cluster, and not on the copy. One only shows more of the picture. */
const ignore = (event: SyntheticEvent): void =>
  (event.target as Element).closest('.fitted__more') ? undefined : event.stopPropagation();

/** The store of a run, kept at the test's time. It's undefined until it has something to draw. */
function useCopy({ open, result }: WatchedRun, { clock, runs }: Watched) {
  const [copy, setCopy] = useState<Store>();
  const [isLate, setLate] = useState(true);
  useEffect(() => {
    const opened = open();
    // Charts have the same scale in every run.
    const spanUs = Math.max(...runs.map((run) => run.result.endUs - run.result.fromUs));
    const { shown, recoveredUs } = store().highlight.getState();
    const period = { fromUs: result.fromUs, toUs: result.fromUs + spanUs, isCompared: runs.length > 1 };
    opened.highlight.setState({ shown, recoveredUs, period, isSolved: !runs.at(-1)!.result.failure });
    const look = (): void => {
      const isThere = hasReached(opened, result, clock.state.getState().elapsedUs);
      setLate(!isThere);
      setCopy((drawn) => (isThere || drawn === opened ? opened : undefined));
    };
    const stops = [clock.show(opened, result), opened.playback.subscribe(look), clock.state.subscribe(look)];
    look();
    return () => stops.forEach((stop) => stop());
  }, [open, result, clock, runs]);
  return { copy, isLate };
}

/** One run of a test in the stage's view, and under it what the commands that the test checks have printed. */
export function RunPicture({ run, watched, isLarge }: RunProps & { readonly isLarge: boolean }) {
  const { t } = useTexts('taskTests');
  const { copy, isLate } = useCopy(run, watched);
  return (
    <>
      <div
        className="test-run__picture"
        aria-busy={isLate}
        onClickCapture={ignore}
        onKeyDownCapture={(event) => ['Enter', ' '].includes(event.key) && ignore(event)}
      >
        {copy ? (
          <AppStoreContext value={copy}>
            <Stage onlooker={t(`stage.picture.${run.side}`)} large={isLarge} />
          </AppStoreContext>
        ) : (
          <p>{t('stage.preparing')}</p>
        )}
      </div>
      <Output run={run} watched={watched} />
    </>
  );
}

/** It has the same height in every run and at every moment, so that the pictures hold still. */
function Output({ run: { result }, watched: { clock, runs } }: RunProps) {
  const { t } = useTexts('taskTests');
  const own = result.steps.filter(({ isChecked }) => isChecked);
  const timeOf = ({ elapsedUs }: { readonly elapsedUs: number }): number => result.fromUs + elapsedUs;
  // A command's output stays while the playback rests at its end, which is also the start of the next one.
  const step = useStore(clock.state, (now) => own.findLast(({ fromUs }) => fromUs < timeOf(now)));
  const hasEnded = useStore(clock.state, (now) => step !== undefined && step.endUs <= timeOf(now));
  const all = runs.flatMap((run) => run.result.steps.filter(({ isChecked }) => isChecked));
  if (all.length === 0) return null;
  const lines = Math.min(MAX_LINES, Math.max(...all.map(({ output = '' }) => output.match(ROW)?.length ?? 1)));
  const command = step && describeAction(step.action!);
  return (
    <div className="card--well test-run__output" style={step ? undefined : { visibility: 'hidden' }}>
      <code title={command}>{step && (isScript(step.action!) ? t('stage.script') : `$ ${command}`)}</code>
      <samp key={step?.fromUs} tabIndex={0} style={{ height: `${lines}lh` }}>
        {hasEnded && (step!.output || <i>{t('noOutput')}</i>)}
      </samp>
    </div>
  );
}
