// A pod's status as the stage, the views and the guide show it. not-ready.ts says why a pod isn't Ready.
import type { ObjectRecord } from '../protocol/index.ts';
import { isPoweredOff, nodeHealthOf } from './nodes.ts';
import { hasFinished, nodeNameOf } from './pods.ts';
import { memoized } from '../protocol/collections.ts';
import { isReady } from './objects.ts';
import type { World } from '../world/world.ts';

/** How well something is doing. The page gives each tone a color and a sign. */
export type Tone = 'ok' | 'wait' | 'bad' | 'lost' | 'done';

const FAILURES = /BackOff|Err|Error|Failed|Evicted|OutOf|OOMKilled|ExitCode|Signal|Invalid|DeadlineExceeded|Lost/;
const WELL = new Set(['Running', 'Ready', 'Bound', 'Available', 'Active']);
const DONE = new Set(['Succeeded', 'Completed', 'Complete', 'Terminating', 'Released']);

/** The tone for a STATUS value of `kubectl get`. A healthy status counts as waiting unless `ready` is true. */
export function statusTone(word: string, ready = true): Tone {
  if (FAILURES.test(word)) return 'bad';
  if (WELL.has(word)) return ready ? 'ok' : 'wait';
  if (DONE.has(word)) return 'done';
  return word === 'Unknown' ? 'lost' : 'wait';
}

export interface PodStatus {
  readonly name: string;
  readonly phase: string;
  /** The STATUS column of `kubectl get pods`. */
  readonly status: string;
  readonly tone: Tone;
  readonly ready: boolean;
  readonly restarts: number;
  /** The image of the pod's first container. */
  readonly image: ShortImage;
  /** When taint eviction will delete the pod, in virtual µs. Undefined if no eviction is scheduled. */
  readonly evictedAtUs: number | undefined;
}

/** A pod's status according to the API, cached per record. */
export const podStatusOf = memoized((record: ObjectRecord): PodStatus => {
  const { object, pod } = record;
  const status = object['status'] ?? {};
  const phase: string = status.phase ?? 'Pending';
  const ready = isReady(record);
  const word = pod?.status ?? phase;
  return {
    name: object.metadata.name ?? '',
    phase,
    status: word,
    tone: statusTone(word, ready),
    ready,
    restarts: pod?.restarts ?? 0,
    evictedAtUs: pod?.evictedAtUs,
    image: shortImage(object['spec']?.containers?.[0]?.image ?? ''),
  };
});

/** A pod's accessible description, which starts with its phase. */
export const describePod = ({ phase, status, ready }: PodStatus): string =>
  status !== phase ? `${phase}, ${status}` : phase === 'Running' && !ready ? `${phase}, not ready` : phase;

/** An image reference without its registry, path and digest. `tag` starts with its colon, or is empty. */
export interface ShortImage {
  readonly name: string;
  readonly tag: string;
}

export function shortImage(reference: string): ShortImage {
  const [, name = '', tag = ''] = /([^/:]*)(:[^/]*)?$/.exec(reference.split('@')[0]!) ?? [];
  return { name, tag };
}

/** A pod's tone, unless its node has no power (`dead`) or has stopped reporting (`unreachable`). */
export function podStateOf(world: World, record: ObjectRecord): Tone | 'dead' | 'unreachable' {
  const node = nodeNameOf(record);
  const { tone } = podStatusOf(record);
  if (hasFinished(record)) return tone;
  if (isPoweredOff(world, node)) return 'dead';
  return nodeHealthOf(world.object(`nodes/${node}`)).status === 'Unknown' ? 'unreachable' : tone;
}
