import { expect, test } from 'vitest';
import { changed, warningsOf } from '../../../tests/harness/kinds.ts';

// kube-apiserver's warnings. Each row is a change to a valid manifest, followed by the expected messages in order.
// Source: kubernetes v1.32 pkg/api/*/warnings.go, pkg/registry/*/*/strategy.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 = '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: i}]}}';
const rows0: readonly Row[] = [
  [
    'metadata: {name: a.b}',
    `metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]`,
  ],
  [
    'spec: {nodeSelector: {beta.kubernetes.io/os: linux}}',
    'spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead',
  ],
  [
    'spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: failure-domain.beta.kubernetes.io/zone, operator: Exists}]}]}}}}',
    'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key: failure-domain.beta.kubernetes.io/zone is deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  ],
  [
    'spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule}]}',
    'spec.topologySpreadConstraints[0].labelSelector: a null labelSelector results in matching no pod',
  ],
  [
    `metadata: {name: p, annotations: {scheduler.alpha.kubernetes.io/critical-pod: ''}}`,
    'metadata.annotations[scheduler.alpha.kubernetes.io/critical-pod]: non-functional in v1.16+; use the "priorityClassName" field instead',
  ],
  [
    'metadata: {name: p, annotations: {seccomp.security.alpha.kubernetes.io/pod: x}}',
    'metadata.annotations[seccomp.security.alpha.kubernetes.io/pod]: non-functional in v1.27+; use the "seccompProfile" field instead',
  ],
  ['spec: {volumes: [{name: v, gitRepo: {repository: r}}]}', 'spec.volumes[0].gitRepo: deprecated in v1.11'],
  [
    'spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1500m}}}}}}]}',
    'spec.volumes[0].ephemeral.volumeClaimTemplate.spec.resources.requests[storage]: fractional byte value "1500m" is invalid, must be an integer',
  ],
  [`spec: {imagePullSecrets: [{name: ''}]}`, 'spec.imagePullSecrets[0].name: invalid empty name ""'],
  ['spec: {imagePullSecrets: [{name: a}, {name: a}]}', 'spec.imagePullSecrets[1].name: duplicate name "a"'],
  [
    'spec: {hostAliases: [{ip: 1.1.1.1, hostnames: [a]}, {ip: 1.1.1.1, hostnames: [a]}]}',
    'spec.hostAliases[1].ip: duplicate ip "1.1.1.1"',
  ],
  [
    'spec: {terminationGracePeriodSeconds: -1}',
    'spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1',
  ],
  [
    'spec: {containers: [{name: c, image: i, resources: {requests: {memory: 100m}}}]}',
    'spec.containers[0].resources.requests[memory]: fractional byte value "100m" is invalid, must be an integer',
  ],
  [
    `spec: {containers: [{name: c, image: i, env: [{name: A, value: '1'}, {name: A, value: '2'}]}]}`,
    'spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply',
  ],
  [
    'spec: {containers: [{name: c, image: i, ports: [{containerPort: 80}, {containerPort: 80}]}]}',
    'spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]',
  ],
];

test.each(rows0)('Pod with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base0, change))).toEqual(messages);
});

const base1 =
  '{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows1: readonly Row[] = [
  [
    'metadata: {name: a.b}',
    'metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]',
  ],
  [
    'spec: {template: {spec: {nodeSelector: {beta.kubernetes.io/arch: amd64}}}}',
    'spec.template.spec.nodeSelector[beta.kubernetes.io/arch]: deprecated since v1.14; use "kubernetes.io/arch" instead',
  ],
  [
    'spec: {template: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: runtime/default}}}}',
    'spec.template.metadata.annotations[container.apparmor.security.beta.kubernetes.io/c]: deprecated since v1.30; use the "appArmorProfile" field instead',
  ],
  [
    `spec: {template: {spec: {containers: [{name: c, image: i, env: [{name: A, value: '1'}, {name: A, value: '2'}]}]}}}`,
    'spec.template.spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply',
  ],
];

test.each(rows1)('Deployment with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base1, change))).toEqual(messages);
});

const base2 =
  '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s}, spec: {serviceName: s, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}';
const rows2: readonly Row[] = [
  [
    'spec: {revisionHistoryLimit: -1}',
    'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended',
  ],
];

test.each(rows2)('StatefulSet with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base2, change))).toEqual(messages);
});

const base3 =
  '{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}';
