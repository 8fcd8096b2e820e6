import type { KubeControllerManagerInspection } from './kube-controller-manager.ts';

/** cloud-controller-manager's internal state, for the inspector. */
export type CloudControllerManagerInspection = Omit<KubeControllerManagerInspection, 'disabled'>;
