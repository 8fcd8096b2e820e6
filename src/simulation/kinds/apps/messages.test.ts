import { expect, test } from 'vitest';
import { changed, errorsOf, patchErrorsOf } from '../../../../tests/harness/kinds.ts';
import { subdomain } from '../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for workloads. Each row is a change to a valid manifest, followed by the
// expected messages in order. Source: kubernetes v1.32 pkg/apis/apps/validation/validation.go,
// pkg/apis/core/validation/validation.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 =
  '{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows0: readonly Row[] = [
  ['spec: {replicas: -1}', 'spec.replicas: Invalid value: -1: must be greater than or equal to 0'],
  ['spec: {minReadySeconds: -1}', 'spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0'],
  [
    'spec: {revisionHistoryLimit: -1}',
    'spec.revisionHistoryLimit: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {progressDeadlineSeconds: 0}',
    'spec.progressDeadlineSeconds: Invalid value: 0: must be greater than minReadySeconds',
  ],
  [
    'spec: {minReadySeconds: 600}',
    'spec.progressDeadlineSeconds: Invalid value: 600: must be greater than minReadySeconds',
  ],
  [
    'spec: {selector: {matchLabels: null}}',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string(nil), MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: empty selector is invalid for deployment',
  ],
  [
    'spec: {selector: {matchExpressions: [{key: a, operator: Within}]}}',
    'spec.selector.matchExpressions[0].operator: Invalid value: "Within": not a valid selector operator',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"a":"b"}, MatchExpressions:[]v1.LabelSelectorRequirement{v1.LabelSelectorRequirement{Key:"a", Operator:"Within", Values:[]string(nil)}}}: invalid label selector',
  ],
  [
    'spec: {strategy: {type: BlueGreen}}',
    'spec.strategy: Unsupported value: apps.DeploymentStrategy{Type:"BlueGreen", RollingUpdate:(*apps.RollingUpdateDeployment)(nil)}: supported values: "Recreate", "RollingUpdate"',
  ],
  [
    'spec: {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}',
    `spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy \`type\` is 'Recreate'`,
  ],
  [
    'spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}}',
    'spec.strategy.rollingUpdate.maxUnavailable: Invalid value: intstr.IntOrString{Type:0, IntVal:0, StrVal:""}: may not be 0 when `maxSurge` is 0',
  ],
  [
    'spec: {strategy: {rollingUpdate: {maxUnavailable: 150%}}}',
    'spec.strategy.rollingUpdate.maxUnavailable: Invalid value: intstr.IntOrString{Type:1, IntVal:0, StrVal:"150%"}: must not be greater than 100%',
  ],
  [
    'spec: {strategy: {rollingUpdate: {maxSurge: ten}}}',
    `spec.strategy.rollingUpdate.maxSurge: Invalid value: intstr.IntOrString{Type:1, IntVal:0, StrVal:"ten"}: a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')`,
  ],
  [
    'spec: {strategy: {rollingUpdate: {maxSurge: -1}}}',
    'spec.strategy.rollingUpdate.maxSurge: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {template: {spec: {restartPolicy: Never}}}',
    'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
  ],
  [
    'spec: {template: {spec: {activeDeadlineSeconds: 5}}}',
    'spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicaSet is not Supported',
  ],
  ['spec: {template: {spec: {containers: []}}}', 'spec.template.spec.containers: Required value'],
  [
    'spec: {template: {metadata: {labels: {a: c}}}}',
    'spec.template.metadata.labels: Invalid value: map[string]string{"a":"c"}: `selector` does not match template `labels`',
  ],
  [
    'spec: {template: {spec: {ephemeralContainers: [{name: e, image: i}]}}}',
    'spec.template.spec.ephemeralContainers: Forbidden: ephemeral containers not allowed in pod template',
  ],
  ['metadata: {name: Bad_Name}', `metadata.name: Invalid value: "Bad_Name": ${subdomain}`],
  [
    'metadata: {name: null, generateName: Bad_Name}',
    `metadata.generateName: Invalid value: "Bad_Name": ${subdomain}`,
    'metadata.name: Required value: name or generateName is required',
  ],
];

