// How far one pod's creation has come at the time being viewed, read from the recorded messages.
import type { MessageRecord, ObjectRecord } from '../../../protocol/index.ts';
import { createdUs, isInKubeSystem, keyOf, shownOf } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import type { World } from '../../state/index.ts';
import { podCreation } from '../../state/activities/pod-creation.ts';
import { stepsOf, type Step } from '../../state/activities/story-steps.ts';
import { recordingOf, type Version } from '../../../world/recording.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

export type StepId = 'asked' | 'stored' | 'seen' | 'chosen' | 'bound' | 'told' | 'started' | 'reported' | 'kept';

export interface CreationStep {
  readonly id: StepId;
  /** From 1 to 9. A pod that was created with a node has no steps 3 to 5. */
  readonly number: number;
  readonly message: MessageRecord;
  /** How much of its way the message has come, from 0 to 1. */
  readonly share: number;
}

export interface CreationFacts {
  readonly key: string | undefined;
  /** The pod as it was first stored, and as it is now. Undefined until it's stored. */
  readonly first: ObjectRecord | undefined;
  readonly pod: ObjectRecord | undefined;
  /** When it is stored, which may be after the time being viewed. */
  readonly storedUs?: number;
  /** The node that it has, or will get. */
  readonly node: string;
  readonly steps: readonly CreationStep[];
  /** What has happened on the node, which the stored pod may not say yet. */
  readonly container: 'pulling' | 'started' | undefined;
}

interface Recorded {
  readonly steps: readonly Step[];
  /** The calls between the kubelet and the runtime, with their responses. */
  readonly calls: readonly MessageRecord[];
}

/** A request to create a pod is stored within this time. */
const REQUEST_US = 30_000_000;

/** The user's pods, oldest first. */
export const podKeys = (world: World): string[] =>
  shownOf(world, 'pods')
    .filter((pod) => !isInKubeSystem(pod))
    .sort((a, b) => createdUs(a) - createdUs(b))
    .map(keyOf);

/** The pod that is asked for, which may not be stored yet, or else the newest. A step that names no pod gets none. */
function subjectOf({ world, subjects, shown = [] }: Snapshot): string | undefined {
  const asked = subjects.find((key) => key.startsWith('pods/'));
  if (shown.includes('pod') || (shown.length === 0 && !asked)) return podKeys(world).at(-1);
  const name = shown.map((one) => /^pods?\/([^/*]+)$/.exec(one)?.[1]).find(Boolean);
  return asked ?? (name && `pods/default/${name}`);
}

/** The versions of the pod that has this key at `atUs`, or gets it next, including those after that time. */
function lifeOf({ world, atUs }: Snapshot, key: string): readonly Version<ObjectRecord>[] {
  const all = recordingOf(world).versions<ObjectRecord>('objects', key, Infinity);
  const rest = all.slice(all.findLastIndex((one) => !one.record && one.atUs <= atUs) + 1);
  const end = rest.findIndex(({ record }) => !record);
  return end < 0 ? rest : rest.slice(0, end);
}

/** A component that wasn't watching finds the pod by asking for a list. */
function withLists(steps: readonly Step[], sent: readonly MessageRecord[], node: string): Step[] {
  const find = (id: string): Step | undefined => steps.find(({ spec }) => spec.id === id);
  const clients: Partial<Record<string, string>> = { seen: '/kube-scheduler', told: `${node}/kubelet` };
  return podCreation.flatMap((spec, at) => {
    const [known, client] = [find(spec.id), clients[spec.id]];
    const before = client && find(podCreation[at - 1]!.id);
    if (known || !before) return known ?? [];
    const next = steps[steps.indexOf(before) + 1]?.message.id ?? Infinity;
    const message = sent.find(
      ({ id, method, from, fate }) =>
        id > before.message.id && id < next && method === 'list pods' && from.endsWith(client) && fate === 'delivered',
    );
    return message ? { spec, message, untilUs: message.receivedUs } : [];
  });
}

/** By a pod's first version. The page keeps only the latest messages, and a finished diagram must outlast them. */
const finished = new WeakMap<Version<ObjectRecord>, Recorded>();

function recordedOf({ messages, marks }: Snapshot, key: string, first: Version<ObjectRecord>, node: string): Recorded {
  const known = finished.get(first);
  if (known) return known;
  const sent = messages.between(first.atUs - REQUEST_US, Infinity);
  const own = sent.filter(({ about }) => about === key);
  const write = own.findLast(
    ({ kind, method, sentUs }) => kind === 'request' && method === 'etcd Txn' && sentUs <= first.atUs,
  );
  // A controller's request isn't about the pod yet, because the API server chooses its name.
  const request = write && messages.get(write.cause);
  if (!request) return { steps: [], calls: [] };
  const later = [...own, ...marks.about(key)].filter(({ id }) => id > request.id).sort((a, b) => a.id - b.id);
  const specs = podCreation.filter(({ id }) => id !== 'seen' || !nodeNameOf(first.record!));
  const steps = withLists(stepsOf(specs, [request, ...later]), sent, node);
  const recorded = { steps, calls: own.filter(({ id, kind }) => id > request.id && kind === 'cri') };
  if (steps.at(-1)?.spec.id === 'kept') finished.set(first, recorded);
  return recorded;
}

function containerAt(calls: readonly MessageRecord[], atUs: number): CreationFacts['container'] {
  const past = calls.filter(({ sentUs }) => sentUs <= atUs);
  if (past.some(({ method, to }) => method === 'StartContainer' && to.endsWith('/kubelet'))) return 'started';
  return past.findLast(({ method }) => method === 'PullImage')?.from.endsWith('/kubelet') ? 'pulling' : undefined;
}

export function creationFacts(snapshot: Snapshot): CreationFacts {
  const { world, atUs } = snapshot;
  const key = subjectOf(snapshot);
  const life = key ? lifeOf(snapshot, key) : [];
  const pod = world.object(key ?? '');
  if (!key || !life[0])
    return { key, first: pod, pod, node: pod ? nodeNameOf(pod) : '', steps: [], container: undefined };
  const node = nodeNameOf(life.at(-1)!.record!);
  const { steps, calls } = recordedOf(snapshot, key, life[0], node);
  return {
    key,
    first: life[0].record!,
    storedUs: life[0].atUs,
    pod,
    node,
    container: containerAt(calls, atUs),
    // A message that leaves at this very moment answers the one that has just arrived, so it isn't drawn yet.
    steps: steps
      .filter(({ message }) => message.sentUs < atUs)
      .map(({ spec, message }) => ({
        id: spec.id as StepId,
        number: podCreation.indexOf(spec) + 1,
        message,
        share: Math.min(1, (atUs - message.sentUs) / Math.max(1, message.receivedUs - message.sentUs)),
      })),
  };
}
