import { expect, test } from 'vitest';
import { changed, errorsOf, patchErrorsOf } from '../../../../tests/harness/kinds.ts';
import { namePart, subdomain } from '../../../../tests/harness/name-messages.ts';

// kube-apiserver's validation messages for storage kinds. Each row is a change to a valid manifest, followed by the
// expected messages in order. Source: kubernetes v1.32 pkg/apis/core/validation/validation.go,
// pkg/apis/storage/validation/validation.go.
type Row = readonly [change: string, ...messages: string[]];

const base0 =
  '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}';
const rows0: readonly Row[] = [
  ['spec: {accessModes: []}', 'spec.accessModes: Required value: at least 1 access mode is required'],
  [
    'spec: {accessModes: [ReadSometimes]}',
    'spec.accessModes: Unsupported value: "ReadSometimes": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"',
  ],
  [
    'spec: {accessModes: [ReadWriteOncePod, ReadWriteOnce]}',
    'spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes',
  ],
  ['spec: {resources: null}', 'spec.resources[storage]: Required value'],
  [
    `spec: {resources: {requests: {storage: '0'}}}`,
    'spec.resources[storage]: Invalid value: "0": must be greater than zero',
  ],
  [
    `spec: {resources: {requests: {storage: '-1'}}}`,
    'spec.resources[storage]: Invalid value: "-1": must be greater than zero',
  ],
  ['spec: {storageClassName: Bad_Class}', `spec.storageClassName: Invalid value: "Bad_Class": ${subdomain}`],
  [
    'spec: {volumeMode: Stream}',
    'spec.volumeMode: Unsupported value: "Stream": supported values: "Block", "Filesystem"',
  ],
  [
    'spec: {selector: {matchExpressions: [{key: a, operator: Near}]}}',
    'spec.selector.matchExpressions[0].operator: Invalid value: "Near": not a valid selector operator',
  ],
  [
    `spec: {dataSource: {kind: PersistentVolumeClaim, name: ''}}`,
    'spec.dataSource.name: Required value',
    'spec.dataSourceRef.name: Required value',
  ],
  [
    `spec: {dataSourceRef: {kind: '', name: a, apiGroup: x}}`,
    'spec.dataSource.kind: Required value',
    'spec.dataSourceRef.kind: Required value',
  ],
  [
    'spec: {dataSource: {kind: PersistentVolumeClaim, name: a}, dataSourceRef: {kind: PersistentVolumeClaim, name: b}}',
    'spec: Invalid value: spec.dataSource: must match dataSourceRef',
  ],
];

test.each(rows0)('PersistentVolumeClaim with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base0, change))).toEqual(messages);
});

const base1 =
  '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}';
const rows1: readonly Row[] = [
  [
    'spec: {accessModes: [ReadWriteMany]}',
    `spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n  core.PersistentVolumeClaimSpec{\n- 	AccessModes: []core.PersistentVolumeAccessMode{"ReadWriteOnce"},\n+ 	AccessModes: []core.PersistentVolumeAccessMode{"ReadWriteMany"},\n  	Selector:    nil,\n  	Resources:   {Requests: {s"storage": {i: {...}, s: "1Gi", Format: "BinarySI"}}},\n  	... // 6 identical fields\n  }\n`,
  ],
  [
    'spec: {resources: {requests: {storage: 512Mi}}}',
    `spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n  core.PersistentVolumeClaimSpec{\n  	AccessModes:      []core.PersistentVolumeAccessMode{"ReadWriteOnce"},\n  	Selector:         nil,\n- 	Resources:        {Requests: {s"storage": {i: {...}, s: "1Gi", Format: "BinarySI"}}},\n+ 	Resources:        {Requests: {s"storage": {i: {...}, s: "512Mi", Format: "BinarySI"}}},\n  	VolumeName:       "",\n  	StorageClassName: nil,\n  	... // 4 identical fields\n  }\n`,
  ],
  [
    'spec: {volumeMode: Block}',
    `spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n  core.PersistentVolumeClaimSpec{\n  	... // 3 identical fields\n  	VolumeName:       "",\n  	StorageClassName: nil,\n- 	VolumeMode:       &"Filesystem",\n+ 	VolumeMode:       &"Block",\n  	DataSource:       nil,\n  	DataSourceRef:    nil,\n  	... // 1 identical field\n  }\n`,
    'volumeMode: Invalid value: "Block": field is immutable',
  ],
];

test.each(rows1)('PersistentVolumeClaim with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base1, change)).toEqual(messages);
});

const base2 =
  '{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}}';
