// Chooses the detail and the scale of every drawn view. A view has no breakpoints of its own.
import { sum } from '../../kit/look/geometry.ts';
import { naturalScale } from '../../kit/look/viewport.ts';
import type { Drawing, Figure, Item, Level, Room } from './model.ts';

/** The height that is kept free under a drawing for its "N more" button. */
export const MORE_HEIGHT = 26;
/** Magnifying never leaves a drawing less width than this, because its names would be cut. */
const LEAST_WIDTH = 640;
const MAX_SCALE = 2.25;
/** A laptop's stage beside an editor. It can be magnified so little that this isn't worth cutting a name. */
const isBesideEditor = ({ width }: Room): boolean => width >= 720 && width <= 860;
/** Coarse steps, so that a small change in a drawing doesn't change its scale. */
const STEP = 1.1;
/** A drawing is magnified until it has this share of the height, or the lower one if more would cost it some text. */
const [FULL, FULL_ENOUGH] = [0.9, 0.7];

export interface Choice {
  /** An index into the figure's levels. */
  readonly level: number;
  /** How many of that level's things are drawn. */
  readonly count: number;
  readonly scale: number;
}

export interface Fitted extends Drawing, Choice {
  /** The height that the drawing leaves unused, in its own pixels. Negative if it has to scroll. */
  readonly spare: number;
}

export const largestScale = ({ width }: Room): number => Math.max(1, Math.min(MAX_SCALE, width / LEAST_WIDTH));

export const omittedIn = ({ omitted }: Drawing): number => sum(Object.values(omitted));

const mostOf = ({ counts }: Level): number => counts?.most ?? 0;
const leastOf = (level: Level): number => Math.min(mostOf(level), level.counts?.least ?? 0);
const isWideEnough = ({ minWidth = 0 }: Level, { width }: Room, scale = 1): boolean =>
  Math.round(width / scale) >= minWidth;

function draw({ levels }: Figure, room: Room, { level, count, scale }: Choice): Fitted {
  const within = (height: number): Fitted => {
    const drawing = levels[level]!.draw({ ...room, width: Math.round(room.width / scale), height }, count);
    return { ...drawing, level, count, scale, spare: height - drawing.height };
  };
  const height = Math.floor(room.height / scale);
  if (count < mostOf(levels[level]!)) return within(height - MORE_HEIGHT);
  const whole = within(height);
  return omittedIn(whole) > 0 && whole.spare >= 0 ? within(height - MORE_HEIGHT) : whole;
}

/** Draws a level with as many of its things as fit, or with the fewest if none do. */
function drawMost(figure: Figure, room: Room, level: number): Fitted {
  const withCount = (count: number): Fitted => draw(figure, room, { level, count, scale: 1 });
  const least = leastOf(figure.levels[level]!);
  let tooMany = mostOf(figure.levels[level]!);
  const all = withCount(tooMany);
  if (all.spare >= 0 || least === tooMany) return all;
  let best = withCount(least);
  while (best.spare >= 0 && tooMany - best.count > 1) {
    const next = withCount((best.count + tooMany) >> 1);
    if (next.spare >= 0) best = next;
    else tooMany = next.count;
  }
  return best;
}

const lettersIn = (items: readonly Item[]): number =>
  sum(
    items.map((item) =>
      'children' in item ? lettersIn(item.children) : 'text' in item ? item.text.replaceAll(' ', '').length : 0,
    ),
  );

function magnify(figure: Figure, room: Room, smallest: Fitted): Fitted {
  const largest = largestScale(room);
  let best = smallest;
  while (best.scale < largest) {
    const filled = (best.height - best.top) / (best.height + best.spare);
    const scale = Math.min(largest, best.scale * STEP);
    const isLargeEnough = scale > naturalScale(room);
    if ((isLargeEnough && filled >= FULL) || !isWideEnough(figure.levels[best.level]!, room, scale)) break;
    const next = draw(figure, room, { ...best, scale });
    if (next.spare < 0 || omittedIn(next) > omittedIn(best)) break;
    const keepsText = isBesideEditor(room) || (isLargeEnough && filled >= FULL_ENOUGH);
    if (keepsText && lettersIn(next.items) < lettersIn(best.items)) break;
    best = next;
  }
  return best;
}

/** The indexes of the levels that the room is wide enough for. The last level is always among them. */
const usableLevels = ({ levels }: Figure, room: Room): number[] =>
  [...levels.keys()].filter((at) => at === levels.length - 1 || isWideEnough(levels[at]!, room));

/** Draws the richest level that fits, as large as it can be. If none fits, it draws the lowest drawing. */
export function fit(figure: Figure, room: Room): Fitted {
  let lowest: Fitted | undefined;
  for (const level of usableLevels(figure, room)) {
    const drawn = drawMost(figure, room, level);
    if (drawn.spare >= 0) return magnify(figure, room, drawn);
    if (!lowest || drawn.height < lowest.height) lowest = drawn;
  }
  return lowest!;
}

/** Draws a changed figure at an earlier level and scale. Undefined if that no longer fits, or would hide more. */
export function fitAsBefore(figure: Figure, room: Room, before: Fitted): Fitted | undefined {
  const level = figure.levels[before.level];
  if (!level || !isWideEnough(level, room, before.scale)) return undefined;
  const wanted = omittedIn(before) === 0 ? Infinity : before.count;
  const drawn = draw(figure, room, { ...before, count: Math.max(leastOf(level), Math.min(mostOf(level), wanted)) });
  return drawn.spare >= 0 && omittedIn(drawn) <= omittedIn(before) ? drawn : undefined;
}

/** Draws everything, however high that gets. This is what "N more" opens. */
export function drawAll(figure: Figure, room: Room): Fitted {
  const level = usableLevels(figure, room)[0]!;
  return draw(figure, room, { level, count: mostOf(figure.levels[level]!), scale: 1 });
}
