import { expect, test } from 'vitest';
import { changed, errorsOf, patchErrorsOf } from '../../../../../tests/harness/kinds.ts';
import { label, namePart, subdomain } from '../../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for Services. Each row is a change to a valid manifest, followed by the expected
// messages in order. Source: kubernetes v1.32 pkg/apis/core/validation/validation.go, ValidateService.
type Row = readonly [change: string, ...messages: string[]];

const base0 = '{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {selector: {a: b}, ports: [{port: 80}]}}';
const rows0: readonly Row[] = [
  [
    'metadata: {name: 1abc}',
    `metadata.name: Invalid value: "1abc": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')`,
  ],
  [
    'metadata: {name: a.b}',
    `metadata.name: Invalid value: "a.b": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')`,
  ],
  ['spec: {ports: []}', 'spec.ports: Required value'],
  [
    'spec: {ports: [{}]}',
    'spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive',
    'spec.ports[0].targetPort: Invalid value: 0: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {ports: [{port: 80, protocol: HTTP}]}',
    'spec.ports[0].protocol: Unsupported value: "HTTP": supported values: "SCTP", "TCP", "UDP"',
  ],
  [
    'spec: {ports: [{port: 80, targetPort: Bad_Name}]}',
    'spec.ports[0].targetPort: Invalid value: "Bad_Name": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
  ],
  [
    'spec: {ports: [{port: 80, targetPort: 70000}]}',
    'spec.ports[0].targetPort: Invalid value: 70000: must be between 1 and 65535, inclusive',
  ],
  ['spec: {ports: [{name: A_B, port: 80}]}', `spec.ports[0].name: Invalid value: "A_B": ${label}`],
  [
    'spec: {ports: [{name: a, port: 80}, {name: b, port: 80, protocol: UDP}, {name: c, port: 80}]}',
    'spec.ports[2]: Duplicate value: core.ServicePort{Name:"", Protocol:"TCP", AppProtocol:(*string)(nil), Port:80, TargetPort:intstr.IntOrString{Type:0, IntVal:0, StrVal:""}, NodePort:0}',
  ],
  [
    'spec: {ports: [{port: 80, nodePort: 30000}]}',
    `spec.ports[0].nodePort: Forbidden: may not be used when \`type\` is 'ClusterIP'`,
  ],
  [
    'spec: {type: NodePort, ports: [{name: a, port: 80, nodePort: 30001}, {name: b, port: 81, nodePort: 30001}]}',
    'spec.ports[1].nodePort: Duplicate value: 30001',
  ],
  [`spec: {ports: [{port: 80, appProtocol: 'a b'}]}`, `spec.ports[0].appProtocol: Invalid value: "a b": ${namePart}`],
  [`spec: {selector: {'a b': c}}`, `spec.selector: Invalid value: "a b": ${namePart}`],
  [
    'spec: {type: Magic}',
    'spec.type: Unsupported value: "Magic": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"',
  ],
  ['spec: {type: ExternalName}', 'spec.externalName: Required value'],
  ['spec: {type: ExternalName, externalName: Bad_Name}', `spec.externalName: Invalid value: "Bad_Name": ${subdomain}`],
  [
    'spec: {type: ExternalName, externalName: a.b, clusterIP: 10.96.0.9}',
    'spec.clusterIPs: Forbidden: may not be set for ExternalName services',
  ],
  [
    'spec: {type: LoadBalancer, clusterIP: None}',
    `spec.clusterIPs[0]: Invalid value: "None": may not be set to 'None' for LoadBalancer services`,
  ],
  [
    'spec: {type: NodePort, clusterIP: None}',
    `spec.clusterIPs[0]: Invalid value: "None": may not be set to 'None' for NodePort services`,
  ],
  [
    'spec: {clusterIP: nonsense}',
    'spec.clusterIPs[0]: Invalid value: "nonsense": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
  ],
  [
    'spec: {clusterIP: 10.96.0.9, clusterIPs: [10.96.0.10]}',
    'spec.clusterIPs: Invalid value: []string{"10.96.0.10"}: first value must match `clusterIP`',
  ],
  [
    'spec: {clusterIPs: [10.96.0.9]}',
    'spec.clusterIPs: Invalid value: []string{"10.96.0.9"}: must be empty when `clusterIP` is not specified',
  ],
  [
    'spec: {clusterIP: 10.96.0.9, clusterIPs: [10.96.0.9, 10.96.0.10]}',
    'spec.clusterIPs: Invalid value: []string{"10.96.0.9", "10.96.0.10"}: may specify no more than one IP for each IP family',
  ],
  [
    'spec: {clusterIP: None, clusterIPs: [None, 10.96.0.9]}',
    `spec.clusterIPs: Invalid value: []string{"None", "10.96.0.9"}: 'None' must be the first and only value`,
  ],
  [
    'spec: {sessionAffinity: Sticky}',
    'spec.sessionAffinity: Unsupported value: "Sticky": supported values: "ClientIP", "None"',
  ],
  [
    'spec: {sessionAffinityConfig: {clientIP: {timeoutSeconds: 10}}}',
    'spec.sessionAffinityConfig: Forbidden: must not be set when session affinity is None',
  ],
  [
    'spec: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 100000}}}',
    'spec.sessionAffinityConfig.clientIP.timeoutSeconds: Invalid value: 100000: must be greater than 0 and less than 86400',
  ],
  [
    'spec: {externalIPs: [nope]}',
    'spec.externalIPs[0]: Invalid value: "nope": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
  ],
  [
    'spec: {externalIPs: [127.0.0.1]}',
    'spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
  ],
  [
    'spec: {externalIPs: [0.0.0.0]}',
    'spec.externalIPs[0]: Invalid value: "0.0.0.0": may not be unspecified (0.0.0.0 or ::)',
  ],
  [
    'spec: {loadBalancerSourceRanges: [10.0.0.0/8]}',
    `spec.LoadBalancerSourceRanges: Forbidden: may only be used when \`type\` is 'LoadBalancer'`,
  ],
  [
    'spec: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0]}',
    'spec.LoadBalancerSourceRanges[0]: Invalid value: "10.0.0.0": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)',
  ],
  [`spec: {type: LoadBalancer, loadBalancerClass: 'a b'}`, `spec.loadBalancerClass: Invalid value: "a b": ${namePart}`],
  [
    'spec: {loadBalancerClass: a/b}',
    `spec.loadBalancerClass: Forbidden: may only be used when \`type\` is 'LoadBalancer'`,
  ],
  [
    'spec: {allocateLoadBalancerNodePorts: false}',
    `spec.allocateLoadBalancerNodePorts: Forbidden: may only be used when \`type\` is 'LoadBalancer'`,
  ],
  [
    'spec: {externalTrafficPolicy: Local}',
    'spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services',
  ],
  [
    'spec: {type: NodePort, externalTrafficPolicy: Nearby}',
    'spec.externalTrafficPolicy: Unsupported value: "Nearby": supported values: "Cluster", "Local"',
  ],
  [
    'spec: {type: NodePort, healthCheckNodePort: 31000}',
    `spec.healthCheckNodePort: Invalid value: 31000: may only be set when \`type\` is 'LoadBalancer' and \`externalTrafficPolicy\` is 'Local'`,
  ],
  [
    'spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: -1}',
    'spec.healthCheckNodePort: Invalid value: -1: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {internalTrafficPolicy: Nearby}',
    'spec.internalTrafficPolicy: Unsupported value: "Nearby": supported values: "Cluster", "Local"',
  ],
  ['spec: {ipFamilies: [IPv5]}', 'spec.ipFamilies[0]: Unsupported value: "IPv5": supported values: "IPv4", "IPv6"'],
  ['spec: {ipFamilies: [IPv4, IPv4]}', 'spec.ipFamilies[1]: Duplicate value: "IPv4"'],
  [
    'spec: {ipFamilyPolicy: BothOfThem}',
    'spec.ipFamilyPolicy: Unsupported value: "BothOfThem": supported values: "PreferDualStack", "RequireDualStack", "SingleStack"',
  ],
  [
    'spec: {trafficDistribution: Anywhere}',
    'spec.trafficDistribution: Unsupported value: "Anywhere": supported values: "PreferClose"',
  ],
];

test.each(rows0)('Service with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});

const base1 = '{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {selector: {a: b}, ports: [{port: 80}]}}';
const rows1: readonly Row[] = [
  [
    'spec: {sessionAffinity: Sticky}',
    'spec.sessionAffinity: Unsupported value: "Sticky": supported values: "ClientIP", "None"',
  ],
  ['spec: {ports: []}', 'spec.ports: Required value'],
];

test.each(rows1)('Service with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base1, change)).toEqual(messages);
});

const base2 =
  '{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {type: LoadBalancer, loadBalancerClass: a/b, clusterIP: 10.96.0.9, clusterIPs: [10.96.0.9], ports: [{port: 80, nodePort: 30080}]}}';
const rows2: readonly Row[] = [
  [
    'spec: {clusterIP: 10.96.0.10, clusterIPs: [10.96.0.10]}',
    'spec.clusterIPs[0]: Invalid value: []string{"10.96.0.10"}: may not change once set',
  ],
  ['spec: {loadBalancerClass: c/d}', 'spec.loadBalancerClass: Invalid value: "c/d": may not change once set'],
];

test.each(rows2)('Service with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base2, change)).toEqual(messages);
});
