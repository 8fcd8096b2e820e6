import { expect, test } from 'vitest';
import { changed, errorsOf } from '../../../../../tests/harness/kinds.ts';
import { configKey, label, namePart, subdomain } from '../../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for containers. Each row is a change to a valid manifest, followed by the
// expected messages in order. Source: kubernetes v1.32 pkg/apis/core/validation/validation.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 = '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i}]}}';
const rows0: readonly Row[] = [
  // Containers.
  ['spec: {containers: [{name: C, image: i}]}', `spec.containers[0].name: Invalid value: "C": ${label}`],
  [
    `spec: {containers: [{name: c, image: ' i'}]}`,
    'spec.containers[0].image: Invalid value: " i": must not have leading or trailing whitespace',
  ],
  [
    'spec: {containers: [{name: c, image: i, terminationMessagePolicy: Nowhere}]}',
    'spec.containers[0].terminationMessagePolicy: Unsupported value: "Nowhere": supported values: "File", "FallbackToLogsOnError"',
  ],
  ['spec: {initContainers: [{name: c, image: i}]}', 'spec.initContainers[0].name: Duplicate value: "c"'],
  [
    'spec: {initContainers: [{name: a, image: i, restartPolicy: Never}]}',
    'spec.initContainers[0].restartPolicy: Unsupported value: "Never": supported values: "Always"',
  ],
  [
    'spec: {initContainers: [{name: a, image: i, readinessProbe: {tcpSocket: {port: 1}}}]}',
    'spec.initContainers[0].readinessProbe: Forbidden: may not be set for init containers without restartPolicy=Always',
  ],
  [
    'spec: {initContainers: [{name: a, image: i, lifecycle: {preStop: {exec: {command: [x]}}}}]}',
    'spec.initContainers[0].lifecycle: Forbidden: may not be set for init containers without restartPolicy=Always',
  ],
  [
    'spec: {initContainers: [{name: a, image: i, livenessProbe: {exec: {command: [x]}}, startupProbe: {exec: {command: [x]}}}]}',
    'spec.initContainers[0].livenessProbe: Forbidden: may not be set for init containers without restartPolicy=Always',
    'spec.initContainers[0].startupProbe: Forbidden: may not be set for init containers without restartPolicy=Always',
  ],
  [
    'spec: {containers: [{name: c, image: i, restartPolicy: Always}]}',
    'spec.containers[0].restartPolicy: Forbidden: may not be set for non-init containers',
  ],
  [
    'spec: {ephemeralContainers: [{name: e, image: i}]}',
    'spec.ephemeralContainers: Forbidden: cannot be set on create',
  ],
  // Ports.
  [
    'spec: {containers: [{name: c, image: i, ports: [{}]}]}',
    'spec.containers[0].ports[0].containerPort: Required value',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 70000}]}]}',
    'spec.containers[0].ports[0].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, name: UPPER}]}]}',
    'spec.containers[0].ports[0].name: Invalid value: "UPPER": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
    'spec.containers[0].ports[0].name: Invalid value: "UPPER": must contain at least one letter (a-z)',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, name: this-name-is-too-long}]}]}',
    'spec.containers[0].ports[0].name: Invalid value: "this-name-is-too-long": must be no more than 15 characters',
  ],
  [
    `spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, name: '123'}]}]}`,
    'spec.containers[0].ports[0].name: Invalid value: "123": must contain at least one letter (a-z)',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, name: a--b}]}]}',
    'spec.containers[0].ports[0].name: Invalid value: "a--b": must not contain consecutive hyphens',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, name: -ab}]}]}',
    'spec.containers[0].ports[0].name: Invalid value: "-ab": must not begin or end with a hyphen',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, name: w}, {containerPort: 81, name: w}]}]}',
    'spec.containers[0].ports[1].name: Duplicate value: "w"',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, protocol: HTTP}]}]}',
    'spec.containers[0].ports[0].protocol: Unsupported value: "HTTP": supported values: "SCTP", "TCP", "UDP"',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, hostPort: 99999}]}]}',
    'spec.containers[0].ports[0].hostPort: Invalid value: 99999: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80, hostPort: 8080}]}, {name: d, image: i, ports: [{containerPort: 81, hostPort: 8080}]}]}',
    'spec.containers[1].ports[0].hostPort: Duplicate value: "TCP//8080"',
  ],
  [
    'spec: {hostNetwork: true, containers: [{name: c, image: i, ports: [{containerPort: 80, hostPort: 8080}]}]}',
    'spec.containers[0].ports[0].hostPort: Invalid value: 8080: must match `containerPort` when `hostNetwork` is true',
  ],
  // Environment.
  ['spec: {containers: [{name: c, image: i, env: [{value: x}]}]}', 'spec.containers[0].env[0].name: Required value'],
  [
    `spec: {containers: [{name: c, image: i, env: [{name: 'a=b', value: x}]}]}`,
    `spec.containers[0].env[0].name: Invalid value: "a=b": a valid environment variable name must consist only of printable ASCII characters other than '='`,
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, value: x, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}',
    'spec.containers[0].env[0].valueFrom: Invalid value: "": may not be specified when `value` is not empty',
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {}}]}]}',
    'spec.containers[0].env[0].valueFrom: Invalid value: "": must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`',
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}, secretKeyRef: {name: s, key: k}}}]}]}',
    'spec.containers[0].env[0].valueFrom: Invalid value: "": may not have more than one field specified at a time',
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.nope}}}]}]}',
    'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Invalid value: "metadata.nope": error converting fieldPath: field label not supported: metadata.nope',
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {fieldRef: {fieldPath: status.phase}}}]}]}',
    'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Unsupported value: "status.phase": supported values: "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs"',
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.labels}}}]}]}',
    'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Unsupported value: "metadata.labels": supported values: "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs"',
  ],
  [
    `spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['a b']"}}}]}]}`,
    `spec.containers[0].env[0].valueFrom.fieldRef: Invalid value: "a b": ${namePart}`,
  ],
  [
    `spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {fieldRef: {fieldPath: ''}}}]}]}`,
    'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Required value',
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.gpu}}}]}]}',
    'spec.containers[0].env[0].valueFrom.resourceFieldRef.resource: Unsupported value: "limits.gpu": supported values: "limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu", "requests.ephemeral-storage", "requests.memory"',
  ],
  [
    `spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {resourceFieldRef: {resource: ''}}}]}]}`,
    'spec.containers[0].env[0].valueFrom.resourceFieldRef.resource: Required value',
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1Ki}}}]}]}',
    `spec.containers[0].env[0].valueFrom.resourceFieldRef.divisor: Invalid value: "limits.cpu": only divisor's values 1m and 1 are supported with the cpu resource`,
  ],
  [
    'spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {configMapKeyRef: {name: m}}}]}]}',
    'spec.containers[0].env[0].valueFrom.configMapKeyRef.key: Required value',
  ],
  [
    `spec: {containers: [{name: c, image: i, env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: 'a b'}}}]}]}`,
    `spec.containers[0].env[0].valueFrom.secretKeyRef.key: Invalid value: "a b": ${configKey}`,
  ],
  [
    'spec: {containers: [{name: c, image: i, envFrom: [{}]}]}',
    'spec.containers[0].envFrom: Invalid value: "": must specify one of: `configMapRef` or `secretRef`',
  ],
  [
    'spec: {containers: [{name: c, image: i, envFrom: [{configMapRef: {name: m}, secretRef: {name: s}}]}]}',
    'spec.containers[0].envFrom: Invalid value: "": may not have more than one field specified at a time',
  ],
  [
    `spec: {containers: [{name: c, image: i, envFrom: [{prefix: 'a=', configMapRef: {name: A_B}}]}]}`,
    `spec.containers[0].envFrom[0].prefix: Invalid value: "a=": a valid environment variable name must consist only of printable ASCII characters other than '='`,
    `spec.containers[0].envFrom[0].configMapRef.name: Invalid value: "A_B": ${subdomain}`,
  ],
  [
    `spec: {containers: [{name: c, image: i, envFrom: [{secretRef: {name: ''}}]}]}`,
    'spec.containers[0].envFrom[0].secretRef.name: Required value',
  ],
  // Resources.
  [
    `spec: {containers: [{name: c, image: i, resources: {requests: {cpu: '2'}, limits: {cpu: '1'}}}]}`,
    'spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1',
  ],
  [
    `spec: {containers: [{name: c, image: i, resources: {requests: {cpu: '-1'}}}]}`,
    'spec.containers[0].resources.requests[cpu]: Invalid value: "-1": must be greater than or equal to 0',
  ],
  [
    `spec: {containers: [{name: c, image: i, resources: {limits: {gpu: '1'}}}]}`,
    'spec.containers[0].resources.limits[gpu]: Invalid value: gpu: must be a standard resource type or fully qualified',
    'spec.containers[0].resources.limits[gpu]: Invalid value: gpu: must be a standard resource for containers',
    'spec.containers[0].resources.requests[gpu]: Invalid value: gpu: must be a standard resource type or fully qualified',
    'spec.containers[0].resources.requests[gpu]: Invalid value: gpu: must be a standard resource for containers',
  ],
  [
    `spec: {containers: [{name: c, image: i, resources: {requests: {nvidia.com/gpu: '1'}}}]}`,
    'spec.containers[0].resources.limits: Required value: Limit must be set for non overcommitable resources',
  ],
  [
    `spec: {containers: [{name: c, image: i, resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '2'}}}]}`,
    'spec.containers[0].resources.requests: Invalid value: "1": must be equal to nvidia.com/gpu limit of 2',
  ],
  [
    `spec: {containers: [{name: c, image: i, resources: {limits: {nvidia.com/gpu: '0.5'}}}]}`,
    'spec.containers[0].resources.limits[nvidia.com/gpu]: Invalid value: resource.Quantity{i:resource.int64Amount{value:500, scale:-3}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"500m", Format:"DecimalSI"}: must be an integer',
    'spec.containers[0].resources.requests[nvidia.com/gpu]: Invalid value: resource.Quantity{i:resource.int64Amount{value:500, scale:-3}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"500m", Format:"DecimalSI"}: must be an integer',
  ],
  [
    'spec: {containers: [{name: c, image: i, resources: {limits: {hugepages-2Mi: 2Mi}}}]}',
    'spec.containers[0].resources: Forbidden: HugePages require cpu or memory',
  ],
  [
    `spec: {containers: [{name: c, image: i, resources: {limits: {hugepages-2Mi: 3Mi, cpu: '1'}}}]}`,
    'spec.containers[0].resources.limits[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple of hugepages-2Mi',
    'spec.containers[0].resources.requests[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple of hugepages-2Mi',
  ],
  [
    'spec: {containers: [{name: c, image: i, resources: {limits: {storage: 1Gi}}}]}',
    'spec.containers[0].resources.limits[storage]: Invalid value: storage: must be a standard resource for containers',
    'spec.containers[0].resources.requests[storage]: Invalid value: storage: must be a standard resource for containers',
  ],
  [
    'spec: {containers: [{name: c, image: i, resources: {limits: {memory: 1Gi}, requests: {memory: 2Gi}}}]}',
    'spec.containers[0].resources.requests: Invalid value: "2Gi": must be less than or equal to memory limit of 1Gi',
  ],
  [
    `spec: {overhead: {cpu: '-1'}}`,
    'spec.overhead.limits[cpu]: Invalid value: "-1": must be greater than or equal to 0',
  ],
  // Probes and hooks.
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {}}]}',
    'spec.containers[0].livenessProbe: Required value: must specify a handler type',
  ],
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {exec: {command: [a]}, tcpSocket: {port: 1}}}]}',
    'spec.containers[0].livenessProbe.tcpSocket: Forbidden: may not specify more than 1 handler type',
  ],
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {exec: {}}}]}',
    'spec.containers[0].livenessProbe.exec.command: Required value',
  ],
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {httpGet: {port: 0}}}]}',
    'spec.containers[0].livenessProbe.httpGet.port: Invalid value: 0: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {httpGet: {port: bad_name, scheme: FTP}}}]}',
    'spec.containers[0].livenessProbe.httpGet.port: Invalid value: "bad_name": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
    'spec.containers[0].livenessProbe.httpGet.scheme: Unsupported value: "FTP": supported values: "HTTP", "HTTPS"',
  ],
  [
    `spec: {containers: [{name: c, image: i, livenessProbe: {httpGet: {port: 80, httpHeaders: [{name: 'a b', value: x}]}}}]}`,
    `spec.containers[0].livenessProbe.httpGet.httpHeaders: Invalid value: "a b": a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')`,
  ],
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {tcpSocket: {port: 70000}}}]}',
    'spec.containers[0].livenessProbe.tcpSocket.port: Invalid value: 70000: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {grpc: {port: 0}}}]}',
    'spec.containers[0].livenessProbe.grpc.port: Invalid value: 0: must be between 1 and 65535, inclusive',
  ],
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {exec: {command: [a]}, successThreshold: 2}}]}',
    'spec.containers[0].livenessProbe.successThreshold: Invalid value: 2: must be 1',
  ],
  [
    'spec: {containers: [{name: c, image: i, readinessProbe: {exec: {command: [a]}, successThreshold: 2, terminationGracePeriodSeconds: 3}}]}',
    'spec.containers[0].readinessProbe.terminationGracePeriodSeconds: Invalid value: 3: must not be set for readinessProbes',
  ],
  [
    'spec: {containers: [{name: c, image: i, startupProbe: {exec: {command: [a]}, initialDelaySeconds: -1, timeoutSeconds: -1, periodSeconds: -1, failureThreshold: -1}}]}',
    'spec.containers[0].startupProbe.initialDelaySeconds: Invalid value: -1: must be greater than or equal to 0',
    'spec.containers[0].startupProbe.timeoutSeconds: Invalid value: -1: must be greater than or equal to 0',
    'spec.containers[0].startupProbe.periodSeconds: Invalid value: -1: must be greater than or equal to 0',
    'spec.containers[0].startupProbe.failureThreshold: Invalid value: -1: must be greater than or equal to 0',
  ],
  [
    'spec: {containers: [{name: c, image: i, livenessProbe: {exec: {command: [a]}, terminationGracePeriodSeconds: 0}}]}',
    'spec.containers[0].livenessProbe.terminationGracePeriodSeconds: Invalid value: 0: must be greater than 0',
  ],
  [
    'spec: {containers: [{name: c, image: i, lifecycle: {postStart: {}}}]}',
    'spec.containers[0].lifecycle.postStart: Required value: must specify a handler type',
  ],
  [
    'spec: {containers: [{name: c, image: i, lifecycle: {preStop: {sleep: {seconds: 60}}}}]}',
    'spec.containers[0].lifecycle.preStop.sleep: Invalid value: 60: must be greater than 0 and less than terminationGracePeriodSeconds (30). Enable AllowPodLifecycleSleepActionZeroValue feature gate for zero sleep.',
  ],
  [
    'spec: {containers: [{name: c, image: i, lifecycle: {preStop: {sleep: {seconds: 0}}}}]}',
    'spec.containers[0].lifecycle.preStop.sleep: Invalid value: 0: must be greater than 0 and less than terminationGracePeriodSeconds (30). Enable AllowPodLifecycleSleepActionZeroValue feature gate for zero sleep.',
  ],
  [
    'spec: {containers: [{name: c, image: i, lifecycle: {preStop: {httpGet: {port: 80, path: /, scheme: http}}}}]}',
    'spec.containers[0].lifecycle.preStop.httpGet.scheme: Unsupported value: "http": supported values: "HTTP", "HTTPS"',
  ],
  // Mounts and devices.
  [
    'spec: {containers: [{name: c, image: i, volumeMounts: [{name: v}]}]}',
    'spec.containers[0].volumeMounts[0].name: Not found: "v"',
    'spec.containers[0].volumeMounts[0].mountPath: Required value',
  ],
  [
    'spec: {containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /a}]}]}',
    'spec.containers[0].volumeMounts[0].name: Not found: "v"',
  ],
  [
    'spec: {volumes: [{name: v}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /a}, {name: v, mountPath: /a}]}]}',
    'spec.containers[0].volumeMounts[1].mountPath: Invalid value: "/a": must be unique',
  ],
  [
    'spec: {volumes: [{name: v}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /a, subPath: /x}]}]}',
    'spec.containers[0].volumeMounts.subPath: Invalid value: "/x": must be a relative path',
  ],
  [
    'spec: {volumes: [{name: v}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /a, subPath: x/../y}]}]}',
    `spec.containers[0].volumeMounts.subPath: Invalid value: "x/../y": must not contain '..'`,
  ],
  [
    'spec: {volumes: [{name: v}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /a, subPath: x, subPathExpr: "y"}]}]}',
    'spec.containers[0].volumeMounts[0].subPathExpr: Invalid value: "y": subPathExpr and subPath are mutually exclusive',
  ],
  [
    'spec: {volumes: [{name: v}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /a, mountPropagation: Sideways}]}]}',
    'spec.containers[0].volumeMounts.mountPropagation: Unsupported value: "Sideways": supported values: "Bidirectional", "HostToContainer", "None"',
  ],
  [
    'spec: {volumes: [{name: v}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /a, mountPropagation: Bidirectional}]}]}',
    'spec.containers[0].volumeMounts.mountPropagation: Forbidden: Bidirectional mount propagation is available only to privileged containers',
  ],
  [
    'spec: {volumes: [{name: v}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /a, recursiveReadOnly: Enabled}]}]}',
    'spec.containers[0].volumeMounts.recursiveReadOnly: Forbidden: may only be specified when readOnly is true',
  ],
  [
    'spec: {containers: [{name: c, image: i, volumeDevices: [{name: v, devicePath: /d}]}]}',
    'spec.containers[0].volumeDevices[0].name: Not found: "v"',
  ],
  [
    'spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: p}}], containers: [{name: c, image: i, volumeDevices: [{name: v}]}]}',
    'spec.containers[0].volumeDevices[0].devicePath: Required value',
  ],
  [
    'spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: p}}], containers: [{name: c, image: i, volumeDevices: [{name: v, devicePath: a/../b}], volumeMounts: [{name: v, mountPath: /a}]}]}',
    'spec.containers[0].volumeMounts[0].name: Invalid value: "v": must not already exist in volumeDevices',
    `spec.containers[0].volumeDevices[0].devicePath: Invalid value: "a/../b": can not contain backsteps ('..')`,
    'spec.containers[0].volumeDevices[0].name: Invalid value: "v": must not already exist in volumeMounts',
  ],
];

test.each(rows0)('Pod with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});
