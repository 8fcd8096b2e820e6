export const shops = {
  title: 'Keep your shop alive',
  round: 'Round {{round}} of {{rounds}}',
  roundAgain: 'Round {{round}} of {{rounds}}, try {{attempt}}',
  rehearsal: 'Rehearsal: the computer plays the bots',
  loading: 'Getting the cluster ready…',
  unreachable: "The server didn't respond. Check the connection and try again.",
  full: 'This activity has room for {{max}} shops. Work with a classmate who has one.',
  backToShops: 'Back to the shops',
  backToShop: 'Back to your shop',
  resultIn: 'Result in {{seconds}} s',
  placement: '{{node}}: {{shop}} shop, {{cart}} cart',
  replicas: 'The replicas are set to {{shop}} for the shop and {{cart}} for the cart.',
  gap_one: '{{count}} request failed before traffic moved off the lost node.',
  gap_other: '{{count}} requests failed before traffic moved off the lost node.',
  yes: 'Yes',
  no: 'No',
  pause: 'Pause',
  cancel: 'Cancel',
  close: 'Close',
  start: {
    text: 'Each student gets an online shop, prepares it and predicts whether it will stay up. You cause the failure, and the class discusses what happened. The three rounds take about 20 minutes.',
    kept: "The activity has its own cluster. The current cluster comes back when you end it, with everyone's work.",
    nobody: 'Nobody has joined yet. The next screen shows the join code.',
    joined_one: '{{count}} student has joined, and gets a shop in a rehearsal too. Others can join later.',
    joined_other: '{{count}} students have joined, and get a shop in a rehearsal too. Others can join later.',
    rehearse: 'Rehearse with 30 bots',
    play: 'Start with the class',
  },
  join: {
    code: 'Join code',
    show: 'Show QR code',
    hide: 'Hide QR code',
  },
  away: {
    loading: 'The shops are being set up.',
    prepare: 'Round {{round}} is open for changes.',
    failure: 'Round {{round}}: the failure has begun.',
    result: 'Round {{round}}: the result is in.',
    interrupted: 'The activity is interrupted.',
    private: 'Round {{round}}: go back to class to prepare.',
  },
  interrupted: {
    title: 'Another cluster has replaced the shops.',
    text: "Start the round again, or end the activity to get the class's earlier cluster back.",
  },
  rounds: {
    power: {
      name: 'A node loses power',
      task: 'One node will lose power. Get ready.',
      facts: 'Your users visit the shop, and the shop needs the cart to answer them. Your teacher chooses the node.',
      begins: '0 s: power off',
      takeaway:
        "Every part of an app needs a pod on a second node, or it's down until its only pod is replaced. Even with a second pod, some requests can fail until Kubernetes notices.",
      question:
        'Discuss: which shops would survive the loss of any node? Select a shop to see the reason for its result.',
    },
    release: {
      name: 'A release is broken',
      task: 'A bad release is coming. Get ready.',
      facts: "Version 2 of the shop starts, but doesn't listen on port 8080. It will arrive as a rolling update.",
      cause: 'Release version 2',
      happening:
        'Version 2 is released, and it answers no requests. A rolling update goes on as long as its new pods become Ready.',
      begins: '0 s: release',
      takeaway:
        "A rolling update trusts readiness. A readiness probe keeps a broken version from replacing the old one; restarts and more replicas don't.",
      question:
        "Discuss: how can Kubernetes tell that a new pod doesn't work? Select a shop to see the reason for its result.",
    },
    load: {
      name: 'The load triples',
      task: 'The load will triple. Get ready.',
      facts:
        'Requests will rise from 5 to 15 per second. With 100m of CPU (a tenth of a core), a shop pod serves at most 5 per second.',
      cause: 'Triple the load',
      happening:
        "Users send 15 requests per second to each shop. Requests queue at a busy pod, and fail if they'd wait more than 2 seconds.",
      begins: '0 s: load triples',
      takeaway:
        'Give CPU to the part that does the work, and more than its average load needs. An autoscaler can add it, but only after the load has arrived.',
      question:
        'Discuss: which pods need the CPU, and how much is enough? Select a shop to see the reason for its result.',
    },
  },
  node: {
    drag: 'Drag to power off',
    drop: 'Let go to power off',
    powerOff: 'Power off',
    powerOffNamed: 'Power off {{node}}',
    off: '{{node}} is powered off',
    short: '{{node}}: off',
    believed: 'Kubernetes believes: {{believed}}',
    allOn: 'All three nodes have power.',
    unnoticed:
      '{{node}} is off, but Kubernetes waits about 50 seconds for its heartbeat. Until then, Services still send requests to its pods.',
    noticed:
      'Kubernetes has marked {{node}} NotReady, so Services stop using its pods. By default, those are evicted only after five more minutes.',
    shared: 'All shops share these nodes:',
  },
  status: {
    starting: 'Starting',
    up: 'Up',
    lucky: 'Lucky',
    failing: 'Failing',
    down: 'Down',
    untested: 'Untested',
  },
  summary: {
    waiting: 'Join to get your shop.',
    waitingText: "Each student's shop appears here when they join.",
    votes_one: '{{count}} of {{all}} has made a prediction.',
    votes_other: '{{count}} of {{all}} have made a prediction.',
    quota: 'Each shop needs its cart, and has a quota of {{pods}} pods.',
    up_one: '{{count}} of {{all}} shops is up.',
    up_other: '{{count}} of {{all}} shops are up.',
    wereUp_one: 'After {{seconds}} s, {{count}} of {{all}} shops was up.',
    wereUp_other: 'After {{seconds}} s, {{count}} of {{all}} shops were up.',
    none: 'No shop was tested.',
    lucky_one: '{{count}} of those was only lucky.',
    lucky_other: '{{count}} of those were only lucky.',
    predicted_one: '{{count}} predicted Up.',
    predicted_other: '{{count}} predicted Up.',
    untested_one: "{{count}} other shop wasn't tested.",
    untested_other: "{{count}} other shops weren't tested.",
    previous: 'In the last try, {{up}} of {{shops}} stayed up, not counting lucky ones.',
  },
  hint: {
    prepare:
      "A tile's three boxes are node-1, node-2 and node-3, with that shop's pods. Allow about two minutes to prepare and predict, then cause the failure above.",
    failure:
      "Each tile counts a shop's failed requests. A Failing shop loses some requests, and a Down shop loses all.",
  },
  tile: {
    preparing: 'Preparing…',
    predicted: '✓ Predicted',
    failed_one: '{{count}} failed',
    failed_other: '{{count}} failed',
    quota: 'Quota exceeded',
    missing: 'No {{app}} {{kind}}',
    otherApp: 'Wrong image',
    selector: 'Wrong selector',
    otherPods: 'Quota exceeded',
    probe: 'Wrong probe port',
  },
  problems: {
    quota:
      'A Deployment needs a new pod, for a replica or a rolling update, and the quota has no room for it. Use fewer or smaller pods.',
    missing: 'The {{kind}} named {{app}} is missing. Start over creates it again.',
    otherApp:
      "A Service selects pods that don't run its app's image, so the result won't count. Start over repairs that.",
    selector: "The {{app}} Service's selector matches no {{app}} pod. Correct it, or select Start over.",
    otherPods:
      "Pods that aren't part of the shop use the quota that it needs. Delete their workload, or select Start over.",
    probe: "A probe doesn't check port 8080, where the shop listens. Even a good pod can't become Ready.",
  },
  legend: {
    shop: 'shop',
    cart: 'cart',
    new: 'shop v2',
    large: '2× CPU',
    other: 'other pod',
    unready: 'not Ready',
  },
  chart: {
    title: 'Requests:',
    answered_one: '{{count}} answered',
    answered_other: '{{count}} answered',
    failed_one: '{{count}} failed',
    failed_other: '{{count}} failed',
    judged: '{{from}}–{{to}} s decide the result',
  },
  compare: {
    open: 'Compare two',
    close: 'All shops',
    left: 'Shop on the left',
    right: 'Shop on the right',
    default: 'default',
  },
  rewind: {
    label: 'Rewind',
    replay: 'Watch again',
    play: 'Play',
    time: '{{seconds}} s',
  },
  steps: {
    again: 'Revise, and go again',
    next: 'Next round',
    skip: 'Skip to the result',
    undo: 'Undo the failure',
    resume: 'Resume the clock',
    more: 'More',
    stage: "Show the cluster, with a student's controls",
    round: 'Start round {{round}}: {{name}}',
    roundText: 'Everyone gets a new shop. You can no longer compare or rewind the current ones.',
    confirmRound: 'Start',
    end: 'End the activity',
    endText: 'The shops and their results are discarded. The class returns to its earlier cluster.',
    confirmEnd: 'End',
    againText:
      'Every shop returns to how it was before the failure, and students predict again. You can no longer compare or rewind this try, and editors that students opened since then close without saving.',
  },
  own: {
    up: 'Your shop is up.',
    lucky: 'Your shop is up, but only by luck.',
    failing: 'Your shop is losing requests.',
    down: 'Your shop is down.',
    untested: "Your shop wasn't tested.",
    failed_one: '{{count}} request has failed so far.',
    failed_other: '{{count}} requests have failed so far.',
    previous: 'Last try: {{status}}.',
    creating: 'Your shop is being created…',
    locked: 'Shops are locked until the next try, so that the failure tests them as they were prepared.',
    paused: 'Your teacher has paused the cluster.',
    lesson: 'Open the lesson: {{title}}',
    recentFailures:
      'Requests failed in the last few seconds. After a repair, the status takes up to 20 seconds to clear.',
  },
  controls: {
    title: "Your shop's settings",
    shop: 'shop replicas',
    cart: 'cart replicas',
    cpu: 'CPU per shop pod',
    liveness: 'Liveness probe',
    readiness: 'Readiness probe',
    autoscaler: 'Autoscaler (HPA)',
    about: {
      liveness: "Restarts a container that doesn't answer",
      readiness: "Marks a pod that doesn't answer as not Ready",
      autoscaler: "Sets the shop's replicas by their CPU use",
    },
    less: 'Decrease {{label}}',
    more: 'Increase {{label}}',
    automatic: 'The autoscaler changes this',
  },
  quota: {
    pods: 'Quota in use now: {{pods}} of {{maxPods}} pods',
    both: 'Quota in use now: {{pods}}/{{maxPods}} pods, {{cpu}}m/{{maxCpu}}m CPU',
    over: {
      pods: 'Your quota is {{pods}} pods. Remove one first.',
      cpu: 'Your quota is {{cpu}}m of CPU. Free some first.',
    },
  },
  predict: {
    title: 'Prediction',
    question: 'Will it be up after {{seconds}} seconds?',
    hint: "Predict when you're ready.",
    counted: 'Counted. Wait for your teacher.',
    up: 'You predicted that it would be up.',
    down: "You predicted that it wouldn't be up.",
  },
  yaml: {
    title: 'Your YAML in the cluster (excerpt)',
    ran: 'Your last change ran:',
    terminal: 'Use kubectl',
    startOver: 'Start over',
    startOverText:
      'This deletes the workloads and Services in your namespace, and creates the shop that the round began with.',
  },
  brief: {
    late: 'Started late',
    otherApp: 'Wrong image',
    missing: 'No {{app}} {{kind}}',
    selector: 'Wrong selector',
    brokenBefore: 'Down before',
    unexplained: 'Cause unknown',
    spread: 'Both spread out',
    replaced: 'Replaced early',
    oneNode: '{{app}} on one node',
    lostAll: 'No {{app}} left',
    heldBack: 'Rollout stopped',
    noRoom: 'No room for v2',
    noRollout: 'v2 never started',
    noProbe: 'No probe',
    onlyLiveness: 'Only liveness',
    probePassed: 'Probe passed v2',
    wasReady: 'v2 was Ready',
    oldPodsGone: 'v1 removed first',
    enoughCpu: 'CPU to spare',
    scaledUp: 'HPA scaled up',
    notScaled: 'HPA fell short',
    noHeadroom: 'No CPU to spare',
    tooLittleCpu: 'Too little CPU',
    notReplaced: 'Not replaced',
    powerBack: 'Node came back',
    neverReady: 'v2 never Ready',
    noPod: 'Down before',
    wrongProbe: 'Wrong probe port',
    missed: 'Not hit',
    noRoomToScale: 'No room for HPA',
  },
  reasons: {
    late: "This shop wasn't serving yet when the failure began. It takes part in the next try.",
    otherApp: "A Service selected pods that don't run its app's image, so the result doesn't count.",
    missing:
      'The {{kind}} named {{app}} was already missing when the failure began, so no request could reach a {{app}} pod. Every request needs one.',
    selector:
      "When the failure began, the {{app}} Service's selector already matched no {{app}} pod, so the Service had no endpoints. Every request needs a {{app}} pod.",
    brokenBefore:
      "Every request was failing even before the failure, although pods were Ready. Check the Services' selectors and ports, and the NetworkPolicies.",
    unexplained:
      "Requests failed, but not for one of this round's usual causes. Look at the shop's pods, events and logs with kubectl.",
    spread: 'The shop and the cart each had pods on different nodes, so losing any one node leaves a pod of each.',
    replaced:
      'The loss of {{node}} left no {{app}} pod, but another one was Ready in time. By default that takes over five minutes; a short tolerationSeconds makes it faster.',
    oneNode_one:
      'The only Ready {{app}} pod was on {{node}}. If that node had lost power instead, there would have been none left.',
    oneNode_other:
      'All {{count}} {{app}} pods were on {{node}}. If that node had lost power instead, there would have been none left.',
    lostAll_one:
      'The only Ready {{app}} pod was on {{node}}, and every request needs one. By default, Kubernetes waits over five minutes before it replaces the pod.',
    lostAll_other:
      'All {{count}} {{app}} pods were on {{node}}, and every request needs one. Replicas help only on different nodes.',
    heldBack:
      'The readiness probe kept version 2 from becoming Ready. It got no requests, the rollout stopped, and version 1 kept serving.',
    noRoom:
      "The quota was full, so the rollout couldn't start a pod of version 2. That would block a good release too, so it doesn't count. Leave room for one pod.",
    noRollout:
      "No pod of version 2 started, so it doesn't count. Check that the Deployment shop isn't paused, and that its new pods can be scheduled.",
    noProbe:
      'Without a readiness probe, a pod is Ready as soon as it starts. So version 2 counted as healthy, and the Service sent requests to it.',
    onlyLiveness:
      'A liveness probe only restarts the broken version. Without a readiness probe, its pods were Ready as soon as they started, and got the requests.',
    probePassed:
      'Version 2 passed the readiness probe, so it got requests. The probe must check the port that users need, 8080.',
    wasReady:
      'A pod of version 2 became Ready, so the Service could use it. It happened to get no requests in the last seconds.',
    oldPodsGone:
      "Version 2 never became Ready, but no Ready pod of version 1 was left either. Check the Deployment's strategy and maxUnavailable.",
    enoughCpu: 'The shop had {{cpu}}m of CPU in total, and the load uses {{needed}}m. The rest absorbs bursts.',
    scaledUp:
      'The autoscaler asked for more replicas, and the shop grew from {{from}} to {{to}} Ready pods, within its quota. It acts only after it has measured the load, so requests can fail until then.',
    notScaled:
      'Despite the autoscaler, the shop had only {{cpu}}m of CPU, and the load uses {{needed}}m. An autoscaler is limited by its maxReplicas, its target and the quota.',
    noHeadroom:
      'The shop had exactly the {{needed}}m of CPU that the load uses. With none to spare, any burst at a pod can lose requests. This time {{percent}}% failed; up to 2% counts as up.',
    tooLittleCpu:
      "The shop had {{cpu}}m of CPU in total, but the load uses {{needed}}m. It's the shop pods that need the CPU, with some to spare, and not the cart.",
    notReplaced:
      'The loss of {{node}} left no {{app}} pod. It was evicted early, but no replacement was Ready in time. A replacement needs quota, and a terminating pod still counts.',
    powerBack: "The node was powered on again before the end, so this try doesn't count.",
    neverReady:
      'Version 2 never became Ready, so the rollout stopped and version 1 kept serving. Besides a readiness probe, a startup probe has that effect.',
    noPod: 'There was no Ready {{app}} pod even before the failure, and every request needs one.',
    wrongProbe:
      "A probe checks a port where the shop doesn't listen. That would block a good release too, so it doesn't count. Use port 8080.",
    missed:
      "The {{app}} runs only on {{node}}, and relies on a short toleration to be replaced quickly. Another node failed, so that wasn't tested.",
    noRoomToScale:
      "The quota was full, so the autoscaler couldn't add shop pods. The shop had {{cpu}}m of CPU, and the load uses {{needed}}m. Run fewer other pods, such as carts.",
  },
  pausedAt: 'Paused, {{seconds}} s left',
  hadProblem: {
    quota: 'The quota was already blocking a pod before the failure.',
    otherPods: "Pods that aren't part of the shop used some of its quota.",
    selector: "The {{app}} Service's selector matched no {{app}} pod.",
    missing: 'The {{kind}} named {{app}} was missing.',
    probe: 'A probe checked the wrong port.',
  },
  recap: {
    title: 'Summary',
    try: 'Try {{attempt}}: {{up}} of {{shops}} up, not counting lucky ones',
    untested: 'Try {{attempt}}: no shop was tested',
  },
  briefing: {
    title: 'What students see',
    pods: 'The quota is {{pods}} pods.',
    both: 'The quota is {{pods}} pods and {{cpu}}m of CPU.',
    text: 'On their own devices, students use these controls or kubectl. Then they predict whether their shop will be up {{seconds}} seconds after the failure.',
  },
};
