import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { clamp, rightOf } from '../../kit/look/geometry.ts';
import type { Figure, Level, Rect } from '../drawing/model.ts';
import { across, ARROW, CARD, down, drawBadge, drawPod, LABEL, NOTE } from '../drawing/parts.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { drawKeyHistory, KEY_HISTORY_HEIGHT } from './draw-key-history.ts';
import { drawEtcd, drawKeys, drawValue, KEY_ROW, KEYS_BOTTOM, KEYS_TOP, type Keys } from './draw-keys.ts';
import { drawLeaders, drawMemberRevisions, drawMembers, drawQuorum } from './draw-members.ts';
import { drawReason, hasReason } from './draw-reason.ts';
import { drawCommand, drawServer, drawServerName, drawStorageLink, outcomeOf, type Detail } from './draw-stages.ts';
import { drawWatchers, drawWatchTimeline, lanesOf } from './draw-watches.ts';
import { etcdOf, type Etcd, type Member } from './members.ts';
import { hasFailed, isRead, latestRequest, objectKeyOf, withoutCommand, type LatestRequest } from './request.ts';
import { keyHistories, type Version } from './revisions.ts';

/** What gets the room, by its name in a step's `show`. */
export const FOCUSES = {
  'kube-apiserver/stages': 'stages',
  'etcd/keys': 'keys',
  watch: 'watch',
  leader: 'leader',
} as const;
export type Focus = (typeof FOCUSES)[keyof typeof FOCUSES];

export interface Options {
  /** Default: whatever is in trouble, or else an overview. */
  readonly focus?: Focus | undefined;
  readonly selected?: Pick<Version, 'key' | 'revision'> | undefined;
  readonly onSelect?: (version: Version) => void;
  /** Stops or starts an etcd member. Without it, the members have no buttons. */
  readonly onToggle?: ((member: Member) => void) | undefined;
}

interface Facts {
  readonly snapshot: Snapshot;
  readonly request: LatestRequest;
  readonly etcd: Etcd;
  readonly options: Options;
}

const LINK = 22;
const SIDE = 236;
const VALUE_HEIGHT = 136;
/** etcd's header gives the number of all keys. */
const MAX_KEYS = 12;
/** The width at which the stages fit in a row, and etcd fits beside the watches. */
const WIDE = 620;

function keysOf({ snapshot, request: { report }, options }: Facts, count: number): Keys {
  const wanted = [...snapshot.subjects, ...(report ? [objectKeyOf(report)] : [])];
  const { selected: chosen, onSelect = () => {} } = options;
  const usual = keyHistories(snapshot, wanted, count);
  const isMissing = chosen !== undefined && !usual.some(({ key }) => key === chosen.key);
  const histories = isMissing ? keyHistories(snapshot, [chosen.key, ...wanted], count) : usual;
  const picked = histories
    .find(({ key }) => key === chosen?.key)
    ?.versions.find(({ revision }) => revision === chosen!.revision);
  // After the subject, the keys are in a fixed order, so that a write doesn't move them.
  const sorted = [...histories.slice(0, 1), ...histories.slice(1).sort((a, b) => (a.path < b.path ? -1 : 1))];
  const versions = histories[0]?.versions ?? [];
  // A write at the very moment that is shown comes before the one that the user's request made.
  const written =
    versions.find(({ atUs }) => atUs === snapshot.atUs) ??
    versions.find(({ atUs }) => report?.verb !== 'get' && atUs >= (report?.atUs ?? Infinity));
  return { atUs: snapshot.atUs, histories: sorted, selected: picked ?? written ?? versions.at(-1), onSelect };
}

function levelOf(isNarrow: boolean, least: number, most: number, draw: (sheet: Sheet, count: number) => void): Level {
  return { minWidth: isNarrow ? 0 : WIDE, counts: { least, most }, draw: onSheet(draw) };
}

function drawPort(sheet: Sheet, x: number, y: number): void {
  const port = translate('controlPlaneView')('etcd.port');
  sheet.text(port, { x: x - 10, y: y + 2, align: 'end', ...NOTE });
}

