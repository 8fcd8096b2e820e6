import { expect, test } from 'vitest';
import { changed, errorsOf, patchErrorsOf } from '../../../../tests/harness/kinds.ts';
import { configKey, label, labelValue, namePart, subdomain } from '../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for the remaining kinds. Each row is a change to a valid manifest, followed by
// the expected messages in order. Source: kubernetes v1.32 pkg/apis/*/validation/validation.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 = '{apiVersion: v1, kind: ConfigMap, metadata: {name: m}, data: {a: b}}';
const rows0: readonly Row[] = [
  ['metadata: {name: Bad_Name}', `metadata.name: Invalid value: "Bad_Name": ${subdomain}`],
  [`data: {'a/b': c}`, `data[a/b]: Invalid value: "a/b": ${configKey}`],
  ['data: {..: c}', `data[..]: Invalid value: "..": must not be '..'`],
  ['binaryData: {a: YQ==}', 'data[a]: Invalid value: "a": duplicate of key present in binaryData'],
];

test.each(rows0)('ConfigMap with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});

const base1 = '{apiVersion: v1, kind: ConfigMap, metadata: {name: m}, data: {a: b}}';
const rows1: readonly Row[] = [['data: {a: c}']];

test.each(rows1)('ConfigMap with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base1, change)).toEqual(messages);
});

const base2 = '{apiVersion: v1, kind: ConfigMap, metadata: {name: m}, data: {a: b}, immutable: true}';
const rows2: readonly Row[] = [
  ['data: {a: c}', 'data: Forbidden: field is immutable when `immutable` is set'],
  ['immutable: false', 'immutable: Forbidden: field is immutable when `immutable` is set'],
  ['binaryData: {c: YQ==}', 'binaryData: Forbidden: field is immutable when `immutable` is set'],
];

test.each(rows2)('ConfigMap with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base2, change)).toEqual(messages);
});

const base3 = '{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {a: YQ==}}';
const rows3: readonly Row[] = [
  [`data: {'a b': YQ==}`, `data[a b]: Invalid value: "a b": ${configKey}`],
  ['type: kubernetes.io/dockercfg', 'data[.dockercfg]: Required value'],
  [
    '{type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: YQ==}}',
    `data[.dockerconfigjson]: Invalid value: "<secret contents redacted>": invalid character 'a' looking for beginning of value`,
  ],
  [
    '{type: kubernetes.io/dockercfg, data: {.dockercfg: YQ==}}',
    `data[.dockercfg]: Invalid value: "<secret contents redacted>": invalid character 'a' looking for beginning of value`,
  ],
  ['type: kubernetes.io/basic-auth', 'data[username]: Required value', 'data[password]: Required value'],
  ['type: kubernetes.io/ssh-auth', 'data[ssh-privatekey]: Required value'],
  ['type: kubernetes.io/tls', 'data[tls.crt]: Required value', 'data[tls.key]: Required value'],
  [
    'type: kubernetes.io/service-account-token',
    'metadata.annotations[kubernetes.io/service-account.name]: Required value',
  ],
];

test.each(rows3)('Secret with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base3, change))).toEqual(messages);
});

const base4 = '{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {a: YQ==}}';
const rows4: readonly Row[] = [['type: other', 'type: Invalid value: "other": field is immutable']];

test.each(rows4)('Secret with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base4, change)).toEqual(messages);
});

const base5 = '{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {a: YQ==}, immutable: true}';
const rows5: readonly Row[] = [
  ['data: {a: Yg==}', 'data: Forbidden: field is immutable when `immutable` is set'],
  ['immutable: false', 'immutable: Forbidden: field is immutable when `immutable` is set'],
];

test.each(rows5)('Secret with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base5, change)).toEqual(messages);
});

