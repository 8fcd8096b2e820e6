import type { Event } from 'kubernetes-types/core/v1.d.ts';
import { monthName } from '../../apimachinery/calendar.ts';
import { quote } from '../../apimachinery/go-format.ts';
import { formatTime, timeToUs } from '../../apimachinery/time.ts';
import { EtcdDisk } from '../../components/etcd/index.ts';
import type { Actor, Machine } from '../../engine/index.ts';
import { processLog } from '../../linux/index.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { leadingLine, logLine, startLines, watchErrorLine } from './component-logs.ts';
import { pidOf, serviceOf } from './units.ts';

export interface Entry {
  readonly atUs: number;
  /** The program and its PID: `kubelet[412]`. */
  readonly source: string;
  readonly text: string;
}

const MAX_STARTS = 100;
const RESTART_US = 10_000_000;
const START_ERROR = /"command failed"|Failed at step/;

export function formatEntry({ name }: Machine, { atUs, source, text }: Entry): string {
  const time = formatTime(atUs);
  return `${monthName(time)} ${time.slice(8, 10)} ${time.slice(11, 19)} ${name} ${source}: ${text}`;
}

/**
 * A unit's journal, oldest entry first. It's put together on demand, so that clusters don't pay for unread logs.
 * Differs: the journal has a unit's last 100 starts and exits, its configuration errors, its last 20 failed watches and
 * its current Lease. For the kubelet it also has the Events that are still stored in etcd. Real components log
 * much more.
 */
export function journalOf(cluster: ClusterControl, actor: Actor): readonly Entry[] {
  const first = Math.max(1, actor.starts - MAX_STARTS + 1);
  const errors = (actor.watchErrors ?? []).map(({ atUs, resource, message }) => ({
    atUs,
    text: watchErrorLine(actor, atUs, resource, message),
  }));
  const recorded = [...recordedLines(cluster, actor), ...errors];
  const entries: Entry[] = [];
  for (let start = first; start <= actor.starts; start++) entries.push(...entriesOf(cluster, actor, start, recorded));
  return entries;
}

type Line = Pick<Entry, 'atUs' | 'text'>;

function entriesOf(cluster: ClusterControl, actor: Actor, start: number, recorded: readonly Line[]): readonly Entry[] {
  const [fromUs, toUs = Infinity, nextUs] = actor.changesAtUs.slice(2 * start - 2, 2 * start + 1);
  const service = serviceOf(actor);
  const systemd = (atUs: number, text: string): Entry => ({ atUs, source: 'systemd[1]', text });
  const written = processLog(actor).lines.filter((line) => line.start === start);
  const hasError = written.some(({ text }) => START_ERROR.test(text));
  const lines = [
    ...written,
    ...(hasError ? [] : startLines(cluster, actor, fromUs, start).map((text) => ({ atUs: fromUs, text }))),
    ...recorded.filter(({ atUs }) => atUs >= fromUs && atUs < toUs),
  ].sort((a, b) => a.atUs - b.atUs);
  const source = `${actor.component}[${pidOf(actor, start)}]`;
  const entries = [systemd(fromUs, `Started ${service}.`), ...lines.map((line) => ({ ...line, source }))];
  if (toUs === Infinity) return entries;
  const isRestarted = nextUs === undefined ? cluster.supervisor.restartOf(actor) : nextUs - toUs === RESTART_US;
  const end = hasError || isRestarted ? `${service}: Failed with result 'exit-code'.` : `Stopped ${service}.`;
  return [...entries, systemd(toUs, end)];
}

/** Lines for what a component has recorded in the API. */
function recordedLines(cluster: ClusterControl, actor: Actor): readonly Line[] {
  if (actor.component === 'kubelet') return eventLines(cluster, actor);
  const lease = cluster.object(`leases/kube-system/${actor.component}`)?.spec;
  const atUs = timeToUs(lease?.['acquireTime'] as string | undefined);
  const isHolder = String(lease?.['holderIdentity']).startsWith(`${actor.machine.name}_`);
  return isHolder && atUs !== undefined ? [{ atUs, text: leadingLine(actor, atUs) }] : [];
}

function eventLines({ assembly }: ClusterControl, actor: Actor): readonly Line[] {
  const { store } = EtcdDisk.of((assembly.etcdMembers.find(({ alive }) => alive) ?? assembly.etcd).machine);
  const lines: Line[] = [];
  for (const [key, { value }] of store.stateAt(store.revision)) {
    if (!key.startsWith('/registry/events/')) continue;
    const { source, involvedObject, lastTimestamp, type, reason = '', message = '' } = value as Event;
    if (source?.component !== 'kubelet' || source.host !== actor.machine.name) continue;
    // An Event's time is in whole seconds, so it can be just before the start that recorded it.
    const secondUs = timeToUs(lastTimestamp) ?? 0;
    const startUs = actor.changesAtUs.findLast((us, at) => at % 2 === 0 && us < secondUs + 1_000_000) ?? 0;
    const atUs = Math.max(secondUs, startUs);
    const object = [involvedObject.namespace, involvedObject.name].filter(Boolean).join('/');
    const text = `"Event occurred" object="${object}" kind="${involvedObject.kind}" type="${type}" reason="${reason}" message=${quote(message)}`;
    lines.push({ atUs, text: logLine(actor, atUs, 'event.go:389', text) });
  }
  return lines;
}
