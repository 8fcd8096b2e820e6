import { expect, test } from 'vitest';
import { changed, errorsOf, patchErrorsOf } from '../../../../tests/harness/kinds.ts';
import { label, labelValue, namePart, subdomain } from '../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for networking kinds. Each row is a change to a valid manifest, followed by the
// expected messages in order. Source: kubernetes v1.32 pkg/apis/networking/validation/validation.go,
// pkg/apis/discovery/validation/validation.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 =
  '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: i}, spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: s, port: {number: 80}}}}]}}]}}';
const rows0: readonly Row[] = [
  [
    'spec: {rules: null}',
    'spec: Invalid value: []networking.IngressRule(nil): either `defaultBackend` or `rules` must be specified',
  ],
  [
    'spec: {rules: [{host: 1.2.3.4}]}',
    'spec.rules[0].host: Invalid value: "1.2.3.4": must be a DNS name, not an IP address',
  ],
  [
    `spec: {rules: [{host: '*.example.com'}, {host: '*'}]}`,
    `spec.rules[1].host: Invalid value: "*": a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\\*\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')`,
  ],
  ['spec: {rules: [{host: a_b}]}', `spec.rules[0].host: Invalid value: "a_b": ${subdomain}`],
  ['spec: {rules: [{http: {paths: []}}]}', 'spec.rules[0].http.paths: Required value'],
  [
    'spec: {rules: [{http: {paths: [{path: rel, pathType: Prefix, backend: {service: {name: s, port: {number: 80}}}}]}}]}',
    'spec.rules[0].http.paths[0].path: Invalid value: "rel": must be an absolute path',
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /a//b, pathType: Prefix, backend: {service: {name: s, port: {number: 80}}}}]}}]}',
    `spec.rules[0].http.paths[0].path: Invalid value: "/a//b": must not contain '//'`,
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /a/../b, pathType: Exact, backend: {service: {name: s, port: {number: 80}}}}]}}]}',
    `spec.rules[0].http.paths[0].path: Invalid value: "/a/../b": must not contain '/../'`,
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /a%2fb, pathType: Exact, backend: {service: {name: s, port: {number: 80}}}}]}}]}',
    `spec.rules[0].http.paths[0].path: Invalid value: "/a%2fb": must not contain '%2f'`,
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /, backend: {service: {name: s, port: {number: 80}}}}]}}]}',
    'spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified',
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {}}]}}]}',
    'spec.rules[0].http.paths[0].backend: Invalid value: "": resource or service backend is required',
  ],
  [
    `spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: '', port: {number: 80}}}}]}}]}`,
    'spec.rules[0].http.paths[0].backend.service.name: Required value',
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: 1s, port: {number: 70000}}}}]}}]}',
    `spec.rules[0].http.paths[0].backend.service.name: Invalid value: "1s": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')`,
    'spec.rules[0].http.paths[0].backend.service.port.number: Invalid value: 70000: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: s, port: {name: x, number: 80}}}}]}}]}',
    'spec.rules[0].http.paths[0].backend: Invalid value: "": cannot set both port name & port number',
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: s, port: {name: Bad_Name}}}}]}}]}',
    'spec.rules[0].http.paths[0].backend.service.port.name: Invalid value: "Bad_Name": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
  ],
  [
    'spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {resource: {kind: K, name: "n"}, service: {name: s, port: {number: 80}}}}]}}]}',
    'spec.rules[0].http.paths[0].backend: Invalid value: "": cannot set both resource and service backends',
  ],
  [
    'spec: {defaultBackend: {service: {name: s}}}',
    'spec.defaultBackend: Required value: port name or number is required',
  ],
  [
    `spec: {tls: [{hosts: ['a b'], secretName: Bad_Name}]}`,
    `spec.tls[0].hosts[0]: Invalid value: "a b": ${subdomain}`,
    `spec.tls[0].secretName: Invalid value: "Bad_Name": ${subdomain}`,
  ],
  ['spec: {ingressClassName: Bad_Class}', `spec.ingressClassName: Invalid value: "Bad_Class": ${subdomain}`],
  [
    '{metadata: {name: i, annotations: {kubernetes.io/ingress.class: a}}, spec: {ingressClassName: b}}',
    'annotations.kubernetes.io/ingress.class: Invalid value: "a": must match `ingressClassName` when both are specified',
  ],
];

