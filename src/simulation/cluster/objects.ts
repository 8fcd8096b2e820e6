/** Functions for reading and reasoning about a cluster's objects, for code outside the simulation. */
export { parseGoDuration } from '../apimachinery/go-format.ts';
export { selectorFromLabelSelector } from '../apimachinery/labels.ts';
export { controllerOf, type KubeObject, objectKey } from '../apimachinery/meta.ts';
export { formatMicroTime, timeToUs } from '../apimachinery/time.ts';
export { ZONE_LABEL } from '../apimachinery/well-known.ts';
export { type NodeObject, noExecuteTaints } from '../components/kube-controller-manager/node-conditions.ts';
export {
  isPodActive,
  isPodFinished,
  isPodReady,
  isPodTerminating,
  podCondition,
  type PodObject,
} from '../components/kube-controller-manager/pod-state.ts';
export { stayOf } from '../components/kube-controller-manager/tainteviction/toleration.ts';
export { DryRun, type DryRunCluster, staticListers } from '../components/kube-scheduler/dry-run.ts';
export { RandomStream } from '../engine/index.ts';
export { matchesNodeAffinity, matchesNodeSelectorTerms } from '../kinds/core/node/affinity.ts';
export { isNodeReady } from '../kinds/core/node/conditions.ts';
export { tolerationsTolerateTaint } from '../kinds/core/node/taints.ts';
export { podRequests, resourcesOf } from '../kinds/core/pod/requests.ts';