const rows3: readonly Row[] = [
  [
    'metadata: {name: a.b}',
    'metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]',
  ],
  [
    'spec: {completionMode: Indexed, completions: 200000, parallelism: 20000}',
    'In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail',
  ],
];

test.each(rows3)('Job with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base3, change))).toEqual(messages);
});

const base4 = `{apiVersion: batch/v1, kind: CronJob, metadata: {name: c}, spec: {schedule: '* * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}}}`;
const rows4: readonly Row[] = [
  [
    'metadata: {name: a.b}',
    'metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]',
  ],
];

test.each(rows4)('CronJob with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base4, change))).toEqual(messages);
});

const base5 = '{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {selector: {a: b}, ports: [{port: 80}]}}';
const rows5: readonly Row[] = [
  ['spec: {clusterIP: None, loadBalancerIP: 1.1.1.1}', 'spec.loadBalancerIP is ignored for headless services'],
];

test.each(rows5)('Service with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base5, change))).toEqual(messages);
});

const base6 =
  '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: i}, spec: {defaultBackend: {service: {name: s, port: {number: 80}}}}}';
const rows6: readonly Row[] = [
  [
    'metadata: {name: i, annotations: {kubernetes.io/ingress.class: a}}',
    `annotation "kubernetes.io/ingress.class" is deprecated, please use 'spec.ingressClassName' instead`,
  ],
];

test.each(rows6)('Ingress with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base6, change))).toEqual(messages);
});

const base7 = '{apiVersion: v1, kind: Node, metadata: {name: "n"}, spec: {}}';
const rows7: readonly Row[] = [
  ['spec: {externalID: x}', 'spec.externalID: this field is deprecated, and is unused by Kubernetes'],
  [
    'spec: {configSource: {configMap: {name: a, namespace: b, kubeletConfigKey: c}}}',
    'spec.configSource: the feature is removed',
  ],
];

test.each(rows7)('Node with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base7, change))).toEqual(messages);
});

const base8 =
  '{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}}';
const rows8: readonly Row[] = [
  [
    'spec: {persistentVolumeReclaimPolicy: Recycle}',
    'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
  ],
  [
    'metadata: {name: v, annotations: {volume.beta.kubernetes.io/storage-class: x}}',
    'metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead',
  ],
  [
    'metadata: {name: v, annotations: {volume.beta.kubernetes.io/mount-options: ro}}',
    'metadata.annotations[volume.beta.kubernetes.io/mount-options]: deprecated since v1.31; use "mountOptions" attribute instead',
  ],
  ['spec: {hostPath: null, rbd: {monitors: [a], image: i}}', 'spec.rbd: deprecated in v1.28, non-functional in v1.31+'],
  [
    'spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: beta.kubernetes.io/os, operator: Exists}]}]}}}',
    'spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key: beta.kubernetes.io/os is deprecated since v1.14; use "kubernetes.io/os" instead',
  ],
];

test.each(rows8)('PersistentVolume with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base8, change))).toEqual(messages);
});

const base9 =
  '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}';
const rows9: readonly Row[] = [
  [
    'spec: {resources: {requests: {storage: 1500m}}}',
    'spec.resources.requests[storage]: fractional byte value "1500m" is invalid, must be an integer',
  ],
  [
    'metadata: {name: c, annotations: {volume.beta.kubernetes.io/storage-class: x}}',
    'metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use "storageClassName" attribute instead',
  ],
];

test.each(rows9)('PersistentVolumeClaim with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base9, change))).toEqual(messages);
});

const base10 = '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: c}, provisioner: example.com/p}';
const rows10: readonly Row[] = [
  [
    'allowedTopologies: [{matchLabelExpressions: [{key: failure-domain.beta.kubernetes.io/zone, values: [a]}]}]',
    'allowedTopologies[0].matchLabelExpressions[0]: deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  ],
];

test.each(rows10)('StorageClass with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base10, change))).toEqual(messages);
});

const base11 = '{apiVersion: v1, kind: ServiceAccount, metadata: {name: s}}';
const rows11: readonly Row[] = [
  [
    `metadata: {name: s, annotations: {kubernetes.io/enforce-mountable-secrets: 'true'}}`,
    'metadata.annotations[kubernetes.io/enforce-mountable-secrets]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets',
  ],
];

test.each(rows11)('ServiceAccount with %s is warned of', (change, ...messages) => {
  expect(warningsOf(changed(base11, change))).toEqual(messages);
});
