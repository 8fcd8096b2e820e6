import { expect, test } from 'vitest';
import { changed, errorsOf, patchErrorsOf } from '../../../../tests/harness/kinds.ts';
import { namePart } from '../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for Jobs. Each row is a change to a valid manifest, followed by the expected
// messages in order. Source: kubernetes v1.32 pkg/apis/batch/validation/validation.go; robfig/cron v3 parser.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 =
  '{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}';
const rows0: readonly Row[] = [
  ['spec: {parallelism: -1}', 'spec.parallelism: Invalid value: -1: must be greater than or equal to 0'],
  ['spec: {completions: -1}', 'spec.completions: Invalid value: -1: must be greater than or equal to 0'],
  ['spec: {backoffLimit: -1}', 'spec.backoffLimit: Invalid value: -1: must be greater than or equal to 0'],
  [
    'spec: {activeDeadlineSeconds: -1}',
    'spec.activeDeadlineSeconds: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {ttlSecondsAfterFinished: -1}',
    'spec.ttlSecondsAfterFinished: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {maxFailedIndexes: 1}',
    'spec.backoffLimitPerIndex: Required value: when maxFailedIndexes is specified',
    'spec.maxFailedIndexes: Invalid value: 1: requires indexed completion mode',
  ],
  ['spec: {backoffLimitPerIndex: 1}', 'spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode'],
  [
    'spec: {completionMode: Shuffled}',
    'spec.completionMode: Unsupported value: "Shuffled": supported values: "NonIndexed", "Indexed"',
  ],
  [
    'spec: {completionMode: Indexed, completions: 100, parallelism: 200000}',
    'spec.parallelism: Invalid value: 200000: must be less than or equal to 100000 when completion mode is Indexed',
  ],
  [
    'spec: {completionMode: Indexed, completions: 2000000, backoffLimitPerIndex: 1}',
    'spec.maxFailedIndexes: Required value: must be specified when completions is above 100000',
  ],
  [
    'spec: {completionMode: Indexed, completions: 3, backoffLimitPerIndex: 1, maxFailedIndexes: 4}',
    'spec.maxFailedIndexes: Invalid value: 4: must be less than or equal to completions',
  ],
  [
    'spec: {podReplacementPolicy: Whenever}',
    'spec.podReplacementPolicy: Unsupported value: "Whenever": supported values: "Failed", "TerminatingOrFailed"',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: FailJob}]}}',
    'spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is required',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: Panic, onExitCodes: {operator: In, values: [1]}}]}}',
    'spec.podFailurePolicy.rules[0].action: Unsupported value: "Panic": supported values: "Count", "FailIndex", "FailJob", "Ignore"',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: Near, values: []}}]}}',
    'spec.podFailurePolicy.rules[0].onExitCodes.operator: Unsupported value: "Near": supported values: "In", "NotIn"',
    'spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: []int32{}: at least one value is required',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [0]}}]}}',
    'spec.podFailurePolicy.rules[0].onExitCodes.values[0]: Invalid value: 0: must not be 0 for the In operator',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [3, 1]}}]}}',
    'spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: []int32{3, 1}: must be ordered',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [1, 1]}}]}}',
    'spec.podFailurePolicy.rules[0].onExitCodes.values[1]: Duplicate value: 1',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {containerName: nope, operator: In, values: [1]}}]}}',
    'spec.podFailurePolicy.rules[0].onExitCodes.containerName: Invalid value: "nope": must be one of the container or initContainer names in the pod template',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [1]}, onPodConditions: [{type: DisruptionTarget}]}]}}',
    'spec.podFailurePolicy.rules[0]: Invalid value: specifying both OnExitCodes and OnPodConditions is not supported',
  ],
  [
    `spec: {podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: 'a b', status: Maybe}]}]}}`,
    `spec.podFailurePolicy.rules[0].onPodConditions[0].type: Invalid value: "a b": ${namePart}`,
    'spec.podFailurePolicy.rules[0].onPodConditions[0].status: Unsupported value: "Maybe": supported values: "False", "True", "Unknown"',
  ],
  [
    'spec: {podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {operator: In, values: [1]}}]}}',
    'spec.podFailurePolicy.rules[0].action: Invalid value: "FailIndex": requires the backoffLimitPerIndex to be set',
  ],
  [
    'spec: {template: {spec: {restartPolicy: OnFailure}}, podFailurePolicy: {rules: []}}',
    'spec.template.spec.restartPolicy: Invalid value: "OnFailure": only "Never" is supported when podFailurePolicy is specified',
  ],
  [
    'spec: {successPolicy: {rules: [{succeededCount: 1}]}}',
    'spec.successPolicy: Invalid value: {"rules":[{"succeededCount":1}]}: requires indexed completion mode',
  ],
  [
    'spec: {completionMode: Indexed, completions: 3, successPolicy: {rules: []}}',
    'spec.successPolicy.rules: Required value: at least one rules must be specified when the successPolicy is specified',
  ],
  [
    'spec: {completionMode: Indexed, completions: 3, successPolicy: {rules: [{}]}}',
    'spec.successPolicy.rules[0]: Required value: at least one of succeededCount or succeededIndexes must be specified',
  ],
  [
    `spec: {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: '1,5'}]}}`,
    'spec.successPolicy.rules[0].succeededIndexes: Invalid value: "1,5": error parsing succeededIndexes: too large index: "5"',
  ],
  [
    `spec: {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: '0-1', succeededCount: 3}]}}`,
    'spec.successPolicy.rules[0].succeededCount: Invalid value: 3: must be less than or equal to 2 (the number of indexes in the specified succeededIndexes field)',
  ],
  [
    `spec: {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: 'x'}]}}`,
    'spec.successPolicy.rules[0].succeededIndexes: Invalid value: "x": error parsing succeededIndexes: cannot convert string to integer for index: "x"',
  ],
  [
    'spec: {template: {spec: {restartPolicy: Always}}}',
    'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
  ],
  [
    'spec: {manualSelector: true, selector: {matchLabels: {a: b}}}',
    'spec.template.metadata.labels: Invalid value: map[string]string(nil): `selector` does not match template `labels`',
  ],
  [
    'spec: {manualSelector: true}',
    'spec.selector: Required value',
    'spec.template.metadata.labels: Invalid value: map[string]string(nil): `selector` does not match template `labels`',
  ],
  [
    'spec: {selector: {matchLabels: {a: b}}}',
    'spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"a":"b", "batch.kubernetes.io/controller-uid":"u"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: `selector` not auto-generated',
    'spec.template.metadata.labels: Invalid value: map[string]string{"batch.kubernetes.io/controller-uid":"u", "batch.kubernetes.io/job-name":"j", "controller-uid":"u", "job-name":"j"}: `selector` does not match template `labels`',
  ],
  [
    'spec: {managedBy: nodomain}',
    'spec.managedBy: Invalid value: "nodomain": must be a domain-prefixed path (such as "acme.io/foo")',
  ],
  [
    'metadata: {name: this-name-is-much-too-long-for-the-pods-of-a-job-as-it-has-more-than-63}',
    'spec.template.labels: Invalid value: "this-name-is-much-too-long-for-the-pods-of-a-job-as-it-has-more-than-63": must be no more than 63 characters',
    'spec.template.labels: Invalid value: "this-name-is-much-too-long-for-the-pods-of-a-job-as-it-has-more-than-63": must be no more than 63 characters',
  ],
];

