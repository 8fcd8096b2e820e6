import { Check, Ellipsis, X, type LucideIcon } from 'lucide-react';
import { inspectionOf, type ActorRecord, type CriCallInspection } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import type { Tone } from '../../ui/index.ts';
import { rightOf } from '../../kit/look/geometry.ts';
import type { Rect } from '../drawing/model.ts';
import { across, ARROW, CODE, drawComponent, drawStatus, IDLE, NOTE } from '../drawing/parts.ts';
import type { Scene } from './draw-pods.ts';
import { isRunning, reachesRuntime } from './machine.ts';

export const SERVICE_HEIGHT = 108;
/** Leaves a service only its name and its state. */
export const BRIEF_SERVICE_HEIGHT = 54;
export const NETWORK_HEIGHT = 24;
const CRI_GAP = 34;
const CALLS: Readonly<Record<CriCallInspection['result'], readonly [LucideIcon, Tone]>> = {
  pending: [Ellipsis, 'wait'],
  done: [Check, 'ok'],
  failed: [X, 'bad'],
};

function stateOf({ machine, snapshot }: Scene, { state, restart }: ActorRecord): readonly [string, Tone] {
  const t = translate('nodeView');
  if (!machine.isPowered) return [translate('views')('noPower'), 'bad'];
  if (!restart) return [t(`service.${state}`), state === 'running' ? 'ok' : 'bad'];
  return [
    t('service.restarts', { seconds: Math.max(0, Math.ceil((restart.atUs - snapshot.atUs) / SECOND_US)) }),
    'wait',
  ];
}

/** What the kubelet is doing, or why it can't. */
function kubeletNote({ machine }: Scene): string {
  const t = translate('nodeView');
  const { host, kubelet, isPowered } = machine;
  const state = inspectionOf(kubelet, 'kubelet');
  if (!isPowered) return '';
  if (!host.hasConfig && !state) return t('kubelet.unconfigured');
  if (!isRunning(machine, kubelet)) return t(kubelet.restart ? 'kubelet.exited' : 'kubelet.stopped');
  if (!state) return t('kubelet.connecting');
  if (!reachesRuntime(machine)) return t('kubelet.noRuntime');
  const count = state.manifests.filter(({ file }) => host.manifests.includes(file)).length;
  if (count === 0 && machine.adapter) return t('kubelet.adapter');
  return count > 0 ? t('kubelet.manifests', { count }) : t('kubelet.pods', { count: state.pods });
}

/** Draws a service's card with its name, and whatever `draw` adds. */
function drawService(scene: Scene, actor: ActorRecord, box: Rect, description: string, draw: () => void): void {
  const { sheet, machine } = scene;
  const name = actor.component;
  sheet.thing({ ...box, name, description, target: { kind: 'actor', key: actor.id } }, () => {
    drawComponent(sheet, name, box, { state: isRunning(machine, actor) ? 'running' : 'stopped' });
    draw();
  });
  sheet.say(`${name}: ${description}`);
}

function drawKubelet(scene: Scene, box: Rect): void {
  const { sheet, machine } = scene;
  const [state, tone] = stateOf(scene, machine.kubelet);
  const note = kubeletNote(scene);
  const problem = machine.kubelet.restart
    ? machine.host.exitMessage
    : inspectionOf(machine.kubelet, 'kubelet')?.problem;
  drawService(scene, machine.kubelet, box, [state, note, problem].filter(Boolean).join('. '), () => {
    const at = { x: box.x + 8, maxWidth: box.width - 14 };
    const hasNote = box.height === SERVICE_HEIGHT;
    const hasState = tone !== 'ok' || !hasNote;
    if (hasState) drawStatus(sheet, state, tone, { ...at, y: box.y + 27 });
    if (hasNote) sheet.paragraph(note, { ...at, y: box.y + (hasState ? 53 : 29), size: 12 });
  });
}