const base6 = '{apiVersion: v1, kind: Namespace, metadata: {name: "n"}}';
const rows6: readonly Row[] = [
  ['metadata: {name: Up}', `metadata.name: Invalid value: "Up": ${label}`],
  ['metadata: {name: a.b}', 'metadata.name: Invalid value: "a.b": must not contain dots'],
  [
    'spec: {finalizers: [nope]}',
    'spec.finalizers: Invalid value: "nope": name is neither a standard finalizer name nor is it fully qualified',
  ],
];

test.each(rows6)('Namespace with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base6, change))).toEqual(messages);
});

const base7 = '{apiVersion: v1, kind: Node, metadata: {name: "n"}, spec: {}}';
const rows7: readonly Row[] = [
  [
    'spec: {podCIDRs: [nope]}',
    'spec.podCIDRs[0]: Invalid value: "nope": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)',
  ],
  [
    'spec: {podCIDRs: [10.0.0.0/24, 10.0.1.0/24]}',
    'spec.podCIDRs: Invalid value: []string{"10.0.0.0/24", "10.0.1.0/24"}: may specify no more than one CIDR for each IP family',
  ],
  [
    'spec: {taints: [{key: a, effect: NoSchedule}, {key: a, effect: NoSchedule}]}',
    'metadata.taints[1]: Duplicate value: core.Taint{Key:"a", Value:"", Effect:"NoSchedule", TimeAdded:<nil>}: taints must be unique by key and effect pair',
  ],
  [`spec: {taints: [{key: 'a b', effect: NoSchedule}]}`, `metadata.taints[0].key: Invalid value: "a b": ${namePart}`],
  [
    `spec: {taints: [{key: a, value: 'b c', effect: NoSchedule}]}`,
    `metadata.taints[0].value: Invalid value: "b c": ${labelValue}`,
  ],
  ['spec: {taints: [{key: a}]}', 'metadata.taints[0].effect: Required value'],
  [
    `status: {capacity: {cpu: '-1'}}`,
    'status.capacity.cpu: Invalid value: "-1": must be greater than or equal to 0',
    'status.allocatable.cpu: Invalid value: "-1": must be greater than or equal to 0',
  ],
];

test.each(rows7)('Node with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base7, change))).toEqual(messages);
});

const base8 = '{apiVersion: v1, kind: Node, metadata: {name: "n"}, spec: {}}';
const rows8: readonly Row[] = [['spec: {providerID: x://y}']];

test.each(rows8)('Node with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base8, change)).toEqual(messages);
});

const base9 =
  '{apiVersion: v1, kind: Node, metadata: {name: "n"}, spec: {providerID: a://b, podCIDR: 10.0.0.0/24, podCIDRs: [10.0.0.0/24]}}';
const rows9: readonly Row[] = [
  [
    'spec: {providerID: x://y}',
    'spec.providerID: Forbidden: node updates may not change providerID except from "" to valid',
  ],
  [
    'spec: {podCIDR: 10.0.1.0/24, podCIDRs: [10.0.1.0/24]}',
    'spec.podCIDRs: Forbidden: node updates may not change podCIDR except from "" to valid',
  ],
  [
    'spec: {podCIDR: 10.0.1.0/24}',
    'spec.podCIDRs: Forbidden: node updates may not change podCIDR except from "" to valid',
  ],
];

test.each(rows9)('Node with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base9, change)).toEqual(messages);
});