/** What goes with etcd's keys: the selected value and all watches, the value and some watches, one of them, or none. */
type Side = 'all' | 'both' | 'one' | 'none';

/** Draws etcd's keys, with the selected value and the watches beside them or under them. */
function drawStore(
  sheet: Sheet,
  facts: Facts,
  keys: Keys,
  layout: { top: number; isNarrow: boolean; side: Side },
): void {
  const { snapshot, request, etcd, options } = facts;
  const { top, isNarrow, side } = layout;
  const { width, height } = sheet.room;
  const store = {
    x: 1,
    y: top + LINK,
    width: width - 2 - (isNarrow ? 0 : SIDE + 12),
    height: KEYS_TOP + KEYS_BOTTOM + keys.histories.length * KEY_ROW,
  };
  drawStorageLink(sheet, request, { x: store.width / 2, y: top }, LINK);
  drawPort(sheet, store.width / 2, top);
  drawKeys(sheet, etcd, keys, store);
  const hasMembers = options.focus === 'keys' && etcd.members.length > 1;
  const bottom = hasMembers ? drawMemberRevisions(sheet, etcd, store) : store.y + store.height;
  const wantsValue = options.focus === 'keys' || options.selected !== undefined;
  const hasValue = side === 'one' ? wantsValue : side !== 'none';
  const hasWatches = side === 'one' ? !wantsValue : side !== 'none';
  sheet.omit('details', Number(!hasValue && keys.selected !== undefined) + Number(!hasWatches));
  const area = isNarrow ? { x: 1, y: bottom + 8, width: width - 2 } : { x: width - SIDE, y: top + 6, width: SIDE - 1 };
  const watches = { ...area, height: side === 'all' ? Infinity : height - area.y - (hasValue ? VALUE_HEIGHT + 8 : 0) };
  const y = hasWatches ? drawWatchers(sheet, snapshot, keys.selected, watches, isNarrow ? area.y : top) + 8 : area.y;
  if (hasValue)
    drawValue(sheet, etcd, keys, { ...area, y, height: hasWatches ? VALUE_HEIGHT : Math.max(100, height - y) });
}

/** Draws the command and the API server. Returns the bottom. */
function drawRequest(sheet: Sheet, { request }: Facts, stages: Detail): number {
  if (stages === 'folded') sheet.omit('details');
  return drawServer(sheet, request, drawCommand(sheet, request), stages);
}

/** Only the way through the API server. */
const stagesLevel = (facts: Facts, stages: Detail): Level =>
  levelOf(true, 0, 0, (sheet) => (drawRequest(sheet, facts, stages), sheet.omit('details')));

/** Only etcd's keys and the selected value. */
const valueLevel = (facts: Facts, most: number): Level =>
  levelOf(true, 1, most, (sheet, count) => {
    const keys = keysOf(facts, count);
    const store = { x: 1, y: 1, width: sheet.room.width - 2, height: KEYS_TOP + KEYS_BOTTOM + count * KEY_ROW };
    const y = store.height + 5;
    drawKeys(sheet, facts.etcd, keys, store);
    drawValue(sheet, facts.etcd, keys, { ...store, y, height: Math.max(84, sheet.room.height - y) });
    sheet.omit('keys', most - count);
    // The API server and the watches.
    sheet.omit('details', 2);
  });

/** The values of the one key that a step is about. Undefined if it names none. */
function keyHistoryLevels(facts: Facts): Level[] | undefined {
  const keys = keysOf(facts, 1);
  if (!facts.snapshot.subjects.includes(keys.histories[0]?.key ?? '')) return undefined;
  // The key's last write may not be the user's, so their request isn't drawn.
  return [true, false].map((hasServer) =>
    levelOf(true, 0, 0, (sheet) => {
      const { width, height } = sheet.room;
      const top = hasServer ? drawServerName(sheet, facts.request) : 0;
      if (hasServer) {
        sheet.line(down(width / 2, top, top + LINK), ARROW);
        drawPort(sheet, width / 2, top);
      } else sheet.omit('details');
      const y = hasServer ? top + LINK : 1;
      const store = { x: 1, y, width: width - 2, height: clamp(height - y - 2, KEY_HISTORY_HEIGHT, 260) };
      drawKeyHistory(sheet, facts.etcd, keys, store);
    }),
  );
}

