// The page's Cluster view is made of React components. This draws its layout as a still `Drawing`.
import { Users } from 'lucide-react';
import { translate } from '../../src/app/i18n/index.ts';
import { componentsAt } from '../../src/app/kit/components/index.ts';
import { listedWorkloads } from '../../src/app/stage/desired-state/workloads.ts';
import { parseCardId } from '../../src/app/stage/layout/control-plane.ts';
import { bottomOf, centerOf, rightOf } from '../../src/app/kit/look/geometry.ts';
import { layoutStage, type Layout } from '../../src/app/stage/layout/layout.ts';
import { endpointsOf } from '../../src/read-cluster/endpoints.ts';
import { refersTo } from '../../src/app/state/navigation/highlight.ts';

import type { Drawing, Rect, Room, Style } from '../../src/app/views/drawing/model.ts';
import { drawBadge, drawNodeHeader, drawPod, HEADER_HEIGHT } from '../../src/app/views/drawing/parts.ts';
import { Sheet } from '../../src/app/views/drawing/sheet.ts';
import type { Scene } from './scene.ts';

const GAP = 6;
const DAEMON_HEIGHT = 20;
const BAR_WIDTH = 8;

function layoutOf({ snapshot: { world, tallies }, names }: Scene, size: Room): Layout {
  const controlPlanes = world.machinesByRole.keys('control-plane');
  const [first = ''] = controlPlanes;
  const users = tallies.between(-1, Infinity).length > 0;
  return layoutStage({
    size,
    controlPlanes,
    machineCards: false,
    detailed: false,
    etcd: [],
    components: componentsAt('above', first, world.actorsByMachine.keys(first))
      .map(({ id }) => id)
      .filter((id) => id !== 'etcd' && id !== 'kubectl'),
    workers: world.machinesByRole.keys('worker').map((name) => ({ name, zone: world.get('machines', name)!.zone })),
    services: world.byResource.keys('services').filter((key) => !/\/kube-system\/|\/kubernetes$/.test(key)),
    users,
    expectsUsers: users,
    outside: componentsAt('outside', 'outside', world.actorsByMachine.keys('outside')).filter(({ id }) =>
      names.includes(id),
    ),
  });
}

const isNamed = ({ names }: Scene, key: string): boolean => names.some((name) => refersTo(name, key));

/** Draws a process as a box with its name, and returns the height that the name takes. */
function drawProcess(sheet: Sheet, scene: Scene, id: string, rect: Rect): number {
  const { world } = scene.snapshot;
  const { state = 'running' } = world.get('actors', id) ?? {};
  const name = id.slice(id.indexOf('/') + 1);
  const isFilled = !world.isConcealed && state === 'running' && name === 'kube-apiserver';
  const style: Style = world.isConcealed
    ? { fill: 'well', stroke: 'edge-strong', dashed: true }
    : state !== 'running'
      ? { fill: 'bad-soft', stroke: 'bad-fill', dashed: true }
      : isNamed(scene, id) && !isFilled
        ? { fill: 'accent-soft', stroke: 'accent', strokeWidth: 2.5 }
        : { fill: isFilled ? 'accent' : 'card', stroke: isFilled ? 'accent' : 'edge' };
  sheet.shape('box', rect, { ...style, radius: 7 });
  const label = state === 'running' ? name : `${name}: ${translate('stage')(state)}`;
  const [x, y] = [rect.x + 8, rect.y + Math.min(6, (rect.height - 16) / 2)];
  const paint = isFilled ? 'on-color' : 'ink';
  sheet.text(label, { x, y, size: 12, mono: true, bold: true, paint, maxWidth: rect.width - 12 });
  return 26;
}

/** Lists the desired state: each workload with a slot for every pod that it should have. */
function drawWorkloads(sheet: Sheet, scene: Scene, { x, y, width, height }: Rect): void {
  const workloads = listedWorkloads(scene.snapshot.world)
    .sort((a, b) => Number(isNamed(scene, b.key)) - Number(isNamed(scene, a.key)))
    .slice(0, Math.floor(height / 20));
  for (const [row, { kind, name, ready, desired, sets }] of workloads.entries()) {
    const [top, slots] = [y + row * 20, Math.min(desired, 8)];
    const count = sheet.text(`${ready}/${desired}`, { x: x + width, y: top, align: 'end', mono: true, bold: true });
    const left = count.x - GAP - slots * 14;
    sheet.text(`${kind} ${name}`, { x, y: top, maxWidth: left - x - GAP });
    const working = sets.flatMap(({ pods }) => pods).filter(({ state }) => state === 'ready' || state === 'done');
    for (let at = 0; at < slots; at++) {
      const pod = working[at];
      const style: Style = pod ? { fill: `workload:${pod.version}` } : { stroke: 'edge-strong' };
      sheet.shape('box', { x: left + at * 14, y: top + 3, width: 11, height: 11 }, { ...style, radius: 3 });
    }
  }
}