test.each(rows0)('Deployment with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});

const base1 =
  '{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows1: readonly Row[] = [
  [
    'spec: {selector: {matchLabels: {a: b, c: d}}}',
    'spec.template.metadata.labels: Invalid value: map[string]string{"a":"b"}: `selector` does not match template `labels`',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"a":"b", "c":"d"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: field is immutable',
  ],
  [
    'spec: {selector: {matchLabels: {a: null, x: "y"}}, template: {metadata: {labels: {x: "y"}}}}',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"x":"y"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: field is immutable',
  ],
];

test.each(rows1)('Deployment with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base1, change)).toEqual(messages);
});

const base2 =
  '{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: r}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows2: readonly Row[] = [
  ['spec: {replicas: -1}', 'spec.replicas: Invalid value: -1: must be greater than or equal to 0'],
  ['spec: {minReadySeconds: -1}', 'spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0'],
  [
    'spec: {selector: {matchLabels: null}}',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string(nil), MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: empty selector is invalid for deployment',
  ],
  [
    'spec: {template: {metadata: {labels: null}}}',
    'spec.template.metadata.labels: Invalid value: map[string]string(nil): `selector` does not match template `labels`',
  ],
  [
    'spec: {template: {spec: {restartPolicy: OnFailure}}}',
    'spec.template.spec.restartPolicy: Unsupported value: "OnFailure": supported values: "Always"',
  ],
];

test.each(rows2)('ReplicaSet with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base2, change))).toEqual(messages);
});

const base3 =
  '{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: r}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows3: readonly Row[] = [
  [
    'spec: {selector: {matchLabels: {c: d}}, template: {metadata: {labels: {c: d}}}}',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"a":"b", "c":"d"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: field is immutable',
  ],
];

test.each(rows3)('ReplicaSet with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base3, change)).toEqual(messages);
});

const base4 =
  '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows4: readonly Row[] = [
  ['spec: {minReadySeconds: -1}', 'spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0'],
  [
    'spec: {revisionHistoryLimit: -1}',
    'spec.revisionHistoryLimit: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {updateStrategy: {type: Later}}',
    'spec.updateStrategy: Unsupported value: apps.DaemonSetUpdateStrategy{Type:"Later", RollingUpdate:(*apps.RollingUpdateDaemonSet)(nil)}: supported values: "RollingUpdate", "OnDelete"',
  ],
  [
    'spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 0}}}',
    'spec.updateStrategy.rollingUpdate.maxUnavailable: Required value: cannot be 0 when maxSurge is 0',
  ],
  [
    'spec: {updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}}',
    'spec.updateStrategy.rollingUpdate.maxSurge: Invalid value: intstr.IntOrString{Type:0, IntVal:1, StrVal:""}: may not be set when maxUnavailable is non-zero',
  ],
  [
    'spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 101%}}}',
    'spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: intstr.IntOrString{Type:1, IntVal:0, StrVal:"101%"}: must not be greater than 100%',
  ],
  [
    'spec: {template: {spec: {restartPolicy: Never}}}',
    'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
  ],
  [
    'spec: {template: {spec: {activeDeadlineSeconds: 5}}}',
    'spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in DaemonSet is not Supported',
  ],
  [
    'spec: {template: {metadata: {labels: {a: c}}}}',
    'spec.template.metadata.labels: Invalid value: map[string]string{"a":"c"}: `selector` does not match template `labels`',
  ],
  [
    'spec: {selector: {matchLabels: null}}',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string(nil), MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: empty selector is invalid for daemonset',
  ],
];

test.each(rows4)('DaemonSet with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base4, change))).toEqual(messages);
});

const base5 =
  '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows5: readonly Row[] = [
  [
    'spec: {selector: {matchLabels: {c: d}}, template: {metadata: {labels: {c: d}}}}',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"a":"b", "c":"d"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: field is immutable',
  ],
];

test.each(rows5)('DaemonSet with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base5, change)).toEqual(messages);
});

