import { Circle, CircleCheck, CircleX } from 'lucide-react';
import { useStore } from 'zustand';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { formatSpan, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { failedIn } from '../../logic/request-counts.ts';
import { isDecided, measurementsOf } from '../../logic/task-tests/measurement.ts';
import type { Side, Watched, WatchedRun } from '../player/player-state.ts';
import type { Player } from '../player/player.ts';
import { RequestBars } from '../guide/RequestBars.tsx';
import { FilledText } from '../guide/text.ts';
import { explain } from './explain.ts';
import { quote } from './sentence.ts';

interface ResultsProps {
  readonly player: Player;
  readonly watched: Watched;
}

const icons = { checking: Circle, met: CircleCheck, failed: CircleX };

/** What a run has measured by the time that is shown. `isAlone` means that its picture may be out of sight. */
function Outcome({
  player,
  watched,
  run,
  isAlone,
}: ResultsProps & { readonly run: WatchedRun; readonly isAlone?: boolean }) {
  const { t } = useTexts('taskTests');
  const language = useLanguage();
  const { at } = player.state.getState();
  const { index, runs, clock } = watched;
  const playedUs = useStore(clock.state, ({ elapsedUs }) => elapsedUs);
  const test = player.lesson.steps[at]!.tests[index]!;
  const results = runs.map(({ result }) => result);
  const measured = measurementsOf(test, results)[runs.indexOf(run)]!;
  const { failure, requests, fromUs, endUs } = run.result;
  const state = isDecided(measured, run.result, playedUs) ? (failure ? 'failed' : 'met') : 'checking';
  const counted = requests.filter(({ atUs }) => playedUs >= endUs - fromUs || atUs - fromUs <= playedUs);
  const words = (): string => {
    const count = failedIn(counted);
    if (state === 'checking' && (measured.kind !== 'requests' || count === 0)) return t('result.running');
    // The learner's run ends at the first failure of a `keep`, so its count isn't comparable with a whole run's.
    const wasStopped = state === 'failed' && run.side === 'yours' && failure!.at < run.result.steps.length - 1;
    if (measured.kind === 'requests' && wasStopped) return t('result.stopped');
    if (measured.kind === 'requests')
      return t(state === 'met' && count > 0 ? 'result.tolerated' : 'result.failed', { count });
    if (measured.kind === 'peak') return t('result.peak', measured);
    if (measured.kind === 'time') return t(failure ? 'result.late' : 'result.after', { time: formatSpan(measured.us) });
    if (measured.kind === 'output' && isAlone) return quote(measured.line);
    // The guide explains the learner's own failure, and a command's output speaks for itself.
    if (!failure || run.side === 'yours' || measured.kind === 'output')
      return t(`result.verdict.${failure ? 'failed' : 'met'}`);
    const text = new FilledText(player.lesson, at, language, failure.values);
    const said = text.step.tests[index]!.otherwise[failure.at];
    // The first sentence says what happened, and the others give advice.
    return said
      ? text.plain(said).split(/(?<=\.)\s/)[0]!
      : explain(failure, test.steps[failure.at]!, language).sentence.text;
  };
  const StateIcon = icons[state];
  const spanUs = Math.max(...results.map((result) => result.endUs - result.fromUs));
  return (
    <>
      <p className="test-outcome" data-state={state} data-kind={measured.kind} title={words().replaceAll('`', '')}>
        <StateIcon role="img" aria-label={t(`states.${state}`)} />
        <span>
          <Text text={words()} />
        </span>
      </p>
      {isAlone && measured.kind === 'requests' && <RequestBars counts={counted} fromUs={fromUs} spanUs={spanUs} />}
    </>
  );
}

/** The line above a run's picture. */
export function RunResult(props: ResultsProps & { readonly run: WatchedRun }) {
  const { t } = useTexts('taskTests');
  return (
    <div className="test-run__head">
      {props.watched.runs.length > 1 && <strong>{t(`result.${props.run.side}`)}</strong>}
      <Outcome {...props} />
    </div>
  );
}

/** Both runs' results where only one picture fits. Either can be put on the stage. */
export function RunSwitch({
  chosen,
  onChoose,
  ...props
}: ResultsProps & { readonly chosen: Side; readonly onChoose: (side: Side) => void }) {
  const { t } = useTexts('taskTests');
  return (
    <ul className="test-switch" aria-label={t('result.title')}>
      {props.watched.runs.map((run) => (
        <li key={run.side}>
          <Button look="quiet" aria-pressed={run.side === chosen} onClick={() => onChoose(run.side)}>
            {t(`result.${run.side}`)}
          </Button>
          <Outcome {...props} run={run} isAlone />
        </li>
      ))}
    </ul>
  );
}
