// CoreDNS: how many queries it gets, and the memory of each of its pods.
import { keyOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { formatNumber, translate } from '../../i18n/index.ts';
import { nameParts } from '../../../read-cluster/pod-names.ts';
import { memoryText } from '../../ui/amounts.ts';
import { drawMeter } from '../drawing/meter.ts';
import type { Rect } from '../drawing/model.ts';
import { objectTarget } from '../drawing/values.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { DnsFacts, DnsServer } from './facts.ts';

const PAD = 10;
/** The height of the name and the rate, and that of a pod with and without its own name. */
const [HEAD, NAMED, BARE] = [50, 54, 30];

export const leastServersHeight = (count: number): number => HEAD + count * BARE + 4;

function memoryOf({ memoryBytes, limitBytes, exit }: DnsServer): string {
  const t = translate('dnsView');
  const limit = limitBytes && memoryText(limitBytes);
  if (exit === 'OOMKilled' && limit) return t('killed', { limit });
  if (memoryBytes === undefined) return t('notRunning');
  return t(limit ? 'memoryOf' : 'memory', { used: memoryText(memoryBytes), limit });
}

function drawServer(sheet: Sheet, server: DnsServer, box: Rect): void {
  const t = translate('dnsView');
  const { pod, memoryBytes = 0, limitBytes, exit } = server;
  const { name, status } = podStatusOf(pod);
  const count = pod.pod!.restarts;
  const restarts = count > 0 ? t('restarts', { count }) : '';
  const description = [status, memoryOf(server), restarts].filter(Boolean).join(', ');
  const { x, width } = box;
  const isNamed = box.height >= NAMED;
  sheet.thing({ ...box, name, description, target: objectTarget(keyOf(pod)) }, () => {
    const y = box.y + (isNamed ? 17 : 0);
    const font = { x, size: 12, maxWidth: width } as const;
    const title = [t('pod', { name: nameParts(pod).suffix || name }), restarts].filter(Boolean).join(' · ');
    if (isNamed) sheet.text(title, { ...font, y: box.y, paint: 'ink-soft' });
    sheet.text(memoryOf(server), { ...font, y, bold: true, paint: exit ? 'bad' : 'ink' });
    const bar = { x, y: y + 17, width, height: isNamed ? Math.min(20, box.height - 42) : 9 };
    if (exit === 'OOMKilled') drawMeter(sheet, bar, 1, 'bad');
    else if (limitBytes) drawMeter(sheet, bar, memoryBytes / limitBytes);
  });
  sheet.say(`${name}: ${description}`);
}

/** Draws the first `count` pods: one under the other, or side by side in a card that is too low for that. */
export function drawServers(sheet: Sheet, { servers, queriesPerSecond }: DnsFacts, box: Rect, count: number): void {
  const t = translate('dnsView');
  const isFlat = box.height < leastServersHeight(1);
  const isDown = servers.every(({ memoryBytes }) => memoryBytes === undefined);
  const rate = queriesPerSecond > 0 ? t('rate', { rate: formatNumber(Math.round(queriesPerSecond)) }) : '';
  const state = isDown ? t('noneRunning') : rate;
  const [x, width] = [box.x + PAD, box.width - 2 * PAD];
  sheet.shape('box', box, { fill: 'card', stroke: isDown ? 'bad' : 'edge-strong' });
  sheet.text('CoreDNS', { x, y: box.y + (isFlat ? 3 : 6), size: 15, bold: true });
  const place = isFlat ? ({ x: x + width, y: box.y + 4, align: 'end' } as const) : { x, y: box.y + 27 };
  sheet.text(state, { ...place, bold: true, maxWidth: width, paint: isDown ? 'bad' : 'ink' });
  if (state) sheet.say(`CoreDNS: ${state}`);
  const pitch = isFlat ? (width + PAD) / count : Math.min(68, (box.height - HEAD - 4) / count);
  for (const [at, server] of servers.slice(0, count).entries())
    drawServer(
      sheet,
      server,
      isFlat
        ? { x: x + at * pitch, y: box.y + 24, width: pitch - PAD, height: BARE }
        : { x, y: box.y + box.height - 4 - (count - at) * pitch, width, height: pitch },
    );
  sheet.omit('pods', servers.length - count);
}
