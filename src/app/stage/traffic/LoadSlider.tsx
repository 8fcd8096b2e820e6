import { useEffect, useRef, useState, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import type { TrafficStreamInspection } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useSliderGesture } from '../../state/hooks/use-slider-gesture.ts';
import { hasLesson, useAppStore, useConcealed } from '../../state/index.ts';
import { latestStream, rateCommand } from '../../state/queries/traffic.ts';
import { Slider } from '../../ui/index.ts';
import { rangeFor, snapRate } from './load-range.ts';
import './load-slider.css';
import { useStreams } from './useStreams.ts';

/** Long enough for a new rate to show in the pods and the chart. */
const EFFECT_US = 3_000_000;

export interface LoadControl extends ReturnType<typeof useSliderGesture> {
  readonly stream: TrafficStreamInspection;
}

/** Controls the stream whose rate was set last. Undefined if there is none, and outside free play. */
export function useLoadControl(): LoadControl | undefined {
  const store = useAppStore();
  const stream = latestStream(store, useStreams());
  const isFree = useStore(store.activity.state, (activity) => activity.kind === 'sandbox' && !hasLesson(activity));
  const isOffered = useStore(store.highlight, ({ shown }) => shown.includes('load'));
  const isGiven = useStore(store.playback, ({ isLocked, topology }) => isLocked || !!topology?.storm);
  const isConcealed = useConcealed();
  const gesture = useSliderGesture({ effectUs: EFFECT_US, commandOf: (rate) => rateCommand(stream!, rate) });
  useStepAfter(gesture.dragged !== undefined);
  return stream && (isFree || isOffered) && !isGiven && !isConcealed ? { ...gesture, stream } : undefined;
}

/** A rate has no effect without time, so a paused clock steps forward when a gesture ends. */
function useStepAfter(isMoving: boolean): void {
  const store = useAppStore();
  const wasMoving = useRef(false);
  useEffect(() => {
    const { clock, nowUs } = store.playback.getState();
    if (wasMoving.current && !isMoving && clock.paused) store.clock({ type: 'advance', toUs: nowUs + EFFECT_US });
    wasMoving.current = isMoving;
  }, [store, isMoving]);
}

const keepFromStage = (event: SyntheticEvent): void => event.stopPropagation();

/** Sets how many requests the users send. It's as wide as its parent. */
export function LoadSlider({ control: { stream, dragged, move, hold } }: { readonly control: LoadControl }) {
  const { t } = useTexts('stage');
  const isHeld = useRef(false);
  const rate = dragged ?? stream.requestsPerSecond;
  // The range only grows, so that the thumb stays where it was released.
  const [max, setMax] = useState(rangeFor(rate));
  if (rate > max) setMax(rangeFor(rate));
  const text = t('load.value', { count: rate, target: stream.host ?? stream.service.replace(/^default\//, '') });
  return (
    <span
      role="presentation"
      className="load-slider nodrag nopan nokey"
      title={`${t('load.name')}: ${text}`}
      onClick={keepFromStage}
      onDoubleClick={keepFromStage}
      onKeyDown={(event) => event.defaultPrevented && keepFromStage(event)}
    >
      <Slider
        label={t('load.name')}
        value={rate}
        min={0}
        max={max}
        step={max / 150}
        valueText={text}
        onChange={(value) => {
          const next = snapRate(value, max, isHeld.current ? undefined : rate);
          if (next !== rate) move(next);
        }}
        onHold={(held) => hold((isHeld.current = held))}
      />
    </span>
  );
}
