import { Check, Crown, Hourglass, Pause, PowerOff, Users, X, type LucideIcon } from 'lucide-react';
import { translate } from '../../i18n/index.ts';
import { hasLostLease } from '../../kit/failures/lost-lease.ts';
import { shortNames } from '../../kit/names/short-names.ts';
import type { Tone } from '../../ui/index.ts';
import type { Rect } from '../drawing/model.ts';
import { drawNodeHeader, HEADER_HEIGHT } from '../drawing/parts.ts';
import type { Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { conditionOf, isUp, leaseOf, type Etcd, type Member } from './members.ts';

const LOOKS: Readonly<Record<Member['state'], readonly [LucideIcon, Tone]>> = {
  leader: [Crown, 'ok'],
  follower: [Users, 'ok'],
  learner: [Users, 'wait'],
  alone: [Hourglass, 'wait'],
  stopped: [X, 'bad'],
  frozen: [Pause, 'bad'],
  off: [PowerOff, 'bad'],
};
const COMPONENTS = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const MEMBER_HEIGHT = 84;
const ROW = 22;
/** A leader renews its Lease every 2 s, so the time that is left matters only below this, in seconds. */
const OVERDUE_SECONDS = 10;

/** Draws one seat for each vote, filled for a running member, with a mark after the majority. Returns its bottom. */
export function drawQuorum(sheet: Sheet, { up, total, needed, quorum }: Etcd, y: number): number {
  const t = translate('controlPlaneView');
  const tone = quorum === 'held' ? 'ok' : quorum === 'lost' ? 'bad' : 'wait';
  const [verdict, count] = [t(`quorum.${quorum}`), t('quorum.count', { up, total, needed })];
  const seat = Math.min(30, Math.round(sheet.room.width / 27));
  const seatsWidth = total * (seat + 4) + 6;
  const maxWidth = sheet.room.width - seatsWidth - 26;
  const width = Math.min(
    maxWidth,
    Math.max(sheet.widthOf(verdict, { bold: true, size: 15 }), sheet.widthOf(count, { size: 12 })),
  );
  const box = { x: 0, y, width: sheet.room.width, height: 42 };
  const x = (box.width - width - seatsWidth - 10) / 2;
  sheet.thing({ ...box, name: t('quorum.name'), description: `${verdict}. ${count}` }, () => {
    sheet.shape('box', box, { fill: `${tone}-soft` });
    for (let at = 0; at < total; at++) {
      const place = { x: x + at * (seat + 4) + (at < needed ? 0 : 6), y: y + 10, width: seat, height: 22 };
      sheet.shape('disk', place, at < up ? { fill: `${tone}-fill`, stroke: tone } : { stroke: tone, dashed: true });
    }
    sheet.line(
      [4, 38].map((down) => ({ x: x + needed * (seat + 4) + 1, y: y + down })),
      { stroke: 'ink', strokeWidth: 2 },
    );
    const size = sheet.widthOf(verdict, { bold: true, size: 15 }) > maxWidth ? 12 : 15;
    sheet.text(verdict, { x: x + seatsWidth + 10, y: y + 3, maxWidth, size, bold: true, paint: tone });
    sheet.text(count, { x: x + seatsWidth + 10, y: y + 23, maxWidth, size: 12 });
  });
  sheet.say(`${verdict}. ${count}`);
  return y + box.height;
}

function drawMember(sheet: Sheet, member: Member, label: string, box: Rect): void {
  const t = translate('controlPlaneView');
  const [icon, tone] = LOOKS[member.state];
  const state = t(`member.${member.state}`);
  const revision = member.revision === undefined ? '' : t('member.revision', { revision: member.revision });
  const description = [state, revision].filter(Boolean).join(', ');
  const name = member.machine.startsWith('etcd') ? member.machine : `etcd (${member.machine})`;
  sheet.thing({ ...box, name, description, target: { kind: 'actor', key: `${member.machine}/etcd` } }, () => {
    const isLeader = member.state === 'leader';
    const style = isUp(member)
      ? ({ fill: 'card', stroke: isLeader ? 'accent' : 'ink-soft', strokeWidth: isLeader ? 2.5 : 1.5 } as const)
      : ({ fill: 'bad-soft', stroke: 'bad-fill', dashed: true } as const);
    sheet.shape('disk', box, style);
    const text = { x: box.x + box.width / 2, align: 'center', maxWidth: box.width - 2, size: 12 } as const;
    sheet.text(label, { ...text, y: box.y + 2, mono: true, bold: true });
    sheet.icon(icon, { x: text.x - 10, y: box.y + 23 }, 20, isLeader ? 'accent' : tone);
    sheet.text(state, { ...text, y: box.y + 44, bold: true, paint: isLeader ? 'accent' : tone });
    sheet.text(box.width < 96 ? String(member.revision ?? '') : revision, {
      ...text,
      y: box.y + 60,
      paint: 'ink-soft',
    });
  });
  sheet.say(`${name}: ${description}`);
}

function drawSwitch(sheet: Sheet, member: Member, under: Rect, onToggle: (member: Member) => void): void {
  const t = translate('controlPlaneView');
  const verb = isUp(member) ? 'stop' : 'start';
  const box = { x: under.x + under.width / 2 - 28, y: under.y + under.height + 4, width: 56, height: 24 };
  sheet.thing(
    { ...box, name: t(`member.${verb}Named`, { name: member.machine }), onPress: () => onToggle(member) },
    () => {
      sheet.shape('box', box, { fill: 'card', stroke: 'edge-strong', strokeWidth: 1, radius: 7 });
      sheet.text(t(`member.${verb}`), { x: box.x + 28, y: box.y + 4, align: 'center', size: 12, bold: true });
    },
  );
}

const labelsOf = (sheet: Sheet, members: readonly Member[], width: number) =>
  shortNames(
    members.map(({ machine }) => machine),
    (text) => sheet.widthOf(text, { size: 12, mono: true, bold: true }) <= width - 12,
  );

/** Draws etcd's members, with an arrow from the leader to each member that follows it. Returns their bottom. */
export function drawMembers(sheet: Sheet, { members }: Etcd, top: number, onToggle?: (member: Member) => void): number {
  const step = Math.min(240, sheet.room.width / members.length);
  const width = Math.min(150, step - 8);
  const left = (sheet.room.width - step * members.length + step - width) / 2;
  const boxes = members.map((_, at) => ({ x: left + at * step, y: top + 20, width, height: MEMBER_HEIGHT }));
  const labels = labelsOf(sheet, members, width);
  members.forEach((member, at) => {
    const leader = members.findIndex(({ machine, state }) => machine === member.leader && state === 'leader');
    if (leader >= 0 && leader !== at && isUp(member)) {
      const [from, to] = [boxes[leader]!.x + width / 2, boxes[at]!.x + width / 2];
      const points = [
        { x: from, y: top + 20 },
        { x: from, y: top + 6 },
        { x: to, y: top + 6 },
        { x: to, y: top + 19 },
      ];
      sheet.line(points, { stroke: 'accent', strokeWidth: 2, arrow: true, flows: true });
    }
    drawMember(sheet, member, labels.get(member.machine)!, boxes[at]!);
    if (onToggle) drawSwitch(sheet, member, boxes[at]!, onToggle);
  });
  return top + 20 + MEMBER_HEIGHT + (onToggle ? 28 : 0);
}

/** Draws etcd's members in a low row, each with the revision that it has applied. Returns their bottom. */
export function drawMemberRevisions(sheet: Sheet, { members }: Etcd, under: Rect): number {
  const t = translate('controlPlaneView');
  const [step, top, height] = [under.width / members.length, under.y + under.height, 56];
  const width = Math.min(130, step - 6);
  const labels = labelsOf(sheet, members, width);
  members.forEach((member, at) => {
    const { machine, revision, state } = member;
    const x = under.x + (at + 0.5) * step;
    const box = { x: x - width / 2, y: top + 4, width, height };
    const hasRevision = isUp(member) && revision !== undefined;
    const description = hasRevision ? t('member.revision', { revision }) : t(`member.${state}`);
    sheet.thing({ ...box, name: machine, description, target: { kind: 'actor', key: `${machine}/etcd` } }, () => {
      const text = { x, align: 'center', maxWidth: width - 2, size: 12 } as const;
      sheet.shape('disk', box, { fill: 'card', stroke: isUp(member) ? 'ink-soft' : 'bad-fill', dashed: !isUp(member) });
      sheet.text(labels.get(machine)!, { ...text, y: box.y + 19, mono: true, bold: true });
      sheet.text(hasRevision && width < 96 ? String(revision) : description, { ...text, y: box.y + 35 });
    });
    sheet.say(`${machine}: ${description}`);
  });
  return top + 4 + height;
}

function statusOf(
  { world, marks, atUs }: Snapshot,
  etcd: Etcd,
  machine: string,
  component: string,
): [string, LucideIcon, Tone] {
  const t = translate('controlPlaneView');
  const actor = world.get('actors', `${machine}/${component}`);
  const condition = conditionOf(world, machine, actor);
  if (condition === 'stopped' && hasLostLease(actor, marks)) return [t('member.lostLease'), Hourglass, 'wait'];
  const lease = leaseOf(world, component, atUs);
  const seconds = lease?.holder === machine ? lease.seconds : undefined;
  if (condition !== 'running')
    return [
      seconds !== undefined && seconds > 0 ? t('member.lease', { seconds }) : t(`member.${condition}`),
      ...LOOKS[condition],
    ];
  if (component === 'kube-apiserver')
    return etcd.quorum === 'lost' ? [t('member.noEtcd'), Hourglass, 'wait'] : [t('member.running'), Check, 'ok'];
  if (seconds === undefined) return [t('member.standby'), Hourglass, 'done'];
  if (seconds <= 0) return [t('member.expired'), Hourglass, 'wait'];
  return seconds < OVERDUE_SECONDS
    ? [t('member.lease', { seconds }), Crown, 'wait']
    : [t('member.leader'), Crown, 'ok'];
}

function drawMachine(sheet: Sheet, snapshot: Snapshot, etcd: Etcd, machine: string, box: Rect): void {
  sheet.shape('box', box, { fill: 'card', stroke: 'edge-strong', radius: 7 });
  drawNodeHeader(sheet, snapshot.world, machine, box, etcd.quorum === 'lost' ? { note: '' } : {});
  COMPONENTS.forEach((component, at) => {
    const row = { x: box.x + 2, y: box.y + HEADER_HEIGHT + 2 + at * ROW, width: box.width - 4, height: ROW };
    const [status, icon, tone] = statusOf(snapshot, etcd, machine, component);
    const isLeader = icon === Crown;
    sheet.thing(
      { ...row, name: component, description: status, target: { kind: 'actor', key: `${machine}/${component}` } },
      () => {
        if (isLeader) sheet.shape('box', row, { stroke: 'accent', strokeWidth: 1, radius: 5 });
        const paint = isLeader && tone === 'ok' ? 'accent' : tone === 'done' ? 'ink-soft' : tone;
        sheet.icon(icon, { x: row.x + 5, y: row.y + 4 }, 14, paint);
        const right = sheet.text(status, {
          x: row.x + row.width - 5,
          y: row.y + 3,
          align: 'end',
          size: 12,
          bold: isLeader,
          paint,
        });
        const isWide = row.width >= 330;
        const name = { x: row.x + 24, y: row.y + 3, size: 12, mono: isWide, maxWidth: right.x - row.x - 28 } as const;
        sheet.text(isWide ? component : component.replace('kube-', ''), name);
      },
    );
    sheet.say(`${machine}, ${component}: ${status}`);
  });
}

/** Draws `count` control plane machines with their components, the leaders' among them. Returns their bottom. */
export function drawLeaders(sheet: Sheet, snapshot: Snapshot, etcd: Etcd, top: number, count: number): number {
  const all = snapshot.world.machinesByRole.keys('control-plane').toSorted();
  const holders = COMPONENTS.flatMap((component) => leaseOf(snapshot.world, component, snapshot.atUs)?.holder ?? []);
  const wanted = [...(snapshot.offered ?? []).map((id) => id.split('/')[0]!), ...holders];
  const machines = [...new Set([...wanted.filter((name) => all.includes(name)), ...all])].slice(0, count).sort();
  sheet.omit('nodes', all.length - machines.length);
  const columns = Math.max(1, Math.min(machines.length, Math.floor(sheet.room.width / 212)));
  const width = Math.min(400, (sheet.room.width + 8) / columns - 8);
  const left = (sheet.room.width - columns * (width + 8) + 8) / 2;
  const height = HEADER_HEIGHT + COMPONENTS.length * ROW + 5;
  machines.forEach((machine, at) => {
    const [x, y] = [left + (at % columns) * (width + 8), top + Math.floor(at / columns) * (height + 8)];
    drawMachine(sheet, snapshot, etcd, machine, { x, y, width, height });
  });
  return top + Math.ceil(machines.length / columns) * (height + 8) - 8;
}