test.each(rows0)('Ingress with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});

const base1 =
  '{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: i}, spec: {controller: example.com/c}}';
const rows1: readonly Row[] = [
  ['spec: {controller: null}', 'spec.controller: Required value'],
  [
    'spec: {controller: nodomain}',
    'spec.controller: Invalid value: "nodomain": must be a domain-prefixed path (such as "acme.io/foo")',
  ],
  ['spec: {parameters: {kind: K}}', 'spec.parameters.name: Required value: name is required'],
  [
    'spec: {parameters: {kind: K, name: "n", scope: Namespace}}',
    `spec.parameters.namespace: Required value: \`parameters.scope\` is set to 'Namespace'`,
  ],
  [
    'spec: {parameters: {kind: K, name: "n", scope: Cluster, namespace: x}}',
    `spec.parameters.namespace: Forbidden: \`parameters.scope\` is set to 'Cluster'`,
  ],
  [
    'spec: {parameters: {kind: K, name: "n", scope: World}}',
    'spec.parameters.scope: Unsupported value: "World": supported values: "Cluster", "Namespace"',
  ],
  [
    'spec: {parameters: {apiGroup: Bad_Group, kind: a/b, name: c/d, scope: Cluster}}',
    `spec.parameters.apiGroup: Invalid value: "Bad_Group": ${subdomain}`,
    `spec.parameters.kind: Invalid value: "a/b": may not contain '/'`,
    `spec.parameters.name: Invalid value: "c/d": may not contain '/'`,
  ],
];

test.each(rows1)('IngressClass with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base1, change))).toEqual(messages);
});

const base2 =
  '{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: i}, spec: {controller: example.com/c}}';
const rows2: readonly Row[] = [
  ['spec: {controller: example.com/d}', 'spec.controller: Invalid value: "example.com/d": field is immutable'],
];

test.each(rows2)('IngressClass with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base2, change)).toEqual(messages);
});

const base3 = '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: "n"}, spec: {podSelector: {}}}';
const rows3: readonly Row[] = [
  [`spec: {podSelector: {matchLabels: {'a b': c}}}`, `spec.podSelector.matchLabels: Invalid value: "a b": ${namePart}`],
  [
    'spec: {podSelector: {matchExpressions: [{key: a, operator: Near}]}}',
    'spec.podSelector.matchExpressions[0].operator: Invalid value: "Near": not a valid selector operator',
  ],
  [
    'spec: {policyTypes: [Sideways]}',
    'spec.policyTypes[0]: Unsupported value: "Sideways": supported values: "Ingress", "Egress"',
  ],
  [
    'spec: {policyTypes: [Ingress, Egress, Ingress]}',
    'spec.policyTypes: Invalid value: []networking.PolicyType{"Ingress", "Egress", "Ingress"}: may not specify more than two policyTypes',
  ],
  ['spec: {ingress: [{from: [{}]}]}', 'spec.ingress[0].from[0]: Required value: must specify a peer'],
  [
    'spec: {ingress: [{ports: [{protocol: ICMP}]}]}',
    'spec.ingress[0].ports[0].protocol: Unsupported value: "ICMP": supported values: "TCP", "UDP", "SCTP"',
  ],
  [
    'spec: {ingress: [{ports: [{port: 0}]}]}',
    'spec.ingress[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {ingress: [{ports: [{port: Bad_Name}]}]}',
    'spec.ingress[0].ports[0].port: Invalid value: "Bad_Name": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
  ],
  [
    'spec: {ingress: [{ports: [{port: 80, endPort: 70}]}]}',
    'spec.ingress[0].ports[0].endPort: Invalid value: 80: must be greater than or equal to `port`',
  ],
  [
    'spec: {ingress: [{ports: [{endPort: 70}]}]}',
    'spec.ingress[0].ports[0].endPort: Invalid value: 70: may not be specified when `port` is not specified',
  ],
  [
    'spec: {ingress: [{ports: [{port: http, endPort: 70}]}]}',
    'spec.ingress[0].ports[0].endPort: Invalid value: 70: may not be specified when `port` is non-numeric',
  ],
  [`spec: {egress: [{to: [{ipBlock: {cidr: ''}}]}]}`, 'spec.egress[0].to[0].ipBlock.cidr: Required value'],
  [
    'spec: {egress: [{to: [{ipBlock: {cidr: 10.0.0.1}}]}]}',
    'spec.egress[0].to[0].ipBlock.cidr: Invalid value: "10.0.0.1": not a valid CIDR',
  ],
  [
    'spec: {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.0/8]}}]}]}',
    'spec.egress[0].to[0].ipBlock.except[0]: Invalid value: "10.0.0.0/8": must be a strict subset of `cidr`',
  ],
  [
    `spec: {egress: [{to: [{namespaceSelector: {matchLabels: {a: 'b c'}}}]}]}`,
    `spec.egress[0].to[0].namespaceSelector.matchLabels: Invalid value: "b c": ${labelValue}`,
  ],
  [
    'spec: {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8}, namespaceSelector: {}}]}]}',
    'spec.egress[0].to[0]: Forbidden: may not specify both ipBlock and another peer',
  ],
];

