import type { ContainerReading, ObjectRecord, SchedulingDecision } from '../../../protocol/index.ts';
import { GPU } from '../../../read-cluster/nodes.ts';
import { conditionOf, keyOf, nameIn, objectsOf } from '../../../read-cluster/objects.ts';
import { hasFinished, nodeNameOf, podsOn } from '../../../read-cluster/pods.ts';
import { parseSchedulerMessage } from '../../../read-cluster/scheduler-message.ts';
import { matches, type Selector } from '../../../read-cluster/selectors.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { candidateOf, candidatesOf, decide } from './candidate.ts';
import { allocatableOf, heldRequestOf, limitOf, requestOf, resources, usageOf, type Resource } from './resources.ts';
import { isPreempted, preemptorsOf, type Preemptor } from './preemptions.ts';
import { translate } from '../../i18n/index.ts';

/** What the user has set. Both default to what the subject suggests. */
export interface Choices {
  readonly resource?: Resource | undefined;
  /** A total request to try for the subject, in the resource's unit. */
  readonly trial?: number | undefined;
}

export interface Block {
  readonly pod: ObjectRecord;
  readonly request: number;
  readonly used: number | undefined;
  /** Whether the subject's pod affinity or anti-affinity selects it, or the subject would preempt it. */
  readonly relation: 'attracts' | 'repels' | 'victim' | undefined;
}

export interface Bin {
  readonly name: string;
  readonly zone: string;
  readonly allocatable: number;
  /** From bottom to top. */
  readonly blocks: readonly Block[];
  /** What the pods request that the namespace filter hides. It lies under the blocks. */
  readonly hidden: number;
  /** The total of those and the blocks, plus what deferred resizes ask for. */
  readonly requested: number;
  readonly taints: readonly string[];
  /** The labels that the subject's rules ask about, or else those without a prefix, as `key=value`. */
  readonly labels: readonly string[];
  readonly gpus: number;
}

export interface Subject {
  readonly pod: ObjectRecord;
  readonly request: number;
  /** Whether it is drawn outside the nodes, because it has none or another size is being tried. */
  readonly isLifted: boolean;
  readonly isTrial: boolean;
  /** Undefined while nobody is asking where it fits. */
  readonly decision: SchedulingDecision | undefined;
}

export interface Capacity {
  readonly resource: Resource;
  readonly bins: readonly Bin[];
  readonly subject: Subject | undefined;
  /** The other pods that have no node. */
  readonly waiting: readonly ObjectRecord[];
  /** Whether the step is about placement rules, which pods then show in place of their requests, or about zones. */
  readonly namesRules: boolean;
  /** The blocks and `requested` measure the memory in use, and not requests. */
  readonly isInUse?: boolean;
  /** Blocks that measure the memory in use also mark their requests. */
  readonly namesRequests?: boolean;
  readonly namesPriorities?: boolean;
  readonly preemptors?: ReadonlyMap<string, Preemptor>;
  /** Several pods are preempting others. Each is drawn above its victim, in place of the subject's verdicts. */
  readonly isChain?: boolean;
  readonly namesZones: boolean;
  /** The names in the step's `show` and its choices. */
  readonly shown: readonly string[];
}

interface Term {
  readonly labelSelector?: Selector;
  readonly podAffinityTerm?: Term;
}

/** The terms of a pod's affinity of one kind, required and preferred. */
export function termsOf({ object }: ObjectRecord, kind: 'podAffinity' | 'podAntiAffinity'): Term[] {
  const lists: Term[][] = Object.values(object['spec']?.affinity?.[kind] ?? {});
  return lists.flat().map((term) => term.podAffinityTerm ?? term);
}

/** Once the scheduler has chosen its victims, a new calculation could name others, so its real choice is shown. */
function withRealPreemption(world: World, pod: ObjectRecord, decision: Subject['decision']): Subject['decision'] {
  const nominatedNode: string = pod.object['status']?.nominatedNodeName ?? '';
  const hasBegun = nominatedNode || (decision?.nominatedNode && objectsOf(world, 'pods').some(isPreempted));
  return decision && hasBegun ? { ...decision, nominatedNode, victims: [] } : decision;
}

