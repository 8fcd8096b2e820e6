import type { ObjectLayerName } from '../object-layers/choose-layer.ts';
import type { ControlPlane } from './control-plane.ts';
import { bottomOf } from '../../kit/look/geometry.ts';

/** In pixels, on a usual stage and on a compact one. */
const HEIGHTS: Readonly<Record<ObjectLayerName, readonly [number, number]>> = {
  selectors: [72, 50],
  budget: [88, 60],
  operator: [108, 72],
};

/** The lane under a subject has its lines and their labels, or an operator's loop. */
export const objectLayerLane = (name: ObjectLayerName, compact: boolean): number =>
  name === 'operator' ? (compact ? 50 : 72) : compact ? 24 : 34;

/** Adds a band for the subject under the folded control plane. The nodes' wires then start under that. */
export function withObjectLayer(folded: ControlPlane, name: ObjectLayerName, compact: boolean): ControlPlane {
  const subject = { ...folded.frame, y: bottomOf(folded.frame), height: HEIGHTS[name][compact ? 1 : 0] };
  return { ...folded, subject, bar: subject };
}