function storeLevels(facts: Facts): Level[] {
  const { focus } = facts.options;
  const most = keysOf(facts, MAX_KEYS).histories.length;
  const level = (isNarrow: boolean, stages: Detail, side: Side, least: number): Level =>
    levelOf(isNarrow, least, most, (sheet, count) => {
      sheet.omit('keys', most - count);
      drawStore(sheet, facts, keysOf(facts, count), { top: drawRequest(sheet, facts, stages), isNarrow, side });
    });
  const isAboutKeys = focus === 'keys';
  return [
    level(false, 'questions', 'all', isAboutKeys ? most : 4),
    ...(isAboutKeys
      ? [level(false, 'folded', 'both', 2)]
      : [level(false, 'questions', 'both', 2), level(false, 'questions', 'one', 2), level(false, 'gates', 'one', 1)]),
    level(false, 'folded', 'one', 1),
    level(true, 'list', 'all', most),
    ...(isAboutKeys
      ? [level(true, 'folded', 'one', 2), valueLevel(facts, most)]
      : [level(true, 'list', 'none', 1), stagesLevel(facts, 'list')]),
    stagesLevel(facts, 'folded'),
  ];
}

/** Draws the object that a request wrote, beside etcd. A pod has its current status. */
function drawStored(sheet: Sheet, { snapshot: { world }, request: { report } }: Facts, store: Rect): void {
  const isWritten = report?.code !== undefined && !isRead(report) && !hasFailed(report) && !report.isDryRun;
  const record = isWritten && world.object(objectKeyOf(report));
  if (!record) return;
  const [x, height] = [Math.max(1, store.x - 220), Math.min(52, store.height)];
  const box = { x, y: store.y + (store.height - height) / 2, width: Math.min(180, store.x - x - 12), height };
  const detail = report.resource === 'pods' ? podStatusOf(record).status : String(record.object['kind']);
  sheet.line(across(box.y + box.height / 2, store.x, rightOf(box)));
  sheet.say(`${report.name}: ${detail}`);
  if (report.resource === 'pods') return drawPod(sheet, world, record, box, { detail });
  const at = { x: box.x + 10, maxWidth: box.width - 28 };
  sheet.shape('document', box, CARD);
  sheet.text(detail, { ...at, y: box.y + 7, ...NOTE });
  sheet.text(record.object.metadata.name!, { ...at, y: box.y + 25, mono: true, bold: true });
}

/** The stages, with the reason for their answer or with what they let through. */
function reasonLevels(facts: Facts): Level[] {
  const { report } = facts.request;
  const level = (isNarrow: boolean, stages: Detail, lines: number): Level =>
    levelOf(isNarrow, 0, 0, (sheet) => {
      const bottom = drawRequest(sheet, facts, stages);
      const [width, link, height] = isNarrow ? [170, 18, 44] : [198, 34, 52];
      const store = { x: sheet.room.width - width - 2, y: bottom + link, width, height };
      const hasEtcd = !isNarrow || (!hasReason(report) && lines === Infinity);
      if (hasReason(report))
        drawReason(sheet, report, { x: 0, y: bottom + 10, width: isNarrow ? sheet.room.width : store.x - 16 }, lines);
      else if (hasEtcd) drawStored(sheet, facts, store);
      if (!hasEtcd) return sheet.omit('details', Number(!hasReason(report)));
      drawStorageLink(sheet, facts.request, { x: store.x + 36, y: bottom }, link + 2);
      drawEtcd(sheet, facts.etcd, store);
    });
  return [
    ...[level(false, 'questions', Infinity), level(false, 'gates', 6), level(false, 'gates', 3)],
    ...[level(true, 'list', Infinity), level(true, 'list', 6)],
    // A step about the stages keeps them, and its text gives the reason.
    ...(facts.options.focus === 'stages' && facts.snapshot.shown?.length && !report?.webhooks?.length
      ? [stagesLevel(facts, 'list')]
      : []),
    ...[level(true, 'folded', 6), level(true, 'folded', 3)],
    stagesLevel(facts, 'folded'),
  ];
}

