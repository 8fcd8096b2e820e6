import type { ObjectMeta } from '../../../apimachinery/meta.ts';
import type { ApiServer } from '../server.ts';

type Labels = Record<string, string>;

const KEYS = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone'];
const NO_LABELS: Labels = {};

/** The results by a pod's labels and its zone, so that the replicas in a zone still share one object. */
const known = new WeakMap<Labels, Map<string, Labels>>();

/**
 * From v1.35 on, gives a pod that is being bound its node's region and zone. Source: kubernetes v1.35
 * plugin/pkg/admission/podtopologylabels/admission.go. Differs: a pod that is created with a `nodeName` doesn't get its
 * node's region and zone labels.
 */
export function withTopologyLabels({ self, resources }: ApiServer, metadata: ObjectMeta, node: string): ObjectMeta {
  if (!self.release.has('PodTopologyLabelsAdmission')) return metadata;
  const ofNode = resources.get('', 'nodes')?.cached('', node)?.metadata.labels ?? NO_LABELS;
  const added = KEYS.filter((key) => Object.hasOwn(ofNode, key)).map((key) => [key, ofNode[key]] as const);
  if (added.length === 0) return metadata;
  const { labels = NO_LABELS } = metadata;
  const byZone = known.get(labels) ?? new Map<string, Labels>();
  const zone = added.join();
  if (!byZone.has(zone)) known.set(labels, byZone.set(zone, { ...labels, ...Object.fromEntries(added) }));
  return { ...metadata, labels: byZone.get(zone) };
}
