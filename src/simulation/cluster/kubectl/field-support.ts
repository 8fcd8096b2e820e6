import { fields, Support } from '../../contracts/support.ts';

const CONTAINER = `args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe
  resizePolicy resources restartPolicy restartPolicyRules securityContext startupProbe stdin stdinOnce
  terminationMessagePath terminationMessagePolicy tty volumeMounts workingDir`;
const TERMS = 'preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution';
const DISKS = `awsElasticBlockStore azureDisk azureFile cephfs cinder fc flexVolume flocker gcePersistentDisk glusterfs
  iscsi photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume`;

const scheduling = fields({
  Affinity: 'nodeAffinity podAffinity podAntiAffinity',
  NodeAffinity: TERMS,
  PodAffinity: TERMS,
  PodAntiAffinity: TERMS,
  PreferredSchedulingTerm: 'preference weight',
  NodeSelector: 'nodeSelectorTerms',
  NodeSelectorTerm: 'matchExpressions matchFields',
  NodeSelectorRequirement: 'key operator values',
  WeightedPodAffinityTerm: 'podAffinityTerm weight',
  PodAffinityTerm: 'labelSelector matchLabelKeys mismatchLabelKeys namespaceSelector namespaces topologyKey',
  LabelSelector: 'matchExpressions matchLabels',
  LabelSelectorRequirement: 'key operator values',
  PodSchedulingGate: 'name',
  Toleration: 'effect key operator tolerationSeconds value',
  TopologySpreadConstraint: `labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy
    topologyKey whenUnsatisfiable`,
});

const containers = fields({
  Container: CONTAINER,
  EphemeralContainer: `${CONTAINER} targetContainerName`,
  ContainerResizePolicy: 'resourceName restartPolicy',
  ContainerRestartRule: 'action exitCodes',
  ContainerRestartRuleOnExitCodes: 'operator values',
  ContainerPort: 'containerPort hostIP hostPort name protocol',
  ResourceRequirements: 'limits requests',
  EnvVar: 'name value valueFrom',
  EnvVarSource: 'configMapKeyRef fieldRef fileKeyRef resourceFieldRef secretKeyRef',
  FileKeySelector: 'key optional path volumeName',
  ConfigMapKeySelector: 'key name optional',
  SecretKeySelector: 'key name optional',
  ObjectFieldSelector: 'apiVersion fieldPath',
  ResourceFieldSelector: 'containerName divisor resource',
  EnvFromSource: 'configMapRef prefix secretRef',
  ConfigMapEnvSource: 'name optional',
  SecretEnvSource: 'name optional',
  Lifecycle: 'postStart preStop',
  LifecycleHandler: 'exec httpGet sleep tcpSocket',
  Probe: `exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds successThreshold tcpSocket
    terminationGracePeriodSeconds timeoutSeconds`,
  ExecAction: 'command',
  GRPCAction: 'port service',
  HTTPGetAction: 'host httpHeaders path port scheme',
  HTTPHeader: 'name value',
  SleepAction: 'seconds',
  TCPSocketAction: 'host port',
  SecurityContext: `allowPrivilegeEscalation appArmorProfile capabilities privileged readOnlyRootFilesystem runAsGroup
    runAsNonRoot runAsUser seccompProfile procMount=Default`,
  Capabilities: 'add drop',
});

const volumes = fields({
  Volume: 'configMap downwardAPI emptyDir ephemeral hostPath image name nfs persistentVolumeClaim projected secret',
  ImageVolumeSource: 'pullPolicy reference',
  VolumeMount: 'mountPath name readOnly subPath subPathExpr mountPropagation=None recursiveReadOnly=Disabled',
  ConfigMapVolumeSource: 'defaultMode items name optional',
  SecretVolumeSource: 'defaultMode items optional secretName',
  KeyToPath: 'key mode path',
  DownwardAPIVolumeSource: 'defaultMode items',
  DownwardAPIVolumeFile: 'fieldRef mode path resourceFieldRef',
  EmptyDirVolumeSource: 'medium sizeLimit',
  HostPathVolumeSource: 'path type',
  NFSVolumeSource: 'path readOnly server',
  PersistentVolumeClaimVolumeSource: 'claimName readOnly',
  ProjectedVolumeSource: 'defaultMode sources',
  VolumeProjection: 'configMap downwardAPI secret serviceAccountToken',
  ConfigMapProjection: 'items name optional',
  SecretProjection: 'items name optional',
  DownwardAPIProjection: 'items',
  ServiceAccountTokenProjection: 'audience expirationSeconds path',
  EphemeralVolumeSource: 'volumeClaimTemplate',
  PersistentVolumeClaimTemplate: 'metadata spec',
  PersistentVolumeClaimSpec: 'accessModes resources selector storageClassName volumeMode volumeName',
  VolumeResourceRequirements: 'limits requests',
});

const inBothContexts = (names: string): string => fields({ PodSecurityContext: names, SecurityContext: names });

