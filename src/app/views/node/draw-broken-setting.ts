import { FileText, FileX, Plug, Unplug } from 'lucide-react';
import type { HostRecord } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import { clamp } from '../../kit/look/geometry.ts';
import { componentIcon } from '../../kit/look/component-icons.ts';
import type { Rect } from '../drawing/model.ts';
import { ARROW, CARD, down, drawComponent, drawNode, HEADER_HEIGHT, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { drawFolder } from './draw-disk.ts';
import type { Scene } from './draw-pods.ts';

type Setting = NonNullable<HostRecord['brokenSetting']>;

/** Draws what a setting asks for in the right half of a directory or of etcd, and what is there in the left half. */
function drawPlace(sheet: Sheet, { component, place, wanted, found }: Setting, box: Rect): void {
  const t = translate('nodeView');
  const isFile = component === 'kubelet';
  if (isFile) drawFolder(sheet, place, box);
  else drawComponent(sheet, 'etcd', box, { label: place });
  const slots = [
    ...found.slice(0, 1).map((name) => [0, name, 'ok', isFile ? FileText : Plug] as const),
    [1, wanted, 'bad', isFile ? FileX : Unplug] as const,
  ];
  for (const [column, name, tone, icon] of slots) {
    const slot = {
      x: box.x + 6 + (column * box.width) / 2,
      y: box.y + 28,
      width: box.width / 2 - 12,
      height: box.height - 40,
    };
    const note = t(`setting.${component}.${tone}`);
    const [y, text] = [slot.y + slot.height / 2, { x: slot.x + 30, maxWidth: slot.width - 32, paint: tone }];
    sheet.shape('box', slot, { fill: `${tone}-soft`, stroke: tone, dashed: tone === 'bad' });
    sheet.icon(icon, { x: slot.x + 5, y: y - 10 }, 20, tone);
    sheet.text(name, { ...text, y: y - 18, size: slot.width < 200 ? 12 : 15, mono: true, bold: true });
    sheet.text(note, { ...text, y: y + 2, size: 12 });
    sheet.say(`${place}, ${name}: ${note}`);
  }
}

/** Draws a setting in its file, and an arrow from it to the file or the port that isn't there. */
export function drawBrokenSetting({ sheet, snapshot, machine }: Scene, setting: Setting): void {
  const { component, file, name, value } = setting;
  const { width } = sheet.room;
  const spare = clamp((sheet.room.height - 200) / 3, 0, 36);
  const frame = { x: 0, y: 0, width, height: 198 + 3 * spare };
  drawNode(sheet, snapshot.world, machine.name, frame, { note: '' });
  const page = { x: 6, y: HEADER_HEIGHT + 4, width: width - 12, height: 58 + spare };
  const text = { x: 12, maxWidth: width - 26, mono: true, size: width > 500 && spare > 20 ? 18 : 12 } as const;
  sheet.shape('document', page, CARD);
  sheet.text(file, { ...text, y: page.y + 4, ...NOTE });
  sheet.text(name, { ...text, y: page.y + 21 + spare / 4 });
  sheet.text(value, { ...text, y: page.y + 38 + spare / 2, bold: true, paint: 'bad' });
  const from = page.y + page.height;
  const place = { ...page, y: from + 22 + spare, height: 80 + spare };
  const failure = translate('nodeView')('setting.fails', { component });
  sheet.say(`${file}: ${name} ${value}. ${failure}`);
  drawPlace(sheet, setting, place);
  const [x, y] = [0.8 * width, (from + place.y) / 2 - 9];
  sheet.line(down(x, from, place.y + 27), { ...ARROW, stroke: 'bad-fill' });
  const label = sheet.text(failure, {
    x: x - 10,
    y,
    align: 'end',
    size: 15,
    bold: true,
    paint: 'bad',
    maxWidth: x - 36,
  });
  sheet.icon(componentIcon(component), { x: label.x - 21, y: y + 1 }, 17, 'bad');
}
