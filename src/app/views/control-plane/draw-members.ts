import { Crown, Database } from 'lucide-react';
import { SECOND_US } from '../../../protocol/time.ts';
import { leaseOf } from '../../../read-cluster/outage.ts';
import { translate } from '../../i18n/index.ts';
import { hasLostLease } from '../../kit/failures/lost-lease.ts';
import { componentIcon } from '../../kit/look/component-icons.ts';
import { gridCell, rightOf } from '../../kit/look/geometry.ts';
import type { Paint, Point, Rect } from '../drawing/model.ts';
import { ARROW, down, drawButton, drawComponent, drawNode, HEADER_HEIGHT, NOTE } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { conditionOf, isUp, type Etcd, type Member } from './members.ts';

const PAINTS: Readonly<Record<Member['state'], Paint>> = {
  leader: 'accent',
  follower: 'ink-soft',
  learner: 'wait',
  alone: 'wait',
  stopped: 'bad',
  frozen: 'bad',
  off: 'bad',
};
const COMPONENTS = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const MEMBER_HEIGHT = 66;
const ROW = 22;
/** A leader renews its Lease every 2 s, so the time that is left matters only below this, in seconds. */
const OVERDUE_SECONDS = 10;

/** Draws one seat for each vote, taken by a running member, with a mark after the majority. Returns its bottom. */
export function drawQuorum(sheet: Sheet, { up, total, needed, quorum }: Etcd, y: number): number {
  const t = translate('controlPlaneView');
  const tone = quorum === 'held' ? 'ok' : quorum === 'lost' ? 'bad' : 'wait';
  const [verdict, count] = [t(`quorum.${quorum}`), t('quorum.count', { up, total, needed })];
  const seat = Math.min(24, Math.round(sheet.room.width / 27));
  const seatsWidth = total * (seat + 4) + 6;
  const maxWidth = sheet.room.width - seatsWidth - 26;
  const width = Math.min(
    maxWidth,
    Math.max(sheet.widthOf(verdict, { bold: true, size: 15 }), sheet.widthOf(count, { size: 12 })),
  );
  const box = { x: 0, y, width: sheet.room.width, height: 42 };
  const x = (box.width - width - seatsWidth - 10) / 2;
  sheet.thing({ ...box, name: t('quorum.name'), description: `${verdict}. ${count}` }, () => {
    if (tone !== 'ok') sheet.shape('box', box, { fill: `${tone}-soft` });
    for (let at = 0; at < total; at++) {
      const place = { x: x + at * (seat + 4) + (at < needed ? 0 : 6), y: y + 21 - seat / 2 };
      if (at < up) sheet.icon(Database, place, seat, tone);
      else sheet.shape('box', { ...place, width: seat, height: seat }, { stroke: tone, dashed: true, radius: 5 });
    }
    sheet.line(down(x + needed * (seat + 4) + 1, y + 4, y + 38), { stroke: 'ink', strokeWidth: 2 });
    const size = sheet.widthOf(verdict, { bold: true, size: 15 }) > maxWidth ? 12 : 15;
    sheet.text(verdict, { x: x + seatsWidth + 10, y: y + 3, maxWidth, size, bold: true, paint: tone });
    sheet.text(count, { x: x + seatsWidth + 10, y: y + 23, maxWidth, size: 12 });
  });
  sheet.say(`${verdict}. ${count}`);
  return y + box.height;
}

/** Draws a state, which has a crown if it's a leader's. Returns where it starts. */
function drawState(sheet: Sheet, text: string, paint: Paint, { x, y }: Point, align: 'start' | 'end'): number {
  const crown = paint === 'accent' ? 17 : 0;
  const look = { size: 12, bold: paint !== 'ink-soft', paint, align } as const;
  const left = sheet.text(text, { x: align === 'start' ? x + crown : x, y, ...look }).x - crown;
  if (crown > 0) sheet.icon(Crown, { x: left, y: y + 1 }, 14, paint);
  return left;
}

