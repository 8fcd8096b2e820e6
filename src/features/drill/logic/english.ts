import { sayerOf } from '../../../protocol/text/say.ts';

/**
 * The report's sentences, with `code` and **bold** as in Markdown. They are here because the command prints them too.
 * The page gets them, and their translation, as the `drillReport` namespace.
 */
export const english = {
  title: 'Failure drill',
  headline: {
    dataLoss_one: '1 workload loses data',
    dataLoss_other: '{{count}} workloads lose data',
    outage_one: '1 of {{total}} workloads has an outage',
    outage_other: '{{count}} of {{total}} workloads have an outage',
    only: 'Your workload has an outage',
    degraded_one: 'No outage, but 1 workload is degraded',
    degraded_other: 'No outage, but {{count}} workloads are degraded',
    none: 'No outage found',
    untested: 'No workload had a Ready pod to test',
  },
  totals: {
    tried_one: 'The drill tried 1 failure.',
    tried_other: 'The drill tried {{count}} failures.',
    outage_one: '1 workload has an outage.',
    outage_other: '{{count}} workloads have an outage.',
    onlyDegraded_one: '1 workload is degraded.',
    onlyDegraded_other: '{{count}} workloads are degraded.',
    degraded_one: '1 more workload is degraded.',
    degraded_other: '{{count}} more workloads are degraded.',
    blocked_one: "1 drain doesn't finish.",
    blocked_other: "{{count}} drains don't finish.",
    untested_one: "1 object wasn't tested.",
    untested_other: "{{count}} objects weren't tested.",
  },
  failure: {
    node: '{{target}} loses power',
    zone: 'zone {{target}} loses power',
    drain: '{{target}} is drained',
  },
  kind: { node: 'a node fails', zone: 'a zone fails', drain: 'a node is drained' },
  andMore: '{{names}} and {{more}} more',
  seconds_one: '1 second',
  seconds_other: '{{count}} seconds',
  minutes: '{{minutes}} minutes',
  when: 'When {{failure}}: {{effect}}',
  loss: {
    title: 'Data loss',
    text: "A replacement pod starts without the old pod's files. Mount a PersistentVolumeClaim at the data directory. Back up the data first, because that change replaces the pod too.",
    has: '**{{name}}** loses data.',
    when: 'It loses data when {{kinds}}.',
    emptyDir:
      '`{{image}}` keeps its data in the emptyDir volume `{{volume}}` at `{{path}}`, which is deleted with the pod.',
    ephemeral:
      '`{{image}}` keeps its data in the ephemeral volume `{{volume}}` at `{{path}}`, which is deleted with the pod.',
    hostPath:
      '`{{image}}` keeps its data in the hostPath volume `{{volume}}` at `{{path}}`, which stays behind on the old node.',
    container:
      "`{{image}}` has no volume at `{{path}}`, so its data is in the container's own file system, which is deleted with the pod.",
    guess:
      '`{{image}}` looks like a database and has no persistent volume for data, so whatever it stores is deleted with the pod.',
    some: 'This affects {{pods}} of {{before}} pods. The data survives only if the others have a copy.',
  },
  secondNode: {
    assumed:
      '**{{name}}** stays Pending only because the assumed cluster has just one node in {{zone}}. With a second node there, its pods were replaced. Run the drill with as many nodes per zone as you really have.',
    replaced: 'With a second node in {{zone}}, the pods of **{{name}}** were replaced.',
    attached:
      "A second node in {{zone}} didn't help **{{name}}**, because its volume stayed attached to the failed node.",
  },
  effect: {
    dataLost: 'Its data is lost.',
    someDataLost: 'Some of its pods lose their data.',
    assumed: 'Its pods stay Pending only because the assumed cluster has just one node in {{zone}}.',
    outage: 'No working pod for {{time}}.',
    down: "No working pod, and it doesn't recover.",
    stranded: "No working pod, and it doesn't recover, because no other node in its volume's zone can run it.",
    held: "No working pod, and it doesn't recover, because a StatefulSet doesn't replace a pod on an unreachable node.",
    heldInZone:
      "No working pod, and it doesn't recover, because a StatefulSet doesn't replace a pod on an unreachable node. Its volume is in the failed zone, too.",
    notEvicted: "No working pod, and it doesn't recover, because its pods aren't evicted from the failed node.",
    zoneLost: "No working pod, and it doesn't recover, because its volume is in the failed zone.",
    attached: "No working pod, and it doesn't recover, because its volume stays attached to the failed node.",
    mayBeDown: 'No working pod, and it may not recover, depending on which pods are placed first.',
    capped: 'Still no working pod after {{time}}.',
    operator: 'No working pod until its operator replaces it.',
    budget: 'Down to {{least}} of {{before}} pods, and its PodDisruptionBudget asks for {{pods}}.',
    majority: "Down to {{least}} of {{before}} pods, which isn't a majority. If it needs a quorum, it's down.",
    recovers: 'It recovers after {{time}}.',
    lasts: "It doesn't recover.",
    blocked: 'Its PodDisruptionBudget blocks the drain.',
    short: 'It keeps working, with {{after}} of {{before}} pods.',
    pending: "Some of its pods can't start.",
  },
  cause: {
    'one-replica': {
      title: 'Only one replica',
      has: '**{{name}}** has one replica.',
      text: "When the pod's node fails or is drained, the workload is down until a replacement is Ready.",
    },
    'one-node': {
      title: 'All replicas on one node',
      has: '**{{name}}** has all of its replicas on one node.',
      text: 'They all stop together when that node fails.',
    },
    'one-zone': {
      title: 'All replicas in one zone',
      has: '**{{name}}** has all of its replicas in one zone.',
      text: 'They all stop together when that zone fails.',
    },
    uneven: {
      title: 'Too many replicas in one place',
      has: '**{{name}}** has too many of its replicas there.',
      text: 'One node or zone has more replicas than the workload can spare.',
    },
    'two-members': {
      title: 'A StatefulSet of two',
      has: '**{{name}}** has two members.',
      text: "Neither is a majority alone. If the members vote, run three. If they don't, you can ignore this.",
    },
    'no-controller': {
      title: 'A pod without a controller',
      has: '**{{name}}** has no controller.',
      text: 'Nothing recreates the pod. Move its spec into a Deployment or a StatefulSet.',
    },
    budget: {
      title: 'A budget that allows no disruption',
      has: '**{{name}}** has a PodDisruptionBudget that allows no disruption.',
      text: 'Losing any pod breaks the budget, so `kubectl drain` retries forever and node upgrades get stuck. With a single replica, relaxing the budget turns the drain into a short outage.',
    },
    'no-capacity': {
      title: 'Not enough spare capacity',
      has: "**{{name}}** doesn't fit on the remaining nodes.",
      text: 'Replacement pods stay Pending. Add a node, lower resource requests, or give important pods a higher priority.',
    },
    'zonal-volume': {
      title: 'A volume that is bound to one zone',
      has: '**{{name}}** has a volume in a zone with no other node for it.',
      text: "A pod can run only in its volume's zone. A spare node in that zone lets it move in a drain. To survive the loss of the zone, replicate the data or use storage that spans zones.",
    },
    operator: {
      title: 'Pods that an operator manages',
      has: '**{{name}}** is managed by an operator.',
      text: "Operators don't run in Kubeglass, so the recovery isn't tested. The operator's documentation says how to run several replicas.",
    },
    other: {
      title: 'Other causes',
      has: '**{{name}}** loses pods.',
      text: "For example, its other replicas weren't Ready before the failure, it was preempted, or it depends on a workload that failed.",
    },
  },
  obstacle: {
    managed: 'A {{detail}} resource owns it, and its operator would undo a patch. Change that resource instead.',
    database:
      "It runs `{{detail}}`, so a second replica would be a separate instance with different data. Set up the product's own replication (usually with an operator or its chart's HA mode), use a managed service, or accept the downtime.",
    'single-writer':
      "Only one node can write to its volume `{{detail}}`, so more replicas can't share its data. Move the data to a database, object storage or a ReadWriteMany volume, use the application's own replication, or accept the downtime.",
    'own-disks':
      'Each replica gets its own disk from the claim template `{{detail}}`. Add replicas if the application can work that way, as a cache can.',
    same: 'The explanation for {{name}} applies here too (`{{detail}}`).',
    'pod-affinity':
      'A required pod affinity keeps it beside the pods with `{{detail}}`. Make that rule preferred, or spread those pods first.',
    'unlabeled-nodes':
      'Its spread constraint rules out nodes without a `topology.kubernetes.io/zone` label: {{detail}}. Add the label with `kubectl label node`.',
    'one-node-fits':
      'Only {{detail}} suits its node selector, affinity, tolerations and size. Add another node like it.',
    'few-zones':
      'It can use too few zones ({{detail}}). Surviving the loss of a zone takes nodes in two zones, and keeping a majority takes three.',
  },
  advice: {
    replicas: 'Add replicas and spread them',
    'spread-zones': 'Spread it across zones',
    'spread-nodes': 'Spread it across nodes',
    budget: 'Let the budget allow one disruption',
    deployment: 'Run it as a Deployment',
    nodes: 'Add spare nodes like these',
    tested: 'Tested: at least {{least}} of {{before}} pods kept working in every failure.',
    testedEach: 'Tested: in every failure, each workload kept at least {{least}} of its pods working.',
    partly: "Tested: this helps, but it's still down or degraded when {{kinds}}.",
    fits: 'Tested: the pods that were Pending in this failure got a node.',
    or: ' or ',
    caveat: 'Check first that the application can run more than once.',
    deletesData: 'The change replaces the pods, which deletes their data. Move it to a persistent volume first.',
    example: 'The diff is for {{name}}. The others are similar, and each has its own command.',
    above: 'A tested fix is above.',
  },
  notes: {
    budget: 'The drain never finishes: PodDisruptionBudget {{budgets}} blocks the eviction of {{pods}}.',
    gaveUp: 'The drain stops with an error: {{error}}',
    blocked: 'After {{minutes}} minutes, the drain still waits for {{pods}}.',
    capped: 'The cluster was still changing after {{minutes}} minutes, when the drill stopped.',
    dead: 'Service {{names}} sets `publishNotReadyAddresses`, so a dead pod stays in its endpoints and still gets traffic.',
    paused:
      "Kubernetes pauses evictions when most but not all nodes of a zone are NotReady, or all nodes of the cluster, so the pods on them ({{total}}) aren't replaced.",
    unschedulable_one: '{{amount}} pod of **{{name}}** stays Pending: {{why}}',
    unschedulable_other: '{{amount}} pods of **{{name}}** stay Pending: {{why}}',
    starting_one: "{{amount}} pod of **{{name}}** doesn't become Ready: {{why}}",
    starting_other: "{{amount}} pods of **{{name}}** don't become Ready: {{why}}",
    terminating:
      "A StatefulSet doesn't replace a pod on an unreachable node, so pods of **{{name}}** stay Terminating.",
    terminatingAgain: 'Pods of **{{name}}** stay Terminating.',
    'not-evicted':
      'Pods of **{{name}}** tolerate the failed node for longer than the drill runs. Lower `tolerationSeconds`.',
    volume: "no suitable node is left in its volume's zone.",
    outOfService:
      'To release the pods and volumes of a node that is off, delete the Node or taint it with `node.kubernetes.io/out-of-service:NoExecute`.',
  },
  untested: {
    title: 'Not tested',
    custom: 'Custom resources, and any workloads that their operators would create: {{names}}',
    recovery: 'How an operator replaces its pods: {{names}}',
    job: 'Jobs and other pods that run to completion: {{names}}',
    'scaled-to-zero': 'Workloads that ask for no pods: {{names}}',
    'not-ready': 'Workloads without a Ready pod before any failure: {{names}}',
    refused: "Workloads that couldn't be imported: {{names}}",
  },
  sections: {
    fixes: 'Tested fixes',
    findings: 'Findings',
    failures: 'Failures',
    already: 'Not Ready before any failure',
    assumptions: 'Assumptions',
    harmless_one: '1 failure causes no outage and has no lasting effect',
    harmless_other: '{{count}} failures cause no outage and have no lasting effect',
    same: 'Failures with the same result: {{names}}.',
    columns: 'Workload | Before | Least | After | Result',
    change: 'Show the change',
  },
  assume: {
    terms:
      "An outage means that a workload has no working pod. It's degraded if it has fewer than its PodDisruptionBudget asks for, or if a StatefulSet loses its majority.",
    standIns:
      'Stand-ins run in place of your images. They pass their probes after {{seconds}} s, and one without a probe is Ready at once. They never crash, and no probe restarts them for a slow start, so use `kubeglass check` to find out whether your pods start.',
    pods: "Only working pods are counted. The drill doesn't know which workloads depend on each other, or whether the remaining pods can handle the load.",
    data: 'Data loss is detected only for images that are known or named as databases, from their volume mounts. Redis and similar stores count as caches unless their settings turn on persistence.',
    controlPlane:
      "The control plane stays up. No autoscaler, operator or cloud provider replaces or deletes nodes, and a failed node doesn't come back.",
    timings:
      'Kubernetes v{{version}} defaults apply: a node is NotReady after about 50 seconds, and its pods are evicted 5 minutes later unless their tolerations say otherwise. Until it is NotReady, some requests still go to its pods and fail.',
    ownTimings: "Kubernetes v{{version}} defaults apply, except for the timings that this cluster's settings change.",
    runs: 'Each failure runs alone until the cluster settles, for at most {{minutes}} minutes. A drain is `kubectl drain --ignore-daemonsets --delete-emptydir-data --force`, and the node stays cordoned.',
    orders:
      'Where pods compete for capacity, the drill compares up to {{orders}} eviction orders, runs up to {{runs}} in full and shows the worst. Other orders may be worse.',
  },
} as const;

type Paths<T> = {
  [K in keyof T & string]: T[K] extends string
    ? K extends `${infer Stem}_${'one' | 'other'}`
      ? Stem
      : K
    : `${K}.${Paths<T[K]>}`;
}[keyof T & string];

/** Fills in one of the sentences. `count` chooses between `_one` and `_other`. */
export type Say = (key: Paths<typeof english>, values?: Readonly<Record<string, string | number>>) => string;

export const sayInEnglish: Say = sayerOf(english);
