import type { ObjectRecord } from '../../../protocol/index.ts';
import { createdUs, isInKubeSystem, keyOf, LAST_APPLIED, objectsOf } from '../../../read-cluster/objects.ts';
import { controllerOf, lineageOf } from '../../../read-cluster/owners.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import type { World } from '../../state/index.ts';
import { keysNamed } from '../../state/navigation/stage-view.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { workloadKeys } from './desired-facts.ts';

export interface YamlLine {
  /** With its indentation. */
  readonly text: string;
  /** Whether Kubernetes filled it in. */
  readonly isAdded?: boolean;
}

export interface ManifestFacts {
  readonly key: string;
  readonly pod: ObjectRecord;
  /** Without an applied file, `manifest` is read from the pod. */
  readonly wasApplied: boolean;
  readonly manifest: readonly YamlLine[];
  readonly stored: readonly YamlLine[];
  /** The other bare pods, newest first. */
  readonly others: readonly ObjectRecord[];
  /** The bare pods that a step names, oldest first. */
  readonly named: readonly ObjectRecord[];
}

/** The user's pods that have no controller, newest first. */
export const barePods = (world: World): ObjectRecord[] =>
  objectsOf(world, 'pods')
    .filter((pod) => !controllerOf(pod) && !isInKubeSystem(pod))
    .sort((a, b) => createdUs(b) - createdUs(a));

/** The API server copies these labels from a pod's node. */
const NODE_LABELS = 'topology.kubernetes.io/';

function mainFieldsOf({ metadata, spec }: ObjectRecord['object']): YamlLine[] {
  const labels = Object.entries(metadata.labels ?? {})
    .filter(([key]) => !key.startsWith(NODE_LABELS))
    .map(([key, value]) => `    ${key}: ${value}`);
  const containers: readonly { readonly name: string; readonly image: string }[] = spec.containers;
  return [
    'apiVersion: v1',
    'kind: Pod',
    'metadata:',
    `  name: ${metadata.name}`,
    ...(labels.length > 0 ? ['  labels:', ...labels] : []),
    'spec:',
    '  containers:',
    ...containers.flatMap(({ name, image }) => [`  - name: ${name}`, `    image: ${image}`]),
    ...(spec.nodeName ? [`  nodeName: ${spec.nodeName}`] : []),
  ].map((text) => ({ text }));
}

function fileOf({ object }: ObjectRecord): YamlLine[] | undefined {
  try {
    return mainFieldsOf(JSON.parse(object.metadata.annotations?.[LAST_APPLIED] ?? ''));
  } catch {
    // The annotation is missing, or someone has overwritten it.
    return undefined;
  }
}

function subjectOf({ world, subjects, changed }: Snapshot, pods: readonly ObjectRecord[]): ObjectRecord | undefined {
  const workloads = workloadKeys(world);
  for (const record of [...subjects, ...changed].flatMap((key) => world.object(key) ?? [])) {
    if (pods.includes(record)) return record;
    if ([keyOf(record), ...lineageOf(world, record)].some((key) => workloads.includes(key))) return undefined;
  }
  return workloads.length > 0 ? undefined : pods[0];
}

/** A bare pod's manifest and its stored object. Undefined if there is none, or the view is about a workload. */
export function manifestFacts(snapshot: Snapshot): ManifestFacts | undefined {
  const pods = barePods(snapshot.world);
  const pod = subjectOf(snapshot, pods);
  if (!pod) return undefined;
  const [file, fields] = [fileOf(pod), mainFieldsOf(pod.object)];
  const isNodeName = ({ text }: YamlLine): boolean => text === `  nodeName: ${nodeNameOf(pod)}`;
  const manifest = file ?? fields.filter((line) => !isNodeName(line));
  const stored = [
    ...fields.map((line) => ({ ...line, isAdded: isNodeName(line) && !manifest.some(isNodeName) })),
    ...['status:', `  phase: ${pod.object['status']?.phase ?? 'Pending'}`].map((text) => ({ text, isAdded: true })),
  ];
  const others = pods.filter((other) => other !== pod);
  const keys = keysNamed(snapshot.world, snapshot.shown ?? []);
  const named = pods.filter((one) => keys.includes(keyOf(one))).reverse();
  return { key: keyOf(pod), pod, wasApplied: file !== undefined, manifest, stored, others, named };
}
