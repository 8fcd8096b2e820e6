import type { Feature, Release } from '../../versions/index.ts';

/**
 * The gates that are simulated from revision 5 on. Even one that refuses nothing can break an earlier session: a saved
 * `kubectl edit` has a resourceVersion, which every additional write before it changes.
 */
const laterGates: ReadonlySet<Feature> = new Set([
  'ClearingNominatedNodeNameAfterBinding',
  'DeploymentReplicaSetTerminatingReplicas',
  'DisableNodeKubeProxyVersion',
  'HPAGeneration',
  'KeepsContainerStatusOnKubeletRestart',
  'MutablePodResourcesForSuspendedJobs',
  'MutableSchedulingDirectivesForSuspendedJobs',
  'OrderedNamespaceDeletion',
  'PodTopologyLabelsAdmission',
  'StrictIPCIDRValidation',
]);

const earlierReleases = new WeakMap<Release, Release>();

/** A release without `laterGates`. Returns the same object for the same release, because caches are keyed by it. */
export function withoutLaterGates(release: Release): Release {
  const has = (feature: Feature): boolean => !laterGates.has(feature) && release.has(feature);
  if (!earlierReleases.has(release)) earlierReleases.set(release, { ...release, has });
  return earlierReleases.get(release)!;
}
