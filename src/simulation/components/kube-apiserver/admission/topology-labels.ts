import type { KubeObject, ObjectMeta } from '../../../apimachinery/meta.ts';
import { type AdmissionPlugin, type AdmissionWorld, writesPods } from './plugin.ts';

type Labels = Record<string, string>;

const KEYS = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone'];
const NO_LABELS: Labels = {};

/** The results by a pod's labels and its zone, so that the replicas in a zone still share one object. */
const known = new WeakMap<Labels, Map<string, Labels>>();

/** Gives a pod its node's region and zone. Source: kubernetes v1.35 plugin/pkg/admission/podtopologylabels. */
export function withTopologyLabels(metadata: ObjectMeta, node: KubeObject | undefined): ObjectMeta {
  const ofNode = node?.metadata.labels ?? NO_LABELS;
  const added = KEYS.filter((key) => Object.hasOwn(ofNode, key)).map((key) => [key, ofNode[key]] as const);
  if (added.length === 0) return metadata;
  const { labels = NO_LABELS } = metadata;
  const byZone = known.get(labels) ?? new Map<string, Labels>();
  const zone = added.join();
  if (!byZone.has(zone)) known.set(labels, byZone.set(zone, { ...labels, ...Object.fromEntries(added) }));
  return { ...metadata, labels: byZone.get(zone) };
}

/** Labels a pod that is created with a `nodeName`. Any other pod gets the labels when it's bound. */
export const podTopologyLabels = (world: AdmissionWorld): AdmissionPlugin => ({
  name: 'PodTopologyLabels',
  admit: (request) => {
    const pod = request.object;
    if (!pod?.spec?.nodeName || request.old || !writesPods(request)) return pod;
    return { ...pod, metadata: withTopologyLabels(pod.metadata, world.lookup('', 'nodes', '', pod.spec.nodeName)) };
  },
});
