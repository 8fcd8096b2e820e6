import type { Tone } from '../../ui/index.ts';
import type { Rect } from './model.ts';
import type { Sheet } from './sheet.ts';

/** From this share of a limit on, a meter is amber. */
const NEARLY_FULL = 0.85;

/** Draws how much of a limit is in use, as a bar. `share` is 1 at the limit. */
export function drawMeter(
  sheet: Sheet,
  box: Rect,
  share: number,
  tone: Tone = share >= NEARLY_FULL ? 'wait' : 'ok',
): void {
  sheet.shape('box', box, { fill: 'well', stroke: 'edge', strokeWidth: 1, radius: 3 });
  if (share > 0)
    sheet.shape('box', { ...box, width: box.width * Math.min(1, share) }, { fill: `${tone}-fill`, radius: 3 });
}
