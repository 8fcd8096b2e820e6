/** The storm of the day. */
export const storm = {
  contents: 'Storm',
  label: 'Storm',
  title: 'Storm of the day',
  link: {
    badDay: "“{{name}}” isn't a valid date. Use the format 2026-12-22, or choose a day under Learn.",
    forged:
      "This link wasn't opened, because its nodes or failures don't match that day's storm. Start the original storm under Learn.",
  },
  card: {
    about: 'Prepare a shop for ten minutes of node failures and heavy traffic. Everyone gets the same storm each day.',
    day: 'Day',
    begin: 'Start',
    yesterday: "Watch a solution to yesterday's storm",
  },
  before: {
    title_one: 'The storm starts in {{count}} minute.',
    title_other: 'The storm starts in {{count}} minutes.',
    text: 'Nodes will fail and traffic will spike. More replicas and nodes help, but each one costs coins.',
  },
  prepare: 'Prepare the shop',
  change: 'Change the shop',
  start: 'Start the storm',
  minute: 'Minute {{current}} of {{total}}',
  coins: '{{coins}} coins',
  strip: '{{good}} of {{total}} minutes went well',
  quiet: { title: 'The storm is underway.', text: 'You can still change the shop.' },
  spike: {
    title: 'Traffic has spiked to {{rate}} requests per second.',
    overloaded: 'Requests are slow or timing out. Adding replicas helps, even now.',
    failing: 'Some requests are failing.',
    served: 'The shop is keeping up.',
  },
  plan: {
    rules:
      'You earn 2 coins for every 100 answered requests, and lose 5 for every 100 that fail. Replicas and nodes cost coins every minute, even when idle.',
    noShop: 'The Deployment "shop" was deleted. Select Undo to restore it.',
    replicas: 'Replicas',
    nodes: 'Nodes',
    lines: 'Equivalent kubectl commands',
    noLines: 'Change a setting above to see its command.',
    cost: '{{coins}} coins per minute',
    apply: 'Apply',
    close: 'Close',
  },
  precautions: {
    spread: {
      title: 'Spread the replicas across zones',
      about: 'With a topology spread constraint, you lose only some of the pods when a zone fails.',
    },
    strong: {
      title: 'Double the CPU of each replica',
      about: 'One large replica costs less than two small ones, but you lose twice as much capacity when it fails.',
    },
    impatient: {
      title: 'Shorten the toleration for failed nodes',
      about:
        'Pods are evicted after 20 seconds instead of 5 minutes. You pay for both the old and new pods until the node returns.',
    },
    probe: {
      title: 'Add a readiness probe',
      about: 'A pod gets requests only after it is Ready, so new pods start serving slightly later.',
    },
    budget: {
      title: 'Add a PodDisruptionBudget',
      about: 'A drain can then evict only one replica at a time. Does that help when a node fails?',
    },
  },
  result: {
    title: 'The storm is over: {{coins}} coins.',
    answered: '{{answered}} of {{total}} requests were answered.',
    noneFailed: 'No requests failed.',
    worst_one: 'Minute {{minute}} was the worst, with {{count}} failed request.',
    worst_other: 'Minute {{minute}} was the worst, with {{count}} failed requests.',
    spent: 'Replicas and nodes cost {{coins}} coins.',
    practice: 'practice run',
    copy: 'Copy the result',
    copied: 'Copied',
    again: 'Try again',
    close: 'Close the result',
  },
  par: {
    unprepared: 'Unprepared',
    yours: 'Your score',
    good: 'Good score',
    computing: 'Running the same storm with and without preparation…',
    failed: "The scores to compare with couldn't be calculated.",
    retry: 'Calculate again',
  },
  causes: {
    nodeFailed:
      '{{node}} had failed, but requests were still sent to it. Kubernetes keeps using a node until it is marked `NotReady`.',
    notSpread: '{{count}} of the {{total}} pods were on {{node}} when it failed. Spread the replicas across nodes.',
    allLost_one: "The shop's only pod was on a failed node. Run more replicas.",
    allLost_other: "All {{count}} of the shop's pods were on failed nodes. Run more replicas.",
    overloaded_one:
      "Only {{count}} pod was serving, and it couldn't keep up with the traffic spike, so requests timed out. Run more replicas.",
    overloaded_other:
      "The {{count}} pods that were serving couldn't keep up with the traffic spike, so requests timed out. Run more replicas.",
    pending_one:
      "The shop was short of pods, and {{count}} was `Pending` because no node could run it. Compare the pods' resource requests with what the nodes have.",
    pending_other:
      "The shop was short of pods, and {{count}} were `Pending` because no node could run them. Compare the pods' resource requests with what the nodes have.",
    cordoned_one: 'The shop was short of pods, and {{count}} was `Pending` while {{node}} was cordoned.',
    cordoned_other: 'The shop was short of pods, and {{count}} were `Pending` while {{node}} was cordoned.',
    notServing:
      "Requests were sent to pods that weren't serving. A readiness probe keeps such pods out of the Service's endpoints.",
    noneReady: "None of the shop's pods was Ready, so the Service had no endpoints.",
    noPods: 'The shop had no pods, so the Service had no endpoints.',
  },
  lessons: {
    'node-dies': 'Learn about node failures',
    'scale-out': 'Learn about scaling',
    affinity: 'Learn about spreading pods',
    probes: 'Learn about probes',
    'requests-limits': 'Learn about requests and limits',
    draining: 'Learn about draining nodes',
    'pod-dies': 'Learn how pods are replaced',
  },
  practice: {
    forged: "This counts as practice, because the starting cluster differs from the standard one for that day's storm.",
    users: 'This counts as practice, because you changed the traffic.',
    weather: 'This counts as practice, because you undid a failure that the storm caused.',
    shop: "This counts as practice, because you replaced the shop's image.",
  },
} as const;
