// kube-proxy's four modes side by side, each with the path of a packet for the same Service.
import { Box, Check, Shuffle, X } from 'lucide-react';
import { inspectionOf, proxyModes, type ProxyMode } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';
import { squareAt } from '../../kit/look/geometry.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { World } from '../../state/index.ts';
import type { Drawing, Figure, Level, Point, Rect } from '../drawing/model.ts';
import { across, ARROW, CODE, down, drawBadge, drawComponent, LABEL, NOTE, SMALL } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import { keepFirst } from '../drawing/values.ts';
import { CONTROL_LINE } from './draw-proxy.ts';
import { MARGIN } from './place-path.ts';
import { stretch } from './stretch.ts';

const [GAP, ROW, EXAMPLE_RULES, EXAMPLE_PODS] = [8, 20, 3, 4];

interface Example {
  readonly name: string;
  readonly running: ReadonlySet<ProxyMode | undefined>;
  readonly address: string;
  /** The cluster IPs of some other Services, and then this Service's. */
  readonly addresses: readonly string[];
  /** The workload versions of its ready pods. */
  readonly versions: readonly string[];
}

/** The modes that the cluster's kube-proxies run in. */
const modesIn = (world: World): Set<ProxyMode | undefined> =>
  new Set(
    world.byResource
      .keys('nodes')
      .map((key) => inspectionOf(world.get('actors', `${nameIn(key)}/kube-proxy`), 'kube-proxy')?.mode),
  );

function exampleOf(world: World, key: string): Example {
  const addressOf = (service: string): string => String(world.object(service)!.object['spec']?.clusterIP ?? 'None');
  const others = world.byResource.keys('services').filter((one) => one !== key && addressOf(one) !== 'None');
  const pods = endpointsOf(world, key).flatMap(({ pod, ready }) => (ready && world.object(pod)) || []);
  const address = addressOf(key);
  const addresses = [...others.slice(0, EXAMPLE_RULES - 1).map(addressOf), address];
  return {
    name: nameIn(key),
    running: modesIn(world),
    address,
    addresses,
    versions: pods.slice(0, EXAMPLE_PODS).map(versionOf),
  };
}

/** Draws how the kernel finds the Service. The packet enters at `entry`, on the kernel's top edge. */
function drawLookup(sheet: Sheet, mode: ProxyMode, { address, addresses }: Example, kernel: Rect, entry: Point): void {
  const t = translate('networkView');
  const text = { x: entry.x + 32, maxWidth: kernel.x + kernel.width - entry.x - 35 };
  const rows = mode === 'iptables' || mode === 'nftables' ? addresses : [address];
  rows.forEach((one, at) => {
    const [y, isMatch] = [kernel.y + (at + 1) * ROW + 2, at === rows.length - 1];
    const row = { x: entry.x + 14, y, width: text.maxWidth + 18, height: ROW - 2 };
    sheet.shape('box', row, { fill: isMatch ? 'accent-soft' : 'card', radius: 4 });
    sheet.text(one, { ...text, y: y + 1, paint: isMatch ? 'ink' : 'ink-soft', ...CODE });
    if (!isMatch && mode !== 'iptables') return;
    const icon = !isMatch ? X : mode === 'ipvs' ? Shuffle : Check;
    sheet.icon(icon, { x: row.x + 2, y: y + 2 }, 14, isMatch ? 'accent' : 'ink-soft');
    sheet.line([entry, ...across(y + 9, entry.x, row.x)], ARROW);
  });
  sheet.text(t(`modes.${mode}`), { x: entry.x + 8, y: kernel.y + 3, maxWidth: text.maxWidth + 24, ...LABEL });
}

