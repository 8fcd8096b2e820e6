/** The text that joins the lessons of the first hour. */
export const hour = {
  title: 'Kubernetes in an hour',
  about:
    'In nine short lessons, you scale an online shop, update it, and see it survive a failed machine. You only need to know Docker.',
  complete: "You've finished Kubernetes in an hour",
  canExplain: 'You can now explain **{{what}}**.',
  canExplainAll: 'You can now explain:',
  explains: {
    'the-house': 'what the control plane and the nodes do',
    'first-manifest': 'how a manifest describes an object',
    'say-it-once': 'how controllers reach the desired state',
    'pod-dies': 'who repairs a lost pod or container',
    'names-stay': 'how a Service finds its pods',
    deployment: 'how an update avoids downtime',
    'who-goes-where': 'why a pod gets a particular node',
    'node-dies': 'what happens when a node fails',
    'nine-steps': 'who does what to start a pod',
  },
  /** What each lesson is needed for. It's shown after the lesson before it. */
  problems: {
    'the-house': 'The shop has outgrown Docker on one machine, and now runs on several. What manages them?',
    'first-manifest': 'The shop needs a cache. To add anything of your own, you have to describe it to the cluster.',
    'say-it-once':
      "The shop's manifest is a file, but on a busy day people change the cluster with commands. Then the two disagree. Which one wins?",
    'pod-dies':
      'Weeks later, the shop needs three pods. Lost ones get replaced. But how does the cluster know which pods belong to it?',
    'names-stay':
      "Each of the shop's new pods has a new IP address. How can the other apps in the cluster keep finding it?",
    deployment: "The shop's developers have a new version. It has to go live without turning a customer away.",
    'who-goes-where':
      'The shop now has apps for search, mail and more, which are filling up the nodes. Where will a large sales report fit?',
    'node-dies': 'Back to the shop itself, which has one pod on each of three nodes. Tonight, a node will lose power.',
    'nine-steps':
      'The shop has survived every problem by starting new pods. Can you now say who does what to start one?',
  },
  picture: {
    controlPlane: 'Control plane',
    node: 'Node',
    manifest: 'Manifest',
    reconciliation: 'Reconciliation',
    selfHealing: 'Self-healing',
    service: 'Service',
    rollingUpdate: 'Rolling update',
    scheduling: 'Scheduling',
    nodeFailure: 'Node failure',
    nineSteps: 'A pod in nine steps',
  },
} as const;