const base6 =
  '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s}, spec: {serviceName: s, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows6: readonly Row[] = [
  ['spec: {replicas: -1}', 'spec.replicas: Invalid value: -1: must be greater than or equal to 0'],
  ['spec: {minReadySeconds: -1}', 'spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0'],
  [
    'spec: {podManagementPolicy: Random}',
    `spec.podManagementPolicy: Invalid value: "Random": must be 'OrderedReady' or 'Parallel'`,
  ],
  [
    'spec: {updateStrategy: {type: Later}}',
    `spec.updateStrategy: Invalid value: apps.StatefulSetUpdateStrategy{Type:"Later", RollingUpdate:(*apps.RollingUpdateStatefulSetStrategy)(nil)}: must be 'RollingUpdate' or 'OnDelete'`,
  ],
  [
    'spec: {updateStrategy: {type: OnDelete, rollingUpdate: {partition: 1}}}',
    `spec.updateStrategy.rollingUpdate: Invalid value: apps.RollingUpdateStatefulSetStrategy{Partition:1, MaxUnavailable:(*intstr.IntOrString)(nil)}: only allowed for updateStrategy 'RollingUpdate'`,
  ],
  [
    'spec: {updateStrategy: {rollingUpdate: {partition: -1}}}',
    'spec.updateStrategy.rollingUpdate.partition: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Burn, whenScaled: Burn}}',
    'spec.persistentVolumeClaimRetentionPolicy.whenDeleted: Unsupported value: "Burn": supported values: "Retain", "Delete"',
    'spec.persistentVolumeClaimRetentionPolicy.whenScaled: Unsupported value: "Burn": supported values: "Retain", "Delete"',
  ],
  ['spec: {ordinals: {start: -1}}', 'spec.ordinals.start: Invalid value: -1: must be greater than or equal to 0'],
  [
    'spec: {selector: {matchLabels: null}}',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string(nil), MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: empty selector is invalid for statefulset',
  ],
  [
    'spec: {template: {metadata: {labels: {a: c}}}}',
    'spec.template.metadata.labels: Invalid value: map[string]string{"a":"c"}: `selector` does not match template `labels`',
  ],
  [
    'spec: {template: {spec: {restartPolicy: Never}}}',
    'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
  ],
  [
    'spec: {template: {spec: {activeDeadlineSeconds: 5}}}',
    'spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in StatefulSet is not Supported',
  ],
];

test.each(rows6)('StatefulSet with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base6, change))).toEqual(messages);
});

const base7 =
  '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s}, spec: {serviceName: s, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows7: readonly Row[] = [
  [
    'spec: {serviceName: other}',
    `spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden`,
  ],
  [
    'spec: {podManagementPolicy: Parallel}',
    `spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden`,
  ],
  [
    'spec: {volumeClaimTemplates: [{metadata: {name: v}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}',
    `spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden`,
  ],
  [
    'spec: {selector: {matchLabels: {c: d}}, template: {metadata: {labels: {c: d}}}}',
    `spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden`,
  ],
  ['spec: {replicas: -3}', 'spec.replicas: Invalid value: -3: must be greater than or equal to 0'],
];

test.each(rows7)('StatefulSet with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base7, change)).toEqual(messages);
});

const base8 =
  '{apiVersion: v1, kind: ReplicationController, metadata: {name: r}, spec: {selector: {a: b}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows8: readonly Row[] = [
  ['spec: {replicas: -1}', 'spec.replicas: Invalid value: -1: must be greater than or equal to 0'],
  ['spec: {minReadySeconds: -1}', 'spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0'],
  ['spec: {template: null}', 'spec.template: Required value'],
  [
    'spec: {template: {metadata: {labels: {a: c}}}}',
    'spec.template.metadata.labels: Invalid value: map[string]string{"a":"c"}: `selector` does not match template `labels`',
  ],
  [
    'spec: {template: {spec: {restartPolicy: Never}}}',
    'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
  ],
  [
    'spec: {template: {spec: {activeDeadlineSeconds: 5}}}',
    'spec.template.spec.activeDeadlineSeconds: Forbidden: activeDeadlineSeconds in ReplicationController is not Supported',
  ],
];

test.each(rows8)('ReplicationController with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base8, change))).toEqual(messages);
});

const base9 = '{apiVersion: apps/v1, kind: ControllerRevision, metadata: {name: r}, revision: 1, data: {}}';
const rows9: readonly Row[] = [
  ['revision: -1', 'revision: Invalid value: -1: must be greater than or equal to 0'],
  ['data: null', 'data: Required value: data is mandatory'],
];

test.each(rows9)('ControllerRevision with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base9, change))).toEqual(messages);
});

const base10 =
  '{apiVersion: v1, kind: PodTemplate, metadata: {name: t}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}';
const rows10: readonly Row[] = [['template: {spec: {containers: []}}', 'template.spec.containers: Required value']];

test.each(rows10)('PodTemplate with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base10, change))).toEqual(messages);
});
