// The user's workloads, with what the run showed of their pods and containers.
import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { groupBy, memoized } from '../protocol/collections.ts';
import { STAND_IN_DIGEST } from '../protocol/behaviors/stand-in.ts';
import { statusesOf } from '../read-cluster/containers.ts';
import { isTrue } from '../read-cluster/objects.ts';
import { controllerOf } from '../read-cluster/owners.ts';
import { revisionOf } from '../read-cluster/revisions.ts';
import { indexBySelector, selectsLabels } from '../read-cluster/selectors.ts';
import { podsOf } from '../read-cluster/workloads.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import { type Cluster, keyOfObject } from './cluster.ts';
import type { Side } from './model.ts';
import { inPod, valueAt } from './sides.ts';
import { type PodSigns, troubledPods } from './signs/pods.ts';
import { refusedWorkloads } from './signs/workloads.ts';
import { placedContainers, podSpecPath } from './spec/references.ts';
import { type Setting, settingsOf } from './spec/settings.ts';
import type { Objects, PodSource } from './spec/variables.ts';

export const WORKLOAD_KINDS = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'CronJob',
  'Job',
  'Pod',
] as const;

const MAX_SAMPLED_PODS = 3;

export interface Workload extends PodSource {
  readonly name: string;
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The Services that select its pods. */
  readonly services: readonly KubeObject[];
  /** The pods of its current template. An older pod's trouble says nothing about the spec. */
  readonly pods: readonly KubeObject[];
  readonly trouble: PodSigns | undefined;
}

/** One container of a workload. */
export interface Program {
  readonly workload: Workload;
  readonly container: Container;
  readonly at: (path: string, ...keys: readonly string[]) => Side;
  /** Whether it runs for as long as its pod, unlike an ordinary init container. */
  readonly isLasting: boolean;
  /** Whether the image's own behavior is simulated, and has run. */
  readonly isReal: boolean;
  /** The ports that it has listened on. */
  readonly listening: readonly number[];
  readonly settings: readonly Setting[];
  /** Set if this container is its pod's trouble. */
  readonly trouble: PodSigns | undefined;
}

/** The objects that create a workload's current pods. */
export function creatorsOf(cluster: Cluster, object: KubeObject): readonly KubeObject[] {
  if (object.kind === 'CronJob') return cluster.childrenOf(object).slice(-1);
  if (object.kind !== 'Deployment') return [object];
  return cluster.childrenOf(object).filter((one) => revisionOf(one) === revisionOf(object));
}

/** Leaves out a Job's UID, which the API server adds to its template. A fix that used it would work only in this run. */
const stableLabels = (labels: Workload['labels'] = {}): Workload['labels'] =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => !/(^|\/)controller-uid$/.test(key)));

function currentPodsOf(cluster: Cluster, object: KubeObject): KubeObject[] {
  if (object.kind === 'Pod') return object.status ? [object] : [];
  const revision: string | undefined = object.status?.updateRevision;
  return creatorsOf(cluster, object)
    .flatMap((one) => podsOf(cluster, one))
    .filter(({ metadata }) => !revision || metadata.labels?.['controller-revision-hash'] === revision);
}

export const workloadsIn = memoized((cluster: Cluster): Workload[] => {
  const [servicesFor, { run }] = [indexBySelector(cluster.own('Service')), cluster.source];
  return cluster.own(...WORKLOAD_KINDS).flatMap((object) => {
    const template = valueAt(object, podSpecPath(object).slice(0, -1)) as Partial<KubeObject> | undefined;
    const spec: PodSpec | undefined = template?.spec;
    if (!spec?.containers || controllerOf(object)) return [];
    const { name = '', namespace = '' } = object.metadata;
    const [labels, pods] = [stableLabels(template!.metadata?.labels), currentPodsOf(cluster, object)];
    const isDone = creatorsOf(cluster, object).some((one) => isTrue(one, 'Complete'));
    const signs = isDone || !run ? [] : pods.flatMap((pod) => troubledPods(run).get(keyOfObject(pod)) ?? []);
    const troubles = signs.filter(({ isReady, troubled }) => !isReady || troubled?.exit);
    const isSelectedBy = (service: KubeObject): boolean =>
      service.metadata.namespace === namespace &&
      (selectsLabels(service, labels) || pods.some(({ metadata }) => selectsLabels(service, metadata.labels)));
    const trouble = troubles.find(({ log, message }) => log || message) ?? troubles[0];
    const services = servicesFor(labels, ...pods.map(({ metadata }) => metadata.labels)).filter(isSelectedBy);
    return { object, spec, name, namespace, labels, pods, trouble, services };
  });
});

export const programsIn = memoized((cluster: Cluster): Program[] => {
  const readable: Objects = {
    ofKind: (...kinds) => cluster.ofKind(...kinds),
    get: (kind, ...name) =>
      kind === 'Secret' && !cluster.source.readsSecrets ? undefined : cluster.get(kind, ...name),
  };
  return workloadsIn(cluster).flatMap((workload) =>
    placedContainers(workload.spec).map(({ path, ...container }): Program => {
      const { pods, trouble } = workload;
      const readings = pods.slice(0, MAX_SAMPLED_PODS).flatMap((pod) => cluster.historyOf(pod, container.name));
      const isPulled = pods
        .flatMap(statusesOf)
        .some(({ name, imageID }) => name === container.name && imageID && !imageID.endsWith(STAND_IN_DIGEST));
      return {
        workload,
        container,
        at: (field, ...keys) => inPod(workload, `${path}.${field}`, ...keys),
        isLasting: path.startsWith('containers') || container.restartPolicy === 'Always',
        isReal: isPulled && !readings.some(({ isUnknownImage }) => isUnknownImage),
        listening: [...new Set(readings.flatMap(({ ports }) => ports))],
        settings: settingsOf(readable, workload, container),
        trouble: trouble?.troubled?.status.name === container.name ? trouble : undefined,
      };
    }),
  );
});

const byWorkload = memoized((cluster: Cluster) => groupBy(programsIn(cluster), ({ workload }) => workload));

export const programsOf = (cluster: Cluster, workload: Workload): Program[] => [
  ...(byWorkload(cluster).get(workload) ?? []),
];

/** The containers that can answer at a workload's pod IP. */
export const serversOf = (cluster: Cluster, workload: Workload): Program[] =>
  programsOf(cluster, workload).filter((one) => one.isLasting);

export const selectedBy = (cluster: Cluster, service: KubeObject): Workload[] =>
  workloadsIn(cluster).filter(({ services }) => services.includes(service));

/** Why a workload's pods were refused, for as long as some are missing. */
export function refusalOf(cluster: Cluster, { object }: Workload): string | undefined {
  const [{ run }, names] = [cluster.source, creatorsOf(cluster, object).map(({ metadata }) => metadata.name)];
  const refusals = run ? refusedWorkloads(run).filter(({ key }) => key === keyOfObject(object)) : [];
  return refusals.find(({ values }) => names.includes(String(values['name'])))?.detail;
}

/** Whether a real pod would have files that this one lacks: from a container that is a stand-in here, or an injected one. */
export function lacksFiles(cluster: Cluster, workload: Workload): boolean {
  const programs = programsOf(cluster, workload);
  const annotations = Object.keys(workload.pods[0]?.metadata.annotations ?? {});
  const isShared =
    programs.some(({ isReal }) => isReal) &&
    programs.some(({ isReal, container }) => !isReal && container.volumeMounts);
  return isShared || annotations.some((key) => key.includes('inject'));
}
