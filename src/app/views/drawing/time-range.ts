import { SECOND_US } from '../../../protocol/time.ts';

/** The times that a chart covers. */
export interface TimeRange {
  readonly fromUs: number;
  readonly toUs: number;
  /** Nothing changed after this time, so the rest of the range is compressed into a narrow strip. */
  readonly quietUs?: number;
  /** The labels count from this time, and not from the cluster's start. */
  readonly originUs?: number;
}

/** Something that happened. It belongs to the same episode as the event before it, if that is within its reach. */
export interface Moment {
  readonly atUs: number;
  readonly reachUs: number;
}

interface RangeOptions {
  readonly nowUs: number;
  readonly earliestUs: number;
  /** A later time that must be in sight, such as the next retry. */
  readonly dueUs?: number;
  readonly leastUs: number;
  readonly mostUs: number;
  readonly canCompress: boolean;
}

/** The share of a range that comes before its episode. */
const LEAD = 0.1;
/** A range grows in steps of this factor, so that the picture holds still in between. */
const GROWTH = 1.2;

/** The range that shows the latest episode, up to now. */
export function rangeAround(moments: readonly Moment[], options: RangeOptions): TimeRange {
  const { nowUs, earliestUs, dueUs = nowUs, leastUs, mostUs, canCompress } = options;
  const sorted = moments.toSorted((a, b) => a.atUs - b.atUs);
  const lastUs = sorted.at(-1)?.atUs ?? earliestUs;
  const first = sorted.findLast(({ atUs, reachUs }, at) => at === 0 || atUs - sorted[at - 1]!.atUs > reachUs);
  const startUs = first?.atUs ?? earliestUs;
  const rangeTo = (endUs: number): TimeRange => {
    const neededUs = Math.max(leastUs, (endUs - startUs) / (0.98 - LEAD));
    const spanUs = Math.min(mostUs, leastUs * GROWTH ** Math.ceil(Math.log(neededUs / leastUs) / Math.log(GROWTH)));
    const fromUs = Math.max(earliestUs, startUs - LEAD * spanUs, Math.min(endUs, nowUs + spanUs / 2) - 0.98 * spanUs);
    return { fromUs, toUs: fromUs + spanUs };
  };
  const episode = rangeTo(lastUs);
  const isQuiet = canCompress && dueUs <= nowUs && nowUs - episode.toUs > 0.3 * (episode.toUs - episode.fromUs);
  return isQuiet ? { fromUs: episode.fromUs, quietUs: episode.toUs, toUs: nowUs } : rangeTo(Math.max(nowUs, dueUs));
}

/** The range that shows a whole period, and a little of what came before it. */
export function rangeOver({ fromUs, toUs }: TimeRange): TimeRange {
  const spanUs = Math.max(toUs - fromUs, 4 * SECOND_US);
  return { fromUs: Math.max(0, fromUs - LEAD * spanUs), toUs: fromUs + spanUs / 0.98, originUs: fromUs };
}
