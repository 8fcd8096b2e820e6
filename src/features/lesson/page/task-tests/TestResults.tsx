import { Circle, CircleCheck, CircleX } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { formatSpan, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Marks } from '../../../../app/stage/traffic/Strip.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { watchSize } from '../../../../app/ui/watch-size.ts';
import { decidingStep, isDecided, measurementOf } from '../../logic/task-tests/measurement.ts';
import type { TestResult } from '../../logic/task-tests/result.ts';
import type { Watched } from '../player-state.ts';
import type { Player } from '../player.ts';
import { FilledText } from '../text.ts';

/** Requests are counted once a second, so no bar is shorter. */
const SECOND_US = 1_000_000;
const MIN_BAR_PIXELS = 7;

interface RequestsProps {
  readonly result: TestResult;
  /** The length of the time axis, and how much of it has been played. */
  readonly spanUs: number;
  readonly playedUs: number;
}

function Requests({ result, spanUs, playedUs }: RequestsProps) {
  const { t } = useTexts('goal');
  const box = useRef<HTMLSpanElement>(null);
  const [width, setWidth] = useState(0);
  useEffect(() => watchSize(box.current!, () => setWidth(box.current?.clientWidth ?? 0)), []);
  const barUs = SECOND_US * Math.ceil((spanUs / SECOND_US) * (MIN_BAR_PIXELS / Math.max(width, MIN_BAR_PIXELS)));
  const marks = Array.from({ length: Math.max(1, Math.round(spanUs / barUs)) }, () => ({ answered: 0, failed: 0 }));
  for (const { atUs, answered, failed } of result.requests.filter((one) => one.atUs - result.fromUs <= playedUs)) {
    const mark = marks[Math.floor((atUs - result.fromUs) / barUs)] ?? marks.at(-1)!;
    mark.answered += answered;
    mark.failed += failed;
  }
  return (
    <>
      <b className="test-results__count">
        {t('result.failed', { count: marks.reduce((sum, { failed }) => sum + failed, 0) })}
      </b>
      <span ref={box} className="test-results__bars">
        <Marks marks={marks} width={width} at={-1} />
      </span>
    </>
  );
}

/** `tone` is undefined while the test is still playing. */
function Verdict({ tone }: { readonly tone: 'ok' | 'bad' | undefined }) {
  const { t } = useTexts('goal');
  if (tone === 'bad') return <CircleX role="img" aria-label={t('states.failed')} />;
  if (tone === 'ok') return <CircleCheck role="img" aria-label={t('states.met')} />;
  return <Circle role="img" aria-label={t('states.checking')} />;
}

interface ResultsProps {
  readonly player: Player;
  readonly watched: Watched;
  /** Infinity once the test has been played to its end. */
  readonly playedUs: number;
}

/** The result of a test in the learner's cluster, below that in the unchanged one. Either can be put on the stage. */
export function TestResults({ player, watched, playedUs }: ResultsProps) {
  const { t } = useTexts('goal');
  const language = useLanguage();
  const { at, tests } = player.state.getState();
  const { index, isBefore = false } = watched;
  const test = player.lesson.steps[at]!.tests[index]!;
  const [before, yours] = [tests.before?.results[index], watched.result];
  const runs = before ? [before, yours] : [yours];
  const step = decidingStep(test, runs);
  const spanUs = Math.max(...runs.map(({ fromUs, endUs }) => endUs - fromUs));
  const outcomeOf = (result: TestResult) => {
    const { failure } = result;
    const measured = measurementOf(test, step, result);
    if (measured.kind === 'requests') return <Requests result={result} spanUs={spanUs} playedUs={playedUs} />;
    if (measured.kind === 'output') return <samp title={measured.line}>{measured.line}</samp>;
    if (measured.kind === 'peak')
      return (
        <b>
          <Text text={t('result.peak', measured)} />
        </b>
      );
    if (measured.kind === 'time')
      return <b>{t(failure ? 'result.late' : 'result.after', { time: formatSpan(measured.us) })}</b>;
    const text = new FilledText(player.lesson, at, language, failure?.values);
    const reason = failure && text.step.tests[index]!.otherwise[failure.at];
    // The first sentence says what happened, and the others give advice.
    const said = reason && text.plain(reason).split(/(?<=\.)\s/)[0]!;
    return <span>{said ?? t(failure ? 'result.fails' : 'result.passes')}</span>;
  };
  const toneOf = (result: TestResult) => {
    if (!isDecided(measurementOf(test, step, result), result, playedUs)) return undefined;
    return result.failure ? 'bad' : 'ok';
  };
  const row = (side: 'before' | 'yours', result: TestResult | null | undefined) => (
    <li data-tone={result && toneOf(result)}>
      <Button
        look="quiet"
        disabled={!result}
        title={t(`result.show.${side}`)}
        aria-pressed={isBefore === (side === 'before')}
        onClick={() => player.state.setState({ watched: { ...watched, isBefore: side === 'before' } })}
      >
        {t(`result.${side}`)}
      </Button>
      {result && <Verdict tone={toneOf(result)} />}
      {result ? outcomeOf(result) : <span>{t(result === null ? 'result.crashed' : 'result.running')}</span>}
    </li>
  );
  return (
    <ul className="test-results" aria-label={t('result.title')}>
      {tests.before && row('before', before)}
      {row('yours', yours)}
    </ul>
  );
}
