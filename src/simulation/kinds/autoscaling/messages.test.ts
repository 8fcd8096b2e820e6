import { expect, test } from 'vitest';
import { changed, errorsOf } from '../../../../tests/harness/kinds.ts';
import { labelValue } from '../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for HPAs and PDBs. Each row is a change to a valid manifest, followed by the
// expected messages in order. Source: kubernetes v1.32 pkg/apis/autoscaling/validation/validation.go,
// pkg/apis/policy/validation/validation.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 =
  '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}, maxReplicas: 3}}';
const rows0: readonly Row[] = [
  [
    'spec: {maxReplicas: 0}',
    'spec.maxReplicas: Invalid value: 0: must be greater than 0',
    'spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`',
  ],
  ['spec: {minReplicas: 0}', 'spec.minReplicas: Invalid value: 0: must be greater than or equal to 1'],
  ['spec: {minReplicas: 4}', 'spec.maxReplicas: Invalid value: 3: must be greater than or equal to `minReplicas`'],
  [
    `spec: {scaleTargetRef: {kind: '', name: ''}}`,
    'spec.scaleTargetRef.kind: Required value',
    'spec.scaleTargetRef.name: Required value',
  ],
  [
    'spec: {scaleTargetRef: {kind: a/b, name: c/d}}',
    `spec.scaleTargetRef.kind: Invalid value: "a/b": may not contain '/'`,
    `spec.scaleTargetRef.name: Invalid value: "c/d": may not contain '/'`,
  ],
  [
    'spec: {metrics: [{type: Weather}]}',
    'spec.metrics[0].type: Unsupported value: "Weather": supported values: "ContainerResource", "External", "Object", "Pods", "Resource"',
    'spec.metrics[0].type: Unsupported value: "Weather": supported values: "ContainerResource", "External", "Object", "Pods", "Resource"',
  ],
  [
    `spec: {metrics: [{type: ''}]}`,
    'spec.metrics[0].type: Required value: must specify a metric source type',
    'spec.metrics[0].type: Unsupported value: "": supported values: "ContainerResource", "External", "Object", "Pods", "Resource"',
    'spec.metrics[0].type: Unsupported value: "": supported values: "ContainerResource", "External", "Object", "Pods", "Resource"',
  ],
  [
    'spec: {metrics: [{type: Resource}]}',
    'spec.metrics[0].resource: Required value: must populate information for the given metric source',
  ],
  [
    `spec: {metrics: [{type: Resource, resource: {name: '', target: {type: Utilization, averageUtilization: 50}}}]}`,
    'spec.metrics[0].resource.name: Required value: must specify a resource name',
  ],
  [
    'spec: {metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization}}}]}',
    'spec.metrics[0].resource.target.averageUtilization: Required value: must set either a target raw value or a target utilization',
  ],
  [
    'spec: {metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 0}}}]}',
    'spec.metrics[0].resource.target.averageUtilization: Invalid value: 0: must be greater than 0',
  ],
  [
    `spec: {metrics: [{type: Resource, resource: {name: cpu, target: {type: Value, value: '1'}}}]}`,
    'spec.metrics[0].resource.target.averageUtilization: Required value: must set either a target raw value or a target utilization',
  ],
  [
    `spec: {metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: '0'}}}]}`,
    'spec.metrics[0].resource.target.averageValue: Invalid value: resource.Quantity{i:resource.int64Amount{value:0, scale:0}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"0", Format:"DecimalSI"}: must be positive',
  ],
  [
    'spec: {metrics: [{type: Resource, resource: {name: cpu, target: {type: Part, averageUtilization: 50}}}]}',
    'spec.metrics[0].resource.target.type: Invalid value: "Part": must be either Utilization, Value, or AverageValue',
  ],
  [
    `spec: {metrics: [{type: Pods, pods: {metric: {name: ''}, target: {type: AverageValue}}}]}`,
    'spec.metrics[0].pods.metric.name: Required value: must specify a metric name',
    'spec.metrics[0].pods.target.averageValue: Required value: must specify a positive target averageValue',
  ],
  [
    'spec: {metrics: [{type: Pods, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]}',
    'spec.metrics[0].pods: Required value: must populate information for the given metric source',
  ],
  [
    'spec: {metrics: [{type: Object, object: {metric: {name: m}, describedObject: {kind: Ingress, name: i}, target: {type: Value}}}]}',
    'spec.metrics[0].object.target.averageValue: Required value: must set either a target value or averageValue',
  ],
  [
    `spec: {metrics: [{type: Object, object: {metric: {name: m}, describedObject: {}, target: {type: Value, value: '3'}}}]}`,
    'spec.metrics[0].object.describedObject.kind: Required value',
    'spec.metrics[0].object.describedObject.name: Required value',
  ],
  [
    `spec: {metrics: [{type: External, external: {metric: {name: a/b}, target: {type: Value, value: '3', averageValue: '2'}}}]}`,
    `spec.metrics[0].external.metric.name: Invalid value: "a/b": may not contain '/'`,
    'spec.metrics[0].external.target.value: Forbidden: may not set both a target value for metric and a per-pod target',
  ],
  [
    'spec: {metrics: [{type: External, external: {metric: {name: m}, target: {type: Value}}}]}',
    'spec.metrics[0].external.target.averageValue: Required value: must set either a target value for metric or a per-pod target',
  ],
  [
    `spec: {metrics: [{type: ContainerResource, containerResource: {name: cpu, container: '', target: {type: Utilization, averageUtilization: 5}}}]}`,
    'spec.metrics[0].containerResource.container: Required value: must specify a container',
  ],
  [
    'spec: {behavior: {scaleUp: {policies: []}}}',
    'spec.behavior.scaleUp.policies: Required value: must specify at least one Policy',
  ],
  [
    'spec: {behavior: {scaleUp: {stabilizationWindowSeconds: -1}}}',
    'spec.behavior.scaleUp.stabilizationWindowSeconds: Invalid value: -1: must be greater than or equal to zero',
  ],
  [
    'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 4000}}}',
    'spec.behavior.scaleDown.stabilizationWindowSeconds: Invalid value: 4000: must be less than or equal to 3600',
  ],
  [
    'spec: {behavior: {scaleDown: {selectPolicy: Some}}}',
    'spec.behavior.scaleDown.selectPolicy: Unsupported value: "Some": supported values: "Disabled", "Max", "Min"',
  ],
  [
    'spec: {behavior: {scaleDown: {policies: [{type: Pods, value: 0, periodSeconds: 0}]}}}',
    'spec.behavior.scaleDown.policies[0].value: Invalid value: 0: must be greater than zero',
    'spec.behavior.scaleDown.policies[0].periodSeconds: Invalid value: 0: must be greater than zero',
  ],
  [
    'spec: {behavior: {scaleDown: {policies: [{type: Nodes, value: 1, periodSeconds: 2000}]}}}',
    'spec.behavior.scaleDown.policies[0].type: Unsupported value: "Nodes": supported values: "Percent", "Pods"',
    'spec.behavior.scaleDown.policies[0].periodSeconds: Invalid value: 2000: must be less than or equal to 1800',
  ],
];

