/**
 * The text of each step, by story. An array lists alternatives: the first one whose placeholders are all known is
 * shown. `{{if name}}` requires a fact without printing it.
 */
export const storySteps = {
  birth: {
    asked: {
      title: '{{asker}} requests a new pod.',
      text: [
        'The ReplicaSet {{replicaset}} has too few pods. The API server authenticates, authorizes and validates the request.',
        'The API server authenticates, authorizes and validates the request.',
      ],
    },
    stored: {
      title: 'The pod is stored in etcd, with no node yet.',
      text: "It's named {{pod}}. So far it's only a record: no container is running.",
    },
    seen: {
      title: 'The scheduler sees a pod that has no node.',
      text: 'It watches the API server for unscheduled pods, so nothing has to call it.',
    },
    chosen: {
      title: 'The scheduler compares the nodes and chooses {{node}}.',
      text: [
        "{{feasible}} nodes fit and {{tied}} tied, so it picked one at random. The scheduler doesn't start containers.",
        "{{feasible}} nodes fit, and {{node}} scored highest: {{score}}. The scheduler doesn't start containers.",
        "{{if only}}It's the only node that fits. The scheduler doesn't start containers.",
        "The scheduler doesn't start containers.",
      ],
    },
    bound: {
      title: 'The pod is now bound to {{node}}.',
      text: 'The scheduler never contacts {{node}}. It tells the API server, which stores the binding in etcd.',
    },
    told: {
      title: 'The kubelet on {{node}} sees its new pod.',
      text: 'It watches the API server for pods that are bound to its node.',
    },
    started: {
      title: 'The kubelet tells {{runtime}} to start the container.',
      text: [
        'The image {{image}} had to be pulled first, which took {{pullUs}}.',
        'The image {{image}} was already on the node, so no pull was needed.',
        "The kubelet doesn't run containers itself. The container runtime does.",
      ],
    },
    reported: {
      title: [
        '{{if ready}}The kubelet reports that the pod is Running and Ready.',
        "The kubelet reports the pod's status.",
      ],
      text: ['Until now, only {{node}} had this information.', 'Until now, only its node had this information.'],
    },
    kept: {
      title: 'The status is stored in etcd, and other components can now see it.',
      text: [
        '{{if mostlyPull}}Creating the pod took {{totalUs}}, mostly for the image pull.',
        'Creating the pod took {{totalUs}}.',
      ],
    },
  },
  loss: {
    alive: {
      title: '{{node}} sends its last heartbeat.',
      text: 'Its kubelet renews a Lease at regular intervals. Now the renewals stop, but nothing has noticed yet.',
    },
    silent: {
      title: 'After {{graceUs}} without a heartbeat, the status of {{node}} becomes Unknown.',
      text: "Kubernetes can't tell whether the node is down or just unreachable.",
    },
    unready: {
      title: "The node lifecycle controller marks the node's pods not ready.",
      text: "{{pod}} might still be running, but the control plane can't check.",
    },
    endpoints: {
      title: 'Those pods are no longer ready endpoints of their Services.',
      text: 'Traffic now goes only to the remaining pods.',
    },
    toleration: {
      title: [
        '{{node}} is tainted. Its pods tolerate that for {{tolerationUs}}.',
        'The node is tainted, so no new pods are scheduled on it.',
      ],
      text: "The node might recover, so Kubernetes doesn't replace its pods yet.",
    },
    evicted: {
      title: ['After {{tolerationUs}}, the toleration expires and {{pod}} is evicted.', 'The pod is evicted.'],
      text: "{{node}} can't confirm the deletion, so the pod stays Terminating in the API.",
    },
    replaced: {
      title: 'One pod is missing, so {{asker}} creates a replacement.',
      text: ['Pods never move between nodes. {{heir}} is a new pod.', 'Pods never move between nodes.'],
    },
    reborn: {
      title: 'The kubelet on {{heirNode}} reports that {{heir}} is Ready.',
      text: 'Recovery took {{totalUs}} from the last heartbeat.',
    },
  },
  rollout: {
    wanted: {
      title: ['{{deployment}} gets a new pod template that runs {{image}}.', 'The spec of {{deployment}} is changed.'],
      text: 'Only the desired state has changed. The running pods will be replaced, not modified.',
    },
    second: {
      title: 'The Deployment controller creates a ReplicaSet for the new version.',
      text: "It's named {{next}}. The old ReplicaSet is kept so that you can roll back.",
    },
    first: {
      title: 'The ReplicaSet controller creates the first new pod.',
      text: 'The old pods keep serving requests.',
    },
    ready: {
      title: 'The kubelet reports the first new pod as Ready.',
      text: [
        'If {{newPod}} had never become Ready, the rollout would have stalled here.',
        'The rollout can now continue.',
      ],
    },
    fewer: {
      title: [
        'Now the old ReplicaSet is scaled down from {{from}} to {{to}}.',
        'Now the old ReplicaSet is scaled down.',
      ],
      text: 'maxUnavailable limits how many pods can be unavailable at once.',
    },
    goes: {
      title: ['The old pod {{gone}} is deleted.', 'An old pod is deleted.'],
      text: 'This repeats: a new pod starts, then an old one stops.',
    },
    complete: {
      title: 'All pods now run the new version.',
      text: 'The rollout took {{totalUs}}.',
    },
  },
  choice: {
    seen: {
      title: 'The scheduler sees {{pod}}, which has no node yet.',
      text: 'It watches the API server for unscheduled pods, so nothing has to call it.',
    },
    fit: {
      title: [
        '{{if alone}}First it filters the nodes. Only {{fitting}} fits.',
        'First it filters the nodes: {{feasible}} of {{evaluated}} fit.',
      ],
      text: [
        "{{small}} doesn't have enough free resources, and {{tainted}} has a taint that the pod doesn't tolerate.",
        "{{small}} doesn't have enough free resources.",
        "{{tainted}} has a taint that the pod doesn't tolerate.",
        'That leaves {{fitting}}.',
      ],
    },
    best: {
      title: [
        '{{if tied}}Then it scores them. {{node}} and {{second}} tie at {{score}}, so it picks at random.',
        'Then it scores them: {{node}} gets {{score}}, and {{second}} gets {{secondScore}}.',
      ],
      text: [
        '{{if NodeResourcesFit}}The main reason is that {{node}} has more free resources.',
        '{{if NodeResourcesBalancedAllocation}}The main reason is that CPU and memory requests are better balanced on {{node}}.',
        '{{if PodTopologySpread}}The main reason is that fewer pods of this workload run there.',
        '{{if ImageLocality}}The main reason is that {{node}} already has the image.',
        'Free resources, balanced requests and cached images all add to the score.',
      ],
    },
    chosen: {
      title: 'The scheduler chooses {{node}} and tells the API server.',
      text: [
        'The decision took {{choiceUs}}. The scheduler never contacts {{node}} or starts containers.',
        "The scheduler doesn't start containers.",
      ],
    },
    bound: {
      title: 'The pod is now bound to {{node}}.',
      text: "The scheduler's job is done.",
    },
    told: {
      title: 'The kubelet on {{node}} sees its new pod.',
      text: "It starts the pod's containers. If they fail, the pod stays on this node and isn't rescheduled.",
    },
  },
  leader: {
    renewed: {
      title: '{{component}} on {{old}} renews the leader Lease one last time.',
      text: 'The leader renews it every few seconds. Now the renewals stop, but nothing has noticed yet.',
    },
    idle: {
      title: 'The standby on {{next}} sees an unscheduled pod and does nothing.',
      text: 'Only the leader schedules pods, because two schedulers could conflict. The pod stays Pending.',
    },
    asked: {
      title: '{{next}} checks the Lease, as it does every few seconds.',
      text: "It hasn't been renewed for {{leaseUs}}, so {{next}} treats it as expired.",
    },
    taken: {
      title: '{{next}} acquires the Lease and becomes the leader.',
      text: 'If two standbys try at once, only the first update succeeds.',
    },
    chosen: {
      title: ['After waiting {{waitedUs}}, {{pod}} is scheduled on {{node}}.', '{{pod}} is scheduled on {{node}}.'],
      text: 'The new leader kept its cache up to date on standby, so it starts immediately.',
    },
    runs: {
      title: '{{pod}} is running on {{node}}.',
      text: "This took {{totalUs}} from the old leader's last renewal. Running pods weren't affected.",
    },
  },
  arrival: {
    joined: {
      title: 'The new node {{node}} registers with the API server.',
      text: 'A taint keeps pods off it until the cloud controller manager has initialized it.',
    },
    refused: {
      title: 'cloud-controller-manager calls the cloud API, but gets no response.',
      text: [
        "Running pods aren't affected. Only the new node and {{pod}} have to wait.",
        "Running pods aren't affected. Only the new node has to wait.",
      ],
    },
    asked: {
      title: [
        'It retries {{outUs}} later, and this time the cloud responds.',
        'cloud-controller-manager calls the cloud API.',
      ],
      text: [
        '{{tries}} attempts had failed. It kept retrying, waiting longer each time.',
        "It needs the machine's instance type and zone.",
      ],
    },
    named: {
      title: [
        'It labels the Node with its instance type, {{type}}, and its zone, {{zone}}.',
        "It adds the cloud's details to the Node.",
      ],
      text: 'It also removes the taint, so the scheduler can now use {{node}}.',
    },
    chosen: {
      title: '{{pod}} is scheduled right away.',
      text: "It didn't fit on any other node. The scheduler retried as soon as the taint was removed.",
    },
    routed: {
      title: 'Finally, the cloud network gets a route to the pods on {{node}}.',
      text: [
        'Until now, only {{node}} could reach {{cidr}}. Joining took {{totalUs}}.',
        'Until now, only {{node}} could reach them.',
      ],
    },
  },
  // For a message that has no text of its own.
  any: { message: { title: '{{from}} sends a message to {{to}}: {{method}}.', text: 'It is about {{about}}.' } },
};

