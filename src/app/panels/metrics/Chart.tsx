import { scaleLinear } from 'd3-scale';
import { area, curveStepAfter, line } from 'd3-shape';

export interface Point {
  readonly atUs: number;
  readonly value: number;
}

export interface Line {
  readonly points: readonly Point[];
  /** `use` is usage, drawn as a filled area, and `bad` is failures. */
  readonly look: 'use' | 'bad';
}

interface ChartProps {
  /** The screen reader description of the current values. */
  readonly label: string;
  readonly fromUs: number;
  readonly toUs: number;
  readonly lines: readonly Line[];
  /** Horizontal reference lines: dashed for a request, solid for a limit. */
  readonly levels?: readonly { readonly value: number; readonly look: 'request' | 'limit' }[];
  /** The minimum top of the y scale, so that small values stay near the bottom. */
  readonly top: number;
}

const WIDTH = 200;
const HEIGHT = 44;

/** A sparkline chart over a time window. It has no axes, because the values are shown next to it. */
export function Chart({ label, fromUs, toUs, lines, levels = [], top }: ChartProps) {
  const highest = Math.max(
    top,
    ...lines.flatMap(({ points }) => points.map(({ value }) => value)),
    ...levels.map(({ value }) => value),
  );
  const x = scaleLinear([fromUs, toUs], [0, WIDTH]).clamp(true);
  const y = scaleLinear([0, highest * 1.08 || 1], [HEIGHT, 0]);
  const shape = line<Point>(
    ({ atUs }) => x(atUs),
    ({ value }) => y(value),
  ).curve(curveStepAfter);
  const fill = area<Point>(
    ({ atUs }) => x(atUs),
    HEIGHT,
    ({ value }) => y(value),
  ).curve(curveStepAfter);
  return (
    <svg className="chart" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" role="img" aria-label={label}>
      <line className="chart__ground" x1="0" x2={WIDTH} y1={HEIGHT} y2={HEIGHT} />
      {lines.map(({ points, look }, i) => {
        // Extend the last sample to the end of the window.
        const all = points.length > 0 ? [...points, { atUs: toUs, value: points.at(-1)!.value }] : [];
        return (
          <g key={i} className={`chart__line chart__line--${look}`}>
            {look === 'use' && <path className="chart__area" d={fill(all) ?? ''} />}
            <path d={shape(all) ?? ''} />
          </g>
        );
      })}
      {levels.map(({ value, look }) => (
        <line
          key={look}
          className={`chart__level chart__level--${look}`}
          x1="0"
          x2={WIDTH}
          y1={y(value)}
          y2={y(value)}
        />
      ))}
    </svg>
  );
}
