import type { Process } from '../../../engine/index.ts';
import { KubeletComponent } from '../context.ts';

const FIRST_US = 500_000;
const LAST_US = 122_000_000;
/** The polling interval, which bounds how long a terminating pod keeps waiting. */
const LOOK_US = 500_000;

/**
 * The exponential backoff after a failed operation on a pod's volumes. Source: kubernetes v1.32
 * pkg/util/goroutinemap/exponentialbackoff.
 */
export class OperationBackoff extends KubeletComponent {
  private pauseUs = FIRST_US;

  /** Waits until the backoff ends, `untilUs` passes, or `isWanted` returns false. */
  *wait(isWanted: () => boolean, untilUs = Infinity): Process<void> {
    const { context } = this;
    const endUs = Math.min(context.nowUs + this.pauseUs, untilUs);
    this.pauseUs = Math.min(this.pauseUs * 2, LAST_US);
    while (isWanted() && context.nowUs < endUs) yield Math.min(LOOK_US, endUs - context.nowUs);
  }
}