/** The prediction that each story asks for. */
export const storyQuestions = {
  birth: {
    text: 'How will {{node}} find out about the pod?',
    choices: {
      'kube-scheduler': 'The scheduler tells it',
      etcd: 'etcd tells it',
      'kube-apiserver': 'It watches kube-apiserver',
    },
  },
  loss: {
    text: 'When will {{pod}} be replaced?',
    choices: { once: 'Immediately', toleration: 'After another {{tolerationUs}}', back: 'When {{node}} is back' },
  },
  rollout: {
    text: 'When will the first old pod be deleted?',
    choices: { once: 'Immediately', ready: 'When a new one is ready', all: 'When all new ones are ready' },
  },
  choice: { text: 'Which node would you choose?' },
  request: {
    text: 'What does {{node}} consult to pick a pod?',
    choices: { 'kube-apiserver': 'kube-apiserver', 'kube-scheduler': 'The scheduler', linux: 'Its own local rules' },
  },
  leader: {
    text: 'When will a standby take over?',
    choices: { once: 'Immediately', lease: 'When the Lease expires', person: 'When an admin steps in' },
  },
  arrival: {
    text: "The cloud isn't responding. What happens to {{node}}?",
    choices: { works: 'It gets pods anyway', waits: 'It waits, without pods', removed: "It's removed" },
  },
};
