import { useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { formatVirtual, useTexts } from '../../i18n/index.ts';
import { BAR_US, sumOf, type Mark } from './request-outcomes.ts';
import { countOf, sumText } from './response-times.ts';
import './strip.css';
import { lazy } from '../../ui/lazy.tsx';

const RequestCard = lazy(() => import('./RequestCard.tsx').then((module) => module.RequestCard));

const DEFAULT_HEIGHT = 22;
/** The share of each bar's width that is left as a gap. */
const GAP = 0.24;
const RADIUS = 1.5;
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
  /** The time span of one bar, in µs. */
  readonly spanUs: number;
  readonly width: number;
  readonly height: number;
  /** The requests per second that users send, and whether that is being changed. */
  readonly rate: number;
  readonly isChanging: boolean;
}

/** The share that failed is averaged over up to this many bars on each side. */
const SMOOTHING = 4;

/** One second has too few requests to show a share, so the adjacent bars with failures count too. */
export function failingShareAround(marks: readonly Bar[], index: number): number {
  const isMixed = (mark: Bar | undefined): boolean => mark !== undefined && mark.failed > 0 && mark.answered > 0;
  let [from, to] = [index, index];
  while (isMixed(marks[index]) && isMixed(marks[from - 1]) && index - from < SMOOTHING) from--;
  while (isMixed(marks[index]) && isMixed(marks[to + 1]) && to - index < SMOOTHING) to++;
  const [answered, failed] = sumOf(marks.slice(from, to + 1));
  return failed / (answered + failed);
}

/** Heights follow the square root of the volume, so that light traffic stays readable beside a peak. */
function barsOf({ marks, spanUs, rate, isChanging }: StripProps): Pick<MarksProps, 'marks' | 'level'> {
  const volumes = marks.map(({ tallies }) => countOf(tallies, 'sent'));
  const wanted = (rate * spanUs) / BAR_US;
  const most = Math.max(1, wanted, ...volumes);
  const sizeOf = (volume: number): number => Math.sqrt(volume / most);
  return {
    marks: marks.map((mark, index) => {
      const { tallies, answered, failed } = mark;
      // Requests that hang are gray until they end.
      const hanging = failed > 0 ? 0 : Math.min(countOf(tallies, 'waiting'), Math.max(0, volumes[index]! - answered));
      const whole = Math.max(0.15, sizeOf(volumes[index]!));
      const size = hanging > 0 ? (whole * answered) / (answered + hanging) : whole;
      const shown = failed > 0 ? (answered + failed) * failingShareAround(marks, index) : 0;
      return {
        ...mark,
        failed: shown,
        answered: answered + failed - shown,
        slow: countOf(tallies, 'slow'),
        size,
        whole,
      };
    }),
    level: isChanging ? sizeOf(wanted) : undefined,
  };
}

/** A bar chart of recent user requests. Selecting a bar by pointer or keyboard explains one of its requests. */
export function Strip(props: StripProps) {
  const { marks, spanUs, width, height } = props;
  const { t } = useTexts('stage');
  const strip = useRef<HTMLButtonElement>(null);
  const [chosenUs, choose] = useState<number>();
  const last = marks.length - 1;
  // Bars from before the first request can't be selected.
  const first = Math.max(
    0,
    marks.findIndex(({ tallies }) => tallies.length > 0),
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
        aria-label={t('traffic.strip')}
        title={t('traffic.key', { seconds: spanUs / BAR_US })}
        aria-valuemin={first}
        aria-valuemax={last}
        aria-valuenow={chosen ? at : last}
        aria-valuetext={`${formatVirtual(now.fromUs).slice(0, -4)}: ${sumText(now.tallies)}`}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          point(event);
        }}
        onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && point(event)}
        onKeyDown={press}
      >
        <Marks {...barsOf(props)} width={width} height={height} at={at} hasSlots />
      </button>
      {chosen && (
        <RequestCard
          mark={chosen}
          toUs={chosen.fromUs + spanUs}
          anchor={strip}
          at={(at + 0.5) / marks.length}
          onClose={() => choose(undefined)}
        />
      )}
    </>
  );
}

interface Bar extends Pick<Mark, 'answered' | 'failed' | 'byColor'> {
  /** How many of the answered requests were slow. */
  readonly slow?: number;
  /** Its share of the full height. */
  readonly size?: number;
  /** The same with the requests that haven't ended. */
  readonly whole?: number;
}

interface MarksProps {
  readonly marks: readonly Bar[];
  /** Draws a line at this share of the full height. */
  readonly level?: number | undefined;
  readonly width: number;
  /** The height of a bar. The chart adds 2 px above and below, for the selection's outline. */
  readonly height?: number;
  /** The index of the selected bar, or -1. */
  readonly at: number;
  /** Draws a span without requests as a faint bar instead of a dash. */
  readonly hasSlots?: boolean;
}

function roundedBox(x: number, y: number, width: number, height: number): string {
  const radius = Math.min(RADIUS, width / 4, height / 2);
  const [left, top, r, w, h] = [x + radius, y, radius, width - 2 * radius, height - 2 * radius].map((n) =>
    n.toFixed(1),
  );
  return `M${left} ${top}h${w}q${r} 0 ${r} ${r}v${h}q0 ${r}-${r} ${r}h-${w}q-${r} 0-${r}-${r}v-${h}q0-${r} ${r}-${r}z`;
}

/** Draws all bars as one path per color. */
export function Marks({ marks, width, height = DEFAULT_HEIGHT, at, level, hasSlots }: MarksProps) {
  const pitch = width / marks.length;
  const paths = { answered: '', slow: '', failed: '', nobody: '' };
  const colored = new Map<string, string>();
  const bar = (index: number, from: number, to: number): string =>
    roundedBox(index * pitch, from, pitch * (1 - GAP), to - from);
  marks.forEach(({ answered, failed, byColor = [], slow = 0, size = 1, whole = size }, index) => {
    if (answered + failed === 0) return void (paths.nobody += bar(index, hasSlots ? 0 : height - 2, height));
    if (whole > size) paths.nobody += bar(index, height * (1 - whole), height);
    const each = (size * height) / (answered + failed);
    let [top, gap] = [height * (1 - size), 0];
    const stack = (count: number, gapAfter = 0): string => {
      if (count < 0.01) return '';
      const from = top + Math.min(gap, (count * each) / 2);
      [top, gap] = [top + count * each, gapAfter];
      return bar(index, from, top);
    };
    // Gaps keep failed, slow and fast requests apart without relying on color.
    paths.failed += stack(failed, 1);
    // A few slow requests among many would be a sliver that looks like a flaw.
    paths.slow += stack(slow * each < 3 ? 0 : Math.min(slow, answered), 1);
    const known = byColor.reduce((sum, [, count]) => sum + count, 0);
    const fast = known && (height - top) / each / known;
    for (const [color, count] of byColor) colored.set(color, (colored.get(color) ?? '') + stack(count * fast));
    paths.answered += stack((height - top) / each);
  });
  return (
    <svg
      width={width}
      height={height + 4}
      viewBox={`0 -2 ${width} ${height + 4}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <path className={hasSlots ? 'users__slots' : 'users__nobody'} d={paths.nobody} />
      <path className="users__answered" d={paths.answered} />
      {[...colored].map(([color, path]) => (
        <path key={color} d={path} style={{ fill: color }} />
      ))}
      <path className="users__slow" d={paths.slow} />
      {level !== undefined && <path className="users__level" d={`M0 ${height * (1 - level)}H${width}`} />}
      <path className="users__failed" d={paths.failed} />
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
