import { inspectionOf, type MessageRecord } from '../../../protocol/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { instancesOf } from './request.ts';
import type { Version } from './revisions.ts';

/** A component with open watches: how many resources it watches, and the first of them. */
export interface Watcher {
  readonly component: string;
  readonly count: number;
  readonly first: readonly string[];
}

const FIRST = ['kubectl', 'kubelet', 'kube-scheduler', 'kube-controller-manager', 'kube-proxy'];
const DELIVERY_US = 2_000_000;

export const componentOf = (actor: string): string => actor.slice(actor.indexOf('/') + 1);

export const isWatchEvent = ({ kind, from, method }: MessageRecord): boolean =>
  kind === 'watch' && from.endsWith('/kube-apiserver') && /^(ADDED|MODIFIED|DELETED) /.test(method);

/** The components that have a watch open on any API server, best known first. */
export function watchersOf({ world }: Snapshot): Watcher[] {
  const all = instancesOf(world, 'kube-apiserver').flatMap((one) => inspectionOf(one, 'kube-apiserver')?.clients ?? []);
  const rank = ({ component }: Watcher): number =>
    FIRST.includes(component) ? FIRST.indexOf(component) : FIRST.length;
  const widest = new Map(all.sort((a, b) => a.count - b.count).map((one) => [one.component, one]));
  return [...widest.values()].sort((a, b) => rank(a) - rank(b) || (a.component < b.component ? -1 : 1));
}

/** The watch events that a write caused. Undefined if the page doesn't have the messages from that time. */
export function notificationsOf({ messages, atUs }: Snapshot, version: Version): MessageRecord[] | undefined {
  const after = messages.between(version.atUs - 1, Math.min(atUs, version.atUs + DELIVERY_US));
  const fromEtcd = new Set(
    after.flatMap(({ id, cause, kind }) => (cause === version.span && kind === 'watch' ? id : [])),
  );
  return fromEtcd.size === 0 ? undefined : after.filter((one) => fromEtcd.has(one.cause) && isWatchEvent(one));
}
