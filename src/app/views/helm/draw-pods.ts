import type { ObjectRecord } from '../../../protocol/index.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { workloadLabel } from '../../../read-cluster/pod-names.ts';
import type { Rect } from '../drawing/model.ts';
import { BADGE_HEIGHT, drawPod } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { HelmFacts } from './facts.ts';
import { CODE, NOTE } from './pieces.ts';
import { listAt, textAt } from './releases.ts';

const GAP = 5;
const TWO_LINES = 36;

const imageOf = ({ object }: ObjectRecord): string =>
  textAt(listAt(object, 'spec.containers')[0], 'image').replaceAll(/^.*\/|@.*/g, '');

function drawReleasePod(sheet: Sheet, { world, removed }: HelmFacts, pod: ObjectRecord, box: Rect): void {
  const t = translate('helmView');
  const [isGone, image, { tone, status }] = [removed.includes(pod), imageOf(pod), podStatusOf(pod)];
  const place = { x: box.x + box.width / 2, align: 'center', maxWidth: box.width - 6 } as const;
  const draw = (): void => {
    const middle = box.y + box.height / 2;
    const name = workloadLabel(world, pod);
    const label = isGone ? t('removed') : tone === 'ok' || status === 'Running' ? name : status;
    const hasLabel = box.height >= TWO_LINES && place.maxWidth >= Math.min(56, sheet.widthOf(label, NOTE));
    if (hasLabel) sheet.text(label, { ...place, y: middle - 16, size: 12, bold: !isGone });
    const tag = sheet.widthOf(image, CODE) <= place.maxWidth ? image : image.replace(/^.*?:/, '');
    sheet.text(tag, { ...CODE, ...place, y: hasLabel ? middle : middle - 8, struck: isGone && !hasLabel });
  };
  drawPod(sheet, world, pod, box, { draw, note: image, ...(isGone && { state: 'gone' }) });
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
  const [left, top] = isRow ? [label.width + 6, 0] : [0, 20];
  const span = area.width - left + GAP;
  const columns = Math.max(4, Math.min(pods.length + removed.length, Math.floor(span / (isRow ? 40 : 80))));
  const slots = isRow ? columns : 2 * columns;
  const shown = [...pods, ...removed].slice(0, showsAll ? Math.max(slots, pods.length) : slots);
  sheet.omit('pods', pods.length - shown.length);
  const height = isRow ? area.height : (area.height - top - GAP) / 2;
  const step = Math.min(120, span / columns);
  // The traces get the second row to themselves if it's free.
  const skipped = isRow ? 0 : Math.max(0, columns - pods.length);
  for (const [index, pod] of shown.entries()) {
    const at = index + (index < pods.length ? 0 : skipped);
    const [x, y] = [area.x + left + (at % columns) * step, area.y + top + Math.floor(at / columns) * (height + GAP)];
    drawReleasePod(sheet, facts, pod, { x, y, width: step - GAP, height });
  }
  return area.y + Math.max(area.height, top + Math.ceil(shown.length / columns) * (height + GAP) - GAP);
}

/** Draws the fields that were changed without Helm, or that a failed revision couldn't change. */
export function drawDrift(sheet: Sheet, { drift }: HelmFacts, top: number, showsAll: boolean): void {
  const t = translate('helmView');
  const shown = showsAll ? drift : drift.slice(0, 1);
  sheet.omit('details', drift.length - shown.length);
  for (const [at, one] of shown.entries()) {
    const [text, font] = [t('drift', one), { ...NOTE, bold: true, paint: 'wait' } as const];
    const width = Math.min(sheet.room.width, sheet.widthOf(text, font) + 16);
    const box = { x: sheet.room.width - width, y: top + 3 + at * (BADGE_HEIGHT + 3), width, height: BADGE_HEIGHT };
    sheet.say(text);
    sheet.thing({ ...box, name: text, description: t('driftHelp') }, () => {
      sheet.shape('pill', box, { fill: 'wait-soft' });
      sheet.text(text, { ...font, x: box.x + 8, y: box.y + 2, maxWidth: width - 16 });
    });
  }
}