const base10 = `{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: '1'}}}`;
const rows10: readonly Row[] = [
  [`spec: {hard: {pods: '-1'}}`, 'spec.hard[pods]: Invalid value: "-1": must be greater than or equal to 0'],
  [
    `spec: {hard: {pods: '1.5'}}`,
    'spec.hard[pods]: Invalid value: resource.Quantity{i:resource.int64Amount{value:1500, scale:-3}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"1500m", Format:"DecimalSI"}: must be an integer',
  ],
  [
    `spec: {hard: {colour: '1'}}`,
    'spec.hard[colour]: Invalid value: colour: must be a standard resource type or fully qualified',
    'spec.hard[colour]: Invalid value: colour: must be a standard resource for quota',
  ],
  [
    `spec: {hard: {count/deployments.apps: '1.5'}}`,
    'spec.hard[count/deployments.apps]: Invalid value: resource.Quantity{i:resource.int64Amount{value:1500, scale:-3}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"1500m", Format:"DecimalSI"}: must be an integer',
  ],
  [
    'spec: {scopes: [Sometimes]}',
    'spec.scopes: Invalid value: []core.ResourceQuotaScope{"Sometimes"}: unsupported scope',
  ],
  [
    'spec: {scopes: [Terminating, NotTerminating]}',
    'spec.scopes: Invalid value: []core.ResourceQuotaScope{"Terminating", "NotTerminating"}: conflicting scopes',
  ],
  [
    `spec: {scopes: [BestEffort], hard: {requests.cpu: '1'}}`,
    'spec.scopes: Invalid value: []core.ResourceQuotaScope{"BestEffort"}: unsupported scope applied to resource',
  ],
  [
    'spec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In}]}}',
    `spec.scopeSelector.matchExpressions.values: Required value: must be at least one value when \`operator\` is 'In' or 'NotIn' for scope selector`,
  ],
  [
    'spec: {scopeSelector: {matchExpressions: [{scopeName: BestEffort, operator: In, values: [a]}]}}',
    `spec.scopeSelector.matchExpressions.operator: Invalid value: "In": must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity`,
  ],
  [
    'spec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: Near, values: [a]}]}}',
    'spec.scopeSelector.matchExpressions.operator: Invalid value: "Near": not a valid selector operator',
  ],
];

test.each(rows10)('ResourceQuota with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base10, change))).toEqual(messages);
});

const base11 = `{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: '1'}}}`;
const rows11: readonly Row[] = [
  [
    'spec: {scopes: [Terminating]}',
    'spec.scopes: Invalid value: []core.ResourceQuotaScope{"Terminating"}: field is immutable',
  ],
];

test.each(rows11)('ResourceQuota with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base11, change)).toEqual(messages);
});

const base12 = `{apiVersion: v1, kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, max: {cpu: '2'}}]}}`;
const rows12: readonly Row[] = [
  [
    `spec: {limits: [{type: Container, max: {cpu: '1'}}, {type: Container, max: {cpu: '1'}}]}`,
    'spec.limits[1].type: Duplicate value: "Container"',
  ],
  [
    `spec: {limits: [{type: Container, max: {colour: '1'}}]}`,
    'spec.limits[0].max[colour]: Invalid value: colour: must be a standard resource type or fully qualified',
    'spec.limits[0].max[colour]: Invalid value: colour: must be a standard resource for containers',
    'spec.limits[0].default[colour]: Invalid value: colour: must be a standard resource type or fully qualified',
    'spec.limits[0].default[colour]: Invalid value: colour: must be a standard resource for containers',
    'spec.limits[0].defaultRequest[colour]: Invalid value: colour: must be a standard resource type or fully qualified',
    'spec.limits[0].defaultRequest[colour]: Invalid value: colour: must be a standard resource for containers',
  ],
  [
    'spec: {limits: [{type: PersistentVolumeClaim}]}',
    'spec.limits[0].limits: Required value: either minimum or maximum storage value is required, but neither was provided',
  ],
  [
    `spec: {limits: [{type: Container, maxLimitRequestRatio: {cpu: '0.5'}}]}`,
    'spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: resource.Quantity{i:resource.int64Amount{value:500, scale:-3}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"500m", Format:"DecimalSI"}: ratio 500m is less than 1',
  ],
  [
    `spec: {limits: [{type: Container, min: {cpu: '1'}, max: {cpu: '2'}, maxLimitRequestRatio: {cpu: '3'}}]}`,
    'spec.limits[0].maxLimitRequestRatio[cpu]: Invalid value: resource.Quantity{i:resource.int64Amount{value:3, scale:0}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"3", Format:"DecimalSI"}: ratio 3 is greater than max/min = 2.000000',
  ],
  [
    `spec: {limits: [{type: Container, defaultRequest: {cpu: '2'}, default: {cpu: '1'}}]}`,
    'spec.limits[0].defaultRequest[cpu]: Invalid value: resource.Quantity{i:resource.int64Amount{value:2, scale:0}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"2", Format:"DecimalSI"}: default request value 2 is greater than default limit value 1',
  ],
  [
    `spec: {limits: [{type: Pod, defaultRequest: {cpu: '1'}}]}`,
    `spec.limits[0].defaultRequest: Forbidden: may not be specified when \`type\` is 'Pod'`,
  ],
  [`spec: {limits: [{type: 'a b', max: {cpu: '1'}}]}`, `spec.limits[0].type: Invalid value: "a b": ${namePart}`],
];

