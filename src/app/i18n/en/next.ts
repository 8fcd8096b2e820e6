/** What the guide offers next, and the invitations of the live presets. */
export const next = {
  label: 'Try next',
  addShop: 'Add the shop',
  deletePod: 'Delete a pod',
  powerOff: 'Power off {{node}}',
  release: 'Release a new version',
  badRelease: 'Release a broken version',
  overload: 'Overload the shop',
  stop: 'Stop etcd, and see what still works',
  'live-zones': {
    open: 'Open a bigger shop, and lose a zone',
    title: 'What happens when a whole zone fails?',
    text: 'A zone is a group of machines that can fail together, such as one data center. This shop has two nodes and two pods in each of three zones.',
    first: 'Power off {{zone}}',
  },
  'live-ha': {
    open: 'Open a cluster with three control plane nodes',
    title: 'How many etcd members can a cluster lose?',
    text: 'This cluster is highly available (HA): each control plane component runs three times. etcd stores a change only when a quorum (a majority) of its members has it.',
    first: 'Power off the etcd leader',
    second: 'Power off a second etcd member',
  },
  'live-cloud': {
    open: 'Open a cluster in a cloud, and make it grow',
    title: 'What happens when the nodes are full?',
    text: 'This shop runs on two small nodes, which have room for four of its pods. One autoscaler adds pods when they get busy, and another asks the cloud for nodes.',
    first: 'Raise the load to {{rate}} per second',
    second: 'Lower the load, and watch it shrink',
  },
  'live-gpu': {
    open: 'Open a cluster with GPUs',
    title: 'Where does a GPU workload run?',
    text: "gpu-1 and gpu-2 have two GPUs each. Their taint (a mark on a node) keeps the shop's pods away. A new workload, `trainer`, asks for one GPU and tolerates that taint.",
    first: 'Start the GPU workload',
    second: 'Scale it to {{count}} pods',
  },
} as const;
