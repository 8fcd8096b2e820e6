import { encodeBase64 } from '../../apimachinery/base64.ts';
import { readYaml, toYaml } from '../../../yaml/index.ts';
import { isMap } from '../../apimachinery/managed-fields/merge-type.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { SERVICE_SUBNET } from '../../apimachinery/well-known.ts';
import type { Release } from '../../versions/index.ts';
import { argumentsOf, type ClusterSettings, type ComponentSettings } from './config-file.ts';
import { JOINING, type KubeadmContext, PKI } from './context.ts';
import { imageOf } from './images.ts';

const configMap = (namespace: string, name: string, data: Readonly<Record<string, string>>): KubeObject =>
  ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data }) as KubeObject;

export const defaultClusterConfiguration = ({ gitVersion }: Release) => ({
  apiVersion: 'kubeadm.k8s.io/v1beta4',
  kind: 'ClusterConfiguration',
  certificatesDir: PKI,
  clusterName: 'kubernetes',
  dns: {},
  etcd: { local: { dataDir: '/var/lib/etcd' } },
  imageRepository: 'registry.k8s.io',
  kubernetesVersion: gitVersion,
  networking: { dnsDomain: 'cluster.local', serviceSubnet: SERVICE_SUBNET },
});

/** A component's extra flags and volumes, as v1beta4 writes them. Undefined if it has none. */
const extrasOf = ({ extraArgs, extraVolumes }: ComponentSettings = {}): object | undefined =>
  (extraArgs ?? extraVolumes) && {
    ...(extraArgs ? { extraArgs: argumentsOf(extraArgs).map(([name, value]) => ({ name, value })) } : {}),
    ...(extraVolumes ? { extraVolumes } : {}),
  };

/** What `kubeadm join` and `kubeadm upgrade` read. It has only the settings that take effect. */
export function clusterConfiguration(
  cluster: ClusterSettings,
  endpoint: string | undefined,
  release: Release,
): KubeObject {
  const defaults = defaultClusterConfiguration(release);
  const { etcd, networking } = defaults;
  const podSubnet = cluster.networking?.podSubnet;
  const optional = {
    controlPlaneEndpoint: endpoint,
    certificateValidityPeriod: cluster.certificateValidityPeriod,
    caCertificateValidityPeriod: cluster.caCertificateValidityPeriod,
    apiServer: extrasOf(cluster.apiServer),
    controllerManager: extrasOf(cluster.controllerManager),
    scheduler: extrasOf(cluster.scheduler),
  };
  return configMap('kube-system', 'kubeadm-config', {
    ClusterConfiguration: toYaml({
      ...defaults,
      ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value !== undefined)),
      etcd: { local: { ...etcd.local, ...extrasOf(cluster.etcd?.local) } },
      networking: { ...networking, ...(podSubnet ? { podSubnet } : {}) },
    }),
  });
}

/** Overrides the fields of a YAML document, at any depth. */
export function withOverrides(text: string, overrides: object | undefined): string {
  const merge = (base: unknown, own: unknown): unknown =>
    isMap(base) && isMap(own)
      ? { ...base, ...Object.fromEntries(Object.entries(own).map(([key, value]) => [key, merge(base[key], value)])) }
      : own;
  return overrides ? toYaml(merge(readYaml(text), overrides)) : text;
}

/** The kubelet configuration, stored as a file on each machine and in the cluster for joining nodes. */
export const kubeletConfiguration: string = toYaml({
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  authentication: { anonymous: { enabled: false }, x509: { clientCAFile: `${PKI}/ca.crt` } },
  cgroupDriver: 'systemd',
  clusterDNS: ['10.96.0.10'],
  clusterDomain: 'cluster.local',
  rotateCertificates: true,
  staticPodPath: '/etc/kubernetes/manifests',
});

export const kubeletConfigMap = (kubelet: string): KubeObject =>
  configMap('kube-system', 'kubelet-config', { kubelet });

/** Builds the public cluster-info ConfigMap with the cluster's CA. A token's holder can verify it by its signatures. */
export const clusterInfo = ({ files }: KubeadmContext, endpoint: string): KubeObject =>
  configMap('kube-public', 'cluster-info', {
    kubeconfig: toYaml({
      apiVersion: 'v1',
      kind: 'Config',
      preferences: {},
      clusters: [
        {
          name: '',
          cluster: {
            'certificate-authority-data': encodeBase64(files.read(`${PKI}/ca.crt`) ?? ''),
            server: `https://${endpoint}`,
          },
        },
      ],
      contexts: [],
      'current-context': '',
      users: [],
    }),
  });

const binding = (name: string, role: string, subject: string): string => `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: '${name}'}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '${role}'}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: '${subject}'}]
`;

