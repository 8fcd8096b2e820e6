/** The stage's text for how a control plane is deployed: on several nodes, with several etcd members, or as static pods. */
export const controlPlanes = {
  leader: 'leader',
  follower: 'follower',
  learner: 'learner',
  candidate: 'candidate',
  off: 'off',
  term: 'Raft term {{term}}',
  standby: 'standby',
  standbyHelp: "Only the leader works. A standby takes over if the leader's Lease expires.",
  noLease: "Can't become the leader while the API server can't store a Lease",
  external: {
    name: 'External etcd',
    help: 'Each member runs on its own machine, so it keeps running if a control plane node fails.',
  },
  stacked: {
    name: 'Stacked etcd',
    help: 'Each member runs on a control plane node, and stops if that node fails.',
  },
  quorum: {
    long: 'Quorum: {{up}} of {{of}} members up, {{needed}} needed',
    short: 'Quorum: {{up}} of {{of}} up, {{needed}} needed',
    shortest: '{{up}} of {{of}} up, {{needed}} needed',
  },
  noQuorum: {
    long: 'No quorum: {{up}} of {{of}} members up, {{needed}} needed',
    short: 'No quorum: {{up}} of {{of}} up, {{needed}} needed',
    shortest: 'No quorum: {{up}} of {{of}} up',
  },
  quorumHelp: 'etcd can store a change only while a quorum (a majority of its members) is up.',
  proxyPod: 'The kube-proxy pod runs the kube-proxy process below',
  staticPods: {
    component:
      'This pod runs the component of the same name in the control plane, so the stage shows it in both places.',
  },
};
