import type { ServicePort } from 'kubernetes-types/core/v1.d.ts';
import { portsOf, serviceOfSlice } from '../../read-cluster/endpoints.ts';
import { labelsText, selectsLabels } from '../../read-cluster/selectors.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import type { Cluster } from '../cluster.ts';
import { answers, openPortsOf } from '../listening.ts';
import type { Fix, Mistake, Side } from '../model.ts';
import { isSimilar, onlyOne } from '../names.ts';
import { along, at, change, listText, moveInto, nameOf, podLabel, present, remove, rename, set } from '../sides.ts';
import { failingClientsOf, serviceSymptom } from '../symptoms.ts';
import { selectedBy, serversOf, type Workload, WORKLOAD_KINDS, workloadsIn } from '../workloads.ts';

type Labels = Readonly<Record<string, string>>;

const POD_NAME = 'statefulset.kubernetes.io/pod-name';

export const effectsOf = (
  cluster: Cluster,
  service: KubeObject,
  port?: ServicePort,
): Pick<Mistake, 'symptom' | 'affects'> => ({
  symptom: serviceSymptom(cluster, service, port),
  affects: [service, ...failingClientsOf(cluster, service)].map(nameOf),
});

/** The workload whose labels or name are most like what a selector asks for. */
export function workloadLike(wanted: Labels, name: string, candidates: readonly Workload[]): Workload | undefined {
  const scoreOf = (one: Workload): number => {
    const isUsed = one.services.length > 0;
    const words = [one.name, ...Object.values(one.labels)];
    const alike = Object.values(wanted).filter((value) => words.some((word) => isSimilar(value, word, isUsed))).length;
    const isAlike = isSimilar(name, one.name, isUsed);
    return isUsed && !isAlike && alike < Object.keys(wanted).length ? 0 : (alike + Number(isAlike)) * (isUsed ? 1 : 2);
  };
  return candidates.filter(scoreOf).sort((a, b) => scoreOf(b) - scoreOf(a))[0];
}

/** The first label that differs on each side, and how to make the selector match. `sideOf` gives a selector's entry. */
export function labelMismatch(
  wanted: Labels,
  workload: Workload,
  sideOf: (key: string) => Side,
): { sides: Side[]; fix: Fix | undefined; wrong: string[] } {
  const { labels } = workload;
  const wrong = Object.keys(wanted).filter((key) => labels[key] !== wanted[key]);
  const spare = Object.keys(labels).filter((key) => !(key in wanted));
  const isUnrelated = Object.keys(wanted).every((key) => !(key in labels));
  const counterparts = wrong.map((key, index) =>
    key in labels
      ? key
      : (spare.find((one) => labels[one] === wanted[key]) ?? (isUnrelated && index === 0 ? spare[0] : undefined)),
  );
  const [first, ...more] = wrong.map((key, index): Fix => {
    const other = counterparts[index];
    if (other === undefined) return remove(sideOf(key));
    if (other === key) return change(sideOf(key), labels[key]);
    const values = { from: `${key}: ${wanted[key]}`, to: `${other}: ${labels[other]}` };
    return { ...along(change(sideOf(key), labels[other]), rename(sideOf(key), other)), values, others: [] };
  });
  const fix: Fix = more.length > 0 ? { ...along(first, ...more), label: 'matchLabels' } : first;
  return {
    sides: [sideOf(wrong[0]), podLabel(workload, ...present(counterparts[0]))],
    fix: Object.keys(labels).length > 0 ? fix : undefined,
    wrong,
  };
}

function wrongLabels(service: KubeObject, meant: Workload): Omit<Mistake, 'rule'> {
  const wanted: Labels = service.spec.selector;
  const { sides, fix, wrong } = labelMismatch(wanted, meant, (key) => at(service, 'spec.selector', key));
  const edits = wrong.flatMap((key) =>
    present(
      podLabel(meant, key),
      meant.object.spec.selector?.matchLabels?.[key] && at(meant.object, 'spec.selector.matchLabels', key),
    ).map((side: Side) => ({ side, set: wanted[key] })),
  );
  const labels = listText(wrong.map((key) => `${key}=${wanted[key]}`));
  return {
    variant: fix ? (selectsLabels(service, meant.object.metadata.labels) ? 'outer' : undefined) : 'unlabeled',
    values: { selector: labelsText(wanted), labels: labelsText(meant.labels) },
    sides,
    fixes: present<Fix>(fix, { label: 'labelPods', values: { labels }, edits }),
  };
}

/** Whether a Service is for one pod of a StatefulSet that is scaled to zero. */
const isForIdlePod = (cluster: Cluster, service: KubeObject): boolean =>
  cluster
    .beside(service, 'StatefulSet')
    .some(
      ({ metadata, spec }) =>
        spec.replicas === 0 && service.spec.selector[POD_NAME]?.replace(/-\d+$/, '') === metadata.name,
    );

