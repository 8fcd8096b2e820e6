// The right side of the picture: the call, the webhook's Service or URL, and its pods.
import type { ObjectRecord } from '../../../protocol/index.ts';
import { isPoweredOff, nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { translate } from '../../i18n/index.ts';
import { bottomOf, centerOf, inset } from '../../kit/look/geometry.ts';
import type { Rect } from '../drawing/model.ts';
import { across, down, drawNode, drawPod, HEADER_HEIGHT, LABEL, NOTE } from '../drawing/parts.ts';
import { objectTarget } from '../drawing/values.ts';
import type { WebhookFacts } from './facts.ts';
import { arrowOf, drawOutcome, GAP, type Outcome, type Scene } from './scene.ts';

const SERVICE_HEIGHT = 40;
const POD_HEIGHT = 38;
const ARROW_LENGTH = 14;

/** The latest call loses its color once the Service has changed so that the next one would end differently. */
function callOf({ lastCall, endpoints, webhook }: WebhookFacts): Outcome {
  const t = translate('webhookView');
  const call = lastCall?.call;
  if (!call) return { text: t('call.none') };
  const text = t(`call.${call}`, { seconds: webhook.spec.timeoutSeconds ?? 10 });
  if (call === 'waiting') return { text, tone: 'wait' };
  if (call === 'allowed') return { text, tone: webhook.service && !endpoints ? undefined : 'ok' };
  const isRepaired = (call === 'no-endpoints' && endpoints) || (call === 'no-service' && endpoints !== undefined);
  return { text, tone: isRepaired ? undefined : 'bad' };
}

const hasEmptySlot = ({ missingPods, pods, endpoints }: WebhookFacts): boolean =>
  missingPods > 0 || (endpoints === 0 && pods.length === 0);

const podHeight = ({ isTall }: Scene): number => POD_HEIGHT + (isTall ? HEADER_HEIGHT + GAP : 0);
const slotHeight = ({ isTall }: Scene): number => (isTall ? 56 : POD_HEIGHT);

/** The height above the Service, for the call's label. */
const labelHeight = ({ sheet, facts, isWide }: Scene, width: number): number =>
  isWide ? 18 : 20 + 16 * sheet.wrap(callOf(facts).text, width, LABEL).length;

const stackHeight = (scene: Scene, pods: number): number =>
  pods * (podHeight(scene) + GAP) + (hasEmptySlot(scene.facts) ? slotHeight(scene) + GAP : 0) - GAP;

export const backendHeight = (scene: Scene, pods: number, width: number): number =>
  labelHeight(scene, width) + SERVICE_HEIGHT + ARROW_LENGTH + stackHeight(scene, pods);

function drawCall(scene: Scene, fromX: number, service: Rect): void {
  const t = translate('webhookView');
  const { sheet, facts, isWide } = scene;
  const [outcome, { y }] = [callOf(facts), centerOf(service)];
  sheet.line(across(y, fromX, service.x - 1), arrowOf(outcome.tone, facts.isDeadlocked));
  const line = isWide ? { x: fromX + 3, y, width: service.x - fromX - 10 } : service;
  const top = drawOutcome(scene, outcome, line);
  if (facts.lastCall)
    sheet.text(t('lastCall'), { ...NOTE, x: line.x + line.width / 2, y: isWide ? y + 6 : top - 16, align: 'center' });
  sheet.say(facts.lastCall ? `${t('lastCall')}: ${outcome.text}` : outcome.text);
}

/** Centers a title and a note in a box. */
function drawCaption(
  { sheet, isWide }: Scene,
  box: Rect,
  [title, note]: readonly [string, string],
  isBad: boolean,
): void {
  const { x, y } = centerOf(box);
  const line = { x, align: 'center', maxWidth: box.width - 6 } as const;
  sheet.text(title, { ...line, y: y - 17, size: isWide ? 13 : 12, bold: true, paint: isBad ? 'bad' : 'ink' });
  sheet.text(note, { ...line, ...NOTE, y });
  sheet.say(`${title}: ${note}`);
}

function drawService(scene: Scene, box: Rect): void {
  const t = translate('webhookView');
  const { sheet, facts } = scene;
  const { endpoints } = facts;
  const { service, spec } = facts.webhook;
  const name = service ? `Service ${splitObjectKey(service).name}` : 'URL';
  const description =
    spec.clientConfig.url ?? (endpoints === undefined ? t('notFound') : t('endpoints', { count: endpoints }));
  const isBad = service !== undefined && !endpoints;
  const target = endpoints !== undefined && { target: objectTarget(service!) };
  sheet.thing({ ...box, name, description, part: 'webhook/service', ...target }, () => {
    sheet.shape(service ? 'pill' : 'box', box, {
      fill: 'card',
      stroke: isBad ? 'bad-fill' : 'ink-soft',
      dashed: Boolean(service),
    });
    drawCaption(scene, box, [name, description.replace('https://', '')], isBad);
  });
}

function drawPodOnNode({ sheet, world, isTall }: Scene, pod: ObjectRecord, box: Rect): void {
  const [node, { name, status }] = [nodeNameOf(pod), podStatusOf(pod)];
  const power = isPoweredOff(world, node) ? translate('views')('noPower') : '';
  sheet.say(`${name}: ${[status, node, power].filter(Boolean).join(', ')}`);
  if (!node) return drawPod(sheet, world, pod, box);
  if (!isTall) return drawPod(sheet, world, pod, box, { detail: status === 'Running' ? node : status, note: node });
  drawNode(sheet, world, node, box);
  drawPod(sheet, world, pod, inset({ ...box, y: box.y + HEADER_HEIGHT, height: POD_HEIGHT }, GAP, 0));
}

/** The place of the pods that don't exist, with the number of nodes that could run them. */
function drawEmptySlot(scene: Scene, box: Rect): void {
  const t = translate('webhookView');
  const { sheet, world, facts } = scene;
  const name = facts.missingPods > 0 ? t('missing', { count: facts.missingPods }) : t('noPod');
  const ready = world.machinesByRole
    .keys('worker')
    .filter((node) => nodeHealthOf(world.object(`nodes/${node}`)).tone === 'ok');
  const description = t('nodes', { count: ready.length });
  sheet.thing({ ...box, name, description, part: 'webhook/missing-pod' }, () => {
    sheet.shape('box', box, { stroke: 'bad-fill', dashed: true });
    drawCaption(scene, box, [name, description], true);
  });
}

/** Draws the call from `fromX`, and what it goes to in a column. Returns the bottom of the last pod. */
export function drawBackend(scene: Scene, pods: readonly ObjectRecord[], column: Rect, fromX: number): number {
  const { sheet, facts } = scene;
  const spare = column.height - backendHeight(scene, pods.length, column.width);
  const service = { ...column, y: column.y + labelHeight(scene, column.width) + spare / 4, height: SERVICE_HEIGHT };
  drawCall(scene, fromX, service);
  drawService(scene, service);
  if (pods.length === 0 && !hasEmptySlot(facts)) return bottomOf(service);
  const [{ x }, top] = [centerOf(column), bottomOf(service) + ARROW_LENGTH + spare / 3];
  const tone = facts.endpoints === 0 ? 'bad' : callOf(facts).tone;
  sheet.line(down(x, bottomOf(service), top - 1), arrowOf(tone, facts.isDeadlocked));
  const yOf = (at: number): number => top + at * (podHeight(scene) + GAP);
  pods.forEach((pod, at) => drawPodOnNode(scene, pod, { ...column, y: yOf(at), height: podHeight(scene) }));
  if (hasEmptySlot(facts)) drawEmptySlot(scene, { ...column, y: yOf(pods.length), height: slotHeight(scene) });
  return top + stackHeight(scene, pods.length);
}
