import { Container, Copy, FileText, type LucideIcon } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { clamp, rightOf } from '../../kit/look/geometry.ts';
import type { Outline, Style, Thing } from '../drawing/model.ts';
import { across, ARROW, CARD, down, drawComponent, drawNode, HEADER_HEIGHT } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import { recreatedOf } from './draw-outside.ts';
import type { Scene } from './draw-pods.ts';
import { isRunning } from './machine.ts';
import { isUp, type LocalPod } from './pods.ts';

const GONE = { stroke: 'ink-soft', dashed: true } as const;

function drawPart(sheet: Sheet, part: Thing, outline: Outline, icon: LucideIcon, style: Style): void {
  const { x, y, width, height, name, description = '' } = part;
  const size = height < 84 ? 0 : 32;
  const top = y + (height - size - 38) / 2;
  const text = { x: x + width / 2, align: 'center', maxWidth: width - 4 } as const;
  sheet.thing(part, () => {
    sheet.shape(outline, part, style);
    if (size > 0) sheet.icon(icon, { x: text.x - size / 2, y: top - 2 }, size, 'ink-soft');
    sheet.text(name, { ...text, y: top + size, size: width < 160 ? 13 : 15, bold: true, struck: style === GONE });
    sheet.text(description, { ...text, y: top + size + 21, size: width < 160 ? 12 : 13 });
  });
  sheet.say(`${name}: ${description}`);
}

/** Draws the API server with a static pod's mirror pod, beside the one that the user has just deleted. */
function drawMirror(scene: Scene, { id, record }: LocalPod, height: number): void {
  const { sheet } = scene;
  const t = translate('nodeView');
  const { width } = sheet.room;
  drawComponent(sheet, 'kube-apiserver', { x: 1, y: 1, width: width - 2, height: height + 33 });
  const isNew = recreatedOf(scene, [`pods/${id}`]) !== undefined;
  const box = { x: 0.33 * width, y: 28, width: 0.34 * width, height, name: t('static.object') };
  const old = { ...box, x: 8, width: box.x - 20, description: t('static.deleted') };
  if (isNew) drawPart(sheet, old, 'document', Copy, GONE);
  const description = !record
    ? t('pod.notInApi')
    : isNew
      ? t('static.recreated')
      : record.object.metadata.name!.replace(`-${scene.machine.name}`, '');
  drawPart(sheet, { ...box, description, part: 'machine/mirror' }, 'document', Copy, record ? CARD : GONE);
}

/** Draws one static pod: the kubelet between its manifest and its container, and its mirror pod above them. */
export function drawStaticPod(scene: Scene, pod: LocalPod): void {
  const { sheet, snapshot, machine } = scene;
  const t = translate('nodeView');
  const { width } = sheet.room;
  const height = clamp((sheet.room.height - 96) / 2, 44, 120);
  drawMirror(scene, pod, height);
  const frame = { x: 0, y: height + 48, width, height: HEADER_HEIGHT + height + 16 };
  drawNode(sheet, snapshot.world, machine.name, frame, { note: '' });
  const box = { x: 5, y: frame.y + HEADER_HEIGHT + 8, width: 0.34 * width, height };
  const file = { ...box, name: t('static.file'), description: pod.file!, part: 'machine/manifest' } as const;
  drawPart(sheet, file, 'document', FileText, CARD);
  const running = pod.containers.find(isUp);
  const description = running ? t('static.running', { count: running.attempt }) : t('pod.notRunning');
  const container = { ...box, x: width - box.width - 5, name: t('static.container'), description };
  drawPart(sheet, { ...container, part: 'machine/container' }, 'box', Container, running ? CARD : GONE);
  const [x, y] = [width / 2, box.y + height / 2];
  const kubelet = { x: x - 43, y: y - 16, width: 86, height: 32 };
  const state = isRunning(machine, machine.kubelet) ? 'running' : 'stopped';
  sheet.thing({ ...kubelet, name: 'kubelet', target: { kind: 'actor', key: machine.kubelet.id } }, () =>
    drawComponent(sheet, 'kubelet', kubelet, { state }),
  );
  const arrow = state === 'running' ? ARROW : { ...GONE, arrow: true };
  sheet.line(across(y, rightOf(box), kubelet.x), arrow);
  sheet.line(across(y, rightOf(kubelet), container.x), arrow);
  sheet.line(down(x, kubelet.y, height + 29), arrow);
}