function drawControlPlane(sheet: Sheet, scene: Scene, { frame, title, cards, servers }: Layout): void {
  const { world } = scene.snapshot;
  const waiting = world.podsByNode.count('');
  const roles = translate('components') as (key: string, options: object) => string;
  sheet.shape('box', frame, { stroke: 'accent-edge', radius: 12 });
  sheet.text(translate('stage')('controlPlane'), { x: title.x + 4, y: title.y + 2, bold: true, paint: 'accent' });
  for (const { machine, rect } of servers) drawProcess(sheet, scene, `${machine}/kube-apiserver`, rect);
  for (const [id, rect] of cards) {
    const { process, index } = parseCardId(id);
    const head = drawProcess(sheet, scene, `${servers[index]?.machine}/${process}`, rect);
    const body = { x: rect.x + 8, y: rect.y + head, width: rect.width - 16, height: rect.height - head };
    const font = { x: body.x, y: body.y, size: 12, paint: 'ink-soft', maxWidth: body.width } as const;
    const role = roles(`${process}.role`, { defaultValue: '' });
    if (process === 'etcd') drawWorkloads(sheet, scene, body);
    else if (process === 'kube-scheduler' && waiting > 0) drawBadge(sheet, `${waiting} Pending`, 'wait', body);
    else if (sheet.wrap(role, body.width, font).length * 16 + 4 <= body.height) sheet.paragraph(role, font);
  }
}

function drawNodeCard(sheet: Sheet, scene: Scene, name: string, rect: Rect): void {
  const { world } = scene.snapshot;
  const isOff = !world.get('machines', name)!.powered;
  const edge: Style = isOff ? { stroke: 'bad-fill', dashed: true } : { stroke: 'edge-strong' };
  sheet.shape('box', rect, { fill: isOff ? 'well' : 'card', radius: 7, ...edge });
  drawNodeHeader(sheet, world, name, rect);
  const [x, width] = [rect.x + GAP, rect.width - 2 * GAP];
  let y = rect.y + HEADER_HEIGHT + GAP;
  if (!isOff && rect.height >= 104) {
    const half = { y, width: (width - GAP) / 2, height: DAEMON_HEIGHT };
    const runtime = world.get('machines', name)!.runtime ?? 'containerd';
    drawProcess(sheet, scene, `${name}/kubelet`, { x, ...half });
    drawProcess(sheet, scene, `${name}/${runtime}`, { x: x + half.width + GAP, ...half });
    y += DAEMON_HEIGHT + GAP;
  }
  const pods = world.podsByNode.keys(name).flatMap((key) => world.object(key) ?? []);
  const own = pods.filter((pod) => !pod.object.metadata.namespace!.startsWith('kube-'));
  const height = bottomOf(rect) - y;
  const rows = Math.max(1, Math.min(own.length, Math.floor(height / (38 + GAP))));
  const columns = Math.ceil(own.length / rows);
  const size = { width: Math.min(220, (width + GAP) / columns - GAP), height: Math.min(48, height / rows - GAP) };
  // A status such as OOMKilled would give a challenge away.
  const options = world.isConcealed ? { detail: '' } : {};
  for (const [at, pod] of own.entries()) {
    const [column, row] = [at % columns, Math.floor(at / columns)];
    drawPod(
      sheet,
      world,
      pod,
      { x: x + column * (size.width + GAP), y: y + row * (size.height + GAP), ...size },
      options,
    );
  }
}

function drawTraffic(sheet: Sheet, scene: Scene, { services, serviceLabels, users, outside }: Layout): void {
  const { world, tallies } = scene.snapshot;
  const t = translate('stage');
  for (const [key, rect] of services) {
    const ready = endpointsOf(world, key).filter((endpoint) => endpoint.ready).length;
    const { x, y } = centerOf(rect);
    const label = `Service ${serviceLabels.get(key)} · ${t('service.answers', { count: ready })}`;
    sheet.shape('pill', rect, { fill: 'card', stroke: 'accent', dashed: true });
    sheet.text(label, { x, y: y - 8.5, align: 'center', maxWidth: rect.width - 16 });
  }
  for (const [id, rect] of outside) drawProcess(sheet, scene, `outside/${id}`, rect);
  if (!users) return;
  const top = centerOf(users).y - 8;
  sheet.shape('box', users, { fill: 'card', stroke: 'edge' });
  sheet.icon(Users, { x: users.x + 10, y: top });
  const left = rightOf(sheet.text(t('users'), { x: users.x + 32, y: top, bold: true })) + 2 * GAP;
  const seconds = tallies.between(-1, Infinity).slice(-Math.floor((rightOf(users) - left - GAP) / BAR_WIDTH));
  for (const [at, { failed }] of seconds.entries()) {
    // Failures are taller, so that color isn't the only signal.
    const height = failed > 0 ? 18 : 9;
    const bar = { x: left + at * BAR_WIDTH, y: top + 17 - height, width: BAR_WIDTH - 2, height };
    sheet.shape('box', bar, { fill: failed > 0 ? 'bad-fill' : 'ok-fill', radius: 1 });
  }
}

export function drawCluster(scene: Scene, room: Room): Drawing {
  const [sheet, layout] = [new Sheet(room), layoutOf(scene, room)];
  const links = [...scene.snapshot.world.tables.links.values()];
  for (const [id, points] of layout.wires) {
    const isCut = links.some(({ a, b, cut }) => cut && [a, b].includes(id));
    sheet.line(points, isCut ? { stroke: 'bad-fill', strokeWidth: 4, dashed: true } : { stroke: 'wire' });
  }
  for (const { label } of layout.zones) sheet.text(label.text, { x: label.x, y: label.y, size: 12, paint: 'ink-soft' });
  drawControlPlane(sheet, scene, layout);
  for (const [name, rect] of layout.nodes) drawNodeCard(sheet, scene, name, rect);
  drawTraffic(sheet, scene, layout);
  return sheet.finish();
}
