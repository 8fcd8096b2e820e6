// What a node talks to: the API server and the image registry.
import { Copy, Heart, HeartCrack, Warehouse, X } from 'lucide-react';
import { inspectionOf, type ObjectRecord, type PullInspection } from '../../../protocol/index.ts';
import { parseTime, SECOND_US } from '../../../protocol/time.ts';
import { nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { shortImage } from '../../../read-cluster/pod-status.ts';
import { translate } from '../../i18n/index.ts';
import { controllerTiming } from '../../../read-cluster/timings.ts';
import { inset } from '../../kit/look/geometry.ts';
import { drawMeter } from '../drawing/meter.ts';
import type { Rect } from '../drawing/model.ts';
import { CARD, drawBadge, drawComponent, drawStatus, drawTitle, LABEL } from '../drawing/parts.ts';
import type { Scene } from './draw-pods.ts';
import { isRunning, megabytes, registryOf } from './machine.ts';
import { isMirror } from './pods.ts';

const MAX_MIRRORS = 4;
const LAYER_STEP = 9;
const MAX_LAYERS = 8;
/** The kubelet renews its Lease four times in the Lease's duration, with a little jitter. */
const LATE_SHARE = 0.3;

interface Heartbeat {
  readonly seconds: number;
  readonly graceSeconds: number;
  readonly isLate: boolean;
}

/** The age of the node's Lease. Undefined if it has none. */
export function heartbeatOf({ snapshot: { world, atUs, topology }, machine }: Scene): Heartbeat | undefined {
  const spec = world.object(`leases/kube-node-lease/${machine.name}`)?.object['spec'];
  if (!spec?.renewTime) return undefined;
  const seconds = Math.max(0, Math.floor((atUs - parseTime(spec.renewTime)) / SECOND_US));
  const graceMs = controllerTiming(world, topology, 'nodeMonitorGracePeriodMs');
  return { seconds, graceSeconds: graceMs / 1_000, isLate: seconds > spec.leaseDurationSeconds * LATE_SHARE };
}

/** Draws the time since the last heartbeat, and a bar with what is left of the grace period. */
function drawHeartbeat({ sheet }: Scene, { seconds, graceSeconds, isLate }: Heartbeat, box: Rect): void {
  const t = translate('nodeView');
  const tone = seconds >= graceSeconds ? 'bad' : isLate ? 'wait' : 'ok';
  const paint = isLate ? tone : 'ink-soft';
  const age = t('api.ago', { seconds });
  const description = `${age}. ${t('api.grace', { seconds: graceSeconds })}`;
  sheet.thing({ ...box, name: t('api.heartbeat'), description }, () => {
    sheet.icon(isLate ? HeartCrack : Heart, { x: box.x, y: box.y + 1 }, 14, tone);
    sheet.text(age, { x: box.x + 18, y: box.y, size: 12, bold: isLate, maxWidth: box.width - 18, paint });
    drawMeter(sheet, { ...box, y: box.y + 19, height: 6 }, 1 - seconds / graceSeconds, tone);
  });
  sheet.say(description);
}

/** A deletion is pointed out for this long, in virtual time. */
const RECENT_US = 30_000_000;

/** The mirror pod that the user has just deleted, once the kubelet has created it again. */
export const recreatedOf = ({ snapshot: { world, atUs } }: Scene, keys: readonly string[]): string | undefined =>
  world.userWrites.findLast(({ key, atUs: writtenUs, after }) => {
    const isRecent = keys.includes(key) && writtenUs <= atUs && atUs - writtenUs < RECENT_US;
    return isRecent && (after as ObjectRecord | null)?.object.metadata.uid !== world.object(key)?.object.metadata.uid;
  })?.key;

function drawMirrors(scene: Scene, all: readonly string[], area: Omit<Rect, 'height'>): void {
  const { sheet, machine } = scene;
  const recreated = recreatedOf(scene, all);
  const keys = all.toSorted((a, b) => Number(b === recreated) - Number(a === recreated));
  const t = translate('nodeView');
  const title = t('api.mirrors', { amount: keys.length });
  sheet.text(title, { ...area, ...LABEL });
  keys.slice(0, MAX_MIRRORS).forEach((key, at) => {
    const name = key.split('/')[2]!;
    const box = { ...area, y: area.y + 17 + (recreated && at > 0 ? at + 1 : at) * 17, height: 17 };
    if (key === recreated) {
      sheet.shape('box', inset({ ...box, height: 34 }, -4, 0), { fill: 'wait-soft', radius: 4 });
      sheet.text(t('api.recreated'), { x: box.x, y: box.y + 17, size: 12, paint: 'wait', maxWidth: box.width + 4 });
      sheet.say(`${name}: ${t('api.recreated')}`);
    }
    const about = { name: t('api.mirror', { name }), description: t('api.aboutMirror') };
    sheet.thing({ ...box, ...about, target: { kind: 'object', key } }, () => {
      sheet.icon(Copy, { x: box.x, y: box.y + 2 }, 13, 'ink-soft');
      sheet.text(name.replace(`-${machine.name}`, ''), { x: box.x + 17, y: box.y, size: 12, maxWidth: box.width - 17 });
    });
  });
  sheet.say(`${title}: ${keys.map((key) => key.split('/')[2]).join(', ')}`);
}

/** Draws what the API server knows about the node: its status, its heartbeat and its mirror pods. Returns the bottom. */
export function drawApiServer(scene: Scene, area: Omit<Rect, 'height'>): number {
  const { sheet, snapshot, machine } = scene;
  const { world } = snapshot;
  const t = translate('nodeView');
  const servers = world.machinesByRole
    .keys('control-plane')
    .flatMap((name) => world.get('actors', `${name}/kube-apiserver`) ?? []);
  const server = servers.find(({ state }) => state === 'running');
  const { tone, pressures } = nodeHealthOf(machine.node);
  const conditions = server && machine.node ? [machine.node.node!.status.split(',')[0]!, ...pressures] : [];
  const heartbeat = conditions.length > 0 ? heartbeatOf(scene) : undefined;
  const mirrors = server
    ? world.podsByNode
        .keys(machine.name)
        .filter((key) => isMirror(world.object(key)))
        .sort()
    : [];
  const note = conditions.length > 0 ? '' : t(server ? 'api.notJoined' : servers.length > 0 ? 'api.down' : 'api.none');
  const inner = { x: area.x + 9, width: area.width - 18 };
  const beatY =
    area.y + 27 + (note ? sheet.wrap(note, inner.width, { size: 12 }).length * 16 + 4 : conditions.length * 24);
  const mirrorY = beatY + (heartbeat ? 32 : 0);
  const rows = 1 + Math.min(MAX_MIRRORS, mirrors.length) + (recreatedOf(scene, mirrors) ? 1 : 0);
  const height = mirrorY - area.y + 4 + (mirrors.length > 0 ? 17 * rows + 2 : 0);
  const description = note || `Node ${machine.name}: ${conditions.join(', ')}`;
  const target = server && ({ target: { kind: 'actor', key: server.id } } as const);
  const state = server ? 'running' : servers.length > 0 ? 'stopped' : 'absent';
  const at = { x: inner.x, y: area.y + 27, maxWidth: inner.width };
  const header = { name: 'kube-apiserver', description, ...target };
  drawComponent(sheet, header.name, { ...area, height }, { state, header });
  if (note) sheet.paragraph(note, { ...at, size: 12 });
  conditions.forEach((text, index) => {
    if (index === 0) drawStatus(sheet, `Node ${text}`, tone, { ...at, x: at.x - 3 });
    else drawBadge(sheet, text, 'bad', { ...at, y: at.y + index * 24 });
  });
  sheet.say(`kube-apiserver: ${description}`);
  if (heartbeat) drawHeartbeat(scene, heartbeat, { ...inner, y: beatY, height: 28 });
  if (mirrors.length > 0) drawMirrors(scene, mirrors, { ...inner, y: mirrorY });
  return area.y + height;
}

/** The pull that the runtime has been working on the longest. */
export const pullOf = ({ machine }: Scene): PullInspection | undefined =>
  isRunning(machine, machine.runtime) ? machine.runtimeState?.pulls[0] : undefined;

/** Draws the registry, with the layers of the image that is being pulled. Those on the node are filled. */
export function drawRegistry(scene: Scene, area: Omit<Rect, 'height'>): Rect {
  const { sheet, snapshot, machine } = scene;
  const t = translate('nodeView');
  const pull = pullOf(scene);
  const last = inspectionOf(machine.kubelet, 'kubelet')?.criCalls.at(-1);
  const hasFailed = !pull && last?.method === 'PullImage' && last.result === 'failed';
  const layers = pull?.layers ?? [];
  const count = { done: layers.filter(({ isPresent }) => isPresent).length, total: layers.length };
  const lines = pull
    ? [
        Object.values(shortImage(pull.image)).join(''),
        layers.length > 0 ? t('registry.layers', count) : t('registry.asking'),
      ]
    : [t(hasFailed ? 'registry.failed' : 'registry.idle')];
  const stack = Math.min(MAX_LAYERS, layers.length) * LAYER_STEP;
  const box = { ...area, height: 33 + stack + lines.length * 16 };
  const description = [...lines, ...(pull?.totalBytes ? [megabytes(pull.totalBytes)] : [])].join(', ');
  const id = registryOf(snapshot.world)?.id;
  sheet.thing(
    { ...box, name: t('registry.name'), description, ...(id && { target: { kind: 'actor', key: id } }) },
    () => {
      sheet.shape('box', box, { ...CARD, stroke: hasFailed ? 'bad-fill' : pull ? 'accent' : CARD.stroke });
      const at = { x: box.x + 9, maxWidth: box.width - 18 };
      drawTitle(sheet, hasFailed ? [X, 'bad'] : [Warehouse, 'ink-soft'], t('registry.name'), box);
      const largest = Math.max(1, ...layers.map(({ sizeBytes }) => sizeBytes));
      layers.slice(0, MAX_LAYERS).forEach(({ sizeBytes, isPresent }, index) => {
        const width = at.maxWidth * (0.25 + (0.75 * sizeBytes) / largest);
        const layer = { x: at.x, y: box.y + 27 + stack - (index + 1) * LAYER_STEP, width, height: LAYER_STEP - 2 };
        sheet.shape('box', layer, { fill: isPresent ? 'accent' : 'card', stroke: 'accent', strokeWidth: 1, radius: 2 });
      });
      const paint = hasFailed ? 'bad' : pull ? 'ink' : 'ink-soft';
      lines.forEach((line, index) => sheet.text(line, { ...at, y: box.y + 27 + stack + index * 16, size: 12, paint }));
    },
  );
  sheet.say(`${t('registry.name')}: ${description}`);
  return box;
}
