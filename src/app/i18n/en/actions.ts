/** The everyday changes in menus and the palette. */
export const actions = {
  drains: 'Evicts its pods, and keeps new ones away',
  title: 'Actions',
  load: 'Load',
  label: {
    autoscale: 'Autoscale',
    stopAutoscaling: 'Stop autoscaling',
    restart: 'Restart',
    rollBack: 'Roll back',
    send: 'Send traffic',
    more: 'More load',
    less: 'Less load',
    stop: 'Stop traffic',
    removeNode: 'Remove node',
  },
  about: {
    autoscale: '{{min}} to {{max}} replicas, with a target of {{percent}}% CPU',
    stopAutoscaling: 'Deletes the autoscaler and keeps the pods',
    restart: 'Replaces the pods with new ones',
    rollBack: 'Returns to the previous revision',
    onDelete: 'With OnDelete, a pod changes only when you delete it',
    rate_one: '{{rate}} request per second',
    rate_other: '{{rate}} requests per second',
    removeNode: 'Drains it, then deletes the Node and its machine',
    removeDeadNode: 'Deletes the Node and its machine',
  },
  why: {
    noReplicas: 'Scale up first. Autoscaling is off at 0 replicas.',
    noRevision: "There's no earlier revision. Changing the image or restarting creates a new one.",
    paused: 'The rollout is paused. Resume it first.',
    headless: 'A headless Service has no IP address to send to. Clients connect to its pods directly.',
    externalName: 'An ExternalName Service is only a DNS alias, with no IP address to send to.',
  },
  notice: {
    autoscaled:
      'Created an autoscaler (HPA) for {{name}}: {{min}} to {{max}} replicas, with a target of {{percent}}% CPU.',
    installedAndAutoscaled:
      'Installed metrics-server to measure CPU use, and created an autoscaler (HPA) for {{name}}: {{min}} to {{max}} replicas, with a target of {{percent}}% CPU.',
    noMetrics: "The autoscaler can't measure CPU use without metrics-server. Ask your teacher to install it.",
    noRequest:
      "The autoscaler can't scale {{name}} until each container has a CPU request. Setting one replaces the pods.",
    overridden: '{{name}} has an autoscaler, which will override the replica count that you set.',
    suspended: 'At 0 replicas, {{name}} is no longer autoscaled. Scale it up to resume.',
    nothingToAutoscale: 'Add a Deployment first. None is running without an autoscaler.',
    draining: 'Draining {{name}}. It will be removed once its pods have been evicted.',
    removed: 'Removed {{name}} from the cluster.',
  },
} as const;
