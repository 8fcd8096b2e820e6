import type { PointerEvent as ReactPointerEvent } from 'react';
import { store } from '../../state/index.ts';
import type { Range } from './zoom.ts';

/** A press on a marker that moves less than this is a click. */
const DRAG_PX = 6;

/** The slider doesn't report the end of a drag that returns to where it began, which would leave replays frozen. */
export function scrubUntilRelease(): void {
  const released = new AbortController();
  const end = (): void => {
    released.abort();
    store().scrub(false);
  };
  for (const type of ['pointerup', 'pointercancel', 'keyup'])
    addEventListener(type, end, { signal: released.signal, capture: true });
  store().scrub(true);
}

/** Markers cover the slider, so a drag that starts on one moves the playhead from here. */
export function scrubFromMarker(press: ReactPointerEvent<HTMLElement>, { fromUs, toUs }: Range): void {
  const { currentTarget: field, clientX: startX, pointerId } = press;
  if (press.button !== 0 || !(press.target as Element).closest('.timeline__bookmark')) return;
  const released = new AbortController();
  const options = { signal: released.signal, capture: true };
  const move = (event: PointerEvent): void => {
    if (event.pointerId !== pointerId) return;
    if (!store().playback.getState().scrubbing) {
      if (Math.abs(event.clientX - startX) < DRAG_PX) return;
      // This also keeps the release from clicking the marker.
      field.setPointerCapture(pointerId);
      scrubUntilRelease();
    }
    const { left, width } = field.getBoundingClientRect();
    store().seek(fromUs + Math.min(1, Math.max(0, (event.clientX - left) / width)) * (toUs - fromUs));
  };
  addEventListener('pointermove', move, options);
  for (const type of ['pointerup', 'pointercancel']) addEventListener(type, () => released.abort(), options);
}
