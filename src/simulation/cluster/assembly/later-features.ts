import { getOrInsert } from '../../../protocol/collections.ts';
import type { Feature, Release } from '../../versions/index.ts';

/**
 * The gates that are simulated from revision 5 on. Even one that refuses nothing can break an earlier session: a saved
 * `kubectl edit` has a resourceVersion, which every additional write before it changes.
 */
const laterGates: readonly Feature[] = [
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
];

/** What is simulated from revision 9 on, and changes an object, a score or an event that a lesson's check can match. */
const laterChanges: readonly Feature[] = [
  'CapitalizedStatefulSetEvents',
  'DebugsWithGeneralProfile',
  'DryRunApplyMerges',
  'HPAActsAtOnce',
  'HPATargetNeedsGroup',
  'NamesVolumeNodeAffinity',
  'PersistentVolumeClaimUnusedSinceTime',
  'RewordedReadWriteOncePod',
  'TaintsInSamePass',
  'UnnamedContainerEvents',
  'ValidatesServiceName',
  'WaitingForDetachEvent',
];

/** The same release gives the same object, because caches are keyed by it. */
function without(lacking: readonly Feature[]): (release: Release) => Release {
  const made = new WeakMap<Release, Release>();
  return (release) =>
    getOrInsert(made, release, () => ({ ...release, has: (one) => release.has(one) && !lacking.includes(one) }));
}

export const withoutLaterGates = without([...laterGates, ...laterChanges]);
export const withoutLaterChanges = without(laterChanges);
