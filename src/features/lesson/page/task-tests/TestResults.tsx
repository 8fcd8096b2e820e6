import { Circle, CircleCheck, CircleX } from 'lucide-react';
import type { ReactNode } from 'react';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { formatSpan, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { failedIn } from '../../logic/request-counts.ts';
import { isDecided, measurementsOf, type Measurement } from '../../logic/task-tests/measurement.ts';
import type { TestResult } from '../../logic/task-tests/result.ts';
import type { Watched } from '../player/player-state.ts';
import type { Player } from '../player/player.ts';
import { RequestBars } from '../guide/RequestBars.tsx';
import { FilledText } from '../guide/text.ts';
import { explain } from './explain.ts';

/** `tone` is undefined while the test is still playing. */
function TestVerdict({ tone }: { readonly tone: 'ok' | 'bad' | undefined }) {
  const { t } = useTexts('taskTests');
  if (tone === 'bad') return <CircleX role="img" aria-label={t('states.failed')} />;
  if (tone === 'ok') return <CircleCheck role="img" aria-label={t('states.met')} />;
  return <Circle role="img" aria-label={t('states.checking')} />;
}

const amountOf = (measured: Measurement): number =>
  measured.kind === 'time' ? measured.us : measured.kind === 'peak' ? measured.value : 0;

const figure = (label: string, drawing: ReactNode) => (
  <>
    <b>
      <Text text={label} />
    </b>
    {drawing}
  </>
);

interface ResultsProps {
  readonly player: Player;
  readonly watched: Watched;
  /** Infinity once the test has been played to its end. */
  readonly playedUs: number;
}

/**
 * What a test measured in the learner's cluster. If it fails without their changes, both runs are drawn on one scale,
 * and either can be put on the stage.
 */
export function TestResults({ player, watched, playedUs }: ResultsProps) {
  const { t } = useTexts('taskTests');
  const language = useLanguage();
  const { at, tests } = player.state.getState();
  const { index, isBefore = false, result: yours } = watched;
  const before = tests.before?.results[index];
  const runs = before?.failure ? [before, yours] : [yours];
  if (!runs[0]!.failure) return null;
  const test = player.lesson.steps[at]!.tests[index]!;
  const measurements = measurementsOf(test, runs);
  // A run that waits in vain lasts longer, so both are counted for the same time if that shows the difference.
  const ownUs = yours.endUs - yours.fromUs;
  const early = runs[0]!.requests.filter(({ atUs }) => atUs - runs[0]!.fromUs <= ownUs);
  const spanUs = Math.max(ownUs, failedIn(early) > failedIn(yours.requests) ? 0 : runs[0]!.endUs - runs[0]!.fromUs);
  const outcomeOf = ({ failure, requests, fromUs }: TestResult, measured: Measurement) => {
    if (measured.kind === 'requests') {
      const played = requests.filter(({ atUs }) => atUs - fromUs <= Math.min(playedUs, spanUs));
      return figure(
        t('result.failed', { count: failedIn(played) }),
        <RequestBars counts={played} fromUs={fromUs} spanUs={spanUs} />,
      );
    }
    if (measured.kind === 'output') return <samp title={measured.line}>{measured.line}</samp>;
    const bar = <i style={{ width: `${(100 * amountOf(measured)) / Math.max(1, ...measurements.map(amountOf))}%` }} />;
    if (measured.kind === 'peak') return figure(t('result.peak', measured), bar);
    if (measured.kind === 'time')
      return figure(t(failure ? 'result.late' : 'result.after', { time: formatSpan(measured.us) }), bar);
    const text = new FilledText(player.lesson, at, language, failure?.values ?? player.visits[at]!.values);
    const { name, otherwise } = text.step.tests[index]!;
    const said = failure ? otherwise[failure.at] : name;
    if (!said)
      return (
        <p>
          <Text text={explain(failure!, test.steps[failure!.at]!, language).sentence.text} />
        </p>
      );
    // The first sentence says what happened, and the others give advice.
    return <p>{text.plain(said).split(/(?<=\.)\s/)[0]}</p>;
  };
  return (
    <ul className="test-results" aria-label={t('result.title')}>
      {runs.map((run, position) => {
        const [side, measured] = [run === yours ? 'yours' : 'before', measurements[position]!] as const;
        const tone = isDecided(measured, run, playedUs) ? (run.failure ? 'bad' : 'ok') : undefined;
        return (
          <li key={side} data-tone={tone}>
            <Button
              look="quiet"
              title={t(`result.show.${side}`)}
              aria-pressed={isBefore === (side === 'before')}
              onClick={() => player.state.setState({ watched: { ...watched, isBefore: side === 'before' } })}
            >
              {t(`result.${side}`)}
            </Button>
            <TestVerdict tone={tone} />
            {outcomeOf(run, measured)}
          </li>
        );
      })}
    </ul>
  );
}
