import { expect, test } from 'vitest';
import { changed, errorsOf } from '../../../../../tests/harness/kinds.ts';
import { label, labelValue, namePart, subdomain } from '../../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for pods. Each row is a change to a valid manifest, followed by the expected
// messages in order. Source: kubernetes v1.32 pkg/apis/core/validation/validation.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 = '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i}]}}';
const rows0: readonly Row[] = [
  // Volumes.
  ['spec: {volumes: [{}]}', 'spec.volumes[0].name: Required value'],
  ['spec: {volumes: [{name: V}]}', `spec.volumes[0].name: Invalid value: "V": ${label}`],
  ['spec: {volumes: [{name: v}, {name: v}]}', 'spec.volumes[1].name: Duplicate value: "v"'],
  [
    'spec: {volumes: [{name: v, emptyDir: {}, hostPath: {path: /a}}]}',
    'spec.volumes[0].hostPath: Forbidden: may not specify more than 1 volume type',
  ],
  [
    `spec: {volumes: [{name: v, emptyDir: {sizeLimit: '-1'}}]}`,
    'spec.volumes[0].emptyDir.sizeLimit: Forbidden: SizeLimit field must be a valid resource quantity',
  ],
  [`spec: {volumes: [{name: v, hostPath: {path: ''}}]}`, 'spec.volumes[0].hostPath.path: Required value'],
  [
    'spec: {volumes: [{name: v, hostPath: {path: /a/../b}}]}',
    `spec.volumes[0].hostPath.path: Invalid value: "/a/../b": must not contain '..'`,
  ],
  [
    'spec: {volumes: [{name: v, hostPath: {path: /a, type: Folder}}]}',
    'spec.volumes[0].hostPath.type: Unsupported value: "Folder": supported values: "", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"',
  ],
  ['spec: {volumes: [{name: v, secret: {}}]}', 'spec.volumes[0].secret.secretName: Required value'],
  [
    'spec: {volumes: [{name: v, secret: {secretName: s, defaultMode: 512}}]}',
    'spec.volumes[0].secret.defaultMode: Invalid value: 512: must be a number between 0 and 0777 (octal), both inclusive',
  ],
  [
    `spec: {volumes: [{name: v, secret: {secretName: s, items: [{key: '', path: ''}]}}]}`,
    'spec.volumes[0].secret.items[0].key: Required value',
    'spec.volumes[0].secret.items[0].path: Required value',
  ],
  [
    'spec: {volumes: [{name: v, secret: {secretName: s, items: [{key: k, path: /abs}]}}]}',
    'spec.volumes[0].secret.items[0].path: Invalid value: "/abs": must be a relative path',
  ],
  ['spec: {volumes: [{name: v, configMap: {}}]}', 'spec.volumes[0].configMap.name: Required value'],
  [
    'spec: {volumes: [{name: v, configMap: {name: m, defaultMode: -1}}]}',
    'spec.volumes[0].configMap.defaultMode: Invalid value: -1: must be a number between 0 and 0777 (octal), both inclusive',
  ],
  [
    'spec: {volumes: [{name: v, configMap: {name: m, items: [{key: k, path: ../up, mode: 1000}]}}]}',
    `spec.volumes[0].configMap.items[0].path: Invalid value: "../up": must not contain '..'`,
    'spec.volumes[0].configMap.items[0].mode: Invalid value: 1000: must be a number between 0 and 0777 (octal), both inclusive',
  ],
  [
    'spec: {volumes: [{name: v, persistentVolumeClaim: {}}]}',
    'spec.volumes[0].persistentVolumeClaim.claimName: Required value',
  ],
  [
    'spec: {volumes: [{name: v, downwardAPI: {items: [{path: a}]}}]}',
    'spec.volumes[0].downwardAPI: Required value: one of fieldRef and resourceFieldRef is required',
  ],
  [
    'spec: {volumes: [{name: v, downwardAPI: {items: [{path: a, fieldRef: {fieldPath: spec.nodeName}}]}}]}',
    'spec.volumes[0].downwardAPI.fieldRef.fieldPath: Unsupported value: "spec.nodeName": supported values: "metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace", "metadata.uid"',
  ],
  [
    'spec: {volumes: [{name: v, downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}, resourceFieldRef: {containerName: c, resource: limits.cpu}}]}}]}',
    'spec.volumes[0].downwardAPI: Invalid value: "resource": fieldRef and resourceFieldRef can not be specified simultaneously',
  ],
  [
    'spec: {volumes: [{name: v, downwardAPI: {items: [{path: a, resourceFieldRef: {resource: limits.cpu}}]}}]}',
    'spec.volumes[0].downwardAPI.resourceFieldRef.containerName: Required value',
  ],
  [
    'spec: {volumes: [{name: v, projected: {defaultMode: 4096}}]}',
    'spec.volumes[0].projected.defaultMode: Invalid value: 4096: must be a number between 0 and 0777 (octal), both inclusive',
  ],
  [
    'spec: {volumes: [{name: v, projected: {sources: [{secret: {}}]}}]}',
    'spec.volumes[0].projected.sources[0].secret.name: Required value',
  ],
  [
    `spec: {volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: ''}}]}}]}`,
    'spec.volumes[0].projected.path: Required value',
    'spec.volumes[0].projected.sources[0].serviceAccountToken: Forbidden: must not be specified when serviceAccountName is not set',
  ],
  [
    'spec: {volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: t, expirationSeconds: 60}}]}}]}',
    'spec.volumes[0].projected.sources[0].serviceAccountToken.expirationSeconds: Invalid value: 60: may not specify a duration less than 10 minutes',
    'spec.volumes[0].projected.sources[0].serviceAccountToken: Forbidden: must not be specified when serviceAccountName is not set',
  ],
  [
    'spec: {volumes: [{name: v, projected: {sources: [{secret: {name: a, items: [{key: k, path: x}]}}, {configMap: {name: b, items: [{key: k, path: x}]}}]}}]}',
    'spec.volumes[0].projected: Invalid value: "b": conflicting duplicate paths',
  ],
  [
    'spec: {volumes: [{name: v, nfs: {}}]}',
    'spec.volumes[0].nfs.server: Required value',
    'spec.volumes[0].nfs.path: Required value',
    'spec.volumes[0].nfs.path: Invalid value: "": must be an absolute path',
  ],
  [
    'spec: {volumes: [{name: v, nfs: {server: s, path: rel}}]}',
    'spec.volumes[0].nfs.path: Invalid value: "rel": must be an absolute path',
  ],
  [
    'spec: {volumes: [{name: v, iscsi: {lun: 300}}]}',
    'spec.volumes[0].iscsi.targetPortal: Required value',
    'spec.volumes[0].iscsi.iqn: Required value',
    'spec.volumes[0].iscsi.lun: Invalid value: 300: must be between 0 and 255, inclusive',
  ],
  [
    `spec: {volumes: [{name: v, csi: {driver: ''}}]}`,
    'spec.volumes[0].csi.driver: Required value',
    `spec.volumes[0].csi.driver: Invalid value: "": ${subdomain}`,
  ],
  [
    'spec: {volumes: [{name: v, csi: {driver: bad_driver}}]}',
    `spec.volumes[0].csi.driver: Invalid value: "bad_driver": ${subdomain}`,
  ],
  [
    'spec: {volumes: [{name: v, gcePersistentDisk: {partition: 300}}]}',
    'spec.volumes[0].persistentDisk.pdName: Required value',
    'spec.volumes[0].persistentDisk.partition: Invalid value: 300: must be between 1 and 255, inclusive',
  ],
  [
    'spec: {volumes: [{name: v, awsElasticBlockStore: {partition: -1}}]}',
    'spec.volumes[0].awsElasticBlockStore.volumeID: Required value',
    'spec.volumes[0].awsElasticBlockStore.partition: Invalid value: -1: must be between 1 and 255, inclusive',
  ],
  [
    'spec: {volumes: [{name: v, gitRepo: {directory: /x}}]}',
    'spec.volumes[0].gitRepo.repository: Required value',
    'spec.volumes[0].gitRepo.directory: Invalid value: "/x": must be a relative path',
  ],
  ['spec: {volumes: [{name: v, ephemeral: {}}]}', 'spec.volumes[0].ephemeral.volumeClaimTemplate: Required value'],
  [
    'spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {}}}}]}',
    'spec.volumes[0].ephemeral.volumeClaimTemplate.spec.accessModes: Required value: at least 1 access mode is required',
    'spec.volumes[0].ephemeral.volumeClaimTemplate.spec.resources[storage]: Required value',
  ],
  [
    'spec: {volumes: [{name: v, fc: {}}]}',
    'spec.volumes[0].fc.targetWWNs: Required value: must specify either targetWWNs or wwids, but not both',
  ],
  [
    'spec: {volumes: [{name: v, rbd: {}}]}',
    'spec.volumes[0].rbd.monitors: Required value',
    'spec.volumes[0].rbd.image: Required value',
  ],
  [
    'spec: {volumes: [{name: v, azureFile: {}}]}',
    'spec.volumes[0].azureFile.secretName: Required value',
    'spec.volumes[0].azureFile.shareName: Required value',
  ],
  ['spec: {volumes: [{name: v, vsphereVolume: {}}]}', 'spec.volumes[0].vsphereVolume.volumePath: Required value'],
  // Security.
  [
    'spec: {securityContext: {runAsUser: -1}}',
    'spec.securityContext.runAsUser: Invalid value: -1: must be between 0 and 2147483647, inclusive',
  ],
  [
    'spec: {securityContext: {runAsGroup: -1}}',
    'spec.securityContext.runAsGroup: Invalid value: -1: must be between 0 and 2147483647, inclusive',
  ],
  [
    'spec: {securityContext: {fsGroup: -1}}',
    'spec.securityContext.fsGroup: Invalid value: -1: must be between 0 and 2147483647, inclusive',
  ],
  [
    'spec: {securityContext: {supplementalGroups: [-1]}}',
    'spec.securityContext.supplementalGroups[0]: Invalid value: -1: must be between 0 and 2147483647, inclusive',
  ],
  [
    'spec: {securityContext: {fsGroupChangePolicy: Sometimes}}',
    'spec.securityContext.fsGroupChangePolicy: Unsupported value: "Sometimes": supported values: "Always", "OnRootMismatch"',
  ],
  [
    `spec: {securityContext: {sysctls: [{name: '', value: x}]}}`,
    'spec.securityContext.sysctls[0].name: Required value',
  ],
  [
    `spec: {securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: '1'}, {name: kernel.shm_rmid_forced, value: '2'}]}}`,
    'spec.securityContext.sysctls[1].name: Duplicate value: "kernel.shm_rmid_forced"',
  ],
  [
    `spec: {securityContext: {sysctls: [{name: 'not ok', value: x}]}}`,
    'spec.securityContext.sysctls[0].name: Invalid value: "not ok": must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$',
  ],
  [
    `spec: {hostIPC: true, securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: '1'}]}}`,
    `spec.securityContext.sysctls[0].name: Invalid value: "kernel.shm_rmid_forced": may not be specified when 'hostIPC' is true`,
  ],
  [
    'spec: {securityContext: {seccompProfile: {type: Localhost}}}',
    'spec.securityContext.seccompProfile.localhostProfile: Required value: must be set when seccomp type is Localhost',
  ],
  [
    'spec: {securityContext: {seccompProfile: {type: RuntimeDefault, localhostProfile: x}}}',
    'spec.securityContext.seccompProfile.localhostProfile: Invalid value: core.SeccompProfile{Type:"RuntimeDefault", LocalhostProfile:(*string)(0xc000000000)}: can only be set when seccomp type is Localhost',
  ],
  [
    'spec: {securityContext: {seccompProfile: {type: Loose}}}',
    'spec.securityContext.seccompProfile.type: Unsupported value: "Loose": supported values: "Localhost", "RuntimeDefault", "Unconfined"',
  ],
  [
    'spec: {securityContext: {seccompProfile: {}}}',
    'spec.securityContext.seccompProfile.type: Required value: type is required when seccompProfile is set',
  ],
  [
    `spec: {securityContext: {appArmorProfile: {type: Localhost, localhostProfile: ' a'}}}`,
    'spec.securityContext.appArmorProfile.localhostProfile: Invalid value: " a": must not be padded with whitespace',
  ],
  [
    'spec: {containers: [{name: c, image: i, securityContext: {privileged: true, allowPrivilegeEscalation: false}}]}',
    'spec.containers[0].securityContext: Invalid value: core.SecurityContext{Capabilities:(*core.Capabilities)(nil), Privileged:(*bool)(0xc000000000), SELinuxOptions:(*core.SELinuxOptions)(nil), WindowsOptions:(*core.WindowsSecurityContextOptions)(nil), RunAsUser:(*int64)(nil), RunAsGroup:(*int64)(nil), RunAsNonRoot:(*bool)(nil), ReadOnlyRootFilesystem:(*bool)(nil), AllowPrivilegeEscalation:(*bool)(0xc000000000), ProcMount:(*core.ProcMountType)(nil), SeccompProfile:(*core.SeccompProfile)(nil), AppArmorProfile:(*core.AppArmorProfile)(nil)}: cannot set `allowPrivilegeEscalation` to false and `privileged` to true',
  ],
  [
    'spec: {containers: [{name: c, image: i, securityContext: {allowPrivilegeEscalation: false, capabilities: {add: [CAP_SYS_ADMIN]}}}]}',
    'spec.containers[0].securityContext: Invalid value: core.SecurityContext{Capabilities:(*core.Capabilities)(0xc000000000), Privileged:(*bool)(nil), SELinuxOptions:(*core.SELinuxOptions)(nil), WindowsOptions:(*core.WindowsSecurityContextOptions)(nil), RunAsUser:(*int64)(nil), RunAsGroup:(*int64)(nil), RunAsNonRoot:(*bool)(nil), ReadOnlyRootFilesystem:(*bool)(nil), AllowPrivilegeEscalation:(*bool)(0xc000000000), ProcMount:(*core.ProcMountType)(nil), SeccompProfile:(*core.SeccompProfile)(nil), AppArmorProfile:(*core.AppArmorProfile)(nil)}: cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN',
  ],
  [
    'spec: {containers: [{name: c, image: i, securityContext: {runAsUser: -5}}]}',
    'spec.containers[0].securityContext.runAsUser: Invalid value: -5: must be between 0 and 2147483647, inclusive',
  ],
  [
    'spec: {shareProcessNamespace: true, hostPID: true}',
    'spec.securityContext.shareProcessNamespace: Invalid value: true: ShareProcessNamespace and HostPID cannot both be enabled',
  ],
  [
    'spec: {os: {name: windows}, hostNetwork: true, securityContext: {fsGroup: 1}}',
    'spec.securityContext.fsGroup: Forbidden: cannot be set for a windows pod',
  ],
  ['spec: {os: {name: plan9}}', 'spec.os: Unsupported value: "plan9": supported values: "linux", "windows"'],
  [
    'spec: {os: {name: linux}, securityContext: {windowsOptions: {runAsUserName: a}}}',
    'spec.securityContext.windowsOptions: Forbidden: windows options cannot be set for a linux pod',
  ],
  // Scheduling.
  [`spec: {nodeSelector: {'a b': c}}`, `spec.nodeSelector: Invalid value: "a b": ${namePart}`],
  ['spec: {nodeName: Bad_Node}', `spec.nodeName: Invalid value: "Bad_Node": ${subdomain}`],
  [
    'spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In}]}]}}}}',
    `spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values: Required value: must be specified when \`operator\` is 'In' or 'NotIn'`,
  ],
  [
    'spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists, values: [x]}]}]}}}}',
    `spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values: Forbidden: may not be specified when \`operator\` is 'Exists' or 'DoesNotExist'`,
  ],
  [
    'spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Gt, values: [x, "y"]}]}]}}}}',
    `spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values: Required value: must be specified single value when \`operator\` is 'Lt' or 'Gt'`,
  ],
  [
    'spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Near, values: [x]}]}]}}}}',
    'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].operator: Invalid value: "Near": not a valid selector operator',
  ],
  [
    'spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.uid, operator: In, values: [x]}]}]}}}}',
    'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].key: Invalid value: "metadata.uid": not a valid field selector key',
  ],
  [
    'spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: Exists, values: [x]}]}]}}}}',
    'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].operator: Invalid value: "Exists": not a valid selector operator',
  ],
  [
    'spec: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 101, preference: {matchExpressions: [{key: a, operator: Exists}]}}]}}}',
    'spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: 101: must be in the range 1-100',
  ],
  [
    'spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {a: b}}}]}}}',
    'spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Required value: can not be empty',
    'spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Invalid value: "": name part must be non-empty',
    `spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Invalid value: "": ${namePart}`,
  ],
  [
    'spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, labelSelector: {matchExpressions: [{key: a, operator: In}]}}]}}}',
    `spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector.matchExpressions[0].values: Required value: must be specified when \`operator\` is 'In' or 'NotIn'`,
  ],
  [
    `spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: 'a b', namespaces: [Bad_Ns]}]}}}`,
    `spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].namespace: Invalid value: "Bad_Ns": ${label}`,
    `spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: Invalid value: "a b": ${namePart}`,
  ],
  [
    'spec: {affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 0, podAffinityTerm: {topologyKey: z}}]}}}',
    'spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: 0: must be in the range 1-100',
  ],
  [
    'spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, matchLabelKeys: [a]}]}}}',
    'spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].matchLabelKeys: Forbidden: must not be specified when labelSelector is not set',
  ],
  [`spec: {tolerations: [{key: 'a b'}]}`, `spec.tolerations[0].key: Invalid value: "a b": ${namePart}`],
  [
    'spec: {tolerations: [{key: a, operator: Exists, value: b}]}',
    `spec.tolerations[0].operator: Invalid value: "b": value must be empty when \`operator\` is 'Exists'`,
  ],
  [
    'spec: {tolerations: [{key: a, operator: Like}]}',
    'spec.tolerations[0].operator: Unsupported value: "Like": supported values: "Equal", "Exists"',
  ],
  [
    'spec: {tolerations: [{key: a, effect: NoSleep}]}',
    'spec.tolerations[0].effect: Unsupported value: "NoSleep": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"',
  ],
  [
    'spec: {tolerations: [{key: a, effect: NoSchedule, tolerationSeconds: 3}]}',
    `spec.tolerations[0].effect: Invalid value: "NoSchedule": effect must be 'NoExecute' when \`tolerationSeconds\` is set`,
  ],
  [
    `spec: {tolerations: [{key: a, value: '-bad'}]}`,
    `spec.tolerations[0].operator: Invalid value: "-bad": ${labelValue}`,
  ],
  [
    'spec: {topologySpreadConstraints: [{}]}',
    'spec.topologySpreadConstraints[0].maxSkew: Invalid value: 0: must be greater than zero',
    'spec.topologySpreadConstraints[0].topologyKey: Required value: can not be empty',
    'spec.topologySpreadConstraints[0].whenUnsatisfiable: Unsupported value: "": supported values: "DoNotSchedule", "ScheduleAnyway"',
  ],
  [
    'spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: Perhaps}]}',
    'spec.topologySpreadConstraints[0].whenUnsatisfiable: Unsupported value: "Perhaps": supported values: "DoNotSchedule", "ScheduleAnyway"',
  ],
  [
    'spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway, minDomains: 2}]}',
    'spec.topologySpreadConstraints[0].minDomains: Invalid value: 2: can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ScheduleAnyway',
  ],
  [
    'spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, minDomains: 0}]}',
    'spec.topologySpreadConstraints[0].minDomains: Invalid value: 0: must be greater than zero',
  ],
  [
    'spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule}, {maxSkew: 2, topologyKey: z, whenUnsatisfiable: DoNotSchedule}]}',
    'spec.topologySpreadConstraints[0].{topologyKey, whenUnsatisfiable}: Duplicate value: "{z, DoNotSchedule}"',
  ],
  [
    'spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: X, nodeTaintsPolicy: Z}]}',
    'spec.topologySpreadConstraints[0].nodeAffinityPolicy: Unsupported value: "X": supported values: "Honor", "Ignore"',
    'spec.topologySpreadConstraints[0].nodeTaintsPolicy: Unsupported value: "Z": supported values: "Honor", "Ignore"',
  ],
  [
    'spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, matchLabelKeys: [a]}]}',
    'spec.topologySpreadConstraints[0].matchLabelKeys: Forbidden: must not be specified when labelSelector is not set',
  ],
  [
    `spec: {schedulingGates: [{name: ''}]}`,
    'spec.schedulingGates[0]: Invalid value: "": name part must be non-empty',
    `spec.schedulingGates[0]: Invalid value: "": ${namePart}`,
  ],
  ['spec: {schedulingGates: [{name: g}, {name: g}]}', 'spec.schedulingGates[1]: Duplicate value: "g"'],
  [
    'spec: {nodeName: node, schedulingGates: [{name: g}]}',
    'spec.nodeName: Forbidden: cannot be set until all schedulingGates have been cleared',
  ],
  [
    `spec: {readinessGates: [{conditionType: 'a b'}]}`,
    `spec.readinessGates[0].conditionType: Invalid value: "a b": ${namePart}`,
  ],
  ['spec: {priorityClassName: Bad_Class}', `spec.priorityClassName: Invalid value: "Bad_Class": ${subdomain}`],
  [
    'spec: {preemptionPolicy: Perhaps}',
    'spec.preemptionPolicy: Unsupported value: "Perhaps": supported values: "PreemptLowerPriority", "Never"',
  ],
  // The rest.
  [
    'spec: {activeDeadlineSeconds: 0}',
    'spec.activeDeadlineSeconds: Invalid value: 0: must be between 1 and 2147483647, inclusive',
  ],
  [
    'spec: {activeDeadlineSeconds: 4294967296}',
    'spec.activeDeadlineSeconds: Invalid value: 4294967296: must be between 1 and 2147483647, inclusive',
  ],
  ['spec: {hostname: Up}', `spec.hostname: Invalid value: "Up": ${label}`],
  ['spec: {subdomain: a.b}', 'spec.subdomain: Invalid value: "a.b": must not contain dots'],
  ['spec: {serviceAccountName: Bad_Name}', `spec.serviceAccountName: Invalid value: "Bad_Name": ${subdomain}`],
  ['spec: {runtimeClassName: Bad_Class}', `spec.runtimeClassName: Invalid value: "Bad_Class": ${subdomain}`],
  [
    'spec: {hostAliases: [{ip: here, hostnames: [a_b]}]}',
    'spec.hostAliases[0].ip: Invalid value: "here": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
    `spec.hostAliases[0].hostnames[0]: Invalid value: "a_b": ${subdomain}`,
  ],
  ['spec: {dnsPolicy: None}', 'spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None'],
  [
    'spec: {dnsConfig: {nameservers: [a, 1.1.1.1, 1.1.1.1, 1.1.1.1]}}',
    'spec.dnsConfig.nameservers: Invalid value: []string{"a", "1.1.1.1", "1.1.1.1", "1.1.1.1"}: must not have more than 3 nameservers',
    'spec.dnsConfig.nameservers[0]: Invalid value: "a": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
  ],
  [
    'spec: {dnsConfig: {searches: [bad_search]}}',
    `spec.dnsConfig.searches[0]: Invalid value: "bad_search": ${subdomain}`,
  ],
  ['spec: {dnsConfig: {options: [{value: x}]}}', 'spec.dnsConfig.options[0]: Required value: must not be empty'],
  [`metadata: {name: p, labels: {'a b': c}}`, `metadata.labels: Invalid value: "a b": ${namePart}`],
  [`metadata: {name: p, labels: {a: 'b c'}}`, `metadata.labels: Invalid value: "b c": ${labelValue}`],
  [`metadata: {name: p, annotations: {'a b': c}}`, `metadata.annotations: Invalid value: "a b": ${namePart}`],
  [
    'metadata: {name: p, finalizers: [nope]}',
    'metadata.finalizers[0]: Invalid value: "nope": name is neither a standard finalizer name nor is it fully qualified',
  ],
  [
    `metadata: {name: p, ownerReferences: [{apiVersion: v1, kind: Pod, name: '', uid: ''}]}`,
    'metadata.ownerReferences.name: Invalid value: "": must not be empty',
    'metadata.ownerReferences.uid: Invalid value: "": must not be empty',
  ],
  [
    'metadata: {name: p, ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: a, controller: true}, {apiVersion: v1, kind: Pod, name: b, uid: b, controller: true}]}',
    'metadata.ownerReferences: Invalid value: []v1.OwnerReference{v1.OwnerReference{APIVersion:"v1", Kind:"Pod", Name:"a", UID:"a", Controller:(*bool)(0xc000000000), BlockOwnerDeletion:(*bool)(nil)}, v1.OwnerReference{APIVersion:"v1", Kind:"Pod", Name:"b", UID:"b", Controller:(*bool)(0xc000000000), BlockOwnerDeletion:(*bool)(nil)}}: Only one reference can have Controller set to true. Found "true" in references for Pod/a and Pod/b',
  ],
  ['metadata: {name: a.b..c}', `metadata.name: Invalid value: "a.b..c": ${subdomain}`],
  [
    'metadata: {name: p, annotations: {kubernetes.io/config.mirror: x}}',
    'metadata.annotations[kubernetes.io/config.mirror]: Invalid value: "x": must set spec.nodeName if mirror pod annotation is set',
  ],
  [
    'metadata: {name: p, annotations: {container.apparmor.security.beta.kubernetes.io/c: loose}}',
    'metadata.annotations[container.apparmor.security.beta.kubernetes.io/c]: Invalid value: "loose": invalid AppArmor profile name: "loose"',
  ],
];

test.each(rows0)('Pod with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});