const rows2: readonly Row[] = [
  [
    'spec: {capacity: null}',
    'spec.capacity: Required value',
    'spec.capacity: Unsupported value: core.ResourceList(nil): supported values: "storage"',
  ],
  [
    `spec: {capacity: {storage: 1Gi, cpu: '1'}}`,
    'spec.capacity: Unsupported value: core.ResourceList{"cpu":resource.Quantity{i:resource.int64Amount{value:1, scale:0}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"1", Format:"DecimalSI"}, "storage":resource.Quantity{i:resource.int64Amount{value:1073741824, scale:0}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"1Gi", Format:"BinarySI"}}: supported values: "storage"',
  ],
  [`spec: {capacity: {storage: '0'}}`, 'spec.capacity[storage]: Invalid value: "0": must be greater than zero'],
  ['spec: {accessModes: null}', 'spec.accessModes: Required value'],
  [
    'spec: {accessModes: [Never]}',
    'spec.accessModes: Unsupported value: "Never": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"',
  ],
  ['spec: {hostPath: null}', 'spec: Required value: must specify a volume type'],
  [
    'spec: {hostPath: {path: /}, persistentVolumeReclaimPolicy: Recycle}',
    `spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount of '/'`,
  ],
  [
    'spec: {persistentVolumeReclaimPolicy: Burn}',
    'spec.persistentVolumeReclaimPolicy: Unsupported value: "Burn": supported values: "Delete", "Recycle", "Retain"',
  ],
  ['spec: {nfs: {server: s, path: /a}}', 'spec.nfs: Forbidden: may not specify more than 1 volume type'],
  ['spec: {storageClassName: Bad_Class}', `spec.storageClassName: Invalid value: "Bad_Class": ${subdomain}`],
  [
    'spec: {volumeMode: Stream}',
    'spec.volumeMode: Unsupported value: "Stream": supported values: "Block", "Filesystem"',
  ],
  ['spec: {nodeAffinity: {}}', 'spec.nodeAffinity.required: Required value: must specify required node constraints'],
  [
    'spec: {nodeAffinity: {required: {nodeSelectorTerms: []}}}',
    'spec.nodeAffinity.required.nodeSelectorTerms: Required value: must have at least one node selector term',
  ],
  [
    'spec: {hostPath: null, local: {path: /a}}',
    'spec.nodeAffinity: Required value: Local volume requires node affinity',
  ],
  [
    `spec: {hostPath: null, local: {path: ''}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["n"]}]}]}}}`,
    'spec.local.path: Required value',
  ],
  [`spec: {hostPath: null, csi: {driver: x, volumeHandle: ''}}`, 'spec.csi.volumeHandle: Required value'],
  [
    'spec: {hostPath: null, csi: {driver: bad_driver, volumeHandle: h}}',
    `spec.csi.driver: Invalid value: "bad_driver": ${subdomain}`,
  ],
];

test.each(rows2)('PersistentVolume with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base2, change))).toEqual(messages);
});

const base3 =
  '{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}}';
const rows3: readonly Row[] = [
  [
    'spec: {hostPath: {path: /b}}',
    `spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation\n  core.PersistentVolumeSource{\n  	GCEPersistentDisk:    nil,\n  	AWSElasticBlockStore: nil,\n- 	HostPath:             &{Path: "/a"},\n+ 	HostPath:             &{Path: "/b"},\n  	Glusterfs:            nil,\n  	NFS:                  nil,\n  	... // 17 identical fields\n  }\n`,
  ],
  ['spec: {volumeMode: Block}', 'volumeMode: Invalid value: "Block": field is immutable'],
];

test.each(rows3)('PersistentVolume with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base3, change)).toEqual(messages);
});

const base4 = '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: c}, provisioner: example.com/p}';
const rows4: readonly Row[] = [
  ['provisioner: null', 'provisioner: Required value'],
  [`provisioner: 'Bad Name'`, `provisioner: Invalid value: "bad name": ${namePart}`],
  [`parameters: {'': x}`, 'parameters: Invalid value: "": field can not be empty.'],
  ['reclaimPolicy: Recycle', 'reclaimPolicy: Unsupported value: "Recycle": supported values: "Delete", "Retain"'],
  ['reclaimPolicy: Burn', 'reclaimPolicy: Unsupported value: "Burn": supported values: "Delete", "Retain"'],
  [
    'volumeBindingMode: Later',
    'volumeBindingMode: Unsupported value: "Later": supported values: "Immediate", "WaitForFirstConsumer"',
  ],
  [
    'allowedTopologies: [{matchLabelExpressions: [{key: a, values: []}]}]',
    'allowedTopologies[0].matchLabelExpressions[0].values: Required value',
  ],
  [
    'allowedTopologies: [{matchLabelExpressions: [{key: a, values: [b, b]}]}]',
    'allowedTopologies[0].matchLabelExpressions[0].values[1]: Duplicate value: "b"',
  ],
  [
    'allowedTopologies: [{matchLabelExpressions: [{key: a, values: [b]}, {key: a, values: [c]}]}]',
    'allowedTopologies[0].matchLabelExpressions[1].key: Duplicate value: "a"',
  ],
];

test.each(rows4)('StorageClass with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base4, change))).toEqual(messages);
});

const base5 = '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: c}, provisioner: example.com/p}';
const rows5: readonly Row[] = [
  ['provisioner: example.com/q', 'provisioner: Forbidden: updates to provisioner are forbidden.'],
  ['parameters: {a: b}', 'parameters: Forbidden: updates to parameters are forbidden.'],
  ['reclaimPolicy: Retain', 'reclaimPolicy: Forbidden: updates to reclaimPolicy are forbidden.'],
  [
    'volumeBindingMode: WaitForFirstConsumer',
    'volumeBindingMode: Invalid value: "WaitForFirstConsumer": field is immutable',
  ],
];

