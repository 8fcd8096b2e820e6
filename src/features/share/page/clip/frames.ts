import type { MarkRecord } from '../../../../protocol/index.ts';
import { isNews, type Scene } from '../../../../app/state/index.ts';
import type { TimeRange } from './range.ts';

export const MAX_FRAMES = 80;
/** Leaves room for the frames between events. */
const MAX_EVENTS = 40;
/** Decisions of one kind that are this close together share a frame. */
const BURST_US = 2_000_000;
/** An event is shown this much later, when its effect is visible. */
const EFFECT_US = 300_000;
const MIN_WAIT_US = 2_000_000;
const WAIT_FRAMES = 6;
const FLIGHT_FRAMES = 4;

export interface Caption {
  readonly title: string;
  readonly text?: string | undefined;
}

export interface Frame {
  readonly atUs: number;
  /** A `hold` frame stays long enough to read. The others pass quickly. */
  readonly pace: 'hold' | 'wait' | 'flight';
  /** The event that the caption describes. */
  readonly mark?: MarkRecord | undefined;
  readonly step?: StoryStep;
}

interface StoryStep {
  readonly scene: Scene;
  readonly caption: Caption;
  /** Whether the step's message travels, or has already arrived. */
  readonly flies: boolean;
}

/** `count` evenly spaced moments strictly between two others. */
const between = (fromUs: number, toUs: number, count: number): number[] =>
  Array.from({ length: count }, (_, index) => Math.round(fromUs + ((toUs - fromUs) * (index + 1)) / (count + 1)));

/** An even sample of at most `count` items. */
const sample = <T>(items: readonly T[], count: number): T[] =>
  items.filter((_, at) => Math.ceil(((at + 1) * count) / items.length) > Math.ceil((at * count) / items.length));

/** The events that get a frame. If there are too many, actions come first, then the first decision of each kind. */
function eventsOf(marks: readonly MarkRecord[]): MarkRecord[] {
  const events = marks.filter(isNews).filter((mark, index, all) => {
    const next = all[index + 1];
    if (!next || mark.kind !== 'why') return true;
    return next.atUs > mark.atUs && (next.method !== mark.method || next.atUs - mark.atUs > BURST_US);
  });
  const firsts = new Map(events.toReversed().map((mark) => [mark.method, mark]));
  const rankOf = (mark: MarkRecord): number => (mark.kind !== 'why' ? 0 : firsts.get(mark.method) === mark ? 1 : 2);
  const kept = new Set<MarkRecord>();
  for (const rank of [0, 1, 2]) {
    const ranked = events.filter((mark) => rankOf(mark) === rank);
    for (const mark of sample(ranked, MAX_EVENTS - kept.size)) kept.add(mark);
  }
  return events.filter((mark) => kept.has(mark));
}

/** One frame for each end of the range and each event in it, and a few quick ones for each wait. */
export function framesOfRange({ fromUs, toUs }: TimeRange, marks: readonly MarkRecord[]): Frame[] {
  const events = eventsOf(marks).map((mark, index, all): Frame => {
    const limitUs = Math.max(mark.atUs, (all[index + 1]?.atUs ?? Infinity) - 1);
    return { atUs: Math.min(mark.atUs + EFFECT_US, limitUs, toUs), pace: 'hold', mark };
  });
  const holds: Frame[] = [{ atUs: fromUs, pace: 'hold' }, ...events, { atUs: toUs, pace: 'hold' }];
  const gaps = holds.map(({ atUs }, index) => (holds[index + 1]?.atUs ?? atUs) - atUs);
  const waits = gaps.filter((gapUs) => gapUs >= MIN_WAIT_US).length;
  const perWait = Math.min(WAIT_FRAMES, Math.floor((MAX_FRAMES - holds.length) / Math.max(1, waits)));
  return holds.flatMap((hold, index) => {
    const gapUs = gaps[index]!;
    const moments = between(hold.atUs, hold.atUs + gapUs, Math.min(perWait, Math.floor(gapUs / MIN_WAIT_US)));
    return [hold, ...moments.map((atUs): Frame => ({ atUs, pace: 'wait', mark: hold.mark }))];
  });
}

/** For each step, its message on the way and then the result. */
export function framesOfStory(steps: readonly StoryStep[]): Frame[] {
  const perFlight = Math.max(0, Math.min(FLIGHT_FRAMES, Math.floor(MAX_FRAMES / steps.length) - 1));
  return steps.flatMap((step): Frame[] => {
    const { message, untilUs } = step.scene;
    const moments = between(message.sentUs, message.receivedUs, step.flies ? perFlight : 0);
    return [...moments.map((atUs): Frame => ({ atUs, pace: 'flight', step })), { atUs: untilUs, pace: 'hold', step }];
  });
}

/** How long a frame is shown. `unread` is the text that the previous held frame didn't have. */
export function durationMs({ pace }: Frame, unread: string): number {
  if (pace !== 'hold') return pace === 'wait' ? 300 : 160;
  return Math.min(6_000, 1_000 + 180 * (unread.match(/\S+/g)?.length ?? 0));
}
