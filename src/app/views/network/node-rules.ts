// The rules that each node has for a Service at the time being viewed.
import {
  inspectionOf,
  type ActorRecord,
  type Change,
  type KubeProxyInspection,
  type MachineRecord,
} from '../../../protocol/index.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import type { Endpoint } from '../../../read-cluster/endpoints.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { hidesProxy, hidesRules } from './draw-proxy.ts';
import type { Row, Table } from './model.ts';
import { rulesTable } from './tables.ts';

const lastRules = new WeakMap<ActorRecord, KubeProxyInspection | undefined>();

function synced(record: unknown): KubeProxyInspection | undefined {
  const inspection = inspectionOf((record ?? undefined) as ActorRecord | undefined, 'kube-proxy');
  return inspection && inspection.lastSyncUs >= 0 ? inspection : undefined;
}

/** What kube-proxy last wrote to a node's kernel. The rules stay there until the machine loses power. */
function rulesOn({ world, atUs }: Snapshot, node: string): KubeProxyInspection | undefined {
  const actor = world.get('actors', `${node}/kube-proxy`);
  if (!actor || isPoweredOff(world, node)) return undefined;
  if (synced(actor)) return synced(actor);
  if (!lastRules.has(actor)) {
    const last = (world.between(-1, atUs) as readonly Change[]).findLast(({ table, key, before, after }) =>
      table === 'machines'
        ? key === node && (after as MachineRecord | null)?.powered === false
        : key === actor.id && synced(before),
    );
    lastRules.set(actor, last?.table === 'actors' ? synced(last.before) : undefined);
  }
  return lastRules.get(actor);
}

/** Says that a running node's kube-proxy isn't updating the rules. */
export function proxyWarning(world: World, node: string): string | undefined {
  const state = world.get('actors', `${node}/kube-proxy`)?.state ?? 'running';
  const isOff = isPoweredOff(world, node);
  return state === 'running' || isOff ? undefined : translate('networkView')(`rules.${state}`);
}

/** Compares a node's rules for a Service with the Service's ready endpoints. */
export function nodeRules(snapshot: Snapshot, node: string, service: string, ready: readonly Endpoint[]): Table {
  const t = translate('networkView');
  const { world } = snapshot;
  if (hidesRules(snapshot)) return rulesTable(node, undefined, { rows: [{ text: '?' }] });
  const rules = rulesOn(snapshot, node);
  const own = rules?.list.find((one) => `services/${one.service}` === service);
  const isPlain = hidesProxy(snapshot);
  const warning = isPlain ? undefined : proxyWarning(world, node);
  const about = rules && { title: t('rules.kernel'), note: t('rules.total', { amount: rules.rules }) };
  const table = (rest: Partial<Table>): Table => rulesTable(node, rules?.mode, { ...about, warning, ...rest });
  if (!rules || !own || own.clusterIP === 'None') {
    const isUnlisted = rules && !own && rules.services > rules.list.length;
    const text = isUnlisted ? t('more', { count: rules.services }) : t('ways.noRules');
    return table({ rows: [{ text }] });
  }
  const rows = own.addresses.toSorted().map((text): Row => {
    if (isPlain) return { text };
    const endpoint = ready.find(({ ip }) => ip === text);
    if (!endpoint) return { text, note: t('rules.stale'), tone: 'bad', isStruck: true, isMarked: true };
    const pod = world.object(endpoint.pod);
    return { text, version: pod && versionOf(pod), ...(endpoint.dead && { note: t('rules.dead'), tone: 'bad' }) };
  });
  // In userspace mode, the rules lead to the kube-proxy process instead of the pods.
  if (rules.mode === 'userspace' && warning) return table({ rows: [{ text: t('rules.broken'), tone: 'bad' }] });
  const omitted = own.endpoints - own.addresses.length;
  const missing = omitted > 0 || isPlain ? [] : ready.filter(({ ip }) => !own.addresses.includes(ip));
  if (rows.length === 0) rows.push({ text: t('rules.noEndpoints'), tone: 'bad' });
  rows.push(...missing.map(({ ip }): Row => ({ text: ip, note: t('rules.missing'), tone: 'bad' })));
  return table({ heading: `${nameIn(service)} ${own.clusterIP}`, rows, omitted });
}
