import { append } from '../../../protocol/collections.ts';
import { translate } from '../../i18n/index.ts';
import { sum } from '../../kit/look/geometry.ts';
import type { LargeCluster } from '../../state/index.ts';
import type { Drawing, Figure, Room } from '../drawing/model.ts';
import { Sheet } from '../drawing/sheet.ts';

const MAX_STEPS = 150;
const LEAST_HEIGHT = 56;

/** Each zone of a large cluster as one bin, with its nodes side by side from the fullest to the emptiest. */
export function largeClusterFigure(cluster: LargeCluster, resource: 'cpu' | 'memory'): Figure {
  const zones = new Map<string, number[]>();
  for (let index = 1; index < cluster.nodes.length; index++) {
    const node = cluster.nodeNow(index);
    if (cluster[resource][index]) append(zones, node.zone, node[resource]);
  }
  const sorted = [...zones].sort(([a], [b]) => (a < b ? -1 : 1));
  for (const [, shares] of sorted) shares.sort((a, b) => b - a);
  const counts = { least: 1, most: zones.size };
  return { subject: resource, levels: [{ counts, draw: (room, count) => drawZones(sorted, count, room) }] };
}

function drawZones(zones: readonly (readonly [string, readonly number[]])[], count: number, room: Room): Drawing {
  const t = translate('capacity');
  const sheet = new Sheet(room);
  for (const [, shares] of zones.slice(count)) sheet.omit('nodes', shares.length);
  let y = sheet.paragraph(t('large.about'), { x: 0, y: 0, maxWidth: room.width, paint: 'ink-soft' }) + 6;
  sheet.say(t('large.about'));
  const height = Math.max(LEAST_HEIGHT, (room.height - y) / count);
  for (const [zone, shares] of zones.slice(0, count)) {
    const percent = Math.round((100 * sum(shares)) / shares.length);
    const summary = t('large.zone', { zone, count: shares.length, percent });
    sheet.say(summary);
    sheet.text(summary, { x: 0, y, bold: true, maxWidth: room.width });
    const bin = { x: 1, y: y + 20, width: room.width - 2, height: height - 28 };
    const floor = bin.y + bin.height;
    const steps = Math.min(MAX_STEPS, shares.length);
    const outline = Array.from({ length: steps }, (_, at) => {
      const level = floor - bin.height * Math.min(1, shares[Math.floor((at * shares.length) / steps)]!);
      return [at, at + 1].map((edge) => ({ x: bin.x + (edge * bin.width) / steps, y: level }));
    });
    sheet.shape('box', bin, { fill: 'card', stroke: 'done-fill', radius: 0 });
    sheet.line([{ x: bin.x, y: floor }, ...outline.flat(), { x: bin.x + bin.width, y: floor }], {
      fill: 'accent',
      opacity: 0.55,
    });
    y += height;
  }
  return sheet.finish();
}