test.each(rows0)('Job with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});

const base1 =
  '{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}';
const rows1: readonly Row[] = [
  ['spec: {completions: 5}', 'spec.completions: Invalid value: 5: field is immutable'],
  [
    'spec: {completionMode: Indexed, completions: 1}',
    'spec.completionMode: Invalid value: "Indexed": field is immutable',
  ],
  [
    'spec: {backoffLimitPerIndex: 4, completionMode: Indexed}',
    'spec.completionMode: Invalid value: "Indexed": field is immutable',
    'spec.backoffLimitPerIndex: Invalid value: 4: field is immutable',
  ],
  [
    'spec: {template: {spec: {containers: [{name: c, image: other}]}}}',
    `spec.template: Invalid value: core.PodTemplateSpec{ObjectMeta:v1.ObjectMeta{Name:"", GenerateName:"", Namespace:"", SelfLink:"", UID:"", ResourceVersion:"", Generation:0, CreationTimestamp:time.Date(1, time.January, 1, 0, 0, 0, 0, time.UTC), DeletionTimestamp:<nil>, DeletionGracePeriodSeconds:(*int64)(nil), Labels:map[string]string{"batch.kubernetes.io/controller-uid":"u", "batch.kubernetes.io/job-name":"j", "controller-uid":"u", "job-name":"j"}, Annotations:map[string]string(nil), OwnerReferences:[]v1.OwnerReference(nil), Finalizers:[]string(nil), ManagedFields:[]v1.ManagedFieldsEntry(nil)}, Spec:core.PodSpec{Volumes:[]core.Volume(nil), InitContainers:[]core.Container(nil), Containers:[]core.Container{core.Container{Name:"c", Image:"other", Command:[]string(nil), Args:[]string(nil), WorkingDir:"", Ports:[]core.ContainerPort(nil), EnvFrom:[]core.EnvFromSource(nil), Env:[]core.EnvVar(nil), Resources:core.ResourceRequirements{Limits:core.ResourceList(nil), Requests:core.ResourceList(nil), Claims:[]core.ResourceClaim(nil)}, ResizePolicy:[]core.ContainerResizePolicy(nil), RestartPolicy:(*core.ContainerRestartPolicy)(nil), VolumeMounts:[]core.VolumeMount(nil), VolumeDevices:[]core.VolumeDevice(nil), LivenessProbe:(*core.Probe)(nil), ReadinessProbe:(*core.Probe)(nil), StartupProbe:(*core.Probe)(nil), Lifecycle:(*core.Lifecycle)(nil), TerminationMessagePath:"/dev/termination-log", TerminationMessagePolicy:"File", ImagePullPolicy:"Always", SecurityContext:(*core.SecurityContext)(nil), Stdin:false, StdinOnce:false, TTY:false}}, EphemeralContainers:[]core.EphemeralContainer(nil), RestartPolicy:"Never", TerminationGracePeriodSeconds:(*int64)(0xc000000000), ActiveDeadlineSeconds:(*int64)(nil), DNSPolicy:"ClusterFirst", NodeSelector:map[string]string(nil), ServiceAccountName:"", AutomountServiceAccountToken:(*bool)(nil), NodeName:"", SecurityContext:(*core.PodSecurityContext)(0xc000000000), ImagePullSecrets:[]core.LocalObjectReference(nil), Hostname:"", Subdomain:"", SetHostnameAsFQDN:(*bool)(nil), Affinity:(*core.Affinity)(nil), SchedulerName:"default-scheduler", Tolerations:[]core.Toleration(nil), HostAliases:[]core.HostAlias(nil), PriorityClassName:"", Priority:(*int32)(nil), PreemptionPolicy:(*core.PreemptionPolicy)(nil), DNSConfig:(*core.PodDNSConfig)(nil), ReadinessGates:[]core.PodReadinessGate(nil), RuntimeClassName:(*string)(nil), Overhead:core.ResourceList(nil), EnableServiceLinks:(*bool)(nil), TopologySpreadConstraints:[]core.TopologySpreadConstraint(nil), OS:(*core.PodOS)(nil), SchedulingGates:[]core.PodSchedulingGate(nil), ResourceClaims:[]core.PodResourceClaim(nil), Resources:(*core.ResourceRequirements)(nil)}}: field is immutable`,
  ],
  ['spec: {parallelism: -4}', 'spec.parallelism: Invalid value: -4: must be greater than or equal to 0'],
  ['spec: {managedBy: example.com/x}', 'spec.managedBy: Invalid value: "example.com/x": field is immutable'],
];

test.each(rows1)('Job with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base1, change)).toEqual(messages);
});