test.each(rows5)('StorageClass with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base5, change)).toEqual(messages);
});

const base6 =
  '{apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, metadata: {name: a}, spec: {attacher: x, nodeName: "n", source: {persistentVolumeName: v}}}';
const rows6: readonly Row[] = [
  [
    'spec: {attacher: null}',
    'spec.attacher: Required value',
    'spec.attacher: Required value',
    `spec.attacher: Invalid value: "": ${subdomain}`,
  ],
  ['spec: {nodeName: null}', `spec.nodeName: Invalid value: "": ${subdomain}`],
  [
    'spec: {source: {persistentVolumeName: null}}',
    'spec.source: Required value: must specify exactly one of inlineVolumeSpec and persistentVolumeName',
  ],
  ['spec: {nodeName: Bad_Node}', `spec.nodeName: Invalid value: "Bad_Node": ${subdomain}`],
];

test.each(rows6)('VolumeAttachment with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base6, change))).toEqual(messages);
});

const base7 =
  '{apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, metadata: {name: a}, spec: {attacher: x, nodeName: "n", source: {persistentVolumeName: v}}}';
const rows7: readonly Row[] = [
  [
    'spec: {nodeName: other}',
    'spec: Invalid value: {"attacher":"x","nodeName":"other","source":{"persistentVolumeName":"v"}}: field is immutable',
  ],
];

test.each(rows7)('VolumeAttachment with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base7, change)).toEqual(messages);
});

const base8 = '{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: d}, spec: {}}';
const rows8: readonly Row[] = [
  ['metadata: {name: bad_driver}', `metadata.name: Invalid value: "bad_driver": ${subdomain}`],
  [
    'spec: {fsGroupPolicy: Always}',
    'spec.fsGroupPolicy: Unsupported value: "Always": supported values: "File", "None", "ReadWriteOnceWithFSType"',
  ],
  [
    'spec: {volumeLifecycleModes: [Forever]}',
    'spec.volumeLifecycleModes: Unsupported value: "Forever": supported values: "Persistent", "Ephemeral"',
  ],
  ['spec: {tokenRequests: [{audience: a}, {audience: a}]}', 'spec.tokenRequests[1].audience: Duplicate value: "a"'],
  [
    'spec: {tokenRequests: [{audience: a, expirationSeconds: 5}]}',
    'spec.tokenRequests[0].expirationSeconds: Invalid value: 5: may not specify a duration less than 10 minutes',
  ],
];

test.each(rows8)('CSIDriver with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base8, change))).toEqual(messages);
});

const base9 = '{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: d}, spec: {}}';
const rows9: readonly Row[] = [
  ['spec: {attachRequired: false}', 'spec.attachedRequired: Invalid value: false: field is immutable'],
];

test.each(rows9)('CSIDriver with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base9, change)).toEqual(messages);
});

const base10 = '{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: "n"}, spec: {drivers: []}}';
const rows10: readonly Row[] = [
  [
    `spec: {drivers: [{name: '', nodeID: ''}]}`,
    'spec.drivers[0].name: Required value',
    `spec.drivers[0].name: Invalid value: "": ${subdomain}`,
    'spec.drivers[0].nodeID: Required value',
  ],
  ['spec: {drivers: [{name: a, nodeID: x}, {name: a, nodeID: "y"}]}', 'spec.drivers[1].name: Duplicate value: "a"'],
  [
    'spec: {drivers: [{name: a, nodeID: x, allocatable: {count: -1}}]}',
    'spec.drivers[0].allocatable.count: Invalid value: -1: must be greater than or equal to 0',
  ],
  ['spec: {drivers: [{name: a, nodeID: x, topologyKeys: [k, k]}]}', 'spec.drivers[0]: Duplicate value: "k"'],
];

test.each(rows10)('CSINode with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base10, change))).toEqual(messages);
});

const base11 =
  '{apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: {name: c}, storageClassName: x, capacity: 1Gi}';
const rows11: readonly Row[] = [
  ['storageClassName: Bad_Class', `storageClassName: Invalid value: "Bad_Class": ${subdomain}`],
  [`capacity: '-1'`, 'capacity: Invalid value: "-1": must be greater than or equal to 0'],
];

test.each(rows11)('CSIStorageCapacity with %s is refused', (change, ...messages) => {
  expect(errorsOf(changed(base11, change))).toEqual(messages);
});

const base12 =
  '{apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: {name: c}, storageClassName: x, capacity: 1Gi}';
const rows12: readonly Row[] = [
  ['storageClassName: other', 'storageClassName: Invalid value: "other": field is immutable'],
];

test.each(rows12)('CSIStorageCapacity with %s is refused as a patch', (change, ...messages) => {
  expect(patchErrorsOf(base12, change)).toEqual(messages);
});
