import type { ObjectRecord } from '../../../protocol/index.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { translate } from '../../i18n/index.ts';
import { bottomOf, rightOf } from '../../kit/look/geometry.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { shorten } from '../../kit/names/short-names.ts';
import type { World } from '../../state/index.ts';
import { componentOf, machineOf } from '../../state/activities/story-steps.ts';
import type { Figure, Level, Rect } from '../drawing/model.ts';
import { CODE, down, drawComponent, drawNode, drawPod, LABEL, NOTE } from '../drawing/parts.ts';
import { onSheet, type Sheet } from '../drawing/sheet.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { drawSteps } from './draw-steps.ts';
import { creationFacts, type CreationFacts } from './facts.ts';
import { planOf, type NodePlan, type Plan, type Shape } from './plan.ts';
import { readMachine } from '../node/machine.ts';

interface Scene {
  readonly sheet: Sheet;
  readonly snapshot: Snapshot;
  readonly world: World;
  readonly facts: CreationFacts;
  readonly plan: Plan;
}

/** A lower pod has only its label. */
const TWO_LINES = 38;

const isStopped = (world: World, id: string): boolean =>
  !id.startsWith('users/') && (world.get('actors', id)?.state !== 'running' || isPoweredOff(world, machineOf(id)));

/** Draws a component's card. A long name loses its `kube-` and breaks at a hyphen. A narrow card has it under the icon. */
function drawActor({ sheet, world, plan }: Scene, id: string, box: Rect, name = componentOf(id)): void {
  const [component, isDown] = [componentOf(id), isStopped(world, id)];
  const isClient = box.y < plan.server.y;
  const isStacked = isClient && plan.shape !== 'wide';
  const fits = !isClient || sheet.widthOf(component, { bold: true }) <= box.width - (isStacked ? 8 : 32);
  const lines = fits ? [component] : component.replace('kube-', '').split('-');
  const [label = '', ...rest] = isStacked ? ['', ...lines] : lines;
  const state = translate('creationView')('stopped');
  sheet.thing({ ...box, name, ...(isDown && { description: state }), target: { kind: 'actor', key: id } }, () => {
    const text = { x: box.x + (isStacked ? 5 : 27), size: isStacked ? 12 : 13, bold: true } as const;
    drawComponent(sheet, component, box, { label, state: isDown ? 'stopped' : 'running' });
    rest.forEach((line, at) => sheet.text(line, { ...text, y: box.y + 22 + at * 15 }));
  });
  if (isDown) sheet.say(`${name}: ${state}`);
}

/** Draws kubectl, under the answer that it gets for the stored pod. */
function drawKubectl(scene: Scene): void {
  const {
    sheet,
    facts,
    plan: { kubectl, etcd },
  } = scene;
  drawActor(scene, 'users/kubectl', kubectl);
  if (!facts.pod || facts.steps[0]?.message.from !== 'users/kubectl') return;
  const output = `pod/${facts.pod.object.metadata.name} created`;
  const width = Math.min(sheet.widthOf(output, CODE) + 12, etcd.x - kubectl.x - 8);
  const box = { x: kubectl.x, y: kubectl.y - 22, width, height: 18 };
  sheet.shape('box', box, { fill: 'well', radius: 5 });
  sheet.text(output, { ...CODE, x: box.x + 6, y: box.y + 1, maxWidth: width - 10, paint: 'ink' });
  sheet.say(`kubectl: ${output}`);
}

/** Draws the stored pod's node and phase, each after the value that it had at first if there is room. */
function drawRecord({ sheet, facts, plan: { shape } }: Scene, pod: ObjectRecord, box: Rect): void {
  const fields: Readonly<Record<string, (record: ObjectRecord) => string>> = {
    nodeName: (record) => nodeNameOf(record) || translate('creationView')('none'),
    phase: (record) => podStatusOf(record).phase,
  };
  const [pitch, font] = [Math.min(22, box.height / 3), { size: shape === 'small' ? 12 : 13, mono: true }] as const;
  const title = `Pod ${shortPodName(pod.object.metadata.name!)}`;
  sheet.text(title, { ...font, x: box.x, y: box.y, bold: true, maxWidth: box.width });
  Object.entries(fields).forEach(([field, read], at) => {
    const [before, now, y] = [read(facts.first!), read(pod), box.y + (at + 1) * pitch];
    let x = box.x + sheet.text(`${field}:`, { ...font, x: box.x, y, paint: 'ink-soft' }).width + 6;
    if (before !== now && sheet.widthOf(`${field}: ${before} ${now}`, font) <= box.width)
      x += sheet.text(before, { ...font, x, y, paint: 'ink-soft', struck: true }).width + 6;
    sheet.text(now, {
      ...font,
      x,
      y,
      bold: true,
      maxWidth: rightOf(box) - x,
      paint: before === now ? 'ink' : 'accent',
    });
    sheet.say(`etcd, ${title}, ${field}: ${now}`);
  });
}