const base2 = `{apiVersion: batch/v1, kind: CronJob, metadata: {name: c}, spec: {schedule: '* * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}}}`;
const rows2: readonly Row[] = [
  [`spec: {schedule: ''}`, 'spec.schedule: Required value'],
  [
    `spec: {schedule: 'every day'}`,
    'spec.schedule: Invalid value: "every day": expected exactly 5 fields, found 2: [every day]',
  ],
  [
    `spec: {schedule: '* * * *'}`,
    'spec.schedule: Invalid value: "* * * *": expected exactly 5 fields, found 4: [* * * *]',
  ],
  [
    `spec: {schedule: '61 * * * *'}`,
    'spec.schedule: Invalid value: "61 * * * *": end of range (61) above maximum (59): 61',
  ],
  [
    `spec: {schedule: '*/0 * * * *'}`,
    'spec.schedule: Invalid value: "*/0 * * * *": step of range should be a positive number: */0',
  ],
  [
    `spec: {schedule: '5-1 * * * *'}`,
    'spec.schedule: Invalid value: "5-1 * * * *": beginning of range (5) beyond end of range (1): 5-1',
  ],
  [`spec: {schedule: '@never'}`, 'spec.schedule: Invalid value: "@never": unrecognized descriptor: @never'],
  [
    `spec: {schedule: '@every soon'}`,
    'spec.schedule: Invalid value: "@every soon": failed to parse duration @every soon: time: invalid duration "soon"',
  ],
  [
    `spec: {schedule: '* * * * XYZ'}`,
    'spec.schedule: Invalid value: "* * * * XYZ": failed to parse int from XYZ: strconv.Atoi: parsing "XYZ": invalid syntax',
  ],
  [
    `spec: {schedule: 'TZ=Europe/Paris * * * * *'}`,
    'spec.schedule: Invalid value: "TZ=Europe/Paris * * * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
  ],
  [
    `spec: {schedule: 'CRON_TZ=UTC * * * * *', timeZone: Europe/Paris}`,
    'spec.schedule: Invalid value: "CRON_TZ=UTC * * * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
  ],
  [`spec: {timeZone: ''}`, 'spec.timeZone: Invalid value: "": timeZone must be nil or non-empty string'],
  ['spec: {timeZone: Mars/Base}', 'spec.timeZone: Invalid value: "Mars/Base": unknown time zone Mars/Base'],
  [
    'spec: {timeZone: local}',
    'spec.timeZone: Invalid value: "local": timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones',
    'spec.timeZone: Invalid value: "local": unknown time zone local',
  ],
  [
    'spec: {concurrencyPolicy: Sometimes}',
    'spec.concurrencyPolicy: Unsupported value: "Sometimes": supported values: "Allow", "Forbid", "Replace"',
  ],
  [
    'spec: {startingDeadlineSeconds: -1}',
    'spec.startingDeadlineSeconds: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {successfulJobsHistoryLimit: -1, failedJobsHistoryLimit: -1}',
    'spec.successfulJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0',
    'spec.failedJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {jobTemplate: {spec: {manualSelector: true}}}',
    'spec.jobTemplate.spec.manualSelector: Unsupported value: true: supported values: "nil", "false"',
  ],
  [
    'spec: {jobTemplate: {spec: {selector: {matchLabels: {a: b}}}}}',
    'spec.jobTemplate.spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"a":"b"}, MatchExpressions:[]v1.LabelSelectorRequirement(nil)}: `selector` will be auto-generated',
  ],
  [
    'spec: {jobTemplate: {spec: {template: {spec: {restartPolicy: Always}}}}}',
    'spec.jobTemplate.spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
  ],
  [
    'metadata: {name: this-is-a-name-that-has-more-than-fifty-two-characters-x}',
    'metadata.name: Invalid value: "this-is-a-name-that-has-more-than-fifty-two-characters-x": must be no more than 52 characters',
  ],
];

test.each(rows2)('CronJob with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base2, change))).toEqual(messages);
});
