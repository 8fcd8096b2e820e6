import { translate } from '../../i18n/index.ts';
import { requirementsOf, type Selector } from '../../../read-cluster/selectors.ts';
import { sum } from '../../kit/look/geometry.ts';
import { lineHeight } from '../drawing/measure.ts';
import type { Font, Paint, Rect } from '../drawing/model.ts';
import { drawComponent, HEADER_HEIGHT } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import type { Webhook } from './facts.ts';
import type { Scene } from './scene.ts';

interface Field {
  readonly name: string;
  readonly value: string;
}

interface Line extends Font {
  readonly text: string;
  readonly paint: Paint;
  /** Whether it starts a field. */
  readonly isFirst?: boolean;
}

export interface ServerPlan {
  readonly lines: readonly Line[];
  readonly height: number;
}

/** In a lower room, only the description has the webhook's name. */
const NAMED_FROM_HEIGHT = 260;

const selectorText = (selector: Selector = {}): string =>
  requirementsOf(selector)
    .map(({ text }) => text)
    .join(', ');

function fieldsOf({ spec }: Webhook): Field[] {
  const t = translate('webhookView');
  const rules = (spec.rules ?? []).map(
    ({ operations = [], resources = [] }) => `${operations.join(', ')} ${resources.join(', ')}`,
  );
  return [
    { name: 'rules', value: rules.join('; ') || t('noRules') },
    { name: 'namespaceSelector', value: selectorText(spec.namespaceSelector) },
    { name: 'objectSelector', value: selectorText(spec.objectSelector) || t('anyLabels') },
    { name: 'matchConditions', value: (spec.matchConditions ?? []).map(({ name }) => name).join(', ') },
    { name: 'failurePolicy', value: spec.failurePolicy ?? 'Fail' },
  ].filter(({ value }) => value !== '');
}

const padOf = ({ isWide }: Scene): number => (isWide ? 7 : 3);
const headerOf = ({ isTall }: Scene): number => HEADER_HEIGHT + (isTall ? 4 : 0);
const heightOf = (lines: readonly Line[]): number => sum(lines.map(lineHeight));

/** Breaks the webhook's fields into lines. With `isBrief`, each value gets one, and only the first and last fields stay. */
export function planServer(scene: Scene, width: number, isBrief: boolean): ServerPlan {
  const { sheet, facts, isWide, isTall } = scene;
  const inner = width - 4 * padOf(scene);
  const all = fieldsOf(facts.webhook);
  const fields = isBrief ? [all[0]!, all.at(-1)!] : all;
  sheet.omit('details', all.length - fields.length);
  const font = { size: isTall ? 15 : isWide ? 13 : 12, bold: true, paint: 'ink' } as const;
  const lines = fields.flatMap(({ name, value }): Line[] => [
    { text: name, size: 12, mono: isWide, paint: 'ink-soft', isFirst: true },
    ...(isBrief ? [value] : sheet.wrap(value, inner, font)).map((text) => ({ text, ...font })),
  ]);
  if (isTall || (!isBrief && sheet.room.height >= NAMED_FROM_HEIGHT))
    lines.unshift(
      {
        text: translate('webhookView')(isWide ? facts.webhook.stage : 'subject'),
        size: 12,
        paint: 'ink-soft',
        isFirst: true,
      },
      {
        text: isWide ? facts.webhook.spec.name : facts.webhook.spec.name.split('.')[0]!,
        ...font,
        size: isWide ? 13 : 12,
      },
    );
  return { lines, height: headerOf(scene) + heightOf(lines) + 2 * padOf(scene) + (isTall ? 16 : 2) };
}

/** Draws the API server, with the webhook's configuration inside it. */
export function drawServer(scene: Scene, { lines }: ServerPlan, box: Rect): void {
  const t = translate('webhookView');
  const { sheet, facts } = scene;
  const { webhook } = facts;
  const [pad, header] = [padOf(scene), headerOf(scene)];
  drawComponent(sheet, 'kube-apiserver', box);
  const page = { x: box.x + pad, y: box.y + header, width: box.width - 2 * pad, height: box.height - header - pad };
  const name = `${t(webhook.stage)} ${webhook.spec.name}`;
  const fields = fieldsOf(webhook).map((field) => `${field.name}: ${field.value}.`);
  const description = [...fields, t(webhook.spec.failurePolicy === 'Ignore' ? 'ignores' : 'fails')].join(' ');
  sheet.thing({ ...page, name, description, target: objectTarget(webhook.key), part: 'webhook/configuration' }, () => {
    sheet.shape('document', page, { fill: 'well', stroke: 'edge' });
    const gap = (page.height - heightOf(lines)) / (lines.filter(({ isFirst }) => isFirst).length + 1);
    let { y } = page;
    for (const { text, isFirst, ...look } of lines) {
      if (isFirst) y += gap;
      y += sheet.text(text, { ...look, x: page.x + pad, y, maxWidth: page.width - 2 * pad }).height;
    }
  });
  sheet.say(`${t('server')}, ${name}. ${description}`);
}
