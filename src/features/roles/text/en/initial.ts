/** The roles in menus. */
export const roleMenu = {
  lesson: 'Be the control plane',
  takeOver: 'Take over',
  handBack: 'Hand back',
  node: 'Node controller',
  replicaset: 'ReplicaSet controller',
  scheduler: 'kube-scheduler',
} as const;