test.each(rows0)('HorizontalPodAutoscaler with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});

const base1 =
  '{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: h}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}, maxReplicas: 3}}';
const rows1: readonly Row[] = [
  [
    'spec: {maxReplicas: 0}',
    'spec.maxReplicas: Invalid value: 0: must be greater than 0',
    'spec.maxReplicas: Invalid value: 0: must be greater than or equal to `minReplicas`',
  ],
];

test.each(rows1)('HorizontalPodAutoscaler with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base1, change))).toEqual(messages);
});

const base2 =
  '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b}, spec: {selector: {matchLabels: {a: b}}, minAvailable: 1}}';
const rows2: readonly Row[] = [
  [
    'spec: {maxUnavailable: 1}',
    'spec: Invalid value: policy.PodDisruptionBudgetSpec{MinAvailable:(*intstr.IntOrString)(0xc000000000), Selector:(*v1.LabelSelector)(0xc000000000), MaxUnavailable:(*intstr.IntOrString)(0xc000000000), UnhealthyPodEvictionPolicy:(*policy.UnhealthyPodEvictionPolicyType)(nil)}: minAvailable and maxUnavailable cannot be both set',
  ],
  ['spec: {minAvailable: -1}', 'spec.minAvailable: Invalid value: -1: must be greater than or equal to 0'],
  [
    'spec: {minAvailable: half}',
    `spec.minAvailable: Invalid value: intstr.IntOrString{Type:1, IntVal:0, StrVal:"half"}: a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')`,
  ],
  [
    'spec: {minAvailable: null, maxUnavailable: 200%}',
    'spec.maxUnavailable: Invalid value: intstr.IntOrString{Type:1, IntVal:0, StrVal:"200%"}: must not be greater than 100%',
  ],
  [
    'spec: {selector: {matchExpressions: [{key: a, operator: In}]}}',
    `spec.selector.matchExpressions[0].values: Required value: must be specified when \`operator\` is 'In' or 'NotIn'`,
  ],
  ['spec: {selector: {matchLabels: {a: b c}}}', `spec.selector.matchLabels: Invalid value: "b c": ${labelValue}`],
  [
    'spec: {unhealthyPodEvictionPolicy: Never}',
    'spec.unhealthyPodEvictionPolicy: Unsupported value: "Never": supported values: "AlwaysAllow", "IfHealthyBudget"',
  ],
];

test.each(rows2)('PodDisruptionBudget with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base2, change))).toEqual(messages);
});
