import { translate } from '../../i18n/index.ts';
import { headingLeft, WORKERS_WIDTH } from '../components/LabelsNode.tsx';
import { centerOf, clamp, rightOf } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import type { DrawnMarker } from './MarkerPainter.ts';
import { labelOf } from './message-label.ts';
import type { Viewport } from './sketch.ts';
import { placeOf } from '../layout/route.ts';

const widths = new WeakMap<HTMLElement, number>();

/**
 * Puts a marker's label in the lane above the nodes, where it covers no name, or empties it. It is called in every frame,
 * so it updates the DOM directly.
 */
export function placeLabel(
  label: HTMLElement,
  marker: DrawnMarker | undefined,
  { x, y, zoom }: Viewport,
  stageWidth: number,
  layout: Layout,
): void {
  const { lane, compact, bar, folded } = layout;
  const isOnBar = label.classList.contains('message-label--on-bar');
  const text = marker && !(isOnBar && folded) ? labelOf(marker.message, translate('mechanism')) : '';
  if (label.textContent !== text) {
    label.textContent = text;
    widths.set(label, text === '' ? 0 : label.offsetWidth);
  }
  if (!marker) return;
  const half = ((widths.get(label) ?? 0) * zoom) / 2;
  if (isOnBar) {
    const [right, middle] = [x + (rightOf(bar) - 16) * zoom, y + centerOf(bar).y * zoom];
    label.style.transform = `translate(${right - half}px, ${middle}px) translate(-50%, -50%) scale(${zoom})`;
    return;
  }
  const start = compact ? 2 : Math.max(2, x + (headingLeft(layout) + WORKERS_WIDTH) * zoom);
  // Beside the marker, which passes through the lane.
  const beside = x + marker.at.x * zoom + half + 12 * zoom;
  const left = clamp(
    beside + half > stageWidth ? beside - 2 * half - 24 * zoom : beside,
    start + half,
    stageWidth - half - 2,
  );
  // A replayed call within a node doesn't pass through the lane, and the nodes above it are faded.
  const { kind, to } = marker.message;
  const node = kind === 'cri' && 'atNode' in label.dataset && layout.nodes.get(placeOf(to).machine);
  const top = node ? node.y - 14 : centerOf(lane).y;
  label.style.transform = `translate(${left}px, ${y + top * zoom}px) translate(-50%, -50%) scale(${zoom})`;
}
