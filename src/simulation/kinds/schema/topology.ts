/**
 * Merge topology that the API's types don't express. Lists that aren't named here are atomic, and maps and structs are
 * granular. Source: the tags `listType`, `listMapKey`, `mapType` and `structType` of kubernetes v1.32
 * staging/src/k8s.io/api and apimachinery.
 */

/** Associative lists by 'Struct.field', with the keys that identify their items, or 'set'. */
export const associativeLists: ReadonlyMap<string, readonly string[] | 'set'> = new Map<
  string,
  readonly string[] | 'set'
>([
  ['ObjectMeta.finalizers', 'set'],
  ['ObjectMeta.ownerReferences', ['uid']],
  ...listsOf('Container', 'EphemeralContainer'),
  ['PodSpec.containers', ['name']],
  ['PodSpec.ephemeralContainers', ['name']],
  ['PodSpec.hostAliases', ['ip']],
  ['PodSpec.imagePullSecrets', ['name']],
  ['PodSpec.initContainers', ['name']],
  ['PodSpec.resourceClaims', ['name']],
  ['PodSpec.schedulingGates', ['name']],
  ['PodSpec.topologySpreadConstraints', ['topologyKey', 'whenUnsatisfiable']],
  ['PodSpec.volumes', ['name']],
  ['PodStatus.conditions', ['type']],
  ['PodStatus.podIPs', ['ip']],
  ['PodStatus.resourceClaimStatuses', ['name']],
  ['ContainerStatus.allocatedResourcesStatus', ['name']],
  ['ContainerStatus.volumeMounts', ['mountPath']],
  ['ResourceStatus.resources', ['resourceID']],
  ['ResourceRequirements.claims', ['name']],
  ['NamespaceStatus.conditions', ['type']],
  ['NodeSpec.podCIDRs', 'set'],
  ['NodeStatus.addresses', ['type']],
  ['NodeStatus.conditions', ['type']],
  ['PersistentVolumeClaimStatus.conditions', ['type']],
  ['ReplicationControllerStatus.conditions', ['type']],
  ['ServiceAccount.secrets', ['name']],
  ['ServiceSpec.ports', ['port', 'protocol']],
  ['ServiceStatus.conditions', ['type']],
  ['DaemonSetStatus.conditions', ['type']],
  ['DeploymentStatus.conditions', ['type']],
  ['ReplicaSetStatus.conditions', ['type']],
  ['StatefulSetStatus.conditions', ['type']],
  ['PodFailurePolicyOnExitCodesRequirement.values', 'set'],
  ['UncountedTerminatedPods.failed', 'set'],
  ['UncountedTerminatedPods.succeeded', 'set'],
  ['HorizontalPodAutoscalerStatus.conditions', ['type']],
  ['PodDisruptionBudgetStatus.conditions', ['type']],
  ['Endpoint.addresses', 'set'],
  ['CSIDriverSpec.volumeLifecycleModes', 'set'],
  ['CSINodeSpec.drivers', ['name']],
  ['CustomResourceDefinitionStatus.conditions', ['type']],
  ['JSONSchemaProps.x-kubernetes-validations', ['rule']],
  ['ValidatingAdmissionPolicySpec.matchConditions', ['name']],
  ['ValidatingAdmissionPolicySpec.variables', ['name']],
  ['ValidatingAdmissionPolicyStatus.conditions', ['type']],
  ['ValidatingAdmissionPolicyBindingSpec.validationActions', 'set'],
]);

function listsOf(...structs: readonly string[]): [string, readonly string[]][] {
  return structs.flatMap((struct): [string, readonly string[]][] => [
    [`${struct}.env`, ['name']],
    [`${struct}.ports`, ['containerPort', 'protocol']],
    [`${struct}.volumeDevices`, ['devicePath']],
    [`${struct}.volumeMounts`, ['mountPath']],
  ]);
}

/** Default values of list keys, by 'Struct.field'. */
export const keyDefaults: ReadonlyMap<string, unknown> = new Map([
  ['ContainerPort.protocol', 'TCP'],
  ['ServicePort.protocol', 'TCP'],
]);

/** Maps and structs in this field are replaced as a whole. 'Struct.field'. */
export const atomicFields: ReadonlySet<string> = new Set([
  'PodSpec.nodeSelector',
  'ReplicationControllerSpec.selector',
  'Scheduling.nodeSelector',
  'ServiceSpec.selector',
]);

/** Structs that are replaced as a whole. */
export const atomicStructs: ReadonlySet<string> = new Set([
  'ConfigMapKeySelector',
  'EndpointAddress',
  'EndpointPort',
  'LabelSelector',
  'LocalObjectReference',
  'MatchResources',
  'NamedRuleWithOperations',
  'NodeSelector',
  'NodeSelectorTerm',
  'ObjectFieldSelector',
  'ObjectReference',
  'OwnerReference',
  'ParamKind',
  'ParamRef',
  'ResourceFieldSelector',
  'RoleRef',
  'ScopeSelector',
  'SecretKeySelector',
  'SecretReference',
  'ServiceBackendPort',
  'Subject',
  'TopologySelectorTerm',
  'TypedLocalObjectReference',
  'Variable',
  'autoscaling.CrossVersionObjectReference',
  'discovery.EndpointPort',
]);

/** Fields in which a normally atomic struct is granular. */
export const granularFields: ReadonlySet<string> = new Set(['PersistentVolumeSpec.claimRef']);

/**
 * Optional structs that aren't pointers in Go, so they're always present even if empty. The metadata, spec and status
 * of kinds are too, but aren't listed.
 */
export const embeddedStructs: ReadonlySet<string> = new Set([
  'Container.resources',
  'EphemeralContainer.resources',
  'PersistentVolumeClaimSpec.resources',
  'PodTemplate.template',
  'PodTemplateSpec.spec',
  'JobTemplateSpec.spec',
  'DeploymentSpec.strategy',
  'DaemonSetSpec.updateStrategy',
  'StatefulSetSpec.updateStrategy',
  'ContainerStatus.state',
  'ContainerStatus.lastState',
  'NodeStatus.daemonEndpoints',
  'NodeStatus.nodeInfo',
  'NodeDaemonEndpoints.kubeletEndpoint',
  'ServiceStatus.loadBalancer',
  'IngressStatus.loadBalancer',
  'Event.involvedObject',
  'Event.source',
  'events.Event.deprecatedSource',
  'events.Event.regarding',
  'CustomResourceDefinitionStatus.acceptedNames',
  'ReplicaSetSpec.template',
]);

/** Optional strings that are serialized even when empty. */
export const embeddedTexts: ReadonlySet<string> = new Set(['Event.reportingComponent', 'Event.reportingInstance']);

/** Times that aren't pointers in Go, so they're serialized as null when unset. */
export const embeddedTimes: ReadonlySet<string> = new Set([
  'ObjectMeta.creationTimestamp',
  'Event.eventTime',
  'Event.firstTimestamp',
  'Event.lastTimestamp',
  'events.Event.eventTime',
  'events.Event.deprecatedFirstTimestamp',
  'events.Event.deprecatedLastTimestamp',
]);
