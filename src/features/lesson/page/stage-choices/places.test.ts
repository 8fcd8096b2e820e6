import { expect, test } from 'vitest';
import { placeLetter, placeNote } from './places.ts';

const stage = { width: 400, height: 300 };
const size = { width: 200, height: 40 };

test('a note is under its target, unless another answer is there', () => {
  const target = { x: 150, y: 100, width: 100, height: 30 };
  const placed = (answers: (typeof target)[]) => placeNote(target, [size], { stage, answers, content: [] });
  expect(placed([])).toMatchObject({ x: 100, y: 140 });
  expect(placed([{ ...target, y: 150 }])).toMatchObject({ x: 100, y: 50 });
});

test('in a corner, a note stays on the stage and takes the size that covers no words', () => {
  const target = { x: 340, y: 270, width: 60, height: 30 };
  const content = [{ x: 0, y: 0, width: 280, height: 300 }];
  const narrow = { width: 100, height: 80 };
  expect(placeNote(target, [size, narrow], { stage, answers: [], content })).toEqual({ x: 296, y: 180, ...narrow });
});

test('a letter leaves a full target, but never for another answer', () => {
  const target = { x: 100, y: 100, width: 100, height: 26 };
  const placed = (answers: (typeof target)[]) => placeLetter(target, { stage, answers, content: [target] });
  const above = { ...target, y: 72 };
  expect(placed([])).toMatchObject({ y: 86 });
  expect(placed([above])).toMatchObject({ x: 194, y: 103 });
  expect(placed([above, { ...target, x: 202 }])).toMatchObject({ x: 177, y: 103 });
});