function relationOf(pod: ObjectRecord, { pod: subject, decision }: Subject): Block['relation'] {
  const { namespace, name, labels = {} } = pod.object.metadata;
  if (!decision || pod === subject) return undefined;
  if (decision.victims.includes(`${namespace}/${name}`)) return 'victim';
  const selects = ({ labelSelector }: Term): boolean =>
    namespace === subject.object.metadata.namespace && labelSelector !== undefined && matches(labelSelector, labels);
  if (termsOf(subject, 'podAntiAffinity').some(selects)) return 'repels';
  return termsOf(subject, 'podAffinity').some(selects) ? 'attracts' : undefined;
}

/** The keys of the node labels in a pod's node selector and node affinity. */
function labelKeysOf({ object: { spec } }: ObjectRecord): string[] {
  const inAffinity = JSON.stringify(spec?.affinity?.nodeAffinity ?? {}).matchAll(/"key":"([^"]+)"/g);
  return [...new Set([...Object.keys(spec?.nodeSelector ?? {}), ...[...inAffinity].map(([, key]) => key!)])];
}

function binOf(
  world: World,
  node: ObjectRecord,
  { resource, subject }: Pick<Capacity, 'resource' | 'subject'>,
  usage: ReadonlyMap<string, number>,
): Bin {
  const { name = '', labels = {} } = node.object.metadata;
  const rank = (pod: ObjectRecord): string =>
    pod === subject?.pod ? 'z' : (pod.object.metadata.creationTimestamp ?? '');
  const blocks = podsOn(world, name)
    .filter((pod) => !hasFinished(pod) && !(pod === subject?.pod && subject.isLifted))
    .sort((a, b) => (rank(a) < rank(b) ? -1 : rank(a) > rank(b) ? 1 : 0))
    .map((pod) => ({
      pod,
      request: heldRequestOf(pod, resource),
      used: usage.get(`${pod.object.metadata.namespace}/${pod.object.metadata.name}`),
      relation: subject && relationOf(pod, subject),
    }));
  // A pod that affects the subject is a cause, so the filter doesn't hide it.
  const isShown = ({ pod, relation }: Block): boolean => world.filter.shows(keyOf(pod)) || relation !== undefined;
  const taints: readonly Readonly<Record<string, string>>[] = node.object['spec']?.taints ?? [];
  const asked = subject?.decision ? labelKeysOf(subject.pod) : [];
  const own = asked.some((key) => key in labels) ? [] : Object.keys(labels).filter((key) => !key.includes('/'));
  const labelText = (key: string): string => {
    const short = nameIn(key);
    return key in labels ? `${short}=${labels[key]}` : translate('stage')('pod.noLabel', { key: short });
  };
  return {
    name,
    zone: labels['topology.kubernetes.io/zone'] ?? '',
    allocatable: allocatableOf(node, resource),
    blocks: blocks.filter(isShown),
    hidden: blocks.reduce((sum, block) => sum + (isShown(block) ? 0 : block.request), 0),
    requested: blocks.reduce((sum, { pod }) => sum + requestOf(pod, resource), 0),
    taints: taints.map(
      ({ key = '', value, effect }) => `${key.replace('node.kubernetes.io/', '')}${value ? `=${value}` : ''}:${effect}`,
    ),
    gpus: allocatableOf(node, GPU),
    labels: (own.length > 0 ? own : asked).map(labelText),
  };
}

/** The resource that the scheduler found too little of, or else one that the pod requests. */
function resourceFor(pod: ObjectRecord | undefined): Resource {
  if (!pod) return 'cpu';
  const { message = '' } = (conditionOf(pod, 'PodScheduled') ?? {}) as { readonly message?: string };
  const { reasons } = parseSchedulerMessage(message);
  const lacking = resources.find((resource) => reasons.some((reason) => reason.resource === resource));
  return lacking ?? ([GPU, 'cpu', 'memory'] as const).find((resource) => requestOf(pod, resource) > 0) ?? 'cpu';
}

