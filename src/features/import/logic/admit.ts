import { newerFeaturesOf, removeNewerFeature } from '../../../protocol/validation/newer-features.ts';
import { parseApiVersion } from '../../../simulation/apimachinery/group.ts';
import { controllerOf, type KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { builtInKind, isKind, nameOf, noMatchMessage } from '../../../simulation/cluster/commands/import-objects.ts';
import { findLaterKind } from '../../../simulation/kinds/later-kind-names.ts';
import { strictDecode } from '../../../simulation/kinds/schema/decode.ts';
import { kindSchema } from '../../../simulation/kinds/schema/structure.ts';
import type { Release } from '../../../simulation/versions/index.ts';
import { invalidQuantity } from './hints.ts';
import type { Inventory } from './objects.ts';
import type { Found } from './read.ts';

/** What a cluster creates for itself. The simulated cluster has its own. */
const GENERATED_KINDS: readonly string[] = `Event Lease ControllerRevision ComponentStatus CSINode
  CSIStorageCapacity VolumeAttachment CertificateSigningRequest FlowSchema PriorityLevelConfiguration`.split(/\s+/);
export const WEBHOOK_KINDS: readonly string[] = [
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
  'APIService',
];

/** Old API groups, so that their objects get kubectl's error instead of being taken for custom resources. */
export const isBuiltInGroup = (group: string): boolean => !group.includes('.');

export function isGenerated(object: KubeObject): boolean {
  const { name = '', namespace } = object.metadata;
  if (isKind(object, ...GENERATED_KINDS) || object.apiVersion.startsWith('metrics.k8s.io/')) return true;
  if (object.apiVersion === 'networking.k8s.io/v1' && object.kind === 'IPAddress') return true;
  if (object.kind === 'ServiceCIDR') return name === 'kubernetes';
  if (isKind(object, 'ConfigMap')) return name === 'kube-root-ca.crt';
  if (isKind(object, 'Service')) return name === 'kubernetes' && namespace === 'default';
  if (object.kind === 'APIService') return !object.spec?.service;
  return isKind(object, 'PriorityClass', 'ClusterRole', 'ClusterRoleBinding') && /^system[:-]/.test(name);
}

/** Puts the objects that a release can decode into the inventory, without the fields it lacks, and reports the others. */
export function admit(found: readonly Found[], inventory: Inventory, release: Release): void {
  const definitions = found.map(({ object }) => object).filter((one) => isKind(one, 'CustomResourceDefinition'));
  for (const { object, joinedAt: _, ...place } of found) {
    if (isGenerated(object)) continue;
    const { group, version } = parseApiVersion(object.apiVersion);
    const later = findLaterKind(release, object.apiVersion, object.kind);
    const [kind, schema] = [builtInKind(object) ?? later, kindSchema(object.apiVersion, object.kind, release)];
    const refuse = (message: string): void =>
      void inventory.problems.push({ object: nameOf(object), ...place, message });
    if (WEBHOOK_KINDS.includes(object.kind)) inventory.limit('webhook', object);
    else if (!kind && !isBuiltInGroup(group)) admitCustom(object, definitions, inventory);
    else if (!kind || !schema) refuse(noMatchMessage(object));
    else {
      setScope(object, kind.namespaced);
      const newer = newerFeaturesOf(object, release);
      for (const feature of newer) removeNewerFeature(object, feature);
      const decoded = strictDecode(schema, object, version);
      if (decoded.error !== undefined) refuse([invalidQuantity(object), decoded.error].filter(Boolean).join(': '));
      else if (decoded.object.metadata.ownerReferences?.some((one) => !one.apiVersion || !one.kind || !one.name))
        refuse('metadata.ownerReferences: each needs apiVersion, kind and name');
      else {
        inventory.set(decoded.object);
        if (later) inventory.limit('no-effect', object);
        // A pod and its ReplicaSet repeat the Deployment's fields.
        const owner = controllerOf(decoded.object);
        if (owner && isKind(owner, owner.kind)) continue;
        for (const { name } of newer) inventory.limit('newer-field', object, name);
        for (const path of unknownFields(decoded.problems)) inventory.limit('unknown-field', object, path);
      }
    }
  }
}

/** A status isn't imported, so its fields don't matter. */
const unknownFields = (problems: readonly string[]): string[] =>
  problems.map((problem) => problem.slice('unknown field "'.length, -1)).filter((path) => !path.startsWith('status.'));

export function setScope({ metadata }: KubeObject, isNamespaced: boolean): void {
  Object.assign(metadata, { namespace: isNamespaced ? metadata.namespace || 'default' : undefined });
}

function admitCustom(object: KubeObject, definitions: readonly KubeObject[], inventory: Inventory): void {
  const { group } = parseApiVersion(object.apiVersion);
  const definition = definitions.find(({ spec }) => spec?.group === group && spec.names?.kind === object.kind);
  if (!definition) return inventory.limit('unknown-kind', object, object.apiVersion);
  setScope(object, definition.spec.scope === 'Namespaced');
  inventory.limit('operator', object);
  inventory.set(object);
}
