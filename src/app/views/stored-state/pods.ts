import type { ConfiguredContainer, PodVolume } from '../../../read-cluster/config-sources.ts';
import { keyOf, shownOf } from '../../../read-cluster/objects.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { isOwnPod } from '../../../read-cluster/pods.ts';
import { type ActorRecord, type Change, type ObjectRecord } from '../../../protocol/index.ts';
import { type World } from '../../state/index.ts';
import { contentsIn, runtimeOf, runtimesOf, type Contents } from '../drawing/contents.ts';
import type { Ending } from './past.ts';

/** How long before its deletion a pod's containers are looked for. */
const TERMINATION_US = 120_000_000;

const lastContents = new WeakMap<Ending, Contents>();

/** What a deleted pod's containers had when they last ran. */
export function lastContentsOf(world: World, ending: Ending): Contents {
  if (!lastContents.has(ending)) {
    const ids = runtimesOf(ending.before);
    // An actor's changes can be reported later than an object's, so the version at the deletion counts too.
    const changes = (world.between(ending.atUs - TERMINATION_US, Infinity) as readonly Change[]).filter(
      ({ table, key }) => table === 'actors' && ids.includes(key),
    );
    const next = changes.find(({ atUs }) => atUs > ending.atUs)?.before as ActorRecord | undefined;
    const versions = [
      ...changes.filter(({ atUs }) => atUs <= ending.atUs).map(({ before }) => before as ActorRecord | undefined),
      next ?? runtimeOf(world, ending.before),
    ].map((runtime) => contentsIn(runtime ?? undefined, ending.before));
    lastContents.set(ending, versions.findLast(({ size }) => size > 0) ?? new Map());
  }
  return lastContents.get(ending)!;
}

export const userPods = (world: World): ObjectRecord[] => shownOf(world, 'pods').filter(isOwnPod);

/**
 * Picks a view's subject from `keys`: one that is named in `subjects`, or else one that a named pod or workload uses,
 * or else any. Among those, the first with the highest score wins.
 */
export function pickSubject(
  world: World,
  keys: readonly string[],
  subjects: readonly string[],
  { usedBy, score }: { readonly usedBy: (pod: ObjectRecord) => readonly string[]; score: (key: string) => number },
): string | undefined {
  const isNamed = (pod: ObjectRecord): boolean =>
    [keyOf(pod), topOwnerKeyOf(world, pod)].some((key) => subjects.includes(key));
  const named = keys.filter((key) => subjects.includes(key));
  const used = named.length > 0 || subjects.length === 0 ? [] : userPods(world).filter(isNamed).flatMap(usedBy);
  const pool = [named, keys.filter((key) => used.includes(key)), keys].find(({ length }) => length > 0) ?? [];
  const scores = pool.map(score);
  return pool[scores.indexOf(Math.max(...scores))];
}

export const volumesOf = ({ object }: ObjectRecord): readonly PodVolume[] => object['spec']?.volumes ?? [];

/** Its containers and sidecars, which keep running. */
export const containersOf = ({ object: { spec } }: ObjectRecord): readonly ConfiguredContainer[] => [
  ...(spec?.containers ?? []),
  ...(spec?.initContainers ?? []).filter((one: { readonly restartPolicy?: string }) => one.restartPolicy === 'Always'),
];