test.each(rows12)('LimitRange with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base12, change))).toEqual(messages);
});

const base13 = '{apiVersion: v1, kind: ServiceAccount, metadata: {name: s}}';
const rows13: readonly Row[] = [
  ['metadata: {name: Bad_Name}', `metadata.name: Invalid value: "Bad_Name": ${subdomain}`],
];

test.each(rows13)('ServiceAccount with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base13, change))).toEqual(messages);
});

const base14 =
  '{apiVersion: v1, kind: Endpoints, metadata: {name: e}, subsets: [{addresses: [{ip: 1.2.3.4}], ports: [{port: 80}]}]}';
const rows14: readonly Row[] = [
  ['subsets: [{ports: [{port: 80}]}]', 'subsets[0]: Required value: must specify `addresses` or `notReadyAddresses`'],
  [
    'subsets: [{addresses: [{ip: 1.2.3.4, hostname: Bad_Host}]}]',
    `subsets[0].addresses[0].hostname: Invalid value: "Bad_Host": ${label}`,
  ],
  [
    'subsets: [{addresses: [{ip: 1.2.3.4, nodeName: Bad_Node}]}]',
    `subsets[0].addresses[0].nodeName: Invalid value: "Bad_Node": ${subdomain}`,
  ],
  [
    'subsets: [{addresses: [{ip: 169.254.0.1}]}]',
    'subsets[0].addresses[0].ip: Invalid value: "169.254.0.1": may not be in the link-local range (169.254.0.0/16, fe80::/10)',
  ],
  [
    'subsets: [{addresses: [{ip: 224.0.0.1}]}]',
    'subsets[0].addresses[0].ip: Invalid value: "224.0.0.1": may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)',
  ],
  [
    'subsets: [{addresses: [{ip: 1.2.3.4}], ports: [{port: 80}, {port: 81}]}]',
    'subsets[0].ports[0].name: Required value',
    'subsets[0].ports[1].name: Required value',
  ],
  [
    'subsets: [{addresses: [{ip: 1.2.3.4}], ports: [{port: 80, protocol: HTTP}]}]',
    'subsets[0].ports[0].protocol: Unsupported value: "HTTP": supported values: "SCTP", "TCP", "UDP"',
  ],
];

test.each(rows14)('Endpoints with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base14, change))).toEqual(messages);
});

const base15 = '{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: p}, value: 5}';
const rows15: readonly Row[] = [
  ['value: 1000000001', 'value: Forbidden: maximum allowed value of a user defined priority is 1000000000'],
  [
    'metadata: {name: system-mine}',
    `metadata.name: Forbidden: priority class names with 'system-' prefix are reserved for system use only. error: system-mine is not a known system priority class`,
  ],
  [
    'preemptionPolicy: Maybe',
    'preemptionPolicy: Unsupported value: "Maybe": supported values: "PreemptLowerPriority", "Never"',
  ],
];

test.each(rows15)('PriorityClass with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base15, change))).toEqual(messages);
});

