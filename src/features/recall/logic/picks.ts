// What a learner can answer.
import { NODES } from './rounds.ts';

export const MANAGER = 'kube-controller-manager';

/** The first half of an answer. Except for `nobody`, each is also the name of its targets on the stage. */
export const COMPONENTS: readonly string[] = [
  'kube-scheduler',
  MANAGER,
  ...NODES.map((node) => `kubelet/${node}`),
  'containerd',
  'kube-proxy',
  'kubectl',
  'nobody',
];

/** `status` stands for any controller that only updates a status, which they do after nearly every step. */
const CONTROLLERS = ['deployment', 'replicaset', 'endpointslice', 'node', 'eviction', 'status'] as const;
const KUBELET_TASKS = ['start', 'stop', 'report', 'remove'] as const;

/** The second half of an answer: which controller acts, or what a kubelet does. */
export type Detail = (typeof CONTROLLERS)[number] | (typeof KUBELET_TASKS)[number];

export interface Pick {
  readonly component: string;
  readonly detail?: Detail | undefined;
}

/** The details to choose from. There are none for a component that has a single job. */
export const detailsOf = (component: string): readonly Detail[] =>
  component === MANAGER ? CONTROLLERS : component.startsWith('kubelet/') ? KUBELET_TASKS : [];

/** Whether a pick names `actual`. One without a detail names everything that its component does. */
export const names = (pick: Pick, actual: Pick): boolean =>
  pick.component === actual.component && (pick.detail === undefined || pick.detail === actual.detail);
