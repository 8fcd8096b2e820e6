import type { Drawing } from '../drawing/model.ts';

/** Draws with as much extra space between the parts, up to `most`, as stays within a height. It must grow linearly. */
export function stretch(height: number, most: number, draw: (air: number) => Drawing): Drawing {
  const tight = draw(0);
  if (tight.height >= height - 1) return tight;
  const loose = draw(most);
  if (loose.height <= height) return loose;
  return draw(Math.floor((most * (height - 1 - tight.height)) / (loose.height - tight.height)));
}
