// The order of the course, by lesson ID. The folders in `lessons/` give the chapters and the order within them.

/** "Kubernetes in an hour": the way in, in the order in which someone who runs an app needs these ideas. */
export const HOUR = [
  'the-house',
  'first-manifest',
  'say-it-once',
  'pod-dies',
  'names-stay',
  'deployment',
  'who-goes-where',
  'node-dies',
  'nine-steps',
] as const;

export type HourLesson = (typeof HOUR)[number];

/** Every other lesson is a topic to pick. These are the lessons that it assumes, without those that they assume. */
export const BUILDS_ON: Readonly<Record<string, readonly string[]>> = {
  'api-server': ['first-manifest'],
  watch: ['nine-steps'],
  'etcd-remembers': ['watch'],
  'container-runtime': ['nine-steps'],
  'be-the-control-plane': ['node-dies'],
  'push-once': ['node-dies'],
  'multi-container': ['first-manifest'],
  probes: ['deployment'],
  'pod-stops': ['deployment'],
  jobs: ['pod-dies'],
  pending: ['who-goes-where'],
  'requests-limits': ['who-goes-where'],
  'gpu-nodes': ['pending'],
  affinity: ['pending'],
  'scale-out': ['requests-limits'],
  'kube-proxy': ['names-stay'],
  'pod-network': ['kube-proxy'],
  doors: ['kube-proxy'],
  'network-policies': ['names-stay'],
  settings: ['deployment'],
  volumes: ['pod-dies'],
  statefulsets: ['volumes', 'node-dies'],
  namespaces: ['api-server', 'requests-limits'],
  helm: ['deployment'],
  'line-cut': ['node-dies'],
  draining: ['node-dies'],
  'brain-stops': ['nine-steps'],
  'high-availability': ['etcd-remembers', 'brain-stops'],
  kubeadm: ['container-runtime'],
  upgrade: ['draining', 'kubeadm'],
  'cloud-controller': ['doors'],
  operator: ['watch'],
  'whole-cluster': ['probes', 'affinity', 'draining'],
  'outage-probes': ['probes'],
  'outage-priority': ['pending'],
  'outage-cronjob': ['jobs', 'pending'],
  'outage-neighbor': ['requests-limits'],
  'outage-dns': ['names-stay', 'requests-limits'],
  'outage-webhook': ['api-server', 'node-dies'],
};

/** Each can be solved with what its chapter and the earlier ones teach. The outages are repairs themselves. */
export const FINAL_CHALLENGES: Readonly<Record<string, string>> = {
  architecture: 'wrong-image',
  workloads: 'restart-loop',
  scheduling: 'waiting-pods',
  networking: 'site-unavailable',
  configuration: 'missing-settings',
  operations: 'stuck-drain',
};
