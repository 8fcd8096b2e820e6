import type { ObjectRecord } from '../../../protocol/index.ts';
import {
  createdUs,
  isInKubeSystem,
  isReady,
  isTerminating,
  keyOf,
  LAST_APPLIED,
  objectsOf,
  shownOf,
} from '../../../read-cluster/objects.ts';
import { lineageOf } from '../../../read-cluster/owners.ts';
import { hasFinished } from '../../../read-cluster/pods.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { earlierVersion } from '../../state/queries/earlier.ts';
import { recordingOf } from '../../../world/recording.ts';

/** The fields that are compared. A file may leave `replicas` out. */
export interface Declared {
  readonly replicas: number | undefined;
  readonly images: readonly string[];
}

export interface SourceFile {
  readonly name: string;
  readonly isDeleted: boolean;
}

export interface DesiredFacts {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  /** Undefined if the workload was never applied. */
  readonly file: Declared | undefined;
  readonly desired: Declared;
  /** The fields that were changed since the file was applied. */
  readonly drifted: readonly (keyof Declared)[];
  /** Oldest first, and then those that are terminating. */
  readonly pods: readonly ObjectRecord[];
  /** The Ready pods that run the desired images. */
  readonly ready: number;
  readonly isReconciled: boolean;
  /** In a step that explains a change: the desired state before it, and the pods that it deleted and created. */
  readonly before: Declared | undefined;
  readonly gone: readonly ObjectRecord[];
  readonly created: readonly string[];
  /** The file that a step names. */
  readonly source: SourceFile | undefined;
}

interface Spec {
  readonly replicas?: unknown;
  readonly template?: { readonly spec?: PodSpec };
}

interface PodSpec {
  readonly containers?: readonly { readonly image?: unknown }[];
}

const imagesOf = (spec: PodSpec | undefined): string[] => spec?.containers?.map(({ image }) => String(image)) ?? [];

const declaredIn = ({ replicas, template }: Spec): Declared => ({
  replicas: typeof replicas === 'number' ? replicas : undefined,
  images: imagesOf(template?.spec),
});

function fileOf({ object }: ObjectRecord): Declared | undefined {
  try {
    return declaredIn(JSON.parse(object.metadata.annotations?.[LAST_APPLIED] ?? '').spec);
  } catch {
    // The annotation is missing, or someone has overwritten it.
    return undefined;
  }
}

export const workloadKeys = (world: World): string[] =>
  ['deployments', 'statefulsets']
    .flatMap((resource) => shownOf(world, resource))
    .filter((record) => !isInKubeSystem(record))
    .map(keyOf);

/** Whether a pod runs other images than the desired ones. */
export const isOutdated = (pod: ObjectRecord, { images }: Declared): boolean =>
  String(imagesOf(pod.object['spec'])) !== String(images);

/** A rollout of many pods would fill the picture with outlines. */
const MAX_GONE = 6;

function changesOf(
  { world, atUs, explainsFromUs }: Snapshot,
  key: string,
): Pick<DesiredFacts, 'before' | 'gone' | 'created'> {
  if (explainsFromUs === undefined) return { before: undefined, gone: [], created: [] };
  const earlier = earlierVersion(world, key, explainsFromUs);
  const lives = recordingOf(world).lives(key, atUs);
  const ended = lives.filter(({ versions }) => !versions.at(-1)!.record && versions.at(-1)!.atUs >= explainsFromUs);
  return {
    before: earlier && declaredIn(earlier.object['spec']),
    gone: ended.slice(-MAX_GONE).map(({ versions }) => versions.at(-2)!.record!),
    created: lives.filter(({ versions }) => versions[0]!.atUs >= explainsFromUs).map((life) => life.key),
  };
}

/** Compares a workload's last applied file, its spec and its pods. Undefined if there is no workload. */
export function desiredFacts(snapshot: Snapshot, source?: SourceFile): DesiredFacts | undefined {
  const { world, subjects, changed } = snapshot;
  const keys = workloadKeys(world);
  const asked = [...subjects, ...changed].flatMap((subject) => {
    const record = world.object(subject);
    return record ? [subject, ...lineageOf(world, record)] : [];
  });
  const key = asked.find((one) => keys.includes(one)) ?? keys[0];
  if (key === undefined) return undefined;
  const record = world.object(key)!;
  const [file, desired] = [fileOf(record), declaredIn(record.object['spec'])];
  const pods = objectsOf(world, 'pods')
    .filter((pod) => lineageOf(world, pod).includes(key) && !hasFinished(pod))
    .sort((a, b) => Number(isTerminating(a)) - Number(isTerminating(b)) || createdUs(a) - createdUs(b));
  const staying = pods.filter((pod) => !isTerminating(pod));
  const ready = staying.filter((pod) => isReady(pod) && !isOutdated(pod, desired)).length;
  return {
    key,
    kind: String(record.object['kind']),
    name: record.object.metadata.name!,
    file,
    desired,
    drifted: (['replicas', 'images'] as const).filter(
      (field) => file?.[field] !== undefined && String(file[field]) !== String(desired[field]),
    ),
    pods,
    source,
    ...changesOf(snapshot, key),
    ready,
    isReconciled: ready === desired.replicas && staying.length === ready,
  };
}
