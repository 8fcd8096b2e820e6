import { useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { formatVirtual, useTexts } from '../../i18n/index.ts';
import { MARK_US, type Mark } from './request-outcomes.ts';
import { lazy } from '../../ui/lazy.tsx';

const RequestCard = lazy(() => import('./RequestCard.tsx').then((module) => module.RequestCard));

const DEFAULT_HEIGHT = 22;
/** The share of each bar's width that is left as a gap. */
const GAP = 0.24;
const steps: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: -Infinity,
  End: Infinity,
};

interface StripProps {
  readonly marks: readonly Mark[];
  readonly width: number;
  readonly height: number;
}

const gapIn = (marks: readonly Mark[]): number =>
  marks.findIndex(({ fromUs }, index) => fromUs > marks[0]!.fromUs + index * MARK_US);

/** A bar chart of recent user requests. Selecting a bar by pointer or keyboard explains one of its requests. */
export function Strip({ marks, width, height }: StripProps) {
  const { t } = useTexts('stage');
  const strip = useRef<HTMLButtonElement>(null);
  const [chosenUs, choose] = useState<number>();
  const last = marks.length - 1;
  // Bars from before the start of the simulation can't be selected.
  const first = Math.max(
    0,
    marks.findIndex(({ fromUs }) => fromUs >= 0),
  );
  const within = (index: number): number => Math.min(last, Math.max(first, index));
  const at = marks.findIndex(({ fromUs }) => fromUs === chosenUs);
  const chosen = marks[at];
  const now = chosen ?? marks[last]!;
  const point = ({ clientX }: PointerEvent): void => {
    const { left, width: shown } = strip.current!.getBoundingClientRect();
    const index = Math.floor(((clientX - left) / shown) * marks.length);
    choose(marks[within(index)]!.fromUs);
  };
  const press = (event: KeyboardEvent): void => {
    const step = steps[event.key] ?? (event.key === 'Enter' || event.key === ' ' ? 0 : undefined);
    if (step !== undefined) choose(marks[within((chosen ? at : last) + step)]!.fromUs);
    else if (event.key === 'Escape' && chosen) choose(undefined);
    else return;
    // Keep the stage from handling these keys too.
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <>
      <button
        ref={strip}
        type="button"
        role="slider"
        className="users__strip nodrag nopan"
        aria-label={t('fortune.strip')}
        aria-valuemin={first}
        aria-valuemax={last}
        aria-valuenow={chosen ? at : last}
        aria-valuetext={`${formatVirtual(now.fromUs).slice(0, -4)}: ${t('fortune.sum', { answered: now.answered, failed: now.failed })}`}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          point(event);
        }}
        onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && point(event)}
        onKeyDown={press}
      >
        <Marks marks={marks} width={width} height={height} at={at} gapAt={gapIn(marks)} />
      </button>
      {chosen && (
        <RequestCard
          mark={chosen}
          toUs={chosen.fromUs + MARK_US}
          anchor={strip}
          at={(at + 0.5) / marks.length}
          onClose={() => choose(undefined)}
        />
      )}
    </>
  );
}

interface MarksProps {
  readonly marks: readonly Pick<Mark, 'answered' | 'failed' | 'byColor'>[];
  readonly width: number;
  /** The height of a bar. The chart adds 2 px above and below, for the selection's outline. */
  readonly height?: number;
  /** The index of the selected bar, or -1. */
  readonly at: number;
  /** The index of the bar before which time is left out, or -1. */
  readonly gapAt?: number;
}

/** Draws all bars as one path per color. */
export function Marks({ marks, width, height = DEFAULT_HEIGHT, at, gapAt = -1 }: MarksProps) {
  const pitch = width / marks.length;
  const paths = { answered: '', failed: '', nobody: '' };
  const colored = new Map<string, string>();
  const bar = (index: number, from: number, to: number): string =>
    `M${(index * pitch).toFixed(1)} ${from.toFixed(1)}h${(pitch * (1 - GAP)).toFixed(1)}V${to.toFixed(1)}h-${(pitch * (1 - GAP)).toFixed(1)}z`;
  marks.forEach(({ answered, failed, byColor = [] }, index) => {
    const total = answered + failed;
    const lost = total === 0 ? 0 : (failed / total) * height;
    if (total === 0) paths.nobody += bar(index, height / 2 - 1.5, height / 2 + 1.5);
    if (failed > 0) paths.failed += bar(index, 0, lost);
    // A gap under the failures keeps them apart from the answers without relying on color.
    let top = lost;
    const gap = failed > 0 ? 1.5 : 0;
    for (const [color, count] of byColor) {
      const bottom = top + (count / total) * height;
      colored.set(color, (colored.get(color) ?? '') + bar(index, top === lost ? top + gap : top, bottom));
      top = bottom;
    }
    if (answered > 0 && top < height - 0.1) paths.answered += bar(index, top === lost ? top + gap : top, height);
  });
  return (
    <svg
      width={width}
      height={height + 4}
      viewBox={`0 -2 ${width} ${height + 4}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <path className="users__nobody" d={paths.nobody} />
      <path className="users__answered" d={paths.answered} />
      {[...colored].map(([color, path]) => (
        <path key={color} d={path} style={{ fill: color }} />
      ))}
      <path className="users__failed" d={paths.failed} />
      {gapAt > 0 && <path className="users__gap" d={`M${(gapAt - GAP / 2) * pitch} -2v${height + 4}`} />}
      {at >= 0 && (
        <rect
          className="users__chosen"
          x={at * pitch - (pitch * GAP) / 2}
          y={-1}
          width={pitch}
          height={height + 2}
          rx={2}
        />
      )}
    </svg>
  );
}
