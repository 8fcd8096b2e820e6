// CoreDNS: how many queries it gets, and the memory of each of its pods.
import { keyOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { formatNumber, translate } from '../../i18n/index.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import type { World } from '../../state/index.ts';
import { memoryText } from '../../ui/amounts.ts';
import { drawMeter } from '../drawing/meter.ts';
import type { Rect } from '../drawing/model.ts';
import { CARD, drawPod } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { DnsFacts, DnsServer } from './facts.ts';

const PAD = 10;
/** Heights in pixels: of the name and the rate, of a pod above its memory, and of the memory alone. */
const [HEAD, WITH_POD, BARE] = [50, 58, 30];

export const leastServersHeight = (count: number): number => HEAD + count * BARE + 4;

function memoryOf({ memoryBytes, limitBytes, exit }: DnsServer): string {
  const t = translate('dnsView');
  const limit = limitBytes && memoryText(limitBytes);
  if (exit === 'OOMKilled' && limit) return t('killed', { limit });
  if (memoryBytes === undefined) return t('notRunning');
  return t(limit ? 'memoryOf' : 'memory', { used: memoryText(memoryBytes), limit });
}

function drawServer(sheet: Sheet, world: World, server: DnsServer, box: Rect): void {
  const { pod, memoryBytes = 0, limitBytes, exit } = server;
  const { name, status } = podStatusOf(pod);
  const count = pod.pod!.restarts;
  const restarts = count > 0 ? translate('stage')('pod.restarts', { count }) : '';
  const note = [memoryOf(server), restarts].filter(Boolean).join(', ');
  const description = `${status}, ${note}`;
  const { x, width } = box;
  const drawMemory = (y: number): void => {
    sheet.text(memoryOf(server), { x, y, size: 12, maxWidth: width, bold: true, paint: exit ? 'bad' : 'ink' });
    const bar = { x, y: y + 17, width, height: 9 };
    if (exit === 'OOMKilled') drawMeter(sheet, bar, 1, 'bad');
    else if (limitBytes) drawMeter(sheet, bar, memoryBytes / limitBytes);
  };
  if (box.height >= WITH_POD) {
    const height = Math.min(44, box.height - BARE - 6);
    const detail = [nameParts(pod).suffix, restarts].filter(Boolean).join(', ');
    // A low pod has only one line, which has to tell it from the others.
    drawPod(sheet, world, pod, { ...box, height }, height < 38 ? { label: detail, note } : { detail, note });
    drawMemory(box.y + height + 3);
  } else sheet.thing({ ...box, name, description, target: objectTarget(keyOf(pod)) }, () => drawMemory(box.y));
  sheet.say(`${name}: ${description}`);
}

/** Draws the first `count` pods: one under the other, or side by side in a card that is too low for that. */
export function drawServers(sheet: Sheet, world: World, facts: DnsFacts, box: Rect, count: number): void {
  const t = translate('dnsView');
  const { servers, queriesPerSecond } = facts;
  const isFlat = box.height < leastServersHeight(1);
  const isDown = servers.every(({ memoryBytes }) => memoryBytes === undefined);
  const rate = queriesPerSecond > 0 ? t('rate', { rate: formatNumber(Math.round(queriesPerSecond)) }) : '';
  const state = isDown ? t('noneRunning') : rate;
  const [x, width] = [box.x + PAD, box.width - 2 * PAD];
  sheet.shape('box', box, isDown ? { ...CARD, stroke: 'bad' } : CARD);
  sheet.text('CoreDNS', { x, y: box.y + (isFlat ? 3 : 6), size: 15, bold: true });
  const place = isFlat ? ({ x: x + width, y: box.y + 4, align: 'end' } as const) : { x, y: box.y + 27 };
  sheet.text(state, { ...place, bold: true, maxWidth: width, paint: isDown ? 'bad' : 'ink' });
  if (state) sheet.say(`CoreDNS: ${state}`);
  const pitch = isFlat ? (width + PAD) / count : Math.min(88, (box.height - HEAD - 4) / count);
  for (const [at, server] of servers.slice(0, count).entries())
    drawServer(
      sheet,
      world,
      server,
      isFlat
        ? { x: x + at * pitch, y: box.y + 24, width: pitch - PAD, height: BARE }
        : { x, y: box.y + box.height - 4 - (count - at) * pitch, width, height: pitch },
    );
  sheet.omit('pods', servers.length - count);
}
