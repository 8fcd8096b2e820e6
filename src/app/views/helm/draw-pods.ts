import type { ObjectRecord } from '../../../protocol/index.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { workloadLabel } from '../../../read-cluster/pod-names.ts';
import { gridCell } from '../../kit/look/geometry.ts';
import type { Rect } from '../drawing/model.ts';
import { BADGE_HEIGHT, CODE, drawPod, LABEL } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { HelmFacts } from './facts.ts';
import { listAt, textAt } from './releases.ts';

const GAP = 5;
/** The least height and width, in pixels, at which `drawPod` shows two lines of text. */
const [TWO_LINES, LEAST_WIDTH] = [38, 64];
/** The width, in pixels, that a pod's icon and padding take from its first line. */
const ICON_WIDTH = 30;

const imageOf = ({ object }: ObjectRecord): string =>
  textAt(listAt(object, 'spec.containers')[0], 'image').replaceAll(/^.*\/|@.*/g, '');

function drawReleasePod(sheet: Sheet, { world, removed }: HelmFacts, pod: ObjectRecord, box: Rect): void {
  const t = translate('helmView');
  const [isGone, image, { tone, status }] = [removed.includes(pod), imageOf(pod), podStatusOf(pod)];
  const state = isGone ? t('removed') : tone === 'ok' || status === 'Running' ? '' : status;
  const isCut = isGone && sheet.widthOf(state, { bold: true }) > box.width - ICON_WIDTH;
  const name = state && !isCut ? state : workloadLabel(world, pod);
  const hasTwoLines = box.height >= TWO_LINES;
  const tag = hasTwoLines && sheet.widthOf(image, CODE) <= box.width - 12 ? image : image.replace(/^.*?:/, '');
  const face = { label: hasTwoLines ? name : tag, detail: tag };
  drawPod(sheet, world, pod, box, { ...face, note: image, ...(isGone && { state: 'gone' }) });
}

/** Draws the pods and the traces of removed ones. Their number goes above them, or before them if the area is one row. */
export function drawPods(sheet: Sheet, facts: HelmFacts, area: Rect, showsAll: boolean): number {
  const t = translate('helmView');
  const { pods, removed } = facts;
  const isRow = area.height < 2 * TWO_LINES;
  const title = t('pods', { count: pods.length });
  const label = sheet.text(title, { x: area.x, y: area.y + (isRow ? area.height / 2 - 9 : 0), bold: true });
  sheet.say(title);
  for (const pod of [...pods, ...removed]) {
    const { name, status } = podStatusOf(pod);
    sheet.say(`${name}: ${imageOf(pod)}, ${removed.includes(pod) ? t('removed') : status}`);
  }
  const [left, top] = isRow ? [label.width + 6, 0] : [0, 17];
  const span = area.width - left + GAP;
  const columns = Math.min(Math.max(4, pods.length + removed.length), Math.floor(span / (LEAST_WIDTH + GAP)));
  // On a phone, one row is too short for the pods and the traces of those that they replaced.
  const slots = !isRow || (showsAll && columns < 6) ? 2 * columns : columns;
  const shown = [...pods, ...removed].slice(0, showsAll ? Math.max(slots, pods.length) : slots);
  sheet.omit('pods', pods.length - shown.length);
  const height = isRow ? area.height : (area.height - top - GAP) / 2;
  const first = { x: area.x + left, y: area.y + top, width: Math.min(120, span / columns) - GAP, height };
  // The traces get the second row to themselves if it's free.
  const skipped = isRow ? 0 : Math.max(0, columns - pods.length);
  for (const [index, pod] of shown.entries()) {
    const at = index + (index < pods.length ? 0 : skipped);
    drawReleasePod(sheet, facts, pod, gridCell(first, columns, GAP, at));
  }
  return area.y + Math.max(area.height, top + Math.ceil(shown.length / columns) * (height + GAP) - GAP);
}

/** Draws the fields that were changed without Helm, or that a failed revision couldn't change. */
export function drawDrift(sheet: Sheet, { drift }: HelmFacts, top: number, showsAll: boolean): void {
  const t = translate('helmView');
  const shown = showsAll ? drift : drift.slice(0, 1);
  sheet.omit('details', drift.length - shown.length);
  for (const [at, one] of shown.entries()) {
    const [text, font] = [t('drift', one), { ...LABEL, paint: 'wait' } as const];
    const width = Math.min(sheet.room.width, sheet.widthOf(text, font) + 16);
    const box = { x: sheet.room.width - width, y: top + 3 + at * (BADGE_HEIGHT + 3), width, height: BADGE_HEIGHT };
    sheet.say(text);
    sheet.thing({ ...box, name: text, description: t('driftHelp') }, () => {
      sheet.shape('pill', box, { fill: 'wait-soft' });
      sheet.text(text, { ...font, x: box.x + 8, y: box.y + 2, maxWidth: width - 16 });
    });
  }
}
