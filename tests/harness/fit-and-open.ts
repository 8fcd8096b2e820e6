import { expect } from 'vitest';
import { drawAll, fit, type Fitted } from '../../src/app/views/drawing/fit.ts';
import type { Figure, Room } from '../../src/app/views/drawing/model.ts';
import { defectsOf, fitEverywhere, rooms } from './drawing.ts';

/** The stage above the users' strip: a laptop without and with the terminal, a presentation, a monitor and a phone. */
const SIZES = [
  [908, 548],
  [908, 330],
  [520, 440],
  [1500, 900],
  [378, 190],
] as const;

/** Like `fitEverywhere`, in more rooms, and also expects "N more" to open a complete drawing without defects. */
export function fitAndOpen(figure: Figure, room?: Room): Fitted {
  for (const [width, height] of SIZES) {
    const any = { ...rooms.desktop, width, height };
    const all = drawAll(figure, any);
    expect(defectsOf(fit(figure, any), any), `${width}×${height}`).toEqual([]);
    expect([all.omitted, defectsOf(all)], `${width}×${height}, opened`).toEqual([{}, []]);
  }
  return fitEverywhere(figure, room);
}