test.each(rows3)('NetworkPolicy with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base3, change))).toEqual(messages);
});

const base4 =
  '{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: e}, addressType: IPv4, endpoints: []}';
const rows4: readonly Row[] = [
  ['addressType: null', 'addressType: Required value'],
  ['addressType: IPv9', 'addressType: Unsupported value: "IPv9": supported values: "FQDN", "IPv4", "IPv6"'],
  ['endpoints: [{addresses: []}]', 'endpoints[0].addresses: Required value: must contain at least 1 address'],
  [
    'endpoints: [{addresses: [here]}]',
    'endpoints[0].addresses[0]: Invalid value: "here": must be a valid IPv4 address',
    'endpoints[0].addresses[0]: Invalid value: "here": must be a valid IP address',
  ],
  [
    `endpoints: [{addresses: ['::1']}]`,
    'endpoints[0].addresses[0]: Invalid value: "::1": must be a valid IPv4 address',
    'endpoints[0].addresses[0]: Invalid value: "::1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
  ],
  [
    'endpoints: [{addresses: [127.0.0.1]}]',
    'endpoints[0].addresses[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
  ],
  [
    'endpoints: [{addresses: [1.2.3.4], nodeName: Bad_Node, hostname: Bad_Host}]',
    `endpoints[0].nodeName: Invalid value: "Bad_Node": ${subdomain}`,
    `endpoints[0].hostname: Invalid value: "Bad_Host": ${label}`,
  ],
  ['ports: [{name: Bad_Name}]', `ports[0].name: Invalid value: "Bad_Name": ${label}`],
  ['ports: [{name: a, port: 80}, {name: a, port: 81}]', 'ports[1].name: Duplicate value: "a"'],
  [
    'ports: [{name: a, protocol: HTTP}]',
    'ports[0].protocol: Unsupported value: "HTTP": supported values: "SCTP", "TCP", "UDP"',
  ],
  [`ports: [{name: a, appProtocol: 'a b'}]`, `ports[0].appProtocol: Invalid value: "a b": ${namePart}`],
];

test.each(rows4)('EndpointSlice with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base4, change))).toEqual(messages);
});

const base5 =
  '{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: e}, addressType: IPv4, endpoints: []}';
const rows5: readonly Row[] = [['addressType: IPv6', 'addressType: Invalid value: "IPv6": field is immutable']];

test.each(rows5)('EndpointSlice with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base5, change)).toEqual(messages);
});
