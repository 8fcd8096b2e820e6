// One of a Secret's values as the API server hands it out, and what a user and a pod make of it.
import { FileLock } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import type { World } from '../../state/index.ts';
import type { Figure, Rect } from '../drawing/model.ts';
import { ARROW, CARD, down, drawComponent, drawPod, drawTitle, NOTE } from '../drawing/parts.ts';
import { decode, oneLine } from '../drawing/values.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import type { ConfigFacts } from './config-facts.ts';

const LINK = { ...ARROW, stroke: 'ink-soft' } as const;
const [MAX_WIDTH, GAP] = [520, 20];

interface Value {
  readonly name: string;
  readonly encoded: string;
  /** Undefined during a question. */
  readonly decoded: string | undefined;
}

function drawServer(sheet: Sheet, secret: string, { name, encoded }: Value, box: Rect): void {
  const title = translate('dataView')('encoding.server');
  const description = `Secret ${secret}, ${name}: ${encoded}`;
  const document = { x: box.x + 136, y: box.y + 6, width: box.width - 142, height: box.height - 12 };
  sheet.say(`${title}: ${description}`);
  sheet.thing({ ...box, name: title, description, part: 'config/server' }, () => {
    drawComponent(sheet, 'kube-apiserver', box);
    sheet.shape('document', document, CARD);
    drawTitle(sheet, [FileLock, 'ink-soft'], `Secret ${secret}`, document);
    sheet.text(`${name}: ${encoded}`, { x: document.x + 9, y: box.y + 32, mono: true, maxWidth: document.width - 14 });
  });
}

/** The encoded value, and under it the decoded one. */
function drawDecoding(sheet: Sheet, { encoded, decoded }: Value, how: string, box: Rect): void {
  const [x, maxWidth] = [box.x + 12, box.width - 24];
  const font = { mono: true, bold: true, size: 15, paint: 'ink' } as const;
  const tag = { x, y: box.y + box.height - 32, width: maxWidth, height: 25 };
  const isOpen = decoded === undefined;
  sheet.text(encoded, { x: x + 7, y: box.y + 26, maxWidth: maxWidth - 14, ...font });
  sheet.line(down(x + 14, box.y + 46, tag.y), { ...LINK, dashed: isOpen });
  if (!isOpen) sheet.text(how, { x: x + 26, y: (box.y + 46 + tag.y) / 2 - 8, maxWidth: maxWidth - 20, ...NOTE });
  sheet.shape('box', tag, { fill: isOpen ? 'card' : 'accent-soft', stroke: 'ink-soft', dashed: isOpen, radius: 6 });
  sheet.text(decoded ?? '?', { x: x + 7, y: tag.y + 3, maxWidth: maxWidth - 14, ...font });
  sheet.say(isOpen ? `${encoded} → ?` : `${encoded} → ${decoded} (${how})`);
}

function drawEncoding(sheet: Sheet, world: World, facts: ConfigFacts, value: Value, air: number): void {
  const t = translate('dataView');
  const center = sheet.room.width / 2;
  const width = (Math.min(MAX_WIDTH, sheet.room.width - 8) - GAP) / 2;
  const server = { x: center - 165, y: 1, width: 330, height: 60 };
  const user = { x: center - GAP / 2 - width, y: 75 + 2 * air, width, height: 96 + air };
  const own = { ...user, x: center + GAP / 2 };
  const pod = facts.readers[0]?.record;
  drawServer(sheet, facts.name, value, server);
  for (const { x, y } of pod ? [user, own] : [user]) {
    const from = { x: center + Math.sign(x - center) * 70, y: server.y + server.height };
    sheet.line([from, { x: x + width / 2, y }], { ...LINK, curve: 'y' });
  }
  sheet.say(t('encoding.user'));
  sheet.thing({ ...user, name: t('encoding.user'), part: 'config/user' }, () => {
    drawComponent(sheet, 'kubectl', user, { label: t('encoding.user') });
    drawDecoding(sheet, value, 'base64 -d', user);
  });
  if (pod) {
    const name = shortPodName(pod.object.metadata.name!);
    const draw = (): void => {
      sheet.text(name, { x: own.x + 9, y: own.y + 5.5, bold: true, maxWidth: width - 18 });
      drawDecoding(sheet, value, t('encoding.kubelet'), own);
    };
    sheet.say(name);
    drawPod(sheet, world, pod, own, { isOpen: true, draw });
  }
}

/** This shows a Secret's value, so it's drawn only for a step that names the Secret, `kube-apiserver` and `kubectl`. */
export function encodingFigure(facts: ConfigFacts, { world, shown = [], offered = [] }: Snapshot): Figure | undefined {
  const isAsked = [`secret/${facts.name}`, 'kube-apiserver', 'kubectl'].every((name) => shown.includes(name));
  const [entry] = Object.entries<string>(world.object(facts.key)?.object['data'] ?? {});
  if (facts.kind !== 'Secret' || !isAsked || !entry) return undefined;
  const [name, encoded] = entry;
  const isQuestion = offered.length > 0 || shown.some((one) => one.startsWith('config/'));
  const value = { name, encoded: oneLine(encoded), decoded: isQuestion ? undefined : oneLine(decode(encoded)) };
  return {
    subject: `${facts.key} encoding`,
    levels: [20, 0].map((air) => ({ draw: onSheet((sheet) => drawEncoding(sheet, world, facts, value, air)) })),
  };
}
