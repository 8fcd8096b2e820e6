// A Service's endpoints as the API lists them, and the pods that they lead to.
import type { ObjectRecord } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { nameParts, shortPodName } from '../../../read-cluster/pod-names.ts';
import type { Endpoint } from '../../../read-cluster/endpoints.ts';
import type { World } from '../../state/index.ts';
import type { Rect } from '../drawing/model.ts';
import { down, drawPod } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { keepFirst } from '../drawing/values.ts';
import { drawTable, tableHeight, trimmed } from './draw-table.ts';
import type { Row, Table } from './model.ts';
import { Past } from './past.ts';
import { MARGIN } from './place-path.ts';
import type { Caption } from './pod-captions.ts';

const TABLE_WIDTH = 280;
const POD = { width: 110, height: 40 };
const CAPTION_HEIGHT = 16;
const POD_PITCH = POD.width + 8;
export const LINK = { stroke: 'wire', strokeWidth: 2, curve: 'y', arrow: true } as const;

/** Whether the view is asked about EndpointSlices, which then take the place of the nodes' rules. */
export const isAboutEndpoints = ({ subjects }: Snapshot): boolean =>
  subjects.some((key) => key.startsWith('endpointslices/'));

/** In a lesson, it marks the addresses that were added and removed during the step. */
export function sliceTable(
  { world, atUs, stepFromUs }: Snapshot,
  service: string,
  endpoints: readonly Endpoint[],
): Table {
  const t = translate('networkView');
  const past = stepFromUs !== undefined && stepFromUs < atUs ? new Past(world, stepFromUs, atUs) : undefined;
  const before = past?.endpoints(service.replace('services/', ''));
  const removed = (before ?? [])
    .filter((old) => !endpoints.some(({ ip }) => ip === old))
    .map((text): Row => ({ text, note: t('ways.removed'), isStruck: true }));
  const rows = endpoints.map(({ ip, pod, ready }): Row =>
    ready
      ? { text: ip, note: shortPodName(nameIn(pod)), isMarked: before?.includes(ip) === false }
      : { text: ip, note: t('ways.notReady'), tone: 'bad' },
  );
  if (rows.length === 0) rows.push({ text: t('rules.noEndpoints'), tone: 'bad' });
  return { kind: 'endpoints', title: 'EndpointSlice', part: 'network/endpoints', rows: [...rows, ...removed] };
}

/** The pods that still exist although their addresses were removed from the list. */
export const formerEndpoints = (world: World, slice: Table | undefined): Pick<Endpoint, 'pod' | 'ip' | 'ready'>[] =>
  (slice?.rows ?? [])
    .filter(({ isStruck }) => isStruck)
    .flatMap(({ text: ip }) => {
      const pod = world.byResource.keys('pods').find((key) => world.object(key)!.object['status']?.podIP === ip);
      return pod ? { pod, ip, ready: false } : [];
    });

/** Draws at most `limit` rows of the list, `gap` under a box, and returns the list's box. */
export function drawSlice(sheet: Sheet, slice: Table, limit: number, above: Rect, gap: number): Rect {
  const table = trimmed(slice, limit);
  const [x, from] = [above.x + above.width / 2, above.y + above.height];
  const box = { x: x - TABLE_WIDTH / 2, y: from + gap, width: TABLE_WIDTH, height: tableHeight(table) };
  sheet.line(down(x, from, box.y), LINK);
  drawTable(sheet, table, box);
  return box;
}

interface PodsDetail {
  readonly limit: number;
  readonly gap: number;
  /** The lines under a pod. */
  readonly captions: (pod: ObjectRecord) => readonly Caption[];
}

/** Draws the captions of the pods in a box under it. Those of several pods hang from a bracket. Returns the bottom. */
function drawCaptions(sheet: Sheet, captions: readonly Caption[], { x, y, width, height }: Rect): number {
  const hasBracket = width > POD_PITCH && captions.length > 0;
  const top = y + height + (hasBracket ? 12 : 3);
  const bracket = [...down(x, top - 8, top - 4), ...down(x + width, top - 4, top - 8)];
  if (hasBracket) sheet.line(bracket);
  const center = { x: x + width / 2, align: 'center', maxWidth: width + 6 } as const;
  captions.forEach(({ text, isMismatch }, line) => {
    const font = { size: 12, bold: isMismatch, paint: isMismatch ? 'bad' : 'ink-soft' } as const;
    sheet.text(text, { ...center, ...font, y: top + line * CAPTION_HEIGHT });
  });
  return top - 3 + captions.length * CAPTION_HEIGHT;
}

/** Draws at most `limit` pods, `gap` under a box, and keeps those that aren't ready. Returns the bottom. */
export function drawEndpointPods(
  sheet: Sheet,
  world: World,
  endpoints: readonly Pick<Endpoint, 'pod' | 'ip' | 'ready'>[],
  above: Rect,
  { limit, gap, captions }: PodsDetail,
): number {
  const listed = endpoints.filter(({ pod }) => world.object(pod));
  const kept = keepFirst(listed, limit, ({ ready }) => Number(ready));
  const columns = Math.min(kept.length, Math.floor((sheet.room.width - MARGIN) / POD_PITCH));
  const [center, from] = [above.x + above.width / 2, above.y + above.height];
  const [first = [], ...others] = kept.map(({ pod }) => captions(world.object(pod)!));
  const isShared = others.every((lines) => JSON.stringify(lines) === JSON.stringify(first));
  let [y, bottom] = [from + gap, from];
  for (const [at, { pod: key, ip, ready }] of kept.entries()) {
    const pod = world.object(key)!;
    const offset = (at % columns) - (columns - 1) / 2;
    const [x, lines] = [center + offset * POD_PITCH, captions(pod)];
    if (at > 0 && at % columns === 0) y = bottom + 8;
    if (ready && at < columns)
      sheet.line(
        [
          { x: center + offset * 20, y: from },
          { x, y },
        ],
        lines.some(({ isMismatch }) => isMismatch) ? { ...LINK, stroke: 'bad', dashed: true } : LINK,
      );
    const [box, name] = [{ x: x - POD.width / 2, y, ...POD }, nameIn(key)];
    drawPod(sheet, world, pod, box, { label: nameParts(pod).workload, detail: ip });
    bottom = Math.max(bottom, drawCaptions(sheet, isShared ? [] : lines, box));
    for (const { text, isMismatch } of lines)
      sheet.say(isMismatch ? translate('networkView')('pod.mismatch', { name, text }) : `${name}: ${text}.`);
  }
  const width = columns * POD_PITCH - 8;
  sheet.omit('pods', listed.length - kept.length);
  return isShared && columns > 0 ? drawCaptions(sheet, first, { ...POD, x: center - width / 2, y, width }) : bottom;
}
