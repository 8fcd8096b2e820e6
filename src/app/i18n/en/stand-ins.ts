/** Stand-ins for images, in the inspector and the status. */
export const standIns = {
  title: 'Stand-in',
  runs: 'This pod runs a stand-in.',
  workloadRuns: "This workload's pods run a stand-in.",
  meaning:
    "A stand-in replaces the real program. It answers with 200 unless its behavior or a failed call causes an error. You can test your manifests, but not your app's code.",
  pull: "This image can't be pulled. Check its name and tag. Kubeglass's simulated registry doesn't have your private or local images.",
  unknown: "Kubeglass doesn't know this image. It fails here, but may work in a real cluster.",
  secret:
    "This may fail only in Kubeglass, which doesn't keep the values of Secrets. The container gets a placeholder for:",
  configMap:
    "This may fail only in Kubeglass, because your files don't have a ConfigMap's data. The container gets a placeholder for:",
  hidden: 'This may fail only because the link left environment values out. The container gets a placeholder for:',
  unsupported: 'This may fail only in Kubeglass, which simulates just part of this image. Its log says:',
  external: "This may fail only in Kubeglass, which can't reach your servers outside the cluster:",
  replace: 'Use a stand-in',
  use: 'Your own image? Use a stand-in',
  useAll: 'Use stand-ins for all {{number}} images',
  more: 'These images fail too: {{images}}',
  settings: 'Stand-in for {{image}}',
  startup: 'Start-up time (seconds)',
  startupHint: 'How long a new container takes to accept requests. Running containers keep running.',
  invalid: 'Enter a whole number from 0 to {{max}}.',
  set: 'Set',
  turnOff: 'Turn off this stand-in',
};