const base16 = '{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: p}, value: 5}';
const rows16: readonly Row[] = [
  ['value: 6', 'value: Forbidden: may not be changed in an update.'],
  ['preemptionPolicy: Never', 'preemptionPolicy: Forbidden: may not be changed in an update.'],
];

test.each(rows16)('PriorityClass with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base16, change)).toEqual(messages);
});

const base17 = '{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: r}, handler: h}';
const rows17: readonly Row[] = [
  ['handler: Bad_Handler', `handler: Invalid value: "Bad_Handler": ${label}`],
  ['handler: null', `handler: Invalid value: "": ${label}`],
  [
    `overhead: {podFixed: {cpu: '-1'}}`,
    'overhead.limits[cpu]: Invalid value: "-1": must be greater than or equal to 0',
  ],
  [`scheduling: {nodeSelector: {'a b': c}}`, `scheduling.nodeSelector: Invalid value: "a b": ${namePart}`],
  [
    'scheduling: {tolerations: [{key: a, operator: Like}]}',
    'scheduling.tolerations[0].operator: Unsupported value: "Like": supported values: "Equal", "Exists"',
  ],
];

test.each(rows17)('RuntimeClass with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base17, change))).toEqual(messages);
});

const base18 = '{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: r}, handler: h}';
const rows18: readonly Row[] = [['handler: other', 'handler: Invalid value: "other": field is immutable']];

test.each(rows18)('RuntimeClass with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base18, change)).toEqual(messages);
});

const base19 = '{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: l}, spec: {holderIdentity: h}}';
const rows19: readonly Row[] = [
  [`spec: {holderIdentity: ''}`, 'spec.holderIdentity: Required value: must not be empty'],
  ['spec: {leaseDurationSeconds: 0}', 'spec.leaseDurationSeconds: Invalid value: 0: must be greater than 0'],
  ['spec: {leaseTransitions: -1}', 'spec.leaseTransitions: Invalid value: -1: must be greater than or equal to 0'],
];

test.each(rows19)('Lease with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base19, change))).toEqual(messages);
});

const base20 =
  '{apiVersion: v1, kind: Event, metadata: {name: e, namespace: page}, involvedObject: {kind: Pod, name: p, namespace: page}}';
const rows20: readonly Row[] = [
  [
    'involvedObject: {namespace: other}',
    'involvedObject.namespace: Invalid value: "other": does not match event.namespace',
  ],
];

test.each(rows20)('Event with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base20, change))).toEqual(messages);
});

const base21 = `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r}, rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}`;
const rows21: readonly Row[] = [
  [
    `rules: [{apiGroups: [''], resources: [pods]}]`,
    'rules[0].verbs: Required value: verbs must contain at least one value',
  ],
  [
    'rules: [{resources: [pods], verbs: [get]}]',
    'rules[0].apiGroups: Required value: resource rules must supply at least one api group',
  ],
  [
    `rules: [{apiGroups: [''], verbs: [get]}]`,
    'rules[0].resources: Required value: resource rules must supply at least one resource',
  ],
  [
    'rules: [{nonResourceURLs: [/healthz], verbs: [get]}]',
    'rules[0].nonResourceURLs: Invalid value: []string{"/healthz"}: namespaced rules cannot apply to non-resource URLs',
  ],
  ['metadata: {name: a/b}', `metadata.name: Invalid value: "a/b": may not contain '/'`],
];

test.each(rows21)('Role with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base21, change))).toEqual(messages);
});

const base22 = '{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: r}, rules: []}';
const rows22: readonly Row[] = [
  [
    `rules: [{nonResourceURLs: [/healthz], resources: [pods], apiGroups: [''], verbs: [get]}]`,
    'rules[0].nonResourceURLs: Invalid value: []string{"/healthz"}: rules cannot apply to both regular resources and non-resource URLs',
  ],
  [
    'aggregationRule: {clusterRoleSelectors: []}',
    'aggregationRule.clusterRoleSelectors: Required value: at least one clusterRoleSelector required if aggregationRule is non-nil',
  ],
  [
    'aggregationRule: {clusterRoleSelectors: [{matchExpressions: [{key: a, operator: Near}]}]}',
    'aggregationRule.clusterRoleSelectors[0].matchExpressions[0].operator: Invalid value: "Near": not a valid selector operator',
  ],
];

