import { useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { clockText, formatNumber, formatVirtual, useTexts } from '../../i18n/index.ts';
import { store, isPast, useLocked, viewUs } from '../../state/index.ts';
import { Icon, IconButton, Select, useThrottled } from '../../ui/index.ts';
import { stepClock, useCloseLook } from '../../state/time/close-look.ts';
import { paceMeter } from './pace-meter.ts';
import { useExamining } from './useExamining.ts';
import './timeline.css';

const SPEEDS: readonly number[] = [0.01, 0.1, 0.25, 0.5, 1, 2, 5, 10, 60, 300, 1_000, 10_000];

/** The play button, the clock and the speed selector. On a phone, the first two are in the bar above. */
export function TimeControls({ hasClock }: { readonly hasClock: boolean }) {
  const { t } = useTexts('timeline');
  const paused = useStore(store().playback, (state) => state.clock.paused);
  const hasLanes = useStore(store().settings, ({ instruments }) => instruments);
  const [isLocked, isExamining] = [useLocked(), useExamining()];
  const hasSteps = isExamining && !isLocked;
  return (
    <div className="time" role="group" aria-label={t('tempo')}>
      {isLocked && <p className="time__locked">{t(paused ? 'teacherPaused' : 'teacherControls')}</p>}
      {!isLocked && hasClock && <PlayPause />}
      {hasClock && <Clock />}
      {!isLocked && <Tempo />}
      <div className="time__slot">
        {hasSteps && <Steps />}
        {(!hasSteps || hasLanes) && <Pace />}
      </div>
    </div>
  );
}

export function PlayPause() {
  const { t } = useTexts('timeline');
  const { playback, replay, deck } = store();
  const paused = useStore(playback, (state) => state.clock.paused);
  const ready = useStore(playback, (state) => state.ready);
  const past = useStore(playback, isPast);
  const replaying = useStore(replay.playing);
  // The change that leads to a slide or a figure plays by itself, with the clock paused.
  const change = useStore(deck.state, (state) => state.change);
  const runs = change ? change === 'playing' : past ? replaying : !paused;
  return (
    <IconButton
      label={runs ? t('pause') : t('play')}
      title={past && !runs ? t('playPast') : `${runs ? t('pause') : t('play')} (${t('keys.space')})`}
      className="time__play"
      disabled={!ready}
      onClick={() => (change ? deck.state.setState({ change: runs ? 'paused' : 'playing' }) : replay.toggle())}
    >
      <Icon name={runs ? 'pause' : 'play'} />
    </IconButton>
  );
}

function Steps() {
  const { t } = useTexts('timeline');
  const ready = useStore(store().playback, (state) => state.ready);
  return (
    <>
      <IconButton label={t('start')} disabled={!ready} onClick={() => store().seek(0)}>
        <Icon name="start" />
      </IconButton>
      {(['step', 'next'] as const).map((type) => (
        <IconButton
          key={type}
          label={t(type)}
          title={`${t(type)} (${type === 'step' ? '.' : ','}) · ${t(`${type}Hint`)}`}
          disabled={!ready}
          onClick={() => stepClock(type)}
        >
          <Icon name={type} />
        </IconButton>
      ))}
    </>
  );
}

/** The speed selector. */
function Tempo() {
  const { t } = useTexts('timeline');
  const mode = useStore(store().playback, (state) => state.clock.mode);
  const fixed = useStore(store().playback, (state) =>
    state.clock.speed > 0 && state.clock.mode === 'fixed' ? state.clock.speed : state.fixedSpeed,
  );
  // A script may have chosen a speed that is not among ours.
  const speeds = mode === 'fixed' && !SPEEDS.includes(fixed) ? [...SPEEDS, fixed].toSorted((a, b) => a - b) : SPEEDS;
  const options = [
    { value: 'auto', label: t('auto') },
    ...speeds.map((speed) => ({ value: String(speed), label: t('times', { speed: formatNumber(speed) }) })),
    { value: 'max', label: t('max') },
  ];
  const choose = (value: string): void =>
    store().clock({ type: 'speed', speed: value === 'auto' || value === 'max' ? value : Number(value) });
  return (
    <Select
      className="button--quiet time__tempo"
      label={t('tempo')}
      value={mode === 'fixed' ? String(fixed) : mode}
      options={options}
      onChange={choose}
    />
  );
}

export function Clock() {
  const { t } = useTexts('timeline');
  const { playback } = store();
  const past = useStore(playback, isPast);
  const isClose = useCloseLook();
  return (
    <time
      className={`time__clock ${past ? 'time__clock--past' : ''} ${isClose ? '' : 'time__clock--seconds'}`}
      role="timer"
      aria-label={t('virtualTime')}
      aria-live="off"
    >
      <Digits />
    </time>
  );
}

/**
 * Shows the short time, and has the whole one as its text, for scripts. It updates the DOM directly instead of through
 * React, because in most frames only these digits change.
 */
function Digits() {
  const { playback } = store();
  const span = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const { style, dataset, firstChild: hidden } = span.current!;
    // Replacing the text node would make the browser check every `:has()` rule above it.
    const whole = hidden!.appendChild(new Text());
    const write = (): void => {
      const us = viewUs(playback.getState());
      const [digits, short] = [formatVirtual(us), clockText(us)];
      if (whole.data === digits) return;
      if (dataset['text']?.length !== short.length) style.width = `${Math.max(4.5, short.length - 0.5)}ch`;
      Object.assign(dataset, { text: short, fraction: digits.slice(-4) });
      whole.data = digits;
    };
    write();
    const stop = playback.subscribe(write);
    return () => (stop(), whole.remove());
  }, [playback]);
  return (
    <span ref={span} className="time__digits">
      <span className="visually-hidden" />
    </span>
  );
}

/** The measured speed. Auto tempo changes it all the time, so there it's only for those who follow single messages. */
function Pace() {
  const past = useStore(store().playback, isPast);
  const { t } = useTexts('timeline');
  const [read] = useState(() => paceMeter(() => performance.now()));
  const pace = useThrottled(store().playback, read, 0);
  const mode = useStore(store().playback, (state) => state.clock.mode);
  const isShown = useCloseLook() ? mode !== 'fixed' : mode === 'max' && pace > 0;
  if (past || pace === 0 || !isShown) return <span className="time__pace">{past && t('past')}</span>;
  // A value like 0.0002× is hard to read from a distance, so show how many times slower it is.
  return (
    <span className="time__pace">
      {pace > 0 ? t('times', { speed: formatNumber(pace) }) : t('slower', { times: formatNumber(-pace) })}
    </span>
  );
}
