import type { ControllerInspection } from './kube-controller-manager.ts';

/** cloud-controller-manager's internal state, for the inspector. */
export interface CloudControllerManagerInspection {
  readonly identity: string;
  readonly leader: boolean;
  /**
   * When the current leader's Lease expires, in virtual µs, counted from when this process first observed it. Undefined
   * if this process is the leader.
   */
  readonly waitsUntilUs?: number | undefined;
  readonly controllers: readonly ControllerInspection[];
}
