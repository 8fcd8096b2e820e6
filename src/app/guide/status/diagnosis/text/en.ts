import { english } from '../../../../../diagnosis/english/index.ts';

/** The texts of the causes and the rules, and what only the guide adds to them. */
export const diagnosis = {
  ...english,
  eyebrow: 'Most likely cause',
  eyebrowPast: 'Most likely cause, at the time being viewed',
  lesson: 'Lesson: {{title}}',
  moreMistakes: 'Mistakes that are not listed: {{more}}.',
  failing: {
    none: 'All user requests to {{name}} are failing.',
    most: 'Most requests to {{name}} are failing.',
    few: 'Some requests to {{name}} are failing.',
    oneIn: '1 in {{total}} requests to {{name}} is failing.',
  },
  ownLimit: 'The cause may be a limit of Kubeglass.',
  edit: 'Edit {{name}}',
  show: 'Show {{name}}',
  chain: {
    title: '{{symptom}}, because {{because}}.',
    share: {
      none: 'Every request fails',
      most: 'Most requests fail',
      few: 'Some requests fail',
      oneIn: '1 in {{total}} requests fails',
    },
    call: 'A call from {{from}} fails',
    because: {
      cannotStart: "{{to}} can't start",
      crashes: '{{to}} keeps crashing',
      memory: '{{to}} runs out of memory',
      noPods: '{{to}} has no pods',
      notReady: '{{to}} has no Ready pod',
      port: "the ports of {{to}} don't match",
      policy: 'a NetworkPolicy blocks the way to {{to}}',
      dnsPolicy: 'a NetworkPolicy blocks DNS for {{from}}',
      name: "{{from}} can't find {{to}}",
      errors: '{{to}} responds with errors',
      slow: "{{to}} doesn't respond in time",
      unreachable: "{{from}} can't reach {{to}}",
    },
    step: '{{from}} calls {{to}}',
    and: ', and ',
    path: '{{steps}}.',
    guess: 'The call to {{to}} is a guess, from `{{source}}`.',
    unnoticed:
      "Real users might get errors. Simulated users don't, because Kubeglass only checks that {{name}} accepts connections. To change that, confirm the guessed call to {{name}} in the App view.",
    change: 'Change the guess',
  },
  sent: { pod: 'A request from {{pod}} failed.', you: 'Your request failed.' },
  namespace: {
    hidden: 'That is in the namespace `{{namespace}}`, which the filter hides.',
    named: 'That is in the namespace `{{namespace}}`.',
    capacity: 'The requests of pods in other namespaces count too.',
  },
  phase: {
    unnoticed: 'Kubernetes still shows the node as Ready.',
    waiting: "The node is NotReady, so Services don't use its pods.",
    over: 'The node is NotReady, and has no pods left to evict.',
  },
  phases: {
    unnoticed: "Kubernetes hasn't marked them all NotReady yet.",
    waiting: "They're NotReady, so their pods no longer count as Ready.",
    over: "They're NotReady, and have no pods left to evict.",
  },
  evicted_one: '{{count}} pod has been evicted or rejected there.',
  evicted_other:
    '{{count}} pods have been evicted or rejected there, counting any replacements that the scheduler sent back to it.',
  servedByStaleRules:
    "The Service `{{name}}` has no ready endpoints, yet its requests succeed: kube-proxy can't get that update, so each node's old rules still send traffic to the pods.",
  rollout: {
    serving_one: 'The rollout is stuck, but the old pod keeps serving requests.',
    serving_other: 'The rollout is stuck, but the old pods keep serving requests.',
    ready_one: 'The rollout is stuck, but {{count}} old pod is still Ready.',
    ready_other: 'The rollout is stuck, but {{count}} old pods are still Ready.',
    gone: 'The rollout is stuck, and no old pods are left.',
    outdated:
      "The pod still has the old template. Its StatefulSet won't replace it while it isn't Ready, so delete it.",
    deletePod: "If the stuck pod remains after you undo a StatefulSet's rollout, delete it.",
  },
  log: { last: 'Last log message before it exited:', empty: 'The container logged nothing before it exited.' },
} as const;
