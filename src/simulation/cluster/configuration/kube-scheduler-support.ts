import { Support } from '../../contracts/support.ts';

/** Source: the Kubernetes v1.32 reference, "kube-scheduler Configuration (v1)". */
export const kubeSchedulerSettings = new Support({
  title: "kube-scheduler's configuration file",
  label: (name) => `kube-scheduler's ${name}`,
  implemented: `podInitialBackoffSeconds podMaxBackoffSeconds leaderElection.leaseDuration leaderElection.renewDeadline
    leaderElection.retryPeriod`,
  inert: `apiVersion kind clientConnection.* leaderElection.leaderElect leaderElection.resourceLock parallelism
    enableProfiling enableContentionProfiling delayCacheUntilActive`,
  noted: { 'profiles extenders percentageOfNodesToScore leaderElection.*': 'it has no effect' },
});