test.each(rows22)('ClusterRole with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base22, change))).toEqual(messages);
});

const base23 =
  '{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: b}, roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: u}]}';
const rows23: readonly Row[] = [
  ['roleRef: {kind: Group}', 'roleRef.kind: Unsupported value: "Group": supported values: "Role", "ClusterRole"'],
  ['roleRef: {name: null}', 'roleRef.name: Required value'],
  ['roleRef: {name: a/b}', `roleRef.name: Invalid value: "a/b": may not contain '/'`],
  [
    'roleRef: {apiGroup: other}',
    'roleRef.apiGroup: Unsupported value: "other": supported values: "rbac.authorization.k8s.io"',
  ],
  ['subjects: [{kind: User}]', 'subjects[0].name: Required value'],
  [
    'subjects: [{kind: Robot, name: r}]',
    'subjects[0].kind: Unsupported value: "Robot": supported values: "ServiceAccount", "User", "Group"',
  ],
  ['subjects: [{kind: ServiceAccount, name: Bad_Name}]', `subjects[0].name: Invalid value: "Bad_Name": ${subdomain}`],
  [
    'subjects: [{kind: ServiceAccount, name: a, apiGroup: x}]',
    'subjects[0].apiGroup: Unsupported value: "x": supported values: ""',
  ],
  [
    'subjects: [{kind: Group, name: g, apiGroup: x}]',
    'subjects[0].apiGroup: Unsupported value: "x": supported values: "rbac.authorization.k8s.io"',
  ],
];

test.each(rows23)('RoleBinding with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base23, change))).toEqual(messages);
});

const base24 =
  '{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: b}, roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: u}]}';
const rows24: readonly Row[] = [
  [
    'roleRef: {name: other}',
    'roleRef: Invalid value: rbac.RoleRef{APIGroup:"rbac.authorization.k8s.io", Kind:"Role", Name:"other"}: cannot change roleRef',
  ],
];

test.each(rows24)('RoleBinding with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base24, change)).toEqual(messages);
});

const base25 =
  '{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: b}, roleRef: {kind: ClusterRole, name: r}, subjects: []}';
const rows25: readonly Row[] = [
  ['roleRef: {kind: Role}', 'roleRef.kind: Unsupported value: "Role": supported values: "ClusterRole"'],
  ['subjects: [{kind: ServiceAccount, name: a}]', 'subjects[0].namespace: Required value'],
];

test.each(rows25)('ClusterRoleBinding with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base25, change))).toEqual(messages);
});

const base26 =
  '{apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema, metadata: {name: f}, spec: {matchingPrecedence: 500, priorityLevelConfiguration: {name: p}}}';
const rows26: readonly Row[] = [
  [
    'spec: {matchingPrecedence: 10001}',
    'spec.matchingPrecedence: Invalid value: 10001: must not be greater than 10000',
  ],
  [
    'spec: {priorityLevelConfiguration: {name: null}}',
    'spec.priorityLevelConfiguration.name: Required value: must reference a priority level',
  ],
  [
    'spec: {distinguisherMethod: {type: ByMood}}',
    'spec.distinguisherMethod.type: Unsupported value: "ByMood": supported values: "ByNamespace", "ByUser"',
  ],
];

test.each(rows26)('FlowSchema with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base26, change))).toEqual(messages);
});

const base27 =
  '{apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: PriorityLevelConfiguration, metadata: {name: p}, spec: {type: Limited, limited: {limitResponse: {type: Reject}}}}';
