import { isActive } from '../../../read-cluster/pods.ts';
import { translate } from '../../i18n/index.ts';
import { bottomOf, centerOf, equal, rightOf, splitColumns, splitRows } from '../../kit/look/geometry.ts';
import type { Drawing, Figure, Level, Point, Rect } from '../drawing/model.ts';
import { across, NOTE } from '../drawing/parts.ts';
import { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { backendHeight, drawBackend } from './draw-backend.ts';
import { drawSender } from './draw-sender.ts';
import { drawServer, planServer } from './draw-server.ts';
import { webhookFacts, type Sender } from './facts.ts';
import { arrowOf, GAP, type Scene } from './scene.ts';

/** The relative widths of the senders, their arrows, the API server, its call, and the Service. */
const COLUMNS = { wide: [23, 17, 23.5, 15.5, 21], narrow: [31.5, 4, 33, 4, 27.5] } as const;
const WIDE = 680;
/** A lower room, such as a phone's during a test, has no place for a terminating pod above its replacement. */
const LOW = 220;

/** Joins the webhook's pods to the workload that creates them, along `y`. That closes the circle. */
function drawOwnership({ sheet, facts }: Scene, owner: Sender, [from, to]: readonly [Point, Point], y: number): void {
  const t = translate('webhookView');
  const { isDeadlocked } = facts;
  const style = arrowOf(isDeadlocked ? 'bad' : undefined, isDeadlocked);
  const name = `${owner.workload!.object.kind} ${owner.name}`;
  const maxWidth = from.x - to.x - 4 * GAP;
  const label = sheet.text(t('createdBy'), {
    ...NOTE,
    maxWidth,
    x: (from.x + to.x) / 2,
    y: y - 8,
    align: 'center',
  });
  sheet.line([from, ...across(y, from.x, rightOf(label) + GAP)], { ...style, arrow: false });
  sheet.line([...across(y, label.x - GAP, to.x), to], style);
  sheet.say(t('ownedBy', { name }));
}

function drawScene(scene: Scene, count: number, isBrief: boolean): Drawing {
  const { sheet, facts, isWide, isTall } = scene;
  const { room } = sheet;
  // The webhook's own workload is last, next to the line from its pods.
  const senders = facts.senders
    .slice(0, count)
    .sort((a, b) => Number(a.isOwn) - Number(b.isOwn) || a.id.localeCompare(b.id));
  const all = room.height < LOW ? facts.pods.filter(isActive) : facts.pods;
  const pods = all.slice(0, Math.max(facts.missingPods > 0 ? 0 : 1, count - 1));
  sheet.omit('workloads', facts.senders.length - senders.length);
  sheet.omit('pods', all.length - pods.length);
  const last = senders.at(-1)!;
  const footer = !last.isOwn ? 2 : isTall ? 30 : 22;
  const whole = { x: 2, y: 2, width: room.width - 4, height: 0 };
  const [left, , middle, , right] = splitColumns(whole, COLUMNS[isWide ? 'wide' : 'narrow'], 0) as [
    Rect,
    Rect,
    Rect,
    Rect,
    Rect,
  ];
  const server = planServer(scene, middle.width, isBrief);
  const cardHeight = isTall ? 74 : isWide ? 42 : 50;
  // A label of two lines above the first arrow is higher than a low card.
  const inset = isWide && !isTall ? 18 : 0;
  const height = Math.max(
    inset + senders.length * (cardHeight + GAP) - GAP,
    server.height,
    backendHeight(scene, pods.length, right.width),
    Math.min(room.height, Math.max(300, room.height * 0.75)) - footer - whole.y,
  );
  const cards = splitRows({ ...left, y: left.y + inset, height: height - inset }, equal(senders.length), GAP).map(
    (row) => {
      const own = Math.min(row.height, !isWide && row.height >= 82 ? 82 : cardHeight + 8);
      return { ...row, y: row.y + (row.height - own) / 2, height: own };
    },
  );
  senders.forEach((sender, at) => drawSender(scene, sender, cards[at]!, middle.x));
  drawServer(scene, server, { ...middle, height });
  const from = { x: centerOf(right).x, y: drawBackend(scene, pods, { ...right, height }, rightOf(middle)) };
  const to = { x: centerOf(left).x, y: bottomOf(cards.at(-1)!) + 1 };
  if (last.isOwn) drawOwnership(scene, last, [from, to], whole.y + height + footer - 8);
  return sheet.finish();
}

/** One admission webhook, between the requests that it checks and the pods that answer. Undefined if there is none. */
export function webhookFigure(snapshot: Snapshot, chosen?: string): Figure | undefined {
  const facts = webhookFacts(snapshot, chosen);
  if (!facts) return undefined;
  const most = Math.max(facts.senders.length, facts.pods.length + 1);
  const level = (least: number, { isWide = false, isTall = false, isBrief = false }): Level => ({
    minWidth: isWide ? WIDE : 0,
    counts: { least, most },
    draw: (room, count) =>
      drawScene({ sheet: new Sheet(room), world: snapshot.world, facts, isWide, isTall }, count, isBrief),
  });
  return {
    subject: facts.webhook.id,
    levels: [
      level(6, { isWide: true, isTall: true }),
      level(2, { isWide: true }),
      level(1, {}),
      level(1, { isBrief: true }),
    ],
  };
}
