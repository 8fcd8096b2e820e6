import type { ProbeResult, ProbeType } from '../../../../protocol/insides/kubelet.ts';

export interface ProbeChange {
  readonly type: ProbeType;
  readonly podUid: string;
  readonly container: string;
  readonly containerId: string;
  readonly result: ProbeResult;
}

/**
 * The latest result of one probe type, by container ID. Source: kubernetes v1.32
 * pkg/kubelet/prober/results/results_manager.go.
 */
export class Results {
  private readonly byContainer = new Map<string, ProbeResult>();

  get(containerId: string): ProbeResult | undefined {
    return this.byContainer.get(containerId);
  }

  /** Returns true if the result changed. */
  set(containerId: string, result: ProbeResult): boolean {
    if (this.byContainer.get(containerId) === result) return false;
    this.byContainer.set(containerId, result);
    return true;
  }

  remove(containerId: string): void {
    this.byContainer.delete(containerId);
  }
}
