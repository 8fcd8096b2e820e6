import type { KubernetesVersion } from './names.ts';

/**
 * Everything that differs between the simulated versions, with the first version that has it by default. Code asks
 * `release.has(name)` and never compares versions. CONTRIBUTING.md explains how to add a row or a version.
 */
export const features = {
  // Feature gates, under their own names. Source: kubernetes v1.37 pkg/features/kube_features.go.
  DisableNodeKubeProxyVersion: '1.33',
  InPlacePodVerticalScaling: '1.33',
  MultiCIDRServiceAllocator: '1.33',
  OrderedNamespaceDeletion: '1.33',
  PodLifecycleSleepActionAllowZero: '1.33',
  ProcMountType: '1.33',
  RelaxedDNSSearchValidation: '1.33',
  SELinuxChangePolicy: '1.33',
  ServiceTrafficDistribution: '1.32',
  SupplementalGroupsPolicy: '1.33',
  UserNamespacesSupport: '1.33',

  DynamicResourceAllocation: '1.34',
  PodLevelResources: '1.34',
  PodObservedGenerationTracking: '1.34',
  PreferSameTrafficDistribution: '1.34',
  PreventStaticPodAPIReferences: '1.34',
  VolumeAttributesClass: '1.34',

  ClearingNominatedNodeNameAfterBinding: '1.35',
  ContainerRestartRules: '1.35',
  DeploymentReplicaSetTerminatingReplicas: '1.35',
  EnvFiles: '1.35',
  HostnameOverride: '1.35',
  HPAConfigurableTolerance: '1.35',
  ImageVolume: '1.35',
  KubeletCrashLoopBackOffMax: '1.35',
  KubeletEnsureSecretPulledImages: '1.35',
  PodTopologyLabelsAdmission: '1.35',
  /** The gate ChangeContainerStatusOnKubeletRestart is off. */
  KeepsContainerStatusOnKubeletRestart: '1.35',

  InPlacePodLevelResourcesVerticalScaling: '1.36',
  InPlacePodVerticalScalingInitContainers: '1.36',
  MutablePodResourcesForSuspendedJobs: '1.36',
  MutableSchedulingDirectivesForSuspendedJobs: '1.36',
  MutatingAdmissionPolicy: '1.36',
  RelaxedServiceNameValidation: '1.36',
  RestartAllContainersOnContainerExits: '1.36',
  StrictIPCIDRValidation: '1.36',

  ClusterTrustBundle: '1.37',
  DRADeviceTaintRules: '1.37',
  HPAGeneration: '1.37',
  HPAScaleToZero: '1.37',
  MaxUnavailableStatefulSet: '1.37',
  PersistentVolumeClaimUnusedSinceTime: '1.37',
  PodCertificateRequest: '1.37',
  StorageVersionMigrator: '1.37',

  // Changes that have no feature gate, named after the new behavior.
  /** Pods have a `metadata.generation`. */
  PodGeneration: '1.33',
  /** A resize may lower a memory limit without restarting the container. */
  ResizeMemoryLimitDecrease: '1.34',
  /** The kubelet records an event when a resize completes. */
  ResizeCompletedEvent: '1.34',
  /** It also records the other steps of a resize, and names the pod's generation. */
  ResizeProgressEvents: '1.35',
  /** The admission plugin that rejects a resize that is larger than the node. */
  PodResizeValidator: '1.36',
  /** `/version` has `emulationMajor` and `minCompatibilityMajor`, and their minor versions. */
  EmulationVersionInfo: '1.33',
  /** Every response about Endpoints has a deprecation warning. */
  EndpointsDeprecated: '1.33',
  /** A CIDR with bits set beyond its prefix length gets a warning. */
  AmbiguousCIDRWarning: '1.33',
  /** `kubectl autoscale` creates an autoscaling/v2 object. */
  AutoscaleV2: '1.33',
  /** The event of a probe that can't be run says "errored and resulted in unknown state". */
  ProbeErrorState: '1.33',

  // A real v1.34.3 has the rest of the v1.34 rows and v1.32.13 doesn't. Some of them may date from v1.33.
  /** Validation errors show values as JSON instead of Go syntax, and changes as a unified diff. */
  JsonErrorValues: '1.34',
  /** An unset `creationTimestamp` is left out instead of being null. */
  OmitsNullCreationTime: '1.34',
  /** AGE is the last column of ResourceQuotas. */
  QuotaAgeLast: '1.34',
  /** The scheduler doesn't name the taint that a pod doesn't tolerate. */
  UnnamedTaints: '1.34',
  /** The scheduler doesn't try preemption on a node that is too small even when it's empty. */
  UnresolvableNodeSize: '1.34',
  /** A StatefulSet's pod template and claim templates are validated. */
  ValidatesStatefulSetTemplates: '1.34',
  /** A StatefulSet's `revisionHistoryLimit` can be changed. */
  MutableStatefulSetHistoryLimit: '1.34',
  /** Replacing an object that doesn't exist is NotFound, even if the request has a UID. */
  ReplaceMissingIsNotFound: '1.34',
  /** kubectl reads a manifest that starts with a brace as YAML if it isn't valid JSON. */
  BraceFallsBackToYaml: '1.34',
  /** `kubectl delete` names the namespace. */
  DeleteNamesNamespace: '1.34',
  /** `kubectl autoscale` has `--cpu` and `--memory`, and `--cpu-percent` is deprecated. */
  AutoscaleResourceFlags: '1.34',
  /** kubectl reports an unknown command or flag with `error:` instead of `Error:`. */
  LowerCaseUsageErrors: '1.34',

  /** kubectl has `-o kyaml`. */
  KYAML: '1.35',
  /** ServiceAccounts have no SECRETS column, and `kubectl describe` doesn't look for their Secrets. */
  NoSecretsColumn: '1.35',
  /** kube-proxy warns when it starts in IPVS mode. */
  IPVSDeprecated: '1.35',
  PreferCloseDeprecated: '1.35',

  /** A Service with `externalIPs` gets a deprecation warning. */
  ExternalIPsDeprecated: '1.36',
  /** `kubectl wait` waits for every `--for`, not only the last one. */
  WaitsForSeveralConditions: '1.36',
  /** `kubectl get nodes -o wide` shows the architecture after the kernel version. */
  NodeArchitectureShown: '1.36',
  MarksDefaultIngressClass: '1.36',

  /** metrics.k8s.io has the version v1. */
  MetricsV1: '1.37',
  /** The error for a probe's unknown port name says "not found", instead of being that of parsing a number. */
  PortNameNotFound: '1.37',

  // Controllers. Source of this and the next groups: the release branches' code.
  /** A Service's named `targetPort` can be a sidecar's port. */
  SidecarPortsInSlices: '1.33',
  LabelsManagedEndpoints: '1.33',
  /** The NoExecute taint is added, or removed, in the pass that finds a node NotReady, or Ready again. */
  TaintsInSamePass: '1.34',
  HPARetriesConflicts: '1.34',
  /** A pod counts as available as soon as `minReadySeconds` have passed. */
  ExactReplicaSetAvailability: '1.34',
  ExactStatefulSetAvailability: '1.35',
  CapitalizedStatefulSetEvents: '1.35',
  /** "Waiting for detach" replaces "Multi-Attach error". */
  WaitingForDetachEvent: '1.36',
  /** A StatefulSet's `currentRevision` also catches up with the `OnDelete` strategy. */
  CompletesOnDeleteUpdates: '1.37',
  /** A new or changed HPA doesn't wait for the next sync period. */
  HPAActsAtOnce: '1.37',

  // Messages of the scheduler and the kubelet.
  NamesVolumeNodeAffinity: '1.33',
  RewordedReadWriteOncePod: '1.34',
  /** "Container started" replaces "Started container NAME", and `kubectl describe` puts the container before events. */
  UnnamedContainerEvents: '1.35',
  ExplainsFullImageDisk: '1.35',
  /** The scheduler no longer says "no new claims to deallocate". */
  QuietClaimsPostFilter: '1.37',
  NamesPreemptionNode: '1.37',

  // Validation.
  /** A StatefulSet's `serviceName` must be a DNS label. A real v1.33 checks that too. */
  ValidatesServiceName: '1.34',
  HPATargetNeedsGroup: '1.34',
  MissingScaleNamesWorkload: '1.33',
  RewordedLabelErrors: '1.35',
  RewordedClassErrors: '1.36',
  RewordedRoleErrors: '1.37',
  NamesImmutableStatefulSetField: '1.37',

  // kubectl describe.
  DescribesDaemonSetNamespace: '1.33',
  DescribesOptionalSources: '1.33',
  DescribesPortNames: '1.34',
  DescribesAppProtocol: '1.36',
  DescribesTimeZone: '1.36',
  OmitsKubeProxyVersion: '1.36',
  /** A field such as `podIPs` is titled "Pod IPs" instead of "Pod I Ps". */
  JoinsAcronyms: '1.36',
  DescribesProbeThresholds: '1.37',
  DescribesStatefulSetPolicies: '1.37',

  // Other kubectl commands.
  WarnsThatAttachIsLogged: '1.34',
  ScaleReportsNotFound: '1.35',
  DebugsWithGeneralProfile: '1.36',
  DrainSaysCannotDeleteOnce: '1.36',
  /** `apply --dry-run=client` prints the patched object instead of the live one, and can say "unchanged". */
  DryRunApplyMerges: '1.36',
  /** `logs -f` tries again while the container hasn't started. */
  FollowWaitsForLog: '1.36',
  LabelSaysModified: '1.36',
  ListsValidContainers: '1.36',
  UndoWarnsAboutApply: '1.36',
  ExecRefusesExtraArguments: '1.37',
  NamesMissingGroup: '1.37',
  /** `run` words its errors differently, and `--expose` prints the pod before the Service. */
  RewrittenRun: '1.37',

  // kubeadm and the tools on a machine.
  /** kubeadm's errors start with `error: `. */
  KubeadmErrorPrefix: '1.34',
  /** etcd 3.6: only etcdutl has `snapshot restore` and `snapshot status`. */
  EtcdutlOnlyRestore: '1.34',
  /** The kubelet has no `--pod-infra-container-image`, and kubeadm no longer passes it. */
  NoPodInfraContainerFlag: '1.35',
  KubeadmV1beta3Removed: '1.37',
} as const satisfies Record<string, KubernetesVersion>;

export type Feature = keyof typeof features;
