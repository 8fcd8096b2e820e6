/** The text on each component's card: its role, and a title or short name if those differ from its id. */
export const components = {
  'kube-apiserver': {
    role: 'Every component talks through it',
  },
  'kube-scheduler': {
    short: 'scheduler',
    role: 'Picks a node for each pod',
  },
  'kube-controller-manager': {
    short: 'controllers',
    role: 'Watches heartbeats, replaces pods',
  },
  etcd: {
    role: 'Stores the desired state',
  },
  'cloud-controller-manager': {
    short: 'cloud-controller',
    role: 'Connects the cluster to the cloud',
    shortRole: 'Calls the cloud',
  },
  'cluster-autoscaler': {
    short: 'node autoscaler',
    role: 'Adds and removes nodes',
    shortRole: 'Scales the nodes',
  },
  kubectl: {
    role: 'Sends your commands',
    title: 'You',
  },
  kubelet: {
    role: 'Runs the pods assigned to its node',
  },
  'kube-proxy': {
    role: 'Routes Service traffic to pods',
  },
  runtime: {
    role: 'Pulls images and runs containers',
  },
  registry: {
    short: 'registry',
    role: 'Images',
  },
  storage: {
    short: 'storage',
    role: 'Disks',
  },
  cloud: {
    short: 'cloud',
    role: 'Machines',
  },
  traffic: {
    role: 'Send requests to your app',
  },
  'load-balancer': {
    role: 'Routes requests to a healthy API server',
  },
} as const;