/** A control plane node that only keeps the user's pods out is left out, as long as there are other nodes. */
function shownNodes(world: World): ObjectRecord[] {
  const all = objectsOf(world, 'nodes');
  const isReserved = ({ object: { metadata, spec } }: ObjectRecord): boolean =>
    JSON.stringify(spec?.taints ?? []).includes('node-role.kubernetes.io/control-plane') &&
    !world.podsByNode.keys(metadata.name ?? '').some((key) => !key.startsWith('pods/kube-'));
  const workers = all.filter((node) => !isReserved(node));
  return workers.length > 0 ? workers : all;
}

/**
 * Gives each block the size of the memory that its running containers use. A container that was killed because the node
 * ran out keeps its size, or the node wouldn't look full.
 */
function sizedByUse(world: World, bin: Bin): Bin {
  const counts = (pod: ObjectRecord, { exit, memoryBytes }: ContainerReading): boolean =>
    !exit || (exit.reason === 'OOMKilled' && memoryBytes < (limitOf(pod, 'memory') ?? bin.allocatable));
  const bytesOf = (pod: ObjectRecord): number =>
    (pod.object['spec'].containers as readonly { readonly name: string }[])
      .map(({ name }) => world.get('readings', `${keyOf(pod)}/${name}`) as ContainerReading | undefined)
      .reduce((sum, reading) => sum + (reading && counts(pod, reading) ? reading.memoryBytes : 0), 0);
  const blocks = bin.blocks
    .map(({ pod }) => ({ pod, request: bytesOf(pod), used: undefined, relation: undefined }))
    .sort((a, b) => (keyOf(a.pod) < keyOf(b.pod) ? -1 : 1));
  return { ...bin, blocks, requested: blocks.reduce((sum, { request }) => sum + request, 0) };
}

export function readCapacity(snapshot: Snapshot, choices: Choices = {}): Capacity {
  const { world, shown = [] } = snapshot;
  const candidate = candidateOf(snapshot);
  const { resource = shown.includes('memory') ? 'memory' : resourceFor(candidate?.pod), trial } = choices;
  const isTrial = trial !== undefined;
  const decision =
    candidate && (isTrial || candidate.isInQuestion) ? decide(snapshot, candidate.pod, resource, trial) : undefined;
  const subject = candidate && {
    pod: candidate.pod,
    request: trial ?? requestOf(candidate.pod, resource),
    isLifted: isTrial || !nodeNameOf(candidate.pod),
    isTrial,
    decision: isTrial ? decision : withRealPreemption(world, candidate.pod, decision),
  };
  const usage = usageOf(world, resource);
  const order = new Intl.Collator('en', { numeric: true });
  const bins = shownNodes(world)
    .map((node) => binOf(world, node, { resource, subject }, usage))
    .sort((a, b) => order.compare(a.zone, b.zone) || order.compare(a.name, b.name));
  const waiting = candidatesOf(world).filter((pod) => !nodeNameOf(pod) && pod !== subject?.pod);
  const namesRules = shown.some((name) => /^(affinity|taint|toleration|nodeselector|zone)$/.test(name));
  const preemptors = preemptorsOf(snapshot);
  // The scheduler's verdicts are about requests.
  const isInUse = shown.includes('memory') && !shown.includes('requests') && resource === 'memory' && !decision;
  return {
    resource,
    isInUse,
    bins: isInUse ? bins.map((bin) => sizedByUse(world, bin)) : bins,
    subject,
    waiting,
    namesRules,
    namesRequests: isInUse && shown.includes('qos'),
    preemptors,
    isChain: !isTrial && [...preemptors.values()].some(({ number }) => number > 1),
    namesPriorities: shown.includes('priority'),
    shown,
    namesZones: shown.includes('zone'),
  };
}