function drawMember(sheet: Sheet, member: Member, label: string, box: Rect): void {
  const t = translate('controlPlaneView');
  const state = t(`member.${member.state}`);
  const revision = member.revision === undefined ? '' : t('member.revision', { revision: member.revision });
  const description = [state, revision].filter(Boolean).join(', ');
  const name = member.machine.startsWith('etcd') ? member.machine : `etcd (${member.machine})`;
  sheet.thing({ ...box, name, description, target: { kind: 'actor', key: `${member.machine}/etcd` } }, () => {
    const x = box.x + (box.width < 96 ? 4 : 8);
    drawComponent(sheet, 'etcd', box, { label, state: isUp(member) ? 'running' : 'stopped' });
    drawState(sheet, state, PAINTS[member.state], { x, y: box.y + 26 }, 'start');
    sheet.text(box.width < 96 ? String(member.revision ?? '') : revision, { x, y: box.y + 44, ...NOTE });
  });
  sheet.say(`${name}: ${description}`);
}

function drawSwitch(sheet: Sheet, member: Member, under: Rect, onToggle: (member: Member) => void): void {
  const t = translate('controlPlaneView');
  const verb = isUp(member) ? 'stop' : 'start';
  const box = { x: under.x + under.width / 2 - 28, y: under.y + under.height + 4, width: 56, height: 24 };
  const name = t(`member.${verb}Named`, { name: member.machine });
  drawButton(sheet, { ...box, name, onPress: () => onToggle(member) }, t(`member.${verb}`));
}

const machinesOf = (members: readonly Member[]): string[] => members.map(({ machine }) => machine);

/** Draws etcd's members, with an arrow from the leader to each member that follows it. Returns their bottom. */
export function drawMembers(sheet: Sheet, { members }: Etcd, top: number, onToggle?: (member: Member) => void): number {
  const step = Math.min(240, sheet.room.width / members.length);
  const width = Math.min(150, step - 8);
  const left = (sheet.room.width - step * members.length + step - width) / 2;
  const boxes = members.map((_, at) => ({ x: left + at * step, y: top + 20, width, height: MEMBER_HEIGHT }));
  const labels = sheet.shortNames(machinesOf(members), width - 10, { bold: true });
  members.forEach((member, at) => {
    const leader = members.findIndex(({ machine, state }) => machine === member.leader && state === 'leader');
    if (leader >= 0 && leader !== at && isUp(member)) {
      const [from, to] = [boxes[leader]!.x + width / 2, boxes[at]!.x + width / 2];
      sheet.line([...down(from, top + 20, top + 6), ...down(to, top + 6, top + 19)], { ...ARROW, flows: true });
    }
    drawMember(sheet, member, labels.get(member.machine)!, boxes[at]!);
    if (onToggle) drawSwitch(sheet, member, boxes[at]!, onToggle);
  });
  return top + 20 + MEMBER_HEIGHT + (onToggle ? 28 : 0);
}

/** Draws etcd's members in a low row, each with the revision that it has applied. Returns their bottom. */
export function drawMemberRevisions(sheet: Sheet, { members }: Etcd, under: Rect): number {
  const t = translate('controlPlaneView');
  const [step, top, height] = [under.width / members.length, under.y + under.height, 44];
  const width = Math.min(130, step - 6);
  const labels = sheet.shortNames(machinesOf(members), width - 10, { bold: true });
  members.forEach((member, at) => {
    const { machine, revision, state } = member;
    const x = under.x + (at + 0.5) * step;
    const box = { x: x - width / 2, y: top + 4, width, height };
    const hasRevision = isUp(member) && revision !== undefined;
    const description = hasRevision ? t('member.revision', { revision }) : t(`member.${state}`);
    const detail = hasRevision && width < 96 ? String(revision) : description;
    sheet.thing({ ...box, name: machine, description, target: { kind: 'actor', key: `${machine}/etcd` } }, () =>
      drawComponent(sheet, 'etcd', box, {
        label: labels.get(machine)!,
        detail,
        state: isUp(member) ? 'running' : 'stopped',
      }),
    );
    sheet.say(`${machine}: ${description}`);
  });
  return top + 4 + height;
}