function drawRuntime(scene: Scene, box: Rect, calls: readonly CriCallInspection[]): void {
  const { sheet, machine } = scene;
  const t = translate('nodeView');
  const [state, tone] = stateOf(scene, machine.runtime);
  const pod = shortPodName(calls[0]?.pod.split('/')[1] ?? '').replace(`-${machine.name}`, '');
  const list = calls.map(({ method, result }) => `${method} (${t(`cri.${result}`)})`).join(', ');
  const description = calls.length > 0 ? `${state}. ${t('cri.calls', { pod })}: ${list}` : state;
  drawService(scene, machine.runtime, box, description, () => {
    const at = { x: box.x + 8, maxWidth: box.width - 14, size: 12 } as const;
    if (tone !== 'ok' || calls.length === 0 || box.height < SERVICE_HEIGHT)
      return drawStatus(sheet, state, tone, { ...at, y: box.y + 27 });
    sheet.text(t('cri.for', { pod }), { ...at, y: box.y + 23, paint: 'ink-soft' });
    calls.forEach(({ method, result }, index) => {
      const [icon, paint] = CALLS[result];
      const y = box.y + 39 + index * 16;
      sheet.icon(icon, { x: at.x, y: y + 2 }, 13, paint);
      sheet.text(method, { x: at.x + 17, y, ...CODE, ...(result !== 'done' && { bold: true, paint }) });
    });
  });
}

/** The kubelet's latest calls to the runtime, unless they all succeeded in an earlier step. */
function callsOf({ snapshot, machine }: Scene): readonly CriCallInspection[] {
  const calls = inspectionOf(machine.kubelet, 'kubelet')?.criCalls ?? [];
  const isOver = calls.every(
    ({ result, atUs }) => result === 'done' && snapshot.isFromEarlierStep?.(atUs, machine.runtime.id),
  );
  return isOver ? [] : calls;
}

/** Draws the kubelet and the container runtime side by side. Returns their boxes. */
export function drawServices(scene: Scene, { x, y, width, height }: Rect): { kubelet: Rect; runtime: Rect } {
  const { sheet, machine } = scene;
  const kubelet = { x, y, width: (width - CRI_GAP) / 2, height };
  const runtime = { ...kubelet, x: x + kubelet.width + CRI_GAP };
  const calls = callsOf(scene);
  const isLinked = isRunning(machine, machine.kubelet) && reachesRuntime(machine);
  const flows = calls.some(({ result }) => result === 'pending');
  sheet.line(across(y + height / 2 + 2, rightOf(kubelet), runtime.x), isLinked ? { ...ARROW, flows } : IDLE);
  const link = { x: rightOf(kubelet), y: y + height / 2 - 22, width: CRI_GAP, height: 32 };
  sheet.thing({ ...link, name: 'CRI', description: translate('nodeView')('cri.about') }, () =>
    sheet.text('CRI', { x: link.x + CRI_GAP / 2, y: link.y + 2, align: 'center', ...NOTE }),
  );
  drawKubelet(scene, kubelet);
  drawRuntime(scene, runtime, calls);
  return { kubelet, runtime };
}

/** Draws the network plugin and kube-proxy, `NETWORK_HEIGHT` high. */
export function drawNetwork(scene: Scene, { x, y, width }: Omit<Rect, 'height'>): void {
  const { sheet, snapshot, machine } = scene;
  const t = translate('nodeView');
  const [cni, proxy] = ['cni', 'kube-proxy'].map((name) => snapshot.world.get('actors', `${machine.name}/${name}`));
  const rules = inspectionOf(proxy, 'kube-proxy')?.rules;
  const parts = [
    { name: 'CNI', actor: machine.host.hasNetwork ? cni : undefined, fact: machine.runtimeState?.podCidr },
    { name: 'kube-proxy', actor: proxy, fact: rules !== undefined && t('network.rules', { count: rules }) },
  ];
  parts.forEach(({ name, actor, fact }, at) => {
    const box = { x: x + (at * (width + 5)) / 2, y, width: (width - 5) / 2, height: NETWORK_HEIGHT };
    const [state, tone] = actor ? stateOf(scene, actor) : ([t('network.missing'), 'wait'] as const);
    const note = (tone === 'ok' && fact) || state;
    const description = `${note}. ${t(at === 0 ? 'network.cni' : 'network.proxy')}`;
    sheet.thing({ ...box, name, description, ...(actor && { target: { kind: 'actor', key: actor.id } }) }, () =>
      drawComponent(sheet, name, box, { note, state: !actor ? 'absent' : tone === 'ok' ? 'running' : 'stopped' }),
    );
    sheet.say(`${name}: ${note}`);
  });
}
