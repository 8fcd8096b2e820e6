import { PowerOff } from 'lucide-react';
import type { WebhookRequest } from '../../../protocol/index.ts';
import { podStateOf } from '../../../read-cluster/pod-status.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { translate } from '../../i18n/index.ts';
import { bottomOf, centerOf, equal, rightOf, splitColumns } from '../../kit/look/geometry.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { Rect } from '../drawing/model.ts';
import { across, CARD, LABEL, NOTE } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import type { Sender } from './facts.ts';
import { arrowOf, drawOutcome, type Outcome, type Scene } from './scene.ts';

const MAX_SLOTS = 10;
const SLOTS_FROM_HEIGHT = 70;

function outcomeOf(request: WebhookRequest | undefined, isBrief = false): Outcome {
  const t = translate('webhookView');
  if (!request) return { text: t('result.none') };
  const { result, refusals, code = 0, stores } = request;
  if (result === 'waiting') return { text: t('result.waiting'), tone: 'wait' };
  if (result === 'refused') return { text: t('result.refused') + (refusals > 1 ? ` ×${refusals}` : ''), tone: 'bad' };
  if (code >= 400) return { text: t('result.failed'), tone: 'bad' };
  if (result === 'unchecked') return { text: t('result.unchecked'), tone: 'wait' };
  if (result === 'allowed') return { text: t(stores && code > 0 ? 'result.stored' : 'result.allowed'), tone: 'ok' };
  return { text: isBrief ? t('result.skipped') : t('result.skippedBy', { field: result }), tone: 'ok' };
}

/** One slot for each pod that a workload should have, with the pod's node if that fits. */
function drawSlots({ sheet, world }: Scene, { pods, wanted = 0 }: Sender, row: Rect): void {
  const count = Math.max(wanted, pods.length);
  if (count > MAX_SLOTS) return;
  const sorted = pods.toSorted((a, b) => nodeNameOf(a).localeCompare(nodeNameOf(b)));
  for (const [at, box] of splitColumns(row, equal(Math.max(3, count)), 3)
    .slice(0, count)
    .entries()) {
    const pod = sorted[at];
    if (!pod) {
      sheet.shape('box', box, { stroke: 'bad-fill', dashed: true, radius: 5 });
      continue;
    }
    const [node, { x, y }, paint] = [nodeNameOf(pod), centerOf(box), `workload:${versionOf(pod)}` as const];
    const isDead = podStateOf(world, pod) === 'dead';
    if (!isDead) sheet.shape('box', box, { fill: paint, opacity: 0.2, radius: 5 });
    sheet.shape('box', box, { stroke: isDead ? 'ink-faint' : paint, radius: 5 });
    if (isDead) sheet.icon(PowerOff, { x: x - 6, y: y - 6 }, 12, 'ink-soft');
    else if (sheet.widthOf(node, NOTE) <= box.width - 2) sheet.text(node, { size: 12, x, y: y - 8, align: 'center' });
  }
}

/** Draws a sender's card, and its latest request as an arrow that ends at `toX`. */
export function drawSender(scene: Scene, sender: Sender, box: Rect, toX: number): void {
  const t = translate('webhookView');
  const { sheet, facts, isWide } = scene;
  const { id, workload, pods, wanted, request } = sender;
  const name = workload ? `${workload.object.kind} ${sender.name}` : sender.name;
  const detail = wanted === undefined ? (request?.action ?? '') : t('pods', { have: pods.length, count: wanted });
  const outcome = outcomeOf(request, !isWide);
  const description = [detail, outcomeOf(request).text].filter(Boolean).join(', ');
  const isInDeadlock = facts.isDeadlocked && sender.isOwn;
  const middle = centerOf(box).y;
  sheet.line(across(middle, rightOf(box), toX - 1), arrowOf(outcome.tone, isInDeadlock));
  if (isWide) drawOutcome(scene, outcome, { x: rightOf(box) + 3, y: middle, width: toX - rightOf(box) - 8 });
  const target = workload && { target: objectTarget(id) };
  sheet.thing({ ...box, name, description, part: `webhook/from-${sender.name}`, ...target }, () => {
    const [hasSlots, pad] = [box.height >= SLOTS_FROM_HEIGHT && wanted !== undefined, isWide ? 9 : 6];
    const line = { x: box.x + pad, maxWidth: box.width - 2 * pad };
    const y = middle - (isWide ? 18 : 24) - (hasSlots ? 13 : 0);
    const font = { size: isWide ? 15 : 12, bold: true } as const;
    sheet.shape('box', box, CARD);
    const title = sheet.text(sheet.widthOf(name, font) <= line.maxWidth ? name : sender.name, { ...line, ...font, y });
    const paint = pods.length < (wanted ?? 0) ? 'bad' : 'ink-soft';
    const next = bottomOf(sheet.text(detail, { ...line, size: 12, y: bottomOf(title), paint }));
    if (hasSlots)
      drawSlots(scene, sender, { x: line.x, y: next + (isWide ? 4 : 19), width: line.maxWidth, height: 22 });
    if (!isWide)
      sheet.text(outcome.text, { ...line, y: next, ...(outcome.tone ? { ...LABEL, paint: outcome.tone } : NOTE) });
  });
  sheet.say(`${name}: ${description}`);
  const nodes = [...new Set(pods.map(nodeNameOf))].filter(Boolean).sort();
  if (nodes.length > 0 && pods.length <= MAX_SLOTS) sheet.say(t('podsOn', { name, nodes: nodes.join(', ') }));
}