export const podFields = new Support({
  title: 'Fields of a pod and its claims',
  implemented: `${scheduling} ${containers} ${volumes} ${fields({
    PodSpec: `activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig dnsPolicy
      enableServiceLinks ephemeralContainers hostAliases hostNetwork hostPID hostname hostnameOverride
      imagePullSecrets initContainers nodeName nodeSelector os overhead preemptionPolicy priority priorityClassName
      readinessGates resources restartPolicy hostUsers=true
      runtimeClassName schedulerName schedulingGates securityContext serviceAccount serviceAccountName setHostnameAsFQDN
      shareProcessNamespace subdomain terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes`,
    PodSecurityContext: `appArmorProfile fsGroup fsGroupChangePolicy runAsGroup runAsNonRoot runAsUser seccompProfile
      supplementalGroups supplementalGroupsPolicy=Merge`,
    PodDNSConfig: 'nameservers options searches',
    PodDNSConfigOption: 'name value',
    HostAlias: 'hostnames ip',
    LocalObjectReference: 'name',
    PodOS: 'name',
    PodReadinessGate: 'conditionType',
  })}`,
  inert: `AppArmorProfile.type SeccompProfile.type ${inBothContexts('windowsOptions')}`,
  noted: {
    'AppArmorProfile.localhostProfile SeccompProfile.localhostProfile':
      "the container starts even if the node doesn't have the profile, and nothing is blocked",
    'PodSpec.hostUsers': "the pod shares the node's user namespace",
    'PodSpec.resourceClaims ResourceRequirements.claims': 'the pod starts without waiting for a device, and gets none',
    [`${inBothContexts('seLinuxOptions')} PodSecurityContext.seLinuxChangePolicy`]:
      'processes and files get no SELinux labels',
    'PodSecurityContext.sysctls': "no kernel parameter changes, and the kubelet doesn't reject unsafe ones",
    'PodOS.name=windows': 'the pod runs on a Linux node, where a real kubelet would reject it',
    'VolumeMount.mountPropagation': "mounts aren't shared between the container and the node",
    [fields({ Volume: `${DISKS} csi gitRepo` })]: 'the container gets an empty directory',
    [fields({ Container: 'volumeDevices', EphemeralContainer: 'volumeDevices' })]: 'the container gets no block device',
    'PersistentVolumeClaimSpec.dataSource PersistentVolumeClaimSpec.dataSourceRef': 'the new volume starts empty',
    [fields({
      PodSpec: 'hostIPC',
      PodSecurityContext: 'supplementalGroupsPolicy',
      SecurityContext: 'procMount',
      EmptyDirVolumeSource: 'medium=HugePages*',
      VolumeMount: 'recursiveReadOnly',
      VolumeProjection: 'clusterTrustBundle podCertificate',
      PersistentVolumeClaimSpec: 'volumeAttributesClassName',
    })]: 'it has no effect',
  },
});

/** Complete for the specs of Services, PersistentVolumes and workloads. For other kinds, it has the known gaps. */
export const otherFields = new Support({
  title: 'Fields of other kinds',
  implemented: fields({
    ServiceSpec: `allocateLoadBalancerNodePorts clusterIP clusterIPs externalName externalTrafficPolicy
      healthCheckNodePort internalTrafficPolicy ipFamilies ipFamilyPolicy loadBalancerClass loadBalancerSourceRanges
      ports publishNotReadyAddresses selector sessionAffinity sessionAffinityConfig trafficDistribution type`,
    PersistentVolumeSpec: `accessModes capacity claimRef csi hostPath local nfs nodeAffinity
      persistentVolumeReclaimPolicy storageClassName volumeMode`,
    DeploymentSpec:
      'minReadySeconds paused progressDeadlineSeconds replicas revisionHistoryLimit selector strategy template',
    StatefulSetSpec: `minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy replicas
      revisionHistoryLimit selector serviceName template updateStrategy volumeClaimTemplates`,
    DaemonSetSpec: 'minReadySeconds revisionHistoryLimit selector template updateStrategy',
    JobSpec: `activeDeadlineSeconds backoffLimit backoffLimitPerIndex completionMode completions managedBy manualSelector
      maxFailedIndexes parallelism podFailurePolicy podReplacementPolicy selector successPolicy suspend template
      ttlSecondsAfterFinished`,
    CronJobSpec: `concurrencyPolicy failedJobsHistoryLimit jobTemplate schedule startingDeadlineSeconds
      successfulJobsHistoryLimit suspend timeZone`,
  }),
  noted: {
    'HorizontalPodAutoscalerSpec.minReplicas=0': 'the target never shrinks to zero, which takes a metrics adapter',
    'ServiceSpec.externalIPs': "requests to these addresses don't reach the Service",
    'ServiceSpec.loadBalancerIP': 'the load balancer chooses its own address',
    [fields({ PersistentVolumeSpec: DISKS })]: "the volume is a directory on the pod's node",
    'MetricSpec.external MetricSpec.object MetricSpec.pods': 'the metric fails as it does without a metrics adapter',
    'CustomResourceConversion.webhook': 'a conversion changes only the apiVersion',
    'FlowSchema.spec PriorityLevelConfiguration.spec': 'all requests share the same queues',
    [fields({
      PersistentVolumeSpec: 'mountOptions volumeAttributesClassName',
      StorageClass: 'mountOptions',
      CSIStorageCapacity: 'capacity',
      ValidatingAdmissionPolicySpec: 'auditAnnotations',
    })]: 'it has no effect',
  },
});
