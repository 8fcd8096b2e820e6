import {
  bottomOf,
  centerOf,
  clamp,
  rightOf,
  type Point,
  type Rect,
  type Size,
} from '../../../../app/kit/look/geometry.ts';

/** In CSS pixels. */
const [GAP, MARGIN] = [10, 4];
/** The cost of each covered pixel of content or of another answer, of a pixel of distance, and of touching an answer. */
const COST = { content: 6, answer: 8, distance: 50, touch: 20_000 };

export interface Surroundings {
  readonly stage: Size;
  readonly answers: readonly Rect[];
  readonly content: readonly Rect[];
}

const covered = (note: Rect, boxes: readonly Rect[]): number =>
  boxes.reduce(
    (sum, box) =>
      sum +
      Math.max(0, Math.min(rightOf(note), rightOf(box)) - Math.max(note.x, box.x)) *
        Math.max(0, Math.min(bottomOf(note), bottomOf(box)) - Math.max(note.y, box.y)),
    0,
  );

const nearestIn = (box: Rect, { x, y }: Point): Point => ({
  x: clamp(x, box.x, rightOf(box)),
  y: clamp(y, box.y, bottomOf(box)),
});

/** The shortest line from a target to its note. */
export function stemOf(target: Rect, note: Rect): readonly [Point, Point] {
  const end = nearestIn(note, centerOf(target));
  return [nearestIn(target, end), end];
}

function placesNear(target: Rect, { width, height }: Size, stage: Size): Rect[] {
  const center = centerOf(target);
  const xs = [center.x - width / 2, target.x, rightOf(target) - width, rightOf(target) + GAP, target.x - GAP - width];
  const ys = [1, 2, 3, 5, 7, 9, 11, 13].flatMap((gaps) => [
    bottomOf(target) + gaps * GAP,
    target.y - gaps * GAP - height,
  ]);
  return [...ys, center.y - height / 2, bottomOf(target) - height - GAP].flatMap((y) =>
    [...xs, 0, stage.width].map((x) => ({
      x: clamp(x, MARGIN, stage.width - width - MARGIN),
      y: clamp(y, MARGIN, stage.height - height - MARGIN),
      width,
      height,
    })),
  );
}

/** The place near a target, and the one of its `sizes`, at which a note covers the least. It's always on the stage. */
export function placeNote(target: Rect, sizes: readonly Size[], { stage, answers, content }: Surroundings): Rect {
  const places = sizes.flatMap((size) => placesNear(target, size, stage));
  const costs = places.map((note) => {
    const [from, to] = stemOf(target, note);
    // A large target has room for the note, and a small one would vanish under it.
    const hidden = covered(note, [target]) ** 2 / Math.max(1, target.width * target.height);
    return (
      COST.content * covered(note, content) +
      COST.answer * (covered(note, answers) + hidden) +
      COST.touch * answers.filter((answer) => covered(note, [answer]) > 0).length +
      COST.distance * Math.hypot(to.x - from.x, to.y - from.y)
    );
  });
  return places[costs.indexOf(Math.min(...costs))]!;
}

const LETTER = 20;

/** Where a target's letter goes: in an empty corner, or else over its edge, away from the other answers. */
export function placeLetter(target: Rect, { stage, answers, content }: Surroundings): Rect {
  const inset = clamp((target.height - LETTER) / 2, -2, 3);
  const [right, left] = [rightOf(target) - LETTER - 3, target.x + 3];
  const inside = [target.y + inset, bottomOf(target) - LETTER - inset].flatMap((y) =>
    [right, left].map((x) => ({ x, y })),
  );
  const over = [right, left, right + 16].map((x) => ({ x, y: target.y - 14 }));
  const beside = { x: rightOf(target) - 6, y: target.y + inset };
  const places = [...(target.width > 3 * LETTER ? inside : []), ...over, beside].map(({ x, y }) => ({
    x: clamp(x, 0, stage.width - LETTER),
    y: Math.max(0, y),
    width: LETTER,
    height: LETTER,
  }));
  const costs = places.map((letter) => covered(letter, content) + COST.answer * covered(letter, answers));
  return places[costs.indexOf(Math.min(...costs))]!;
}
