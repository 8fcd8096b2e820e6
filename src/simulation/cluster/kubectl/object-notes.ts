import { enforcesPolicies, type Topology } from '../../../protocol/scenarios/topology.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { policyAgentOn } from '../../components/cni/policy/agent.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Machine } from '../../engine/index.ts';
import { findLaterKind } from '../../kinds/later-kind-names.ts';
import { features, type Release } from '../../versions/index.ts';
import { fieldNotes } from './field-notes.ts';
import { ingressNotes } from '../../userland/ingress-nginx/support.ts';

const webhookNotes = ({ kind }: KubeObject): string[] =>
  kind === 'ValidatingWebhookConfiguration' || kind === 'MutatingWebhookConfiguration'
    ? [
        kubeglassNote(
          "a webhook's logic isn't run, so one that can be reached allows every request. To reject objects, use a ValidatingAdmissionPolicy.",
        ),
      ]
    : [];

const apiServiceNotes = ({ kind, spec }: KubeObject): string[] =>
  kind === 'APIService' && spec?.service && spec.group !== 'metrics.k8s.io'
    ? [
        kubeglassNote(
          "this API has no resources, because its server's logic isn't run. Only its availability is checked.",
        ),
      ]
    : [];

const laterKindNotes = ({ apiVersion, kind }: KubeObject, release: Release): string[] =>
  findLaterKind(release, apiVersion, kind)
    ? [kubeglassNote(`this ${kind} is stored but has no effect, because no simulated component reads it.`)]
    : [];

const statefulSetNotes = ({ kind, spec }: KubeObject, release: Release): string[] =>
  kind === 'StatefulSet' &&
  spec?.updateStrategy?.rollingUpdate?.maxUnavailable != null &&
  !release.has('MaxUnavailableStatefulSet')
    ? [
        kubeglassNote(
          `a StatefulSet's maxUnavailable needs Kubernetes v${features.MaxUnavailableStatefulSet}, so this cluster replaces one pod at a time.`,
        ),
      ]
    : [];

const volumeNotes = ({ kind, spec }: KubeObject): string[] =>
  kind === 'PersistentVolume' && (spec?.local || /^(?!DirectoryOrCreate$)./.test(spec?.hostPath?.type ?? ''))
    ? [
        kubeglassNote(
          `${(spec.local ?? spec.hostPath).path} isn't checked on the node, and is created as a directory if it's missing. A real kubelet keeps a pod in ContainerCreating until the path is right.`,
        ),
      ]
    : [];

/** Each source is called for every object, and returns no notes for kinds that it doesn't read. */
const sources: readonly ((object: KubeObject, release: Release) => readonly string[])[] = [
  // Built-in kinds
  fieldNotes,
  webhookNotes,
  apiServiceNotes,
  statefulSetNotes,
  volumeNotes,
  laterKindNotes,
  // Add-ons
  ingressNotes,
];

/** Notes on the parts of an object that the simulation ignores. The terminal and the inspector show them. */
export const objectNotes = (object: KubeObject, release: Release): string[] =>
  sources.flatMap((source) => source(object, release));

type Hosts = ReadonlyMap<string, { readonly machine: Machine }>;

/** The inspector has its own explanation of this. */
const policyNotes = ({ kind }: KubeObject, topology: Topology, hosts: Hosts): string[] =>
  kind === 'NetworkPolicy' &&
  !enforcesPolicies(topology) &&
  ![...hosts.values()].some(({ machine }) => policyAgentOn(machine))
    ? [
        kubeglassNote(
          `this cluster's network plugin ignores NetworkPolicies, as Flannel does. To enforce them, install Calico, or choose the "policy" network plugin under "Build a cluster".`,
        ),
      ]
    : [];

/** The part of kubectl's context that adds its notes, and those on the objects that it writes, to `notes`. */
export const collectNotes = (notes: Set<string>, topology: Topology, hosts: Hosts, release: Release) => ({
  onNote: (note: string): void => void notes.add(note),
  onWritten: (object: KubeObject): void =>
    [...objectNotes(object, release), ...policyNotes(object, topology, hosts)].forEach((note) => notes.add(note)),
});