function watchLevels({ snapshot, request }: Facts): Level[] {
  const lanes = lanesOf(snapshot);
  return [false, true].map((isNarrow) =>
    levelOf(isNarrow, 2, lanes.length, (sheet, count) => {
      const top = drawServerName(sheet, request) + 6;
      sheet.omit('details', lanes.length - count);
      drawWatchTimeline(sheet, snapshot, lanes.slice(0, count), top, isNarrow);
    }),
  );
}

/** Draws the user's command with its outcome. Returns the bottom. */
function drawOutcome(sheet: Sheet, { snapshot, request }: Facts): number {
  // A command from before the last fault says nothing about the cluster now.
  if (!request.line || request.atUs !== snapshot.marks.lastAct(snapshot.atUs)?.atUs) return 0;
  const [outcome, tone] = outcomeOf(request);
  const bottom = drawCommand(sheet, request, sheet.widthOf(outcome, LABEL) + 36);
  drawBadge(sheet, outcome, tone, { x: sheet.room.width - 4, y: 3, align: 'end' });
  sheet.say(outcome);
  return bottom + 6;
}

function leaderLevels(facts: Facts): Level[] {
  const { snapshot, etcd, options } = facts;
  const most = snapshot.world.machinesByRole.count('control-plane');
  // The count of votes would answer a question about the members, and their buttons would take its clicks.
  if (snapshot.offered?.some((id) => id.endsWith('/etcd')))
    return [
      levelOf(true, 1, most, (sheet, count) => drawMembers(sheet, etcd, drawLeaders(sheet, snapshot, etcd, 0, count))),
    ];
  const level = (least: number, hasMembers: boolean): Level =>
    levelOf(true, least, most, (sheet, count) => {
      const y = drawLeaders(sheet, snapshot, etcd, drawOutcome(sheet, facts), count) + 8;
      if (hasMembers) drawMembers(sheet, etcd, drawQuorum(sheet, etcd, y), options.onToggle);
      else sheet.omit('details', etcd.members.length);
    });
  const isAboutLeases = snapshot.subjects.some((id) => /\/kube-(scheduler|controller-manager)$/.test(id));
  return isAboutLeases ? [level(most, true), level(1, false)] : [level(0, true)];
}

/** With several members, they get the room unless all are healthy and the user's last action was a request. */
function isAboutMembers({ snapshot: { marks, atUs, subjects }, request, etcd }: Facts): boolean {
  if (etcd.members.length < 2) return false;
  const isHealthy = etcd.quorum === 'held' && etcd.up === etcd.total;
  return !isHealthy || request.atUs !== marks.lastAct(atUs)?.atUs || subjects.some((id) => id.endsWith('/etcd'));
}

/** Returns undefined if there is no control plane yet. */
export function controlPlaneFigure(snapshot: Snapshot, options: Options = {}): Figure | undefined {
  const [latest, etcd] = [latestRequest(snapshot), etcdOf(snapshot.world)];
  const isOver = options.focus === 'stages' && snapshot.isFromEarlierStep?.(latest.atUs, latest.server?.id ?? '');
  const request = isOver ? withoutCommand(latest) : latest;
  if (!request.server && etcd.members.length === 0) return undefined;
  const facts = { snapshot, request, etcd, options };
  const { focus = isAboutMembers(facts) ? 'leader' : undefined } = options;
  if (focus === 'leader') return { subject: focus, levels: leaderLevels(facts) };
  if (focus === 'watch') return { subject: focus, levels: watchLevels(facts) };
  const ofKey = focus === 'keys' && etcd.members.length === 1 && keyHistoryLevels(facts);
  if (ofKey) return { subject: 'key', levels: ofKey };
  if (focus !== 'keys' && hasReason(request.report)) return { subject: 'reason', levels: reasonLevels(facts) };
  if (focus === 'stages') return { subject: focus, levels: reasonLevels(facts) };
  return { subject: focus ?? 'request', levels: storeLevels(facts) };
}
