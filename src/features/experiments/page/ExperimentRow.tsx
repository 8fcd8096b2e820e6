import { Check, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { compact } from '../../../app/guide/document/model.ts';
import { Text } from '../../../app/guide/document/Text.tsx';
import { useTexts } from '../../../app/i18n/index.ts';
import { processName } from '../../../app/kit/failures/stopped.ts';
import { store } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { stoppedIn, type EarlierAnswer } from './earlier-answers.ts';
import type { ExperimentId, Result } from './experiments.ts';
import type { Runner, Running } from './runner.ts';

interface RowProps {
  readonly id: ExperimentId;
  readonly runner: Runner;
  readonly result: Result | undefined;
  readonly running: Running | undefined;
  /** Whether the cluster still shows what this experiment did. */
  readonly isInPlace: boolean;
  /** Whether starting it would rewind the cluster. */
  readonly rewinds: boolean;
  readonly earlier: EarlierAnswer | undefined;
}

/** One experiment: its claim, its button, and what happened. */
export function ExperimentRow({ id, runner, result, running, isInPlace, rewinds, earlier }: RowProps) {
  const { t } = useTexts('experiments');
  const row = useRef<HTMLLIElement>(null);
  const verdict = result?.works === undefined ? 'unknown' : result.works ? 'yes' : 'no';
  const action = running || isInPlace ? 'undo' : rewinds ? 'rewindAndTry' : result ? 'again' : 'try';
  const names = stoppedIn(earlier?.situation ?? '')
    .map(processName)
    .join(', ');
  useEffect(() => void ((running ?? result) && row.current?.scrollIntoView({ block: 'nearest' })), [running, result]);
  return (
    <li ref={row} className={`experiment experiment--${verdict}`}>
      <span className="experiment__sign" role="img" aria-label={t(verdict)}>
        {verdict === 'unknown' ? '?' : verdict === 'yes' ? <Check strokeWidth={3} /> : <X strokeWidth={3} />}
      </span>
      <b>{t(`names.${id}`)}</b>
      <Button
        look={result && action !== 'undo' ? 'quiet' : 'plain'}
        aria-label={`${t(action)}: ${t(`names.${id}`)}`}
        title={action === 'undo' ? t('undoHint') : undefined}
        onClick={() => void (action === 'undo' ? runner.undo() : runner.start(id))}
      >
        {t(action)}
      </Button>
      <p aria-live="polite">
        {running && <Text text={t(`doing.${id}`, { name: running.trial.subject ?? '' })} />}
        {result && <Text text={t(`why.${result.why as 'answers'}`, result.values)} />}
        {!running &&
          !result &&
          compact(
            earlier && t(earlier.works ? 'earlier.yes' : 'earlier.no', { names }),
            isInPlace && t('ranBefore'),
          ).join(' ')}
        {result?.error && <samp title={result.error}>{result.error}</samp>}
      </p>
      {running && <Elapsed {...running} />}
    </li>
  );
}

function Elapsed({ startUs, trial }: Running) {
  const { t } = useTexts('experiments');
  const seconds = useStore(store().playback, ({ nowUs }) => Math.floor((nowUs - startUs) / SECOND_US));
  return <progress max={trial.seconds} value={seconds} aria-label={t('waiting', { seconds: trial.seconds })} />;
}
