import type { curriculum as texts } from '../../text/en/curriculum.ts';

/** A skill that a certification tests. An exam's tasks name it in `competencies`. */
export type Competency = keyof typeof texts.competencies;

export interface Domain {
  /** Its share of the real exam's score. */
  readonly percent: number;
  readonly competencies: readonly Competency[];
}

/**
 * Each exam's domains, by the IDs in its `graded.domains`. Source: the CNCF's public curricula
 * (github.com/cncf/curriculum), as revised in 2025. A few of their items are split here.
 */
export const curricula: Readonly<Record<string, Readonly<Record<string, Domain>>>> = {
  cka: {
    architecture: {
      percent: 25,
      competencies: [
        'rbac',
        'service-accounts',
        'infrastructure',
        'kubeadm',
        'cluster-lifecycle',
        'high-availability',
        'helm',
        'kustomize',
        'extension-interfaces',
        'custom-resources',
      ],
    },
    workloads: {
      percent: 15,
      competencies: [
        'rolling-updates',
        'configmaps',
        'secrets',
        'autoscaling',
        'self-healing',
        'workload-kinds',
        'scheduling',
        'quotas',
      ],
    },
    networking: {
      percent: 20,
      competencies: ['pod-connectivity', 'network-policies', 'services', 'gateway-api', 'ingress', 'coredns'],
    },
    storage: { percent: 10, competencies: ['storage-classes', 'volume-types', 'claims', 'volumes'] },
    troubleshooting: {
      percent: 30,
      competencies: ['troubleshoot-nodes', 'troubleshoot-components', 'monitoring', 'logs', 'troubleshoot-networking'],
    },
  },
  ckad: {
    design: { percent: 20, competencies: ['images', 'workload-kinds', 'multi-container', 'volumes', 'claims'] },
    deployment: { percent: 20, competencies: ['deployment-strategies', 'rolling-updates', 'helm', 'kustomize'] },
    observability: { percent: 15, competencies: ['api-deprecations', 'probes', 'monitoring', 'logs', 'debugging'] },
    configuration: {
      percent: 25,
      competencies: [
        'custom-resources',
        'rbac',
        'admission',
        'quotas',
        'resources',
        'configmaps',
        'secrets',
        'service-accounts',
        'security-context',
      ],
    },
    networking: { percent: 20, competencies: ['network-policies', 'services', 'troubleshoot-networking', 'ingress'] },
  },
};

/** The IDs of the built-in lessons and challenges that teach each competency. */
export const lessonsFor: Readonly<Record<Competency, readonly string[]>> = {
  admission: ['api-server'],
  'api-deprecations': [],
  autoscaling: ['scale-out'],
  claims: ['volumes', 'statefulsets', 'no-disk'],
  'cluster-lifecycle': ['upgrade', 'draining', 'deleted-namespace'],
  configmaps: ['settings', 'missing-settings'],
  coredns: ['names-stay', 'unknown-hosts'],
  'custom-resources': [],
  debugging: ['pending', 'wrong-image', 'restart-loop', 'checkout-down'],
  'deployment-strategies': [],
  'extension-interfaces': ['container-runtime', 'kubeadm'],
  'gateway-api': ['doors'],
  helm: ['helm'],
  'high-availability': ['high-availability'],
  images: ['container-runtime'],
  infrastructure: [],
  ingress: ['doors', 'site-unavailable'],
  kubeadm: ['kubeadm'],
  kustomize: [],
  logs: ['restarting-blog', 'missing-table'],
  monitoring: ['requests-limits', 'scale-out'],
  'multi-container': ['multi-container'],
  'network-policies': ['network-policies', 'silent-names'],
  'pod-connectivity': ['names-stay', 'kube-proxy', 'pod-network'],
  probes: ['probes', 'never-ready'],
  quotas: ['namespaces', 'quota'],
  rbac: ['api-server', 'namespaces'],
  resources: ['requests-limits', 'pending'],
  'rolling-updates': ['deployment', 'pod-stops', 'stalled-release'],
  scheduling: ['who-goes-where', 'gpu-nodes', 'affinity'],
  secrets: ['settings'],
  'security-context': [],
  'self-healing': ['pod-dies', 'probes', 'node-dies'],
  'service-accounts': ['silent-monitor'],
  services: ['names-stay', 'doors'],
  'storage-classes': ['volumes', 'no-disk'],
  'troubleshoot-components': ['brain-stops', 'no-events', 'kubectl-refused'],
  'troubleshoot-networking': ['lost-label', 'refused-connections', 'empty-cart'],
  'troubleshoot-nodes': ['node-dies', 'silent-node', 'failing-kubelet'],
  'volume-types': ['volumes'],
  volumes: ['volumes', 'multi-container'],
  'workload-kinds': ['deployment', 'jobs', 'statefulsets'],
};

/** The competencies that can't be practiced here, in whole or in part. */
export const limited: readonly (keyof typeof texts.limits)[] = [
  'admission',
  'autoscaling',
  'custom-resources',
  'extension-interfaces',
  'helm',
  'images',
  'infrastructure',
  'kustomize',
  'monitoring',
  'security-context',
  'storage-classes',
  'volume-types',
];
