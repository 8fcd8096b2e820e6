/** Why the recovery from a node's failure is stuck. `step` ends the list, and says who waits for what. */
export const stalls = {
  unconfirmed: {
    title: "{{pods}} can't be replaced yet.",
    text: '{{node}} might still be running the old pod, and its controller never runs two at once.',
    text_disk: '{{node}} might still be writing to the disk, and a second writer could corrupt it.',
    step: '**{{controller}}** waits for {{pods}} to stop',
    anyway: "Its controller waits for the old pod to stop, but a new one couldn't start anyway.",
  },
  disk: {
    title: "{{pods}} can't get its disk yet.",
    text: 'The disk attaches to one node at a time, and {{node}} might still be writing to it.',
    text_forced: '{{node}} never released the disk, so Kubernetes takes it by force only after 6 minutes.',
    step: '**Attach/detach controller** waits for {{node}} to release the disk',
  },
  off: 'Kubernetes waits until someone confirms that the node is off.',
  off_forced: 'Confirming that the node is off ends that wait.',
  on: "The node does still have power, so it isn't safe to declare it off.",
  local: {
    title: '{{pods}} can only run on {{node}}.',
    text: 'The disk is inside {{node}}, so no other node can use it or its data.',
    step: '**Scheduler** waits for {{node}}, which has the disk',
  },
  zone: {
    title: '{{pods}} can only run in {{zone}}.',
    text: "The disk still has its data, but it can't leave {{zone}}, which has no working node left.",
    step: '**Scheduler** waits for a node in {{zone}}',
  },
  outOfService: {
    title: '{{node}} is back, but still out of service.',
    text: "Kubernetes doesn't remove that taint by itself, so the scheduler can't use the node for {{pods}}.",
    step: '**Scheduler** waits for the out-of-service taint to go',
  },
  noNodes: {
    title: 'No working node is left for {{pods}}.',
    text: 'Kubernetes can replace a pod, but not the machine that it needs.',
    step: '**Scheduler** waits for a Ready node',
  },
  room: {
    title: 'There is no room for {{pods}}.',
    text_cpu:
      'The remaining nodes have too little CPU left. The scheduler counts what pods request, not what they use.',
    text_memory:
      'The remaining nodes have too little memory left. The scheduler counts what pods request, not what they use.',
    step: '**Scheduler** waits for a node with room for {{pods}}',
  },
  paused: {
    title: 'Kubernetes has stopped evicting pods.',
    text: 'Most nodes are NotReady at once, which looks more like a network problem than like dead machines. Evictions could overload the few nodes that are left.',
    text_zone:
      'Most nodes in {{zone}} are NotReady at once, which looks more like a network problem than like dead machines.',
    step: '**Node controller** waits for more nodes to be Ready',
  },
  allDown: {
    title: 'Kubernetes has stopped evicting pods.',
    text: 'Every node is NotReady, so it suspects its own connection to them. No node could run replacements anyway.',
    step: '**Node controller** waits for a node to be Ready',
  },
  tolerated: {
    title: "{{pods}} won't be replaced.",
    text: 'A toleration without a time limit keeps a pod on a failed node for good.',
    step: '**Taint eviction controller** leaves {{pods}} alone',
  },
  released: {
    title: 'Kubernetes no longer waits for {{name}}.',
    text: "The taint lets it remove the node's pods and take their disks without the kubelet.",
  },
  card: 'Waits for {{pods}} to stop',
  still: '**Still stuck:** {{title}} {{text}}',
  stillLost: '**Still missing:** no controller replaced {{pods}}.',
  unowned: '**No controller** replaces {{pods}}',
  guessed:
    "Real users might get errors now. Simulated ones don't, until you confirm and apply the guessed call to {{name}} in the App view.",
  addNode: 'Add a node in {{zone}}',
  command: '**{{label}}** runs this command:',
  confirm: 'Confirm that {{node}} is off',
  deploy: 'Run {{name}} in a Deployment',
} as const;