/** Draws a packet's way from the top of the box to the pods, and returns the bottom of the pods. */
function drawPath(
  sheet: Sheet,
  mode: ProxyMode,
  example: Example,
  { x, y, width }: Omit<Rect, 'height'>,
  air: number,
): number {
  const t = translate('networkView');
  const isRelayed = mode === 'userspace';
  const proxy = { x: x + width - 108, y, width: 108, height: 22 };
  const kernel = { x, y: y + 22 + air, width: width - 14, height: (example.addresses.length + 1) * ROW + 6 };
  const [entry, floor] = [{ x: x + 8, y: kernel.y }, kernel.y + kernel.height];
  sheet.text(t('modes.packet'), { x, y: y + 3, bold: true, paint: 'accent', ...SMALL });
  drawComponent(sheet, 'kube-proxy', proxy, { state: isRelayed ? 'subject' : 'running' });
  sheet.shape('box', kernel, { fill: 'well', stroke: 'edge-strong', radius: 8 });
  sheet.line([{ ...entry, y: y + 20 }, entry], { ...ARROW, arrow: false });
  drawLookup(sheet, mode, example, kernel, entry);
  const link = down(proxy.x + 82, y + 22, kernel.y);
  sheet.line(isRelayed ? link.toReversed() : link, isRelayed ? ARROW : CONTROL_LINE);
  const label = { x: proxy.x + 74, y: y + 14 + air / 2, align: 'end', maxWidth: width - 50, ...SMALL } as const;
  sheet.text(t(isRelayed ? 'modes.redirects' : 'modes.writes'), { ...label, paint: isRelayed ? 'accent' : 'ink-soft' });
  const top = floor + air;
  const left = x + (kernel.width - example.versions.length * 28) / 2;
  example.versions.forEach((version, at) => {
    const center = { x: left + at * 28 + 12, y: top + 12 };
    sheet.shape('box', squareAt(center, 24), { fill: `workload:${version}`, radius: 6 });
    sheet.icon(Box, squareAt(center, 14), 14, 'on-color');
  });
  if (example.versions.length === 0) {
    sheet.text(t('rules.noEndpoints'), { x: left, y: top + 4, align: 'center', paint: 'bad', ...SMALL });
    return top + 24;
  }
  const [side, last] = [x + width - 6, left + example.versions.length * 28 - 4];
  const around = [{ x: side, y: y + 22 }, ...across(top + 12, side, last)];
  sheet.line(isRelayed ? around : down(last - 12, floor, top), ARROW);
  return top + 24;
}

interface Detail {
  readonly columns: 2 | 4;
  /** Whether it has its title, explanations and note. */
  readonly hasWords: boolean;
  readonly rules: number;
}

/** Draws `count` modes. The one in use is always among them, and then userspace, which differs most from the others. */
function drawModes(
  sheet: Sheet,
  whole: Example,
  { columns, hasWords, rules }: Detail,
  count: number,
  air: number,
): Drawing {
  const t = translate('networkView');
  const { name, running } = whole;
  const example = { ...whole, addresses: whole.addresses.slice(-rules) };
  const rank = (mode: ProxyMode): number => (running.has(mode) ? 0 : mode === 'userspace' ? 1 : 2);
  const shown = keepFirst(proxyModes, count, rank);
  const maxWidth = sheet.room.width - 2 * MARGIN;
  const width = (maxWidth + GAP) / columns - GAP;
  const title = t('modes.title', { name });
  let top = hasWords
    ? 8 + sheet.paragraph(title, { x: MARGIN, y: 2, maxWidth, bold: true, size: columns === 4 ? 15 : 13 })
    : 1;
  let bottom = top;
  sheet.say(title);
  shown.forEach((mode, at) => {
    if (at % columns === 0) top = bottom;
    const [x, explanation] = [MARGIN + (at % columns) * (width + GAP), t(`rules.${mode}`)];
    const heading = sheet.text(mode === 'ipvs' ? 'IPVS' : mode, { x: x + 6, y: top + 6, size: 15, bold: true });
    const corner = { x: x + width - 6, y: top + 6, align: 'end', maxWidth: width - heading.width - 16 } as const;
    if (running.has(mode)) drawBadge(sheet, t('modes.inUse'), 'ok', corner);
    const y = drawPath(sheet, mode, example, { x: x + 6, y: top + 32, width: width - 12 }, air) + 6;
    const text = { x: x + 6, y, maxWidth: width - 12, ...NOTE } as const;
    const lines = Math.max(...proxyModes.map((one) => sheet.wrap(t(`rules.${one}`), text.maxWidth, SMALL).length));
    const box = { x, y: top, width, height: y + (hasWords ? lines * 16 + 6 : 0) - top };
    if (hasWords) sheet.paragraph(explanation, text);
    sheet.shape('box', box, { stroke: running.has(mode) ? 'accent' : 'edge-strong' });
    sheet.say(running.has(mode) ? `${t('modes.inUse')}: ${explanation}` : explanation);
    bottom = top + box.height + GAP;
  });
  if (hasWords) sheet.paragraph(t('modes.note'), { x: MARGIN, y: bottom, maxWidth, ...NOTE });
  else sheet.omit('details', proxyModes.length + 1);
  sheet.omit('rules', whole.addresses.length - rules);
  sheet.say(t('modes.note'));
  return sheet.finish();
}

export function modesFigure(world: World, service: string): Figure {
  const example = exampleOf(world, service);
  const most = proxyModes.length;
  const level = (detail: Detail, least: number = most): Level => ({
    minWidth: detail.columns === 4 ? 740 : 0,
    counts: { least, most },
    draw: (room, count) =>
      stretch(room.height, 56, (air) => drawModes(new Sheet(room), example, detail, count, 16 + air)),
  });
  const levels = ([4, 2] as const).flatMap((columns) => [
    level({ columns, hasWords: true, rules: EXAMPLE_RULES }),
    level({ columns, hasWords: false, rules: EXAMPLE_RULES }),
    ...[2, 1].map((rules) => level({ columns, hasWords: false, rules }, columns)),
  ]);
  return { subject: 'proxy-modes', levels };
}