const rows27: readonly Row[] = [
  ['spec: {type: Some}', 'spec.type: Unsupported value: "Some": supported values: "Exempt", "Limited"'],
  ['spec: {limited: null}', 'spec.limited: Required value: must not be empty when type is Limited'],
  [
    'spec: {limited: {nominalConcurrencyShares: -1}}',
    'spec.limited.nominalConcurrencyShares: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {limited: {limitResponse: {type: Wait}}}',
    'spec.limited.limitResponse.type: Unsupported value: "Wait": supported values: "Queue", "Reject"',
  ],
  [
    'spec: {limited: {limitResponse: {type: Queue, queuing: {queues: 4, handSize: 8, queueLengthLimit: 5}}}}',
    'spec.limited.limitResponse.queuing.handSize: Invalid value: 8: should not be greater than queues (4)',
  ],
];

test.each(rows27)('PriorityLevelConfiguration with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base27, change))).toEqual(messages);
});

const base28 = `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: w}, webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: 'https://x/y'}}]}`;
const rows28: readonly Row[] = [
  [
    `webhooks: [{name: a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: 'https://x/y'}}]`,
    'webhooks[0].name: Invalid value: "a.b": should be a domain with at least three segments separated by dots',
  ],
  [
    `webhooks: [{name: a.b.c, admissionReviewVersions: [v1], clientConfig: {url: 'https://x/y'}}]`,
    'webhooks[0].sideEffects: Required value: must specify one of None, NoneOnDryRun',
  ],
  [
    `webhooks: [{name: a.b.c, sideEffects: None, clientConfig: {url: 'https://x/y'}}]`,
    'webhooks[0].admissionReviewVersions: Required value: must specify one of v1, v1beta1',
  ],
  [
    `webhooks: [{name: a.b.c, sideEffects: Some, admissionReviewVersions: [v1], clientConfig: {url: 'https://x/y'}}]`,
    'webhooks[0].sideEffects: Unsupported value: "Some": supported values: "None", "NoneOnDryRun"',
  ],
  [
    'webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {}}]',
    'webhooks[0].clientConfig: Required value: exactly one of url or service is required',
  ],
  [
    `webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: 'http://x/y'}}]`,
    `webhooks[0].clientConfig.url: Invalid value: "http": 'https' is the only allowed URL scheme; desired format: https://host[/path]`,
  ],
  [
    `webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], timeoutSeconds: 31, clientConfig: {url: 'https://x/y'}}]`,
    'webhooks[0].timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and 30 seconds',
  ],
  [
    `webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], failurePolicy: Shrug, clientConfig: {url: 'https://x/y'}}]`,
    'webhooks[0].failurePolicy: Unsupported value: "Shrug": supported values: "Fail", "Ignore"',
  ],
  [
    `webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], matchPolicy: Roughly, clientConfig: {url: 'https://x/y'}}]`,
    'webhooks[0].matchPolicy: Unsupported value: "Roughly": supported values: "Equivalent", "Exact"',
  ],
  [
    `webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], rules: [{}], clientConfig: {url: 'https://x/y'}}]`,
    'webhooks[0].rules[0].operations: Required value',
    'webhooks[0].rules[0].apiGroups: Required value',
    'webhooks[0].rules[0].apiVersions: Required value',
    'webhooks[0].rules[0].resources: Required value',
  ],
  [
    `webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], rules: [{operations: ['*', CREATE], apiGroups: ['*', apps], apiVersions: [v1], resources: [pods, '*']}], clientConfig: {service: {namespace: ns, name: s, path: nope}}}]`,
    `webhooks[0].rules[0].operations: Invalid value: []string{"*", "CREATE"}: if '*' is present, must not specify other operations`,
    `webhooks[0].rules[0].apiGroups: Invalid value: []string{"*", "apps"}: if '*' is present, must not specify other API groups`,
    `webhooks[0].clientConfig.service.path: Invalid value: "nope": must start with a '/'`,
  ],
];

test.each(rows28)('ValidatingWebhookConfiguration with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base28, change))).toEqual(messages);
});
