import type { ObjectRecord } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import { workloadLabel } from '../../../read-cluster/pod-names.ts';
import type { Point } from '../drawing/model.ts';
import { BADGE_HEIGHT, drawBadge } from '../drawing/parts.ts';
import type { Scene } from './draw-block.ts';
import type { Bin } from './facts.ts';
import { resizeText } from './resources.ts';

export const RESIZE_ROW = BADGE_HEIGHT + 22;

const tones = { InProgress: 'wait', Deferred: 'wait', Infeasible: 'bad', Error: 'bad' } as const;

/** A node's pods that are being resized, with the subject last. */
export const resizingOf = ({ blocks }: Bin): ObjectRecord[] =>
  blocks.map(({ pod }) => pod).filter(({ pod }) => pod?.resize);

/** Draws the state of the last of these resizes, `RESIZE_ROW` high, and describes all of them. */
export function drawResizes(
  { sheet, world, facts, labelOf }: Scene,
  pods: readonly ObjectRecord[],
  { x, y, width }: Point & { readonly width: number },
): void {
  const t = translate('capacity');
  const shown = pods.at(-1);
  if (!shown) return;
  const sentences = pods.map((pod) => {
    const { state, message } = pod.pod!.resize!;
    const change = `${pod.object.metadata.name} ${resizeText(pod, facts.resource)}`.trim();
    return `${t(`resize.${state}`)}: ${change}. ${t(`resizeHelp.${state}`)} ${message}`.trim();
  });
  sentences.forEach((sentence) => sheet.say(sentence));
  const { state } = shown.pod!.resize!;
  const name = t('resize.of', { name: shown.object.metadata.name });
  const middle = { x: x + width / 2, align: 'center', maxWidth: width } as const;
  const change = resizeText(shown, facts.resource) + (pods.length > 1 ? ` +${pods.length - 1}` : '');
  const whole = `${labelOf(workloadLabel(world, shown))} ${change}`.trim();
  sheet.thing({ x, y: y + 4, width, height: RESIZE_ROW - 4, name, description: sentences.join(' ') }, () => {
    drawBadge(sheet, t(`resize.${state}`), tones[state], { ...middle, y: y + 4 });
    const text = sheet.widthOf(whole, { size: 12 }) <= width ? whole : change;
    sheet.text(text, { ...middle, y: y + BADGE_HEIGHT + 5, size: 12, paint: tones[state] });
  });
}