export function* selectors(cluster: Cluster): Generator<Mistake> {
  const all = workloadsIn(cluster).filter(({ object }) => !object.kind.endsWith('Job'));
  for (const service of cluster.own('Service')) {
    const {
      spec,
      metadata: { name = '', namespace },
    } = service;
    if (!spec?.selector || spec.externalName || selectedBy(cluster, service).length > 0) continue;
    if (
      cluster
        .ofKind('Pod')
        .some(({ metadata }) => metadata.namespace === namespace && selectsLabels(service, metadata.labels))
    )
      continue;
    if (cluster.rejected(...WORKLOAD_KINDS).length > 0 || cluster.isOperated(name)) continue;
    if (isForIdlePod(cluster, service)) continue;
    const { symptom = 'noEndpoints', affects } = effectsOf(cluster, service);
    const [common, near] = [
      { rule: 'selector', symptom, affects } as const,
      all.filter((one) => one.namespace === namespace),
    ];
    const elsewhere = all.find(
      ({ labels, services }) =>
        selectsLabels(service, labels) && !services.some(({ metadata }) => metadata.name === name),
    );
    const meant =
      workloadLike(spec.selector, name, near) ??
      (cluster.source.files && !cluster.isOperated() && onlyOne(near.filter(({ services }) => services.length === 0)));
    if (elsewhere)
      yield {
        ...common,
        variant: 'namespace',
        sides: [service, elsewhere.object].map((one) => at(one, 'metadata.namespace')),
        fixes: [moveInto(service, elsewhere.namespace), moveInto(elsewhere.object, namespace)],
      };
    else if (meant) yield { ...common, ...wrongLabels(service, meant) };
    else if (cluster.source.files)
      yield {
        ...common,
        variant: 'none',
        values: { selector: labelsText(spec.selector) },
        sides: [at(service, 'spec.selector')],
        assumes: cluster.isOperated() ? 'limit' : 'complete',
      };
  }
}

export function* missingSelectors(cluster: Cluster): Generator<Mistake> {
  for (const service of cluster.own('Service')) {
    const {
      spec,
      metadata: { name = '', namespace },
    } = service;
    if (spec?.selector || spec?.externalName || cluster.get('Endpoints', namespace, name)) continue;
    if (cluster.beside(service, 'EndpointSlice').some((slice) => serviceOfSlice(slice) === `${namespace}/${name}`))
      continue;
    const unserved = workloadsIn(cluster).filter((one) => one.namespace === namespace && one.services.length === 0);
    const meant = workloadLike(service.metadata.labels ?? {}, name, unserved);
    if (!meant) continue;
    const { symptom = 'noEndpoints', affects } = effectsOf(cluster, service);
    const [side, labels] = [at(service, 'spec.selector'), labelsText(meant.labels)];
    yield {
      rule: 'selector',
      variant: 'missing',
      values: { labels },
      sides: [side, podLabel(meant)],
      symptom,
      affects,
      assumes: 'complete',
      fixes: [set(side, meant.labels, labels)],
    };
  }
}

/** The workload without a Service that has this one's name or its port, when the selected workload has neither. */
export function passedOver(cluster: Cluster, service: KubeObject): Workload | undefined {
  const [selected, { name = '', namespace }] = [selectedBy(cluster, service), service.metadata];
  if (selected.length === 0 || selected.some((one) => isSimilar(name, one.name, true))) return undefined;
  const targets = portsOf(service).map(({ port, targetPort = port }) => targetPort);
  const isAnswered = selected.some((one) => targets.some((port) => answers(serversOf(cluster, one), port)));
  const hasPort = (one: Workload): boolean =>
    serversOf(cluster, one)
      .flatMap(openPortsOf)
      .some(({ port }) => targets.includes(port));
  const unserved = workloadsIn(cluster).filter(
    (one) => one.namespace === namespace && one.services.length === 0 && one.spec.restartPolicy === 'Always',
  );
  // A Service that was switched to another version of its app still has a part of that one's name.
  const isRelated = selected.some((one) => isSimilar(name, one.name));
  if (isAnswered && (isRelated || selected.some(({ services }) => services.length === 1))) return undefined;
  return (
    unserved.find((one) => isSimilar(name, one.name, true)) ??
    (isAnswered || isRelated ? undefined : unserved.find(hasPort))
  );
}

export function* otherWorkloads(cluster: Cluster): Generator<Mistake> {
  for (const service of cluster.own('Service')) {
    const meant = passedOver(cluster, service);
    if (!meant) continue;
    const { sides, values, fixes } = wrongLabels(service, meant);
    yield {
      rule: 'selector',
      variant: 'other',
      sides,
      values: { ...values, name: selectedBy(cluster, service)[0].name },
      ...effectsOf(cluster, service),
      assumes: 'meantFor',
      fixes: fixes!.slice(0, -1),
    };
  }
}