function drawEtcd(scene: Scene, id: string): void {
  const { sheet, world, facts, plan } = scene;
  const [box, top] = [plan.etcd, plan.shape === 'small' ? 24 : 29];
  const record = { x: box.x + 8, y: box.y + top, width: box.width - 14, height: box.height - top - 2 };
  sheet.thing({ ...box, name: 'etcd', target: { kind: 'actor', key: id } }, () => {
    drawComponent(sheet, 'etcd', box, { state: isStopped(world, id) ? 'stopped' : 'running' });
    if (facts.pod) drawRecord(scene, facts.pod, record);
  });
}

/** Draws the broken line on which a stopped kubelet would have been told of its pod. */
function drawClosedWatch({ sheet, plan }: Scene, { name, kubelet }: NodePlan): void {
  const [x, top] = [kubelet.x + 12, bottomOf(plan.server)];
  const text = translate('creationView')('closedWatch');
  sheet.line(down(x, top, kubelet.y), { stroke: 'bad-fill', strokeWidth: 2, dashed: true });
  sheet.text(text, { x: x - 6, y: top + 5, align: 'end', ...LABEL, paint: 'bad' });
  sheet.say(`kubelet (${name}): ${text}`);
}

/** A node has the pod once its kubelet knows of it, and shows what has really happened there. */
function drawMachine(scene: Scene, place: NodePlan): void {
  const { name, frame, kubelet, runtime, pod: box } = place;
  const { sheet, world } = scene;
  const { pod, node, steps, container } = scene.facts;
  const runtimeId = readMachine(scene.snapshot, name)?.runtime.id ?? `${name}/containerd`;
  // The kubelet's arrows cross the header, so the name ends before them, and the status is only its sign.
  const fits = (text: string): boolean => sheet.widthOf(text, { bold: true }) <= kubelet.x - frame.x - 26;
  drawNode(sheet, world, name, frame, { label: shorten(name, fits), note: '' });
  drawActor(scene, `${name}/kubelet`, kubelet, `kubelet (${name})`);
  drawActor(scene, runtimeId, runtime, `${componentOf(runtimeId)} (${name})`);
  if (!pod || node !== name) return;
  const hasExited = world.get('actors', `${name}/kubelet`)?.state === 'stopped';
  if (hasExited && steps.at(-1)?.id === 'bound') drawClosedWatch(scene, place);
  const { tone, phase, status } = podStatusOf(pod);
  if (!pod.object['status']?.startTime && !steps.some(({ id, share }) => id === 'told' && share === 1)) return;
  const isAhead = container !== undefined && phase === 'Pending' && tone !== 'bad';
  const detail = isAhead ? translate('creationView')(`container.${container}`) : status;
  const label = shortPodName(pod.object.metadata.name!);
  const state = isAhead && container === 'started' && ({ state: 'ok' } as const);
  drawPod(sheet, world, pod, box, { label: box.height < TWO_LINES ? `${label} · ${detail}` : label, detail, ...state });
  sheet.say(`${name}, ${label}: ${detail}`);
}

/** The nine steps of one pod's creation, as far as they have happened. Undefined if there is no control plane. */
export function creationFigure(snapshot: Snapshot): Figure | undefined {
  const { world } = snapshot;
  const [first] = world.machinesByRole.keys('control-plane');
  if (first === undefined) return undefined;
  const facts = creationFacts(snapshot);
  const nodes = [...new Set([facts.node, ...world.machinesByRole.keys('worker')])].filter(Boolean).slice(0, 2).sort();
  // Of several replicas of a component, the one that took part is drawn.
  const actors = [...facts.steps.flatMap(({ message }) => [message.from, message.to]), ...world.tables.actors.keys()];
  const idOf = (component: string): string =>
    actors.find((id) => componentOf(id) === component) ?? `${first}/${component}`;
  const level = (shape: Shape, minWidth: number): Level => ({
    minWidth,
    draw: onSheet((sheet) => {
      const plan = planOf(sheet.room, nodes, shape);
      const scene = { sheet, snapshot, world, facts, plan };
      drawKubectl(scene);
      drawActor(scene, idOf('kube-controller-manager'), plan.controllers);
      drawActor(scene, idOf('kube-scheduler'), plan.scheduler);
      drawEtcd(scene, idOf('etcd'));
      drawActor(scene, idOf('kube-apiserver'), plan.server);
      for (const node of plan.nodes) drawMachine(scene, node);
      drawSteps(sheet, facts, plan);
      if (facts.pod && facts.steps.length === 0) {
        const note = translate('creationView')('forgotten');
        sheet.text(note, { x: sheet.room.width / 2, y: plan.server.y - 26, align: 'center', ...NOTE });
        sheet.say(note);
      }
    }),
  });
  return { subject: facts.key ?? '', levels: [level('wide', 660), level('tall', 500), level('small', 0)] };
}
