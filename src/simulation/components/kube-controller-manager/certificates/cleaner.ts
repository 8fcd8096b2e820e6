import { timeToUs } from '../../../apimachinery/time.ts';
import { certificateSigningRequests } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { type ControllerContext, Controller } from '../context.ts';
import { conditionOf, type Csr } from './requests.ts';

const HOUR_US = 3_600_000_000;
const PENDING_US = 24 * HOUR_US;

/** Deletes old CertificateSigningRequests. Source: kubernetes v1.32 pkg/controller/certificates/cleaner/cleaner.go. */
export class CsrCleaner extends Controller {
  private readonly requests = this.context.informer(certificateSigningRequests);

  constructor(context: ControllerContext) {
    super(context);
    context.every(HOUR_US, () => this.pass());
  }

  private *pass(): Process<void> {
    for (const csr of [...this.requests.store.values()]) {
      if (!isOver(csr, this.context.nowUs)) continue;
      yield* this.context.client.resource(certificateSigningRequests).delete('', csr.metadata.name!);
    }
  }
}

/** A request expires after a day if it's pending, or an hour after it was approved, denied or failed. */
export function isOver(csr: Csr, nowUs: number): boolean {
  const verdict = conditionOf(csr, 'Approved') ?? conditionOf(csr, 'Denied') ?? conditionOf(csr, 'Failed');
  const since = timeToUs(verdict?.lastUpdateTime ?? csr.metadata.creationTimestamp) ?? nowUs;
  return nowUs - since > (verdict === undefined ? PENDING_US : HOUR_US);
}
