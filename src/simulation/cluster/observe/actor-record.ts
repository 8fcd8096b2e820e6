import type { ActorRecord } from '../../../protocol/index.ts';
import type { Actor } from '../../engine/index.ts';
import { hostRecordOf, versionOf } from './host-record.ts';
import type { ObservedCluster } from './observed-cluster.ts';

/** What the page shows of a process. */
export function actorRecordOf({ assembly, supervisor }: ObservedCluster, actor: Actor): ActorRecord {
  const { id, component, machine, state, starts } = actor;
  const restart = supervisor.restartOf(actor);
  // The cast is safe because tests/architecture checks that every `inspect` function declares its component's type.
  const inspection = (actor.inspect?.() as ActorRecord['inspection'] | undefined) ?? null;
  const isBare = assembly.kubeadmComponents !== undefined;
  const timings = assembly.kubeadmComponents?.timings.get(actor);
  const optional = { ...(restart && { restart }), ...(isBare && versionOf(actor)), ...(timings && { timings }) };
  const record = { id, component, machine: machine.name, state, starts, inspection, ...optional };
  return component === 'kubelet' ? { ...record, host: hostRecordOf(actor, isBare) } : record;
}
