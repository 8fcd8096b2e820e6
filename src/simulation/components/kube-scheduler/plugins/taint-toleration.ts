import type { Node, Pod, Taint, Toleration } from 'kubernetes-types/core/v1.d.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import { findUntoleratedTaint, tolerationsTolerateTaint } from '../../../kinds/core/node/taints.ts';
import { Action } from '../framework/cluster-event.ts';
import type { AnyPlugin, Handle } from '../framework/interface.ts';
import type { NodeInfo } from '../framework/node-info.ts';
import { type Status, unresolvable } from '../framework/status.ts';
import { normalizeByMax } from './scores.ts';

const NAME = 'TaintToleration';

/** The effects that keep a pod away. */
export const keepsAway = (taint: Taint): boolean => taint.effect === 'NoSchedule' || taint.effect === 'NoExecute';
const prefersNot = (taint: Taint): boolean => taint.effect === 'PreferNoSchedule';
const mayBePreference = (toleration: Toleration): boolean =>
  !toleration.effect || toleration.effect === 'PreferNoSchedule';

/**
 * Filters out nodes with taints that the pod doesn't tolerate, and prefers nodes with fewer untolerated
 * PreferNoSchedule taints. Source: kubernetes v1.32 plugins/tainttoleration/taint_toleration.go.
 */
export function taintToleration(handle: Handle): AnyPlugin {
  const key = handle.stateKey<readonly Toleration[]>(`PreScore${NAME}`);
  const unnamed = handle.release.has('UnnamedTaints') && unresolvable(NAME, 'node(s) had untolerated taint(s)');
  const verdicts = new Map<string, Map<string, Status>>();

  /**
   * Caches statuses by key and value without building a string, because most nodes are tainted while a large cluster
   * starts.
   */
  function verdict(taint: Taint): Status {
    const value = taint.value ?? '';
    const byValue = getOrInsert(verdicts, taint.key, () => new Map());
    return getOrInsert(byValue, value, () =>
      unresolvable(NAME, `node(s) had untolerated taint {${taint.key}: ${value}}`),
    );
  }

  return {
    name: NAME,
    events: () => [
      {
        resource: 'Node',
        actions: Action.Add | Action.UpdateNodeTaint,
        hint: ({ pod }, _old, node) => (tolerates(pod, node as Node) ? 'Queue' : 'Skip'),
      },
      { resource: 'UnscheduledPod', actions: Action.UpdatePodToleration },
    ],
    filter(_state, pod, node: NodeInfo) {
      if (node.taints.length === 0) return null;
      const taint = findUntoleratedTaint(node.taints, pod.pod.spec!.tolerations, keepsAway);
      return taint === undefined ? null : unnamed || verdict(taint);
    },
    preScore(state, pod) {
      state.write(key, (pod.pod.spec!.tolerations ?? []).filter(mayBePreference));
      return null;
    },
    score(state, _pod, node) {
      if (node.taints.length === 0) return 0;
      const tolerations = state.read(key);
      let count = 0;
      for (const taint of node.taints) if (prefersNot(taint) && !tolerationsTolerateTaint(tolerations, taint)) count++;
      return count;
    },
    normalize: (_state, _pod, scores) => normalizeByMax(scores, true),
  };
}

const tolerates = (pod: Pod, node: Node): boolean =>
  findUntoleratedTaint(node.spec?.taints, pod.spec!.tolerations, keepsAway) === undefined;
