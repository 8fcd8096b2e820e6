import type { Lookup, LookupTry, ObjectRecord } from '../../../protocol/index.ts';
import { lookupsOf, readingOf } from '../../../read-cluster/containers.ts';
import { createdUs, isTerminating, keyOf, objectsOf } from '../../../read-cluster/objects.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { podStateOf } from '../../../read-cluster/pod-status.ts';
import type { World } from '../../state/index.ts';
import { limitOf } from '../capacity/resources.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { specsOf } from '../pod/spec.ts';
import { podsFor } from '../pod/subject.ts';

/** A rate that is older than this says nothing about the present. */
const STALE_US = 7_000_000;
/** A command's lookup is shown in place of the apps' own for this long. */
const COMMAND_US = 60_000_000;

/** The lookups of one name by one workload's apps, or by the commands in its pods. */
export interface Asker {
  readonly id: string;
  /** Newest first. `lookup` is that of the first. */
  readonly pods: readonly ObjectRecord[];
  readonly lookup: Lookup;
  /** The lookups per second of all these pods, or 0 if they're only occasional. */
  readonly perSecond: number;
}

export interface DnsServer {
  readonly pod: ObjectRecord;
  /** Undefined if its container isn't running. */
  readonly memoryBytes: number | undefined;
  readonly limitBytes: number | undefined;
  /** Why its container has stopped, such as `OOMKilled`. */
  readonly exit: string | undefined;
}

export interface DnsFacts {
  readonly asker: Asker;
  readonly askers: readonly Asker[];
  readonly servers: readonly DnsServer[];
  /** The answered queries of all pods, apart from occasional lookups. */
  readonly queriesPerSecond: number;
}

export const isAnswered = ({ code }: LookupTry): boolean => code !== undefined && code !== 'unanswered';

/** How many of a lookup's queries got a response. */
export const queriesOf = ({ tries, types }: Lookup): number => tries.filter(isAnswered).length * types.length;

/** Whether the server keeps the lookups from this viewer. */
export const areWithheld = (world: World): boolean =>
  objectsOf(world, 'pods').some((pod) => lookupsOf(world, pod)?.lookups.length === 0);

function lookupsIn({ world, atUs }: Snapshot): Asker[] {
  return objectsOf(world, 'pods').flatMap((pod) => {
    const reading = lookupsOf(world, pod);
    return (reading?.lookups ?? []).map((lookup) => {
      const isCurrent = atUs - lookup.atUs < STALE_US && !isTerminating(pod);
      const id = [topOwnerKeyOf(world, pod), lookup.host, lookup.ndots, lookup.isCommand].join(' ');
      return { id, pods: [pod], lookup, perSecond: (isCurrent && lookup.perSecond) || 0 };
    });
  });
}

const newness = ({ lookup, pods }: Asker): number => (lookup.isCommand ? lookup.atUs : createdUs(pods[0]!));

function byWorkload(lookups: readonly Asker[]): Asker[] {
  const askers = new Map<string, Asker>();
  for (const one of lookups.toSorted((a, b) => newness(b) - newness(a) || a.id.localeCompare(b.id))) {
    const first = askers.get(one.id);
    if (!first) askers.set(one.id, one);
    else if (!one.lookup.isCommand)
      askers.set(one.id, { ...first, pods: [...first.pods, ...one.pods], perSecond: first.perSecond + one.perSecond });
  }
  return [...askers.values()];
}

const serversOf = (world: World): DnsServer[] =>
  objectsOf(world, 'pods')
    .filter(
      ({ object: { metadata } }) => metadata.namespace === 'kube-system' && metadata.labels?.['k8s-app'] === 'kube-dns',
    )
    .sort((a, b) => keyOf(a).localeCompare(keyOf(b)))
    .map((pod) => {
      const { name } = specsOf(pod).find(({ role }) => role === 'app')!;
      const run = readingOf(world, pod, name);
      const isRunning = !run?.exit && podStateOf(world, pod) !== 'dead';
      return {
        pod,
        memoryBytes: isRunning ? run?.memoryBytes : undefined,
        limitBytes: limitOf(pod, 'memory'),
        exit: run?.exit?.reason,
      };
    });

/**
 * The lookup of a recent command, unless another was `chosen` since, or else one by the view's subject. Undefined if
 * no pod has looked up a name.
 */
export function dnsFacts(
  snapshot: Snapshot,
  chosen?: { readonly id: string; readonly atUs: number },
): DnsFacts | undefined {
  const { world, atUs, subjects, period, stepFromUs = period?.fromUs ?? 0 } = snapshot;
  const lookups = lookupsIn(snapshot);
  const askers = byWorkload(lookups.filter(({ pods }) => world.filter.shows(keyOf(pods[0]!))));
  const named = new Set(subjects.flatMap((key) => podsFor(world, key)));
  const asker =
    askers.find(
      ({ lookup }) => lookup.isCommand && lookup.atUs > Math.max(stepFromUs, atUs - COMMAND_US, chosen?.atUs ?? 0),
    ) ??
    askers.find(({ id }) => id === chosen?.id) ??
    askers.find(({ lookup, pods }) => !lookup.isCommand && pods.some((pod) => named.has(pod))) ??
    askers.find(({ perSecond }) => perSecond > 0) ??
    askers[0];
  const queriesPerSecond = lookups.reduce((sum, { lookup, perSecond }) => sum + perSecond * queriesOf(lookup), 0);
  return asker && { asker, askers, servers: serversOf(world), queriesPerSecond };
}
