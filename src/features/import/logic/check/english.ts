/** The words for a verdict, which the page and the command share. */
export const resultTexts = {
  passed: 'Passed',
  failed: 'Failed',
  couldNotTell: "Couldn't tell",
  reason: {
    nothingRan: 'No pod ran, so nothing was tested.',
    notSimulated: "Kubeglass can't run the pods of {{names}}.",
    replaced: 'Several folders define {{names}}, so only the last definition ran.',
    notReady: "Pods of these workloads failed or didn't become Ready: {{names}}.",
    noResponse: 'No request to {{names}} succeeded.',
  },
  advice: {
    nothingRan:
      'Kubeglass runs only built-in workloads, such as Deployments and Jobs, so include the files that have them.',
    notSimulated: "To test a custom resource's pods, put its pod template into a Deployment and check that.",
    replaced: 'If the folders are for different environments, check one at a time.',
    fix: 'Look into the suspected mistake. If your files are right, Kubeglass is missing something that your app needs, so test it in a real cluster.',
    fix_none: 'Kubeglass found no cause. Look for a setting such as `paused`, or test the app in a real cluster.',
    fix_port: 'Fix the suspected mistake. If your app does listen on that port, declare it as a `containerPort`.',
    fix_nodes: 'Fix the suspected mistake. If your real nodes are different, describe them with {{nodeOptions}}.',
    fix_complete: 'Fix the suspected mistake. If other files supply what is missing, include them.',
  },
} as const;
