import type { Bookmark } from '../../../protocol/index.ts';
import type { MarkSpan } from '../../engine/index.ts';

/** The reasons that get a bookmark on the timeline. */
const WORTHY: ReadonlySet<string> = new Set([
  'nodelifecycle.unknown',
  'tainteviction.evicted',
  'horizontalpodautoscaler.rescaled',
  'kube-scheduler.failed',
  'kube-scheduler.lost-lease',
  'kube-controller-manager.lost-lease',
  'kube-scheduler.took-over',
  'kube-controller-manager.took-over',
  'load-balancer.down',
  'kubelet.node-ready',
  'kubelet.back-off',
  'etcd.elected',
]);
/** A rollout gets a bookmark only when it completes or exceeds its deadline. */
const rolloutEnds: ReadonlySet<unknown> = new Set(['NewReplicaSetAvailable', 'ProgressDeadlineExceeded']);

/** The first leader election in a new cluster gets no bookmark. */
const isWorthy = ({ method, params }: MarkSpan): boolean =>
  (WORTHY.has(method) && params['term'] !== 1) ||
  (method === 'deployment.progress' && rolloutEnds.has(params['reason']));

/** Returns the bookmark for a command, a fault or an important reason, and undefined for other marks. */
export function bookmarkFor(mark: MarkSpan): Bookmark | undefined {
  const { atUs, method, about, params, kind } = mark;
  if (kind === 'commit' || (kind === 'why' && !isWorthy(mark))) return undefined;
  return {
    atUs,
    key: kind === 'why' ? method : kind,
    about,
    params: kind === 'why' ? params : { ...params, what: method },
    ...(kind === 'why' && { actor: mark.actor }),
  };
}