function statusOf({ world, marks, atUs }: Snapshot, etcd: Etcd, machine: string, component: string): [string, Paint] {
  const t = translate('controlPlaneView');
  const actor = world.get('actors', `${machine}/${component}`);
  const condition = conditionOf(world, machine, actor);
  if (condition === 'stopped' && hasLostLease(actor, marks)) return [t('member.lostLease'), 'wait'];
  const lease = leaseOf(world, component);
  const holds = lease?.holder.split('_')[0] === machine;
  const seconds = holds ? Math.ceil((lease.renewedUs + lease.durationUs - atUs) / SECOND_US) : undefined;
  if (condition !== 'running')
    return [seconds !== undefined && seconds > 0 ? t('member.lease', { seconds }) : t(`member.${condition}`), 'bad'];
  if (component === 'kube-apiserver')
    return etcd.quorum === 'lost' ? [t('member.noEtcd'), 'wait'] : [t('member.running'), 'ink-soft'];
  if (seconds === undefined) return [t('member.standby'), 'ink-soft'];
  if (seconds <= 0) return [t('member.expired'), 'wait'];
  return seconds < OVERDUE_SECONDS ? [t('member.lease', { seconds }), 'wait'] : [t('member.leader'), 'accent'];
}

function drawMachine(sheet: Sheet, snapshot: Snapshot, etcd: Etcd, machine: string, box: Rect): void {
  drawNode(sheet, snapshot.world, machine, box, etcd.quorum === 'lost' ? { note: '' } : {});
  COMPONENTS.forEach((component, at) => {
    const row = { x: box.x + 2, y: box.y + HEADER_HEIGHT + 2 + at * ROW, width: box.width - 4, height: ROW };
    const [status, paint] = statusOf(snapshot, etcd, machine, component);
    const target = { kind: 'actor', key: `${machine}/${component}` } as const;
    sheet.thing({ ...row, name: component, description: status, target }, () => {
      const end = drawState(sheet, status, paint, { x: rightOf(row) - 6, y: row.y + 3 }, 'end');
      const name = row.width >= 330 ? component : component.replace('kube-', '');
      sheet.icon(componentIcon(component), { x: row.x + 6, y: row.y + 4 }, 14, paint === 'bad' ? paint : 'accent');
      sheet.text(name, { x: row.x + 25, y: row.y + 3, size: 12, maxWidth: end - row.x - 28 });
    });
    sheet.say(`${machine}, ${component}: ${status}`);
  });
}

/** Draws `count` control plane machines with their components, the leaders' among them. Returns their bottom. */
export function drawLeaders(sheet: Sheet, snapshot: Snapshot, etcd: Etcd, top: number, count: number): number {
  const all = snapshot.world.machinesByRole.keys('control-plane').toSorted();
  const holders = COMPONENTS.flatMap((component) => leaseOf(snapshot.world, component)?.holder.split('_')[0] ?? []);
  const wanted = [...(snapshot.offered ?? []).map((id) => id.split('/')[0]!), ...holders];
  const machines = [...new Set([...wanted.filter((name) => all.includes(name)), ...all])].slice(0, count).sort();
  sheet.omit('nodes', all.length - machines.length);
  const columns = Math.max(1, Math.min(machines.length, Math.floor(sheet.room.width / 212)));
  const width = Math.min(400, (sheet.room.width + 8) / columns - 8);
  const left = (sheet.room.width - columns * (width + 8) + 8) / 2;
  const height = HEADER_HEIGHT + COMPONENTS.length * ROW + 5;
  const first = { x: left, y: top, width, height };
  machines.forEach((machine, at) => drawMachine(sheet, snapshot, etcd, machine, gridCell(first, columns, 8, at)));
  return top + Math.ceil(machines.length / columns) * (height + 8) - 8;
}
