import type { PodSpec, Volume } from 'kubernetes-types/core/v1.d.ts';
import { controllerOf, type KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { isKind } from '../../../simulation/cluster/commands/import-objects.ts';
import { HASH_WITHOUT_ENV } from '../../../simulation/components/kube-controller-manager/hashed-template.ts';
import { containersOf, type Inventory, podSpecOf } from './objects.ts';
import { REPLACED_VOLUMES } from './types.ts';

/** Volume types that mount in the simulation without anything else. */
const SIMULATED_VOLUMES: readonly string[] =
  'configMap secret projected downwardAPI emptyDir hostPath persistentVolumeClaim'.split(' ');

/** State that controllers of the original cluster kept in annotations. */
const STATE_ANNOTATION =
  /^(pv\.kubernetes\.io\/|volume\.(beta\.)?kubernetes\.io\/(selected-node|storage-provisioner)|kubernetes\.io\/config\.)/;

/** A larger CustomResourceDefinition loses its schema, which would take most of a session's space. In characters. */
const MAX_DEFINITION_LENGTH = 50_000;

/** Replaces the parts of pod specs that depend on something that doesn't run here, and reports them. */
export function simulatePodSpecs(inventory: Inventory): void {
  for (const object of inventory.objects) {
    const spec = podSpecOf(object);
    if (!spec) continue;
    const owner = controllerOf(object);
    const limit: Inventory['limit'] = (...args) =>
      owner && isKind(owner, owner.kind) ? undefined : inventory.limit(...args);
    if (spec.schedulerName && spec.schedulerName !== 'default-scheduler')
      limit('scheduler', object, spec.schedulerName);
    for (const { conditionType } of spec.readinessGates ?? []) limit('readiness-gate', object, conditionType);
    delete spec.schedulerName;
    delete spec.readinessGates;
    spec.volumes = spec.volumes?.map((volume): Volume => {
      const type = Object.keys(volume).find((key) => key !== 'name' && !SIMULATED_VOLUMES.includes(key));
      // A simulated node has few of a real node's files, so a type check would fail.
      delete volume.hostPath?.type;
      if (type === undefined) return volume;
      limit('volume', object, volume.csi?.driver ?? type);
      noteReplaced(object, `${volume.name}=${type}`);
      return { name: volume.name, emptyDir: {} };
    });
    if (isKind(object, 'Pod')) removeTokenVolume(spec);
  }
}

/** The note isn't on the pod template, where it would change the names of the pods. */
function noteReplaced(object: KubeObject, entry: string): void {
  const { annotations } = object.metadata;
  const entries = [annotations?.[REPLACED_VOLUMES], entry].filter(Boolean).join(',');
  Object.assign(object.metadata, { annotations: { ...annotations, [REPLACED_VOLUMES]: entries } });
}

/** Admission adds this volume again. */
function removeTokenVolume(spec: PodSpec): void {
  const isOther = ({ name }: { name: string }): boolean => !name?.startsWith('kube-api-access-');
  spec.volumes = spec.volumes?.filter(isOther);
  for (const container of containersOf(spec)) container.volumeMounts = container.volumeMounts?.filter(isOther);
}

/**
 * The object without what the original API server and controllers set. A pod keeps its controller and its start time,
 * which the `import` command reads.
 */
export function forCreation(object: KubeObject): KubeObject {
  const { status, ...rest } = object;
  const { name, generateName, namespace, labels, annotations } = object.metadata;
  const kept = Object.entries(annotations ?? {}).filter(([key]) => !STATE_ANNOTATION.test(key));
  if (isKind(object, 'Deployment', 'StatefulSet', 'DaemonSet')) kept.push([HASH_WITHOUT_ENV, 'true']);
  const owner = isKind(object, 'Pod') ? controllerOf(object) : undefined;
  const metadata = {
    name,
    generateName,
    namespace,
    labels,
    annotations: kept.length > 0 ? Object.fromEntries(kept) : undefined,
    ownerReferences: owner && [owner],
  };
  if (isKind(object, object.kind)) removeAssigned(rest as KubeObject);
  const isDumpedPod = isKind(object, 'Pod') && (object.metadata.uid ?? status?.phase) !== undefined;
  return { ...rest, metadata, status: isDumpedPod ? { startTime: status?.startTime } : undefined } as KubeObject;
}

function removeAssigned(object: KubeObject): void {
  const { kind, spec } = object;
  const remove = (from: object | undefined, fields: readonly string[]): void => {
    for (const field of fields) if (from) Reflect.deleteProperty(from, field);
  };
  remove(podSpecOf(object), ['priority', 'preemptionPolicy', 'overhead', 'ephemeralContainers']);
  if (kind === 'ServiceAccount') remove(object, ['secrets']);
  if (kind === 'RuntimeClass') Object.assign(object, { handler: 'runc' });
  if (!spec) return;
  if (kind === 'Service') {
    remove(spec, ['clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'healthCheckNodePort']);
    if (spec.clusterIP !== 'None') delete spec.clusterIP;
  }
  // A dumped Job's selector has the original Job's UID, and so do the pods that it must adopt.
  if (kind === 'Job' && spec.selector) spec.manualSelector = true;
  if (kind === 'CustomResourceDefinition') {
    delete spec.conversion;
    if (JSON.stringify(spec).length <= MAX_DEFINITION_LENGTH) return;
    for (const version of spec.versions ?? [])
      version.schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  }
}
