import type { ObjectRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { readingOf } from '../../../read-cluster/containers.ts';
import { isInKubeSystem, isTerminating, keyOf, shownOf } from '../../../read-cluster/objects.ts';
import { lineageOf } from '../../../read-cluster/owners.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { revisionOf } from '../../../read-cluster/revisions.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { scaledBy } from '../../../read-cluster/workloads.ts';
import type { World } from '../../state/index.ts';
import { recordingOf } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { specsOf } from './spec.ts';
import { deletionUsOf } from './stop.ts';

/** How long the view stays on a pod that has been deleted. */
const LINGER_US = 60 * SECOND_US;

/** All pods, with the user's first. */
export const shownPods = (world: World): ObjectRecord[] =>
  shownOf(world, 'pods').sort((a, b) => Number(isInKubeSystem(a)) - Number(isInKubeSystem(b)));

/** The pods that an object is, owns, scales, selects or is read by. */
export function podsFor(world: World, key: string): ObjectRecord[] {
  const record = world.object(key);
  if (!record || record.resource === 'pods') return record ? [record] : [];
  const owner = record.resource === 'horizontalpodautoscalers' ? scaledBy(record) : key;
  const { name, namespace } = record.object.metadata;
  return shownPods(world).filter((pod) => {
    const { metadata, spec } = pod.object;
    if (record.resource === 'services') return selects(record, pod);
    if (!/^(configmaps|secrets|persistentvolumeclaims)$/.test(record.resource))
      return lineageOf(world, pod).includes(owner);
    const references = [spec.volumes, specsOf(pod).map(({ env, envFrom }) => [env, envFrom])];
    return metadata.namespace === namespace && JSON.stringify(references).includes(`ame":"${name}"`);
  });
}

/** Whether a pod's Deployment has moved on to another ReplicaSet. */
function isOutdated(world: World, pod: ObjectRecord): boolean {
  return new Set(lineageOf(world, pod).flatMap((key) => revisionOf(world.object(key) ?? pod) ?? [])).size > 1;
}

function isTroubled(world: World, pod: ObjectRecord): boolean {
  const hangs = specsOf(pod).some(({ name }) => {
    const reading = readingOf(world, pod, name);
    return reading?.hangs && !reading.exit;
  });
  return hangs || podStatusOf(pod).tone === 'bad';
}

/** The pod that was deleted last, among the named pods and those of the named workloads. */
function lastDeleted({ world, subjects, shown = [], atUs, period }: Snapshot): ObjectRecord | undefined {
  const recording = recordingOf(world);
  const named = shown.flatMap((name) => (name.startsWith('pod/') ? `pods/default/${name.slice(4)}` : []));
  const lives = [
    ...named.map((key) => recording.versions<ObjectRecord>('objects', key, atUs)),
    ...subjects.flatMap((key) => recording.lives(key, atUs).map(({ versions }) => versions)),
  ].map((versions) => ({ versions, deletedUs: deletionUsOf(versions) ?? -1 }));
  const [last] = lives
    .filter(({ deletedUs }) => deletedUs >= (period?.fromUs ?? 0))
    .sort((a, b) => b.deletedUs - a.deletedUs);
  return last?.versions.findLast(({ record }) => record)?.record ?? undefined;
}

/**
 * The pod that the view is asked about, or else one that the user last changed. Among several, it takes one from the
 * current template, and of those one in trouble, or else stays on the `kept` one, or else takes the newest.
 */
export function subjectOf(snapshot: Snapshot, kept = ''): ObjectRecord | undefined {
  const { world, subjects, changed, atUs, shown } = snapshot;
  const deleted = shown?.includes('termination') && lastDeleted(snapshot);
  if (deleted) return deleted;
  let asked: ObjectRecord[] = [];
  for (const key of subjects) if (asked.length === 0) asked = podsFor(world, key);
  const versions = asked.length === 0 ? recordingOf(world).versions<ObjectRecord>('objects', kept, atUs) : [];
  const last = versions.at(-1);
  if (last && (last.record || atUs - last.atUs < LINGER_US)) return last.record ?? versions.at(-2)?.record ?? undefined;
  for (const key of changed) if (asked.length === 0) asked = podsFor(world, key);
  const pods = asked.length > 0 ? asked : shownPods(world).filter((pod) => !isInKubeSystem(pod));
  const rank = (pod: ObjectRecord): string =>
    [!isOutdated(world, pod), isTroubled(world, pod), !isTerminating(pod), keyOf(pod) === kept].map(Number).join('') +
    pod.object.metadata.creationTimestamp;
  return pods.map((pod) => ({ pod, rank: rank(pod) })).sort((a, b) => b.rank.localeCompare(a.rank))[0]?.pod;
}