const namespaced = (namespace: string, name: string, resource: string, names: string, subjects: string): string => `---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: '${name}', namespace: ${namespace}}
rules: [{apiGroups: [''], resources: [${resource}], resourceNames: [${names}], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: '${name}', namespace: ${namespace}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: '${name}'}
subjects: [${subjects}]
`;

const joining = `{apiGroup: rbac.authorization.k8s.io, kind: Group, name: '${JOINING}'}`;
const nodes = '{apiGroup: rbac.authorization.k8s.io, kind: Group, name: system:nodes}';

/** The RBAC objects that let joining nodes read the kubeadm and kubelet configuration. */
export const readersOfConfiguration =
  namespaced('kube-system', 'kubeadm:nodes-kubeadm-config', 'configmaps', 'kubeadm-config', `${joining}, ${nodes}`) +
  namespaced('kube-system', 'kubeadm:kubelet-config', 'configmaps', 'kubelet-config', `${joining}, ${nodes}`);

/** The RBAC objects that let joining nodes read the encrypted control plane certificates. */
export const readersOfCertificates = namespaced(
  'kube-system',
  'kubeadm:kubeadm-certs',
  'secrets',
  'kubeadm-certs',
  joining,
);

/**
 * Each output line of the `bootstrap-token` phase, with the manifest that it applies. Source: kubernetes v1.32
 * cmd/kubeadm/app/phases/bootstraptoken/node/tlsbootstrap.go.
 */
export const bootstrapRules: readonly (readonly [line: string, manifest: string])[] = [
  [
    'Configured RBAC rules to allow Node Bootstrap tokens to get nodes',
    `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: 'kubeadm:get-nodes'}
rules: [{apiGroups: [''], resources: [nodes], verbs: [get]}]
${binding('kubeadm:get-nodes', 'kubeadm:get-nodes', JOINING)}`,
  ],
  [
    'Configured RBAC rules to allow Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials',
    binding('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', JOINING),
  ],
  [
    'Configured RBAC rules to allow the csrapprover controller automatically approve CSRs from a Node Bootstrap Token',
    binding(
      'kubeadm:node-autoapprove-bootstrap',
      'system:certificates.k8s.io:certificatesigningrequests:nodeclient',
      JOINING,
    ),
  ],
  [
    'Configured RBAC rules to allow certificate rotation for all node client certificates in the cluster',
    binding(
      'kubeadm:node-autoapprove-certificate-rotation',
      'system:certificates.k8s.io:certificatesigningrequests:selfnodeclient',
      'system:nodes',
    ),
  ],
];

export const readersOfClusterInfo = namespaced(
  'kube-public',
  'kubeadm:bootstrap-signer-clusterinfo',
  'configmaps',
  'cluster-info',
  '{apiGroup: rbac.authorization.k8s.io, kind: User, name: system:anonymous}',
);

const proxyConfiguration = (podSubnet: string): string => `apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection:
  kubeconfig: /var/lib/kube-proxy/kubeconfig.conf
clusterCIDR: "${podSubnet}"
mode: ""
`;

/** Source: kubernetes v1.32 cmd/kubeadm/app/phases/addons/proxy/manifests.go. */
export const proxyManifest = (release: Release, podSubnet: string, overrides?: object): string => `apiVersion: v1
kind: ServiceAccount
metadata: {name: kube-proxy, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: 'kubeadm:node-proxier'}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'system:node-proxier'}
subjects: [{kind: ServiceAccount, name: kube-proxy, namespace: kube-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kube-proxy, namespace: kube-system, labels: {app: kube-proxy}}
data:
  config.conf: |
${withOverrides(proxyConfiguration(podSubnet), overrides).replace(/^(?=.)/gm, '    ')}---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kube-proxy, namespace: kube-system, labels: {k8s-app: kube-proxy}}
spec:
  selector: {matchLabels: {k8s-app: kube-proxy}}
  updateStrategy: {type: RollingUpdate}
  template:
    metadata: {labels: {k8s-app: kube-proxy}}
    spec:
      priorityClassName: system-node-critical
      serviceAccountName: kube-proxy
      hostNetwork: true
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{operator: Exists}]
      containers:
      - name: kube-proxy
        image: ${imageOf('kube-proxy', release)}
        imagePullPolicy: IfNotPresent
        command: [/usr/local/bin/kube-proxy, --config=/var/lib/kube-proxy/config.conf, --hostname-override=$(NODE_NAME)]
        env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
        securityContext: {privileged: true}
        volumeMounts:
        - {name: kube-proxy, mountPath: /var/lib/kube-proxy}
        - {name: xtables-lock, mountPath: /run/xtables.lock}
        - {name: lib-modules, mountPath: /lib/modules, readOnly: true}
      volumes:
      - {name: kube-proxy, configMap: {name: kube-proxy}}
      - {name: xtables-lock, hostPath: {path: /run/xtables.lock, type: FileOrCreate}}
      - {name: lib-modules, hostPath: {path: /lib/modules}}
`;
