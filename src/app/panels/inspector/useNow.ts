import { useMemo } from 'react';
import { useStore } from 'zustand';
import { copiesOf, inspectionOf, type MarkRecord, type ObjectRecord } from '../../../protocol/index.ts';
import { arePoliciesEnforced, isPoweredOff, pressuresOf } from '../../../read-cluster/nodes.ts';
import {
  conditionOf,
  isReady,
  isTerminating,
  keyOf,
  objectsOf,
  splitObjectKey,
} from '../../../read-cluster/objects.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { statusTone } from '../../../read-cluster/pod-status.ts';
import { isRunning, nodeNameOf } from '../../../read-cluster/pods.ts';
import { selectorOf, selects } from '../../../read-cluster/selectors.ts';
import { useLanguage, useTexts, whyText } from '../../i18n/index.ts';
import { store, viewUs, viewUsEvery, type Target } from '../../state/index.ts';
import { loadKeyOf } from '../../state/queries/traffic.ts';
import type { Tone } from '../../ui/index.ts';
import { breakageOf } from '../../../read-cluster/node-failure.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';
import { looksReady } from '../../state/queries/stale-ready.ts';
import { busyPod } from './busy-pod.ts';

export interface Now {
  readonly text: string;
  readonly tone: Tone;
}

export type Translate = ReturnType<typeof useTexts<'panels'>>['t'];
type Read = (record: ObjectRecord, t: Translate) => Now;

const copies: Read = (record, t) => {
  const { have: ready, want: wanted } = copiesOf(record)!;
  return { text: t('explain.now.copies', { ready, wanted }), tone: ready >= wanted ? 'ok' : 'wait' };
};

/** The EndpointSlices decide where requests go, and they can lag behind the pods. */
const endpoints: Read = (record, t) => {
  const { world } = store();
  const { type, externalName } = record.object['spec'] ?? {};
  if (type === 'ExternalName') return { text: t('explain.now.alias', { name: externalName }), tone: 'ok' };
  const listed = endpointsOf(world, keyOf(record)).filter(({ ready }) => ready);
  const [count, answer] = [listed.length, listed.filter(({ dead }) => !dead).length];
  if (answer < count) return { text: t('explain.now.deadEndpoints', { count, answer }), tone: 'bad' };
  if (count > 0) return { text: t('explain.now.answers', { count }), tone: 'ok' };
  if (!selectorOf(record)) return { text: t('explain.now.noSelector'), tone: 'wait' };
  const hasPod = objectsOf(world, 'pods').some((pod) => selects(record, pod) && !isTerminating(pod) && isReady(pod));
  return { text: t(hasPod ? 'explain.now.unlisted' : 'explain.now.nobody'), tone: 'wait' };
};

/** A node that isn't Ready, or that Kubernetes only believes to be. Undefined for any other node that has power. */
function nodeTrouble(record: ObjectRecord, t: Translate): Now | undefined {
  const cause = breakageOf(store().world, record.object.metadata.name!);
  if (cause === 'off') return { text: t('explain.now.offNode'), tone: 'bad' };
  if (isReady(record)) return cause && { text: t('explain.now.unnoticedNode'), tone: 'lost' };
  const { status, message = '' } = conditionOf(record, 'Ready') ?? {};
  if (status === 'False' && !cause) return { text: t('explain.now.unreadyNode', { message }), tone: 'bad' };
  return { text: t('explain.now.silentNode'), tone: 'lost' };
}

/**
 * Explains why a LoadBalancer Service has no address yet and what to use instead. Returns undefined if it has an
 * address or doesn't need one.
 */
function balancerWait({ object }: ObjectRecord, t: Translate): Now | undefined {
  const { type, ports = [], loadBalancerClass } = (object['spec'] ?? {}) as Readonly<Record<string, never>>;
  if (type !== 'LoadBalancer' || loadBalancerClass || object['status']?.loadBalancer?.ingress?.length > 0)
    return undefined;
  const [{ nodePort: port = '' } = {}] = ports as readonly { readonly nodePort?: number }[];
  const cloud = store().world.get('actors', 'outside/cloud');
  if (!cloud) return { text: t('explain.now.noCloud', { port }), tone: 'wait' };
  const { namespace, name } = object.metadata;
  const isComing = inspectionOf(cloud, 'cloud')?.list.some(({ service }) => service === `${namespace}/${name}`);
  return { text: t(isComing ? 'explain.now.balancerComes' : 'explain.now.balancerFails', { port }), tone: 'wait' };
}

/**
 * Explains why a healthy node accepts no pods: the cloud hasn't initialized it, or the cloud network has no route to
 * it.
 */
function cloudWait({ object }: ObjectRecord, t: Translate): Now | undefined {
  const taints = (object['spec']?.taints ?? []) as readonly { readonly key: string }[];
  const isKept = (key: string): boolean => taints.some((taint) => taint.key === key);
  const says = (text: 'cloudSilent' | 'unknownNode' | 'noRoute'): Now => ({
    text: t(`explain.now.${text}`),
    tone: 'wait',
  });
  if (isKept('node.kubernetes.io/network-unavailable')) return says('noRoute');
  if (!isKept('node.cloudprovider.kubernetes.io/uninitialized')) return undefined;
  return says(store().world.get('actors', 'outside/cloud')?.state === 'running' ? 'unknownNode' : 'cloudSilent');
}

/** Whether the scheduler marked the pod Unschedulable. */
const fitsNowhere = (pod: ObjectRecord): boolean => conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable';

/** A pod stays Terminating for as long as its kubelet is unreachable. */
const terminating: Read = (record, t) => {
  const node = nodeNameOf(record);
  const host = store().world.object(`nodes/${node}`);
  if (!host || conditionOf(host, 'Ready')?.status !== 'Unknown') return { text: t('explain.now.ending'), tone: 'done' };
  const key = controllerOf(record)?.kind === 'StatefulSet' ? 'stuckStateful' : 'stuckEnding';
  return { text: t(`explain.now.${key}`, { node, name: record.object.metadata.name! }), tone: 'lost' };
};

/** Describes an object's current state in plain language, by resource. */
const reads: Readonly<Record<string, Read>> = {
  pods: (record, t) => {
    const node = record.object['spec']?.nodeName as string | undefined;
    if (isTerminating(record)) return terminating(record, t);
    if (node === undefined)
      return { text: t(fitsNowhere(record) ? 'explain.now.fitsNowhere' : 'explain.now.unplaced'), tone: 'wait' };
    if (isPoweredOff(store().world, node)) return { text: t('explain.now.lostPod', { node }), tone: 'lost' };
    if (looksReady(record)) return { text: t('explain.now.unreadyNodePod', { node }), tone: 'lost' };
    const status = record.pod?.status ?? '';
    const tone = statusTone(status, isReady(record));
    if (tone === 'bad' || tone === 'done') return { text: t('explain.now.podStatus', { node, status }), tone };
    const busy = busyPod(record, t);
    if (busy) return busy;
    return isReady(record)
      ? { text: t('explain.now.readyPod', { node }), tone: 'ok' }
      : { text: t('explain.now.startingPod', { node }), tone: 'wait' };
  },
  nodes: (record, t) => {
    const { name = '' } = record.object.metadata;
    const { world } = store();
    const waits = nodeTrouble(record, t) ?? cloudWait(record, t);
    if (waits) return waits;
    const [pressure] = pressuresOf(record);
    if (pressure !== undefined) return { text: t('explain.now.pressed', { pressure }), tone: 'wait' };
    const count = world.podsByNode.keys(name).filter((key) => isRunning(world.object(key)!)).length;
    return { text: t('explain.now.node', { count }), tone: 'ok' };
  },
  services: (record, t) => balancerWait(record, t) ?? endpoints(record, t),
  persistentvolumeclaims: ({ object }, t) => {
    const volume = object['spec']?.volumeName as string | undefined;
    return volume === undefined
      ? { text: t('explain.now.unbound'), tone: 'wait' }
      : { text: t('explain.now.bound', { volume }), tone: 'ok' };
  },
  networkpolicies: (policy, t) => {
    const { topology } = store().playback.getState();
    if (!arePoliciesEnforced(store().world, topology)) return { text: t('explain.now.ignored'), tone: 'bad' };
    const count = objectsOf(store().world, 'pods').filter((pod) => selects(policy, pod)).length;
    return { text: t('explain.now.enforced', { count }), tone: 'ok' };
  },
  jobs: ({ cells }, t) => {
    if (cells['Status'] === 'Complete') return { text: t('explain.now.worked'), tone: 'done' };
    if (cells['Status'] === 'Failed') return { text: t('explain.now.failed'), tone: 'bad' };
    return { text: t('explain.now.works'), tone: 'ok' };
  },
  deployments: copies,
  replicasets: copies,
  statefulsets: copies,
};

/** How many marks to search backward for a process's latest decision. */
const DEEDS = 2_000;

/** Describes a running process's latest decision. Updates once per virtual second. */
function useLastDeed({ kind, key }: Target): string | undefined {
  const language = useLanguage();
  const { marks, playback } = store();
  const second = useStore(playback, viewUsEvery(1_000_000));
  return useMemo(() => {
    if (kind !== 'actor') return undefined;
    const isDeed = (mark: MarkRecord): boolean => mark.kind === 'why' && mark.actor === key;
    const last = marks.lastBefore(viewUs(playback.getState()), isDeed, DEEDS);
    return last && whyText(language, last.method, last.params, last);
  }, [kind, key, marks, playback, second, language]); // eslint-disable-line react-hooks/exhaustive-deps -- `second` says when to look again
}

/** Describes an object's or process's current state in one sentence. Returns undefined if the details are enough. */
export function useNow({ kind, key }: Target): Now | undefined {
  const { t } = useTexts('panels');
  const { world } = store();
  const record = useStore(world.cell('objects', key));
  const actor = useStore(world.cell('actors', key), (found) => found?.state);
  const { resource, name } = splitObjectKey(key);
  const node = (record?.object['spec']?.nodeName as string | undefined) ?? name;
  // Re-render when a pod's load changes.
  useStore(world.cell('readings', loadKeyOf(key)));
  const did = useLastDeed({ kind, key });
  // The sentence also depends on other objects, and on kubelets, links and power.
  useStore(store().playback, ({ revision }) => revision);
  useStore(world.cell('actors', `${node}/kubelet`), (kubelet) => kubelet?.state);
  useStore(world.linkFaults.cell(''));
  useStore(world.poweredOff.cell(''));
  if (kind === 'object') return record && reads[resource]?.(record, t);
  if (actor === undefined) return undefined;
  if (actor !== 'running') return { text: t(`explain.now.${actor}`), tone: actor === 'frozen' ? 'lost' : 'bad' };
  return { text: did === undefined ? t('explain.now.runs') : t('explain.now.did', { what: did }), tone: 'ok' };
}
